//! The result for one seed.

use netsplit_checkers::history::{History, Outcome, Time};
use netsplit_checkers::measures::{Latencies, Quantile, Span};
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::expectation::Answer;
use netsplit_scenarios::measure::Measure;
use netsplit_sim::encode::Digest;

use super::plan::Plan;
use crate::batch::{Sample, Trial};

/// The result for one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The seed.
    pub seed: u64,
    /// How its run ended.
    pub ended: Ended,
    /// The digest of the run at its end.
    pub digest: Digest,
    /// The number of events and interventions.
    pub events: u64,
    /// Names of the properties that were violated, each once, in the order of the protocol's list.
    pub violated: Vec<&'static str>,
    /// The checkers' verdicts, in the order of the plan's claims.
    pub verdicts: Vec<Answer>,
    /// Operations that took effect.
    pub ok: u64,
    /// Operations that did not take effect.
    pub fail: u64,
    /// Operations whose clients gave up. They may have taken effect.
    pub info: u64,
    /// Operations that were still unanswered at the end.
    pub unanswered: u64,
    /// The share of operations answered, in parts per million; `None` if there were no requests.
    pub answered_ppm: Option<u32>,
    /// Latencies at [`Quantile::REPORTED`]; empty if there were no operations. Unanswered operations count
    /// with their age, so these can be far above those of a [`Measure`](netsplit_scenarios::measure::Measure).
    pub latency: Vec<Latency>,
    /// Reads with a known result.
    pub reads: u64,
    /// Reads that returned a superseded value.
    pub stale_reads: u64,
    /// The worst staleness.
    pub stalest: Stalest,
    /// Messages sent.
    pub messages: u64,
    /// The total size of these messages on the wire, in bytes.
    pub bytes: u64,
}

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ended {
    /// The run reached its end.
    Complete,
    /// The run stopped early, as when too many events occur at one instant.
    Livelock,
    /// The run had more operations than are retained, so they are not counted.
    TooMany,
}

/// The latency at a quantile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latency {
    /// The quantile.
    pub quantile: Quantile,
    /// The latency in nanoseconds.
    pub nanos: u64,
    /// Whether the value may still grow, because waiting operations are counted below it.
    pub at_least: bool,
}

/// The worst staleness of any read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stalest {
    /// k: the number of newer versions acknowledged before the read started.
    pub versions: u64,
    /// t: how long the returned value had been superseded.
    pub time: Span,
}

impl Ended {
    /// The name used in the table.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Complete => "complete",
            Self::Livelock => "livelock",
            Self::TooMany => "too-many-operations",
        }
    }
}

impl Row {
    /// Runs one seed. Also returns the sample, whose one reading has these measures.
    pub fn measured(plan: &Plan, seed: u64, measures: &[Measure]) -> Result<(Self, Sample), OpenError> {
        let mut trial = Trial::begin(plan.task(seed, measures))?;
        let sample = trial.finish();
        Ok((Self::of(&trial, &sample), sample))
    }

    /// The row of a finished trial.
    pub(super) fn of(trial: &Trial, sample: &Sample) -> Self {
        let (run, verdict, stale) = (&trial.run, &sample.verdict, sample.verdict.staleness);
        let traffic = run.traffic();
        let mut row = Self {
            seed: sample.seed,
            ended: if verdict.stopped.is_some() { Ended::Livelock } else { Ended::Complete },
            digest: run.digest(),
            events: run.step().0,
            violated: trial.assessment.iter().flat_map(|it| it.violated.clone()).collect(),
            verdicts: verdict.claims.iter().map(|(_, answer)| *answer).collect(),
            ok: 0,
            fail: 0,
            info: 0,
            unanswered: 0,
            answered_ppm: None,
            latency: Vec::new(),
            reads: stale.reads,
            stale_reads: stale.stale_reads,
            stalest: Stalest { versions: stale.versions, time: Span(stale.nanos) },
            messages: traffic.iter().map(|kind| u64::from(kind.messages)).sum(),
            bytes: traffic.iter().map(|kind| kind.bytes).sum(),
        };
        match &trial.history {
            Some(history) => row.measure(history, Time(run.now().0)),
            None => row.ended = Ended::TooMany,
        }
        row
    }

    fn measure(&mut self, history: &History, by: Time) {
        for operation in history.operations() {
            *match &operation.returned {
                Some((_, Outcome::Ok(_))) => &mut self.ok,
                Some((_, Outcome::Fail)) => &mut self.fail,
                Some((_, Outcome::Info)) => &mut self.info,
                None => &mut self.unanswered,
            } += 1;
        }
        let latencies = Latencies::of(history.operations(), by);
        self.answered_ppm = latencies.answered_share().map(|share| (share * 1e6).round() as u32);
        let reported = Quantile::REPORTED.into_iter().filter_map(|quantile| {
            let percentile = latencies.percentile(quantile)?;
            Some(Latency { quantile, nanos: percentile.span.0, at_least: percentile.at_least })
        });
        self.latency = reported.collect();
    }

    /// The latency at a quantile, in nanoseconds.
    pub(crate) fn latency_at(&self, quantile: Quantile) -> Option<u64> {
        self.latency.iter().find(|latency| latency.quantile == quantile).map(|latency| latency.nanos)
    }
}
