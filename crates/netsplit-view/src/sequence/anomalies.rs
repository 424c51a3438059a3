//! What goes wrong in a sequence's run, although its lines may hold.

use netsplit_checkers::history::History;
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_checkers::words;
use netsplit_scenarios::assessment::{ClientHistory, goes_back, missed_write};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::sequence::Draft;
use netsplit_sim::describe::{notation, shown_value};
use netsplit_sim::history::{Function, Moment, OpRow, Outcome, Value};
use netsplit_sim::run::Run;
use netsplit_words::say;

/// Something that a reader must be told.
pub struct Anomaly {
    /// The step of the sequence in which it happens.
    pub step: usize,
    /// What it is about.
    pub cause: Cause,
    /// What it is, in the author's names.
    pub sentence: String,
    /// What it is, in a word or two.
    pub brief: &'static str,
}

/// What an anomaly is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The property with this number is violated.
    Property(u16),
    /// The answer in this row of the history is stale or inconsistent.
    Answer(usize),
    /// The check of the history has reached no verdict.
    Unchecked,
}

/// Begins the check of a history, if its checker is at hand.
pub type BeginCheck<'a> = &'a dyn Fn(&ClientHistory, Consistency) -> Option<Box<dyn Search>>;

/// All anomalies of a draft, whose run must be at its end.
pub fn find(draft: &Draft, run: &dyn Run) -> Vec<Anomaly> {
    // The other checkers would only add to an article's download.
    find_with(draft, run, &|clients, claim| clients.begin_usual(claim, Budget::USUAL))
}

/// All anomalies of a draft, for a caller that loads checkers on demand or has less time.
pub fn find_with(draft: &Draft, run: &dyn Run, begin: BeginCheck<'_>) -> Vec<Anomaly> {
    let mut found = Vec::new();
    if draft.is_question() || draft.transcript().is_some() {
        return found;
    }
    let mut add = |at: Option<Moment>, cause, sentence, brief| {
        let step = draft.step_at_time(at.map_or(run.now(), |at| at.time));
        found.push(Anomaly { step, cause, sentence, brief });
    };
    for (at, violation) in run.violations() {
        let property = run.about().properties[usize::from(violation.property)].title;
        let sentence = say!("This violates “{property}”.", property);
        add(Some(*at), Cause::Property(violation.property), sentence, say!("violation"));
    }
    let end = |row: usize| Some(run.history().get(row)?.returned.as_ref()?.0);
    let brief = |row: usize, otherwise| {
        if goes_back(run, &run.history()[row]) { say!("old after new") } else { otherwise }
    };
    let mut others = Vec::new();
    for (row, read) in run.history().iter().enumerate() {
        match notation::with(run.names(), || staleness(run, read)) {
            Some(sentence) => add(end(row), Cause::Answer(row), sentence, brief(row, say!("stale"))),
            None => others.push(row),
        }
    }
    if let Some(claim) = judge::headline(&draft.played().record.scenario) {
        let (rows, is_complete) = inconsistent(run, claim, others, begin);
        for row in rows {
            let sentence = say!("The answer violates {model}.", model = words::noun(claim));
            add(end(row), Cause::Answer(row), sentence, brief(row, say!("inconsistent")));
        }
        if !is_complete {
            add(None, Cause::Unchecked, say!("Not all answers could be checked.").to_owned(), "");
        }
    }
    found
}

/// [`inconsistent_answers`], or a function that loads it.
pub type Check<'a> = &'a dyn Fn(&Draft, &dyn Run) -> Vec<usize>;

/// Whether [`inconsistent_answers`] could find any. It cannot if each read of a single value is stale or has the latest
/// acknowledged write, since the order of the requests then explains the others. So most figures need no checker.
pub(crate) fn needs_check(draft: &Draft, run: &dyn Run) -> bool {
    let Some(claim) = judge::headline(&draft.played().record.scenario) else { return false };
    let result = |row: &OpRow| row.returned_by(run.step()).map(|(_, outcome)| outcome);
    let is_plain = |(number, row): (usize, &OpRow)| match (row.operation.function, result(row)) {
        (Function::Write, _) | (Function::Read, None | Some(Outcome::Fail | Outcome::Info)) => true,
        (Function::Read, Some(answer)) => {
            let is_stored = |it: &&OpRow| {
                !it.operation.is_read()
                    && it.operation.key == row.operation.key
                    && matches!(result(it), Some(Outcome::Ok(_)))
            };
            let latest = run.history()[..number].iter().rfind(is_stored);
            answer == Outcome::Ok(latest.map_or(Value::Absent, |it| it.operation.value))
                || missed_write(run, row).is_some()
        }
        _ => false,
    };
    matches!(claim, Consistency::Regular(Model::Siblings) | Consistency::Linearizable(Model::Siblings))
        || !run.history().iter().enumerate().all(is_plain)
}

/// The rows of a draft's run, up to its cursor, whose answers are not stale but still have no explanation.
pub fn inconsistent_answers(draft: &Draft, run: &dyn Run) -> Vec<usize> {
    let Some(claim) = judge::headline(&draft.played().record.scenario) else { return Vec::new() };
    let rows = (0..run.history().len()).filter(|row| missed_write(run, &run.history()[*row]).is_none());
    inconsistent(run, claim, rows.collect(), &|clients, claim| clients.begin_usual(claim, Budget::USUAL)).0
}

fn staleness(run: &dyn Run, read: &OpRow) -> Option<String> {
    let missed = missed_write(run, read)?.operation;
    Some(if missed.is_delete() {
        say!("The read is stale: it misses an acknowledged delete.").to_owned()
    } else {
        let value = shown_value(missed.value);
        say!("The read is stale: it misses the acknowledged write of {value}.", value)
    })
}

/// The rows that no order explains, and whether those are all. A checker stops at the first, so it runs again
/// without each read that it finds.
fn inconsistent(
    run: &dyn Run,
    claim: Consistency,
    mut rows: Vec<usize>,
    begin: BeginCheck<'_>,
) -> (Vec<usize>, bool) {
    let mut found = Vec::new();
    while let Some(verdict) = check(run, claim, &rows, begin) {
        let Some(witness) = verdict.witness() else {
            return (found, !matches!(verdict, Verdict::Unknown(_)));
        };
        let row = rows.remove(witness.stuck);
        found.push(row);
        if !run.history()[row].operation.is_read() {
            break;
        }
    }
    (found, false)
}

fn check(run: &dyn Run, claim: Consistency, rows: &[usize], begin: BeginCheck<'_>) -> Option<Verdict> {
    let operations = rows.iter().map(|row| judge::operation(&run.history()[*row], run.step()));
    let mut search = begin(&ClientHistory::whole(run, History::new(operations.collect()).ok()?), claim)?;
    std::iter::repeat_with(|| search.run(Budget::USUAL.0)).flatten().next()
}
