//! Decides by the manual's definition which writes are lost, from what each server has after each step.
//!
//! It uses nothing that the servers report or the kernel records about replacements. It compares a replica with what it
//! had before, and reads the order of writes in a log.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::copies::{Precedence, StoredCopy};
use netsplit_sim::describe::{LogKind, Window};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{Moment, OpRow, Operation, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};

const KEYS: [u32; 2] = [0, 1];

/// A position in the history.
pub(super) type Write = usize;

/// The acknowledged writes that no running server has, in any form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Verdict {
    pub(super) lost: BTreeSet<Write>,
    pub(super) in_conflict: BTreeSet<Write>,
    pub(super) stranded: BTreeSet<Write>,
}

/// Follows a run step by step.
#[derive(Default)]
pub(super) struct Oracle {
    copies: BTreeMap<NodeId, Vec<StoredCopy>>,
    /// The operations in each server's log, by index.
    entries: BTreeMap<NodeId, Vec<(u64, Operation)>>,
    /// The crashed servers without which a leader has gone on.
    left_behind: BTreeSet<NodeId>,
    /// Pairs of an old and a new write.
    overwrites: BTreeSet<[Write; 2]>,
    overlaps: BTreeSet<[Write; 2]>,
    conflicts: BTreeSet<[Write; 2]>,
    /// All replacements so far, each with its moment.
    replaced: Vec<([Write; 2], Moment)>,
}

fn acknowledged(run: &dyn Run, write: Write) -> Option<Moment> {
    run.history()[write]
        .returned_by(run.step())
        .filter(|(_, it)| matches!(it, Outcome::Ok(_)))
        .map(|(at, _)| at)
}

fn writes_of(run: &dyn Run, key: u32, value: Value) -> impl DoubleEndedIterator<Item = Write> {
    let is_it = move |write: Operation| write.overwrites() && (write.key, write.value) == (key, value);
    (0..run.history().len()).filter(move |row| is_it(run.history()[*row].operation))
}

/// From when a write's value cannot take effect anew, which any earlier write of that value could make it do.
fn completed(run: &dyn Run, write: Write) -> Option<Moment> {
    let Operation { key, value, .. } = run.history()[write].operation;
    let mut earlier = writes_of(run, key, value).filter(|other| *other < write);
    acknowledged(run, write).filter(|_| earlier.all(|other| acknowledged(run, other).is_some()))
}

/// What one list has more often than another.
fn surplus(list: &[StoredCopy], other: &[StoredCopy]) -> Vec<StoredCopy> {
    let mut rest = list.to_vec();
    for copy in other {
        rest.iter()
            .position(|it| (it.key, it.value) == (copy.key, copy.value))
            .map(|place| rest.remove(place));
    }
    rest
}

impl Oracle {
    /// Looks at the step that the run has just taken.
    pub(super) fn observe(&mut self, run: &dyn Run) {
        let event = run.event(run.step()).expect("a short run keeps its events");
        let now = Moment { step: event.step, time: event.time };
        for server in run.topology().servers() {
            if run.changed_at(server) == now.step || !self.copies.contains_key(&server) {
                self.observe_server(run, server, now, &event.kind);
            }
        }
        for (write, row) in run.history().iter().enumerate().filter(|(_, row)| row.operation.overwrites()) {
            let Operation { key, value, .. } = row.operation;
            if row.invoked == now {
                let earlier = writes_of(run, key, value).rfind(|other| *other < write);
                self.replaced.extend(earlier.map(|earlier| ([earlier, write], now)));
            }
            if acknowledged(run, write) == Some(now) && run.facts().precedence() != Some(Precedence::Leader) {
                self.rivals(key, value)
                    .into_iter()
                    .for_each(|rival| self.replace(run, key, [value, rival], now));
            }
        }
        let is_down = |server: &NodeId| run.status(*server) == Status::Crashed;
        let leads = |server: NodeId| !is_down(&server) && run.facts().is_leader(run.node(server).role);
        self.left_behind.retain(is_down);
        if run.topology().servers().any(|id| is_down(&id) && !self.left_behind.contains(&id))
            && run.facts().precedence() == Some(Precedence::Leader)
            && run.facts().log().is_none()
            && run.topology().servers().any(leads)
        {
            self.left_behind.extend(run.topology().servers().filter(is_down));
        }
        self.classify(run);
    }

