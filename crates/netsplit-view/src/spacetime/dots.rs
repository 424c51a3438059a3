//! Dots on the lanes for marks and for events other than arrow arrivals.

use netsplit_sim::describe::Mark;
use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_sim::run::Marked;

use super::VisibleRun;
use super::lanes::Lanes;
use super::scale::Scale;
use crate::causality::events_by_time;
use crate::geometry::Point;
use crate::timeline::gravity;

/// An event on its lane, or several nearby events of the same kind.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// Identifies the event; for a bundle, the first one.
    pub step: Step,
    /// The position.
    pub at: Point,
    /// The index of the lane.
    pub lane: usize,
    /// The kind of event.
    pub kind: DotKind,
    /// How many events the dot represents.
    pub count: u32,
}

/// The kind of event. Each kind has its own shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DotKind {
    /// A timer fired.
    Timer,
    /// Writes became durable.
    Disk,
    /// A client was given an operation to perform.
    Request,
    /// An intervention targeted the participant.
    Intervention,
    /// A message that had waited was handled.
    Late,
}

/// A marked moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MarkDot {
    /// The horizontal position.
    pub x: f64,
    /// The lane; `None` for system-wide marks, such as a wall, and for hidden lanes.
    pub lane: Option<usize>,
    /// The kind of mark; for merged marks, the most severe.
    pub mark: Mark,
    /// The moment; for merged marks, the first of that kind.
    pub moment: Moment,
    /// How many moments the dot represents.
    pub count: u32,
}

pub(super) fn dots(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes, late: &[Step]) -> Vec<Dot> {
    let events = shown.kept();
    let dot = |event: &Event| {
        let kind = match event.kind {
            EventKind::Deliver { .. } => late.binary_search(&event.step).ok().map(|_| DotKind::Late)?,
            EventKind::Durable { .. } => DotKind::Disk,
            EventKind::Timer { .. } => DotKind::Timer,
            EventKind::Request { .. } => DotKind::Request,
            EventKind::Intervene { .. } => DotKind::Intervention,
        };
        let lane = order.of(events_by_time::participant(shown.run, event)?)?;
        let x = scale.x_of(Moment { step: event.step, time: event.time });
        Some(Dot { step: event.step, at: Point::new(x, lane as f64), lane, kind, count: 1 })
    };
    events.filter_map(dot).collect()
}

/// Marks on one lane that are closer than this are merged.
const SPACING: f64 = 8.0;

pub(super) fn marks(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes) -> Vec<MarkDot> {
    let known = shown.run.known_marks();
    let first = known.partition_point(|marked| marked.moment.step < shown.first);
    let end = known.partition_point(|marked| marked.moment.step < shown.end);
    let mut marks: Vec<MarkDot> = Vec::new();
    for marked in &known[first..end] {
        add(&mut marks, scale, order, marked);
    }
    marks
}

/// Merges a mark into the previous one on its lane, or appends it.
fn add(marks: &mut Vec<MarkDot>, scale: &Scale, order: &Lanes, marked: &Marked) {
    /// There are few lanes, so a lane's last mark is never far back.
    const BACK: usize = 64;
    let &Marked { moment, mark, node } = marked;
    let (x, lane) = (scale.x_of(moment), node.and_then(|id| order.of(id)));
    let last = marks.iter_mut().rev().take(BACK).find(|other| other.lane == lane);
    match last.filter(|last| (x - last.x).abs() < SPACING) {
        Some(last) => {
            last.count += 1;
            if gravity(mark) > gravity(last.mark) {
                (last.mark, last.moment) = (mark, moment);
            }
        }
        None => marks.push(MarkDot { x, lane, mark, moment, count: 1 }),
    }
}
