//! Sequential consistency, causal consistency and the session guarantees: histories that distinguish them,
//! and comparisons with brute-force checkers that implement only the definitions.

mod brute;
mod causal;
mod notation;
mod random;
mod sequential;
mod servers;
mod sessions;
