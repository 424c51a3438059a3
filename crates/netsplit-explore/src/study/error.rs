//! Why a study, or one of its points, cannot be run.

use netsplit_scenarios::document::error::OpenError;
use netsplit_sim::extension::BadRate;
use netsplit_words::say;
use thiserror::Error;

use super::plan::{POINTS, RUNS};
use super::values::MOST;
use crate::sweep::BadSeeds;

/// Why a study, or one of its points, cannot be run.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadStudy {
    /// No variable of the scenario has this name.
    #[error("{}", say!("this scenario has no variable “{name}”; it has {known}, and any JSON pointer to a number, such as /disk/constant", name, known))]
    UnknownVariable {
        /// The name given.
        name: String,
        /// The names that apply.
        known: String,
    },
    /// A JSON pointer to something else than a number.
    #[error("{}", say!("the document has no number at “{pointer}”; a pointer looks like /disk/constant", pointer))]
    NoNumber {
        /// The pointer given.
        pointer: String,
    },
    /// Text that is no value in the expected unit.
    #[error("{}", say!("“{text}” is not a valid value here; write it like {example}", text, example))]
    NotAValue {
        /// The text given.
        text: String,
        /// A valid value.
        example: &'static str,
    },
    /// A range that does not ascend.
    #[error("{}", say!("a range goes from a lower to a higher value, in steps above 0"))]
    EmptyRange,
    /// Too many values for one variable.
    #[error("{}", say!("a variable has at most {most} values; use a larger step", most = MOST))]
    TooManyValues,
    /// No variable, more than two, or the same one twice.
    #[error("{}", say!("a sweep varies one variable, or two different ones"))]
    Variables,
    /// Too many points or runs.
    #[error("{}", say!("a sweep has at most {points} points and {runs} runs; use fewer values or seeds", points = POINTS, runs = RUNS))]
    TooManyRuns,
    /// A run's length is zero or beyond the limit.
    #[error("{}", say!("a run lasts more than 0 and at most two hours"))]
    Length,
    /// A value that its field cannot hold.
    #[error("{}", say!("the value must be from {min} to {max}", min, max))]
    OutOfRange {
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
    /// A variable of the users, in a run without any.
    #[error("{}", say!("this run has no load; set a rate first"))]
    NoLoad,
    /// A fault that would have no length, or outlast the run.
    #[error("{}", say!("the fault must last more than 0 and end before the run does; shorten it, or lengthen the runs"))]
    FaultLength,
    /// No part of the service map has this name.
    #[error("{}", say!("this run has no part “{name}”", name = _0))]
    UnknownPart(String),
    /// A setting with which a service map cannot run.
    #[error(transparent)]
    Map(#[from] netsplit_map::Problem),
    /// An invalid rate.
    #[error(transparent)]
    Rate(#[from] BadRate),
    /// Invalid seeds.
    #[error(transparent)]
    Seeds(#[from] BadSeeds),
    /// An invalid record.
    #[error(transparent)]
    Record(#[from] OpenError),
    /// A name that a choice or a switch does not have.
    #[error("{}", say!("“{text}” is none of {known}", text, known))]
    UnknownChoice {
        /// The text given.
        text: String,
        /// The names that apply.
        known: String,
    },
}