    fn observe_server(&mut self, run: &dyn Run, server: NodeId, now: Moment, event: &EventKind) {
        let after = run.state_facts().copies(server, &KEYS);
        let before = self.copies.insert(server, after.clone()).unwrap_or_default();
        let has = |key, value| after.iter().any(|copy| (copy.key, copy.value) == (key, value));
        if let Some(log) = run.checks().script().and_then(|script| script.writes(server)) {
            assert!(log.iter().all(|write| has(write.key, write.value)), "{log:?}: {after:?}");
            let in_order = Vec::from_iter(log.iter().map(|write| (write.key, write.value)));
            return self.apply(run, &log, &in_order, now);
        }
        if run.facts().log().is_some() {
            return self.observe_log(run, server, [&before, &after], now);
        }
        for (key, held) in run.replicas() {
            let shown = held.get(&server).into_iter().flatten();
            assert!(shown.clone().all(|number| has(key, Value::Number(*number))), "{held:?}: {after:?}");
        }
        // A backup that adopts the store of a primary overwrites nothing, and neither does a crash.
        let is_discard = match event {
            EventKind::Deliver { kind, .. } => run.about().messages[usize::from(*kind)].name == "transfer",
            EventKind::Intervene { .. } => true,
            _ => false,
        };
        for gone in surplus(&before, &after).into_iter().filter(|_| !is_discard) {
            let come = surplus(&after, &before).into_iter().filter(|copy| copy.key == gone.key);
            let mut successors = Vec::from_iter(come.map(|copy| copy.value));
            if successors.is_empty() {
                successors = self.rivals(gone.key, gone.value);
            }
            successors.into_iter().for_each(|new| self.replace(run, gone.key, [gone.value, new], now));
        }
    }

    /// A log's copies are in its order, with those of its snapshot first.
    fn observe_log(&mut self, run: &dyn Run, server: NodeId, copies: [&[StoredCopy]; 2], now: Moment) {
        let [before, after] = copies.map(|all| Vec::from_iter(all.iter().map(|copy| (copy.key, copy.value))));
        let view = run.node_in(server, Window::ALL);
        let settled = view.logs().next().map_or(0, |log| log.settled);
        let mut entries = run.state_facts().server(server, &view).operations;
        entries.retain(|(_, operation)| operation.overwrites());
        assert!(
            entries.iter().all(|(_, write)| after.contains(&(write.key, write.value))),
            "{entries:?}: {after:?}"
        );
        let committed = |entries: &[(u64, Operation)]| {
            Vec::from_iter(entries.iter().filter(|(index, _)| *index <= settled).map(|(_, write)| *write))
        };
        self.apply(run, &committed(&entries), &after, now);
        let earlier = self.entries.insert(server, entries).unwrap_or_default();
        // Raft's leader may replace entries with a snapshot in the very step that commits them.
        if run.facts().log() == Some(LogKind::Matching) && run.facts().is_leader(view.role) {
            self.apply(run, &committed(&earlier), &before, now);
        }
    }

    /// Each of these writes overwrites the one before it in a log. A retry may be there twice, but takes effect once.
    fn apply(&mut self, run: &dyn Run, writes: &[Operation], log: &[(u32, Value)], now: Moment) {
        let firsts = Vec::from_iter((0..log.len()).filter(|place| !log[..*place].contains(&log[*place])));
        for write in writes {
            let earlier =
                firsts.iter().map(|place| log[*place]).take_while(|it| *it != (write.key, write.value));
            if let Some((key, old)) = earlier.filter(|(key, _)| *key == write.key).last() {
                self.replace(run, key, [old, write.value], now);
            }
        }
    }

    /// The values on any server that would not give way to this one.
    fn rivals(&self, key: u32, value: Value) -> Vec<Value> {
        let all = self.copies.values().flatten().filter(|copy| copy.key == key);
        let (own, others): (Vec<&StoredCopy>, Vec<_>) = all.partition(|copy| copy.value == value);
        let prevails =
            |other: &StoredCopy| own.iter().all(|own| other.rank.is_some() && other.rank >= own.rank);
        others.into_iter().filter(|other| prevails(other)).map(|other| other.value).collect()
    }

