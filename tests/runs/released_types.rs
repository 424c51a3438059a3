//! The released protocol types run as the ones that the page ships, which all other tests use.

use netsplit_protocols::quorum_replication::{QuorumProperties, QuorumReplication};
use netsplit_protocols::raft::{Raft, RaftProperties};
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::Describe;
use netsplit_sim::execution::boot;
use netsplit_sim::property::Properties;

fn assert_agrees<P: Describe, O: Properties<P>>(path: &str) {
    let record = gallery::find(path).and_then(|item| item.record().ok()).expect(path);
    let scenario = &record.scenario;
    let settings = P::about().settings(&scenario.params, &scenario.flaws).expect(path);
    let released = boot::<P, O>(scenario.setup(), &settings, record.scheduled()).expect(path);
    let [released, shipped] = [released, open(&record).expect(path)].map(|mut run| {
        run.seek(run.until()).expect(path);
        (run.digest(), run.violations().to_vec())
    });
    assert_eq!(released, shipped, "{path}");
}

#[test]
fn the_released_types_have_the_digests_and_violations_of_the_shipped_ones() {
    for path in ["raft/minority-leader", "raft/amnesia-vote"] {
        assert_agrees::<Raft, RaftProperties>(path);
    }
    for path in ["quorum-replication/lab", "quorum-replication/stale-read"] {
        assert_agrees::<QuorumReplication, QuorumProperties>(path);
    }
}
