//! `leader-follower` against the guarantee of synchronous replication: a promotion loses no acknowledged write.
//!
//! Each write has a key and a client of its own, so that none is overwritten or given up.

use std::collections::BTreeSet;

use serde_json::Value;

use super::super::elements;
use super::super::network::{Audience, Envelope, ServerId};
use super::super::random::Random;
use super::{Run, assert_share, on_seeds};

struct Cluster {
    lines: Vec<String>,
    size: usize,
    leader: ServerId,
    writes: usize,
    /// The followers that may lack a write. The manual does not say whether they acknowledge a later one.
    lagging: BTreeSet<ServerId>,
    /// Messages that are certainly withheld. There may be more.
    withheld: Vec<Envelope>,
}

impl Cluster {
    /// A sequence with one or two promotions, after which the last leader reads every key.
    fn random(is_synchronous: bool, random: &mut Random) -> Self {
        let size = random.between(2, 4);
        let sync = if is_synchronous { size - 1 } else { 0 };
        let mut cluster = Self {
            lines: vec![format!("leader-follower {size}"), format!("set sync={sync}")],
            size,
            leader: ServerId(0),
            writes: 0,
            lagging: BTreeSet::new(),
            withheld: Vec::new(),
        };
        cluster.lead_until_promotion(random);
        if random.chance(50) {
            cluster.follow();
            cluster.lead_until_promotion(random);
        }
        let leader = cluster.leader;
        cluster
            .lines
            .extend((1..=cluster.writes).map(|number| format!("Reader reads k{number} at {leader}")));
        cluster
    }

    fn followers(&self) -> Vec<ServerId> {
        (0..self.size).map(ServerId).filter(|&it| it != self.leader).collect()
    }

    fn random_follower(&self, random: &mut Random) -> ServerId {
        random.pick(self.followers()).expect("there are two servers")
    }

    fn lead_until_promotion(&mut self, random: &mut Random) {
        self.write(random);
        for _ in 0..random.between(3, 9) {
            let follower = self.random_follower(random);
            match random.below(100) {
                0..40 => self.write(random),
                40..55 => self.replicate(follower),
                55..90 => self.receive(random),
                _ => self.lines.extend([format!("{follower} crashes"), format!("{follower} restarts")]),
            }
        }
        self.leader = self.random_follower(random);
        self.lines.push(format!("{} is promoted", self.leader));
        // The old leader goes on, and late messages must not make it acknowledge what the new one lacks.
        for _ in 0..random.below(4) {
            self.receive(random);
        }
    }

    fn write(&mut self, random: &mut Random) {
        self.writes += 1;
        let reaching = random.chance(55).then(|| random.subset(self.followers(), 50));
        let audience = Audience { reaching, answered_by: random.chance(20).then(Vec::new) };
        let (number, leader) = (self.writes, self.leader);
        self.lines.push(format!("Client{number} writes k{number}={number} at {leader}{audience}"));
        for to in self.followers() {
            let envelope = Envelope { kind: "write", from: leader, to };
            if !audience.hears(to) {
                self.lagging.insert(to);
                self.withheld.push(envelope);
            } else if !audience.answers(to) && !self.lagging.contains(&to) {
                self.withheld.push(envelope.answer("ack"));
            }
        }
    }

    fn replicate(&mut self, follower: ServerId) {
        self.lines.push(format!("{} replicates to {follower}", self.leader));
        self.lagging.remove(&follower);
    }

    fn receive(&mut self, random: &mut Random) {
        if !self.withheld.is_empty() {
            self.lines.push(self.withheld.swap_remove(random.below(self.withheld.len())).to_string());
        }
    }

    fn follow(&mut self) {
        for follower in self.followers() {
            self.lines.push(format!("{follower} follows {}", self.leader));
        }
        self.lagging.clear();
    }
}

