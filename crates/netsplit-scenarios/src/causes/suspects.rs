//! The faults and flaws of a run, each as a whole.

use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

use crate::document::Scenario;
use crate::document::run_record::{Entry, RunRecord};
use crate::faults::whole_faults::whole_faults;

/// Where a scenario has a fault or a flaw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It begins with this one of the fault schedule's own entries. Muted ones do not count.
    Entry(usize),
    /// The position of a fault rule.
    Rule(usize),
    /// The position of a clock that is wrong from the start.
    Clock(usize),
    /// The name of a flaw.
    Flaw(String),
    /// The number of a sequence's line that leaves servers out. Its entries are the messages that it has withheld, and
    /// there are none if other faults have stopped them first.
    Line(usize),
}

impl Origin {
    /// The JSON pointer into a record's document. A flaw has its name instead, and a line its number.
    pub fn pointer(&self, record: &RunRecord) -> Option<String> {
        Some(match *self {
            Self::Entry(number) => {
                let position = (0..record.script.len()).find(|it| record.number_of(*it) == Some(number))?;
                format!("/script/{position}")
            }
            Self::Rule(position) => format!("/faults/{position}"),
            Self::Clock(position) => format!("/clocks/{position}"),
            Self::Flaw(_) | Self::Line(_) => return None,
        })
    }
}

/// Something that can be removed from a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suspect {
    /// Where it is written.
    pub origin: Origin,
    /// Its positions in [`Run::fault_schedule`], in order: its start, its moves, its recurrences and its ends.
    pub entries: Vec<usize>,
}

/// Those that have had an effect by a step. Conditions, requests and an operator's orders are none.
pub fn suspects(run: &dyn Run, scenario: &Scenario, by: Step) -> Vec<Suspect> {
    let from_start = |origin| Suspect { origin, entries: Vec::new() };
    let mut all = Vec::from_iter(scenario.flaws.iter().cloned().map(Origin::Flaw).map(from_start));
    let wrong_clocks = (0..).zip(&scenario.clocks).filter(|(_, it)| it.offset != 0 || it.drift_ppm != 0);
    all.extend(wrong_clocks.map(|(position, _)| from_start(Origin::Clock(position))));

    let of_rule =
        |rule| Vec::from_iter((0..run.fault_schedule().len()).filter(|it| run.rule_of(*it) == rule));
    let rules = (0..scenario.extension.faults.len())
        .map(|rule| Suspect { origin: Origin::Rule(rule), entries: of_rule(Some(rule)) });
    let has_acted =
        |entry: &usize| run.outcome(*entry).is_some_and(|it| it.refused.is_none() && it.moment.step <= by);
    let mut faults = own_faults(run, &of_rule(None));
    faults.extend(rules);
    all.extend(faults.into_iter().filter(|fault| fault.entries.iter().any(has_acted)));
    all
}

/// Whether a replay may leave an entry out. The timers of a sequence stand still, and its lines fire them as commands.
pub(super) fn is_removable(run: &dyn Run, what: &Intervention) -> bool {
    what.is_fault() && !(run.extension().sequence.is_some() && matches!(what, Intervention::FireTimer(..)))
}

/// The faults of the entries at these positions. A wall that moves stays one fault, and so does a message that is held
/// back and delivered later.
fn own_faults(run: &dyn Run, own: &[usize]) -> Vec<Suspect> {
    let what = |entry: usize| &run.fault_schedule()[entry].what;
    let script = Vec::from_iter(own.iter().map(|entry| Entry::from(run.fault_schedule()[*entry].clone())));
    let mut faults: Vec<Suspect> = Vec::new();
    for numbers in whole_faults(&script).into_iter().filter(|it| is_removable(run, &script[it[0]].what)) {
        let entries = Vec::from_iter(numbers.iter().map(|number| own[*number]));
        let is_continued = |earlier: &&mut Suspect| match (what(earlier.entries[0]), what(entries[0])) {
            (Intervention::SetWall(one, _), Intervention::SetWall(other, _)) => {
                let mut before = earlier.entries.iter().filter(|entry| **entry < entries[0]);
                one == other && before.all(|entry| what(*entry).starts_fault())
            }
            (Intervention::Retime(one, _), Intervention::Retime(other, _)) => one == other,
            _ => false,
        };
        match faults.iter_mut().find(is_continued) {
            Some(fault) => {
                let place = fault.entries.partition_point(|entry| *entry < entries[0]);
                fault.entries.splice(place..place, entries);
            }
            None => faults.push(Suspect { origin: Origin::Entry(numbers[0]), entries }),
        }
    }
    faults
}
