//! Hands out the runs of a search and collects their outcomes, in whatever order they arrive.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_checkers::evidence::Answers;
use netsplit_scenarios::faults::types::labels;
use netsplit_words::{grouped, say};

use super::claims::{Claim, Tested, Verdicts};
use super::coverage::Coverage;
use super::finding::Finding;
use super::search::{FindError, Search};
use super::trial::Outcome;
use crate::sweep::Shard;

/// The state of a search. Only an unbroken sequence of runs from the first one counts, so the same number of
/// runs gives the same results with any number of workers.
#[derive(Clone, Debug)]
pub struct Results {
    shard: Shard,
    /// The number of runs in all shards together.
    limit: u64,
    started: u64,
    counted: u64,
    undecided: u64,
    /// Outcomes that wait for an earlier run, by number.
    early: BTreeMap<u64, Outcome>,
    finding: Option<Finding>,
    coverage: Coverage,
    claims: Vec<Claim>,
    tested: Tested,
    faults: String,
    gives_orders: bool,
}

impl Results {
    /// Starts counting the runs of this shard that are numbered below `runs`.
    pub fn new(search: &Search, runs: u64, shard: Shard) -> Self {
        Self {
            shard,
            limit: runs,
            started: 0,
            counted: 0,
            undecided: 0,
            early: BTreeMap::new(),
            finding: None,
            coverage: Coverage::of(search),
            claims: search.claims.clone(),
            tested: Tested::default(),
            faults: labels(&search.faults),
            gives_orders: search.tolerance.expects_orders,
        }
    }

    /// The number of the next run to make; `None` after the last, or while a finding makes more unnecessary.
    pub fn next_run(&mut self) -> Option<u64> {
        let has_found =
            self.finding.is_some() || self.early.values().any(|outcome| outcome.finding.is_some());
        let number = self.shard.nth(self.started).filter(|number| *number < self.limit && !has_found)?;
        self.started += 1;
        Some(number)
    }

    /// Adds the outcome of a run that [`next_run`](Self::next_run) has handed out.
    pub fn add(&mut self, outcome: Outcome) {
        self.early.insert(outcome.run, outcome);
        self.count();
    }

    /// Continues after the current finding, to look for another.
    pub fn skip_finding(&mut self) {
        self.finding = None;
        self.count();
    }

    fn count(&mut self) {
        while self.finding.is_none()
            && let Some(outcome) = self.shard.nth(self.counted).and_then(|next| self.early.remove(&next))
        {
            self.counted += 1;
            self.undecided += u64::from(outcome.is_undecided);
            self.coverage.add(outcome.lines);
            self.tested.merge(outcome.tested);
            self.finding = outcome.finding;
        }
    }

    /// The first run that meets the goal, once all earlier ones are known not to.
    pub fn finding(&self) -> Option<&Finding> {
        self.finding.as_ref()
    }

    /// The number of runs that count so far, including the finding.
    pub fn runs(&self) -> u64 {
        self.counted
    }

    /// The number of runs in this shard, if none is a finding.
    pub fn planned(&self) -> u64 {
        self.shard.share_of(self.limit)
    }

    /// How many of the runs could not be judged in full.
    pub fn undecided(&self) -> u64 {
        self.undecided
    }

    /// Whether there is a finding, or every run has been counted.
    pub fn is_over(&self) -> bool {
        self.finding.is_some() || self.counted == self.planned()
    }

    /// The lines of a script's handlers that no run has executed.
    pub fn lines_never_run(&self) -> BTreeSet<usize> {
        self.coverage.lines_never_run()
    }

    /// The handlers of a script, and the functions that they call, that no run has entered.
    pub fn functions_never_run(&self) -> Vec<&str> {
        self.coverage.functions_never_run()
    }

    /// The code that has run.
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// What the runs have shown, unless there is a finding.
    pub fn verdicts(&self) -> Verdicts {
        Verdicts::of(&self.claims, &self.tested)
    }

    /// Whether clients sent what could test their history, and no run answered enough of it.
    pub(crate) fn has_ignored_requests(&self) -> bool {
        let Answers { sent, reads, updates, acknowledged, effects, .. } = self.tested.answers;
        let has_reads = sent > updates;
        if updates == 0 { has_reads && reads == 0 } else { effects == 0 && (has_reads || acknowledged == 0) }
    }

    /// Says what a search without a finding has tried, and what it has not.
    pub fn summary(&self) -> String {
        Vec::from_iter(self.verdicts().sentence().into_iter().chain([self.what_was_tried()])).join(" ")
    }

    pub(crate) fn what_was_tried(&self) -> String {
        let (runs, faults, undecided) = (grouped(self.counted), &self.faults, self.undecided);
        let mut sentences = vec![if faults.is_empty() {
            say!("Nothing found in {runs, plural, one {# run} other {# runs}} without faults.", runs)
        } else {
            say!("Nothing found in {runs, plural, one {# run} other {# runs}} with {faults}.", runs, faults)
        }];
        if self.gives_orders {
            sentences.push(say!("The search also gave an operator's orders.").to_owned());
        }
        if undecided > 0 {
            sentences.push(say!("{undecided} of them could not be judged to the end.", undecided));
        }
        sentences.extend(self.coverage.sentence());
        sentences.join(" ")
    }
}

impl Search {
    /// Makes up to this many runs on the calling thread, and stops at the first finding.
    pub fn run(&self, runs: u64) -> Result<Results, FindError> {
        let mut results = Results::new(self, runs, Shard::WHOLE);
        while let Some(number) = results.next_run() {
            results.add(self.trial(number)?.finish());
        }
        Ok(results)
    }
}
