//! The height at which a cut passes each lane.
//!
//! A cut is as level as its events allow, since a steep one runs through their words. Where it can, it passes below the
//! messages of its past and above those of its future, so that only a message in transit crosses it.

use netsplit_scenarios::sequence::transcript::messages::{
    Cut, Event, EventId, Execution, Fate, Message, ProcessId,
};

use super::{CLEARANCE, Placer, STEP};
use crate::diagram::rect::{RectIndex, TurnedRect};
use crate::geometry::Point;

/// Where a cut passes a lane.
pub(super) struct Passage {
    pub(super) y: f64,
    /// The event that must be lower for the cut to keep clear of a message.
    pub(super) too_high: Option<EventId>,
}

fn is_before(cut: &Cut, event: &Event) -> bool {
    event.position() <= cut.frontier[event.process]
}

/// Whether some cut has the first event in its past, and the second in its future.
pub(super) fn separates(execution: &Execution, first: EventId, second: EventId) -> bool {
    let Execution { cuts, events, .. } = execution;
    cuts.iter().any(|cut| is_before(cut, &events[first]) && !is_before(cut, &events[second]))
}

/// The event of a process at a position, counted from one.
fn event(placer: &Placer<'_>, process: ProcessId, position: u32) -> Option<EventId> {
    placer.execution.events.iter().position(|it| it.process == process && it.position() == position)
}

/// The first event after a cut that keeps it from being level, and how much lower it would have to be. An event
/// that precedes one before the cut is left out, since it would take the cut down with it.
pub(super) fn next_to_lower(placer: &Placer<'_>) -> Option<(EventId, f64)> {
    let of_cut = |cut: &Cut| {
        let passages = passages(placer, cut);
        let level = passages.iter().map(|passage| passage.y).fold(0.0, f64::max);
        let last = Vec::from_iter((0..passages.len()).filter_map(|it| event(placer, it, cut.frontier[it])));
        let shortfall = |process: ProcessId| {
            let next = event(placer, process, cut.frontier[process] + 1)?;
            let is_free =
                last.iter().all(|id| placer.execution.events[*id].vector[process] <= cut.frontier[process]);
            let by = level - (placer.dots[next].y - placer.reach(next) - STEP / 2.0);
            (is_free && by > CLEARANCE).then_some((next, by))
        };
        (0..passages.len()).filter_map(shortfall).min_by_key(|(id, _)| *id)
    };
    placer.execution.cuts.iter().find_map(of_cut)
}

pub(super) fn passages(placer: &Placer<'_>, cut: &Cut) -> Vec<Passage> {
    let gaps = Vec::from_iter((0..cut.frontier.len()).map(|process| Gap::of(placer, cut, process)));
    let level = gaps.iter().map(|gap| gap.highest).fold(0.0, f64::max);
    let mut heights = Vec::from_iter(gaps.iter().map(|gap| gap.nearest(level)));
    // Pull the line taut, so that it does not dip between two lanes that hold it up.
    for process in (0..gaps.len()).flat_map(|_| 1..gaps.len() - 1) {
        heights[process] = gaps[process].nearest(heights[process - 1].midpoint(heights[process + 1]));
    }
    gaps.iter().zip(heights).map(|(gap, y)| Passage { y, too_high: gap.too_high(y) }).collect()
}

/// The part of a lane between the last event before a cut and the next one.
struct Gap {
    highest: f64,
    lowest: f64,
    next: Option<EventId>,
    passing: Passing,
}

impl Gap {
    fn of(placer: &Placer<'_>, cut: &Cut, process: ProcessId) -> Self {
        let x = placer.x(process);
        let [last, next] = [0, 1].map(|later| event(placer, process, cut.frontier[process] + later));
        let highest = last.map_or(-STEP / 4.0, |id| placer.dots[id].y + placer.reach(id)) + STEP / 2.0;
        let notes = placer.notes.iter().filter(|at| at.x == x && at.y > highest).map(|at| at.y);
        let below = notes.chain(next.map(|id| placer.dots[id].y - placer.reach(id)));
        let lowest = below.fold(f64::INFINITY, f64::min) - STEP / 2.0;
        Self { highest, lowest, next, passing: passing(placer, cut, x) }
    }

    /// The place in it that is nearest to this height, and clear of messages if that can be.
    fn nearest(&self, wanted: f64) -> f64 {
        let Passing { past, future } = self.passing;
        let clear = future.map_or(wanted, |(y, _)| wanted.min(y - CLEARANCE)).max(past + CLEARANCE);
        clear.min(self.lowest).max(self.highest)
    }

    fn too_high(&self, y: f64) -> Option<EventId> {
        let Passing { past, future } = self.passing;
        if y < past + CLEARANCE / 2.0 {
            return self.next;
        }
        future.filter(|(future, _)| y > future - CLEARANCE / 2.0).map(|(_, send)| send)
    }
}

/// The heights at which messages pass a lane.
struct Passing {
    /// The last one that is received before the cut.
    past: f64,
    /// The first one that is sent after the cut, and its send.
    future: Option<(f64, EventId)>,
}

fn passing(placer: &Placer<'_>, cut: &Cut, x: f64) -> Passing {
    let is_past = |id: EventId| is_before(cut, &placer.execution.events[id]);
    let mut passing = Passing { past: f64::NEG_INFINITY, future: None };
    for (index, arrow) in placer.arrows.iter().filter(|(_, it)| (it.from.x - x) * (it.to.x - x) < 0.0) {
        let y = arrow.from.towards(arrow.to, (x - arrow.from.x) / (arrow.to.x - arrow.from.x)).y;
        let Message { send, fate, .. } = placer.execution.messages[*index];
        let is_received = matches!(fate, Fate::Received(receive) if is_past(receive));
        match (is_past(send), is_received) {
            (true, true) => passing.past = passing.past.max(y),
            (false, false) if passing.future.is_none_or(|(first, _)| y < first) => {
                passing.future = Some((y, send));
            }
            _ => {}
        }
    }
    passing
}

/// The line through these corners, with a gap for any words that have found no place beside it.
pub(super) fn strokes(corners: &[Point], words: &RectIndex) -> Vec<Vec<Point>> {
    /// A gap is a multiple of this length.
    const PIECE: f64 = 3.0;
    let is_free = |from: Point, to: Point| words.overlapping(&TurnedRect::of_line(from, to)).next().is_none();
    let mut strokes: Vec<Vec<Point>> = Vec::new();
    for &[start, end] in corners.array_windows() {
        let pieces = if is_free(start, end) { 1 } else { (start.distance(end) / PIECE).ceil() as u32 };
        let at = |piece: u32| {
            if piece == pieces { end } else { start.towards(end, f64::from(piece) / f64::from(pieces)) }
        };
        for [from, to] in (0..pieces).map(|it| [at(it), at(it + 1)]).filter(|[from, to]| is_free(*from, *to))
        {
            match strokes.last_mut().filter(|stroke| stroke.last() == Some(&from)) {
                Some(stroke) => stroke.push(to),
                None => strokes.push(vec![from, to]),
            }
        }
    }
    strokes
}
