//! The spans of a trace as a tree, and the times at which each one changes its state.

use netsplit_sim::describe::graph::{Span, SpanEnd};
use netsplit_sim::time::SimTime;

/// The positions of the calls that were made for the span at `parent`.
pub(super) fn children(spans: &[Span], parent: usize) -> impl Iterator<Item = usize> {
    let depth = spans[parent].depth;
    (parent + 1..spans.len())
        .take_while(move |index| spans[*index].depth > depth)
        .filter(move |index| spans[*index].depth == depth + 1)
}

/// The end of the time axis. Once the client has its answer, a span that a crash left open must not stretch
/// the axis for the rest of the run.
pub(super) fn horizon(spans: &[Span], now: SimTime) -> SimTime {
    if spans.first().is_none_or(|root| root.ended.is_none()) {
        return now;
    }
    let times =
        |span: &Span| [Some(span.sent.time), span.started, span.finished, span.ended.map(|end| end.0)];
    spans.iter().flat_map(times).flatten().max().unwrap_or(now)
}

/// The times of a span, with the missing ones filled in.
pub(super) struct Times {
    pub(super) sent: SimTime,
    /// When the work began; the same as `finished` if it never did.
    pub(super) started: SimTime,
    pub(super) finished: SimTime,
    /// When the caller stopped waiting.
    pub(super) ended: SimTime,
}

impl Times {
    pub(super) fn of(span: &Span, horizon: SimTime) -> Self {
        let ended = span.ended.map_or(horizon, |(time, _)| time);
        let gave_up = matches!(span.ended, Some((_, SpanEnd::TimedOut | SpanEnd::Abandoned)));
        let goes_on = gave_up && span.started.is_some();
        let finished = span.finished.unwrap_or(if goes_on { horizon } else { ended });
        Self { sent: span.sent.time, started: span.started.unwrap_or(finished), finished, ended }
    }
}
