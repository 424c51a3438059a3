//! State machines for the search. States are numbered, and states that no remaining operation can distinguish
//! are merged.

mod plain;
mod registers;
mod texts;

use super::timeline::{OpId, Stage, Timeline};
use crate::model::Model;

/// A state of the object.
pub(crate) type StateId = u32;

/// Stands for every unobservable state: no remaining response fits it until an operation overwrites it
/// unconditionally. Merging all such states keeps the memo small.
pub(crate) const FORGOTTEN: StateId = StateId::MAX;

/// An object's state machine, specialized to the operations of one timeline.
pub(crate) trait Machine {
    /// The initial state.
    fn initial(&self) -> StateId;

    /// The state after an operation, or `None` if the operation or its response does not fit.
    fn after(&mut self, state: StateId, op: OpId) -> Option<StateId>;

    /// Returns the state itself, or [`FORGOTTEN`] if it is unobservable from this stage on.
    fn seen_from(&self, state: StateId, stage: Stage) -> StateId;

    /// Whether an operation is valid in every state and reveals nothing about the state.
    fn is_blind(&self, _op: OpId) -> bool {
        false
    }

    /// Whether an operation is blind and its resulting state is independent of the previous one.
    fn erases(&self, _op: OpId) -> bool {
        false
    }

    /// Whether an operation, applied next, distinguishes this state from others: it would not fit them, or it
    /// results in a different state that is observed later.
    fn notices(&mut self, _op: OpId, _state: StateId, _stage: Stage) -> bool {
        true
    }
}

/// The machine for a model.
pub(crate) fn machine(model: Model, timeline: &Timeline) -> Box<dyn Machine> {
    match model {
        Model::Register | Model::Siblings | Model::CasRegister | Model::Mutex => {
            Box::new(registers::Registers::new(model, timeline))
        }
        Model::KeyValue => Box::new(texts::Texts::new(timeline)),
        Model::Counter | Model::Set | Model::Queue => Box::new(plain::Plain::new(model, timeline)),
    }
}
