//! The logs of all servers, aligned by index. The stage and the panel *Log / store* both show these rows.

mod columns;
pub mod room;
mod servers;

use netsplit_sim::describe::state_facts::{EntryKind, ServerFacts};
use netsplit_sim::describe::{LogCell, LogKind, LogPanel, NodeView, Panel, Tone, Window};
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;

use super::node_picture::{self, CellPicture, RolePicture};

/// So few columns cannot show both where the logs differ and where they end.
pub(crate) const MOST_WITHOUT_GAP: usize = 4;

/// The classes of the colours that epochs have in turn.
const COLOURS: [&str; 5] = ["epoch-e", "epoch-a", "epoch-b", "epoch-c", "epoch-d"];

/// The colours of those classes.
const TONES: [Tone; 5] = [Tone::Plain, Tone::Lead, Tone::Contend, Tone::Assent, Tone::Client];

/// The colour of the last entry that a message carries, as its sender has it.
pub(in crate::stage) fn tone_of_entry(run: &dyn Run, message: MessageId) -> Option<Tone> {
    let first = Some(run.state_facts().last_entry_in(message)?);
    let view = run.node_in(message.link.from, Window { first, width: 1 });
    Some(TONES[(log_in(&view)?.entries.first()?.epoch % TONES.len() as u64) as usize])
}

/// The class of an epoch's colour. Epoch 0 is before any election, and has none.
pub fn colour(epoch: u64) -> Option<&'static str> {
    (epoch > 0).then(|| COLOURS[(epoch % COLOURS.len() as u64) as usize])
}

/// Some indexes of all logs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Logs {
    /// The highest index that any server has.
    pub last: u64,
    /// The indexes in order. `None` stands for several that are left out.
    pub columns: Vec<Option<u64>>,
    /// A row for each server that has a log.
    pub rows: Vec<Row>,
    /// The first column in which two servers have different entries.
    pub conflict: Option<usize>,
}

/// One server's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The server.
    pub node: NodeId,
    /// What it is called.
    pub name: String,
    /// Its role.
    pub role: RolePicture,
    /// `term 3`.
    pub badge: String,
    /// Whether it is running.
    pub status: Status,
    /// Its current epoch.
    pub epoch: Option<u64>,
    /// Whether it leads.
    pub authority: Authority,
    /// By column.
    pub entries: Vec<Option<Entry>>,
}

/// Whether a server leads, as an observer of all servers knows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Authority {
    /// It has no leading role.
    #[default]
    None,
    /// It has one, and nobody has led in a later round.
    Leader,
    /// It still has one, but somebody has led in a later round.
    OldLeader,
}

/// One entry of one log.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Its words and its state.
    pub cell: CellPicture,
    /// The epoch that it is from.
    pub epoch: u64,
    /// What it is, unless it is a write.
    pub kind: Option<EntryKind>,
    /// The client's operation in it.
    pub operation: Option<Operation>,
    /// Whether it will be discarded, because another entry is final in its place. Its server need not know that.
    pub is_doomed: bool,
    /// Whether it is in one of a sequence's typed logs, so that its label is its epoch.
    pub is_typed: bool,
}

impl Entry {
    pub(crate) fn new(cell: &LogCell, facts: &ServerFacts) -> Self {
        let kind = facts.entries.iter().find(|(index, _)| *index == cell.index).map(|(_, kind)| kind.clone());
        let operation = facts.operations.iter().find(|(index, _)| *index == cell.index).map(|(_, it)| *it);
        let epoch = cell.epoch;
        Self { cell: node_picture::cell(cell), epoch, kind, operation, is_doomed: false, is_typed: false }
    }

    /// A snapshot has kept only the epoch of its last entry.
    fn differs_from(&self, other: &Self, kind: LogKind) -> bool {
        let is_snapshot = |entry: &Self| entry.kind == Some(EntryKind::Snapshot);
        kind == LogKind::Matching && self.epoch != other.epoch
            || self.cell.label != other.cell.label && !is_snapshot(self) && !is_snapshot(other)
    }
}

