//! Many runs: bounded staleness, sweeps over seeds, and the search for failures.
//!
//! | concept | module |
//! |---|---|
//! | a text syntax for delays | [`typed`] |
//! | a delay prepared for bulk sampling | [`curve`] |
//! | a histogram of durations | [`tally`] |
//! | how soon a read sees a write | [`pbs`] |
//! | how many versions behind a read may be | [`k_staleness`] |
//! | what each pair of consistency levels gives, predicted and observed | `levels` |
//! | queues, predicted and measured | [`queueing`] |
//! | runs at some points with some seeds, measured and aggregated | `batch` |
//! | a table with one row for each seed | [`sweep`] |
//! | one scenario over the values of one or two variables | `study` |
//! | what takes a service map down, and how many instances it needs | `review` |
//! | whether a cluster survives the loss of a site | `sites` |
//! | searching for a failure, and shrinking it | [`find`] |
//! | grading a solution to an exercise | [`grade`] |
//!
//! Nothing here feeds back into a run, so floating point is allowed. The arithmetic is still portable, so
//! that the page and the command line show the same digits:
//!
//! ```
//! use netsplit_explore::pbs::sampler::Sampler;
//! use netsplit_explore::pbs::setting::Setting;
//! use netsplit_explore::typed;
//! use netsplit_sim::time::SimDuration;
//!
//! let legs = typed::legs("LNKD-SSD; W = 38% pareto(1.05ms, 1.51) + 62% exp(.183/ms)")?;
//! let mut sampler = Sampler::new(&Setting::of_three(1, 1, legs), 7)?;
//! sampler.run(100_000);
//! let seen = sampler.seen();
//! assert!((seen.consistent(SimDuration::ZERO) - 0.439).abs() < 0.005);
//! assert!((seen.consistent(SimDuration::from_millis(10)) - 0.925).abs() < 0.005);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
#![warn(missing_docs)]

pub mod batch;
pub mod curve;
pub mod find;
pub mod grade;
pub mod k_staleness;
pub mod levels;
pub mod markdown;
mod normal;
pub mod pbs;
pub mod queueing;
pub mod review;
pub mod sites;
pub mod study;
pub mod sweep;
pub mod tally;
mod transform;
pub mod typed;
