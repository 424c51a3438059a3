//! One sentence on where the time of a request went.

use netsplit_sim::describe::graph::{Graph, Span, SpanEnd};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::name;
use super::tree::{Times, children};
use crate::format;

/// Names the longest wait or the longest work while the client waited. Empty if no time has passed.
pub(super) fn summary(graph: &Graph, spans: &[Span], horizon: SimTime) -> String {
    let Some(root) = spans.first().map(|root| Times::of(root, horizon)) else { return String::new() };
    let needed =
        (0..spans.len()).filter(|index| !matches!(spans[*index].ended, Some((_, SpanEnd::Abandoned))));
    let shares = needed.flat_map(|index| {
        let times = Times::of(&spans[index], horizon);
        let end = times.ended.min(root.ended);
        let wait = times.started.min(end).since(times.sent).0 + end.since(times.finished).0;
        let work = own_work(spans, index, (times.started, times.finished.min(end)), horizon);
        [(wait, false, index), (work, true, index)]
    });
    let Some((part @ 1.., is_work, index)) = shares.max() else { return String::new() };
    let (total, part) = (format::duration(root.ended.since(root.sent)), format::duration(SimDuration(part)));
    let name = name(graph, spans[index].to);
    if is_work {
        say!("Of {total}, the largest share was {part} of work at {name}.", total, part, name)
    } else if spans[index].finished.is_none() && matches!(spans[index].ended, Some((_, SpanEnd::Answered))) {
        // A cluster answers without telling when its work began and ended.
        say!("Of {total}, the largest share was {part} in the call to {name}.", total, part, name)
    } else {
        say!(
            "Of {total}, the largest share was {part} in the network and the queue of {name}.",
            total,
            part,
            name
        )
    }
}

/// The nanoseconds between `from` and `to` in which none of the span's own calls was in flight.
fn own_work(spans: &[Span], index: usize, (from, to): (SimTime, SimTime), horizon: SimTime) -> u64 {
    let mut calls: Vec<_> = children(spans, index).map(|child| Times::of(&spans[child], horizon)).collect();
    calls.sort_by_key(|call| call.sent);
    let (mut own, mut reached) = (0, from);
    for call in calls {
        own += call.sent.min(to).since(reached).0;
        reached = reached.max(call.ended);
    }
    own + to.since(reached).0
}
