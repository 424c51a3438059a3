//! Prints the result of a search, as text or as JSON.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::time::Duration;

use netsplit_checkers::evidence::Judgement;
use netsplit_explore::find::exhaustive::{Ending, Exhaustive};
use netsplit_explore::find::{Coverage, Finding, Goal, Results, Search, Verdicts};
use netsplit_sim::encode::Digest;
use netsplit_view::explanation::{Explanation, Unexplained};
use netsplit_view::format;
use serde_json::{Value, json};

use crate::diagnostics::visible;

/// A search that has ended.
pub(crate) struct SearchReport<'a> {
    /// The name of the scenario.
    pub(crate) name: &'a str,
    pub(crate) search: &'a Search,
    pub(crate) tried: Tried,
    /// The real time that the runs took, without shrinking.
    pub(crate) elapsed: Duration,
    pub(crate) shrunk: Option<Shrunk>,
}

/// What a search has tried.
pub(crate) enum Tried {
    Runs(Box<Results>),
    Schedules(Box<Exhaustive>),
}

impl Tried {
    pub(crate) fn finding(&self) -> Option<&Finding> {
        match self {
            Self::Runs(results) => results.finding(),
            Self::Schedules(all) => all.finding(),
        }
    }

    pub(crate) fn judgement(&self) -> Judgement {
        match self {
            Self::Runs(results) if results.finding().is_some() => Judgement::Fail,
            Self::Runs(results) => results.verdicts().overall(),
            Self::Schedules(all) => all.judgement(),
        }
    }

    fn verdicts(&self) -> Verdicts {
        match self {
            Self::Runs(results) => results.verdicts(),
            Self::Schedules(all) => all.verdicts(),
        }
    }

    fn summary(&self) -> String {
        match self {
            Self::Runs(results) => results.summary(),
            Self::Schedules(all) => all.summary(),
        }
    }

    fn coverage(&self) -> &Coverage {
        match self {
            Self::Runs(results) => results.coverage(),
            Self::Schedules(all) => all.coverage(),
        }
    }
}

/// A finding after shrinking.
pub(crate) struct Shrunk {
    pub(crate) finding: Finding,
    pub(crate) faults_before: usize,
    /// The real time that shrinking took.
    pub(crate) elapsed: Duration,
    /// The fragment that opens the run at its failure.
    pub(crate) link: String,
    /// The digest at the failure.
    pub(crate) digest: Digest,
    pub(crate) explanation: Result<Explanation, Unexplained>,
}