    fn replace(&mut self, run: &dyn Run, key: u32, values: [Value; 2], now: Moment) {
        if let [Some(old), Some(new)] = values.map(|value| writes_of(run, key, value).next_back())
            && !self.overwrites.contains(&[old, new])
        {
            self.replaced.push(([old, new], now));
        }
    }

    /// Sorts all replacements again, since each answer can change what one means.
    fn classify(&mut self, run: &dyn Run) {
        let rows = run.history();
        let [mut overwrites, mut overlaps, mut conflicts] = [const { BTreeSet::new() }; 3];
        for &([old, new], at) in &self.replaced {
            let has_met = |row: &OpRow| {
                let read = row.returned_by(rows[new].invoked.step).filter(|_| row.operation.is_read());
                let value = rows[old].operation.value;
                (row.client, row.operation.key) == (rows[new].client, rows[old].operation.key)
                    && (read.is_some_and(|(_, it)| it == Outcome::Ok(value))
                        || row.operation == rows[old].operation)
            };
            let kind = match (completed(run, new), run.facts().precedence()) {
                (Some(end), _) if end.time < rows[old].invoked.time => continue,
                _ if acknowledged(run, old) == Some(at) => &mut overlaps,
                (None, _) => &mut overwrites,
                (Some(end), _) if at.time <= end.time => &mut overwrites,
                (_, Some(Precedence::Leader)) => continue,
                _ if old < new && rows[old..new].iter().any(has_met) => &mut overwrites,
                (_, Some(Precedence::Versions)) if acknowledged(run, old).is_some() => &mut overwrites,
                _ => &mut conflicts,
            };
            kind.insert([old, new]);
        }
        (self.overwrites, self.overlaps, self.conflicts) = (overwrites, overlaps, conflicts);
    }

    fn has_lost_conflict(&self, write: Write) -> bool {
        self.conflicts.iter().any(|[old, _]| *old == write)
            && self.overwrites.iter().all(|[old, _]| *old != write)
    }

    /// A write and all that have taken its place, directly or not.
    pub(super) fn heirs(&self, write: Write, follows_conflicts: bool) -> BTreeSet<Write> {
        let mut heirs = BTreeSet::from([write]);
        loop {
            let pairs = self.overwrites.iter().chain(&self.overlaps).chain(&self.conflicts);
            let pairs = pairs.filter(|[old, _]| follows_conflicts || !self.has_lost_conflict(*old));
            let more = Vec::from_iter(pairs.filter(|[old, new]| heirs.contains(old) && !heirs.contains(new)));
            if more.is_empty() {
                return heirs;
            }
            heirs.extend(more.into_iter().map(|[_, new]| *new));
        }
    }

    /// The servers that have one of these writes.
    pub(super) fn holders(&self, run: &dyn Run, writes: &BTreeSet<Write>) -> Vec<NodeId> {
        let is_one =
            |copy: &StoredCopy| writes_of(run, copy.key, copy.value).any(|write| writes.contains(&write));
        self.copies
            .iter()
            .filter(|(_, copies)| copies.iter().any(is_one))
            .map(|(server, _)| *server)
            .collect()
    }

    pub(super) fn verdict(&self, run: &dyn Run) -> Verdict {
        let mut verdict = Verdict::default();
        let is_acknowledged =
            |row: Write| run.history()[row].operation.overwrites() && acknowledged(run, row).is_some();
        for write in (0..run.history().len()).filter(|row| is_acknowledged(*row)) {
            let heirs = self.heirs(write, false);
            let holders = self.holders(run, &heirs);
            let is_given_up =
                self.heirs(write, true).into_iter().any(|heir| heir > write && is_acknowledged(heir));
            let kind = match () {
                () if holders.iter().any(|server| run.status(*server) != Status::Crashed) => continue,
                () if is_given_up && !self.has_lost_conflict(write) => continue,
                () if heirs.iter().any(|heir| self.has_lost_conflict(*heir)) => &mut verdict.in_conflict,
                () if holders.iter().any(|server| !self.left_behind.contains(server)) => {
                    &mut verdict.stranded
                }
                () => &mut verdict.lost,
            };
            kind.insert(write);
        }
        verdict
    }
}
