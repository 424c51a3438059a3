//! Arguments of `netsplit review`.

use std::path::PathBuf;

use clap::Args;
use netsplit_sim::extension::Rate;
use netsplit_sim::time::SimDuration;

use super::{SeedArguments, SetArguments};
use crate::requirement::Requirement;

/// Selects the map, what it must withstand, and the output.
#[derive(Args, Debug)]
pub struct ReviewArguments {
    /// A Mermaid flowchart, a map or a scenario file (- for standard input), a link, or a name such as services/shop
    #[arg(value_name = "MAP")]
    pub what: String,
    /// Requests a second during the faults, from all users together; defaults to the map's own
    #[arg(long, value_name = "NUMBER")]
    pub rate: Option<Rate>,
    /// The seeds of each fault.
    #[command(flatten)]
    pub seeds: SeedArguments,
    /// Also find how many instances serve this many requests a second (needs --p99)
    #[arg(long, value_name = "NUMBER", requires = "p99")]
    pub serve: Option<Rate>,
    /// The latency that 99 % of those must stay under, such as 200ms
    #[arg(long, value_name = "TIME", requires = "serve")]
    pub p99: Option<SimDuration>,
    /// Exit with 1 unless this holds: no-single-point, no-data-loss, no-double-charge, recovers, 'capacity>2000', or a
    /// threshold such as 'failed<5%'; may be repeated
    #[arg(long, value_name = "WHAT", value_parser = demand)]
    pub require: Vec<(String, Demand)>,
    /// Print Markdown, in which each row links to its run
    #[arg(long, conflicts_with = "json")]
    pub markdown: bool,
    /// Print one JSON object
    #[arg(long)]
    pub json: bool,
    /// The address of your copy of the page, for the links
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    pub page: String,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

/// What a review must show.
#[derive(Clone, Debug)]
pub enum Demand {
    /// No crash of one server keeps a route failing.
    NoSinglePoint,
    /// No fault loses an acknowledged write.
    NoDataLoss,
    /// No fault charges twice.
    NoDoubleCharge,
    /// Every route recovers from every fault, and is as fast as before.
    Recovers,
    /// No part saturates below this rate.
    Capacity(Rate),
    /// A threshold during each fault of one server.
    Threshold(Requirement),
}

fn demand(text: &str) -> Result<(String, Demand), String> {
    let text: String = text.split_whitespace().collect();
    let demand = match text.as_str() {
        "no-single-point" => Demand::NoSinglePoint,
        "no-data-loss" => Demand::NoDataLoss,
        "no-double-charge" => Demand::NoDoubleCharge,
        "recovers" => Demand::Recovers,
        _ if let Some(rate) = text.strip_prefix("capacity>") => {
            Demand::Capacity(rate.trim_start_matches('=').trim_end_matches("/s").parse::<Rate>().map_err(|error| error.to_string())?)
        }
        _ => Demand::Threshold(text.parse().map_err(|error| {
            format!("{error}; or write no-single-point, no-data-loss, no-double-charge, recovers or 'capacity>2000'")
        })?),
    };
    Ok((text, demand))
}

pub(super) const HELP: &str = "\
Crashes, cuts off and slows one instance of each part, each whole part, and each region. Each fault is run with the
seeds 0 to 19 and the map's own, and its row shows the worst results. The map's own faults and later changes are left out,
and its rates are constant. The table has the worst fault first.

A single point of failure is a part of which one crashed server keeps a route failing. The rate of the bottleneck is
extrapolated from its utilization; the answer to --serve is confirmed with every seed.

A threshold has the form of `netsplit ask --require`, and must hold for the reads and for the writes during each fault
of one server. A map that fails without any fault, or has settings that its runs ignore, meets no requirement.

Examples:
  netsplit review services/shop
  netsplit review shop.mmd --serve 2000 --p99 200ms
  netsplit review shop.mmd --require no-single-point --markdown --page https://example.org/netsplit/

Exit codes: 0 success, 1 a requirement is not met or no size suffices, 2 bad usage, 3 a run did not finish, a
setting was ignored, the import of a flowchart is in doubt, or the size of a Raft or quorum cluster is unknown.";
