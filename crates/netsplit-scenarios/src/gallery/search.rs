//! Keyword search for scenarios and lessons, including common terms that their titles do not contain.

/// The synonyms for the scenario or lesson with this name.
pub(crate) fn also_called(name: &str) -> impl Iterator<Item = &'static str> {
    let means = move |known: &str| known == name || (known.ends_with('/') && name.starts_with(known));
    called().filter(move |(_, names)| names.split(' ').any(means)).map(|(words, _)| words)
}

/// Every name in the synonym table, so that a test can check that each exists.
pub fn named() -> impl Iterator<Item = &'static str> {
    called().flat_map(|(_, names)| names.split(' ')).filter(|name| !name.ends_with('/'))
}

/// The synonym table: terms of the field, each with the names of the scenarios and lessons that illustrate them.
fn called() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = include_str!("../../gallery/called.txt").lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.rsplit_once(" = "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery::ranking::{Listing, ranked};
    use crate::{gallery, lesson};

    fn found(words: &str) -> Vec<&'static str> {
        let items = gallery::gallery().iter().map(|item| (item.path, item.title, item.summary(), item.topic));
        let lessons = lesson::all().iter().map(|item| (item.name, item.title, item.summary(), item.topic));
        let (names, listings): (Vec<_>, Vec<_>) = lessons
            .chain(items)
            .map(|(name, title, summary, topic)| {
                (name, Listing::new(name, !name.contains('/'), &[title], &[summary, topic]))
            })
            .unzip();
        ranked(words, &listings).into_iter().map(|at| names[at]).collect()
    }

    #[test]
    fn hyphens_questions_and_typos_are_forgiven_and_lessons_come_first() {
        for (words, name) in [
            ("split-brain", "register/ca-splits-its-brain"),
            ("splitbrain", "register/ca-splits-its-brain"),
            ("what is CAP?", "cap"),
            ("qourum", "quorums"),
            ("raft", "elections"),
            ("what happens when the leader dies", "raft/leader-crash"),
            ("even number of nodes", "raft/four-nodes-two-and-two"),
            ("why does raft need a majority", "elections"),
            ("How does leader election work", "elections"),
        ] {
            assert!(found(words).iter().take(4).any(|found| *found == name), "{words}: {:?}", found(words));
        }
    }

    /// Queries, each with a result that it must find.
    const TYPED: [(&str, &str); 97] = [
        ("two generals", "script/byzantine-generals"),
        ("leader", "raft/first-election"),
        ("kafka", "script/broker-log"),
        ("acks", "script/broker-log-leader-alone"),
        ("in-sync replicas", "script/broker-log"),
        ("ZooKeeper", "script/zab"),
        ("atomic broadcast", "script/zab"),
        ("Paxos", "script/paxos"),
        ("multi-paxos", "multi-paxos/minority-leader"),
        ("livelock", "script/paxos-duel"),
        ("flexible paxos", "script/paxos-small-quorums"),
        ("FLP", "script/ben-or-no-coin"),
        ("impossibility", "script/ben-or-no-coin"),
        ("coin", "script/ben-or"),
        ("byzantine", "script/byzantine-generals-three"),
        ("Verräter", "script/byzantine-generals"),
        ("BFT", "script/byzantine-generals-seven"),
        ("distributed lock", "script/lease-lock"),
        ("fencing token", "script/lease-lock-fenced"),
        ("redlock", "script/lease-lock"),
        ("chain replication", "script/chain-replication"),
        ("hot standby", "script/primary-backup"),
        ("2pc", "script/two-phase-commit"),
        ("3PC", "script/three-phase-commit"),
        ("saga", "script/saga"),
        ("microservices", "script/saga"),
        ("Transaktion", "waiting-for-everybody"),
        ("bully", "script/bully-election"),
        ("ring election", "script/ring-election"),
        ("suspected", "script/heartbeats"),
        ("dynamo", "quorum-replication/playground"),
        ("Cassandra", "quorums"),
        ("etcd", "raft/lab"),
        ("paxos", "multi-paxos/hole-in-the-log"),
        ("consensus", "elections"),
        ("Konsens", "elections"),
        ("region", "quorum-replication/zone-outage"),
        ("multi-region", "raft/too-far-apart"),
        ("availability zone", "quorum-replication/zone-outage"),
        ("Rechenzentrum", "quorum-replication/zone-outage"),
        ("delay", "register/pacelc"),
        ("latency", "pacelc"),
        ("Verzögerung", "register/pacelc"),
        ("p99", "quorum-replication/slow-replica"),
        ("shard", "quorum-replication/server-joins"),
        ("shards", "quorum-replication/server-joins"),
        ("consistent hashing", "quorum-replication/server-joins"),
        ("throughput", "raft/thin-pipe"),
        ("Durchsatz", "raft/thin-pipe"),
        ("bandwidth", "fallacies"),
        ("vector clock", "quorum-replication/siblings"),
        ("Vektoruhr", "clocks"),
        ("happens-before", "clocks"),
        ("R+W>N", "quorums"),
        ("R + W > N", "quorum-replication/new-then-old"),
        ("W+R>N", "quorum-replication/lab-nrw"),
        ("quorum", "quorum-replication/lab-nrw"),
        ("majority", "raft/minority-leader"),
        ("Mehrheit", "nines"),
        ("split brain", "raft/minority-leader"),
        ("zwei Leader", "register/ca-splits-its-brain"),
        ("network partition", "first-cut"),
        ("Netzwerkpartition", "first-cut"),
        ("CAP theorem", "cap"),
        ("availability", "nines"),
        ("Verfügbarkeit", "nines"),
        ("stale", "quorum-replication/stale-read"),
        ("veraltet", "staleness"),
        ("lost update", "register/ap-last-writer-wins"),
        ("Datenverlust", "raft/amnesia-entry"),
        ("eventual consistency", "register/ap-siblings"),
        ("schließliche Konsistenz", "register/lab-ap"),
        ("crdt", "register/ap-siblings"),
        ("linearizability", "register/lab-cp"),
        ("linearisierbar", "cap"),
        ("strong consistency", "not-quite-true"),
        ("read your writes", "clocks"),
        ("hinted handoff", "quorum-replication/zone-outage"),
        ("gossip", "quorum-replication/merkle-trees"),
        ("packet loss", "raft/messages-get-lost"),
        ("Paketverlust", "raft/messages-get-lost"),
        ("timeout", "register/cp-unknown-write-comes-true"),
        ("idempotency", "raft/retry-takes-effect-once"),
        ("Wiederholung", "exactly-once"),
        ("clock skew", "register/ap-skewed-clock"),
        ("Zeitstempel", "clocks"),
        ("failover", "register/ca-splits-its-brain"),
        ("Ausfall", "raft/leader-crash"),
        ("heartbeat", "elections"),
        ("leader election", "raft/first-election"),
        ("fsync", "raft/amnesia-vote"),
        ("fuzzing", "one-green-run"),
        ("master slave", "register/ca-blocks"),
        ("byzantine", "raft/forged-term"),
        ("rolling upgrade", "raft/two-rollouts"),
        ("lease", "raft/stale-local-read"),
        ("Einführung", "what-is-a-distributed-system"),
    ];

    #[test]
    fn the_words_that_people_type_find_what_shows_them() {
        let missed = TYPED.iter().filter(|(words, name)| !found(words).contains(name));
        assert_eq!(missed.collect::<Vec<_>>(), Vec::<&(&str, &str)>::new());
    }

    #[test]
    fn the_terms_of_system_design_find_service_maps() {
        for (words, name) in [
            ("load balancing", "best-of-two"),
            ("Lastverteilung", "random-balancing"),
            ("rate limiting", "rate-limit"),
            ("load shedding", "overload"),
            ("circuit breaker", "slow-dependency"),
            ("circuit breakers", "circuit-breaker"),
            ("message queue", "redelivery"),
            ("dead letter queue", "dead-letters"),
            ("event sourcing", "snapshot"),
            ("CQRS", "replay"),
            ("Kafka", "replay"),
            ("scaling", "scale-up"),
            ("horizontal scaling", "scale-out"),
            ("autoscaling", "spike"),
            ("sharding", "hot-shard"),
            ("consistent hashing", "modulo"),
            ("CDN", "far-users"),
            ("thundering herd", "stampede"),
            ("caching", "coalescing"),
            ("durability", "slow-rebuild"),
            ("microservices", "shop"),
            ("system design", "shop"),
            ("retry storm", "retry-budget"),
            ("idempotency key", "double-charge"),
            ("tail latency", "hedging"),
            ("queueing theory", "saturation"),
        ] {
            assert!(found(words).iter().any(|path| path.strip_prefix("services/") == Some(name)), "{words}");
        }
    }

    #[test]
    fn more_words_find_less_and_none_finds_all() {
        assert_eq!(found(" ").len(), gallery::gallery().len() + lesson::all().len());
        assert!(found("zebra").is_empty());
        assert_eq!(found("stale zebra"), found("stale"));
        assert!(found("stale").len() > found("stale wall").len());
    }

    #[test]
    fn every_name_in_the_table_is_there() {
        let there = |name: &str| gallery::find(name).is_some() || lesson::find(name).is_ok();
        assert_eq!(named().filter(|name| !there(name)).collect::<Vec<_>>(), Vec::<&str>::new());
    }

    /// A line that fails to parse as terms and names would otherwise go unnoticed.
    #[test]
    fn every_line_of_the_table_is_read() {
        let lines = include_str!("../../gallery/called.txt").lines();
        let written = lines.filter(|line| !line.is_empty() && !line.starts_with('#')).count();
        assert_eq!(called().count(), written);
        assert!(called().all(|(words, _)| words == words.to_lowercase()));
    }
}
