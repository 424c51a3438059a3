//! The rule for a lost write.
//!
//! An acknowledged write is lost if the replicas of its key agree on another value, and no later or concurrent write
//! explains that. It is not lost while a crashed server may still bring it back. A later write does not undo a loss.

use std::collections::BTreeMap;
use std::error::Error;

use netsplit_checkers::history::Row;
use netsplit_checkers::lost::WriteFate;
use netsplit_sim::describe::{Panel, Replicas, Window};
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};

use super::Coverage;
use super::last_writes::LastWrites;
use crate::registry::judge;

/// The acknowledged writes that no running replica has, although no later write has replaced them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Writes {
    /// Those that are lost, or have lost to a concurrent write, by their rows in the history.
    pub gone: Vec<(Row, WriteFate)>,
    /// The rows of those that a crashed server may still bring back.
    pub stranded: Vec<Row>,
    /// Why a write that is not `gone` may be lost all the same.
    pub doubt: Option<Doubt>,
}

/// Why it is open whether a write is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The run has evicted operations.
    HistoryTooLong,
    /// What the crashed servers have cannot be found out.
    CannotRestart,
    /// A write is only on the disk of a crashed server.
    Stranded,
}

impl Writes {
    /// Those at the cursor. A protocol that does not show its replicas has none, but its logs may raise a doubt.
    pub fn of(run: &dyn Run) -> Self {
        let replicas = judge::with_vanished_keys(run, run.replicas());
        Self::among(run, usize::MAX, &replicas)
    }

    /// The same among the first `count` operations, for a caller that has the
    /// [replicas](judge::with_vanished_keys) already.
    pub fn among(run: &dyn Run, count: usize, replicas: &Replicas) -> Self {
        let Coverage { rows, is_partial, .. } = Coverage::of(run);
        if replicas.is_empty() {
            return Self {
                doubt: is_only_in_crashed_logs(run, rows).then_some(Doubt::Stranded),
                ..Self::default()
            };
        }
        if is_partial {
            return Self { doubt: Some(Doubt::HistoryTooLong), ..Self::default() };
        }
        let rows = &rows[..rows.len().min(count)];
        let gone = LastWrites::of(rows, run.step(), replicas).gone().collect();
        let mut writes = Self { gone, ..Self::default() };
        if writes.lost().next().is_some() && awaits_restart(run) {
            writes.set_stranded_aside(rows, replicas, stored(run).ok().as_ref());
        }
        writes
    }

    /// The lost ones.
    pub fn lost(&self) -> impl Iterator<Item = (Row, WriteFate)> {
        self.gone.iter().copied().filter(|(_, fate)| fate.is_loss())
    }

    /// Whether one is lost unless a crashed server returns.
    pub fn is_any_missing(&self) -> bool {
        self.doubt == Some(Doubt::Stranded) || self.lost().next().is_some()
    }

    /// Without knowledge of what is `returning`, any write may. So may one whose key no running replica has, since a
    /// hint could hold it.
    fn set_stranded_aside(&mut self, rows: &[OpRow], running: &Replicas, returning: Option<&Replicas>) {
        let may_return = |(row, fate): &mut (Row, WriteFate)| {
            let write = rows[*row].operation;
            let has_it = |replicas: &Replicas| {
                let mut held = replicas.get(&write.key).into_iter().flat_map(BTreeMap::values).flatten();
                held.any(|number| Value::Number(*number) == write.value)
            };
            let has_vanished = running.get(&write.key).is_none_or(|held| held.values().all(Vec::is_empty));
            matches!(fate, WriteFate::Lost { .. }) && (has_vanished || returning.is_none_or(has_it))
        };
        self.stranded = self.gone.extract_if(.., may_return).map(|(row, _)| row).collect();
        let doubt = if returning.is_some() { Doubt::Stranded } else { Doubt::CannotRestart };
        self.doubt = (!self.stranded.is_empty()).then_some(doubt);
    }
}

/// Whether values may return with crashed servers. After a failover none do, since the new leader's values prevail.
fn awaits_restart(run: &dyn Run) -> bool {
    let is_crashed = |id| run.status(id) == Status::Crashed;
    let has_taken_over = |id| {
        let role = run.roles(id).last().filter(|_| !is_crashed(id));
        role.is_some_and(|(_, role)| run.facts().is_leader(*role))
    };
    let servers = || run.topology().servers();
    servers().any(is_crashed) && !servers().any(has_taken_over)
}

/// Whether the running servers' logs have fewer writes than were acknowledged, and a crashed server's has enough. A
/// write that an unacknowledged one hides goes unnoticed.
fn is_only_in_crashed_logs(run: &dyn Run, rows: &[OpRow]) -> bool {
    if !awaits_restart(run) || run.facts().shows_replicas() {
        return false;
    }
    let is_acknowledged = |row: &&OpRow| {
        row.operation.function == Function::Write
            && matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_))))
    };
    let acknowledged = rows.iter().filter(is_acknowledged).count() as u64;
    most_logged_writes(run) < acknowledged
        && restarted(run).is_ok_and(|run| most_logged_writes(&*run) >= acknowledged)
}

/// The most writes that a running server has in its log.
fn most_logged_writes(run: &dyn Run) -> u64 {
    let logged_writes = |id| {
        let view = run.node_in(id, Window::ALL);
        let last =
            view.panels.iter().find_map(|it| if let Panel::Log(log) = it { Some(log.last) } else { None })?;
        Some(last.saturating_sub(run.state_facts().server(id, &view).entries.len() as u64))
    };
    let running = run.topology().servers().filter(|id| run.status(*id) != Status::Crashed);
    running.filter_map(logged_writes).max().unwrap_or(0)
}

/// The replicas' values. One that is down has those that it would restart with.
pub fn stored(run: &dyn Run) -> Result<Replicas, Box<dyn Error + Send + Sync>> {
    restarted(run).map(|run| run.replicas())
}

/// A copy of the run in which every crashed server has just restarted.
fn restarted(run: &dyn Run) -> Result<Box<dyn Run>, Box<dyn Error + Send + Sync>> {
    let mut fork = run.fork();
    for server in run.topology().servers().filter(|id| run.status(*id) == Status::Crashed) {
        fork.intervene(Intervention::Restart(server))?;
        fork.seek(fork.now())?;
    }
    Ok(fork)
}
