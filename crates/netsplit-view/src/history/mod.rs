//! The view model of the client history: operations as intervals, one lane per process, faults as bands, and
//! the points within their intervals where operations may have taken effect.
//!
//! | concept | module |
//! |---|---|
//! | the input data | [`account`]; for a run, [`run`] |
//! | the verdict on a part of a long history | [`coverage`] |
//! | which of many operations and users are drawn | `crowd` |
//! | view settings and the whole view model | here |
//! | lanes, intervals, faults | [`lanes`], [`bars`], [`bands`] |
//! | linearization points, states before and after | [`points`], [`states`] |
//! | the messages that served an operation | [`served`] |
//! | claims shown on the stage | [`claims`] |
//! | display names, descriptions of operations | [`naming`], [`words`] |
//!
//! Positions are pixels in a drawing of the width given by `Look`, because labels must fit between intervals.

pub mod account;
pub mod bands;
pub mod bars;
pub(crate) mod checked;
pub mod claims;
pub mod coverage;
mod crowd;
pub mod lanes;
pub mod losses;
pub mod naming;
pub mod points;
pub mod run;
pub mod served;
pub mod states;
pub mod words;

use netsplit_checkers::history::{Row, Time};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_sim::time::SimTime;

use crate::timeline::{self, Tick, Window};

pub use account::Account;
use bands::BandPicture;
use bars::BarPicture;
use lanes::Lane;

/// The view settings for a history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
    /// The visible time range.
    pub window: (Time, Time),
    /// The width of the drawing.
    pub width: f64,
    /// The time at the cursor.
    pub cursor: Option<Time>,
    /// An order that explains operations.
    pub order: Vec<Row>,
    /// Whether the order respects real time, so that it has points in the intervals.
    pub timed: bool,
    /// The operations that prove a violation.
    pub witness: Vec<Row>,
    /// The operation in the witness that cannot be explained.
    pub stuck: Option<Row>,
}

impl Look {
    /// Adds a verdict's order and, for a violation, its witness.
    #[must_use]
    pub fn judged(self, what: Consistency, verdict: &Verdict) -> Self {
        let witness = verdict.witness();
        Self {
            order: verdict.order().0.clone(),
            timed: matches!(what, Consistency::Linearizable(_)),
            witness: witness.map_or_else(Vec::new, |witness| witness.rows.clone()),
            stuck: witness.map(|witness| witness.stuck),
            ..self
        }
    }
}

/// The view model of a history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryPicture {
    /// The lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The visible operations, lane by lane, in order.
    pub bars: Vec<BarPicture>,
    /// Number of operations in the window that were omitted, oldest first.
    pub left_out: usize,
    /// Where operations may have taken effect.
    pub points: Vec<Point>,
    /// The visible faults.
    pub bands: Vec<BandPicture>,
    /// Labelled times.
    pub ticks: Vec<Tick>,
    /// The cursor's position, if it is visible.
    pub cursor: Option<f64>,
    /// The height of the labels above the lanes.
    pub top: f64,
    /// The height of the drawing.
    pub height: f64,
}

/// Where in its interval an operation may have taken effect.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// Identifies the operation.
    pub row: Row,
    /// The horizontal position.
    pub x: f64,
    /// The middle of its lane.
    pub y: f64,
}

/// Maximum number of labelled positions.
const MOST_TICKS: u64 = 10;

/// Maps times to horizontal positions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scale {
    from: Time,
    to: Time,
    width: f64,
}

impl Scale {
    fn new(look: &Look) -> Self {
        let (from, to) = look.window;
        Self { from, to: to.max(Time(from.0 + 1)), width: look.width.max(1.0) }
    }

    /// The position of a time; outside the drawing if the time is not visible.
    fn x(self, at: Time) -> f64 {
        (at.0 as f64 - self.from.0 as f64) * self.width / (self.to.0 - self.from.0) as f64
    }

    fn is_in_sight(self, from: Time, to: Time) -> bool {
        from <= self.to && to >= self.from
    }

    fn ticks(self) -> Vec<Tick> {
        let window = Window { from: SimTime(self.from.0), to: SimTime(self.to.0) };
        let times = timeline::tick_times(window).into_iter();
        times.map(|(at, label)| Tick { x: self.x(Time(at.0)), label }).collect()
    }
}

/// Builds the view model of a history.
pub fn picture(account: &Account, look: &Look) -> HistoryPicture {
    let scale = Scale::new(look);
    let bands = bands::bands(account, look, scale);
    let top = bands::height(&bands);
    let (rows, left_out) = crowd::rows(account, look, scale);
    let narrowed = crowd::narrowed(account, &rows);
    let lanes = lanes::lanes(&narrowed, top);
    let bars = bars::bars(&narrowed, look, scale, &lanes, &rows);
    let points = points(account, look, scale, &lanes, &rows);
    HistoryPicture {
        left_out,
        points,
        cursor: look.cursor.map(|at| scale.x(at)).filter(|x| (0.0..=look.width).contains(x)),
        ticks: ticks(account, scale),
        height: lanes.last().map_or(top, |lane| lane.y + lanes::HEIGHT / 2.0),
        lanes,
        bars,
        bands,
        top,
    }
}

/// Ticks at round times, or at integers for positions in a file.
fn ticks(account: &Account, scale: Scale) -> Vec<Tick> {
    if !account.naming.counts() {
        return scale.ticks();
    }
    let every = (scale.to.0 - scale.from.0).div_ceil(MOST_TICKS).max(1);
    let first = scale.from.0.div_ceil(every) * every;
    let places = (first..=scale.to.0).step_by(every as usize);
    places.map(|at| Tick { x: scale.x(Time(at)), label: at.to_string() }).collect()
}

/// The points of the drawn operations, `rows`.
fn points(account: &Account, look: &Look, scale: Scale, lanes: &[Lane], rows: &[Row]) -> Vec<Point> {
    if !look.timed {
        return Vec::new();
    }
    let placed = points::points(&account.history, &look.order, account.until).into_iter();
    let point = |(row, at): (Row, Time)| {
        let lane = lanes::of(account, lanes, row)?;
        Some(Point { row, x: scale.x(at), y: lanes[lane].y })
    };
    let drawn = placed.filter(|(row, _)| rows.binary_search(row).is_ok());
    drawn.filter_map(point).filter(|point| (0.0..=look.width).contains(&point.x)).collect()
}

/// The approximate width of a string.
pub(crate) fn text_width(text: &str, size: f64) -> f64 {
    text.chars().count() as f64 * size * 0.58
}
