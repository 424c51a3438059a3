//! A file's expectations in a command that makes many runs of it.

use std::io::{self, Write};

use netsplit_scenarios::document::expectation::{Claim, Expectation};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::expect::{self, is_general, is_settled_by};
use netsplit_scenarios::link::Opened;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::exit::Exit;
use crate::expected::note_skipped;

/// The scenario as it was opened, with the expectations that count.
pub(crate) struct Expectations(RunRecord);

impl Expectations {
    /// Those of the gallery tell the story of one seed, and do not count. Nor do any if the command only measures.
    pub(crate) fn of(opened: &Opened, judged: &[Option<Claim>], err: &mut dyn Write) -> io::Result<Self> {
        let mut own = opened.record.clone();
        if opened.item.is_some() {
            own.expect.clear();
        } else if judged == [None] {
            note_skipped(own.expect.len(), "not needed to measure; leave out --judge=", err)?;
            own.expect.clear();
        }
        Ok(Self(own))
    }

    /// Checks all of them in the scenario's own run, and those that still apply in each of these numbered runs. A
    /// measured run cannot be rewound, so each is made again.
    pub(crate) fn check(
        &self,
        runs: u64,
        record_of: impl Fn(u64) -> Option<RunRecord> + Sync,
        err: &mut dyn Write,
    ) -> io::Result<Exit> {
        let in_other_run = |run| {
            let mut record = record_of(run)?;
            record.expect = self.applying_to(&record);
            first_unmet(&format!("a run with seed {}", record.scenario.seed), &record)
        };
        let runs = if self.0.expect.iter().any(is_for_each_run) { runs } else { 0 };
        let unmet = first_unmet("the scenario's own run", &self.0)
            .or_else(|| (0..runs).into_par_iter().find_map_first(in_other_run));
        unmet.iter().try_for_each(|unmet| writeln!(err, "netsplit: {unmet}"))?;
        Ok(Exit::of_result(false, unmet.is_none()))
    }

    fn applying_to(&self, record: &RunRecord) -> Vec<Expectation> {
        let until = record.scenario.until;
        let is_reached = |it: &&Expectation| until >= self.0.scenario.until || is_settled_by(it, until);
        self.0.expect.iter().filter(|it| is_for_each_run(it)).filter(is_reached).cloned().collect()
    }
}

/// The command checks the properties of each run anyway.
fn is_for_each_run(expectation: &Expectation) -> bool {
    is_general(expectation) && !matches!(expectation, Expectation::Property { .. })
}

fn first_unmet(name: &str, record: &RunRecord) -> Option<String> {
    if record.expect.is_empty() {
        return None;
    }
    let unmet = expect::check(record).err()?.into_iter().next()?;
    Some(format!("{name} does not meet an expectation: {unmet}"))
}
