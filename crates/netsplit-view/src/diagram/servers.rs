//! The boxes on the servers' lanes. Each comes from comparing a server with what its lane has shown so far.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::sequence_facts::Clocks;
use netsplit_sim::describe::state_facts::{EntryKind, LaneMarks, ServerFacts, StateDetail};
use netsplit_sim::describe::{LogCell, NodeView, Window, shown_key, shown_value};
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::answers;
use super::story::{Aspect, Cell, Change, Section};
use super::{clocks, marks};
use crate::format;
use crate::stage::held_values::ValueColours;
use crate::stage::logs;

/// A box has so many entries of a log. One more fits in the place of the cell that stands for the others.
const LAST_ENTRIES: u64 = 3;
/// The classes that give a cell the colours of held values on the stage.
const VALUE_COLOURS: [&str; 4] = ["epoch-b", "epoch-a", "epoch-c", "epoch-d"];

/// How much of a log a box shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    End,
    WholeLog,
}

/// What a replica holds under one key.
#[derive(PartialEq)]
struct Held {
    key: u32,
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
    values: Vec<Held>,
    details: Vec<StateDetail>,
    marks: LaneMarks,
    /// Whether it has restarted since its values were last shown. Then one that is gone was lost, and not deleted.
    has_restarted: bool,
}

impl Shown {
    pub(crate) fn at_start(run: &dyn Run, server: NodeId) -> Self {
        let view = run.node(server);
        // A script may begin with a leader, which a reader must be told.
        let role = if is_script(run) && run.facts().is_leader(view.role) { u16::MAX } else { view.role };
        Self { role, details: run.state_facts().server(server, &view).details, ..Self::default() }
    }

