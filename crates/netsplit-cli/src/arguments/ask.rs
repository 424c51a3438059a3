//! Arguments of `netsplit ask`.

use clap::Args;
use clap::builder::PossibleValuesParser;
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::{gallery, limits, region_presets};
use netsplit_sim::time::{SimDuration, SimTime};

use crate::duration;

/// Selects the system, the fault and the requests to report on.
#[derive(Args, Debug)]
pub struct AskArguments {
    /// A link, a scenario file (- for standard input), or a name such as raft/minority-leader
    #[arg(default_value = gallery::FIRST)]
    pub what: String,
    /// Override the scenario's number of servers
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..=limits::NODES as i64))]
    pub nodes: Option<u16>,
    /// Spread servers and clients over this many regions: Frankfurt, Virginia, Oregon, Tokyo, Sydney
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u8).range(1..=netsplit_sim::limits::REGIONS as i64))]
    pub regions: Option<u8>,
    /// The round-trip time between any two of these regions
    #[arg(long, value_name = "TIME", default_value = "80ms", requires = "regions")]
    pub apart: SimDuration,
    /// Spread servers and clients over three regions of a cloud provider instead
    #[arg(long, value_name = "NAME", conflicts_with = "regions", value_parser = PossibleValuesParser::new(region_presets::PRESETS.iter().map(|preset| preset.name)))]
    pub preset: Option<String>,
    /// Cut this region off from 10 s to 20 s, and run up to 30 s
    #[arg(long, value_name = "REGION")]
    pub cut: Option<String>,
    /// The requests to report on; defaults to the link's choice, or else writes
    #[arg(long, value_name = "KIND", value_parser = ["writes", "reads", "all"])]
    pub of: Option<String>,
    /// Print rows per client instead of per region
    #[arg(long)]
    pub by_client: bool,
    /// The fault to report on, counted from 1; defaults to the link's choice, or else the last fault
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..))]
    pub fault: Option<u16>,
    /// Combine the requests of all seeds in this range (end excluded)
    #[arg(long, value_name = "RANGE")]
    pub seeds: Option<Seeds>,
    /// Run up to this virtual time, such as 1.5s, 300ms or 2m
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
}

pub(super) const HELP: &str = "\
Prints the same sentence and numbers as the page's Answers panel. A request is timed from when its client wanted to
send it, across all attempts. An unanswered request counts with the time it has waited; “≥” marks where that matters.

Examples:
  netsplit ask --nodes 5 --regions 3 --apart 80ms --cut Frankfurt
  netsplit ask --preset aws --cut Virginia --of reads --seeds 0..100
  netsplit ask raft/leader-crash --by-client

Exit codes: 0 success, 1 a property was violated for some seed, 2 bad usage, 3 a run did not finish.";
