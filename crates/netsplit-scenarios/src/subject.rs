//! What an explanation is about. A search, a verdict and a visitor can each name one.

use netsplit_checkers::verdict::Consistency;
use netsplit_sim::id::Step;

/// Something that has happened in a run up to some step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The violation of the property with this name.
    Property(String),
    /// The first operation that this consistency model cannot explain.
    Inconsistency(Consistency),
    /// The latest stale read.
    StaleRead,
    /// The first acknowledged write that is lost.
    LostWrite,
    /// The request that was invoked in this step, however it has ended.
    Request(Step),
    /// The outage that lasts, or else the longest.
    Outage,
    /// The state after the step, which this sentence describes.
    State(String),
}
