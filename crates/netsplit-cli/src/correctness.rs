//! What `sweep` and `ask` require of each of their runs. Unless `--judge` says otherwise, it is what `run` requires.

use std::collections::BTreeMap;
use std::io::{self, Write};

use netsplit_checkers::search::Budget;
use netsplit_explore::batch::{Checks, Findings};
use netsplit_scenarios::document::expectation::{Answer, Claim};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::judge;

use crate::exit::Exit;
use crate::inconsistency;

/// The requirements, and the first seed that misses each.
pub(crate) struct Correctness {
    /// The required models; `None` for each run's own, and no lost write.
    claims: Option<Vec<Claim>>,
    /// The models that are checked for a table, but not required.
    shown_only: Option<Claim>,
    violated: Option<(u64, String)>,
    inconsistent: Option<(u64, String)>,
    lost_write: Option<u64>,
    undecided: Option<u64>,
    unchecked: Option<(u64, String)>,
    /// Whether any run has put it to the test, for each model that the user has named.
    is_tested: BTreeMap<String, bool>,
    is_unfinished: bool,
}

impl Correctness {
    /// `record` must still have its expectations, since they may say that it is meant to be inconsistent.
    pub(crate) fn new(judged: &[Option<Claim>], record: &RunRecord) -> Self {
        let is_chosen = !judged.is_empty() || inconsistency::is_declared(record);
        Self {
            claims: is_chosen.then(|| judged.iter().copied().flatten().collect()),
            shown_only: None,
            violated: None,
            inconsistent: None,
            lost_write: None,
            undecided: None,
            unchecked: None,
            is_tested: BTreeMap::new(),
            is_unfinished: false,
        }
    }

    /// The checks for runs whose measures are all that is shown. `None` if a run need not keep its history.
    pub(crate) fn checks(&self, record: &RunRecord, budget: Budget) -> Option<Checks> {
        let is_needed = self.claims.as_ref().map_or(!record.scenario.has_map(), |claims| !claims.is_empty());
        is_needed.then(|| Checks {
            claims: self.claims.clone(),
            steps: budget.0,
            counts: false,
            only_on_crashed: false,
        })
    }

    /// The default columns of a sweep: the protocol's own model, beside linearizability.
    pub(crate) fn add_columns(&mut self, record: &RunRecord) -> Vec<Claim> {
        let own = judge::shown_claim(&record.scenario).map(|claim| Claim(claim.name()));
        self.shown_only =
            (!record.scenario.has_map()).then_some(Claim("linearizable")).filter(|it| Some(*it) != own);
        self.shown_only.into_iter().chain(own).collect()
    }

    /// Takes in one run.
    pub(crate) fn add(&mut self, seed: u64, found: &Findings) {
        let is_required = |name: &str| match &self.claims {
            Some(claims) => claims.iter().any(|claim| claim.0 == name),
            None => self.shown_only.is_none_or(|claim| claim.0 != name),
        };
        let mut required = found.claims.iter().filter(|(name, _)| is_required(name));
        let is_open = found.has_given_up && required.clone().any(|(_, answer)| *answer == Answer::Unknown);
        let broken =
            required.find(|(_, answer)| *answer == Answer::Violation).map(|(name, _)| (seed, name.clone()));
        self.inconsistent = self.inconsistent.take().or(broken);
        self.violated = self.violated.take().or_else(|| Some((seed, found.violated.first()?.clone())));
        self.lost_write = self.lost_write.or((found.has_lost_write && self.claims.is_none()).then_some(seed));
        self.undecided = self.undecided.or(is_open.then_some(seed));
        let only_measures = self.claims.as_ref().is_some_and(Vec::is_empty);
        let unchecked = found.unchecked.clone().filter(|_| !only_measures);
        self.unchecked = self.unchecked.take().or(unchecked.map(|name| (seed, name)));
        for (name, answer) in &found.claims {
            if self.claims.iter().flatten().any(|claim| claim.0 == name) {
                *self.is_tested.entry(name.clone()).or_default() |= *answer != Answer::Unknown;
            }
        }
        self.is_unfinished |= found.stopped.is_some();
    }

    /// Says what is wrong, and returns the exit status.
    pub(crate) fn conclude(&self, err: &mut dyn Write) -> io::Result<Exit> {
        if let Some((seed, property)) = &self.violated {
            writeln!(err, "netsplit: seed {seed} violates the property {property}")?;
        }
        if let Some((seed, claim)) = &self.inconsistent {
            writeln!(
                err,
                "netsplit: the history of seed {seed} violates the model {claim}; --judge chooses the models"
            )?;
        }
        if let Some(seed) = self.lost_write {
            writeln!(err, "netsplit: seed {seed} loses an acknowledged write; --judge= only measures")?;
        }
        if let Some(seed) = self.undecided {
            writeln!(
                err,
                "netsplit: the history of seed {seed} is too long to be checked to its end; shorten the run, or pass \
                 --judge= to measure only"
            )?;
        }
        if let Some((seed, property)) = &self.unchecked {
            writeln!(
                err,
                "netsplit: seed {seed} gave up checking the property {property}; run that seed to see why, or pass \
                 --judge= to measure only"
            )?;
        }
        let untested = self.is_tested.iter().find(|(_, is_tested)| !**is_tested);
        if let Some((model, _)) = untested.filter(|_| self.undecided.is_none()) {
            writeln!(
                err,
                "netsplit: no run puts the model {model} to the test; let the clients read what is written"
            )?;
        }
        let is_open =
            self.is_unfinished || self.undecided.is_some() || self.unchecked.is_some() || untested.is_some();
        let has_failed = self.violated.is_some() || self.inconsistent.is_some() || self.lost_write.is_some();
        Ok(Exit::of_result(has_failed, !is_open))
    }
}
