//! Probabilistically bounded staleness (Bailis et al., VLDB 2012): how soon a read sees a write when
//! operations do not wait for all replicas.
//!
//! A trial is one write that waits for W acknowledgements, followed, t after the coordinator returns, by a
//! read that goes to all N replicas and takes the first R replies. There is no read repair, hinted handoff or
//! anti-entropy, and each trial uses a fresh key.

pub mod legs;
mod order;
pub mod paper;
pub mod sampler;
pub mod seen;
pub mod setting;
mod store;
pub mod trials;
