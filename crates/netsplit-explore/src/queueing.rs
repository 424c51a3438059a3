//! The M/M/c queue: requests arrive at random, service times are exponential, and c workers share one queue.
//! Provides both the analytical predictions and measurements of a simulated server.

use std::collections::BTreeMap;

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::event::{Arrival, EventKind};
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::run::{Progress, Stopped};
use serde_json::json;
use thiserror::Error;

/// An M/M/c queue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Queue {
    /// c: the number of workers, at least one.
    pub workers: u32,
    /// ρ: the share of the time that a worker is busy, between 0 and 1.
    pub utilisation: f64,
}

/// Waiting statistics. Times are multiples of the mean service time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Waits {
    /// The share of requests that find every worker busy.
    pub delayed: f64,
    /// The mean time in the queue.
    pub mean_wait: f64,
    /// The 99th percentile of the time in the system (queueing plus service).
    pub p99: f64,
}

/// Why a queue could not be measured.
#[derive(Debug, Error)]
pub enum NotMeasured {
    /// The parameters exceed the limits of a run.
    #[error(transparent)]
    Refused(#[from] OpenError),
    /// The run did not finish.
    #[error(transparent)]
    Stopped(#[from] Stopped),
}

/// The mean time between two arrivals, in nanoseconds.
const GAP: u64 = 1_000_000;

impl Queue {
    /// Predicts the statistics with Erlang's C formula.
    pub fn predicted(self) -> Waits {
        let workers = f64::from(self.workers);
        let offered = workers * self.utilisation;
        let blocked =
            (1..=self.workers).fold(1.0, |fewer, k| offered * fewer / (f64::from(k) + offered * fewer));
        let delayed = blocked / (1.0 - self.utilisation * (1.0 - blocked));
        // For a request that has to wait, the waiting time is exponential with this rate.
        let rate = workers - offered;
        let longer_than = |t: f64| {
            let spread = if (rate - 1.0).abs() < 1e-9 {
                t * libm::exp(-t)
            } else {
                (libm::exp(-t) - libm::exp(-rate * t)) / (rate - 1.0)
            };
            libm::exp(-t) + delayed * spread
        };
        let (p99, _) = (0..60).fold((0.0, 10.0 + 10.0 / rate), |(low, high), _| {
            let middle = f64::midpoint(low, high);
            if longer_than(middle) > 0.01 { (middle, high) } else { (low, middle) }
        });
        Waits { delayed, mean_wait: delayed / rate, p99 }
    }

    /// Measures the statistics in a run of `requests` requests.
    pub fn measured(self, requests: u32, seed: u64) -> Result<Waits, NotMeasured> {
        let service = GAP as f64 * f64::from(self.workers) * self.utilisation;
        let mut run = open(&self.record(service as u64, requests, seed)?)?;
        let (mut arrived, mut stays) = (BTreeMap::new(), Vec::new());
        while run.step_forward()? == Progress::Arrived {
            match run.event(run.step()).map(|event| event.kind) {
                Some(EventKind::Deliver { message, arrival: Arrival::Queued, .. }) => {
                    arrived.insert(message, run.now());
                }
                Some(EventKind::Deliver { message, .. }) => {
                    stays.extend(arrived.remove(&message).map(|at| run.now().since(at).0));
                }
                _ => {}
            }
        }
        stays.sort_unstable();
        let load = run.load(NodeId::server(0)).unwrap_or_default();
        let begun = load.begun.max(1) as f64;
        Ok(Waits {
            delayed: load.delayed as f64 / begun,
            mean_wait: load.waited.0 as f64 / begun / service,
            p99: stays.get(stays.len() * 99 / 100).map_or(0.0, |stay| *stay as f64 / service),
        })
    }

    /// A scenario with one server that only answers reads. The client gives up on each request immediately,
    /// so that arrivals never depend on responses.
    fn record(self, service: u64, requests: u32, seed: u64) -> Result<RunRecord, OpenError> {
        let exponential = |mean| json!({ "shifted_exponential": { "min": 0, "mean": mean } });
        let reads = json!({ "start": 0, "gap": exponential(GAP), "keys": 1, "reads": limits::PPM, "count": requests });
        let capacity =
            json!({ "workers": self.workers, "queue": limits::QUEUE, "time": exponential(service) });
        let gives_up = json!({ "client": "c1", "timeout": 1, "retries": 0, "backoff": 0, "jitter": 0 });
        let document = json!({
            "protocol": "gossip", "nodes": 1, "seed": seed.to_string(), "until": limits::UNTIL,
            "network": { "link": { "delay": { "constant": GAP } } },
            "clients": [{ "workload": { "open": reads } }],
            "script": [
                { "at": 0, "do": { "set": { "capacity": capacity } } },
                { "at": 0, "do": { "set": { "retries": gives_up } } },
            ],
        });
        RunRecord::from_json(&document.to_string())
    }
}

/// The mean of independent measurements, and its standard error.
pub fn mean_and_error(values: &[f64]) -> (f64, f64) {
    let count = values.len() as f64;
    let mean = values.iter().sum::<f64>() / count;
    let squares: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
    (mean, libm::sqrt(squares / (count - 1.0) / count))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_formulas_give_the_numbers_of_the_textbooks() {
        for utilisation in [0.1, 0.5, 0.8, 0.95] {
            let one = Queue { workers: 1, utilisation }.predicted();
            assert!((one.mean_wait - utilisation / (1.0 - utilisation)).abs() < 1e-9);
            assert!((one.p99 * (1.0 - utilisation) - 4.605).abs() < 1e-3);
        }
        assert!((Queue { workers: 2, utilisation: 0.8 }.predicted().delayed - 0.711).abs() < 1e-3);
    }

    #[test]
    fn a_simulated_server_agrees_with_them_within_four_standard_errors() {
        let figures: [fn(&Waits) -> f64; 3] = [|it| it.delayed, |it| it.mean_wait, |it| it.p99];
        let queues = [(1, 0.3), (1, 0.5), (1, 0.8), (2, 0.5), (2, 0.8), (8, 0.7)];
        for (workers, utilisation) in netsplit_seeds::one_in(4, queues) {
            let queue = Queue { workers, utilisation };
            let runs: Vec<_> = (0..12).map(|seed| queue.measured(30_000, seed).expect("it runs")).collect();
            for figure in figures {
                let (mean, error) = mean_and_error(&runs.iter().map(figure).collect::<Vec<_>>());
                let predicted = figure(&queue.predicted());
                assert!(
                    (mean - predicted).abs() < 4.0 * error,
                    "{queue:?}: {mean} ± {error}, not {predicted}"
                );
                assert!(error < predicted / 20.0, "{queue:?}: an error of {error} proves nothing");
            }
        }
    }
}
