//! Statistical tables of papers, reproduced by experiment. Their tolerances are for the numbers of trials given, so they
//! cannot run with fewer: `cargo xtask test --long` runs them.

mod elections;
mod pbs;
