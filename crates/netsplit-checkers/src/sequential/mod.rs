//! Sequential consistency (Lamport 1979): one order explains all responses and respects the order of each
//! process, but not necessarily real time. Unlike linearizability it is not local, so a history is checked as
//! a whole.
//!
//! The problem is NP-complete even for registers with distinct writes (Gibbons & Korach 1997), so the search
//! has a budget. These techniques make it fast on histories of real systems:
//!
//! - For registers with distinct writes, the constraints on every order are computed first, as for causal
//!   consistency ([`crate::causal`]) but with one observer that sees everything. A contradiction is already a
//!   proof.
//! - A read that fits is applied immediately: it changes nothing, so delaying it gains nothing.
//! - A value is not overwritten if it must still be read and will not be written again.
//! - Visited configurations are memoized (in bounded memory), and operations are tried in response order.
//!
//! An operation of unknown outcome may appear anywhere after the earlier operations of its process, or be omitted.

mod attempt;
mod depth_first;
mod plan;
mod search;

pub use search::SequentialSearch;
