//! Records the recent past of the number that a script plots, or of its clocks.

use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_script::show::Show;
use netsplit_sim::describe::display::{Figure, Plot, Point};
use netsplit_sim::time::SimTime;

use super::Scripted;
use crate::kit::prelude::*;

/// The changes that are kept for all lines together. Every keyframe has a copy of them.
const CHANGES: usize = 2_000;
/// The fewest and the most that are kept for one line.
const OF_ONE_LINE: (usize, usize) = (32, 400);

/// The changes of each line, oldest first. Empty if the script plots nothing.
#[derive(Clone, Debug, Footprint)]
pub(super) struct Recorder {
    lines: Vec<Rc<VecDeque<Change>>>,
}

/// From `at`, the line follows this reading, or has a gap.
#[derive(Clone, Copy, Debug)]
struct Change {
    at: SimTime,
    reading: Option<Reading>,
}

impl Footprint for Change {}

/// A number, and how it goes on until the next event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reading {
    pub(super) point: Point,
    /// The drift of a clock; zero for any other number.
    drift_ppm: i32,
}

impl Reading {
    fn at(self, at: SimTime) -> Point {
        let micros = (at.since(self.point.at).0 / 1_000) as i64;
        let drifted = micros * i64::from(self.drift_ppm) / 1_000_000;
        Point { at, value: self.point.value.saturating_add(drifted), ..self.point }
    }

    /// Whether `next` lies on the same straight line. A drifting clock may be off by its rounding.
    fn continues_to(self, next: Self) -> bool {
        let rounding = if self.drift_ppm == 0 { 0 } else { 2 };
        (self.drift_ppm, self.point.uncertainty) == (next.drift_ppm, next.point.uncertainty)
            && self.at(next.point.at).value.abs_diff(next.point.value) <= rounding
    }
}

/// The number of a running server; for a clock, its difference from true time in microseconds.
pub(super) fn reading(show: &Show, world: &World<Scripted>, id: NodeId, at: SimTime) -> Option<Reading> {
    let state = &world.server(id)?.state;
    let number =
        |name: &Option<String>| state.value().as_map_ref().ok()?.get(name.as_deref()?)?.as_int().ok();
    let value = number(&show.figure)?;
    if show.presentation.figure != Some(Figure::Clocks) {
        return Some(Reading { point: Point { at, value, uncertainty: 0 }, drift_ppm: 0 });
    }
    let clock = world.clock(id);
    let error = (clock.read(at).0 - at.0 as i64) / 1_000;
    let value = value.saturating_mul(1_000).saturating_add(error);
    let uncertainty = number(&show.uncertainty).unwrap_or(0).max(0).saturating_mul(1_000);
    Some(Reading { point: Point { at, value, uncertainty }, drift_ppm: clock.drift_ppm() })
}

impl Recorder {
    pub(super) fn new(show: Option<&Show>, topology: Topology) -> Self {
        let lines = match show.and_then(|show| show.presentation.figure.as_ref()) {
            None | Some(Figure::Blocks) => 0,
            Some(Figure::Total(_)) => 1,
            Some(Figure::Plot(_) | Figure::Clocks) => topology.servers.into(),
        };
        Self { lines: vec![Rc::default(); lines] }
    }

    pub(super) fn after_step(&mut self, world: &World<Scripted>, touched: Option<NodeId>) {
        let Some(show) = world.config().script.show().filter(|_| !self.lines.is_empty()) else { return };
        let (servers, at) = (world.topology().servers(), world.now());
        if let Some(Figure::Total(_)) = show.presentation.figure {
            let values = servers.filter_map(|id| reading(show, world, id, at)).map(|it| it.point.value);
            let point = Point { at, value: values.fold(0, i64::saturating_add), uncertainty: 0 };
            return self.record(0, Change { at, reading: Some(Reading { point, drift_ppm: 0 }) });
        }
        for id in servers.filter(|id| touched.is_none_or(|touched| touched == *id)) {
            self.record(id.index().into(), Change { at, reading: reading(show, world, id, at) });
        }
    }

    fn record(&mut self, line: usize, change: Change) {
        let is_unchanged = match (self.lines[line].back().and_then(|last| last.reading), change.reading) {
            (Some(last), Some(next)) => last.continues_to(next),
            (last, next) => last.is_none() && next.is_none(),
        };
        if is_unchanged {
            return;
        }
        let capacity = self.capacity();
        let changes = Rc::make_mut(&mut self.lines[line]);
        if changes.back().is_some_and(|last| last.at == change.at) {
            changes.pop_back();
        } else if changes.len() == capacity {
            changes.pop_front();
        }
        changes.push_back(change);
    }

    fn capacity(&self) -> usize {
        (CHANGES / self.lines.len().max(1)).clamp(OF_ONE_LINE.0, OF_ONE_LINE.1)
    }

    pub(super) fn plot(&self, now: SimTime) -> Plot {
        let full = self.lines.iter().filter(|changes| changes.len() == self.capacity());
        Plot {
            since: full.filter_map(|changes| Some(changes.front()?.at)).max().unwrap_or(SimTime::ZERO),
            lines: self.lines.iter().map(|changes| pieces(changes, now)).collect(),
        }
    }
}

/// The parts of a line between its gaps.
fn pieces(changes: &VecDeque<Change>, now: SimTime) -> Vec<Vec<Point>> {
    let ends = changes.iter().skip(1).map(|next| next.at).chain([now]);
    let segments = Vec::from_iter(
        changes.iter().zip(ends).map(|(change, end)| change.reading.map(|it| [it.point, it.at(end)])),
    );
    let pieces = segments.split(Option::is_none).filter(|piece| !piece.is_empty());
    pieces.map(|piece| piece.iter().flatten().flatten().copied().collect()).collect()
}
