//! Setting up regions, clients and models on the page, and answering questions about them.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::region_presets::PRESETS;
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::promises::promises;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::conditions::system_model::{Delivery, Failures, SystemModel, Timing};
use netsplit_sim::event::EventKind;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::geometry::Point;
use netsplit_view::metrics::answers::{Answers, Question};
use netsplit_view::panels::why;
use netsplit_view::stage::layout::StageSize;
use netsplit_view::stage::regions::wall_round;
use netsplit_view::stage::wall;
use netsplit_view::text::condition_text::promised;
use netsplit_web::state::model::{CompareWith, Model, cold_start};
use netsplit_web::state::msg::{Choices, Msg, Panel, Tool};
use netsplit_web::state::options::Options;
use netsplit_web::state::stage_contract::Side;

fn send(model: &mut Model, msg: Msg) {
    model.update(msg);
    while model.tick(16.0, &|| 0.0).frames {}
}

fn opened(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), true)
}

/// The default page spread over three regions, with this region cut off.
fn outage(region: usize) -> Model {
    let mut model = opened("");
    send(&mut model, Msg::set_up(|record| record.spread_over(PRESETS[0].regions())));
    send(&mut model, Msg::Outage(region));
    model
}

fn question(text: &str) -> Question {
    text.parse().expect("a question")
}

fn sentence(model: &Model) -> String {
    Answers::of(model.session().run()).sentence(&model.ui().choices.question)
}

#[test]
fn a_link_carries_the_question_and_gives_the_same_answer() {
    let mut model = outage(0);
    send(
        &mut model,
        Msg::Choose(Choices { question: question("writes.during.r2.f1.clients"), ..Choices::default() }),
    );
    // The leader moves from one round trip away to nearby.
    assert!(
        sentence(&model).starts_with("Writes from Virginia while Frankfurt was cut off: ")
            && sentence(&model).contains("p50 84 ms (was 16"),
        "{}",
        sentence(&model)
    );
    let again = opened(&model.fragment(&model.sides().position()));
    assert_eq!((again.ui().drawer, again.ui().choices), (Some(Panel::Answers), model.ui().choices));
    assert_eq!((sentence(&again), again.ui().notices.len()), (sentence(&model), 0));
}

#[test]
fn a_server_dragged_into_a_region_is_behind_its_wall_until_that_is_undone() {
    let mut model = outage(0);
    send(&mut model, Msg::Outage(1));
    let (before, layout) = (sentence(&model), model.session().layout().clone());
    send(&mut model, Msg::MoveNode(NodeId::server(4), Point::new(500.0, 300.0), StageSize::default()));
    let answers = Answers::of(model.session().run());
    assert_eq!(
        answers.faults().iter().map(|fault| &*fault.clause).collect::<Vec<_>>(),
        ["Virginia was cut off"]
    );
    assert!(answers.figures(&question("r1")).unanswered > 4, "the majority is behind the wall now");
    send(&mut model, Msg::Undo);
    assert_eq!((sentence(&model), model.session().layout()), (before, &layout));
}

#[test]
fn all_attempts_are_one_request_that_took_long() {
    let mut model = outage(0);
    let policy = RetryPolicy {
        retries: 9,
        backoff: SimDuration::from_millis(100),
        ..RetryPolicy::none(NodeId::client(0))
    };
    send(&mut model, Msg::set_up(move |record| record.set_condition(Condition::Retries(policy))));
    let told = Answers::of(model.session().run()).sentence(&question("all.during.c1"));
    assert!(told.contains(": 1 of 1 answered; p50 12."), "{told}");
}

#[test]
fn what_waits_at_a_busy_client_counts_from_when_it_was_wanted() {
    // Request k is due at 9k ms and completes at 9 + 100k ms; the tenth has been waiting since 90 ms.
    let document = r#"{"protocol": "gossip", "nodes": 1, "until": "1s", "network": {"link": {"delay": {"constant": "50ms"}}},
        "clients": [{"workload": {"open": {"start": 0, "gap": {"constant": "9ms"}, "keys": 1, "reads": 1000000, "count": 11}}}]}"#;
    let mut run = open(&RunRecord::from_json(document).expect("a document")).expect("it opens");
    run.seek(run.until()).expect("it runs");
    assert_eq!(
        Answers::of(&*run).sentence(&question("reads")),
        "Reads: 9 of 11 answered, 2 still in flight; p50 555 ms, p99 910 ms, mean 544 ms."
    );
}

#[test]
fn a_copy_beside_the_run_is_set_up_alone() {
    let mut model = outage(0);
    send(&mut model, Msg::Compare(CompareWith::Copy));
    send(&mut model, Msg::set_up(|record| record.spread_over(PRESETS[3].regions())));
    let [far, near] = [Side::First, Side::Second]
        .map(|side| Answers::of(model.sides().side(side).run()).sentence(&question("before.r1")));
    assert!(far.contains("p50 83 ms") && near.contains("p50 17 ms"), "{far} {near}");
}

