//! What a node did in one event. A protocol's own notes are preferred, but role changes and messages suffice.

use std::collections::BTreeSet;

use netsplit_scenarios::edit::code;
use netsplit_sim::describe::{Mark, Weight};
use netsplit_sim::event::{Arrival, Event, EventKind};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::causality::events_by_time;
use crate::format;

/// Describes the most important thing that a node did; `None` for an intervention, or if it only received.
pub(super) fn told(run: &dyn Run, event: &Event) -> Option<String> {
    let node = event.kind.node()?;
    noted(run, event.step)
        .or_else(|| new_role_name(run, event).map(|role| say!("{node} becomes {role}.", node, role)))
        .or_else(|| sending(run, node, event.step))
}

/// Like [`told`], but also names the messages that first had to wait for the disk.
pub(super) fn reaction(run: &dyn Run, event: &Event) -> Option<String> {
    let mut later = events_by_time::events(run, event.step.0..=run.step().0);
    let is_its_sync =
        |it: &&Event| matches!(it.kind, EventKind::Durable { .. }) && it.cause == Some(event.step);
    told(run, event).or_else(|| told(run, later.find(is_its_sync)?))
}

/// Whether a node changed its role or did something notable.
pub(super) fn is_milestone(run: &dyn Run, event: &Event) -> bool {
    event.kind.node().is_some() && (new_role(run, event).is_some() || noted(run, event.step).is_some())
}

/// The role that a server took in this event.
pub(super) fn new_role(run: &dyn Run, event: &Event) -> Option<u16> {
    let roles = run.roles(event.kind.node()?);
    let (_, role) = roles.get(roles.binary_search_by_key(&event.step, |(since, _)| since.step).ok()?)?;
    Some(*role)
}

fn new_role_name(run: &dyn Run, event: &Event) -> Option<&'static str> {
    run.about().roles.get(usize::from(new_role(run, event)?)).map(|role| role.name)
}

/// Whether a server became a leader in this event.
pub(super) fn is_election(run: &dyn Run, event: &Event) -> bool {
    new_role(run, event).is_some_and(|role| run.facts().is_leader(role))
}

/// The sentence of the step's last notable note, or of a marked one. Violations and printed lines do not count.
pub(super) fn noted(run: &dyn Run, step: Step) -> Option<String> {
    let about = run.about();
    let notes = run.notes(step).iter().filter(|note| !code::is_printed(run, note)).filter_map(|note| {
        let rule = about.rules.get(usize::from(note.rule))?;
        let is_notable = rule.weight == Weight::Notable && rule.mark != Some(Mark::Violation);
        is_notable.then(|| (rule.mark.is_some(), code::sentence_in_story(run, note)))
    });
    notes.max_by_key(|(is_marked, _)| *is_marked).map(|(_, sentence)| format::capital(&sentence))
}

/// Describes the handling of a message; `None` for any other event.
pub(super) fn arrival(run: &dyn Run, event: &Event) -> Option<String> {
    let EventKind::Deliver { message, kind, arrival: Arrival::Handled } = event.kind else { return None };
    let (kind, from, to) = (kind_name(run, kind), message.link.from, message.link.to);
    Some(say!("“{kind}” from {from} arrives at {to}.", kind, from, to))
}

/// Describes a timer that ran out by itself; `None` for any other event.
pub(super) fn timeout(run: &dyn Run, event: &Event) -> Option<String> {
    let EventKind::Timer { node, timer, .. } = event.kind else { return None };
    let is_early = event.cause.and_then(|step| run.event(step)).is_some_and(|cause| cause.time == event.time);
    let name = run.about().timers.get(usize::from(timer.0)).filter(|_| !is_early)?.name;
    Some(say!("The timer “{name}” runs out at {node}.", name, node))
}

pub(super) fn kind_name(run: &dyn Run, kind: u8) -> &'static str {
    run.about().messages.get(usize::from(kind)).map_or("?", |kind| kind.name)
}

/// Names the first kind of message that the step sent, and all its recipients.
fn sending(run: &dyn Run, node: NodeId, step: Step) -> Option<String> {
    let sent = run.sent(step);
    let kind = sent.first()?.kind;
    let recipients =
        BTreeSet::from_iter(sent.iter().filter(|sent| sent.kind == kind).map(|sent| sent.id.link.to));
    let who = format::joined(&Vec::from_iter(recipients.iter().map(NodeId::to_string)));
    Some(say!("{node} sends “{kind}” to {who}.", node, kind = kind_name(run, kind), who))
}
