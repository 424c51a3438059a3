//! Explanations of waits in a busy server's queue.

use netsplit_sim::describe::Sentence;
use netsplit_sim::event::{Arrival, Event, EventKind};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::sentence;

use crate::format;
use crate::text::sentence::timer_name;

/// The retained events from step `from` up to, but not including, step `to`.
fn between(run: &dyn Run, from: Step, to: Step) -> impl DoubleEndedIterator<Item = &Event> {
    (from.0..to.0).filter_map(|step| run.event(Step(step)))
}

/// The event at which the message or timer handled here was queued, if it was.
pub(super) fn since(run: &dyn Run, handled: &Event) -> Option<Event> {
    run.load(handled.kind.node()?)?;
    let joined = match handled.kind {
        EventKind::Deliver { message, kind, arrival: Arrival::Handled } => {
            EventKind::Deliver { message, kind, arrival: Arrival::Queued }
        }
        EventKind::Timer { node, timer, waits: false } => EventKind::Timer { node, timer, waits: true },
        _ => return None,
    };
    between(run, handled.cause?, handled.step)
        .rfind(|event| event.kind == joined && is_up(run, event))
        .copied()
}

fn is_up(run: &dyn Run, event: &Event) -> bool {
    event.kind.node().is_some_and(|node| run.status_at(node, event.step).0 == Status::Up)
}

/// How many messages a server handled between two steps.
fn handled(run: &dyn Run, server: Option<NodeId>, from: Step, to: Step) -> usize {
    let is_handled =
        |event: &&Event| matches!(event.kind, EventKind::Deliver { arrival: Arrival::Handled, .. });
    between(run, from, to).filter(is_handled).filter(|event| event.kind.node() == server).count()
}

/// Describes how long an item was queued, and behind how many messages.
pub(super) fn wait(run: &dyn Run, joined: &Event, done: &Event) -> Sentence {
    let took = format::duration(done.time.since(joined.time));
    let count = format::grouped(handled(run, done.kind.node(), joined.step, done.step) as u64);
    sentence!(
        "Queueing and processing take another {took}, with {count, plural, one {# message} other {# messages}} \
         ahead of it.",
        took,
        count
    )
}

/// Explains that a server has sent nothing since `from` because one of its timers was still queued at `to`,
/// if that is the case.
pub(super) fn too_busy(run: &dyn Run, server: NodeId, from: Step, to: Step) -> Option<Sentence> {
    run.load(server)?;
    let last = between(run, from, to)
        .rfind(|event| matches!(event.kind, EventKind::Timer { node, .. } if node == server))?;
    let EventKind::Timer { timer, waits: true, .. } = last.kind else { return None };
    let count = format::grouped(handled(run, Some(server), last.step, to) as u64);
    Some(sentence!(
        "{server} was too busy: its {name} had been queued since {since} while it processed {count, plural, one \
         {# message} other {# messages}}.",
        server,
        name = timer_name(run, timer),
        since = run.moment(last.step),
        count
    ))
}