    /// A lane that begins in the middle of a run. Its first boxes have its log, its values and a role that matters.
    pub(crate) fn before_excerpt(run: &dyn Run, server: NodeId) -> Self {
        let mut shown = Self::at_start(run, server);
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
    pub(crate) fn restart(&mut self, run: &dyn Run, server: NodeId) {
        if !is_script(run) {
            self.role = run.node(server).role;
        }
        self.has_restarted = true;
    }

    /// The boxes and the marks for what has changed at a server that is not down.
    pub(crate) fn update(
        &mut self,
        run: &dyn Run,
        server: NodeId,
        colours: &ValueColours,
        detail: Detail,
    ) -> Vec<Change> {
        let window = if detail == Detail::WholeLog {
            Window::ALL
        } else {
            Window { first: None, width: LAST_ENTRIES + 1 }
        };
        let view = run.node_in(server, window);
        let facts = run.state_facts().server(server, &view);
        let mut boxes = if is_script(run) {
            vec![self.role(run, &view, &facts), self.values(run, server, &facts, colours)]
        } else if run.facts().shows_replicas() {
            // The roles of a store only say who coordinates, which its arrows show.
            vec![self.values(run, server, &facts, colours)]
        } else {
            vec![self.role(run, &view, &facts), self.log(run, &view, &facts, detail)]
        };
        boxes.push(self.details(facts.details));
        let [before, after] = marks::changes(&self.marks, &facts.marks);
        self.marks = facts.marks;
        before.into_iter().chain(boxes.into_iter().flatten()).chain(after).collect()
    }

    fn details(&mut self, now: Vec<StateDetail>) -> Option<Change> {
        let new = now.iter().filter(|detail| !self.details.contains(detail));
        let cells = Vec::from_iter(new.map(|detail| Cell { label: detail.text.clone(), ..Cell::default() }));
        self.details = now;
        (!cells.is_empty()).then_some(Change::Shows(Aspect::Details, cells))
    }

    fn role(&mut self, run: &dyn Run, view: &NodeView, facts: &ServerFacts) -> Option<Change> {
        let is_candidate = run.facts().is_candidate(view.role) && !is_script(run);
        let has_authority = is_candidate || run.facts().is_leader(view.role);
        let has_changed = view.role != self.role || has_authority && facts.epoch != self.epoch;
        (self.role, self.epoch) = (view.role, facts.epoch);
        if !has_changed {
            return None;
        }
        let role = run.about().roles[usize::from(view.role)].name;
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

    fn log(&mut self, run: &dyn Run, view: &NodeView, facts: &ServerFacts, detail: Detail) -> Option<Change> {
        let log = view.logs().next()?;
        let has_changed = !is_same_end(&self.entries, &log.entries);
        let has_committed = log.settled > self.settled;
        self.entries.clone_from(&log.entries);
        self.settled = log.settled;
        if has_changed {
            return Some(Change::Shows(Aspect::Log, log_cells(run, &log.entries, facts, detail)));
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

    fn values(
        &mut self,
        run: &dyn Run,
        server: NodeId,
        facts: &ServerFacts,
        colours: &ValueColours,
    ) -> Option<Change> {
        let mut now = Held::all(run, server, facts);
        now.retain(|held| !held.values.is_empty());
        let before = std::mem::replace(&mut self.values, now);
        let is_gone = |old: &&Held| by_key(&self.values, old.key, |it| it.key).is_none();
        let fate =
            if self.has_restarted || !run.facts().has_deletes() { say!("nothing") } else { say!("deleted") };
        let gone = before.iter().filter(is_gone).map(|old| keyed_cell(run, old.key, fate.to_owned()));
        let is_new = |held: &&Held| by_key(&before, held.key, |it| it.key) != Some(held);
        let new = self.values.iter().filter(is_new).map(|held| held.cell(run, colours));
        let cells = Vec::from_iter(gone.chain(new));
        self.has_restarted = false;
        (!cells.is_empty()).then_some(Change::Shows(Aspect::Values, cells))
    }
}

/// Finds an item in a list that is sorted by key. A scan would make a diagram with many keys cubic.
fn by_key<T>(items: &[T], key: u32, key_of: fn(&T) -> u32) -> Option<&T> {
    items.get(items.binary_search_by_key(&key, key_of).ok()?)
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

fn log_cells(run: &dyn Run, entries: &[LogCell], facts: &ServerFacts, detail: Detail) -> Vec<Cell> {
    let plain = |label| Cell { label, ..Cell::default() };
    let Some(last) = entries.last() else { return vec![plain(say!("empty").to_owned())] };
    let is_short = detail == Detail::WholeLog || last.index <= LAST_ENTRIES + 1;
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
pub(crate) fn own_value(run: &dyn Run, server: NodeId, key: u32, colours: &ValueColours) -> Option<Change> {
    let facts = run.state_facts().server(server, &run.node(server));
    let held = Held::all(run, server, &facts).into_iter().find(|held| held.key == key)?;
    Some(Change::Shows(Aspect::Values, vec![held.cell(run, colours)]))
}

/// The box of what a server holds under a key, also if that is nothing.
pub(crate) fn value(run: &dyn Run, server: NodeId, key: u32, colours: &ValueColours) -> Change {
    let nothing = || Change::Shows(Aspect::Values, vec![keyed_cell(run, key, say!("nothing").to_owned())]);
    own_value(run, server, key, colours).unwrap_or_else(nothing)
}

/// The box of a write that a server stamps and at once discards, because it holds a later timestamp. No message may
/// ever carry that write.
pub(crate) fn outdated_write(run: &dyn Run, server: NodeId, write: &Operation) -> Option<Change> {
    if run.facts().sequences().clocks != Clocks::OfServers || !clocks::are_set(run) {
        return None;
    }
    let facts = run.state_facts().server(server, &run.node(server));
    let (_, held) = by_key(&facts.timestamps, write.key, |it| it.0)?;
    let (now, _) = run.clock(server);
    let label = clocks::stamped(run, shown_value(write.value), Some(now));
    (*held > now).then(|| Change::Shows(Aspect::Discarded, vec![keyed_cell(run, write.key, label)]))
}

impl Held {
    fn all(run: &dyn Run, server: NodeId, facts: &ServerFacts) -> Vec<Self> {
        let version = |key| by_key(&facts.versions, key, |it| it.0).map(|(_, version)| *version);
        let timestamp = |key| by_key(&facts.timestamps, key, |it| it.0).map(|(_, time)| *time);
        let replicas = run.replicas().into_iter();
        replicas
            .filter_map(|(key, mut held)| {
                Some(Self {
                    key,
                    values: held.remove(&server)?,
                    version: version(key),
                    timestamp: timestamp(key),
                })
            })
            .collect()
    }

    /// Its subscript is the version itself, until [`rank_versions`] has run.
    fn cell(&self, run: &dyn Run, colours: &ValueColours) -> Cell {
        let Some(label) = answers::values(&self.values) else {
            return keyed_cell(run, self.key, say!("nothing").to_owned());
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
            ..keyed_cell(run, self.key, clocks::stamped(run, label, self.timestamp))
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
