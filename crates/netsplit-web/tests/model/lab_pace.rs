//! A lab is slow enough to follow, holds back its controls, and tells how a wall's story ends.

use netsplit_scenarios::gallery;
use netsplit_scenarios::gallery::labs::LABS;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::{FIRST_LETTERED, Panel, Window};
use netsplit_sim::history::{OpRow, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_view::geometry::Point;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::text::ending::Ending;
use netsplit_web::stage::sentence::Sentence;
use netsplit_web::state::model::cold_start;
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

use crate::host_actions::act;
use crate::sentences::Reader;

fn paths() -> impl Iterator<Item = &'static str> {
    LABS.iter().flat_map(|lab| lab.paths.iter().copied())
}

fn sent(run: &dyn Run) -> u64 {
    run.sent_by_kind().iter().copied().map(u64::from).sum()
}

#[test]
fn a_lab_sends_few_messages_and_each_can_be_followed() {
    const SECONDS: u32 = 60;
    for path in paths() {
        let mut reader = Reader::new("", &format!("#scenario={path}"));
        let before = sent(reader.model.session().run());
        let (mut counts, mut shortest) = (Vec::new(), u64::MAX);
        for _ in 0..10 * SECONDS {
            reader.watch(0.1);
            let mut flights = Vec::new();
            reader.model.session().run().flights(&mut flights);
            counts.push(flights.len());
            shortest = flights.iter().map(|it| it.deliver_at.since(it.sent_at).0).fold(shortest, u64::min);
        }
        counts.sort_unstable();
        let rate = (sent(reader.model.session().run()) - before) as f64 / f64::from(SECONDS);
        let hop = shortest as f64 / 1e3 / f64::from(reader.model.playback().speed.0);
        let at_once = counts[counts.len() / 2];
        println!("{path}: {rate:.1} messages a second, {at_once} at once, {hop:.2} s for a hop");
        let most = if path.starts_with("raft") { 9.0 } else { 6.0 };
        assert!(rate <= most && at_once <= 4 && hop >= 0.6, "{path}");
    }
}

fn written(history: &[OpRow]) -> Vec<Value> {
    history.iter().filter(|row| !row.operation.is_read()).map(|row| row.operation.value).collect()
}

#[test]
fn the_clients_take_turns_and_write_a_b_c() {
    for path in paths().chain(LABS.iter().filter_map(|lab| Some(lab.real?.path))) {
        let mut run = open(&gallery::find(path).unwrap().record().unwrap()).unwrap();
        run.seek(run.now() + SimDuration::from_millis(20_000)).unwrap();
        // The first requests may have to wait for a leader.
        for pair in run.history().windows(2).skip(4) {
            let (end, _) = pair[0].returned.as_ref().expect("it is answered");
            assert!(pair[0].client != pair[1].client && end.time < pair[1].invoked.time, "{path}: {pair:?}");
        }
        let values = written(run.history());
        assert!(values.len() > 20, "{path}");
        assert!(
            values.into_iter().zip(FIRST_LETTERED..).all(|(it, next)| it == Value::Number(next)),
            "{path}"
        );
    }
}

#[test]
fn a_request_that_is_stuck_does_not_hold_up_the_other_client() {
    let mut reader = Reader::new("", "#scenario=raft/lab");
    reader.tap_wall();
    reader.watch(40.0);
    let history = reader.model.session().run().history();
    let is_overtaken =
        |pair: &[OpRow]| pair[0].returned.as_ref().is_some_and(|(end, _)| *end > pair[1].invoked);
    assert!(history.windows(2).any(is_overtaken));
}

/// The labels and the terms of a server's entries.
fn log(run: &dyn Run, server: NodeId) -> Vec<(String, u64)> {
    let view = run.node_in(server, Window { first: Some(1), width: 200 });
    let logs = view.panels.iter().filter_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
    logs.flat_map(|log| &log.entries).map(|cell| (cell.label.clone(), cell.epoch)).collect()
}

#[test]
fn after_the_heal_raft_names_exactly_the_entries_that_it_discards_until_the_visitor_acts() {
    let old_leader = NodeId::server(1);
    let mut with_discards = 0;
    for tenths in (0..40_u32).step_by(3) {
        let mut reader = Reader::new("", "#scenario=raft/lab");
        reader.watch(f64::from(tenths) / 10.0);
        reader.tap_wall();
        // After the shorter times, the other side has no leader yet, or none that has committed anything.
        reader.watch([9.0, 12.0, 26.0][tenths as usize / 3 % 3]);
        act(&mut reader.model, "heal").unwrap();
        let (mut before, mut text) = (Vec::new(), String::new());
        for _ in 0..400 {
            let appended = log(reader.model.session().run(), old_leader);
            before
                .extend(Vec::from_iter(appended.into_iter().filter(|it| it.1 == 1 && !before.contains(it))));
            text = reader.watch(0.1).swap_remove(0).0;
        }
        let after = log(reader.model.session().run(), old_leader);
        let gone = before.iter().filter(|entry| !after.contains(entry)).map(|(label, _)| label.as_str());
        let gone = Vec::from_iter(gone);
        assert!(
            text.starts_with("n2 steps down.") && text.contains("discarded.") != gone.is_empty(),
            "{text}"
        );
        let words = text.split([' ', ',']).take_while(|word| *word != "never");
        assert_eq!(Vec::from_iter(words.filter(|word| word.len() == 1)), gone, "{text}");
        let explains = matches!(reader.sentence(), Sentence::Ending(Ending { discarded: Some(_), .. }));
        assert_eq!(explains, !gone.is_empty());
        with_discards += usize::from(explains);
        reader.tap_wall();
        assert_ne!(reader.sentence().text(), text);
    }
    assert!(with_discards >= 8, "{with_discards}");
}

#[test]
fn the_controls_appear_on_pausing_and_then_stay() {
    let mut model = cold_start("", Options::default(), false);
    act(&mut model, "cut:n2,c2|n1,n3,n4,n5,c1").unwrap();
    assert!(model.playback().playing() && model.is_calm());
    for _ in 0..2 {
        model.update(Msg::TogglePlay);
        assert!(!model.is_calm());
    }
    assert!(!cold_start("#scenario=raft/leader-crash", Options::default(), false).is_calm());
}

#[test]
fn reset_returns_an_embed_to_its_moment_and_its_nodes_to_their_places() {
    for path in ["raft/lab", "raft/leader-crash"] {
        let mut model = cold_start(&format!("#scenario={path}&t=900000"), Options::parse("?embed=1"), false);
        let opened = (model.session().run().step(), model.session().layout().clone());
        model.update(Msg::MoveNode(NodeId::server(0), Point::new(400.0, 300.0), StageSize::default()));
        act(&mut model, "go:2s").unwrap();
        model.update(Msg::Reset);
        while model.tick(16.0, &|| 0.0).frames {}
        assert_eq!((model.session().run().step(), model.session().layout().clone()), opened, "{path}");
    }
}