#[test]
fn every_scenario_takes_regions_and_other_clients_and_its_walls_show_what_they_cut() {
    let edits: [fn(&mut RunRecord); 3] = [
        RunRecord::add_client,
        |record| record.spread_over(PRESETS[1].regions()),
        |record| record.remove_client(NodeId::client(0)),
    ];
    for item in gallery() {
        let mut model = opened(&format!("#scenario={}&step=0", item.path));
        // A map fixes its clients.
        for &edit in if model.session().scenario().has_map() { &edits[1..2] } else { &edits[..] } {
            model.update(Msg::set_up(edit));
            let mut notices = model.ui().notices.iter();
            assert_eq!(
                notices.find(|it| !it.text.starts_with("The lab's short timeouts")),
                None,
                "{}",
                item.path
            );
        }
        let session = model.session();
        for entry in &session.record().script {
            if let (Intervention::SetWall(_, cuts), Some(sketch)) = (&entry.what, &entry.sketch) {
                assert_eq!(
                    wall::cuts(sketch, session.layout(), session.run().topology()),
                    *cuts,
                    "{}",
                    item.path
                );
            }
        }
        assert_eq!(RunRecord::from_json(&session.record().to_json()).as_ref(), Ok(session.record()));
    }
}

#[test]
fn a_model_decides_which_faults_are_offered_and_what_is_promised() {
    let mut model = opened("");
    let assumed = SystemModel {
        timing: Some(Timing::Asynchronous),
        delivery: Some(Delivery::Reliable),
        failures: Some(Failures::CrashStop),
        ..SystemModel::default()
    };
    send(&mut model, Msg::set_up(move |record| record.set_condition(Condition::Model(assumed))));
    assert_eq!([Tool::Wall, Tool::Pause].map(|tool| model.locked(&Msg::Tool(tool)).is_some()), [true, false]);
    let told: Vec<_> =
        promises(model.session().scenario()).iter().map(|one| promised(one, &assumed).1).collect();
    assert_eq!(
        told,
        ["Guaranteed in this model.", "Not guaranteed: the model must be at least partially synchronous."]
    );
}

#[test]
fn an_election_is_explained_by_the_queue_of_a_saturated_leader() {
    let model = opened("#scenario=raft/saturated-leader@1&t=1500000");
    let run = model.session().run();
    let times_out = run.past().find(|event| {
        event.time > SimTime::from_millis(1_000)
            && matches!(event.kind, EventKind::Timer { node, waits: false, .. } if node != NodeId::server(0))
    });
    let missed = why::why(run, times_out.expect("a follower times out").step)
        .expect("it is kept")
        .chain
        .remove(0)
        .missed;
    let told = missed.last().expect("something was missed").text();
    assert!(told.contains("n1 was too busy: its heartbeat timer had been queued since"), "{told}");
}

#[test]
fn a_region_that_is_cut_off_stops_quorum_and_leaves_local_quorum_stale() {
    for (level, verdicts) in
        [("quorum", ["✓ Consistent", "✗ Unavailable"]), ("local-quorum", ["✗ Not consistent", "✓ Available"])]
    {
        let mut model = opened(&format!("#scenario=quorum-replication/two-regions-{level}"));
        send(&mut model, Msg::Seek(SimTime::from_millis(1_000)));
        let layout = model.session().layout();
        let regions = layout.regions().expect("there are two");
        let virginia = regions.0.iter().position(|region| region.name == "Virginia").expect("it is one");
        let (cuts, sketch) = wall_round(regions, virginia, layout.topology());
        let what = Intervention::SetWall(model.sides().free_wall(), cuts);
        send(&mut model, Msg::Intervene { what, sketch: Some(sketch) });
        send(&mut model, Msg::Seek(SimTime::from_millis(8_000)));
        let summary = model.summary(Side::First).expect("all parts are loaded");
        let shown = [summary.correctness, summary.availability.expect("it has clients")];
        for (answer, start) in shown.iter().zip(verdicts) {
            assert!(answer.verdict.line().starts_with(start), "{level}: {}", answer.verdict.line());
        }
    }
}

#[test]
fn the_tuning_of_the_lab_does_not_reach_an_answer_about_regions() {
    let mut ordinary = opened("#scenario=raft/playground");
    send(&mut ordinary, Msg::set_up(|record| record.spread_over(PRESETS[0].regions())));
    send(&mut ordinary, Msg::Outage(0));
    assert_eq!(outage(0).session().run().digest(), ordinary.session().run().digest());
}
