//! The space-time diagram: a window of virtual time with a lane for each participant and a slanted
//! arrow for each message.
//!
//! | concept | module |
//! |---|---|
//! | view options, and the complete view model | here |
//! | choosing the window, and mapping time to position | [`paging`], [`scale`] |
//! | lanes, roles along them, client operations | [`lanes`] |
//! | durations of walls, crashes and pauses | [`bands`] |
//! | messages | [`arrows`] and [`course`], from the [tape](crate::tape) that `excerpt` records; merged by `bundle` |
//! | events other than arrivals | [`dots`] |
//! | drawing on a canvas or into an image | [`draw`] |
//! | hit testing, and descriptions of elements | [`hit`], [`words`] |
//!
//! Horizontal positions are in per-mille of the window's width, and vertical ones in lanes: lane 0 is at 0,
//! the next at 1. The cost of a diagram depends on the contents of its window, not on the size of the run.

pub mod arrows;
pub mod bands;
mod bundle;
pub mod course;
pub mod dots;
pub mod draw;
mod excerpt;
pub mod hit;
pub mod lanes;
pub mod paging;
pub mod scale;
pub mod words;

use std::collections::BTreeSet;

use netsplit_scenarios::document::run_record::Entry;
use netsplit_sim::event::Event;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::causality::events_by_time;
use crate::format;
use crate::stage::layout::Layout;
use crate::timeline::{Tick, Window};

use arrows::Arrow;
use bands::{Band, Walls};
use dots::{Dot, MarkDot};
use lanes::{Lane, Lanes};
use scale::{Break, Scale};

/// Options for the contents and layout of the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The time range.
    pub window: Window,
    /// The meaning of horizontal distance.
    pub spacing: Spacing,
    /// Participants without a lane.
    pub hidden: BTreeSet<NodeId>,
    /// Whether the heartbeats that arrive, and their answers, are drawn among the messages of requests.
    pub has_heartbeats: bool,
    /// Whether known events after the cursor are shown.
    pub reach: Reach,
    /// How many arrows, and how many dots, are drawn individually. Above this limit they are bundled, with a count.
    pub room: usize,
}

/// The meaning of horizontal distance.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Spacing {
    /// Proportional to time.
    #[default]
    Even,
    /// Proportional to time, but periods without events are compressed.
    Quiet,
    /// One unit per event in the longest causal chain.
    Causal,
}

/// How far the diagram extends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Reach {
    /// To the end of the known part of the run.
    #[default]
    Known,
    /// To the cursor, because the user has yet to predict what follows.
    Cursor,
}

/// A window of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct SpaceTime {
    /// The mapping from time to position.
    pub scale: Scale,
    /// The visible participants, from the top.
    pub lanes: Vec<Lane>,
    /// Names the hidden participants: `n4, n5 and c2 are hidden`.
    pub hidden: Option<String>,
    /// Labelled times.
    pub ticks: Vec<Tick>,
    /// Compressed quiet periods.
    pub breaks: Vec<Break>,
    /// The durations of faults.
    pub bands: Vec<Band>,
    /// Messages.
    pub arrows: Vec<Arrow>,
    /// Events other than arrivals.
    pub dots: Vec<Dot>,
    /// Marked moments, including violations.
    pub marks: Vec<MarkDot>,
    /// The distribution of events, if there are too many to draw any messages.
    pub density: Vec<Density>,
    /// Where the cursor crosses each lane.
    pub cursor: Vec<f64>,
    /// The position up to which the run is shown.
    pub horizon_x: f64,
    /// Notes on what is omitted.
    pub remarks: Vec<String>,
}

/// The number of events in a slice of the window.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Density {
    /// The start of the slice.
    pub from_x: f64,
    /// The end of the slice.
    pub to_x: f64,
    /// The number of events.
    pub events: u64,
}

/// With more events than this in a window no message is drawn.
pub const MOST_EVENTS: u64 = 20_000;

impl View {
    /// A view of all participants over this window, as far as the run is known.
    pub fn new(window: Window) -> Self {
        Self {
            window,
            spacing: Spacing::Even,
            hidden: BTreeSet::new(),
            has_heartbeats: true,
            reach: Reach::Known,
            room: 2_000,
        }
    }
}

/// The run up to the diagram's horizon, and the steps in the window.
#[derive(Clone, Copy)]
pub(crate) struct VisibleRun<'a> {
    pub(crate) run: &'a dyn Run,
    /// The first step of the window.
    pub(crate) first: Step,
    /// The step after the window's last.
    pub(crate) end: Step,
    /// The end of the diagram: later events, and any information from them, are not shown.
    pub(crate) horizon: Moment,
}

