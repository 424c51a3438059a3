//! Which values the servers still have.

use std::collections::BTreeMap;
use std::error::Error;

use netsplit_sim::copies::Precedence;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};

/// Where the best copy of a value is. A later variant is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Holding {
    /// There is none.
    Nowhere,
    /// On a crashed server, without which a leader has gone on.
    Abandoned,
    /// On a crashed server that may bring it back.
    Down,
    /// On a server that is up or paused.
    Running,
}

/// Where the values of some writes are.
pub(super) struct Holdings(BTreeMap<(u32, Value), Holding>);

impl Holdings {
    /// Looks for the values of these writes at the cursor.
    pub(super) fn of(run: &dyn Run, writes: &mut dyn Iterator<Item = Operation>) -> Self {
        let mut found = BTreeMap::new();
        found.extend(writes.map(|write| ((write.key, write.value), Holding::Nowhere)));
        let mut keys = Vec::from_iter(found.keys().map(|(key, _)| *key));
        keys.dedup();
        // A script may fill its store from other fields when it starts. If it cannot start, its disk has to do.
        let is_script = run.checks().script().is_some();
        let restarted = (is_script && crashed(run).next().is_some()).then(|| restarted(run).ok()).flatten();
        for server in run.topology().servers() {
            // Listing a log takes long, and usually the first has everything.
            if found.values().all(|holding| *holding == Holding::Running) {
                break;
            }
            let here = holding_at(run, server);
            let source = restarted.as_deref().filter(|_| here != Holding::Running).unwrap_or(run);
            for copy in source.state_facts().copies(server, &keys) {
                if let Some(best) = found.get_mut(&(copy.key, copy.value)) {
                    *best = here.max(*best);
                }
            }
        }
        Self(found)
    }

    /// Where the value of one of those writes is.
    pub(super) fn get(&self, write: &Operation) -> Holding {
        self.0.get(&(write.key, write.value)).copied().unwrap_or(Holding::Nowhere)
    }
}

/// What a copy at this server counts as. With consensus, it is an election that decides about a crashed server's
/// entries, and it may yet win one.
fn holding_at(run: &dyn Run, server: NodeId) -> Holding {
    let facts = run.facts();
    if run.status(server) != Status::Crashed {
        return Holding::Running;
    }
    let has_failover = facts.precedence() == Some(Precedence::Leader) && facts.log().is_none();
    let crash = last_crash(run, server);
    let has_led_since = |other: NodeId| {
        let roles = run.roles(other);
        let since = roles.partition_point(|(moment, _)| moment.step <= crash).saturating_sub(1);
        let mut roles = roles[since..].iter().take_while(|(moment, _)| moment.step <= run.step());
        other != server && roles.any(|(_, role)| facts.is_leader(*role))
    };
    if has_failover && run.topology().servers().any(has_led_since) {
        Holding::Abandoned
    } else {
        Holding::Down
    }
}

/// The step since which a crashed server has been down.
fn last_crash(run: &dyn Run, server: NodeId) -> Step {
    let crash = |index: usize| {
        let is_crash = matches!(run.fault_schedule()[index].what, Intervention::Crash(id, _) if id == server);
        run.outcome(index).filter(|applied| is_crash && applied.refused.is_none())
    };
    (0..run.applied()).rev().find_map(crash).map_or(Step(0), |applied| applied.moment.step)
}

fn crashed(run: &dyn Run) -> impl Iterator<Item = NodeId> {
    run.topology().servers().filter(|id| run.status(*id) == Status::Crashed)
}

/// The replicas' values. One that is down has those that it would restart with.
pub fn stored(run: &dyn Run) -> Result<Replicas, Box<dyn Error + Send + Sync>> {
    restarted(run).map(|run| run.replicas())
}

/// A copy of the run in which every crashed server has just restarted.
fn restarted(run: &dyn Run) -> Result<Box<dyn Run>, Box<dyn Error + Send + Sync>> {
    let mut fork = run.fork();
    for server in crashed(run) {
        fork.intervene(Intervention::Restart(server))?;
        fork.seek(fork.now())?;
    }
    Ok(fork)
}
