//! Properties that no flaw or fault of this model can violate. The tests trigger them by giving the checker a
//! false previous state.

use netsplit_sim::encode::Digest;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::latency::Delay;
use netsplit_sim::property::Properties;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::{Mix, Workload};

use super::RaftProperties;
use super::summary::Summary;
use crate::raft::about::ABOUT;
use crate::raft::tests::lab::{Lab, ms, n, plan, still};
use crate::raft::types::LogIndex;

/// n1 leads and has committed one entry.
fn a_leader() -> Lab {
    let mut lab = still(3).start();
    lab.stand(n(1)).write(n(1), 1).pass(ms(60));
    lab
}

/// The violations found on n1 if its previous state is modified by `lie`.
fn found_after(lab: &Lab, lie: impl Fn(&mut Summary)) -> Vec<&'static str> {
    let world = lab.run.world();
    let mut watch = RaftProperties::new(world.config(), world.topology());
    let mut found = Vec::new();
    for id in world.topology().servers() {
        watch.after_step(world, Some(id), &mut found);
    }
    found.clear();
    lie(&mut watch.servers[0]);
    watch.after_step(world, Some(n(1)), &mut found);
    found.iter().map(|violation| ABOUT.properties[usize::from(violation.property)].name).collect()
}

#[test]
fn a_leader_that_changed_its_own_log_is_caught() {
    let lab = a_leader();
    assert_eq!(found_after(&lab, |before| before.log.hash = Digest(7)), ["leader-append-only"]);
    assert_eq!(found_after(&lab, |before| before.log.index = LogIndex(2)), ["leader-append-only"]);
    let a_follower_before = |before: &mut Summary| (before.leads, before.log.hash) = (false, Digest(7));
    assert!(found_after(&lab, a_follower_before).is_empty());
}

#[test]
fn a_commit_index_that_falls_is_caught_unless_a_crash_explains_it() {
    let lab = a_leader();
    assert_eq!(found_after(&lab, |before| before.commit_index = LogIndex(9)), ["commit-index-monotone"]);
    let crashed = |before: &mut Summary| (before.commit_index, before.runs) = (LogIndex(9), false);
    assert!(found_after(&lab, crashed).is_empty());
}

#[test]
fn an_unchanged_server_is_not_looked_at() {
    let lab = a_leader();
    assert!(found_after(&lab, |_| ()).is_empty());
}

#[test]
fn with_snapshots_neither_the_servers_nor_the_properties_grow() {
    let mut plan = plan(3).number("snapshot_threshold", 100);
    plan.setup.clients[0].workload = Workload::Closed {
        start: SimTime::ZERO,
        think: Delay::Constant(ms(1)),
        mix: Mix::uniform(2, 0),
        count: 10_000,
    };
    let mut lab = plan.start();
    let mut watch = RaftProperties::new(lab.run.world().config(), lab.run.topology());
    // Memory is freed in blocks of 1,024 entries.
    let [early, late] = [1_500, 1_500 + 2_048].map(|index| {
        while lab.commit_index(n(1)) < index {
            lab.run.step_forward().expect("no livelock");
            (1..=3).for_each(|id| watch.after_step(lab.run.world(), Some(n(id)), &mut Vec::new()));
        }
        [watch.heap(None), lab.disk(n(1)).heap(None)]
    });
    assert!(late[0] < early[0] * 5 / 4 && late[1] < early[1] * 5 / 4, "{early:?} {late:?}");
}
