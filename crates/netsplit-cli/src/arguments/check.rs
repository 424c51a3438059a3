//! Arguments of `netsplit check`.

use std::path::PathBuf;

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::initial::Initial;
use netsplit_formats::history::reading::{Nil, Reading, RowOrder};
use netsplit_sim::time::SimTime;

use super::SetArguments;
use crate::duration;

/// Selects the history and the consistency models to check.
#[derive(Args, Debug)]
pub struct CheckArguments {
    /// A history file (- for standard input), or any input of `netsplit run`
    pub what: String,
    /// The data type stored under a key; inferred from the operations for a file, known for a scenario
    #[arg(long, value_name = "MODEL", value_parser = model())]
    pub model: Option<Model>,
    /// Consistency models to check, comma-separated, or all; defaults to linearizable (regular for --model siblings)
    #[arg(long, value_name = "CLAIMS", value_delimiter = ',', value_parser = claims())]
    pub consistency: Vec<String>,
    /// What a read of nil in a file means: an unknown result, or that there was no value; by default, both must pass
    #[arg(long, value_name = "MEANING", value_parser = nil())]
    pub nil: Option<Nil>,
    /// What orders a file's rows; by default, lines and times that disagree must give the same verdict
    #[arg(long, value_name = "BY", value_parser = order())]
    pub order: Option<RowOrder>,
    /// The value that every register or counter in a file starts with
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    pub initial: Option<Initial>,
    /// The maximum number of steps in a search
    #[arg(long, value_name = "STEPS", default_value_t = Budget::USUAL.0)]
    pub budget: u64,
    /// Override the scenario's seed
    #[arg(long, value_name = "NUMBER")]
    pub seed: Option<u64>,
    /// Check the client history up to this virtual time, such as 1.5s
    #[arg(long, value_name = "TIME", value_parser = duration::parse)]
    pub until: Option<SimTime>,
    /// Print one JSON object for each claim
    #[arg(long)]
    pub json: bool,
    /// Changes to its parameters.
    #[command(flatten)]
    pub set: SetArguments,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

impl CheckArguments {
    /// How to read a history file.
    pub(crate) fn reading(&self) -> Reading {
        Reading { nil: self.nil, order: self.order, initial: self.initial.clone() }
    }

    /// Returns the consistency models to check for objects of this model.
    pub(crate) fn claims(&self, model: Model) -> Vec<Consistency> {
        let is_asked = |name: &&str| self.consistency.iter().any(|asked| asked == name);
        match &*self.consistency {
            [] => vec![Consistency::headline(model)],
            _ if is_asked(&ALL) => Consistency::of(model),
            _ => {
                let names = Consistency::of(Model::Register).into_iter().map(Consistency::name);
                names.filter(is_asked).filter_map(|name| Consistency::named(name, model)).collect()
            }
        }
    }
}

pub(crate) const ALL: &str = "all";

pub(super) fn model() -> impl TypedValueParser<Value = Model> {
    PossibleValuesParser::new(Model::EVERY.iter().copied().map(Model::name))
        .map(|name| Model::named(&name).expect("the parser accepts only model names"))
}

fn nil() -> impl TypedValueParser<Value = Nil> {
    PossibleValuesParser::new(["unknown", "empty"])
        .map(|name| if name == "empty" { Nil::Empty } else { Nil::Unknown })
}

fn order() -> impl TypedValueParser<Value = RowOrder> {
    PossibleValuesParser::new(["lines", "times"])
        .map(|name| if name == "times" { RowOrder::Times } else { RowOrder::Lines })
}

fn claims() -> PossibleValuesParser {
    let names = Consistency::of(Model::Register).into_iter().map(Consistency::name);
    PossibleValuesParser::new(names.chain([ALL]))
}

pub(super) const HELP: &str = "\
Histories are read in Jepsen's formats: EDN maps, in a vector or one per line, the same in JSON, or log
lines such as
  INFO  jepsen.util - 0  :invoke  :write  3
with keys as [key value] or in a :key field. Maelstrom client messages are also accepted. Log lines that
contain no operation are skipped and counted. Input without a history is rejected, with the reason.

With --json each claim is an object: history, claim, model, verdict (ok, violation or unknown), sentence,
answered, unanswered, unchecked (reads of nil), hints, order and, for a violation, proof, witness and stuck.
Operations are numbered from 0.

Examples:
  netsplit check history.edn
  netsplit check history.edn --model cas-register --budget 50000000
  netsplit check raft/minority-leader --consistency all
  netsplit check '#scenario=raft/minority-leader&step=120' --json
  netsplit export raft/minority-leader --format edn | netsplit check -

Exit codes: 0 no violation, 1 violation, 2 not a history or bad usage, 3 unknown because no read could
be checked, the verdict depends on --nil or --order, the search exceeded its step budget, the run did not
finish, or it ignored a setting.";
