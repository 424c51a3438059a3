//! The input syntax for delays: `38% pareto(1.05ms, 1.51) + 62% exp(.183/ms)`.
//!
//! | syntax | meaning |
//! |---|---|
//! | `3ms` | constant |
//! | `uniform(1ms, 4ms)` | uniform |
//! | `exp(5ms)`, `exp(.2/ms)` | exponential, given by its mean or its rate |
//! | `1ms + …`, `exp(1ms, 5ms)` | a fixed offset: use the second form, because `+` joins the components of a mixture |
//! | `lognormal(20ms, .5)` | given by its median and the standard deviation of its logarithm |
//! | `pareto(1.05ms, 1.51)` | given by its minimum and its tail index α |
//! | `40% 1ms + 60% exp(5ms)` | a mixture; each sample picks a component |
//!
//! Legs are given as one delay for all four, as a name such as `LNKD-DISK`, or as several clauses, where
//! later ones override earlier ones: `LNKD-SSD; W = 38% pareto(1.05ms, 1.51) + 62% exp(.183/ms)`.

mod delay;
mod error;
mod legs;
mod scan;
mod show;

pub use delay::{delay, duration};
pub use error::BadText;
pub use legs::legs;
pub use show::show;

#[cfg(test)]
mod tests;
