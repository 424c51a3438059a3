//! Runs with one very long outage. The other faults of a search last for seconds, so a solution that stops retrying
//! after half a minute survives them all.

use netsplit_scenarios::registry::tolerance::FaultType;
use netsplit_sim::history::Function;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::{SimDuration, SimTime};

use super::plan::{LAST_LOOK, Plan, time_to_recover};
use super::search::Search;

/// Enough for an hour in which five servers each have a timer of 20 ms.
pub(super) const MOST_STEPS: u64 = 1_000_000;

const MINUTE: SimDuration = SimDuration::from_secs(60);

/// The start and the length of each outage. One begins before any message has arrived, one between a first message
/// and its answer, and one in the middle of the work. The short ones come first, since their failures are easier to
/// follow, and since fast timers can make the longest run too long to judge.
const OUTAGES: [(SimTime, SimDuration); 5] = [
    (SimTime::ZERO, MINUTE),
    (SimTime::from_millis(28), MINUTE),
    (SimTime::from_millis(1_000), MINUTE),
    (SimTime::from_millis(28), SimDuration(10 * MINUTE.0)),
    (SimTime::ZERO, SimDuration(60 * MINUTE.0)),
];

impl Search {
    /// The number of [blackout](Plan::blackout) plans.
    pub(crate) fn blackouts(&self) -> usize {
        outage(self, 0).map_or(0, |_| OUTAGES.len())
    }
}

impl Plan {
    /// One long outage, and the usual time to recover from it.
    pub(super) fn blackout(search: &Search, number: u64) -> Self {
        let plan = Self::random(search, number + 1);
        let Some([begin, end]) = outage(search, number) else { return plan };
        let (from, length) = OUTAGES[number as usize % OUTAGES.len()];
        let to = from + length;
        let until = to + time_to_recover(search, to);
        // Some checks see the recovery only in the answer to a read, and the workloads have ended by then.
        let has_reads = search.operations.iter().any(|operation| operation.function == Function::Read);
        Self {
            tactics: Vec::new(),
            fixed: vec![(from, begin), (to, end)],
            probes_at: has_reads.then(|| SimTime(until.0 - LAST_LOOK.0)),
            judges_liveness: true,
            from,
            to,
            until,
            ..plan
        }
    }
}

/// The beginning and the end of an outage from which the protocol must recover. A wall between all servers stops
/// every exchange at once. In a model without walls, the servers take turns to be absent.
fn outage(search: &Search, number: u64) -> Option<[Intervention; 2]> {
    let faults = search.faults_for_liveness.as_ref()?;
    let topology = search.base.scenario.topology();
    let absent = NodeId::server(topology.servers - 1 - (number % u64::from(topology.servers)) as u16);
    if faults.contains(&FaultType::Wall) {
        let links = topology.servers().flat_map(|from| topology.servers().map(move |to| Link::new(from, to)));
        let cuts = links.filter(|link| link.from != link.to).collect();
        Some([Intervention::SetWall(WallId(1), cuts), Intervention::RemoveWall(WallId(1))])
    } else if faults.contains(&FaultType::Crash) && faults.contains(&FaultType::Restart) {
        Some([Intervention::Crash(absent, CrashKind::KeepWritten), Intervention::Restart(absent)])
    } else {
        faults
            .contains(&FaultType::Pause)
            .then_some([Intervention::Pause(absent), Intervention::Resume(absent)])
    }
}
