//! The timeline: marks, faults as bands, and the mapping from time to position.

pub mod outages;

use netsplit_sim::describe::Mark;
use netsplit_sim::fault::{self, Fault, FaultKind};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Marked, Run};
use netsplit_sim::time::SimTime;
use netsplit_words::{language, say, told};

use crate::stage::groups;
use crate::text::intervention_text;

/// The visible time range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// The left end.
    pub from: SimTime,
    /// The right end, later than `from`.
    pub to: SimTime,
}

/// The timeline in a window. Positions are in per-mille of its width.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The visible time range.
    pub window: Window,
    /// Marks in order, merged so that none covers another.
    pub marks: Vec<MarkPicture>,
    /// The durations of faults.
    pub bands: Vec<Band>,
    /// Labelled times.
    pub ticks: Vec<Tick>,
    /// How far the run is known.
    pub known_x: f64,
}

/// A marked moment, or several close together.
#[derive(Clone, Debug, PartialEq)]
pub struct MarkPicture {
    /// The horizontal position.
    pub x: f64,
    /// The kind of mark; for merged marks, the most severe.
    pub mark: Mark,
    /// The moment; for merged marks, the first of that kind.
    pub moment: Moment,
    /// How many moments the mark represents.
    pub count: u32,
    /// `election at 0.415 s`.
    pub label: String,
}

/// The duration of a fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// The start position.
    pub from_x: f64,
    /// The end position.
    pub to_x: f64,
    /// The start time.
    pub from: SimTime,
    /// The end time; `None` if nothing in the fault schedule ends the fault.
    pub to: Option<SimTime>,
    /// The kind of fault.
    pub kind: BandKind,
    /// `wall: n1, n5, c1 | n2, n3, n4, c2`.
    pub label: String,
}

/// What a band shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BandKind {
    /// A wall is active.
    Wall(WallId),
    /// A server is crashed.
    Crash(NodeId),
    /// A server is paused.
    Pause(NodeId),
    /// A clock drifts.
    Clock(NodeId),
    /// A link deviates from its initial configuration. For a group of links it is the first of them, and for a
    /// disk it leads from the server to itself.
    Link(Link),
}

/// A labelled time.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// The horizontal position.
    pub x: f64,
    /// `1.5 s`.
    pub label: String,
}

impl Window {
    /// The whole run.
    pub fn whole(run: &dyn Run) -> Self {
        Self { from: SimTime::ZERO, to: run.until().max(SimTime(1)) }
    }

    /// The position of a time in per-mille of the width; outside 0 to 1000 for times not shown.
    pub fn x(self, at: SimTime) -> f64 {
        let length = self.to.since(self.from).0.max(1) as f64;
        (at.0 as f64 - self.from.0 as f64) * 1_000.0 / length
    }

    /// The time at a position.
    pub fn at(self, x: f64) -> SimTime {
        let length = self.to.since(self.from).0 as f64;
        let nanos = self.from.0 as f64 + length * x.clamp(0.0, 1_000.0) / 1_000.0;
        SimTime(nanos.max(0.0) as u64)
    }

    /// The window zoomed by a factor around a position, kept within the run and no shorter than a
    /// millisecond. A factor below one zooms in.
    pub fn zoomed(self, x: f64, factor: f64, until: SimTime) -> Self {
        const SHORTEST: f64 = 1e6;
        let longest = (until.0 as f64).max(SHORTEST);
        let length = (self.to.since(self.from).0 as f64 * factor).max(SHORTEST).min(longest);
        let start = self.at(x).0 as f64 - length * x.clamp(0.0, 1_000.0) / 1_000.0;
        let from = start.max(0.0).min(longest - length);
        Self { from: SimTime(from as u64), to: SimTime((from + length) as u64) }
    }

    /// The window moved so that it shows this time.
    pub fn following(self, at: SimTime, until: SimTime) -> Self {
        if self.from <= at && at <= self.to {
            return self;
        }
        let length = self.to.since(self.from).0;
        let from = at.0.saturating_sub(length / 5).min(until.0.saturating_sub(length));
        Self { from: SimTime(from), to: SimTime(from + length) }
    }
}

/// The timeline of a run; marks closer than `spacing` per-mille are shown as one.
pub fn timeline(run: &dyn Run, window: Window, spacing: f64) -> Timeline {
    Timeline {
        window,
        marks: marks(run, window, spacing),
        bands: bands(run, window),
        ticks: ticks(window),
        known_x: window.x(run.known().time.max(run.now())),
    }
}

fn marks(run: &dyn Run, window: Window, spacing: f64) -> Vec<MarkPicture> {
    let mut shown: Vec<MarkPicture> = Vec::new();
    let visible = |moment: &Moment| window.from <= moment.time && moment.time <= window.to;
    for &Marked { moment, mark, .. } in run.known_marks().iter().filter(|marked| visible(&marked.moment)) {
        let x = window.x(moment.time);
        match shown.last_mut().filter(|last| x - last.x < spacing) {
            Some(last) => join(last, moment, mark),
            None => shown.push(MarkPicture { x, mark, moment, count: 1, label: String::new() }),
        }
    }
    // Format labels only after merging: an hour has tens of thousands of marks, but only a few dozen are shown.
    for one in &mut shown {
        one.label = label(one.mark, one.moment, one.count);
    }
    shown
}

