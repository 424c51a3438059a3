//! Causal pasts and futures.

use std::collections::BTreeSet;

use expect_test::expect;
use netsplit_sim::id::{NodeId, Step};
use netsplit_view::causality::cone::{Cone, Influence, Knowledge};

use super::told::gallery_story;
use crate::any_run::cone::in_past;

#[test]
fn what_lies_in_the_past_of_an_event_has_it_in_its_future() {
    let told = gallery_story("raft/leader-crash", 0);
    let run = &*told.run;
    let steps = (1..=run.known().step.0).step_by(29).map(Step);
    let cones: Vec<Cone> = steps.filter_map(|step| Cone::of(run, step)).collect();
    let lies = |cone: &Cone, step: Step| cone.event(run, run.event(step).expect("it is kept"));
    for one in &cones {
        for other in &cones {
            let (there, back) = (lies(one, other.of), lies(other, one.of));
            assert_eq!(there == Influence::Past, back == Influence::Future, "{:?} {:?}", one.of, other.of);
        }
    }
}

#[test]
fn the_past_is_transitive() {
    let told = gallery_story("raft/minority-leader", 0);
    let run = &*told.run;
    let last = Cone::of(run, run.known().step).expect("it is kept");
    let whole = in_past(run, &last);
    for &step in whole.iter().step_by(41) {
        let part = Cone::of(run, Step(step)).expect("it is kept");
        assert!(in_past(run, &part).is_subset(&whole), "of step {step}");
    }
}

#[test]
fn a_wall_influences_nobody_by_itself() {
    let told = gallery_story("raft/minority-leader", 0);
    let wall = told.run.outcome(0).expect("it was raised").moment.step;
    let cone = Cone::of(&*told.run, wall).expect("it is kept");
    assert_eq!(in_past(&*told.run, &cone), BTreeSet::new());
    assert_eq!(cone.words(&*told.run)[1], "Could influence no other node.");
}

#[test]
fn behind_a_wall_a_leader_knows_the_others_as_they_were() {
    let told = gallery_story("raft/minority-leader", 1_500);
    let knowledge = Knowledge::of(&*told.run, NodeId::server(0));
    let lines: Vec<String> = knowledge.words(&*told.run).into_iter().map(|(_, words)| words).collect();
    expect![[r#"
        n2 as it was at 0.974 s, 0.52 s ago
        n3 as it was at 0.926 s, 0.57 s ago
        n4 as it was at 0.978 s, 0.52 s ago
        n5 as it was at 1.471 s, 28 ms ago, unchanged since then
        c1 as it was at 0.500 s, 1.00 s ago
        c2 as it was at 0.790 s, 0.70 s ago"#]]
    .assert_eq(&lines.join("\n"));
    assert!(!knowledge.is_current(&*told.run, NodeId::server(2)));
}
