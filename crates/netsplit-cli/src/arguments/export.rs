//! Arguments of `netsplit export`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_checkers::model::Model;
use netsplit_sim::time::SimTime;

use super::SetArguments;
use super::check;
use crate::duration;

/// Selects the input and the export format.
#[derive(Args, Debug)]
pub struct ExportArguments {
    /// Any input of `netsplit run`; for edn, porcupine and html also a history file
    pub what: String,
    /// The output format
    #[arg(long, value_enum)]
    pub format: Format,
    /// Write to this file instead of standard output
    #[arg(short, long, visible_alias = "output", value_name = "FILE")]
    pub out: Option<PathBuf>,
    /// The data type stored under a key; inferred from the operations for a file, known for a scenario
    #[arg(long, value_name = "MODEL", value_parser = check::model())]
    pub model: Option<Model>,
    /// Export only the operations on this key (edn, porcupine and html); Knossos checks one key at a time
    #[arg(long, value_name = "KEY")]
    pub key: Option<String>,
    /// Use a sequence's own names and values instead of n1 and x=1 (mermaid)
    #[arg(long)]
    pub names: bool,
    /// Override the scenario's seed
    #[arg(long, value_name = "NUMBER")]
    pub seed: Option<u64>,
    /// Export only up to this virtual time, such as 1.5s
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
}

impl Format {
    /// Returns whether the format contains the client history rather than messages.
    pub(crate) fn is_of_clients(self) -> bool {
        matches!(self, Self::Edn | Self::Porcupine | Self::Html)
    }
}

/// The export formats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    /// The client history, for Jepsen and Knossos
    Edn,
    /// The client history and the order that explains it, as data for Porcupine's visualisation
    Porcupine,
    /// A log with vector clocks, for ShiViz
    Shiviz,
    /// A sequence diagram, for Mermaid
    Mermaid,
    /// The trace, as JSON lines for `netsplit replay`
    Trace,
    /// The client history, its verdict and the order that explains it, as a standalone web page
    Html,
    /// The service map with its settings, as a flowchart for Mermaid and `netsplit run`
    Flowchart,
    /// The run as a scenario file
    Scenario,
    /// The end of a link to the run, such as #s=z1.…; add it to the page's address
    Link,
}

pub(super) const HELP: &str = "\
Examples:
  netsplit export raft/minority-leader --format edn > history.edn
  netsplit export register/ap-lab --format edn --key x > x.edn
  netsplit export raft/minority-leader --format html -o history.html
  netsplit export '#scenario=raft/minority-leader&step=120' --format mermaid
  netsplit export shop.json --format flowchart -o shop.mmd
  netsplit export shop.json --format link
  netsplit export old-jepsen.log --format edn

Exit codes: 0 success, 2 bad usage, 3 the run did not finish.";
