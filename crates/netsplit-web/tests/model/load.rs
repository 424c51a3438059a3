//! Setting up a load and fault rules on the page, and what the stage shows of them.

use netsplit_scenarios::edit::alternatives::alternatives;
use netsplit_scenarios::edit::region_presets::PRESETS;
use netsplit_scenarios::edit::{load_setup, rules};
use netsplit_sim::extension::{Action, FaultRule, Rate, Target};
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Status;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::geometry::Point;
use netsplit_view::stage::flights::{Flights, Motion};
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::{StagePicture, stage, wall};
use netsplit_view::text::{fault_rules, script};
use netsplit_web::state::model::{CompareWith, Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

fn send(model: &mut Model, msg: Msg) {
    model.update(msg);
    while model.tick(16.0, &|| 0.0).frames {}
}

fn opened(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), true)
}

fn seek(model: &mut Model, millis: u64) {
    send(model, Msg::Seek(SimTime::from_millis(millis)));
}

fn set_rate(model: &mut Model, per_second: f64) {
    let rate = Rate::new(per_second).expect("a rate");
    send(model, Msg::set_up(move |record| load_setup::set_total_rate(record, rate)));
}

fn picture(model: &Model) -> StagePicture {
    stage(model.session().run(), &model.session().scene(StageSize::default()))
}

fn in_three_regions() -> Model {
    let mut model = opened("");
    send(&mut model, Msg::set_up(|record| load_setup::spread_with_load(record, PRESETS[0].regions())));
    model
}

/// Adds a rule that strikes at 1 s for 0.5 s, every second.
fn add_rule(model: &mut Model, action: Action, target: Target) -> FaultRule {
    let mut rule = FaultRule::new(action, target, SimTime::from_millis(1_000));
    (rule.lasts, rule.every) = (Some(SimDuration::from_millis(500)), Some(SimDuration::from_secs(1)));
    let added = rule.clone();
    send(model, Msg::set_up(move |record| rules::put(record, None, &added)));
    rule
}

#[test]
fn only_the_first_rate_sets_the_length_of_the_run_and_undo_restores_both() {
    let mut model = opened("#scenario=register/eighty-percent-busy&step=0");
    let before = model.session().record().clone();
    set_rate(&mut model, 5.0);
    assert_eq!(model.session().run().until(), SimTime::from_millis(30_000));
    send(&mut model, Msg::set_up(|record| record.set_until(SimTime::from_millis(9_000))));
    set_rate(&mut model, 6.0);
    assert_eq!(model.session().run().until(), SimTime::from_millis(9_000));
    assert!(!model.session().modified(), "a load is no parameter");
    (0..3).for_each(|_| send(&mut model, Msg::Undo));
    assert_eq!(model.session().record(), &before);
}

#[test]
fn a_preset_has_one_load_in_each_region_and_a_total_reads_as_it_was_typed() {
    let mut model = in_three_regions();
    seek(&mut model, 1_000);
    let labels = Vec::from_iter(picture(&model).clients.into_iter().map(|client| client.operation));
    assert!(labels.len() == 3 && labels.iter().all(|label| label.starts_with("30/s, ")), "{labels:?}");
    set_rate(&mut model, 100.0);
    assert_eq!(load_setup::total_thousandths(model.session().record()), Some(100_000));
}

#[test]
fn copying_a_client_copies_its_load_and_its_target_server() {
    let (mut model, first, second) = (opened(""), NodeId::client(0), NodeId::client(1));
    let mut record = model.session().record().clone();
    load_setup::give_load(&mut record, first);
    load_setup::copy_to_all(&mut record, first);
    assert_eq!(record.scenario.clients[1].home, Some(NodeId::server(4)));
    assert_eq!(record.users_for(second).rate, record.users_for(first).rate);

    send(&mut model, Msg::set_up(move |record| load_setup::give_load(record, first)));
    send(&mut model, Msg::set_up(move |record| load_setup::copy_to_all(record, second)));
    assert_eq!(model.session().run().extension().load, []);
    assert_eq!(model.session().record().scenario.clients[0], model.session().record().scenario.clients[1]);
}

#[test]
fn the_leaders_region_dies_in_place_of_an_earlier_outage_and_the_link_replays_it() {
    let mut model = in_three_regions();
    send(&mut model, Msg::Outage(1));
    send(&mut model, Msg::LeaderOutage);
    seek(&mut model, 15_000);
    let run = model.session().run();
    let crashed = run.topology().servers().filter(|id| run.status(*id) == Status::Crashed).count();
    assert!(run.walls().is_empty() && (1..=2).contains(&crashed), "{crashed}");
    let mut again = opened(&model.fragment(&model.sides().position()));
    while again.tick(16.0, &|| 0.0).frames {}
    assert_eq!(again.session().run().digest(), run.digest());
    send(&mut model, Msg::Outage(1));
    assert!(model.session().run().extension().faults.is_empty());
}

