//! Searches for a run that breaks a protocol, and shrinks it to the faults that matter.
//!
//! Run number `i` of a search depends only on the scenario, the [`Options`] and `i`. Runs can therefore be made in
//! any order on any number of workers, and the result is the failing run with the lowest number.
//!
//! ```
//! use netsplit_explore::find::{Options, Search};
//! use netsplit_scenarios::document::run_record::RunRecord;
//!
//! let record = RunRecord::from_json(r#"{ "schema": 1, "protocol": "raft", "nodes": 3, "flaws": ["majority-of-live"] }"#)?;
//! let search = Search::new(&record, &Options::default())?;
//! let results = search.run(1_000)?;
//! let finding = search.shrink(results.finding().expect("the flaw shows").clone()).finish();
//! assert!(finding.faults() <= 2, "{}", finding.sentence);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! | concept | file |
//! |---|---|
//! | what to look for, and whether a run shows it | `goal.rs`, `judge.rs`, `observe.rs` |
//! | the scenario, goal and faults of a search | `search.rs` |
//! | one run, in slices | `start.rs`, `trial.rs` |
//! | the ways to make a run | `scheduler.rs` |
//! | choosing each step, without time | `steps/` |
//! | every schedule within bounds | `exhaustive/` |
//! | the random plan of a run; when and how it injects faults | `plan.rs`, `stress.rs`, `action.rs`, `nemesis.rs`, `aim.rs`, `strike.rs` |
//! | collecting the runs of all workers | `results.rs`, `claims.rs`, `coverage.rs` |
//! | shrinking | `shrink.rs`, `simpler.rs` |

mod action;
mod aim;
mod blackout;
mod claims;
mod coverage;
pub mod exhaustive;
mod finding;
mod goal;
mod judge;
mod nemesis;
mod observe;
mod operator;
mod plan;
mod random;
mod results;
mod scheduler;
mod search;
mod shrink;
mod simpler;
mod start;
mod steps;
mod stress;
mod strike;
mod trial;

#[cfg(test)]
mod tests;

pub use claims::Verdicts;
pub use coverage::Coverage;
pub use finding::Finding;
pub use goal::{Goal, Offer};
pub use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes};
pub use results::Results;
pub(crate) use scheduler::Method;
pub use search::{FindError, Options, Search};
pub use shrink::Shrink;
pub use trial::{Outcome, Trial};
