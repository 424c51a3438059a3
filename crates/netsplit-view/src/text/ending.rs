//! What the removal of the last wall has done: who steps down, and which writes are gone.

use netsplit_scenarios::assessment::{Copies, Coverage, WriteFate, Writes};
use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format;
use crate::stage::logs::{Authority, Entry, Logs};

/// So many indexes of the logs are watched after a heal. Half of them lie before the end of the longest log.
const WATCHED: u64 = 64;
/// More entries than this are counted, not named.
const MOST_NAMED: usize = 6;

/// The end of a wall's story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    /// Up to three short sentences.
    pub text: String,
    /// The step that invoked the write that is gone: in a log, the first that is discarded, once no log has its entry.
    pub discarded: Option<Step>,
}

/// Watches a run from a heal on. The servers show what it does only for a moment, and then keep no trace of it.
#[derive(Default)]
pub struct Heal {
    /// What the replicas of a store have agreed on.
    agreement: Option<Ending>,
    leadership: Option<Leadership>,
}

/// The leader with the oldest epoch at the time of the heal.
struct Leadership {
    leader: NodeId,
    epoch: Option<u64>,
    first_index: u64,
    /// The writes that it has appended, in the order of its log.
    entries: Vec<Entry>,
}

impl Heal {
    /// The ending so far. Call it whenever the run has advanced.
    pub fn ending(&mut self, run: &dyn Run) -> Option<Ending> {
        if run.applied() == 0 || !run.walls().is_empty() {
            return None;
        }
        if run.facts().log().is_some() {
            self.leadership = self.leadership.take().or_else(|| Leadership::of(run));
            return self.leadership.as_mut()?.ending(run);
        }
        self.agreement = self.agreement.take().or_else(|| reconciliation(run));
        self.agreement.clone()
    }
}

impl Leadership {
    fn of(run: &dyn Run) -> Option<Self> {
        let logs = is_healed(run).then(|| Logs::latest(run, 1))?;
        let leaders = logs.rows.iter().filter(|row| row.authority != Authority::None);
        let row = leaders.min_by_key(|row| row.epoch)?;
        let first_index = logs.last.saturating_sub(WATCHED / 2).max(1);
        Some(Self { leader: row.node, epoch: row.epoch, first_index, entries: Vec::new() })
    }

    fn ending(&mut self, run: &dyn Run) -> Option<Ending> {
        let logs = Logs::window(run, Some(self.first_index), |_| WATCHED);
        let row = logs.rows.iter().find(|row| row.node == self.leader)?;
        let known = self.entries.last().map_or(0, |entry| entry.cell.index);
        let is_new = |entry: &&Entry| Some(entry.epoch) == self.epoch && entry.cell.index > known;
        self.entries.extend(row.entries.iter().flatten().filter(is_new).cloned());

        // Once another entry is committed in the place of one, those after it cannot be committed either.
        let is_replaced = |own: &Entry| {
            logs.entries()
                .any(|it| it.cell.settled && it.cell.index == own.cell.index && it.epoch != own.epoch)
        };
        let gone = self.entries.iter().skip_while(|own| !is_replaced(own));
        let gone = Vec::from_iter(gone.filter(|entry| entry.operation.is_some()));
        let has_stepped_down = row.authority == Authority::None || row.epoch != self.epoch;
        let is_erased = |own: &Entry| {
            let copies = own.operation.map(|write| Copies::of_entry(write, own.cell.index, own.epoch));
            copies.is_some_and(|mut it| it.is_missing_at(run, self.leader))
        };
        let gone = if gone.first().is_some_and(|first| is_erased(first)) { gone } else { Vec::new() };
        let sentences = [
            has_stepped_down.then(|| say!("{leader} steps down.", leader = row.name)),
            discarding(&gone),
            gone.iter().find_map(|entry| retry(run, &logs, entry)),
        ];
        let text = Vec::from_iter(sentences.into_iter().flatten()).join(" ");
        let discarded = gone.first().and_then(|entry| request(run, entry));
        (!text.is_empty()).then(|| Ending { text, discarded: discarded.map(|row| row.invoked.step) })
    }
}

