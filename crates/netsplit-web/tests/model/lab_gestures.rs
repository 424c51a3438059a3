//! What a visitor does in a lab besides raising a wall: asking, healing and comparing.

use std::collections::BTreeSet;

use netsplit_scenarios::edit::region_presets::PRESETS;
use netsplit_scenarios::gallery::labs::LABS;
use netsplit_scenarios::link;
use netsplit_sim::describe::{node_names, notation};
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimDuration;
use netsplit_view::panels::menu::Action;
use netsplit_view::picture::{self, Subject, What};
use netsplit_view::stage::board::Board;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::node_picture;
use netsplit_view::summary::Summary;
use netsplit_view::text::ending::Heal;
use netsplit_view::text::lab_note::{awaited_election, better_wall, rival_write};
use netsplit_web::stage::draw::dim::Dim;
use netsplit_web::stage::shown::{Memory, StageSnapshot};
use netsplit_web::state::lab::Setting;
use netsplit_web::state::model::{CompareWith, MenuAction, Model, cold_start};
use netsplit_web::state::msg::{Msg, Panel, Selection};
use netsplit_web::state::options::Options;
use netsplit_web::state::stage_contract::Side;

fn open(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), true)
}

fn play(model: &mut Model, millis: u64) {
    model.update(Msg::Seek(model.session().run().now() + SimDuration::from_millis(millis)));
    while model.tick(16.0, &|| 0.0).frames {}
}

/// A lab in which c2 and its server have been cut off for this long.
fn divided(path: &str, millis: u64) -> Model {
    let mut model = open(&format!("#scenario={path}"));
    let wall = better_wall(model.session().run(), model.session().layout()).unwrap();
    model.update(Msg::Intervene { what: Intervention::SetWall(WallId(1), wall.cuts), sketch: wall.sketch });
    play(&mut model, millis);
    model
}

fn choose(model: &mut Model, client: u16, label: &str) {
    let scene = model.session().scene(StageSize::default());
    let menu = model.menu(Side::First, &scene, Selection::Node(NodeId::client(client))).unwrap();
    let item = menu.groups.into_iter().flatten().find(|item| item.label == label).expect(label);
    let MenuAction::View(Action::Intervene { what, sketch }) = item.action else {
        panic!("{label} needs a form")
    };
    model.update(Msg::Intervene { what, sketch });
}

fn drawn(model: &Model) -> String {
    picture::svg(
        &Subject::new(model.session().record(), model.session().run()),
        What::Stage,
        &picture::Options::default(),
    )
}

#[test]
fn a_write_on_one_side_and_a_read_on_the_other_prove_cap_whenever_they_are_sent() {
    for millis in (0..400).step_by(23) {
        for (path, result) in
            [("register/lab-ap", "! read x: stale"), ("register/lab-cp", "✗ read x: refused")]
        {
            let mut model = divided(path, millis);
            let mut before = model.session().run().history().len();
            choose(&mut model, 0, "Write x=101");
            assert_eq!(model.session().run().history().len(), before + 1, "it starts at once");
            play(&mut model, 300);
            if rival_write(model.session().run()).is_some() {
                choose(&mut model, 0, "Write x=102");
                before += 1;
                play(&mut model, 300);
            }
            choose(&mut model, 1, "Read x");
            play(&mut model, 300);
            assert_eq!(model.session().run().history().len(), before + 2, "nothing else is sent");
            let stage = drawn(&model);
            assert!(stage.contains("✓ write x=10") && stage.contains(result), "{path} after {millis} ms");
            let summary = Summary::of(model.session().run(), model.session().record());
            assert_eq!(summary.requests.refused + summary.requests.timed_out == 0, path.ends_with("ap"));

            play(&mut model, 1_200);
            assert!(model.session().run().history().len() > before + 3, "the workloads resume");
            assert_eq!(open(&model.shared()).session().run().digest(), model.session().run().digest());
        }
    }
}

#[test]
fn a_request_from_the_menu_has_the_value_and_the_client_that_the_menu_names() {
    node_names::write_for_people(true);
    for path in LABS.iter().flat_map(|lab| lab.paths) {
        let mut model = open(&format!("#scenario={path}"));
        // The second request finds the client busy with the first.
        for value in [101, 102] {
            notation::set(model.session().run());
            choose(&mut model, 0, &format!("Write x={value}"));
            let run = model.session().run();
            notation::set(run);
            let said =
                run.notes(run.step()).iter().map(|note| run.about().sentence(note)).collect::<String>();
            assert!(said.starts_with("Alice ") && said.contains(&value.to_string()), "{path}: {said}");
        }
    }
}

