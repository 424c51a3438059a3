//! Kernel tests, using a toy protocol.

mod conditions;
mod determinism;
mod faults;
mod journeys;
mod memory;
mod order;
mod toy;
mod travel;