impl<'a> VisibleRun<'a> {
    fn new(run: &'a dyn Run, view: &View) -> Self {
        let horizon = match view.reach {
            Reach::Cursor => Moment { step: run.step(), time: run.now() },
            Reach::Known => {
                let known = run.known();
                Moment { time: known.time.max(run.now()), ..known }
            }
        };
        let after = Step(horizon.step.0 + 1);
        let first = events_by_time::first_at(run, view.window.from).min(after);
        let end = events_by_time::end_after(run, view.window.to).min(after);
        Self { run, first, end, horizon }
    }

    /// How many events the window holds.
    fn events(self) -> u64 {
        self.end.0 - self.first.0
    }

    /// The events of the window.
    fn kept(self) -> impl DoubleEndedIterator<Item = &'a Event> {
        events_by_time::events(self.run, self.first.0..=self.end.0 - 1)
    }

    /// Returns whether some events in the window were evicted.
    fn has_holes(self) -> bool {
        self.kept().count() as u64 != self.events()
    }
}

/// Whether a run has heartbeats, and requests that they would bury. Without requests, heartbeats are the subject.
pub fn can_hide_heartbeats(run: &dyn Run) -> bool {
    !run.history().is_empty() && !run.facts().sequences().routine.is_empty()
}

/// Builds the diagram for a window of the run. `layout` and the record's `script` determine where on its link
/// a message hits a wall.
pub fn space_time(run: &dyn Run, view: &View, layout: &Layout, script: &[Entry]) -> SpaceTime {
    let _names = run.use_names();
    let shown = VisibleRun::new(run, view);
    let crowded = shown.events() > MOST_EVENTS;
    let spacing = if crowded { Spacing::Even } else { view.spacing };
    let scale = Scale::new(shown, view.window, spacing);
    let order = Lanes::new(run.topology(), &view.hidden);
    let walls = Walls::new(shown, layout, script);
    let (arrows, dots) = if crowded {
        (Vec::new(), Vec::new())
    } else {
        let (mut arrows, late) = arrows::arrows(shown, &scale, &order, &walls);
        if !view.has_heartbeats && can_hide_heartbeats(run) {
            arrows.retain(|arrow| !arrow.is_heartbeat(run));
        }
        let dots = dots::dots(shown, &scale, &order, &late);
        (bundle::arrows(arrows, view.room), bundle::dots(dots, view.room))
    };
    SpaceTime {
        lanes: lanes::lanes(shown, &scale, &order),
        hidden: order.hidden_words(),
        ticks: scale.ticks(),
        breaks: scale.breaks(),
        bands: bands::bands(shown, &scale, &order),
        arrows,
        dots,
        marks: dots::marks(shown, &scale, &order),
        density: if crowded { density(shown, view.window, &scale) } else { Vec::new() },
        cursor: cursor(shown, &scale, &order),
        horizon_x: scale.x(shown.horizon.time),
        remarks: remarks(shown, view, crowded),
        scale,
    }
}

/// Counts the events in each slice of the window without inspecting them.
fn density(shown: VisibleRun<'_>, window: Window, scale: &Scale) -> Vec<Density> {
    const PARTS: u32 = 200;
    let edge = |part: u32| 1_000.0 * f64::from(part) / f64::from(PARTS);
    let step = |x: f64| events_by_time::first_after(shown.run, window.at(x)).min(shown.end);
    let part = |part: u32| {
        let (from_x, to_x) = (edge(part), edge(part + 1));
        let events = step(to_x).0 - step(from_x).0;
        Density { from_x: scale.x(window.at(from_x)), to_x: scale.x(window.at(to_x)), events }
    };
    (0..PARTS).map(part).filter(|part| part.events > 0).collect()
}

/// Where the cursor crosses each lane. With causal spacing the cursor is a cut: on every lane, earlier events
/// are to its left.
fn cursor(shown: VisibleRun<'_>, scale: &Scale, order: &Lanes) -> Vec<f64> {
    order.shown().iter().map(|&id| scale.cursor_x(shown, id)).collect()
}

fn remarks(shown: VisibleRun<'_>, view: &View, crowded: bool) -> Vec<String> {
    let mut remarks = Vec::new();
    if crowded {
        let count = format::grouped(shown.events());
        remarks.push(say!(
            "{count, plural, one {# event} other {# events}} here: zoom in to see messages.",
            count
        ));
    }
    if shown.has_holes() {
        remarks.push(
            say!("Some events in this range are no longer stored: go there to see them again.").to_owned(),
        );
    }
    if view.window.to > shown.horizon.time && view.reach == Reach::Cursor {
        remarks.push(say!("What comes next is not shown.").to_owned());
    }
    remarks
}