/// A server with the end of its log.
struct End {
    row: Row,
    round: Option<u64>,
    /// The index of its last entry, and that entry.
    last: u64,
    entry: Option<Entry>,
}

impl Logs {
    /// The latest `width` indexes. If the logs differ before those, the columns show that place too.
    pub(crate) fn latest(run: &dyn Run, width: usize) -> Self {
        let ends = ends(run);
        let columns = columns::latest(run, &ends, width as u64);
        Self::read(run, ends, columns)
    }

    /// At most `width` indexes from `first` on, or else the last ones.
    pub fn window(run: &dyn Run, first: Option<u64>, width: impl Fn(u64) -> u64) -> Self {
        let ends = ends(run);
        let last = ends.iter().map(|end| end.last).max().unwrap_or(0);
        let window = Window { first: first.map(|first| first.min(last)), width: width(last).max(1) };
        Self::read(run, ends, window.indices(last).map(Some).collect())
    }

    fn read(run: &dyn Run, ends: Vec<End>, columns: Vec<Option<u64>>) -> Self {
        let last = ends.iter().map(|end| end.last).max().unwrap_or(0);
        let row = |End { row, .. }| {
            let mut entries = Vec::new();
            for stretch in columns.split(Option::is_none) {
                let window =
                    Window { first: stretch.first().copied().flatten(), width: stretch.len().max(1) as u64 };
                entries.extend(entries_in(run, row.node, window));
            }
            let at = |index: &Option<u64>| entries.iter().find(|it| Some(it.cell.index) == *index).cloned();
            Row { entries: columns.iter().map(at).collect(), ..row }
        };
        let rows = ends.into_iter().map(row).collect();
        let mut logs = Self { last, columns, rows, conflict: None };
        logs.compare(kind(run));
        logs.foretelling(run.violations().is_empty())
    }

    /// The same, with no entry crossed out unless `may`. A final entry is certain to stay only while the protocol's
    /// rules hold, which a flaw or a violation ends.
    pub fn foretelling(mut self, may: bool) -> Self {
        self.rows
            .iter_mut()
            .flat_map(|row| row.entries.iter_mut().flatten())
            .for_each(|entry| entry.is_doomed &= may);
        self
    }

    /// Finds the first conflict, and the entries that will be discarded.
    fn compare(&mut self, kind: LogKind) {
        let mut has_lost = vec![false; self.rows.len()];
        for column in 0..self.columns.len() {
            let all = Vec::from_iter(self.rows.iter().filter_map(|row| row.entries[column].clone()));
            for (row, has_lost) in self.rows.iter_mut().zip(&mut has_lost) {
                let Some(entry) = &mut row.entries[column] else { continue };
                // A crash makes a server forget what is committed, but undoes nothing.
                let is_final = |other: &Entry| other.cell.settled && !entry.differs_from(other, kind);
                entry.cell.settled |= row.status == Status::Crashed && all.iter().any(is_final);
                let rivals = Vec::from_iter(all.iter().filter(|other| entry.differs_from(other, kind)));
                self.conflict = self.conflict.or((!rivals.is_empty()).then_some(column));
                // Two final entries that differ are a violation, and neither gives way.
                entry.is_doomed =
                    !entry.cell.settled && (*has_lost || rivals.iter().any(|it| it.cell.settled));
                *has_lost |= entry.is_doomed && kind == LogKind::Matching;
            }
        }
    }

    /// The first column in which only crashed servers have an entry, while some other server runs.
    pub(crate) fn stranded(&self) -> Option<usize> {
        let (down, up): (Vec<&Row>, Vec<&Row>) =
            self.rows.iter().partition(|row| row.status == Status::Crashed);
        let has = |rows: &[&Row], column: usize| rows.iter().any(|row| row.entries[column].is_some());
        // A log that goes on later has this entry in its snapshot.
        let is_missing = |column: usize| (column..self.columns.len()).all(|later| !has(&up, later));
        let reaches_end = self.columns.last().copied().flatten() >= Some(self.last);
        (0..self.columns.len())
            .find(|&column| reaches_end && !up.is_empty() && has(&down, column) && is_missing(column))
    }

