//! Statistical tables from papers, reproduced by experiment. The tolerances assume the given numbers of
//! trials, so the tests cannot run with fewer; `cargo xtask test --long` runs them.

mod elections;
mod pbs;