#[test]
fn a_screen_reader_hears_that_a_read_is_stale() {
    let mut model = divided("register/lab-ap", 0);
    for (client, label) in [(0, "Write x=101"), (1, "Read x")] {
        choose(&mut model, client, label);
        play(&mut model, 300);
    }
    let (run, scene) = (model.session().run(), model.session().scene(StageSize::default()));
    let name = node_picture::client(run, &scene, NodeId::client(1)).accessible;
    assert!(name.contains("stale") && !name.contains('✓'), "{name}");
}

#[test]
fn healing_tells_what_has_won_and_only_ap_loses_a_write() {
    let mut conflicts = 0;
    for millis in (400..800).step_by(37) {
        for (path, words) in [
            ("register/lab-ap", "all have caught up"),
            ("register/lab-cp", "all have caught up"),
            ("quorum-replication/lab-nrw", "The replicas agree again"),
        ] {
            let mut model = divided(path, millis);
            assert_eq!(Heal::default().ending(model.session().run()), None);
            // A write that reaches its server only after the heal simply overwrites the other side's.
            let run = model.session().run();
            let write = run.history().iter().rfind(|row| row.operation.overwrites()).unwrap();
            let is_conflict = path.ends_with("ap") && write.received_by(run.step()).is_some();
            let words = if is_conflict { "has lost a conflict" } else { words };
            conflicts += usize::from(is_conflict);
            model.update(Msg::Intervene { what: Intervention::RemoveWall(WallId(1)), sketch: None });
            play(&mut model, 290);
            let told = Heal::default().ending(model.session().run()).map(|it| it.text).unwrap_or_default();
            assert!(
                told.contains(words) && told.contains("lost") == is_conflict,
                "{path} after {millis} ms: {told}"
            );
        }
    }
    assert!(conflicts > 7, "only {conflicts} of 11 heals end a conflict");
}

#[test]
fn an_older_value_that_wins_after_a_heal_is_called_an_unfinished_write() {
    let endings = Vec::from_iter((0..300).step_by(7).filter_map(|millis| {
        let mut model = open("#scenario=register/lab-cp");
        play(&mut model, millis);
        let wall = better_wall(model.session().run(), model.session().layout()).unwrap();
        model.update(Msg::Intervene { what: Intervention::SetWall(WallId(1), wall.cuts), sketch: None });
        play(&mut model, 530);
        model.update(Msg::Intervene { what: Intervention::RemoveWall(WallId(1)), sketch: None });
        play(&mut model, 290);
        Some(Heal::default().ending(model.session().run())?.text)
    }));
    let late = endings.iter().filter(|text| text.contains("unfinished write")).count();
    assert!((1..endings.len() / 2).contains(&late), "{endings:?}");
}

#[test]
fn a_client_shows_only_its_latest_request() {
    let mut model = divided("register/lab-ap", 0);
    let mut stale = 0;
    for _ in 0..40 {
        play(&mut model, 17);
        let stage = drawn(&model);
        let results =
            stage.split(['<', '>']).filter(|text| text.starts_with(['✓', '!', '…']) && text.contains(" x"));
        // A result is drawn twice, for its halo, and both clients may have the same.
        assert!((1..=2).contains(&BTreeSet::from_iter(results).len()), "{stage}");
        stale += usize::from(stage.contains("! read x: stale"));
    }
    assert!((5..40).contains(&stale), "{stale}");
}

#[test]
fn the_other_design_is_compared_under_the_same_wall() {
    let mut model = divided("register/lab-cp", 500);
    model.update(Msg::Compare(CompareWith::Scenario("register/lab-ap")));
    play(&mut model, 1);
    let [cp, ap] = [Side::First, Side::Second].map(|side| model.sides().side(side));
    assert_eq!(ap.run().walls(), cp.run().walls());
    assert_eq!(ap.scenario().summary, open("#scenario=register/lab-ap").session().scenario().summary);
}

#[test]
fn a_lab_is_known_by_a_field_that_does_not_affect_its_run() {
    let model = open("#scenario=raft/lab");
    let mut record = model.session().record().clone();
    "Week 3".clone_into(&mut record.scenario.title);
    for name in [Some("raft".to_owned()), None] {
        record.change_extension(|extension| extension.lab.clone_from(&name));
        let other = open(&link::share(&record, &model.session().position(), &[]).to_string());
        assert_eq!(other.lab().is_some(), name.is_some());
        assert_eq!(other.session().run().digest(), model.session().run().digest());
    }
    for released in ["register/cp-lab", "register/ap-lab@1", "quorum-replication/lab", "raft/playground"] {
        assert!(open(&format!("#scenario={released}")).lab().is_some(), "{released}");
    }
}

