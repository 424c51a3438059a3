//! The causal past of an event is what its arrows of influence lead from.

use std::collections::BTreeSet;

use netsplit_seeds::spread;
use netsplit_sim::event::{Arrival, Event, EventKind};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_view::causality::cone::{Cone, Influence};

pub(crate) fn check(name: &str, run: &dyn Run) {
    let edges = edges(run);
    for step in spread((1..edges.len() as u64).step_by(37)) {
        let cone = Cone::of(run, Step(step)).expect("it is kept");
        assert_eq!(in_past(run, &cone), past_by_hand(&edges, step), "{name}, step {step}");
    }
}

/// The direct causal predecessors of each event: the previous event at the same participant, and the send
/// event. A delivery that reached no participant has only its cause.
fn edges(run: &dyn Run) -> Vec<Vec<u64>> {
    let mut latest = std::collections::BTreeMap::new();
    let mut edges = vec![Vec::new()];
    let events = Vec::from_iter(run.known_events());
    for event in &events {
        let cause = event.cause.map(|cause| cause.0).filter(|cause| *cause > 0);
        // An order about one server may start a timer at another, but brings it no news of the first.
        let is_order_elsewhere = |cause: &u64| {
            let cause = events[*cause as usize - 1];
            matches!((cause.kind, event.kind), (EventKind::Intervene { .. }, EventKind::Timer { .. }))
                && acting(run, cause).is_some_and(|subject| Some(subject) != event.kind.node())
        };
        let mut causes = Vec::from_iter(cause.filter(|cause| !is_order_elsewhere(cause)));
        if let Some(id) = acting(run, event) {
            causes.extend(latest.insert(id, event.step.0));
        }
        edges.push(causes);
    }
    edges
}

fn acting(run: &dyn Run, event: &Event) -> Option<NodeId> {
    match event.kind {
        EventKind::Deliver {
            arrival: Arrival::Waits | Arrival::NobodyThere | Arrival::Queued | Arrival::QueueFull,
            ..
        } => None,
        EventKind::Timer { waits: true, .. } | EventKind::Intervene { refused: Some(_), .. } => None,
        EventKind::Intervene { index, .. } => run.fault_schedule()[index as usize].what.target(),
        kind => kind.node(),
    }
}

/// The whole causal past of an event, computed by following every edge.
fn past_by_hand(edges: &[Vec<u64>], step: u64) -> BTreeSet<u64> {
    let (mut is_past, mut open) = (vec![false; edges.len()], vec![step]);
    while let Some(step) = open.pop() {
        for &cause in &edges[step as usize] {
            if !std::mem::replace(&mut is_past[cause as usize], true) {
                open.push(cause);
            }
        }
    }
    (0..).zip(is_past).filter_map(|(step, is_past)| is_past.then_some(step)).collect()
}

pub(crate) fn in_past(run: &dyn Run, cone: &Cone) -> BTreeSet<u64> {
    let past = |event: &&Event| cone.event(run, event) == Influence::Past;
    run.known_events().filter(past).map(|event| event.step.0).collect()
}
