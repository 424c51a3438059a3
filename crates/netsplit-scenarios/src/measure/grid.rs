//! One measure over the points of a sweep. It is plain data: `netsplit-explore` fills it, and `netsplit-view`
//! describes and draws it. Numbers are in the [`Unit`] of their measure or axis.

use super::{Measure, Unit};

/// One measure against one or two variables.
#[derive(Clone, Debug, PartialEq)]
pub struct Grid {
    /// What was measured.
    pub measure: Measure,
    /// The first variable.
    pub x: GridAxis,
    /// The second variable.
    pub y: Option<GridAxis>,
    /// One row for each value of `y`, with one cell for each value of `x`.
    pub cells: Vec<Cell>,
}

/// A variable and its values.
#[derive(Clone, Debug, PartialEq)]
pub struct GridAxis {
    /// Its title in the user's language.
    pub title: String,
    /// The unit of its values.
    pub unit: Unit,
    /// At least one value, ascending.
    pub values: Vec<f64>,
}

/// The result for one point.
#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    /// None of its runs has ended yet.
    Pending,
    /// It cannot be run, for this reason.
    Invalid(String),
    /// At least one run has ended.
    Measured(Estimate),
}

/// A measure over the seeds of one point.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Estimate {
    /// `None` if there was nothing to measure.
    pub value: Option<f64>,
    /// The value to compare with a limit; see [`strict_value`](super::Measurements::strict_value).
    pub strict: Option<f64>,
    /// The lowest and the highest value of a run, if `value` is their median.
    pub range: Option<(f64, f64)>,
    /// The share of requests that failed.
    pub failed: Option<f64>,
    /// The share of requests that were stalled at the end, if any were.
    pub waiting: Option<f64>,
    /// The seed of the median run.
    pub seed: u64,
    /// What casts doubt on the value, such as a violated property.
    pub warnings: Vec<String>,
}

impl Cell {
    /// Its estimate, if it has been measured.
    pub fn estimate(&self) -> Option<&Estimate> {
        match self {
            Self::Measured(estimate) => Some(estimate),
            Self::Pending | Self::Invalid(_) => None,
        }
    }
}