#[test]
fn an_intervention_during_a_rules_fault_needs_no_branch_and_is_the_only_entry_of_the_record() {
    let mut model = opened("");
    let rule = add_rule(&mut model, Action::Pause, Target::Node(NodeId::server(1)));
    assert_eq!(fault_rules::sentence(&rule), "Pause n2 at 1 s for 0.5 s, every 1 s");
    seek(&mut model, 2_200);
    let what = Intervention::Crash(NodeId::server(2), CrashKind::KeepWritten);
    send(&mut model, Msg::Intervene { what, sketch: None });
    let session = model.session();
    assert_eq!((session.branches().len(), session.record().script.len()), (1, 1));
    assert_eq!(Vec::from_iter(script::own(session.run()).iter().map(|line| line.index)), [3]);
    assert_eq!(script::of_rules(session.run(), 10).len(), 3);
}

#[test]
fn a_rules_wall_is_drawn_around_its_region_and_cannot_be_removed() {
    let mut model = in_three_regions();
    add_rule(&mut model, Action::Cut, Target::Region("Virginia".to_owned()));
    seek(&mut model, 1_200);
    let shown = picture(&model).walls.remove(0);
    assert!(!shown.path.is_empty() && !shown.stale);
    assert_eq!(wall::next_id(model.session().run(), &model.session().sketches()), WallId(0));
    assert!(
        model.locked(&Msg::Intervene { what: Intervention::RemoveWall(shown.id), sketch: None }).is_some()
    );
}

#[test]
fn a_wall_that_is_still_to_come_has_no_sketch_however_often_rules_have_struck() {
    let mut model = opened("#scenario=raft/three-regions&step=0");
    send(&mut model, Msg::Outage(0));
    add_rule(&mut model, Action::Pause, Target::Leader);
    seek(&mut model, 5_000);
    assert!(model.session().sketches().is_empty());
}

#[test]
fn a_rule_after_the_end_extends_the_run() {
    let mut record = opened("").session().record().clone();
    let rule = FaultRule::new(Action::Crash, Target::Leader, SimTime::from_millis(100_000));
    rules::put(&mut record, None, &rule);
    assert_eq!(rule.times(record.scenario.until).count(), 1);
}

#[test]
fn compared_runs_are_named_after_their_rates_and_another_protocol_keeps_load_and_rules() {
    let mut model = in_three_regions();
    add_rule(&mut model, Action::Pause, Target::Leader);
    let record = model.session().record();
    let other = alternatives(&record.scenario).into_iter().find(|other| other.title == "Multi-Paxos");
    let other = other.expect("it is offered").instead(record).expect("it opens");
    assert_eq!(other.scenario.extension, record.scenario.extension);

    send(&mut model, Msg::Compare(CompareWith::Copy));
    set_rate(&mut model, 45.0);
    assert_eq!(model.sides().names(), ["90/s", "45/s"]);
}

#[test]
fn fifty_clients_are_one_group_in_each_region_and_move_together() {
    let mut model = opened("");
    send(&mut model, Msg::set_up(|record| (2..50).for_each(|_| record.add_client())));
    seek(&mut model, 500);
    let shown = picture(&model);
    assert_eq!(Vec::from_iter(shown.clients.iter().map(|client| client.name.as_str())), ["×50"]);
    assert!(shown.links.iter().filter(|link| link.b.is_client()).count() <= 5);

    let names = |model: &Model| Vec::from_iter(picture(model).clients.into_iter().map(|client| client.name));
    send(&mut model, Msg::set_up(|record| record.spread_over(PRESETS[0].regions())));
    assert_eq!(names(&model), ["×17", "×17", "×16"]);
    send(&mut model, Msg::MoveNode(NodeId::client(0), Point::new(500.0, 800.0), StageSize::default()));
    assert_eq!(names(&model), ["×34", "×16"]);
}

#[test]
fn a_high_rate_shows_as_a_sample_of_its_messages() {
    let mut model = opened("#scenario=register/retry-storm&step=0");
    set_rate(&mut model, 10_000.0);
    seek(&mut model, 50);
    let (run, scene) = (model.session().run(), model.session().scene(StageSize::default()));
    let mut dots = Vec::new();
    Flights::new(run, &scene).dots(run, &scene, run.now(), Motion::Glide, &mut dots);
    assert!((4..=22).contains(&dots.len()), "{}", dots.len());
    assert!(dots.iter().any(|dot| dot.count > 50), "about 100 requests are on the link");
}
