//! What the servers hold at one moment: a row for each, and a column for each index of the logs or each key.

use std::collections::BTreeMap;

use netsplit_scenarios::assessment::stored;
use netsplit_sim::describe::{Replicas, Window, shown_key};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use crate::diagram::answers;
use crate::sequence::ReplayError;
use crate::stage::held_values::{HeldValues, ValueColours};
use crate::stage::logs::{self, Authority, Entry, Logs};

/// Longer logs show only where they first differ, and their end.
const MOST_ENTRIES: usize = 32;

#[derive(Clone, PartialEq)]
pub(super) struct Table {
    /// The protocol's word for an epoch, once a server has one.
    pub(super) epoch_name: Option<String>,
    pub(super) columns: Vec<String>,
    pub(super) rows: Vec<Row>,
}

#[derive(Clone, PartialEq)]
pub(super) struct Row {
    pub(super) name: String,
    /// Its state and its role, the most important first.
    pub(super) signs: Vec<Sign>,
    pub(super) epoch: u64,
    pub(super) cells: Vec<Option<Cell>>,
    /// Whether all servers above it are cut off from it and from all below.
    pub(super) is_below_wall: bool,
}

#[derive(Clone, PartialEq)]
pub(super) struct Cell {
    pub(super) label: String,
    /// Only an entry of a log has one. It is 0 if the entry gets no subscript.
    pub(super) epoch: Option<u64>,
    /// Selects the colour: by epoch, or else by value.
    pub(super) hue: u64,
    pub(super) is_committed: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Sign {
    Leader,
    OldLeader,
    Candidate,
    Crashed,
    Paused,
}

impl Sign {
    pub(super) const ALL: [Self; 5] =
        [Self::Leader, Self::OldLeader, Self::Candidate, Self::Crashed, Self::Paused];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Leader => say!("leader"),
            Self::OldLeader => say!("deposed leader"),
            Self::Candidate => say!("candidate"),
            Self::Crashed => say!("crashed"),
            Self::Paused => say!("paused"),
        }
    }
}

impl Table {
    pub(super) fn of(run: &dyn Run) -> Result<Self, ReplayError> {
        Ok(match run.facts().log() {
            Some(_) => Self::of_logs(run),
            None => Self::of_replicas(run, &stored(run)?),
        })
    }

    fn of_logs(run: &dyn Run) -> Self {
        let logs = Logs::latest(run, MOST_ENTRIES);
        let used = logs.columns.iter().take_while(|index| **index <= Some(logs.last));
        let columns = Vec::from_iter(used.map(|index| index.map_or("…".to_owned(), |it| format!("#{it}"))));
        let row = |of: &logs::Row| {
            let cell = |entry: &Option<Entry>| Some(Cell::of_entry(run, of.node, entry.as_ref()?));
            let mut row = Row::new(run, of.node, of.entries.iter().take(columns.len()).map(cell).collect());
            row.signs.extend(match of.authority {
                Authority::None => is_candidate(run, of.node).then_some(Sign::Candidate),
                Authority::Leader => Some(Sign::Leader),
                Authority::OldLeader => Some(Sign::OldLeader),
            });
            Row { epoch: of.epoch.unwrap_or_default(), ..row }
        };
        let has_epochs = logs.rows.iter().any(|row| row.epoch > Some(0));
        let epoch_name = run.facts().sequences().consensus.filter(|_| has_epochs).map(|facts| {
            say!("{epoch, select, ballot {ballot} term {term} other {{epoch}}}", epoch = facts.epoch)
        });
        Self { epoch_name, rows: logs.rows.iter().map(row).collect(), columns }
    }

