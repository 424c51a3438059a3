//! Arguments of `netsplit ask`.

use super::judge::JudgeArguments;
use std::path::PathBuf;

use clap::Args;
use netsplit_scenarios::gallery;
use netsplit_sim::time::SimTime;

use super::{SeedArguments, SetArguments, SystemArguments};
use crate::duration;
use crate::requirement::Requirement;

/// Selects the system, the fault and the requests to report on.
#[derive(Args, Debug)]
pub struct AskArguments {
    /// A link, a scenario file (- for standard input), or a name such as raft/minority-leader
    #[arg(default_value = gallery::FIRST)]
    pub what: String,
    /// Changes to the scenario.
    #[command(flatten)]
    pub system: SystemArguments,
    /// The requests to report on; defaults to the link's choice, or else writes
    #[arg(long, value_name = "KIND", value_parser = ["writes", "reads", "all"])]
    pub of: Option<String>,
    /// The part of the run to report on; defaults to the link's choice, or else during the fault, but to whole with
    /// --json or --require and without --fault
    #[arg(long, value_name = "PHASE", value_parser = ["before", "during", "after", "whole"])]
    pub when: Option<String>,
    /// Print rows per client instead of per region
    #[arg(long)]
    pub by_client: bool,
    /// The fault to report on, counted from 1; defaults to the link's choice, or else the last fault
    #[arg(long = "fault", value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..))]
    pub fault_number: Option<u16>,
    /// The seeds whose requests are combined.
    #[command(flatten)]
    pub seeds: SeedArguments,
    /// Run up to this virtual time, such as 1.5s, 300ms or 2m
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
    /// Exit with 1 unless a measure meets a threshold, such as 'p99<50ms' or 'failed<=0.1%'; may be repeated
    #[arg(long, value_name = "THRESHOLD")]
    pub require: Vec<Requirement>,
    /// What the histories must meet.
    #[command(flatten)]
    pub judge: JudgeArguments,
    /// Print one JSON object with all measures
    #[arg(long, conflicts_with = "csv")]
    pub json: bool,
    /// Print the table as CSV with all measures
    #[arg(long)]
    pub csv: bool,
    /// Also print a link that opens the run on the page; the JSON object always has it
    #[arg(long, conflicts_with = "csv")]
    pub link: bool,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

pub(super) const HELP: &str = "\
Prints the same sentences and numbers as the page's Answers panel. A request is answered, failed or still in flight.
Latency is that of the answered requests, from arrival to answer, across all attempts.

With a load, a service time or a fault, a gallery scenario without a load of its own runs for 30 s, and any other
to its end. A run is extended to at least 10 s after the fault, unless --until says otherwise.

Measures, for --require, --json and --csv:
  seconds            p50, p95, p99, p99.9, mean, outage, recovery, wait
  requests a second  offered, attempts, goodput
  shares, 0 to 1     failed, recovered, utilisation, waited
  numbers            queue, dropped
Infinity is written as inf (in JSON a string), and nothing to measure as null in JSON and an empty cell in CSV.
Over seeds, requests are pooled; `recovered` is a mean, and other values are medians.

--require takes <, <=, > or >=, and a limit in ms, s, % or /s. A failed request is infinitely slow, an outage that is
not over is infinitely long, a system that stays slow has not recovered, and nothing to measure fails. A threshold must
hold for the reads and for the writes, over the whole run and during each fault, unless --of, --when or --fault chooses
among these. It must hold for each of the seeds 0 to 19 and the scenario's own, unless --seed or --seeds names others;
but recovered is the share of the seeds that recover.

Examples:
  netsplit ask --nodes 5 --regions 3 --apart 80ms --cut Frankfurt
  netsplit ask --preset aws --rate 100 --crash leader-region --seeds 0..100
  netsplit ask --rate 400 --service-time 1ms --require 'p99<150ms' --require 'failed<0.1%'
  netsplit ask --rate 200 --pause leader --for 1s --every 5s --json
  netsplit ask raft/leader-crash --by-client

Exit codes: 0 success, 1 some seed violates a property or a consistency model, or loses a write, or a requirement is not
met, 2 bad usage, 3 a run did not finish or ignored a setting, or a check gave up.";
