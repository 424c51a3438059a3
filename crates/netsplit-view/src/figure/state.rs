//! What a figure shows at one moment, without any lengths.

use std::collections::BTreeSet;

use netsplit_checkers::history::Row;
use netsplit_scenarios::assessment::{Writes, goes_back, missed_write};
use netsplit_sim::describe::state_facts::{EntryKind, ServerFacts};
use netsplit_sim::describe::{LogCell, Tone, shown_key, shown_value};
use netsplit_sim::history::{OpRow, Operation, Outcome, Value};
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::diagram::answers::{self, has_one_key};
use crate::diagram::servers;
use crate::stage::held_values::ValueColours;
use crate::stage::logs;
use crate::tape::Tape;
use crate::tape::snapshots::ServerState;

/// All that can change.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct State {
    /// The servers, in their order.
    pub cards: Vec<Card>,
    /// The latest result of each client that has sent a request, the latest last.
    pub results: Vec<ClientResult>,
    /// The links between servers that walls cut.
    pub cuts: BTreeSet<Link>,
    /// Who has answered the latest write and the latest read, if they have succeeded. The later one is last.
    pub answered: Vec<Responders>,
}

/// One server.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// Whether it runs.
    pub status: Status,
    /// Whether it believes that it leads.
    pub is_leader: bool,
    /// Whether it stands for election.
    pub is_candidate: bool,
    /// Its term or its ballot, in words.
    pub epoch: Option<String>,
    /// The end of its log.
    pub log: Vec<Entry>,
    /// What it holds under each key. One that is down has what it would restart with.
    pub values: Vec<Tile>,
    /// The same as the writes that have stored them.
    pub writes: Vec<Operation>,
    /// A script's role, and further parts of its state.
    pub details: Vec<String>,
    /// The number of those, with the parts that have no value yet.
    pub fields: usize,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// Its index, from one.
    pub index: u64,
    /// The term or the ballot in which it was made.
    pub epoch: u64,
    /// What it does, if a client has asked for that.
    pub operation: Option<Operation>,
    /// Its look.
    pub tile: Tile,
}

/// A value, or an entry without one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tile {
    /// Its words. They are empty if a replica holds nothing.
    pub label: String,
    /// The number of its value's colour.
    pub colour: Option<usize>,
    /// Whether it may still be undone.
    pub is_open: bool,
}

/// How a client's latest request stands.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientResult {
    /// The client.
    pub client: NodeId,
    /// What it has written or read.
    pub tile: Option<Tile>,
    /// How the request has ended.
    pub ending: Ending,
}

/// How a request ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It has not ended yet.
    Waits,
    /// The write is acknowledged.
    Done,
    /// The write was acknowledged, but is lost or has lost a conflict.
    Lost,
    /// The read has returned what is current.
    Read,
    /// The read has missed an acknowledged write.
    Stale,
    /// The read has returned an older value than an earlier read.
    Older,
    /// The read has returned what no order of the requests explains, in another way.
    Inconsistent,
    /// It has not taken effect, and never will.
    Refused,
    /// Its outcome is unknown.
    NoAnswer,
}

/// The servers whose answers have counted for a request.
#[derive(Clone, Debug, PartialEq)]
pub struct Responders {
    /// Its client.
    pub client: NodeId,
    /// Whether it is a read.
    pub is_read: bool,
    /// Those servers.
    pub servers: BTreeSet<NodeId>,
    /// When its client got the answer.
    pub ended: SimTime,
}

impl State {
    /// A figure opens calmly: that the writes of its scene have succeeded goes without saying.
    pub(super) fn forget_successes(&mut self, keeps_responders: bool) {
        self.results.retain(|result| result.ending != Ending::Done);
        self.answered.retain(|_| keeps_responders);
    }

    pub(super) fn follow_walls(&mut self, run: &dyn Run) {
        let links = run.walls().into_iter().flat_map(|(_, links)| links);
        self.cuts.clear();
        self.cuts.extend(links.filter(|link| !link.from.is_client() && !link.to.is_client()));
    }

    /// Marks the clients whose writes are gone. A later request of the client hides that, unless the loss `is_news`.
    pub(super) fn mark_losses(
        &mut self,
        run: &dyn Run,
        colours: &ValueColours,
        is_news: &dyn Fn(Row) -> bool,
    ) {
        let latest = |client: NodeId| run.history().iter().rposition(|row| row.client == client);
        // A write may have come back.
        for result in self.results.iter_mut().filter(|result| result.ending == Ending::Lost) {
            if let Some(row) = latest(result.client) {
                *result = ClientResult::of(run, &run.history()[row], colours);
            }
        }
        for (row, _) in Writes::of(run).gone() {
            let write = &run.history()[row];
            if is_news(row) || latest(write.client) == Some(row) {
                self.results.retain(|other| other.client != write.client);
                self.results
                    .push(ClientResult { ending: Ending::Lost, ..ClientResult::of(run, write, colours) });
            }
        }
    }
}