    fn of_replicas(run: &dyn Run, replicas: &Replicas) -> Self {
        let (colours, own) = (HeldValues::of(run), ValueColours::of_run(run));
        let cell = |held: &BTreeMap<NodeId, Vec<i64>>, server| {
            let values = held.get(&server)?;
            // The stage colours only the replicas that are running.
            let mut alike = held.iter().filter(|(_, other)| *other == values);
            let colour = alike.find_map(|(id, _)| colours.colour(*id)).or_else(|| own.of(*values.last()?));
            Cell::of_values(values, colour)
        };
        let row = |server| Row::new(run, server, replicas.values().map(|held| cell(held, server)).collect());
        let columns = replicas.keys().map(|key| shown_key(*key).to_string()).collect();
        Self { epoch_name: None, columns, rows: run.topology().servers().map(row).collect() }
    }

    /// A sentence for each row.
    pub(super) fn sentences(&self) -> impl Iterator<Item = String> {
        self.rows.iter().map(|row| {
            let mut who = vec![row.name.clone()];
            who.extend(row.signs.iter().map(|sign| sign.name().to_owned()));
            who.extend(self.epoch_name.iter().map(|name| format!("{name} {}", row.epoch)));
            let cells = self.columns.iter().zip(&row.cells);
            let held = Vec::from_iter(cells.filter_map(|(at, cell)| Some(self.spoken(at, cell.as_ref()?))));
            let held = if held.is_empty() { say!("nothing").to_owned() } else { held.join("; ") };
            format!("{}: {held}.", who.join(", "))
        })
    }

    fn spoken(&self, column: &str, cell: &Cell) -> String {
        let Some(epoch) = cell.epoch else { return format!("{column}={}", cell.label) };
        let entry = say!("{label} as entry {column}", label = cell.label, column);
        match self.epoch_name.as_ref().filter(|_| epoch > 0) {
            Some(name) => format!("{entry} ({name} {epoch}, {})", cell.state()),
            None => format!("{entry} ({})", cell.state()),
        }
    }
}

impl Row {
    fn new(run: &dyn Run, server: NodeId, cells: Vec<Option<Cell>>) -> Self {
        let signs = match run.status(server) {
            Status::Up => Vec::new(),
            Status::Crashed => vec![Sign::Crashed],
            Status::Paused => vec![Sign::Paused],
        };
        let (above, below): (Vec<_>, Vec<_>) = run.topology().servers().partition(|id| *id < server);
        let is_cut = |one, other| run.is_cut(Link::new(one, other)) && run.is_cut(Link::new(other, one));
        let is_divided = above.iter().all(|one| below.iter().all(|other| is_cut(*one, *other)));
        let is_below_wall = is_divided && !above.is_empty();
        Self { name: run.name_of(server), signs, epoch: 0, cells, is_below_wall }
    }
}

impl Cell {
    fn of_entry(run: &dyn Run, server: NodeId, entry: &Entry) -> Self {
        if entry.is_typed {
            let label = entry.epoch.to_string();
            return Self { label, epoch: Some(0), hue: entry.epoch, is_committed: entry.cell.settled };
        }
        let view = run.node_in(server, Window { first: Some(entry.cell.index), width: 1 });
        let operation = run.state_facts().server(server, &view).operations.pop().map(|(_, it)| it);
        let label = operation.map_or_else(|| entry.cell.label.clone(), |it| answers::label(run, &it));
        Self { label, epoch: Some(entry.epoch), hue: entry.epoch, is_committed: entry.cell.settled }
    }

    fn of_values(values: &[i64], colour: Option<usize>) -> Option<Self> {
        // The hues that stage.css gives to held values.
        let hue = colour.map_or(0, |colour| [2, 1, 3, 4][colour]);
        Some(Self { label: answers::values(values)?, epoch: None, hue, is_committed: false })
    }

    pub(super) fn state(&self) -> &'static str {
        if self.is_committed { say!("committed") } else { say!("not committed") }
    }
}

fn is_candidate(run: &dyn Run, server: NodeId) -> bool {
    run.status(server) != Status::Crashed
        && run.roles(server).last().is_some_and(|(_, role)| run.facts().is_candidate(*role))
}
