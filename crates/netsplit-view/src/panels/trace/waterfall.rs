//! The trace of one request as a waterfall: a row for each span, on one time axis.

use netsplit_sim::describe::graph::{Graph, RequestTrace, Span, SpanEnd};
use netsplit_sim::id::Step;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::summary::summary;
use super::tree::{Times, children, horizon};
use super::{Ending, name};
use crate::format;
use crate::timeline::{Tick, Window, tick_times};

/// More calls than this from one span to one group are folded.
const UNFOLDED: usize = 8;
/// Further rows are only counted.
pub(super) const MOST_ROWS: usize = 200;

/// A trace, ready to draw.
#[derive(Clone, Debug, PartialEq)]
pub struct Waterfall {
    /// The request's number.
    pub request: u32,
    /// `Request 412: read x, from shoppers at 1.284 s`.
    pub title: String,
    /// Where the time went.
    pub summary: String,
    /// The times at the ends of the axis.
    pub window: Window,
    /// The times since the request was sent.
    pub ticks: Vec<Tick>,
    /// Each span before the calls that were made for it.
    pub rows: Vec<SpanRow>,
    /// The number of rows that are left out at the end.
    pub omitted: usize,
}

/// One span, or several that are folded.
#[derive(Clone, Debug, PartialEq)]
pub struct SpanRow {
    /// The called node: `api 2`.
    pub name: String,
    /// The number of spans above it.
    pub depth: u16,
    /// The event that sent it.
    pub sent: Step,
    /// The parts of its bar, from left to right.
    pub segments: Vec<Segment>,
    /// How long the caller waited; for folded spans, the longest.
    pub duration: String,
    /// `timed out`.
    pub word: &'static str,
    /// The color of that word and of the work.
    pub ending: Ending,
}

/// A part of a bar.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Segment {
    /// What happened in it.
    pub phase: Phase,
    /// Its ends.
    pub x: (f64, f64),
}

/// What happens to a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// It or its answer is in the network, or it is in a queue.
    Wait,
    /// A worker has it.
    Work,
    /// A worker has it, but the caller has given up.
    Wasted,
}

impl Phase {
    /// All phases, in the order of the legend.
    pub const ALL: [Self; 3] = [Self::Wait, Self::Work, Self::Wasted];

    /// Its entry in the legend.
    pub fn title(self) -> &'static str {
        match self {
            Self::Wait => say!("network and queue"),
            Self::Work => say!("work"),
            Self::Wasted => say!("work after the caller gave up"),
        }
    }
}

/// The waterfall of a trace that was read at the time `now`; `None` if it has no spans.
pub fn waterfall(graph: &Graph, trace: &RequestTrace, now: SimTime) -> Option<Waterfall> {
    let (spans, root) = (trace.spans.as_slice(), trace.spans.first()?);
    let window = Window { from: root.sent.time, to: horizon(spans, now) };
    let mut rows = Vec::new();
    let tops: Vec<_> = (0..spans.len()).filter(|index| spans[*index].depth == root.depth).collect();
    Layout { graph, spans, window }.add(&tops, &mut rows);
    let omitted = rows.len().saturating_sub(MOST_ROWS);
    rows.truncate(MOST_ROWS);
    let title = say!(
        "Request {request}: {operation}, from {client} at {time}",
        request = trace.request.to_string(),
        operation = format::operation(&trace.operation),
        client = name(graph, root.from),
        time = format::time(root.sent.time)
    );
    let summary = summary(graph, spans, window.to);
    Some(Waterfall { request: trace.request, title, summary, window, ticks: ticks(window), rows, omitted })
}

fn ticks(window: Window) -> Vec<Tick> {
    let since_sent = Window { from: SimTime::ZERO, to: SimTime(window.to.since(window.from).0) };
    let label = |at: SimTime| if at.0 == 0 { "0".to_owned() } else { format::duration(SimDuration(at.0)) };
    let tick = |at: SimTime| Tick { x: since_sent.x(at), label: label(at) };
    tick_times(since_sent).into_iter().map(|(at, _)| tick(at)).collect()
}