impl SearchReport<'_> {
    pub(crate) fn write_to(&self, out: &mut dyn Write) -> io::Result<()> {
        let count = match &self.tried {
            Tried::Runs(results) => format::count(results.runs(), "run", "runs"),
            Tried::Schedules(all) => format::count(all.states(), "state", "states"),
        };
        writeln!(out, "{}: {count} in {:.1} s", visible(self.name), self.elapsed.as_secs_f64())?;
        match &self.shrunk {
            Some(shrunk) => self.write_finding(shrunk, out),
            None => self.write_coverage(out),
        }
    }

    fn write_finding(&self, shrunk: &Shrunk, out: &mut dyn Write) -> io::Result<()> {
        let finding = &shrunk.finding;
        let before = format::count(shrunk.faults_before as u64, "fault", "faults");
        let servers = format::count(finding.record.scenario.nodes.into(), "server", "servers");
        writeln!(
            out,
            "Found a run with {before}; after shrinking it has {}, on {servers}.\n",
            finding.faults()
        )?;
        crate::explanation::write(&shrunk.explanation, out)?;
        writeln!(out, "✗ {:>8}  {}", format::time(finding.time), visible(&finding.sentence))?;
        if let Some(sentence) = self.search.broken_assumptions(finding) {
            writeln!(out, "\n! {sentence}")?;
        }
        writeln!(out, "\ndigest {} at step {}", shrunk.digest, finding.step)?;
        writeln!(out, "netsplit run '{}'", shrunk.link)
    }

    fn write_coverage(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}", self.tried.summary())?;
        let [checked, untested] = self.claims();
        writeln!(
            out,
            "Checked: {}.",
            if checked.is_empty() { "nothing".to_owned() } else { checked.join(", ") }
        )?;
        if !untested.is_empty() {
            writeln!(out, "Without evidence: {}.", untested.join(", "))?;
        }
        let lines = self.tried.coverage().lines_never_run();
        if !lines.is_empty() {
            writeln!(out, "Lines that never ran: {}.", ranges(&lines))?;
        }
        Ok(())
    }

    /// The names of the claims that were put to the test, and of the others. A finding ends the search for all.
    fn claims(&self) -> [Vec<String>; 2] {
        let verdicts = self.tried.verdicts();
        [true, false].map(|is_tested| {
            let claims =
                verdicts.each().filter(|(_, it)| (it.is_pass() || self.shrunk.is_some()) == is_tested);
            claims.map(|(name, _)| name.to_owned()).collect()
        })
    }

    /// The keys are the same with and without a finding.
    pub(crate) fn json(&self) -> Value {
        let shrunk = self.shrunk.as_ref();
        let finding = shrunk.map(|shrunk| &shrunk.finding);
        let story = shrunk.into_iter().flat_map(|shrunk| &shrunk.explanation).flat_map(|it| &it.sentences);
        let story = story
            .map(|line| json!({ "step": line.moment.step.0, "time": line.moment.time.0, "text": line.text }));
        let (runs, undecided) = match &self.tried {
            Tried::Runs(results) => (results.runs(), results.undecided()),
            Tried::Schedules(_) => (0, 0),
        };
        let [checked, untested] = self.claims();
        let mut object = json!({
            "found": shrunk.is_some(),
            "runs": runs,
            "undecided": undecided,
            "seconds": self.elapsed.as_secs_f64(),
            "with": self.search.faults(),
            "checked": checked,
            "untested": untested,
            "verdict": self.tried.judgement().name(),
            "never_ran": {
                "functions": self.tried.coverage().functions_never_run(),
                "lines": self.tried.coverage().lines_never_run(),
            },
            "sentence": finding.map_or_else(|| self.tried.summary(), |finding| finding.sentence.clone()),
            "run": finding.map(|finding| finding.run),
            "goal": finding.map(|finding| self.goal_name(&finding.goal)),
            "nodes": finding.map(|finding| finding.record.scenario.nodes),
            "faults_before": shrunk.map(|shrunk| shrunk.faults_before),
            "faults_after": finding.map(Finding::faults),
            "shrink_seconds": shrunk.map(|shrunk| shrunk.elapsed.as_secs_f64()),
            "story": Vec::from_iter(story),
            "broken_assumptions": finding.and_then(|finding| self.search.broken_assumptions(finding)),
            "step": finding.map(|finding| finding.step),
            "time": finding.map(|finding| finding.time.0),
            "digest": shrunk.map(|shrunk| shrunk.digest.to_string()),
            "link": shrunk.map(|shrunk| &shrunk.link),
        });
        if let Tried::Schedules(all) = &self.tried {
            object["exhaustive"] = json!({
                "complete": all.ending() == Some(&Ending::Complete),
                "servers": all.servers(),
                "bounds": all.bounds(),
                "covered": all.covered(),
                "states": all.states(),
                "depth": all.depth(),
            });
        }
        object
    }

    /// The name of a goal, in the form that `--want` takes.
    fn goal_name(&self, goal: &Goal) -> Option<String> {
        match goal {
            Goal::Inconsistent(claim) => Some(format!("not-{}", claim.0)),
            Goal::Expectation(_) => Some("expectation".to_owned()),
            Goal::Abort => Some("abort".to_owned()),
            _ => {
                self.search.offers().iter().find(|offer| offer.goal == *goal).map(|offer| offer.name.clone())
            }
        }
    }
}

/// Writes consecutive numbers as ranges: `3, 7-9`.
fn ranges(numbers: &BTreeSet<usize>) -> String {
    let numbers = Vec::from_iter(numbers.iter().copied());
    let ranges = numbers.chunk_by(|one, next| one + 1 == *next).map(|range| match range {
        [first, .., last] => format!("{first}-{last}"),
        single => single.iter().map(usize::to_string).collect(),
    });
    ranges.collect::<Vec<String>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::ranges;

    #[test]
    fn consecutive_lines_become_a_range() {
        assert_eq!(ranges(&[3, 7, 8, 9, 11, 12].into()), "3, 7-9, 11-12");
    }
}
