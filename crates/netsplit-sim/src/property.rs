//! Properties: invariants that must hold after every event, checked from outside the protocol.

use crate::describe::Violation;
use crate::describe::display::Plot;
use crate::describe::sequence_facts::ScriptState;
use crate::footprint::Footprint;
use crate::id::{NodeId, Topology};
use crate::note::Note;
use crate::protocol::Protocol;
use crate::time::SimTime;
use crate::world::World;

/// How far a property that is not violated has been checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckStatus {
    /// Something has happened that could have violated it.
    Checked,
    /// Nothing has happened yet that could violate it.
    Untested,
    /// It is about other settings than those of this run.
    Inapplicable,
    /// A liveness property is false for this reason, but still has time to become true.
    Pending(String),
    /// It gave up for this reason, so a violation may have gone unnoticed.
    NotChecked(String),
}

/// Observes a world and reports violations. An observer cannot affect the run: it sees `&World`, draws no
/// randomness and records no effects, so the digest is the same with and without it. It retains small
/// summaries of earlier steps, never a clone of a node, which would defeat copy-on-write.
pub trait Properties<P: Protocol>: Clone + Footprint + 'static {
    /// Creates an observer for a new run.
    fn new(config: &P::Config, topology: Topology) -> Self;
    /// Checks the world after all participants have booted, before the first event.
    fn at_start(&mut self, _world: &World<P>, _found: &mut Vec<Violation>) {}
    /// Checks what the handlers of a step have noted. It is called before [`after_step`](Self::after_step).
    fn on_notes(&mut self, _world: &World<P>, _notes: &[Note], _found: &mut Vec<Violation>) {}
    /// Checks the world after a step that ran at `touched` (`None` if it involved no single participant).
    fn after_step(&mut self, world: &World<P>, touched: Option<NodeId>, found: &mut Vec<Violation>);
    /// How far the property at this position of the protocol's description has been checked.
    fn check_status(&self, _world: &World<P>, _property: u16) -> CheckStatus {
        CheckStatus::Checked
    }
    /// What it has recorded for a plot, up to the time `now`. Only an observer outlives the crash of a server.
    fn plot(&self, _now: SimTime) -> Plot {
        Plot::default()
    }
    /// What a sequence can ask of a script. Only the observer has the memory of its properties.
    fn script<'a>(&'a self, _world: &'a World<P>) -> Option<Box<dyn ScriptState + 'a>> {
        None
    }
}

/// Checks nothing.
impl<P: Protocol> Properties<P> for () {
    fn new(_config: &P::Config, _topology: Topology) -> Self {}
    fn after_step(&mut self, _: &World<P>, _: Option<NodeId>, _: &mut Vec<Violation>) {}
    fn check_status(&self, _: &World<P>, _: u16) -> CheckStatus {
        CheckStatus::Untested
    }
}
