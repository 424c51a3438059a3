//! Arguments of `netsplit sweep`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use netsplit_explore::sweep::{BadSeeds, Seeds, Shard};
use netsplit_scenarios::measure::Measure;
use netsplit_sim::time::SimTime;

use super::SetArguments;
use super::SystemArguments;
use super::judge::JudgeArguments;
use crate::duration;

/// Selects the scenario, the seeds and the output file.
#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
pub struct SweepArguments {
    /// A subcommand to run instead of a sweep.
    #[command(subcommand)]
    pub instead: Option<SweepCommand>,
    /// A link, a scenario file (- for standard input), or a name such as raft/minority-leader
    #[arg(required = true)]
    pub what: Option<String>,
    /// Changes to its system.
    #[command(flatten)]
    pub system: SystemArguments,
    /// The range of seeds (end excluded) [default: 0..1000; with --vary, 1 to 10 seeds a point]
    #[arg(long, value_name = "RANGE")]
    pub seeds: Option<Seeds>,
    /// Run only every n-th seed: shard i of n, counted from 0
    #[arg(long, value_name = "I/N", default_value = "0/1")]
    pub shard: Shard,
    /// Write the rows to this file as CSV (.csv) or JSON lines (.jsonl), and print a summary of notable results
    #[arg(long, value_name = "FILE", value_parser = table_file)]
    pub out: Option<PathBuf>,
    /// What the histories must meet.
    #[command(flatten)]
    pub judge: JudgeArguments,
    /// The maximum number of steps per check, after which the verdict is unknown
    #[arg(long, value_name = "NUMBER", default_value_t = 5_000_000)]
    pub steps: u64,
    /// A variable and its values, such as rate=100..2000; given twice, a grid
    #[arg(long, value_name = "NAME[=VALUES]", conflicts_with = "shard")]
    pub vary: Vec<String>,
    /// What to measure, such as p99,goodput,recovered [default with --vary: p99]
    #[arg(long, value_name = "MEASURES", value_delimiter = ',')]
    pub measure: Vec<Measure>,
    /// In a service map, measure only this part: its servers, and its route if it has one
    #[arg(long, value_name = "NAME", requires = "vary", conflicts_with = "shard")]
    pub part: Option<String>,
    /// Say between which values the first measure crosses this limit, such as 50ms or 1%
    #[arg(long, value_name = "VALUE", requires = "vary", conflicts_with = "shard")]
    pub limit: Option<String>,
    /// The length of each run, such as 60s
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
    /// Print the points as CSV instead of a table
    #[arg(long, requires = "vary", conflicts_with_all = ["json", "out", "shard", "judge", "steps"])]
    pub csv: bool,
    /// Print the points as JSON, one object a line
    #[arg(long, requires = "vary", conflicts_with_all = ["out", "shard", "judge", "steps"])]
    pub json: bool,
    /// Run only this seed
    #[arg(long, value_name = "NUMBER", conflicts_with = "seeds")]
    pub seed: Option<u64>,
    /// The requests that the measures are about [default: all]
    #[arg(long, value_name = "KIND", value_parser = ["writes", "reads", "all"])]
    pub of: Option<String>,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
}

impl SweepArguments {
    /// The seeds that either option names.
    pub(crate) fn seeds(&self) -> Result<Option<Seeds>, BadSeeds> {
        Ok(self.seed.map(|seed| Seeds::new(seed..seed.saturating_add(1))).transpose()?.or(self.seeds.clone()))
    }

    /// Whether only reads are measured, or only writes.
    pub(crate) fn reads(&self) -> Option<bool> {
        self.of.as_deref().filter(|kind| *kind != "all").map(|kind| kind == "reads")
    }
}

/// The subcommands of `netsplit sweep`.
#[derive(Debug, Subcommand)]
pub enum SweepCommand {
    /// Merge the shards of a sweep
    Merge {
        /// The output files of the shards, in any order
        #[arg(required = true)]
        shards: Vec<PathBuf>,
        /// Write the merged rows to this file
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
}

fn table_file(text: &str) -> Result<PathBuf, &'static str> {
    let path = PathBuf::from(text);
    match path.extension().and_then(|ending| ending.to_str()) {
        Some("csv" | "jsonl") => Ok(path),
        _ => Err("the file name must end in .csv or .jsonl, which selects the output format"),
    }
}

pub(super) const HELP: &str = "\
Writes one row per seed: how the run ended, its digest, which properties were violated, the checkers' verdicts on
its history, operations by outcome, latencies (in nanoseconds; a pending request counts with its age), staleness of
reads, messages and bytes. The same seeds give identical output on any machine and with any number of shards.
--measure appends a column for each measure.

With --vary, it prints one row per point instead. Values are a range (100..2000), a range with a step (1s..10s:3s) or
a list (3,5,7 or ONE,ALL); without any, a range that suits the scenario. The variables are rate, request-time, workers, queue,
timeout, retries, backoff, retry-budget, fault-length, nodes, delay, round-trip, loss, the protocol's parameters,
any setting of a map's parts and calls (api.instances, api.db.timeout),
and any number of the document by its JSON pointer. A sweep has at most 400 points and 20,000 runs. In CSV and JSON,
a column's name ends in its unit, and each point has a link to its median run.

Examples:
  netsplit sweep raft/playground --service-time 1ms --vary rate=100..2000 --limit 150ms
  netsplit sweep my-scenario.json --vary rate --vary fault-length=1s..10s --measure recovered
  netsplit sweep raft/minority-leader --seeds 0..10000 --out leader.csv
  netsplit sweep my-scenario.json --judge linearizable,causal --seeds 0..1000 | head
  netsplit sweep raft/minority-leader --seeds 0..100000 --shard 3/8 --out part-3.csv
  netsplit sweep merge part-*.csv --out leader.csv

On a cluster, each task runs one shard: crates/netsplit-cli/CLUSTERS.md has a Slurm array and a Kubernetes job.

Every run is checked as `run` checks it: its properties, its history, its writes, and the file's expectations that
apply to it. An inconsistency or a lost write that the scenario expects is no failure. Without --vary, each model has
a column, and by default so has linearizability.

Exit codes: 0 success, 1 some seed violates a property or a consistency model, or loses a write, 2 bad usage, or the
files are not shards of one sweep, 3 a run did not finish, a check gave up, or an expectation is not met.";
