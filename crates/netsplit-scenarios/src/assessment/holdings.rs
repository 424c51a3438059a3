//! Which values the servers still have.

use std::collections::BTreeMap;
use std::error::Error;

use netsplit_sim::copies::{Precedence, StoredCopy};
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
                // An overwritten entry may be that of an earlier write of the same value.
                if let Some(best) = found.get_mut(&(copy.key, copy.value))
                    && !(copy.is_overwritten && is_repeated(run, copy))
                {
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

/// Whether the value of a copy has been written to its key more than once.
fn is_repeated(run: &dyn Run, copy: StoredCopy) -> bool {
    let begun = run.history().iter().take_while(|row| row.invoked.step <= run.step());
    let writes = begun.map(|row| row.operation).filter(Operation::overwrites);
    writes.filter(|write| (write.key, write.value) == (copy.key, copy.value)).nth(1).is_some()
}

/// What a copy at this server counts as. With consensus, it is an election that decides about a crashed server's
/// entries, and it may yet win one.
fn holding_at(run: &dyn Run, server: NodeId) -> Holding {
    if run.status(server) != Status::Crashed {
        return Holding::Running;
    }
    let facts = run.facts();
    let has_failover = facts.precedence() == Some(Precedence::Leader) && facts.log().is_none();
    let crash = crashes_and_restarts(run, server).last().map_or(Step(0), |(step, _)| *step);
    if has_failover && run.topology().servers().any(|other| has_led_since(run, other, crash)) {
        Holding::Abandoned
    } else {
        Holding::Down
    }
}

/// Whether a server has been a running leader after this step or any later one.
fn has_led_since(run: &dyn Run, server: NodeId, since: Step) -> bool {
    let (roles, outages) = (run.roles(server), crashes_and_restarts(run, server));
    let leads_after = |step: Step| {
        let role = roles.iter().rfind(|(moment, _)| moment.step <= step);
        // A crashed server has some role too.
        let is_down =
            outages.iter().rfind(|(at, _)| *at <= step).is_some_and(|(_, it)| *it == Status::Crashed);
        !is_down && role.is_some_and(|(_, role)| run.facts().is_leader(*role))
    };
    let changes = roles.iter().map(|(moment, _)| moment.step).chain(outages.iter().map(|(step, _)| *step));
    changes.filter(|step| (since..=run.step()).contains(step)).chain([since]).any(leads_after)
}

/// When a server has crashed and restarted, each with its status afterwards.
fn crashes_and_restarts(run: &dyn Run, server: NodeId) -> Vec<(Step, Status)> {
    let change = |index: usize| {
        let status = match run.fault_schedule()[index].what {
            Intervention::Crash(id, _) if id == server => Status::Crashed,
            Intervention::Restart(id) if id == server => Status::Up,
            _ => return None,
        };
        run.outcome(index)
            .filter(|applied| applied.refused.is_none())
            .map(|applied| (applied.moment.step, status))
    };
    (0..run.applied()).filter_map(change).collect()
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
