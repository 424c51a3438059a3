//! The test harness of `kit`, extended for the register.

use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;

use crate::kit::lab;
use crate::register::message::Store;
use crate::register::state::State;
use crate::register::types::Tag;
use crate::register::{Register, RegisterProperties};

pub(in crate::register) use crate::kit::lab::{C1, C2, many, ms, n, ok};

pub(in crate::register) type Plan = lab::Plan<Register, RegisterProperties>;
pub(in crate::register) type Lab = lab::Lab<Register, RegisterProperties>;

/// Servers of this design, with clients at the first and the last server. A majority operation takes 20 ms, a
/// local one 7 ms.
pub(in crate::register) fn plan(design: &str, servers: u16) -> Plan {
    let mut plan = Plan::new(servers).choice("design", design);
    plan.setup.clients = [1, servers].map(|home| lab::idle(Some(n(home)))).into();
    plan
}

/// Available replicas that reconcile in this way.
pub(in crate::register) fn ap(reconcile: &str, data_type: &str, servers: u16) -> Plan {
    plan("ap", servers).choice("reconcile", reconcile).choice("data_type", data_type)
}

impl Lab {
    /// A client sends a request to this server, and the run advances long enough for two round trips.
    pub(in crate::register) fn done(
        &mut self,
        client: NodeId,
        server: NodeId,
        operation: Operation,
    ) -> &mut Self {
        self.ask(client, server, operation).pass(ms(30))
    }

    /// Crashes a server, which loses its unsynced writes.
    pub(in crate::register) fn down(&mut self, server: NodeId) -> &mut Self {
        self.crash(server, CrashKind::LoseUnsynced)
    }

    /// The state of the first key on a server.
    pub(in crate::register) fn state(&self, id: NodeId) -> State {
        let world = self.run.world();
        world.disk(id).state(0, world.config().kind)
    }

    /// The values that a read of the first key would return on each server.
    pub(in crate::register) fn held(&self) -> Vec<Vec<i64>> {
        self.run.world().topology().servers().map(|id| self.state(id).numbers()).collect()
    }

    /// Whether all servers have the same state for every key.
    pub(in crate::register) fn agree(&self) -> bool {
        let world = self.run.world();
        let mut stores = world.topology().servers().map(|id| &*world.disk(id).store);
        let first: &Store = stores.next().expect("there are servers");
        stores.all(|store| store == first)
    }

    /// The tags of the first key, server by server.
    pub(in crate::register) fn tags(&self) -> Vec<Tag> {
        let tag = |id| self.state(id).tag().expect("tagged values");
        self.run.world().topology().servers().map(tag).collect()
    }

    /// How long the latest operation took.
    pub(in crate::register) fn took(&self) -> Option<SimDuration> {
        let row = self.run.history().last()?;
        row.returned.as_ref().map(|(moment, _)| moment.time.since(row.invoked.time))
    }
}
