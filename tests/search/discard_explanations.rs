//! The explanation of a write that a cut-off leader has appended, and discards after the heal.

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::explanation::Explanation;

use super::explanations::{assert_tells, checked};

const DISCARD: [&str; 4] = ["to its log", "The wall stops", "too few to commit it", "was never committed"];

/// A run in which a wall cuts the leader and one follower off, with or without the clients. That leader has just
/// appended a write, whose invocation is the subject.
fn appended_behind_wall(path: &str, at_ms: u64, cuts_clients: bool) -> (Box<dyn Run>, Scenario, Subject) {
    let record = gallery::find(path).unwrap().record().unwrap();
    let mut run = open(&record).unwrap();
    run.seek(SimTime::from_millis(at_ms)).unwrap();
    let leader = run.topology().servers().find(|id| run.facts().is_leader(run.node(*id).role)).unwrap();
    let follower = run.topology().servers().filter(|id| *id != leader).max().unwrap();
    let walled = run.topology().everyone().filter(|id| cuts_clients || !id.is_client());
    let (left, right): (Vec<NodeId>, Vec<_>) =
        walled.partition(|id| id.is_client() || [leader, follower].contains(id));
    let links = left
        .iter()
        .flat_map(|one| right.iter().flat_map(|other| [Link::new(*one, *other), Link::new(*other, *one)]));
    run.intervene(Intervention::SetWall(WallId(1), links.collect())).unwrap();
    let length = |run: &dyn Run| run.node(leader).logs().next().unwrap().last;
    let before = length(&*run);
    while length(&*run) == before {
        assert!(run.now() < SimTime::from_millis(5_000), "the old leader takes no write");
        run.step_forward().unwrap();
    }
    let (_, write) = run.state_facts().server(leader, &run.node(leader)).operations.pop().unwrap();
    let invoked = run.history().iter().rfind(|row| row.operation == write).unwrap().invoked.step;
    (run, record.scenario, Subject::Request(invoked))
}

fn go_on(run: &mut dyn Run) {
    run.seek(run.now() + SimDuration::from_millis(1_800)).unwrap();
}

fn after_heal(name: &str, run: &mut dyn Run, scenario: &Scenario, subject: &Subject) -> Explanation {
    run.intervene(Intervention::RemoveWall(WallId(1))).unwrap();
    go_on(run);
    checked(name, run, scenario, subject)
}

fn outcome(run: &dyn Run, subject: &Subject) -> Outcome {
    let row = run.history().iter().find(|row| Subject::Request(row.invoked.step) == *subject).unwrap();
    row.returned_by(run.step()).unwrap().1
}

#[test]
fn a_write_that_succeeds_on_a_retry_has_its_discarded_entry() {
    let (mut run, scenario, subject) = appended_behind_wall("raft/minority-leader", 990, false);
    go_on(&mut *run);
    assert!(matches!(outcome(&*run, &subject), Outcome::Ok(_)));
    let before = checked("request before the heal", &*run, &scenario, &subject);
    assert_tells(&before, &DISCARD[..3]);
    assert!(!before.story.description().contains("discard"), "nothing is discarded yet");
    let after = after_heal("request retried", &mut *run, &scenario, &subject);
    assert_tells(&after, &DISCARD);
    assert_tells(&after, &["again, to", "3 of 5 servers", "takes effect"]);
}

#[test]
fn a_write_whose_client_gave_up_before_the_heal_ends_with_the_discard() {
    let (mut run, scenario, subject) = appended_behind_wall("raft/lab", 1_200, true);
    go_on(&mut *run);
    assert_eq!(outcome(&*run, &subject), Outcome::Info);
    let explanation = after_heal("request given up", &mut *run, &scenario, &subject);
    assert_tells(&explanation, &DISCARD);
    let last = &explanation.sentences.last().unwrap().text;
    assert!(last.ends_with("discards it."), "{last}");
}

#[test]
fn a_heal_during_the_election_is_told_before_its_result() {
    let (mut run, scenario, subject) = appended_behind_wall("raft/lab", 1_200, true);
    let is_candidate = |run: &dyn Run, id| run.facts().is_candidate(run.node(id).role);
    while !run.topology().servers().any(|id| is_candidate(&*run, id)) {
        run.step_forward().unwrap();
    }
    let explanation = after_heal("request healed early", &mut *run, &scenario, &subject);
    let text = String::from_iter(explanation.sentences.iter().map(|it| it.text.as_str()));
    let places = ["The wall is removed", "becomes leader"].map(|words| text.find(words).expect(&text));
    assert!(places.is_sorted(), "{text}");
}