/// Ranks the kinds of [`Mark`]: rarer and more severe kinds rank higher, and a violation ranks highest.
pub(crate) fn gravity(mark: Mark) -> u8 {
    match mark {
        Mark::Commit => 0,
        Mark::Client => 1,
        Mark::Election => 2,
        Mark::Fault => 3,
        Mark::Violation => 4,
    }
}

fn join(shown: &mut MarkPicture, moment: Moment, mark: Mark) {
    shown.count += 1;
    if gravity(mark) > gravity(shown.mark) {
        (shown.mark, shown.moment) = (mark, moment);
    }
}

fn label(mark: Mark, moment: Moment, count: u32) -> String {
    let (name, at) = (told(mark.name()), moment.time);
    if count > 1 {
        say!("{name} at {at} and {more} more", name, at, more = count - 1)
    } else {
        say!("{name} at {at}", name, at)
    }
}

pub(crate) fn bands(run: &dyn Run, window: Window) -> Vec<Band> {
    let band = |fault: Fault<'_>| {
        let (from, to) = (fault.start.at, fault.end.map(|end| end.at));
        let (from_x, to_x) = (window.x(from), to.map_or(1_000.0, |to| window.x(to)));
        let (kind, label) = band_of(run, fault)?;
        (to_x >= 0.0 && from_x <= 1_000.0).then_some(Band { from_x, to_x, from, to, kind, label })
    };
    fault::scheduled(run).into_iter().filter_map(band).collect()
}

/// The kind and the label of a fault's band. A change to no link has none, nor has one that describes the network of
/// the whole run.
pub(crate) fn band_of(run: &dyn Run, fault: Fault<'_>) -> Option<(BandKind, String)> {
    let _names = run.use_names();
    let topology = run.topology();
    let (kind, label) = match fault.kind {
        FaultKind::Wall(id) => {
            let Intervention::SetWall(_, cuts) = &run.fault_schedule()[fault.start.entry].what else {
                return None;
            };
            (BandKind::Wall(id), say!("wall: {groups}", groups = groups::words(cuts, topology)))
        }
        FaultKind::Crash(id) => (BandKind::Crash(id), say!("{id} crashed", id)),
        FaultKind::Pause(id) => (BandKind::Pause(id), say!("{id} paused", id)),
        FaultKind::Drift(id) => (BandKind::Clock(id), say!("{id}'s clock drifts", id)),
        FaultKind::Disk(id) => (BandKind::Link(Link { from: id, to: id }), say!("{id}'s disk changed", id)),
        FaultKind::Link(link) => (BandKind::Link(link), say!("{link} changed", link)),
        FaultKind::Links(_) if fault.start.at == SimTime::ZERO && fault.end.is_none() => return None,
        FaultKind::Links(change) => {
            let mut links =
                topology.everyone().flat_map(|from| topology.everyone().map(move |to| Link { from, to }));
            let first = links.find(|link| link.from != link.to && change.covers(*link))?;
            let group = intervention_text::link_group(change.group.as_ref(), run);
            (BandKind::Link(first), say!("{link} changed", link = group))
        }
    };
    Some((kind, label))
}

fn ticks(window: Window) -> Vec<Tick> {
    tick_times(window).into_iter().map(|(at, label)| Tick { x: window.x(at), label }).collect()
}

/// Round times, five to ten of them, with their labels.
pub(crate) fn tick_times(window: Window) -> Vec<(SimTime, String)> {
    let length = window.to.since(window.from).0.max(1);
    let mut step = 1_u64;
    let mut factors = [2, 5, 10].into_iter().cycle();
    let mut decade = 1_u64;
    while length / step > 8 {
        let factor = factors.next().unwrap_or(10);
        step = decade.saturating_mul(factor);
        if factor == 10 {
            decade = step;
        }
    }
    let first = window.from.0.div_ceil(step) * step;
    let times = (0..=10).map(|k| SimTime(first + k * step)).take_while(|at| *at <= window.to);
    times.map(|at| (at, tick_label(at, step))).collect()
}

/// Formats seconds with enough digits to distinguish adjacent ticks. Zero needs no decimals, and is close to
/// the next label.
fn tick_label(at: SimTime, step: u64) -> String {
    if at == SimTime::ZERO {
        return "0 s".to_owned();
    }
    let digits = 9_usize.saturating_sub(step.max(1).ilog10() as usize);
    let (seconds, nanos) = (at.0 / 1_000_000_000, format!("{:09}", at.0 % 1_000_000_000));
    if digits == 0 {
        format!("{seconds} s")
    } else {
        format!("{seconds}{}{} s", language().decimal, &nanos[..digits])
    }
}

#[cfg(test)]
mod tests;
