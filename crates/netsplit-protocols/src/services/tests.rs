//! The mechanisms of a map, one at a time. `tests/` compares whole systems with queueing theory.

use std::collections::BTreeSet;

use netsplit_map::Map;
use netsplit_sim::describe::Describe;
use netsplit_sim::describe::graph::SpanEnd;
use netsplit_sim::extension::{Embedded, Extension, Ramp, Rate, Users};
use netsplit_sim::history::{Operation, Outcome, Value};
use netsplit_sim::id::{Link, NodeId, OrderName, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::Mix;

use super::properties::ServiceProperties;
use super::{Services, boot};
use crate::kit::lab::{C1, Plan, idle, ms, n};

mod redundancy;
mod unusual_maps;

/// A map whose links take 3 ms and whose disks take 1 ms.
struct System(Box<dyn Run>);

impl System {
    /// Users who call the first of these parts, and ask only when a test says so.
    fn new(parts: &str) -> Self {
        Self::of(
            &format!(r#"{{"parts": [{parts}, {{"name": "users", "kind": "users", "calls": ["a"]}}]}}"#),
            1,
            0.0,
        )
    }

    /// A load lasts 10 s.
    fn of(map: &str, seed: u64, rate: f64) -> Self {
        let topology = Map::parse(map).unwrap().topology();
        let mut setup = Plan::<Services, ServiceProperties>::new(topology.servers).seed(seed).setup;
        setup.clients = vec![idle(None); topology.clients.into()];
        let mut extension = Extension { map: Some(Embedded::new(map)), ..Extension::default() };
        if rate > 0.0 {
            let mut users = Users::new(C1, Rate::new(rate).unwrap(), &Mix::uniform(5, 500_000));
            users.ramp = Some(Ramp::new(Rate::default(), SimTime::from_millis(10_000), SimDuration(1)));
            extension.load.push(users);
        }
        let mut settings = Services::about().settings(&Default::default(), &Default::default()).unwrap();
        settings.extend(extension);
        Self(boot(setup, &settings, Vec::new()).unwrap())
    }

    fn wait(&mut self, millis: u64) -> &mut Self {
        let time = self.0.now() + ms(millis);
        self.0.seek(time).unwrap();
        self
    }

    fn apply(&mut self, what: Intervention) -> &mut Self {
        self.0.intervene(what).unwrap();
        self
    }

    /// The outcome of an operation, and the milliseconds that it took.
    fn ask(&mut self, operation: Operation) -> (Outcome, u64) {
        self.apply(Intervention::Request { client: C1, operation, via: None }).wait(0);
        loop {
            let row = self.0.history().last().unwrap();
            if let Some((moment, outcome)) = row.returned_by(self.0.step()) {
                return (outcome, moment.time.since(row.invoked.time).0 / 1_000_000);
            }
            self.0.step_forward().unwrap();
        }
    }

    fn isolate(&mut self, ids: &[NodeId]) -> &mut Self {
        let others: Vec<_> = self.0.topology().everyone().filter(|other| !ids.contains(other)).collect();
        let links = ids.iter().flat_map(|id| others.iter().map(|other| Link::new(*id, *other)));
        self.apply(Intervention::SetWall(WallId(1), links.flat_map(|link| [link, link.reversed()]).collect()))
    }

    fn field(&self, id: NodeId, name: &str) -> String {
        self.0.node(id).fields.into_iter().find(|field| field.name == name).unwrap().value
    }

    fn count(&self, id: NodeId, name: &str) -> u32 {
        self.field(id, name).parse().unwrap()
    }

    fn role(&self, id: NodeId) -> &'static str {
        self.0.about().roles[usize::from(self.0.node(id).role)].name
    }

    fn violated(&self) -> Vec<&'static str> {
        let name = |property: u16| self.0.about().properties[usize::from(property)].name;
        self.0.violations().iter().map(|(_, violation)| name(violation.property)).collect()
    }
}

fn done(value: i64) -> Outcome {
    Outcome::Ok(Value::Number(value))
}

const NOTHING: Outcome = Outcome::Ok(Value::Absent);
const READ: Operation = Operation::read(0);

