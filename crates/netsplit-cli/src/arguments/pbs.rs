//! Arguments of `netsplit pbs`.

use clap::Args;
use netsplit_explore::pbs::legs::Legs;
use netsplit_explore::typed;
use netsplit_sim::time::SimDuration;

/// Describes the replicated store and the number of trials.
#[derive(Args, Debug)]
pub struct PbsArguments {
    /// Delays of a write, its acknowledgement, a read and its reply; if omitted, measure both tables of the paper
    #[arg(long, value_name = "DELAYS", value_parser = typed::legs)]
    pub legs: Option<Legs>,
    /// The number of replicas of a key
    #[arg(short = 'N', long, value_name = "N", default_value_t = 3, requires = "legs")]
    pub replicas: u8,
    /// The number of replicas that must answer a read
    #[arg(short = 'R', long, value_name = "R", default_value_t = 1, requires = "legs")]
    pub read: u8,
    /// The number of replicas that must acknowledge a write
    #[arg(short = 'W', long, value_name = "W", default_value_t = 1, requires = "legs")]
    pub write: u8,
    /// The one-way delay to each replica, in order: 0ms,75ms,75ms
    #[arg(long, value_name = "TIMES", value_delimiter = ',', value_parser = typed::duration, requires = "legs")]
    pub offsets: Vec<SimDuration>,
    /// One or more times between a write and the read: 0ms,5ms,10ms
    #[arg(long, value_name = "TIMES", value_delimiter = ',', value_parser = typed::duration, requires = "legs")]
    pub t: Vec<SimDuration>,
    /// Simulate the real protocol message by message instead of only sampling the delays; each t is then a separate
    /// experiment
    #[arg(long)]
    pub protocol: bool,
    /// The number of trials per row, rounded up to a multiple of 100
    #[arg(long, value_name = "NUMBER", default_value_t = 1_000_000, value_parser = clap::value_parser!(u64).range(100..=1_000_000_000))]
    pub trials: u64,
    /// The seed for all random sampling
    #[arg(long, value_name = "NUMBER", default_value_t = 7)]
    pub seed: u64,
}

pub(super) const HELP: &str = "\
Runs the trials of Bailis et al. (VLDB 2012): a write waits for W acknowledgements, and a time t after it returns,
a read takes the first R of N replies. Without --legs, both tables in the paper are measured and compared.

Delays are written as 3ms, uniform(1ms, 4ms), exp(5ms) or exp(.2/ms), lognormal(20ms, .5),
pareto(1.05ms, 1.51), or as a mixture of these. A single delay applies to all four legs. To change some legs,
give a name (LNKD-SSD, LNKD-DISK, YMMR) or one delay first, followed by the delays that differ.

Examples:
  netsplit pbs
  netsplit pbs --legs LNKD-DISK -R 1 -W 2 --t 0ms,10ms,50ms
  netsplit pbs --legs 'LNKD-SSD; W = 38% pareto(1.05ms, 1.51) + 62% exp(.183/ms)'
  netsplit pbs --legs 'A R S = exp(2ms); W = 90% 1ms + 10% uniform(5ms, 50ms)' -N 5 -R 2 -W 2
  netsplit pbs --protocol --trials 100000
  netsplit pbs --legs LNKD-DISK --offsets 0ms,75ms,75ms

Exit codes: 0 success, 2 bad usage, 3 a number in the tables is out of tolerance.";
