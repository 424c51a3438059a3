//! PBFT-specific extensions to the test harness in `kit`.

use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;

use crate::kit::lab;
use crate::pbft::about::timer;
use crate::pbft::disk::Disk;
use crate::pbft::{Pbft, PbftProperties, SequenceNumber};

pub(in crate::pbft) use crate::kit::lab::{C1, C2, idle, ms, n, ok};

pub(in crate::pbft) type Plan = lab::Plan<Pbft, PbftProperties>;
pub(in crate::pbft) type Lab = lab::Lab<Pbft, PbftProperties>;

pub(in crate::pbft) fn plan(servers: u16) -> Plan {
    Plan::new(servers)
}

pub(in crate::pbft) fn number(number: u64) -> SequenceNumber {
    SequenceNumber(number)
}

impl Plan {
    /// Makes one server deviate from the protocol.
    pub(in crate::pbft) fn liar(self, id: NodeId, behaviour: &str) -> Self {
        self.choice_at(id, "behaviour", behaviour)
    }
}

impl Lab {
    /// Makes the first client write, and allows time for a response.
    pub(in crate::pbft) fn write(&mut self, number: i64) -> &mut Self {
        self.ask(C1, n(1), Operation::write(0, number)).pass(ms(40))
    }

    /// Two clients write different values at once.
    pub(in crate::pbft) fn two_writes(&mut self) -> &mut Self {
        self.ask(C1, n(1), Operation::write(0, 1)).ask(C2, n(1), Operation::write(0, 2))
    }

    /// Fires the view change timers of these waiting servers.
    pub(in crate::pbft) fn lose_patience(&mut self, servers: &[NodeId]) -> &mut Self {
        for id in servers {
            self.fire(*id, timer::VIEW_CHANGE);
        }
        self.pass(ms(1))
    }

    pub(in crate::pbft) fn disk(&self, id: NodeId) -> &Disk {
        self.run.world().disk(id)
    }

    pub(in crate::pbft) fn view(&self, id: NodeId) -> u64 {
        self.disk(id).view.0
    }

    pub(in crate::pbft) fn executed(&self, id: NodeId) -> u64 {
        self.server(id).state.last_executed().0
    }

    /// Number of messages of this kind sent so far.
    pub(in crate::pbft) fn sent(&self, kind: &str) -> u32 {
        let kinds = self.run.about().messages;
        let place = kinds.iter().position(|known| known.name == kind).expect("a kind of message");
        self.run.sent_by_kind()[place]
    }
}
