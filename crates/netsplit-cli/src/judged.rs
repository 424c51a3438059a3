//! Prints a verdict, in the page's wording or as JSON.

use std::collections::BTreeSet;
use std::io::{self, Write};

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::history::Row;
use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::{Consistency, Verdict, Witness};
use netsplit_checkers::words;
use netsplit_view::format;
use netsplit_view::history::words::spoken;
use serde_json::{Value, json};

use crate::case::Case;
use crate::exit::Exit;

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
    pub(crate) case: &'a Case,
    pub(crate) claim: Consistency,
    pub(crate) verdict: &'a Verdict,
}

impl CheckedClaim<'_> {
    /// Writes the verdict as a sentence, followed by its proof.
    pub(crate) fn write_to(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}", self.signed())?;
        let Some(witness) = self.verdict.witness() else { return Ok(()) };
        // The verdict already includes the first reason.
        for reason in self.proof(witness).iter().skip(1) {
            writeln!(out, "  {}", format::capital(reason))?;
        }
        writeln!(out, "  These operations alone prove it:")?;
        for row in &witness.rows {
            let mark = if *row == witness.stuck { '→' } else { ' ' };
            writeln!(out, "  {mark} {}{}", self.place(*row), spoken(&self.case.account, *row))?;
        }
        Ok(())
    }

    /// The verdict as a sentence, prefixed with its symbol.
    pub(crate) fn signed(&self) -> String {
        let sign = match self.judgement() {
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
            "order": self.verdict.order().0,
        });
        if let Some(witness) = self.verdict.witness() {
            object["proof"] = self.proof(witness).into();
            object["witness"] = witness.rows.iter().map(|row| self.row(*row)).collect();
            object["stuck"] = witness.stuck.into();
        }
        object
    }

    /// The exit status for the verdict.
    pub(crate) fn exit(&self) -> Exit {
        Exit::of(self.judgement())
    }

    fn judgement(&self) -> Judgement {
        use Consistency::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
        let history = &self.case.account.history;
        let is_of_sessions =
            matches!(self.claim, ReadYourWrites | MonotonicReads | MonotonicWrites | WritesFollowReads);
        let mut sessions = BTreeSet::new();
        let mut session_of_each =
            history.operations().iter().map(|it| self.case.sessions.0.get(&it.process).ok_or(it.process));
        // A session guarantee relates two operations of one session.
        let are_all_alone = is_of_sessions && session_of_each.all(|session| sessions.insert(session));
        Judgement::of_history(history, self.verdict).unless(are_all_alone, Doubt::NotTested)
    }

    /// What the history lacks, if the checker has found no violation in it.
    fn lack(&self) -> Option<Doubt> {
        self.judgement().doubt().filter(|doubt| *doubt != Doubt::Unfinished)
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
        words::verdict(&self.case.account, self.claim, &self.case.account.history, self.verdict)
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
