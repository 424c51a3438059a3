//! Converts a setting to a scenario: a replicated store whose message delays are given by the legs.

use netsplit_scenarios::document::Network;
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::LinkModel;
use netsplit_sim::time::SimDuration;
use netsplit_sim::workload::{ClientSpec, Workload};

use super::setting::Setting;

/// No read repair, hinted handoff, anti-entropy or disk latency. Timeouts are one hour, the longest that one
/// leg may take, so that operations do not normally time out.
const STORE: &str = r#"{"schema": 1, "protocol": "quorum-replication", "until": 7200000000000,
    "network": {"link": {"delay": {"constant": 0}}}, "disk": {"constant": 0},
    "params": {"read_repair": false, "hinted_handoff": false, "anti_entropy": false, "sync_writes": false,
        "reconciliation": "last_writer_wins", "virtual_nodes": 1, "replica_timeout": 3600000000000,
        "request_timeout": 3600000000000, "client_timeout": 3600000000000}}"#;

/// The protocol's names for the messages of the four legs.
const KINDS: [&str; 4] = ["write", "write ack", "read", "read reply"];

impl Setting {
    /// The scenario for a store with these quorums, in which one client runs `workload`. The last server owns
    /// no keys and acts as coordinator, so that every replica is reached by a message.
    pub fn record(&self, workload: Workload) -> Result<RunRecord, OpenError> {
        let mut record = RunRecord::from_json(STORE)?;
        let scenario = &mut record.scenario;
        let coordinator = NodeId::server(u16::from(self.replicas));
        scenario.nodes = u16::from(self.replicas) + 1;
        let counts = [("n", self.replicas), ("r", self.read), ("w", self.write), ("members", self.replicas)];
        for (name, count) in counts {
            scenario.set_param(name, ParamValue::Number(u64::from(count)));
        }
        scenario.clients = vec![ClientSpec { home: Some(coordinator), roaming: false, workload }];
        self.lay(&mut scenario.network, coordinator);
        Ok(record)
    }

    fn lay(&self, network: &mut Network, coordinator: NodeId) {
        let legs = KINDS.into_iter().zip(self.legs.named());
        network.kinds = legs.map(|(kind, (_, delay))| (kind.to_owned(), delay.clone())).collect();
        for (index, offset) in (0..self.replicas).map(|replica| (u16::from(replica), self.offset(replica))) {
            if offset > SimDuration::ZERO {
                let model = LinkModel { delay: Delay::Constant(offset), ..network.link.clone() };
                let replica = NodeId::server(index);
                let there_and_back = [Link::new(coordinator, replica), Link::new(replica, coordinator)];
                network.links.extend(there_and_back.map(|link| (link, model.clone())));
            }
        }
    }
}
