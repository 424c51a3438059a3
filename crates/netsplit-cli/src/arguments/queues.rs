//! Arguments of `netsplit queues`.

use clap::Args;
use netsplit_sim::limits;

/// Selects the queues and the length of each measurement.
#[derive(Args, Debug)]
pub struct QueuesArguments {
    /// Numbers of workers
    #[arg(long, value_name = "NUMBERS", value_delimiter = ',', default_value = "1,2", value_parser = clap::value_parser!(u32).range(1..=limits::WORKERS as i64))]
    pub workers: Vec<u32>,
    /// Utilisations: the fraction of time that a worker is busy
    #[arg(long, alias = "utilization", value_name = "SHARES", value_delimiter = ',', default_value = "0.5,0.8,0.9", value_parser = share)]
    pub utilisation: Vec<f64>,
    /// The number of requests in each of a row's ten runs
    #[arg(long, value_name = "NUMBER", default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(100..=limits::COUNT as i64))]
    pub requests: u32,
}

fn share(text: &str) -> Result<f64, &'static str> {
    let share = text.trim().parse().ok().filter(|share| (0.01..=0.99).contains(share));
    share.ok_or("utilisation must be from 0.01 to 0.99; at 1 a queue grows without bound")
}

pub(super) const HELP: &str = "\
M/M/c queues: requests arrive at random at one simulated server, with exponential service times. Times are
multiples of the mean service time; ± is the standard error over ten seeds. Near a utilisation of 1, a queue takes
a long time to settle and needs more requests.

Examples:
  netsplit queues
  netsplit queues --workers 1,4,16 --utilisation 0.7,0.95 --requests 1000000

Exit codes: 0 success, 2 bad usage.";
