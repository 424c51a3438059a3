//! Checks a claim and prints the verdict, in the page's wording or as JSON.

use std::io::{self, Write};
use std::sync::Arc;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::history::{History, Row};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::{Consistency, Verdict, Witness};
use netsplit_checkers::words;
use netsplit_formats::history::alternatives::Conclusion;
use netsplit_view::format;
use netsplit_view::history::words::spoken;
use serde_json::{Value, json};

use crate::case::Case;
use crate::exit::Exit;
use crate::progress::Progress;

/// A longer proof is summarised. A counter's or a queue's may need every update.
const LISTED: usize = 20;

/// Writes a one-line summary of a history.
pub(crate) fn head(case: &Case, out: &mut dyn Write) -> io::Result<()> {
    let history = &case.account.history;
    let operations = format::count(history.operations().len() as u64, "operation", "operations");
    let people = case.account.people.iter().flat_map(|person| &person.processes).count();
    let processes = format::count(people as u64, "process", "processes");
    let faults = format::count(case.account.faults.len() as u64, "fault", "faults");
    writeln!(out, "{}: {operations} of {processes}, {faults}, model {}", case.title, case.model.name())
}

/// A claim and its verdict, ready for printing.
pub(crate) struct CheckedClaim<'a> {
    case: &'a Case,
    claim: Consistency,
    pub(crate) verdict: Verdict,
    conclusion: Conclusion,
}

impl<'a> CheckedClaim<'a> {
    /// Checks a claim, also under the other readings of a file.
    pub(crate) fn of(case: &'a Case, claim: Consistency, budget: Budget) -> Self {
        let history = match &case.initial {
            Some(initial) => Arc::new(initial.rename(case.model, &case.account.history)),
            None => Arc::clone(&case.account.history),
        };
        let mut verdict = search(case, claim, &history, budget);
        let judgement = Judgement::of_claim(claim, &history, &case.clients.sessions, &verdict);
        let mut conclusion = case.alternatives.conclusion(judgement, &history, &verdict);
        for check in case.alternatives.cross_checks(claim, &history, &verdict) {
            conclusion.add(&check, &search(case, check.claim, &check.history, budget));
        }
        if let Some(initial) = &case.initial {
            initial.restore(&mut verdict);
        }
        Self { case, claim, verdict, conclusion }
    }

    /// Writes the verdict as a sentence, followed by its proof and the hints.
    pub(crate) fn write_to(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}", self.signed())?;
        if let Some(witness) = self.witness() {
            self.write_proof(witness, out)?;
        }
        self.conclusion.hints.iter().try_for_each(|hint| writeln!(out, "  {hint}"))
    }

    fn write_proof(&self, witness: &Witness, out: &mut dyn Write) -> io::Result<()> {
        // The verdict already includes the first reason.
        for reason in self.proof(witness).iter().skip(1) {
            writeln!(out, "  {}", format::capital(reason))?;
        }
        let (earlier, last) = witness.rows.split_at(witness.rows.len().saturating_sub(LISTED));
        if earlier.is_empty() {
            writeln!(out, "  These operations alone prove it:")?;
        } else {
            let count = format::grouped(witness.rows.len() as u64);
            writeln!(out, "  The proof has {count} operations, which --json lists. It ends with these:")?;
        }
        for row in earlier.iter().filter(|row| **row == witness.stuck).chain(last) {
            let mark = if *row == witness.stuck { '→' } else { ' ' };
            writeln!(out, "  {mark} {}{}", self.place(*row), spoken(&self.case.account, *row))?;
        }
        Ok(())
    }

    /// The verdict as a sentence, prefixed with its symbol.
    pub(crate) fn signed(&self) -> String {
        let sign = match self.conclusion.judgement {
            Judgement::Pass(_) => '✓',
            Judgement::Inconclusive(_) => '?',
            Judgement::Fail => '✗',
        };
        format!("{sign} {}", self.sentence())
    }

    /// The full result as one JSON object.
    pub(crate) fn json(&self) -> Value {
        let [answered, refused, unanswered] = self.counts();
        let mut object = json!({
            "history": self.case.title,
            "claim": self.claim.name(),
            "model": self.claim.model().map(Model::name),
            "verdict": if self.lack().is_some() { "unknown" } else { self.verdict.name() },
            "sentence": self.sentence(),
            "answered": answered,
            "refused": refused,
            "unanswered": unanswered,
            "unchecked": self.case.unchecked_reads,
            "hints": self.conclusion.hints,
            "order": self.verdict.order().0,
        });
        if self.case.has_lost_write {
            object["losses"] = self.case.losses.clone().into();
        }
        if let Some(witness) = self.witness() {
            object["proof"] = self.proof(witness).into();
            object["witness"] = witness.rows.iter().map(|row| self.row(*row)).collect();
            object["stuck"] = witness.stuck.into();
        }
        object
    }

    /// The exit status for the verdict.
    pub(crate) fn exit(&self) -> Exit {
        Exit::of(self.conclusion.judgement)
    }

    /// The proof, unless the violation was withdrawn.
    fn witness(&self) -> Option<&Witness> {
        self.verdict.witness().filter(|_| self.conclusion.judgement == Judgement::Fail)
    }

    /// Why the checker's verdict does not count, if it has reached one.
    fn lack(&self) -> Option<Doubt> {
        self.conclusion.judgement.doubt().filter(|doubt| *doubt != Doubt::Unfinished)
    }

    /// The numbers of answered, refused and unanswered operations.
    fn counts(&self) -> [usize; 3] {
        let history = &self.case.account.history;
        let ((ended, unanswered), refused) = (words::counts(history), words::refusals(self.claim, history));
        [ended - refused, refused, unanswered]
    }

    fn sentence(&self) -> String {
        if let Some(doubt) = self.lack() {
            return format!("unknown: {}", doubt.reason());
        }
        words::verdict(&self.case.account, self.claim, &self.case.account.history, &self.verdict)
    }

    fn proof(&self, witness: &Witness) -> Vec<String> {
        words::proof(&self.case.account, &self.case.account.history, witness)
    }

    /// The location of an operation in its file.
    fn place(&self, row: Row) -> String {
        match self.case.lines(row) {
            Some(lines) => match lines.returned {
                Some(returned) => format!("lines {} and {returned}: ", lines.called),
                None => format!("line {}: ", lines.called),
            },
            None => String::new(),
        }
    }

    fn row(&self, row: Row) -> Value {
        let lines = self.case.lines(row);
        let mut object = json!({ "row": row, "told": spoken(&self.case.account, row) });
        if let Some(lines) = lines {
            object["called"] = lines.called.into();
            object["returned"] = lines.returned.into();
        }
        object
    }
}

/// Runs a search in slices so that it can report progress.
fn search(case: &Case, claim: Consistency, history: &Arc<History>, budget: Budget) -> Verdict {
    const SLICE: u64 = 100_000;
    let mut search = case.clients.with(Arc::clone(history)).begin(claim, budget);
    let mut progress = Progress::begin();
    let mut done = 0;
    loop {
        if let Some(verdict) = search.run(SLICE) {
            return verdict;
        }
        done += SLICE;
        progress.counted(done, budget.0, "steps");
    }
}
