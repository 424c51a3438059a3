//! Seeds that are worth inspecting, each with the reason.

use std::collections::BTreeMap;

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::document::expectation::Answer;

use super::plan::Plan;
use super::row::{Ended, Row};
use crate::batch::Sample;

/// Seeds that are worth inspecting for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlier {
    /// The reason, such as `election-safety is violated` or `the slowest: p99 of latency is 812.000 ms`.
    pub reason: String,
    /// The number of seeds with this reason.
    pub count: u64,
    /// The first few of these seeds.
    pub seeds: Vec<u64>,
}

/// The maximum number of seeds listed per reason.
const NAMED: usize = 3;
const P99: Quantile = Quantile(990_000);

/// The outliers among the rows seen so far.
#[derive(Clone, Debug, Default)]
pub struct Outliers {
    /// Failures, which do not depend on a comparison with other runs.
    wrong: BTreeMap<String, (u64, Vec<u64>)>,
    /// The maximum of each metric, with its seed.
    most: [Option<(u64, u64)>; 3],
}

impl Outliers {
    /// Examines one row. Rows must be added in seed order.
    pub fn add(&mut self, plan: &Plan, row: &Row) {
        let extremes = [row.latency_at(P99).unwrap_or(0), row.unanswered + row.info, row.stalest.versions];
        self.examine(plan, row, (row.ended == Ended::Livelock).then(|| "a livelock".to_owned()), extremes);
    }

    /// The same with the measures that people are shown elsewhere, and the reason why a run stopped.
    pub fn add_measured(&mut self, plan: &Plan, row: &Row, sample: &Sample) {
        let requests = &sample.readings[0].summary;
        let extremes =
            [requests.percentile(P99).unwrap_or_default().0, requests.failed(), row.stalest.versions];
        self.examine(plan, row, sample.verdict.stopped.clone(), extremes);
    }

    fn examine(&mut self, plan: &Plan, row: &Row, stopped: Option<String>, extremes: [u64; 3]) {
        let violated = row.violated.iter().map(|name| format!("{name} is violated"));
        let verdicts = plan.judged().iter().zip(&row.verdicts);
        let broken = verdicts.filter(|(_, answer)| **answer == Answer::Violation);
        let broken = broken.map(|(claim, _)| format!("not {}", claim.name()));
        for reason in violated.chain(broken).chain(stopped) {
            let (count, seeds) = self.wrong.entry(reason).or_default();
            *count += 1;
            if seeds.len() < NAMED {
                seeds.push(row.seed);
            }
        }
        for (most, number) in self.most.iter_mut().zip(extremes) {
            if number > most.map_or(0, |(number, _)| number) {
                *most = Some((number, row.seed));
            }
        }
    }

    /// All outliers, failures first.
    pub fn list(&self) -> Vec<Outlier> {
        let wrong = self.wrong.iter().map(|(reason, (count, seeds))| Outlier {
            reason: reason.clone(),
            count: *count,
            seeds: seeds.clone(),
        });
        let most = self.most.iter().enumerate().filter_map(|(which, most)| {
            let (number, seed) = (*most)?;
            Some(Outlier { reason: seed_label(which, number), count: 1, seeds: vec![seed] })
        });
        wrong.chain(most).collect()
    }
}

fn seed_label(which: usize, number: u64) -> String {
    match which {
        0 => format!("the slowest: p99 latency is {:.3} ms", number as f64 / 1e6),
        1 => format!("the least available: {number} requests not answered"),
        _ => format!("the stalest: a read {number} versions behind"),
    }
}