/// A service named `name` that takes exactly this long.
fn service(name: &str, time: &str, more: &str) -> String {
    format!(r#"{{"name": "{name}", "kind": "service", "spread": "constant", "time": "{time}" {more}}}"#)
}

/// `a` takes 10 ms and calls `b` with these settings.
fn calling(call: &str, b: &str) -> System {
    System::new(&format!("{}, {b}", service("a", "10ms", &format!(r#", "calls": [{{"to": "b" {call}}}]"#))))
}

#[test]
fn calls_in_sequence_add_up_and_parallel_ones_take_as_long_as_the_slowest() {
    for (order, expected) in [("sequence", 6 + 10 + 26 + 56), ("parallel", 6 + 10 + 56)] {
        let a = service("a", "10ms", &format!(r#", "order": "{order}", "calls": ["b", "c"]"#));
        let parts = [a, service("b", "20ms", ""), service("c", "50ms", "")].join(",");
        assert_eq!(System::new(&parts).ask(READ), (NOTHING, expected), "{order}");
    }
}

#[test]
fn a_worker_stays_busy_while_it_waits_for_a_call() {
    let mut system = calling("", &service("b", "500ms", ""));
    system.apply(Intervention::Request { client: C1, operation: READ, via: None }).wait(200);
    assert_eq!([n(1), n(2)].map(|id| system.count(id, "busy")), [1, 1]);
}

#[test]
fn a_trace_shows_each_attempt_and_the_work_that_nobody_waited_for() {
    let mut system =
        calling(r#", "timeout": "100ms", "retries": 1, "backoff": "50ms""#, &service("b", "300ms", ""));
    assert_eq!(system.ask(Operation::write(2, 7)), (Outcome::Info, 6 + 10 + 100 + 50 + 100));
    let traces = system.wait(1_000).0.map().unwrap().traces(1..=1);
    let millis = |time: SimTime| time.0 / 1_000_000;
    let spans = traces[0].spans.iter().map(|span| {
        (
            span.depth,
            span.from,
            span.to,
            millis(span.sent.time),
            span.finished.map(millis),
            span.ended.map(|end| end.1),
        )
    });
    let expected = [
        (0, C1, n(1), 0, Some(263), Some(SpanEnd::Failed)),
        (1, n(1), n(2), 13, Some(316), Some(SpanEnd::TimedOut)),
        (1, n(1), n(2), 163, Some(466), Some(SpanEnd::TimedOut)),
    ];
    assert_eq!((traces[0].operation, spans.collect::<Vec<_>>()), (Operation::write(2, 7), expected.to_vec()));
}

#[test]
fn a_retry_charges_twice_unless_it_has_an_idempotency_key() {
    for (key, charges, violated) in [(false, 2, vec!["charged-once"]), (true, 1, vec![])] {
        let call = format!(r#", "timeout": "100ms", "retries": 1, "idempotency_key": {key}"#);
        let mut system = calling(&call, &service("b", "150ms", r#", "charges": true"#));
        system.ask(Operation::write(0, 1));
        assert_eq!((system.wait(1_000).count(n(2), "charges"), system.violated()), (charges, violated));
    }
}

#[test]
fn a_deadline_stops_calls_that_nobody_would_wait_for() {
    for (deadline, received) in [(false, 1), (true, 0)] {
        let b = [service("b", "200ms", r#", "calls": ["c"]"#), service("c", "1ms", "")].join(",");
        let mut system = calling(&format!(r#", "timeout": "100ms", "deadline": {deadline}"#), &b);
        system.ask(READ);
        assert_eq!(system.wait(1_000).count(n(3), "received"), received);
    }
}

#[test]
fn a_breaker_opens_fails_fast_and_closes_after_a_good_probe() {
    let call = r#", "timeout": "100ms", "breaker": {"window": 2, "open_for": "1s", "probes": 1}"#;
    let mut system = calling(call, &service("b", "1ms", ""));
    system.apply(Intervention::Crash(n(2), CrashKind::KeepWritten));
    let outcomes = [(); 3].map(|()| system.ask(READ));
    assert_eq!(outcomes, [(Outcome::Info, 116), (Outcome::Info, 116), (Outcome::Fail, 16)]);
    assert_eq!(system.wait(1_000).ask(READ), (Outcome::Info, 116));
    assert_eq!(system.field(n(1), "breaker"), "open");
    assert_eq!(system.apply(Intervention::Restart(n(2))).wait(1_000).ask(READ).0, NOTHING);
    assert_eq!(system.field(n(1), "breaker"), "closed");
}

#[test]
fn a_pool_sends_one_attempt_after_the_other_and_a_hedge_avoids_a_dead_instance() {
    assert_eq!(calling(r#", "fan_out": 3, "pool": 1"#, &service("b", "20ms", "")).ask(READ).1, 16 + 3 * 26);
    let mut system = calling(r#", "hedge": "50ms""#, &service("b", "20ms", r#", "instances": 2"#));
    system.apply(Intervention::Crash(n(3), CrashKind::KeepWritten));
    assert_eq!(system.ask(READ), (NOTHING, 16 + 50 + 26));
}

#[test]
fn a_fan_out_asks_every_shard() {
    let mut system = calling(r#", "fan_out": 3"#, r#"{"name": "b", "kind": "database", "shards": 3}"#);
    system.ask(READ);
    assert_eq!([n(2), n(3), n(4)].map(|id| system.count(id, "received")), [1, 1, 1]);
}

#[test]
fn a_cache_is_filled_by_a_miss_and_emptied_by_a_write_or_by_time() {
    let a = service("a", "1ms", r#", "calls": ["db", "cache"]"#);
    let mut system = System::new(&format!(
        r#"{a}, {{"name": "db", "kind": "database"}}, {{"name": "cache", "kind": "cache", "ttl": "1s"}}"#
    ));
    let step = |system: &mut System, operation| (system.ask(operation).0, system.count(n(2), "received"));
    assert_eq!(step(&mut system, Operation::write(0, 1)), (done(1), 1));
    assert_eq!([(); 2].map(|()| step(&mut system, READ)), [(done(1), 2), (done(1), 2)]);
    assert_eq!(step(&mut system, Operation::write(0, 2)), (done(2), 3));
    assert_eq!(step(&mut system, READ), (done(2), 4));
    assert_eq!(step(system.wait(1_100), READ), (done(2), 5));
}

#[test]
fn a_failover_loses_the_writes_that_were_not_yet_copied() {
    for (wait, value, violated) in [(0, NOTHING, vec!["nothing-lost"]), (600, done(1), vec![])] {
        let b = r#"{"name": "b", "kind": "database", "replicas": 2, "lag": "500ms", "failover": "1s"}"#;
        let mut system = calling(r#", "timeout": "200ms", "retries": 1"#, b);
        assert_eq!(system.ask(Operation::write(0, 1)).0, done(1));
        system.wait(wait).apply(Intervention::Crash(n(2), CrashKind::KeepWritten)).wait(2_000);
        assert_eq!((system.role(n(3)), system.ask(READ).0, system.violated()), ("primary", value, violated));
        assert_eq!(system.apply(Intervention::Restart(n(2))).wait(2_000).role(n(2)), "replica");
    }
}

#[test]
fn data_survives_lost_disks_if_a_replica_is_rebuilt_in_between() {
    for (gap, violated) in [(1_000, vec!["nothing-lost"]), (3_000, vec![])] {
        let b = r#"{"name": "b", "kind": "database", "replicas": 2, "rebuild": "2s"}"#;
        let mut system = calling("", b);
        system.ask(Operation::write(0, 1));
        for id in [n(3), n(2)] {
            system
                .wait(gap)
                .apply(Intervention::Crash(id, CrashKind::LoseDisk))
                .apply(Intervention::Restart(id));
        }
        assert_eq!(system.wait(10).violated(), violated);
    }
}

#[test]
fn a_cluster_serves_with_a_majority_and_not_without() {
    for replication in ["raft", "quorum"] {
        let b =
            format!(r#"{{"name": "b", "kind": "database", "replicas": 3, "replication": "{replication}"}}"#);
        let mut system = calling(r#", "timeout": "250ms", "retries": 2"#, &b);
        assert_eq!(system.wait(1_000).ask(Operation::write(0, 1)).0, done(1), "{replication}");
        let first = (2..=4).map(n).find(|id| system.role(*id) == "leader").unwrap_or(n(2));
        assert_eq!(system.isolate(&[first]).wait(1_000).ask(READ).0, done(1), "{replication}");
        assert_ne!(
            system.isolate(&[n(2), n(3)]).wait(1_000).ask(Operation::write(0, 2)).0,
            done(2),
            "{replication}"
        );
    }
}

#[test]
fn reads_are_stale_from_lagging_replicas_and_fresh_from_the_primary() {
    for (replicas, violated) in [(true, vec!["fresh-reads"]), (false, vec![])] {
        let map = format!(
            r#"{{"parts": [{{"name": "users", "kind": "users", "calls": [{{"to": "a", "fresh_reads": true}}]}},
            {{"name": "a", "kind": "service", "calls": ["db"]}},
            {{"name": "db", "kind": "database", "replicas": 2, "read_replicas": {replicas}}}]}}"#
        );
        assert_eq!(System::of(&map, 1, 100.0).wait(5_000).violated(), violated);
    }
}

#[test]
fn a_change_of_settings_takes_effect_at_once_and_survives_a_crash() {
    let (slow, fast) = (service("a", "100ms", ""), service("a", "10ms", ""));
    let map = format!(
        r#"{{"parts": [{slow}, {{"name": "u", "kind": "users", "calls": ["a"]}}], "changes": [{fast}]}}"#
    );
    let mut system = System::of(&map, 1, 0.0);
    assert_eq!(system.ask(READ).1, 106);
    assert_eq!(system.apply(Intervention::Order(n(1), OrderName(0))).ask(READ).1, 16);
    system.apply(Intervention::Crash(n(1), CrashKind::LoseUnsynced)).apply(Intervention::Restart(n(1)));
    assert_eq!(system.ask(READ).1, 16);
    assert_eq!(system.0.map().unwrap().graph().changes, ["a: time 10ms"]);
}

/// Every kind of part, and every mechanism of a call.
const EVERYTHING: &str = r#"{"parts": [
    {"name": "users", "kind": "users", "calls": [{"to": "cdn", "deadline": true, "idempotency_key": true}]},
    {"name": "cdn", "kind": "cdn", "coalesce": true, "ttl": "100ms", "size": 2, "calls": ["limiter"]},
    {"name": "limiter", "kind": "limiter", "rate": 50, "burst": 5, "concurrency": 30, "calls": ["balancer"]},
    {"name": "balancer", "kind": "balancer", "strategy": "best_of_two", "health_check": "200ms", "stale": "50ms",
     "calls": [{"to": "api", "timeout": "400ms", "retries": 1, "budget": "envoy", "hedge": "150ms"}]},
    {"name": "api", "kind": "service", "instances": 3, "workers": 4, "order": "parallel", "discipline": "codel",
     "autoscale": {"every": "1s", "startup": "500ms", "cooldown": "2s"},
     "calls": ["cache", {"to": "db", "timeout": "50ms", "retries": 2, "pool": 2, "budget": "aws"},
               {"to": "raft", "timeout": "150ms", "hedge": "60ms", "breaker": {"window": 5, "open_for": "300ms", "probes": 2}},
               {"to": "quorum", "timeout": "100ms", "retries": 1, "backoff": "5ms", "jitter": "decorrelated", "budget": "grpc"},
               "queue", "log", {"to": "view", "optional": true, "fan_out": 2}]},
    {"name": "cache", "kind": "cache", "instances": 2, "coalesce": true, "ttl": "200ms"},
    {"name": "db", "kind": "database", "shards": 2, "replicas": 3, "failover": "300ms", "rebuild": "300ms", "discipline": "lifo"},
    {"name": "raft", "kind": "database", "shards": 2, "replicas": 3, "replication": "raft"},
    {"name": "quorum", "kind": "database", "replicas": 3, "replication": "quorum"},
    {"name": "queue", "kind": "queue", "visibility": "100ms", "deliveries": 3, "calls": ["worker"]},
    {"name": "worker", "kind": "worker", "instances": 2, "charges": true},
    {"name": "log", "kind": "log", "calls": ["view"]},
    {"name": "view", "kind": "view", "snapshot": 20}
]}"#;

/// Ten seconds of random faults, which then all end.
fn strike(system: &mut System, seed: u64) {
    let mut draw = Draw::keyed(seed, Stream::Node(C1), Purpose::Protocol(0), 0);
    let servers = system.0.topology().servers;
    for _ in 0..100 {
        let id = NodeId::server(draw.below(servers.into()) as u16);
        match (system.wait(100).0.status(id), draw.below(8)) {
            (Status::Crashed, _) => system.apply(Intervention::Restart(id)),
            (Status::Paused, _) => system.apply(Intervention::Resume(id)),
            (_, 0) => system
                .apply(Intervention::Crash(id, CrashKind::LoseUnsynced))
                .apply(Intervention::Restart(id)),
            (_, 1) => system.apply(Intervention::Pause(id)).wait(100).apply(Intervention::Resume(id)),
            (_, 2) => system
                .apply(Intervention::Crash(id, CrashKind::KeepWritten))
                .wait(100)
                .apply(Intervention::Restart(id)),
            (_, 3) => system.apply(Intervention::ClockOffset(id, -3_000_000_000)),
            (_, 4) => system.isolate(&[id]),
            _ => system.apply(Intervention::RemoveWall(WallId(1))),
        };
    }
    system.apply(Intervention::RemoveWall(WallId(1)));
}

#[test]
fn after_random_faults_every_job_ends_and_a_keyed_order_was_charged_once() {
    for seed in 0..netsplit_seeds::at_least(20) {
        let mut system = System::of(EVERYTHING, seed, 60.0);
        strike(&mut system, seed);
        system.wait(10_000);
        let fields = system.0.topology().servers().flat_map(|id| system.0.node(id).fields);
        let left: BTreeSet<_> =
            fields.filter(|field| ["busy", "queue"].contains(&field.name)).map(|field| field.value).collect();
        assert_eq!(left, BTreeSet::from(["0".to_owned()]), "seed {seed}");
        assert!(
            system.violated().iter().all(|name| *name == "nothing-lost"),
            "seed {seed}: {:?}",
            system.violated()
        );
        assert!(
            system
                .0
                .history()
                .iter()
                .any(|row| matches!(row.returned, Some((_, Outcome::Ok(Value::Number(_))))))
        );

        let (end, digest) = (system.0.now(), system.0.digest());
        system.0.seek(SimTime::from_millis(3_000)).unwrap();
        system.0.seek(end).unwrap();
        assert_eq!(system.0.digest(), digest, "seed {seed}");
    }
}

#[test]
fn reads_from_raft_stay_fresh_under_random_faults() {
    let map = r#"{"parts": [{"name": "users", "kind": "users", "calls": [{"to": "a", "fresh_reads": true}]},
        {"name": "a", "kind": "service", "instances": 2, "calls": [{"to": "db", "timeout": "500ms"}]},
        {"name": "db", "kind": "database", "replicas": 3, "replication": "raft"}]}"#;
    for seed in 0..netsplit_seeds::at_least(10) {
        let mut system = System::of(map, seed, 60.0);
        strike(&mut system, seed);
        assert_eq!(system.wait(2_000).violated(), [""; 0], "seed {seed}");
        assert_eq!(system.ask(Operation::write(0, -5)).0, done(-5), "seed {seed}");
    }
}

#[test]
fn a_map_with_more_clients_than_servers_has_an_activity_for_each_edge() {
    let users = |name| format!(r#"{{"name": "{name}", "kind": "users", "calls": ["a"]}}"#);
    let mut system = System::new(&[service("a", "1ms", ""), users("b"), users("c")].join(","));
    system.ask(READ);
    let has_flow: Vec<_> =
        system.0.map().unwrap().activity().edges.iter().map(|edge| edge.rate > 0.0).collect();
    assert_eq!(
        (has_flow, system.0.map().unwrap().series(NodeId::client(2))),
        (vec![true, false, false], Vec::new())
    );
}