struct Layout<'a> {
    graph: &'a Graph,
    spans: &'a [Span],
    window: Window,
}

impl Layout<'_> {
    /// Adds the rows of the calls of one span, each followed by its own calls.
    fn add(&self, calls: &[usize], rows: &mut Vec<SpanRow>) {
        let groups = self.graph.groups.iter();
        let folds: Vec<_> = groups
            .map(|group| {
                let to_group =
                    calls.iter().copied().filter(|call| group.members.contains(&self.spans[*call].to));
                (group.name.as_str(), self.foldable(to_group.collect()))
            })
            .collect();
        for call in calls {
            match folds.iter().find(|(_, folded)| folded.contains(call)) {
                Some((group, folded)) if folded.first() == Some(call) => rows.push(self.fold(group, folded)),
                Some(_) => {}
                None => {
                    rows.push(self.row(*call));
                    self.add(&children(self.spans, *call).collect::<Vec<_>>(), rows);
                }
            }
        }
    }

    /// Of many calls, those that explain nothing: all but the first, the slowest and the first that went wrong.
    fn foldable(&self, mut calls: Vec<usize>) -> Vec<usize> {
        if calls.len() <= UNFOLDED {
            return Vec::new();
        }
        let kept = [
            calls.first().copied(),
            calls.iter().copied().max_by_key(|call| self.duration(*call)),
            calls.iter().copied().find(|call| ending(&self.spans[*call]).1 == Ending::Bad),
        ];
        calls.retain(|call| !kept.contains(&Some(*call)));
        calls
    }

    /// One row for these calls, of which there are several. It has the bar of the slowest.
    fn fold(&self, group: &str, calls: &[usize]) -> SpanRow {
        let slowest = calls.iter().copied().max_by_key(|call| self.duration(*call)).unwrap_or_default();
        let row = self.row(slowest);
        let is_alike = calls.iter().all(|call| ending(&self.spans[*call]).0 == row.word);
        let (word, ending) = if is_alike { (row.word, row.ending) } else { (say!("mixed"), Ending::Neutral) };
        let name = say!("{group}: {count} more", group, count = calls.len());
        SpanRow { name, duration: format!("≤ {}", row.duration), word, ending, ..row }
    }

    fn row(&self, index: usize) -> SpanRow {
        let span = &self.spans[index];
        let Times { sent, started, finished, ended } = Times::of(span, self.window.to);
        let phases = [
            (Phase::Wait, sent, started),
            (Phase::Work, started, finished.min(ended)),
            (Phase::Wasted, started.max(ended), finished),
            (Phase::Wait, finished, ended),
        ];
        let segments = phases
            .into_iter()
            .filter(|(_, from, to)| from < to)
            .map(|(phase, from, to)| Segment { phase, x: (self.window.x(from), self.window.x(to)) })
            .collect();
        let (word, ending) = ending(span);
        SpanRow {
            name: name(self.graph, span.to),
            depth: span.depth,
            sent: span.sent.step,
            segments,
            duration: format::duration(self.duration(index)),
            word,
            ending,
        }
    }

    fn duration(&self, index: usize) -> SimDuration {
        self.spans[index].duration(self.window.to)
    }
}

fn ending(span: &Span) -> (&'static str, Ending) {
    match span.ended.map(|(_, end)| end) {
        None => (say!("no answer yet"), Ending::Neutral),
        Some(SpanEnd::Answered) => (say!("answered"), Ending::Good),
        Some(SpanEnd::Missed) => (say!("cache miss"), Ending::Neutral),
        Some(SpanEnd::Refused) => (say!("refused"), Ending::Bad),
        Some(SpanEnd::Failed) => (say!("failed"), Ending::Bad),
        Some(SpanEnd::TimedOut) => (say!("timed out"), Ending::Bad),
        Some(SpanEnd::Abandoned) => (say!("abandoned"), Ending::Neutral),
    }
}