/// What has become of the writes of one sequence.
struct Fate {
    text: String,
    acknowledged: usize,
    /// The writes that the last leader lacks, whether or not they were acknowledged.
    missing: usize,
    acknowledged_but_missing: usize,
}

fn fate(is_synchronous: bool, random: &mut Random) -> Fate {
    let cluster = Cluster::random(is_synchronous, random);
    let (Run { text, report }, code) = Run::and_exit_code(&cluster.lines);
    let operations = Vec::from_iter(elements(&report["operations"]));
    let (writes, reads) = operations.split_at(cluster.writes);
    let is_answered = |operation: &Value| operation["outcome"] == "ok";
    assert!(reads.len() == writes.len() && reads.iter().all(|it| is_answered(it)), "the reads of:\n{text}");
    let missing = Vec::from_iter((0..reads.len()).filter(|&index| reads[index]["value"] != index + 1));
    let acknowledged_but_missing = missing.iter().filter(|&&index| is_answered(writes[index])).count();
    assert_eq!(code, i32::from(acknowledged_but_missing > 0), "the exit code of:\n{text}");
    Fate {
        text,
        acknowledged: writes.iter().filter(|it| is_answered(it)).count(),
        missing: missing.len(),
        acknowledged_but_missing,
    }
}

#[test]
fn a_promotion_loses_no_write_that_all_followers_have_acknowledged() {
    let fates = on_seeds(2_000, |random| fate(true, random));
    let losses = fates.iter().filter(|it| it.acknowledged_but_missing > 0);
    if let Some(shortest) = losses.min_by_key(|it| it.text.len()) {
        panic!("an acknowledged write is lost in:\n{}", shortest.text);
    }
    assert_share(&fates, 50, "synchronous sequences acknowledge a write", |it| it.acknowledged > 0);
    assert_share(&fates, 10, "synchronous sequences lose an unanswered write", |it| it.missing > 0);
}

#[test]
fn a_promotion_can_lose_an_acknowledged_write_of_an_asynchronous_leader() {
    let fates = on_seeds(2_000, |random| fate(false, random));
    assert_share(&fates, 10, "asynchronous sequences lose a write", |it| it.acknowledged_but_missing > 0);
    assert_share(&fates, 10, "asynchronous sequences lose none", |it| it.missing == 0);
}

/// A follower has a prefix of its leader's log, and a failover loses exactly the writes beyond the new leader's prefix.
#[test]
fn a_failover_loses_the_writes_that_the_new_leader_lacks_and_none_that_is_overwritten() {
    let counts = on_seeds(2_000, |random| {
        let values = Vec::from_iter((0..random.between(1, 6)).map(|number| format!("v{number}")));
        let kept = random.between(0, values.len());
        let mut lines = vec!["leader-follower 2".to_owned()];
        for (place, value) in values.iter().enumerate() {
            // A write that arrives behind a gap is held back.
            let is_heard = place < kept || place > kept && random.chance(50);
            let ending = if is_heard { "" } else { ", reaching nobody" };
            lines.push(format!("S1 writes k{}={value}{ending}", random.below(2)));
        }
        let prefix = if kept == 0 { "nothing".to_owned() } else { values[..kept].join(" ") };
        lines.extend([format!("expect S1 has {}", values.join(" ")), format!("expect S2 has {prefix}")]);
        lines.extend(values.iter().map(|value| format!("expect {value} is not lost")));
        lines.extend([
            "S2 is promoted".to_owned(),
            "S1 follows S2".to_owned(),
            format!("expect S1 has {prefix}"),
        ]);
        let fate =
            |(place, value)| format!("expect {value} is {}lost", if place < kept { "not " } else { "" });
        lines.extend(values.iter().enumerate().map(fate));
        Run::new(&lines);
        (kept, values.len())
    });
    assert_share(&counts, 30, "failovers lose a write", |(kept, all)| kept < all);
    assert_share(&counts, 15, "failovers keep an overwritten write", |(kept, _)| *kept > 2);
}
