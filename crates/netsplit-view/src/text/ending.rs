//! What the removal of the last wall has done: who steps down, and which writes are gone.

use std::collections::BTreeSet;

use netsplit_sim::fault::{self, FaultKind};
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::{Link, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format;
use crate::stage::logs::{Authority, Logs};
use crate::stage::wall_picture::side_view;

/// So many indexes at the end of the logs are searched for entries that will be discarded.
const SEARCHED: usize = 64;
/// More entries than this are counted, not named.
const MOST_NAMED: usize = 6;

/// The end of a wall's story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    /// Up to three short sentences.
    pub text: String,
    /// The step that invoked the first write that is discarded.
    pub discarded: Option<Step>,
}

impl Ending {
    /// The ending, during the short time after a heal in which the state of the servers shows it.
    pub fn of(run: &dyn Run) -> Option<Self> {
        if run.applied() == 0 || !run.walls().is_empty() {
            return None;
        }
        match run.facts().log() {
            Some(_) => Self::of_logs(run),
            None => reconciliation(run).map(|text| Self { text, discarded: None }),
        }
    }

    /// An entry that another has replaced in a committed log is certain to go, and so is an old leader.
    fn of_logs(run: &dyn Run) -> Option<Self> {
        let logs = is_healed(run).then(|| Logs::latest(run, SEARCHED))?;
        let old = logs.rows.iter().find(|row| row.authority == Authority::OldLeader);
        let stepping_down = old.map(|row| say!("{leader} steps down.", leader = row.name));
        let mut doomed = Vec::new();
        for entry in logs.entries().filter(|entry| entry.is_doomed && entry.operation.is_some()) {
            if !doomed.iter().any(|(operation, _)| *operation == entry.operation) {
                doomed.push((entry.operation, entry.cell.label.clone()));
            }
        }
        let count = doomed.len();
        let names = format::joined(&Vec::from_iter(doomed.iter().map(|(_, label)| label.clone())));
        let discarding = match count {
            0 => None,
            1 => Some(say!("The entry {names} was never committed, and is discarded.", names)),
            2..=MOST_NAMED => {
                Some(say!("The entries {names} were never committed, and are discarded.", names))
            }
            _ => Some(say!("{count} entries were never committed, and are discarded.", count)),
        };
        let first = doomed.first().and_then(|(operation, _)| *operation);
        let discarded = run.history().iter().rfind(|row| Some(row.operation) == first);
        // Its value would otherwise appear in the logs just after it was said to be gone.
        let retry = doomed.iter().find_map(|(operation, name)| {
            let row = run.history().iter().rfind(|row| Some(row.operation) == *operation)?;
            let is_waiting = row.returned_by(run.step()).is_none();
            is_waiting.then(|| say!("{client} may send {name} again.", client = row.client, name))
        });
        let text = Vec::from_iter([stepping_down, discarding, retry].into_iter().flatten()).join(" ");
        (!text.is_empty()).then(|| Self { text, discarded: discarded.map(|row| row.invoked.step) })
    }
}

/// Whether there have been faults, all of them walls, and none stands any more.
pub fn is_healed(run: &dyn Run) -> bool {
    let faults = fault::so_far(run);
    !faults.is_empty() && faults.iter().all(|it| matches!(it.kind, FaultKind::Wall(_)) && it.end.is_some())
}

/// Which value has won and which write is lost, from when the replicas agree after the last wall until the next write.
fn reconciliation(run: &dyn Run) -> Option<String> {
    let walls = fault::so_far(run).into_iter().filter(|fault| matches!(fault.kind, FaultKind::Wall(_)));
    let wall = walls.max_by_key(|wall| wall.end.map_or(usize::MAX, |end| end.entry))?;
    let writes = || run.history().iter().rev().filter(|row| row.operation.function == Function::Write);
    let Intervention::SetWall(_, cuts) = &run.script()[wall.start.entry].what else { return None };
    if writes().next()?.invoked.time > wall.end?.at {
        return None;
    }
    let replicas = Some(run.replicas()).filter(|keys| keys.len() == 1)?.pop_first()?.1;
    let held = replicas.values().next().filter(|first| replicas.values().all(|other| other == *first))?;
    let shown = format::notation(writes().map(|row| row.operation.value));
    let values = Vec::from_iter(held.iter().map(|number| shown(Value::Number(*number))));
    if values.len() > 1 {
        return Some(say!(
            "The replicas agree again: they keep {values} as siblings.",
            values = format::joined(&values)
        ));
    }
    let (value, winner) =
        (values.first()?, writes().find(|row| row.operation.value == Value::Number(held[0]))?);
    let side_of = |client| {
        BTreeSet::from_iter(run.topology().servers().filter(|id| !cuts.contains(&Link::new(client, *id))))
    };
    // A write that needed the healing to complete has seen the other side's.
    let was_parted = |row: &&OpRow| {
        let sides = [row.client, winner.client].map(side_of);
        sides[0].is_disjoint(&sides[1]) && sides.iter().all(|side| side_view(run, side).able)
    };
    let is_acknowledged = |row: &&OpRow| matches!(row.returned_by(run.step()), Some((_, Outcome::Ok(_))));
    let behind_wall = writes().take_while(|row| row.invoked.time >= wall.start.at);
    Some(
        match behind_wall.filter(is_acknowledged).filter(|row| row.client != winner.client).find(was_parted) {
            Some(lost) => say!(
                "The replicas agree again: {value} has won, and {client}'s write of {lost} is lost.",
                value,
                client = lost.client,
                lost = shown(lost.operation.value)
            ),
            None => say!("The replicas agree again: all have caught up with {value}.", value),
        },
    )
}