impl Responders {
    /// Those of a request that has succeeded.
    pub(super) fn of(run: &dyn Run, row: &OpRow) -> Option<Self> {
        let (coordinator, others) = Tape::of_request(run, row).responders(run, row)?;
        // With fewer replicas than servers, a coordinator may be none of them.
        let is_replica =
            run.replicas().get(&row.operation.key).is_none_or(|held| held.contains_key(&coordinator));
        let mut servers = BTreeSet::new();
        servers.extend(others.into_iter().chain(is_replica.then_some(coordinator)));
        let ended = row.returned.as_ref()?.0.time;
        Some(Self { client: row.client, is_read: row.operation.is_read(), servers, ended })
    }
}

impl Ending {
    pub(super) fn of(run: &dyn Run, row: &OpRow) -> Self {
        match row.returned_by(run.step()).map(|(_, outcome)| outcome) {
            None => Self::Waits,
            Some(Outcome::Info) => Self::NoAnswer,
            Some(Outcome::Fail) => Self::Refused,
            Some(_) if !row.operation.is_read() => Self::Done,
            Some(_) if missed_write(run, row).is_some() => Self::Stale,
            Some(_) if goes_back(run, row) => Self::Older,
            Some(_) => Self::Read,
        }
    }

    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Waits => say!("waits"),
            Self::Done => say!("done"),
            Self::Lost => say!("lost"),
            Self::Read => say!("read"),
            Self::Stale => say!("stale"),
            Self::Older => say!("older"),
            Self::Inconsistent => say!("wrong"),
            Self::Refused => say!("refused"),
            Self::NoAnswer => say!("no answer"),
        }
    }
}

impl Tile {
    pub(super) fn plain(label: String) -> Self {
        Self { label, ..Self::default() }
    }

    pub(super) fn coloured(label: String, value: Value, colours: &ValueColours) -> Self {
        let Value::Number(number) = value else { return Self::plain(label) };
        Self { label, colour: colours.of(number), is_open: false }
    }

    pub(super) fn of_operation(run: &dyn Run, operation: &Operation, colours: &ValueColours) -> Self {
        let label = if has_one_key(run) && !operation.is_read() && !operation.is_delete() {
            shown_value(operation.value)
        } else {
            answers::label(run, operation)
        };
        Self::coloured(label, operation.value, colours)
    }

    /// What a read has returned, or what a write stores.
    pub(super) fn of_request(run: &dyn Run, row: &OpRow, colours: &ValueColours) -> Option<Self> {
        match row.returned_by(run.step()).map(|(_, outcome)| outcome) {
            _ if !row.operation.is_read() => Some(Self::of_operation(run, &row.operation, colours)),
            Some(Outcome::Ok(value)) => Some(Self::coloured(answers::answer(run, row), value, colours)),
            Some(Outcome::Many(all)) => Some(Self::of_values(answers::answer(run, row), &all, colours)),
            None | Some(Outcome::Fail | Outcome::Info) => None,
        }
    }

    fn of_key(run: &dyn Run, key: u32, held: &[i64], colours: &ValueColours) -> Self {
        match answers::values(held) {
            Some(label) if has_one_key(run) => Self::of_values(label, held, colours),
            Some(label) => Self::of_values(format!("{}={label}", shown_key(key)), held, colours),
            None => Self::default(),
        }
    }

    /// Siblings have no colour, because that of either would suggest a winner.
    fn of_values(label: String, values: &[i64], colours: &ValueColours) -> Self {
        if let [only] = *values {
            Self::coloured(label, Value::Number(only), colours)
        } else {
            Self::plain(label)
        }
    }
}

impl ClientResult {
    pub(super) fn of(run: &dyn Run, row: &OpRow, colours: &ValueColours) -> Self {
        let ending = Ending::of(run, row);
        // “Stale nothing” would be a riddle.
        let is_plain =
            ending == Ending::Stale && matches!(row.returned, Some((_, Outcome::Ok(Value::Absent))));
        Self { client: row.client, tile: Tile::of_request(run, row, colours).filter(|_| !is_plain), ending }
    }
}

