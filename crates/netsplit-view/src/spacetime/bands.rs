//! Bands that show the duration of walls, crashes and pauses, and the point at which a message hits a wall.

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::Entry;
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::fault::{self, Boundary, Fault};
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::VisibleRun;
use super::lanes::Lanes;
use super::scale::Scale;
use crate::stage::layout::Layout;
use crate::stage::{groups, wall};
use crate::timeline::{self, BandKind};

/// The duration of a fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// The start position, clamped to the window.
    pub from_x: f64,
    /// The end position, clamped to the window.
    pub to_x: f64,
    /// The start time.
    pub from: SimTime,
    /// The end time; `None` if nothing ends the fault.
    pub to: Option<SimTime>,
    /// The kind of fault.
    pub kind: BandKind,
    /// The affected lane; `None` for walls and links, which are drawn behind all lanes.
    pub lane: Option<usize>,
    /// For a wall, the partition that each lane is in. Lanes in different partitions cannot communicate.
    pub parts: Vec<usize>,
    /// `wall: n1, n5, c1 | n2, n3, n4, c2`.
    pub label: String,
    /// The index of the fault schedule entry that started the fault.
    pub index: usize,
}

pub(super) fn bands(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes) -> Vec<Band> {
    let faults = fault::scheduled(shown.run).into_iter();
    faults.filter_map(|fault| band(shown, scale, order, fault)).collect()
}

/// The band of a fault that overlaps the window; `None` if it affects only a hidden lane.
fn band(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes, fault: Fault<'_>) -> Option<Band> {
    let Fault { start, end, .. } = fault;
    let window = scale.window;
    if start.at > window.to.min(shown.horizon.time) || end.is_some_and(|end| end.at < window.from) {
        return None;
    }
    let (kind, label) = timeline::band_of(shown.run, fault)?;
    let lane = match kind {
        BandKind::Crash(id) | BandKind::Pause(id) | BandKind::Clock(id) => Some(order.of(id)?),
        BandKind::Wall(_) | BandKind::Link(_) => None,
    };
    let end = end.filter(|end| end.at <= shown.horizon.time);
    let place = |Boundary { at, entry }| {
        let applied = shown.run.outcome(entry);
        applied.map_or_else(|| scale.x(at), |applied| scale.x_of(applied.moment)).clamp(0.0, 1_000.0)
    };
    Some(Band {
        from_x: place(start),
        to_x: end.map_or(scale.x(shown.horizon.time).min(1_000.0), place),
        from: start.at,
        to: end.map(|end| end.at),
        kind,
        lane,
        parts: parts(shown.run, order, start.entry),
        label,
        index: start.entry,
    })
}

/// The partition that a wall puts each lane in; empty for other faults.
fn parts(run: &dyn Run, order: &Lanes, index: usize) -> Vec<usize> {
    let Some(Intervention::SetWall(_, cuts)) = run.fault_schedule().get(index).map(|entry| &entry.what)
    else {
        return Vec::new();
    };
    let everyone = run.topology().everyone();
    let free = |link: Link| {
        let clients = link.from.is_client() && link.to.is_client();
        !clients && !cuts.contains(&link) && !cuts.contains(&link.reversed())
    };
    let parts = groups::components(everyone, free);
    let part = |id: &NodeId| parts.iter().position(|part| part.contains(id)).unwrap_or(0);
    order.shown().iter().map(part).collect()
}

/// Every current or former wall, with its sketch.
pub(crate) struct Walls<'a> {
    layout: &'a Layout,
    standings: Vec<WallInterval<'a>>,
}

/// A wall between two consecutive interventions on it.
struct WallInterval<'a> {
    from: Step,
    to: Option<Step>,
    cuts: &'a BTreeSet<Link>,
    sketch: Option<&'a Sketch>,
}

impl<'a> Walls<'a> {
    pub(super) fn new(shown: VisibleRun<'a>, layout: &'a Layout, script: &'a [Entry]) -> Self {
        let run = shown.run;
        let step = |index: usize| run.outcome(index).map(|applied| applied.moment.step);
        let walls = fault::scheduled(run).into_iter().filter_map(|fault| {
            let scheduled = run.fault_schedule().get(fault.start.entry)?;
            let Intervention::SetWall(_, cuts) = &scheduled.what else { return None };
            // The record's fault schedule may contain muted entries that the run's does not.
            let drawn = script.iter().find(|entry| entry.at == scheduled.at && entry.what == scheduled.what);
            Some(WallInterval {
                from: step(fault.start.entry)?,
                to: fault.end.and_then(|end| step(end.entry)),
                cuts,
                sketch: drawn.and_then(|entry| entry.sketch.as_ref()),
            })
        });
        Self { layout, standings: walls.collect() }
    }

    /// How far along its link a message gets if it is lost to a cut at this step: to where the link crosses
    /// the latest wall that cuts it, or halfway if that wall has no sketch.
    pub(super) fn meets(&self, link: Link, lost: Step) -> f64 {
        let stands = |wall: &&WallInterval<'_>| {
            wall.from <= lost && wall.to.is_none_or(|to| lost < to) && wall.cuts.contains(&link)
        };
        let sketch = self.standings.iter().rev().find(stands).and_then(|wall| wall.sketch);
        let (from, to) = (self.layout.at(link.from), self.layout.at(link.to));
        sketch.and_then(|sketch| wall::crossing(sketch, from, to)).unwrap_or(0.5)
    }
}
