//! Defines the function that boots a protocol's run.

/// `boots!(Gossip, watched by GossipProperties)` defines a non-generic function, so that the calls of the
/// protocol's handlers are compiled in this crate, at this crate's optimisation level for the page. A generic
/// function would be compiled at the level of the crate that uses it.
macro_rules! boots {
    ($protocol:ty, watched by $properties:ty) => {
        /// Boots a run whose properties are checked after every event.
        pub fn boot(
            setup: netsplit_sim::setup::Setup,
            settings: &netsplit_sim::describe::Settings,
            script: Vec<netsplit_sim::intervention::Scheduled>,
        ) -> Result<Box<dyn netsplit_sim::run::Run>, netsplit_sim::execution::Refused> {
            netsplit_sim::execution::boot::<$protocol, $properties>(setup, settings, script)
        }
    };
}
pub(crate) use boots;