impl Card {
    pub(super) fn of(run: &dyn Run, state: &ServerState, colours: &ValueColours) -> Self {
        let ServerState { status, ref facts, .. } = *state;
        let has_log = run.facts().sequences().consensus.is_some();
        let cells = state.entries.iter().filter(|_| has_log);
        let details = facts.details.iter().filter(|it| servers::is_script(run) && !it.is_unset);
        let has_role = status != Status::Crashed;
        let keys = run.names().map_or(0, |names| names.keys.len()).max(1) as u32;
        let keys = (0..keys).filter(|_| run.facts().shows_replicas() && !has_log);
        let held = Vec::from_iter(keys.map(|key| (key, state.values_of(key).unwrap_or_default())));
        let writes = |(key, values): &(u32, &[i64])| {
            Vec::from_iter(values.iter().map(|it| Operation::write(*key, *it)))
        };
        // The coordinator of a request leads nobody.
        let leads = run.facts().has_cluster_leader() && run.facts().is_leader(state.role);
        let is_leader = has_role && leads && !facts.has_evident_role;
        // The role may be all of a script's state, as in two-phase commit. Beside other state, a plain one says little.
        let may_show_role = servers::is_script(run) && !run.facts().shows_replicas() && !is_leader;
        let role = run.about().roles.get(usize::from(state.role));
        let role = role.filter(|_| has_role && may_show_role && !facts.has_evident_role);
        let role = role.filter(|role| role.tone != Tone::Plain || details.clone().next().is_none());
        let role = role.map(|role| role.name.to_owned());
        Self {
            status,
            is_leader,
            is_candidate: has_role && has_log && run.facts().is_candidate(state.role),
            epoch: servers::epoch_name(run).zip(facts.epoch).map(|(name, epoch)| format!("{name} {epoch}")),
            log: cells.map(|cell| Entry::of(run, cell, facts, colours)).collect(),
            values: held.iter().map(|(key, values)| Tile::of_key(run, *key, values, colours)).collect(),
            writes: held.iter().flat_map(writes).collect(),
            fields: if servers::is_script(run) {
                facts.details.len() + usize::from(role.is_some())
            } else {
                0
            },
            details: role.into_iter().chain(details.map(|detail| detail.text.clone())).collect(),
        }
    }

    /// An entry is final once any server has committed it.
    pub(super) fn follow_commits(&mut self, run: &dyn Run, now: SimTime) {
        for Entry { index, epoch, operation, tile } in &mut self.log {
            tile.is_open = tile.is_open && !logs::has_committed(run, *index, *epoch, *operation, now);
        }
    }

    /// Whether it shows a write, as a value or in its log.
    pub(super) fn has(&self, write: &Operation) -> bool {
        self.writes.contains(write) || self.log.iter().any(|entry| entry.operation == Some(*write))
    }

    /// What a card says besides its name.
    pub(super) fn condition(&self) -> Option<&'static str> {
        match self.status {
            Status::Crashed => Some(say!("down")),
            Status::Paused => Some(say!("paused")),
            Status::Up if self.is_leader => Some(say!("leads")),
            Status::Up => self.is_candidate.then(|| say!("stands")),
        }
    }

    /// All of it in words.
    pub(super) fn description(&self) -> String {
        let entries = self.log.iter().map(|entry| match entry.tile.is_open {
            true => say!("{entry} (not committed)", entry = entry.tile.label),
            false => entry.tile.label.clone(),
        });
        let values = self.values.iter().map(|tile| tile.label.clone()).filter(|label| !label.is_empty());
        let mut parts =
            Vec::from_iter(self.condition().map(str::to_owned).into_iter().chain(self.epoch.clone()));
        let earlier = self.log.first().map(|first| first.index - 1).filter(|count| *count > 0);
        parts.extend(earlier.map(|count| format!("+{count}")));
        parts.extend(entries.chain(values).chain(self.details.iter().cloned()));
        if parts.is_empty() { say!("empty").to_owned() } else { parts.join(", ") }
    }
}

impl Entry {
    fn of(run: &dyn Run, cell: &LogCell, facts: &ServerFacts, colours: &ValueColours) -> Self {
        let operation = facts.operations.iter().find(|(index, _)| *index == cell.index).map(|(_, it)| *it);
        let tile = match operation {
            _ if logs::is_typed(run, cell, facts) => Tile {
                colour: Some(cell.epoch as usize % super::paint::VALUE_COLOURS.len()),
                ..Tile::plain(cell.epoch.to_string())
            },
            Some(operation) => Tile::of_operation(run, &operation, colours),
            None if facts.entries.contains(&(cell.index, EntryKind::NoOp)) => {
                Tile::plain(say!("no-op").to_owned())
            }
            None => Tile::plain(cell.label.clone()),
        };
        Self {
            index: cell.index,
            epoch: cell.epoch,
            operation,
            tile: Tile { is_open: !cell.settled, ..tile },
        }
    }
}
