//! The time that a server needs for a client's request, as one number: "a leader that needs 1 ms a request".

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::{Capacity, ServiceTime};
use netsplit_sim::latency::Delay;
use netsplit_sim::limits;
use netsplit_sim::time::SimDuration;

use crate::document::run_record::RunRecord;
use crate::registry;

impl RunRecord {
    /// Gives clients' requests this service time at every server, and all other messages none. Workers and queues
    /// stay as they are; servers without a capacity get one worker and the longest queue.
    pub fn set_request_time(&mut self, time: Delay) {
        let (none, requests) = (Delay::Constant(SimDuration::ZERO), self.request_kinds());
        let kinds = Vec::from_iter(requests.into_iter().map(|kind| ServiceTime { kind, time: time.clone() }));
        let of_all = self.capacity(None).map_or((1, limits::QUEUE as u32), |it| (it.workers, it.queue));
        let mut pools = vec![(None, of_all)];
        for id in self.scenario.topology().servers() {
            pools.extend(self.capacity(Some(id)).map(|own| (Some(id), (own.workers, own.queue))));
        }
        for (server, (workers, queue)) in pools {
            let capacity = Capacity { server, workers, queue, time: none.clone(), kinds: kinds.clone() };
            self.set_condition(Condition::Capacity(capacity));
        }
    }

    /// The service time of a client's request in the capacity of all servers. `None` if there is no such capacity,
    /// or the protocol serves no requests.
    pub fn request_time(&self) -> Option<Delay> {
        Some(self.capacity(None)?.time_of(*self.request_kinds().first()?).clone())
    }

    /// The kinds of message that carry a client's request, also from one server to another.
    fn request_kinds(&self) -> Vec<u8> {
        registry::description_in(&self.scenario).map(|it| it.facts.requests().to_vec()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::open::check;

    const MILLISECOND: Delay = Delay::Constant(SimDuration::from_millis(1));

    fn record(document: &str) -> RunRecord {
        RunRecord::from_json(document).expect("a document")
    }

    #[test]
    fn only_requests_take_the_time() {
        for protocol in ["raft", "multi-paxos", "pbft", "quorum-replication", "gossip"] {
            let mut record = record(&format!(r#"{{"protocol": "{protocol}", "nodes": 4}}"#));
            assert_eq!(record.request_time(), None);
            record.set_request_time(MILLISECOND);
            assert_eq!((record.request_time(), check(&record)), (Some(MILLISECOND), Ok(())));
            let capacity = record.capacity(None).expect("it was set");
            let messages = registry::about_in(&record.scenario).expect("a protocol").messages;
            let slow = Vec::from_iter(capacity.kinds.iter().map(|it| messages[usize::from(it.kind)].short));
            assert_eq!((slow, &capacity.time), (vec!["request"], &Delay::Constant(SimDuration::ZERO)));
        }
    }

    #[test]
    fn a_server_with_its_own_capacity_gets_the_time_and_keeps_its_workers() {
        let mut record = record(
            r#"{"nodes": 3, "script": [{"at": 0, "do": {"set": {"capacity":
                {"server": "n2", "workers": 4, "queue": 7, "time": {"constant": "9ms"}}}}}]}"#,
        );
        record.set_request_time(MILLISECOND);
        let own = record.capacity(Some(netsplit_sim::id::NodeId::server(1))).expect("it stays");
        assert_eq!((own.workers, own.queue, &own.kinds[0].time), (4, 7, &MILLISECOND));
        assert_eq!(record.capacity(None).map(|all| all.workers), Some(1));
    }
}