fn request<'run>(run: &'run dyn Run, entry: &Entry) -> Option<&'run OpRow> {
    run.history().iter().rfind(|row| Some(row.operation) == entry.operation)
}

fn discarding(gone: &[&Entry]) -> Option<String> {
    let count = gone.len();
    let names = format::joined(&Vec::from_iter(gone.iter().map(|entry| entry.cell.label.clone())));
    Some(match count {
        0 => return None,
        1 => say!("The entry {names} was never committed, and is discarded.", names),
        2..=MOST_NAMED => say!("The entries {names} were never committed, and are discarded.", names),
        _ => say!("{count} entries were never committed, and are discarded.", count),
    })
}

/// Why the value of a discarded entry is in the logs again.
fn retry(run: &dyn Run, logs: &Logs, gone: &Entry) -> Option<String> {
    logs.entries().find(|entry| entry.operation == gone.operation && entry.epoch != gone.epoch)?;
    Some(say!("{client} has sent {name} again.", client = request(run, gone)?.client, name = gone.cell.label))
}

/// Whether there have been faults, all of them walls, and none stands any more.
pub fn is_healed(run: &dyn Run) -> bool {
    let faults = fault::so_far(run);
    !faults.is_empty() && faults.iter().all(|it| matches!(it.kind, FaultKind::Wall(_)) && it.end.is_some())
}

/// Which value has won and which write is lost, from when the replicas agree after the last wall until the next write.
fn reconciliation(run: &dyn Run) -> Option<Ending> {
    let walls = fault::so_far(run).into_iter().filter(|fault| matches!(fault.kind, FaultKind::Wall(_)));
    let wall = walls.max_by_key(|wall| wall.end.map_or(usize::MAX, |end| end.entry))?;
    let writes = || run.history().iter().rev().filter(|row| row.operation.function == Function::Write);
    if writes().next()?.invoked.time > wall.end?.at {
        return None;
    }
    let replicas = Some(run.replicas()).filter(|keys| keys.len() == 1)?.pop_first()?.1;
    let held = replicas.values().next().filter(|first| replicas.values().all(|other| other == *first))?;
    let shown = format::notation(writes().map(|row| row.operation.value));
    let values = Vec::from_iter(held.iter().map(|number| shown(Value::Number(*number))));
    let plain = |text| Some(Ending { text, discarded: None });
    if values.len() > 1 {
        return plain(say!(
            "The replicas agree again: {values} were written concurrently, so they keep each.",
            values = format::joined(&values)
        ));
    }
    let value = values.first()?;
    let rows = Coverage::of(run).rows;
    let gone = Writes::of(run).gone().filter(|(row, _)| rows[*row].invoked.time >= wall.start.at).last();
    if let Some((row, fate)) = gone {
        let (client, lost) = (rows[row].client, shown(rows[row].operation.value));
        let text = match fate {
            WriteFate::LostConflict(_) => say!(
                "The replicas agree again: {client}'s write of {lost} has lost a conflict, and {value} has won.",
                value,
                client,
                lost
            ),
            _ => say!(
                "The replicas agree again: {value} has won, and {client}'s write of {lost} is lost.",
                value,
                client,
                lost
            ),
        };
        return Some(Ending { text, discarded: Some(rows[row].invoked.step) });
    }
    let winner = writes().find(|row| row.operation.value == Value::Number(held[0]))?;
    let is_acknowledged = |row: &OpRow| matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_))));
    // Otherwise the value would seem to go back in time.
    if !is_acknowledged(winner) && writes().any(|row| is_acknowledged(row) && row.invoked > winner.invoked) {
        return plain(say!(
            "The replicas agree again: {client}'s unfinished write of {value} has taken effect late.",
            client = winner.client,
            value
        ));
    }
    plain(say!("The replicas agree again: all have caught up with {value}.", value))
}
