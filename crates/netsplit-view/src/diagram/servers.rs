//! The boxes on the servers' lanes. Each comes from comparing a server with what its lane has shown so far.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::sequence_facts::Clocks;
use netsplit_sim::describe::state_facts::{EntryKind, LaneMarks, ServerFacts, StateDetail};
use netsplit_sim::describe::{LogCell, shown_key, shown_value};
use netsplit_sim::history::Operation;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::answers;
use super::story::{Aspect, Cell, Change, Section};
use super::{clocks, marks};
use crate::format;
use crate::stage::held_values::ValueColours;
use crate::stage::logs;
use crate::tape::snapshots::{END_OF_LOG, ServerState, by_key};

/// A box has so many entries of a log. One more fits in the place of the cell that stands for the others.
const LAST_ENTRIES: u64 = END_OF_LOG.width - 1;
/// The classes that give a cell the colours of held values on the stage.
const VALUE_COLOURS: [&str; 4] = ["epoch-b", "epoch-a", "epoch-c", "epoch-d"];

/// What a replica holds under one key.
#[derive(PartialEq)]
struct Held {
    values: Vec<i64>,
    version: Option<u64>,
    timestamp: Option<LocalTime>,
}

/// What the lane of one server has shown so far.
#[derive(Default)]
pub(crate) struct Shown {
    role: u16,
    epoch: Option<u64>,
    entries: Vec<LogCell>,
    settled: u64,
    values: Vec<(u32, Held)>,
    details: Vec<StateDetail>,
    marks: LaneMarks,
    /// Whether it has restarted since its values were last shown. Then one that is gone was lost, and not deleted.
    has_restarted: bool,
}

impl Shown {
    pub(crate) fn at_start(run: &dyn Run, state: &ServerState) -> Self {
        // A script may begin with a leader, which a reader must be told.
        let role = if is_script(run) && run.facts().is_leader(state.role) { u16::MAX } else { state.role };
        Self { role, details: state.facts.details.clone(), ..Self::default() }
    }

    /// A lane that begins in the middle of a run. Its first boxes have its log, its values and a role that matters.
    pub(crate) fn before_excerpt(run: &dyn Run, state: &ServerState) -> Self {
        let mut shown = Self::at_start(run, state);
        if run.facts().is_leader(shown.role) || run.facts().is_candidate(shown.role) {
            shown.role = u16::MAX;
        }
        shown
    }

    /// Lets the next boxes have all details that have a value. A student needs to know how a server begins.
    pub(crate) fn forget_details(&mut self) {
        self.details.retain(|detail| detail.is_unset);
    }

    pub(crate) fn leads(&self, run: &dyn Run) -> bool {
        run.facts().is_leader(self.role)
    }

    /// That a restart ends a role goes without saying, except in a script.
    pub(crate) fn restart(&mut self, run: &dyn Run, state: &ServerState) {
        if !is_script(run) {
            self.role = state.role;
        }
        self.has_restarted = true;
    }

    /// The boxes and the marks for what has changed at a server. One that is down has none.
    pub(crate) fn update(
        &mut self,
        run: &dyn Run,
        state: &ServerState,
        colours: &ValueColours,
    ) -> Vec<Change> {
        let mut boxes = if state.status == Status::Crashed {
            return Vec::new();
        } else if is_script(run) {
            vec![self.role(run, state), self.values(run, state, colours)]
        } else if run.facts().shows_replicas() {
            // The roles of a store only say who coordinates, which its arrows show.
            vec![self.values(run, state, colours)]
        } else {
            vec![self.role(run, state), self.log(run, state)]
        };
        boxes.push(self.details(&state.facts.details));
        let [before, after] = marks::changes(&self.marks, &state.facts.marks);
        self.marks.clone_from(&state.facts.marks);
        before.into_iter().chain(boxes.into_iter().flatten()).chain(after).collect()
    }

    fn details(&mut self, now: &[StateDetail]) -> Option<Change> {
        let new = now.iter().filter(|detail| !self.details.contains(detail));
        let cells = Vec::from_iter(new.map(|detail| Cell { label: detail.text.clone(), ..Cell::default() }));
        self.details = now.to_vec();
        (!cells.is_empty()).then_some(Change::Shows(Aspect::Details, cells))
    }