#[test]
fn a_classic_opens_on_its_stage_with_its_summary() {
    let model = open("#scenario=script/zab");
    assert_eq!(model.ui().summary.as_ref().unwrap(), &model.session().scenario().summary);
    assert!(model.ui().side != Some(Panel::Code) && model.shown_panels().has(Panel::Code));
    let named = cold_start("#scenario=script/zab", Options::parse("?panels=code,inspector"), true);
    assert_eq!(named.ui().side, Some(Panel::Code));
}

#[test]
fn a_lab_that_is_spread_over_regions_fails_no_request() {
    let paths = LABS.iter().flat_map(|lab| lab.paths.iter().copied().chain(lab.real.map(|real| real.path)));
    for path in paths.flat_map(|path| [path.to_owned(), format!("{path}@1")]) {
        let mut model = open(&format!("#scenario={path}"));
        model.update(Msg::set_up(|record| record.spread_over(PRESETS[0].regions())));
        assert!(model.ui().notices.iter().any(|notice| notice.text.contains("short timeouts")), "{path}");
        play(&mut model, 10_000);
        let requests = Summary::of(model.session().run(), model.session().record()).requests;
        assert!(requests.served > 20 && requests.refused + requests.timed_out == 0, "{path}: {requests:?}");
        assert_eq!(model.session().run().extension().pacing, None);
    }
}

#[test]
fn a_lagging_replica_is_not_the_verdict_on_a_consistent_store() {
    let model = open("#scenario=register/cp-minority&t=1200000");
    let verdict = Summary::of(model.session().run(), model.session().record()).correctness.verdict;
    assert_eq!(verdict.title, "Correct so far");
}

#[test]
fn the_majority_is_said_to_wait_only_until_it_has_a_leader() {
    let note = |path, millis| awaited_election(divided(path, millis).session().run());
    assert!(note("raft/lab", 50).unwrap().starts_with("The leader n2 is cut off. c1 must wait"));
    assert_eq!([note("raft/lab", 900), note("register/lab-cp", 50)], [None, None]);
}

#[test]
fn the_pause_after_a_request_is_not_skipped_as_quiet() {
    let mut model = cold_start("#scenario=register/lab-cp", Options::default(), false);
    choose(&mut model, 0, "Write x=101");
    let sent = model.session().run().history().len();
    for _ in 0..1_000 {
        model.tick(16.0, &|| 0.0);
    }
    assert!(model.playback().playing() && model.session().run().history().len() == sent);
}

#[test]
fn an_embedded_lab_starts_at_the_first_gesture_unless_told_not_to() {
    for (options, starts) in [("?embed=1", true), ("?embed=1&play=0", false)] {
        let mut model = cold_start("#scenario=register/lab-cp", Options::parse(options), false);
        assert!(!model.playback().playing());
        choose(&mut model, 0, "Read x");
        assert_eq!(model.playback().playing(), starts, "{options}");
    }
}

#[test]
fn a_selected_request_that_has_ended_dims_nothing_while_the_run_plays() {
    let mut model = divided("register/lab-cp", 500);
    let invoked = model.session().run().history()[0].invoked.step;
    model.update(Msg::Select(Some(Selection::Operation(invoked))));
    assert!(Dim::of(&model, Side::First).lit.is_some());
    model.update(Msg::TogglePlay);
    assert_eq!(*Dim::of(&model, Side::First), Dim::default());
}

#[test]
fn the_wall_is_offered_only_after_the_visitor_has_seen_an_answer() {
    let is_offered = |model: &Model| {
        let board = Board::new(1_306.0, 500.0);
        StageSnapshot::read(model, Side::First, (&board, None), None, None, &mut Memory::default()).served
    };
    let mut model = open("");
    assert!(!is_offered(&model));
    play(&mut model, 150);
    assert!(is_offered(&model));
}

#[test]
fn a_lab_becomes_its_real_system_under_the_same_wall_and_at_that_speed() {
    for (path, real) in LABS.iter().filter_map(|lab| Some((lab.paths[0], lab.real?.path))) {
        let (mut model, real) = (divided(path, 900), open(&format!("#scenario={real}")));
        let state = |model: &Model| (model.session().scenario().params.clone(), model.playback().speed);
        let before = state(&model);
        model.update(Msg::Lab(Setting::Real(true)));
        while model.tick(16.0, &|| 0.0).frames {}
        assert_eq!(state(&model), state(&real));
        let summary = Summary::of(model.session().run(), model.session().record());
        assert_eq!(summary.availability.unwrap().verdict.title, "Unavailable for c2", "{path}");
        model.update(Msg::Lab(Setting::Real(false)));
        assert_eq!(state(&model), before);
        model.update(Msg::Undo);
        assert_eq!(state(&model), state(&real));
    }
}