    /// The entries of all rows.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.rows.iter().flat_map(|row| row.entries.iter().flatten())
    }
}

/// A protocol that does not say gets the weaker rule.
fn kind(run: &dyn Run) -> LogKind {
    run.facts().log().unwrap_or(LogKind::Slots)
}

fn log_in(view: &NodeView) -> Option<&LogPanel> {
    view.panels.iter().find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

fn entries_in(run: &dyn Run, id: NodeId, window: Window) -> Vec<Entry> {
    let view = run.node_in(id, window);
    let facts = run.state_facts().server(id, &view);
    let entry = |cell: &LogCell| {
        let mut entry = Entry::new(cell, &facts);
        entry.cell.settled |= is_committed_in_sequence(run, cell, &facts);
        if is_typed(run, cell, &facts) {
            entry.is_typed = true;
            entry.cell.label = cell.epoch.to_string();
            entry.cell.epoch = String::new();
        }
        entry
    };
    log_in(&view).into_iter().flat_map(|log| &log.entries).map(entry).collect()
}

/// Whether an entry is one of a sequence's typed logs. Their author has given only its epoch, which stands in for its value.
pub(crate) fn is_typed(run: &dyn Run, cell: &LogCell, facts: &ServerFacts) -> bool {
    let Some(reached) = run.extension().sequence.as_ref().and_then(|it| it.logs_reached) else {
        return false;
    };
    let mut typed = run.history().iter().take_while(|row| row.invoked.time <= reached);
    let own = facts.operations.iter().find(|(index, _)| *index == cell.index).map(|(_, operation)| operation);
    own.is_some_and(|own| {
        own.value == Value::Number(cell.epoch as i64) && typed.any(|row| row.operation == *own)
    })
}

fn is_committed_in_sequence(run: &dyn Run, cell: &LogCell, facts: &ServerFacts) -> bool {
    let operation = facts.operations.iter().find(|(index, _)| *index == cell.index).map(|(_, it)| *it);
    has_committed(run, cell.index, cell.epoch, operation, run.now())
}

/// A sequence calls an entry committed once any server has counted it so, and its pictures show the same.
pub(crate) fn has_committed(
    run: &dyn Run,
    index: u64,
    epoch: u64,
    operation: Option<Operation>,
    by: SimTime,
) -> bool {
    let Some(sequence) = &run.extension().sequence else { return false };
    let mut commits = sequence.commits.iter().flatten().filter(|it| it.index == index && it.at <= by);
    // A slot can have the same value under several ballots.
    commits.any(|it| it.operation == operation && (it.epoch == epoch || kind(run) == LogKind::Slots))
}

fn ends(run: &dyn Run) -> Vec<End> {
    let end = |node: NodeId| {
        let view = run.node_in(node, Window { first: None, width: 1 });
        let (log, facts, status) = (log_in(&view)?, run.state_facts().server(node, &view), run.status(node));
        let leads = status != Status::Crashed && run.facts().is_leader(view.role);
        let row = Row {
            node,
            name: run.name_of(node),
            role: node_picture::role(run, &view),
            badge: view.badge.clone(),
            status,
            epoch: facts.epoch,
            authority: if leads { Authority::Leader } else { Authority::None },
            entries: Vec::new(),
        };
        let entry = log.entries.last().map(|cell| Entry::new(cell, &facts));
        Some(End { row, round: facts.round.filter(|_| facts.epoch.is_some()), last: log.last, entry })
    };
    let mut ends = Vec::from_iter(run.topology().servers().filter_map(end));
    // A higher round alone proves nothing, since a candidate that is cut off raises its own for ever.
    let latest_leader =
        ends.iter().filter(|end| end.row.authority == Authority::Leader).map(|end| end.round).max();
    let latest_entry = ends.iter().filter_map(|end| Some(end.entry.as_ref()?.epoch)).max();
    for End { row, round, .. } in ends.iter_mut().filter(|end| end.row.authority == Authority::Leader) {
        if Some(*round) < latest_leader || row.epoch.is_some() && row.epoch < latest_entry {
            row.authority = Authority::OldLeader;
        }
    }
    ends
}

#[cfg(test)]
mod tests;