    fn role(&mut self, run: &dyn Run, state: &ServerState) -> Option<Change> {
        let facts = &state.facts;
        let is_candidate = run.facts().is_candidate(state.role) && !is_script(run);
        let has_authority = is_candidate || run.facts().is_leader(state.role);
        let has_changed = state.role != self.role || has_authority && facts.epoch != self.epoch;
        (self.role, self.epoch) = (state.role, facts.epoch);
        if !has_changed {
            return None;
        }
        let role = run.about().roles[usize::from(state.role)].name;
        let owner =
            facts.ballots.as_ref().and_then(|it| it.owner).map(|owner| format!("/{}", run.name_of(owner)));
        let label = match epoch_name(run).zip(facts.epoch.filter(|epoch| *epoch > 0)) {
            Some((name, epoch)) => format!("{role}, {name} {epoch}{}", owner.unwrap_or_default()),
            None => role.to_owned(),
        };
        let colour = facts.epoch.filter(|_| has_authority).and_then(logs::colour);
        let cell = Cell { label, colour, is_open: is_candidate, ..Cell::default() };
        Some(Change::Shows(if is_candidate { Aspect::Candidacy } else { Aspect::Role }, vec![cell]))
    }

    fn log(&mut self, run: &dyn Run, log: &ServerState) -> Option<Change> {
        let facts = &log.facts;
        let has_changed = !is_same_end(&self.entries, &log.entries);
        let has_committed = log.settled > self.settled;
        self.entries.clone_from(&log.entries);
        self.settled = log.settled;
        if has_changed {
            return Some(Change::Shows(Aspect::Log, log_cells(run, &log.entries, facts)));
        }
        if !has_committed {
            return None;
        }
        let entry = log.entries.iter().find(|entry| entry.index == log.settled);
        let is_write = operation_at(facts, log.settled).is_some_and(|operation| !operation.is_read());
        let value = entry.filter(|_| is_write).map(|entry| entry_cell(run, entry, facts).label);
        let value = value.filter(|value| value.starts_with(char::is_alphabetic));
        let label = say!("{entry} committed", entry = value.unwrap_or_else(|| format!("#{}", log.settled)));
        let colour = entry.and_then(|entry| logs::colour(entry.epoch));
        Some(Change::Shows(Aspect::Commit, vec![Cell { label, colour, ..Cell::default() }]))
    }

    fn values(&mut self, run: &dyn Run, state: &ServerState, colours: &ValueColours) -> Option<Change> {
        let held = state.values.iter().filter(|(_, values)| !values.is_empty());
        let now = held.filter_map(|(key, _)| Some((*key, Held::of(state, *key)?))).collect();
        let before = std::mem::replace(&mut self.values, now);
        let fate =
            if self.has_restarted || !run.facts().has_deletes() { say!("nothing") } else { say!("deleted") };
        let gone = before.iter().filter(|(key, _)| by_key(&self.values, *key).is_none());
        let gone = gone.map(|(key, _)| keyed_cell(run, *key, fate.to_owned()));
        let new = self.values.iter().filter(|(key, held)| by_key(&before, *key) != Some(held));
        let cells = Vec::from_iter(gone.chain(new.map(|(key, held)| held.cell(run, *key, colours))));
        self.has_restarted = false;
        (!cells.is_empty()).then_some(Change::Shows(Aspect::Values, cells))
    }
}

pub(crate) fn is_script(run: &dyn Run) -> bool {
    run.facts().sequences().script.is_some()
}

/// The protocol's word for the period of one leader.
pub(crate) fn epoch_name(run: &dyn Run) -> Option<String> {
    let epoch = run.facts().sequences().consensus?.epoch;
    Some(say!("{epoch, select, ballot {ballot} term {term} other {{epoch}}}", epoch))
}

/// An entry may lose its epoch once it is final, which is no change.
fn is_same_end(before: &[LogCell], now: &[LogCell]) -> bool {
    let is_same = |(old, new): (&LogCell, &LogCell)| {
        old.index == new.index && old.label == new.label && (old.epoch == new.epoch || new.epoch == 0)
    };
    before.is_empty() == now.is_empty() && before.iter().rev().zip(now.iter().rev()).all(is_same)
}

/// A log that is given whole is shown whole.
fn log_cells(run: &dyn Run, entries: &[LogCell], facts: &ServerFacts) -> Vec<Cell> {
    let plain = |label| Cell { label, ..Cell::default() };
    let Some(last) = entries.last() else { return vec![plain(say!("empty").to_owned())] };
    let is_short = entries.len() as u64 > END_OF_LOG.width || last.index <= END_OF_LOG.width;
    let shown = entries.iter().filter(|entry| is_short || entry.index + LAST_ENTRIES > last.index);
    let mut next = 1;
    let mut cells = Vec::new();
    for entry in shown {
        match entry.index - next {
            0 => {}
            1 => cells.push(plain(format!("#{next}"))),
            _ => cells.push(plain(format!("#{next}–{}", entry.index - 1))),
        }
        cells.push(entry_cell(run, entry, facts));
        next = entry.index + 1;
    }
    cells
}

fn operation_at(facts: &ServerFacts, index: u64) -> Option<&Operation> {
    facts.operations.iter().find(|(own, _)| *own == index).map(|(_, operation)| operation)
}

