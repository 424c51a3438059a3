//! An operation at its coordinator, which needs either a number of replies or those of a level.

use std::ops::{Deref, DerefMut};

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::time::SimDuration;

use super::config::{Config, Quorum};
use super::coordination::{Coordination, Task};
use super::demand::Demand;
use super::server::Context;

/// A [`Coordination`], which has only public fields, with what a level adds to it.
#[derive(Clone, Debug, Encode, Footprint)]
pub(super) struct Job {
    pub(super) coordination: Coordination,
    #[encode(unless_default)]
    pub(super) demand: Option<Box<Demand>>,
}

impl Deref for Job {
    type Target = Coordination;

    fn deref(&self) -> &Coordination {
        &self.coordination
    }
}

impl DerefMut for Job {
    fn deref_mut(&mut self) -> &mut Coordination {
        &mut self.coordination
    }
}

impl Job {
    /// The number of replies that count towards `needed`.
    pub(super) fn count(&self) -> u8 {
        self.demand.as_ref().map_or_else(|| self.coordination.count(), |demand| demand.count(self.answered))
    }

    /// Returns whether there are enough replies to respond to the client.
    pub(super) fn has_enough(&self) -> bool {
        !self.told && self.count() >= self.needed
    }

    /// How long it waits for each replica, and how long in total.
    pub(super) fn timeouts(&self, ctx: &Context<'_>) -> (SimDuration, SimDuration) {
        match (&self.task, ctx.config.own_read_timeout()) {
            (Task::Read { .. }, Some(timeout)) => (timeout, timeout),
            _ => (ctx.config.replica_timeout, ctx.config.request_timeout),
        }
    }

    /// Whether this read has its result, and waits for replicas to store it.
    pub(super) fn is_repairing(&self) -> bool {
        self.demand.as_ref().is_some_and(|demand| demand.is_repairing)
    }

    /// Returns whether nothing is left to wait for: all replicas have replied, or the client has its response
    /// and the missing replies would trigger no action.
    pub(super) fn is_over(&self, config: &Config) -> bool {
        let cares = match self.task {
            // A silent replica is suspected, and gets a hint.
            _ if self.demand.is_some() => true,
            Task::Write(..) => config.quorum == Quorum::Sloppy,
            Task::Read { .. } => config.read_repair,
        };
        self.told && (!cares || self.widened || self.answered == self.asked)
    }
}
