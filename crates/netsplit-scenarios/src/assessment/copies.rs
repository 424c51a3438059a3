//! Which servers have held a written value, and when each copy has ended.

use netsplit_sim::describe::state_facts::EntryKind;
use netsplit_sim::describe::{LogKind, Window};
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};

/// A new entry is among so many at the end of a log.
const END_OF_LOG: u64 = 16;

/// A value at one server.
#[derive(Clone, Copy, Debug)]
pub struct ValueCopy {
    /// That server.
    pub server: NodeId,
    /// The step after which it was first seen there.
    pub stored: Step,
    /// The step after which it was gone.
    pub destroyed: Option<Step>,
    /// Whether it is a log entry that its server knows to be committed. A snapshot may replace it, but keeps it.
    pub is_final: bool,
    /// Whether a snapshot has taken its place, which does not show whether it was committed.
    pub is_compacted: bool,
}

impl ValueCopy {
    /// Whether its server has it after a step.
    pub fn exists_at(&self, step: Step) -> bool {
        self.stored <= step && self.destroyed.is_none_or(|destroyed| destroyed > step)
    }
}

/// What a server has of a write.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Holding {
    Nothing,
    Open,
    Final,
    Snapshot,
}

/// Follows one write while a run advances. In a log, it follows the write's first entry.
#[derive(Clone, Debug)]
pub struct Copies {
    write: Operation,
    /// The index and the epoch of that entry.
    place: Option<(u64, u64)>,
    /// The copies so far, in the order of their storing.
    pub all: Vec<ValueCopy>,
}

impl Copies {
    /// Follows a write that no server has yet.
    pub fn of(write: Operation) -> Self {
        Self { write, place: None, all: Vec::new() }
    }

    /// Follows the entry of a write that a log has at this index and from this epoch.
    pub fn of_entry(write: Operation, index: u64, epoch: u64) -> Self {
        Self { place: Some((index, epoch)), ..Self::of(write) }
    }

    /// Brings the copies up to the cursor. Returns whether one has come or gone.
    pub fn follow(&mut self, run: &dyn Run) -> bool {
        let mut has_changed = false;
        let replicas = run.facts().shows_replicas().then(|| run.replicas());
        // A crashed server may still have its copy on its disk.
        for server in run.topology().servers().filter(|server| run.status(*server) != Status::Crashed) {
            let known = self.all.iter().position(|copy| copy.server == server && copy.destroyed.is_none());
            let holding = match &replicas {
                _ if known.is_some_and(|known| self.all[known].is_final) => continue,
                Some(replicas) => {
                    let mut held =
                        replicas.get(&self.write.key).and_then(|all| all.get(&server)).into_iter().flatten();
                    if held.any(|it| Value::Number(*it) == self.write.value) {
                        Holding::Open
                    } else {
                        Holding::Nothing
                    }
                }
                None => self.in_log(run, server),
            };
            let holds = matches!(holding, Holding::Open | Holding::Final);
            has_changed |= holds != known.is_some();
            let now = |stored| ValueCopy {
                server,
                stored,
                destroyed: (!holds).then_some(run.step()),
                is_final: holding == Holding::Final,
                is_compacted: holding == Holding::Snapshot,
            };
            match known {
                Some(known) => self.all[known] = now(self.all[known].stored),
                None if holds => self.all.push(now(run.step())),
                None => {}
            }
        }
        has_changed
    }

    /// Whether a server's log is without the entry at the cursor, and not merely because of a snapshot.
    pub fn is_missing_at(&mut self, run: &dyn Run, server: NodeId) -> bool {
        self.in_log(run, server) == Holding::Nothing
    }

    fn in_log(&mut self, run: &dyn Run, server: NodeId) -> Holding {
        let first = self.place.map(|(index, _)| index);
        let view = run.node_in(server, Window { first, width: first.map_or(END_OF_LOG, |_| 1) });
        let facts = run.state_facts().server(server, &view);
        let Some(log) = view.logs().next() else { return Holding::Nothing };
        let cell = |index: u64| log.entries.iter().find(|cell| cell.index == index);
        let own = facts.operations.iter().find(|(_, operation)| *operation == self.write);
        let Some(entry) = own.and_then(|(index, _)| cell(*index)) else {
            let is_compacted = |index| {
                facts.entries.contains(&(index, EntryKind::Snapshot))
                    || index <= log.settled && cell(index).is_none()
            };
            return if first.is_some_and(is_compacted) { Holding::Snapshot } else { Holding::Nothing };
        };
        let (_, epoch) = *self.place.get_or_insert((entry.index, entry.epoch));
        // A retry may put the same write at the same index. In a slot, that is still the same proposal.
        if entry.epoch != epoch && run.facts().log() == Some(LogKind::Matching) {
            return Holding::Nothing;
        }
        if log.settled >= entry.index { Holding::Final } else { Holding::Open }
    }
}