fn entry_cell(run: &dyn Run, entry: &LogCell, facts: &ServerFacts) -> Cell {
    let is_typed = logs::is_typed(run, entry, facts);
    let label = match operation_at(facts, entry.index) {
        _ if is_typed => entry.epoch.to_string(),
        Some(other) => answers::label(run, other),
        None if facts.entries.contains(&(entry.index, EntryKind::NoOp)) => say!("no-op").to_owned(),
        None => entry.label.clone(),
    };
    let subscript = Some(entry.epoch).filter(|epoch| *epoch > 0 && !is_typed);
    let is_write = operation_at(facts, entry.index).is_some_and(|operation| !operation.is_read());
    Cell { label, subscript, colour: logs::colour(entry.epoch), is_open: !entry.settled, is_write }
}

/// The box of a replica that takes a read. Its own value counts, although no message carries it.
pub(crate) fn own_value(
    run: &dyn Run,
    state: &ServerState,
    key: u32,
    colours: &ValueColours,
) -> Option<Change> {
    Some(Change::Shows(Aspect::Values, vec![Held::of(state, key)?.cell(run, key, colours)]))
}

/// The box of what a server holds under a key, also if that is nothing.
pub(crate) fn value(run: &dyn Run, state: &ServerState, key: u32, colours: &ValueColours) -> Change {
    let nothing = || Change::Shows(Aspect::Values, vec![keyed_cell(run, key, say!("nothing").to_owned())]);
    own_value(run, state, key, colours).unwrap_or_else(nothing)
}

/// The box of a write that a server stamps and at once discards, because it holds a later timestamp. No message may
/// ever carry that write.
pub(crate) fn outdated_write(
    run: &dyn Run,
    state: &ServerState,
    write: &Operation,
    at: SimTime,
) -> Option<Change> {
    if run.facts().sequences().clocks != Clocks::OfServers || !clocks::are_set(run) {
        return None;
    }
    let held = by_key(&state.facts.timestamps, write.key)?;
    let now = LocalTime(state.clock_offset.saturating_add_unsigned(at.0));
    let label = clocks::stamped(run, shown_value(write.value), Some(now));
    (*held > now).then(|| Change::Shows(Aspect::Discarded, vec![keyed_cell(run, write.key, label)]))
}

impl Held {
    fn of(state: &ServerState, key: u32) -> Option<Self> {
        Some(Self {
            values: state.values_of(key)?.to_vec(),
            version: by_key(&state.facts.versions, key).copied(),
            timestamp: by_key(&state.facts.timestamps, key).copied(),
        })
    }

    /// Its subscript is the version itself, until [`rank_versions`] has run.
    fn cell(&self, run: &dyn Run, key: u32, colours: &ValueColours) -> Cell {
        let Some(label) = answers::values(&self.values) else {
            return keyed_cell(run, key, say!("nothing").to_owned());
        };
        let label = match self.values[..] {
            [count] if run.names().is_none() && format::counts(run.history()) => count.to_string(),
            _ => label,
        };
        // Siblings have no colour, because that of either would suggest a winner.
        let colour = if let [only] = self.values[..] { colours.of(only) } else { None };
        let order = self.timestamp.filter(|_| !clocks::are_set(run)).map(|time| time.0.max(0).unsigned_abs());
        Cell {
            subscript: self.version.or(order),
            colour: colour.map(|it| VALUE_COLOURS[it]),
            ..keyed_cell(run, key, clocks::stamped(run, label, self.timestamp))
        }
    }
}

fn keyed_cell(run: &dyn Run, key: u32, held: String) -> Cell {
    let is_clear = answers::has_one_key(run) && held.starts_with(char::is_alphabetic);
    let label = if is_clear { held } else { format!("{}={held}", shown_key(key)) };
    Cell { label, ..Cell::default() }
}

/// Numbers the versions of all values from one, because a sequence's clock means nothing. A single version needs no
/// number. Returns whether there are several.
pub(crate) fn rank_versions(sections: &mut [Section]) -> bool {
    let events = sections.iter_mut().flat_map(|section| &mut section.events);
    let cells = Vec::from_iter(events.flat_map(|event| match &mut event.change {
        Change::Shows(Aspect::Values, cells) => &mut cells[..],
        _ => &mut [],
    }));
    let mut versions = Vec::from_iter(cells.iter().filter_map(|cell| cell.subscript));
    tiny_sort::stable::sort(&mut versions);
    versions.dedup();
    for cell in cells {
        let version = cell.subscript.filter(|_| versions.len() > 1);
        cell.subscript = version.map(|version| versions.partition_point(|other| *other <= version) as u64);
    }
    versions.len() > 1
}
