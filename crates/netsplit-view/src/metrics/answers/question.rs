//! A question and its URL encoding: `writes.during.r1`.

use std::fmt;
use std::str::FromStr;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::limits::PPM;
use netsplit_words::say;

/// Selects the requests to report on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The kind of operation.
    pub operations: Operations,
    /// The clients that sent them.
    pub clients: Clients,
    /// The phase of the run.
    pub phase: Phase,
    /// The index of the fault that defines the phases; defaults to the last.
    pub fault: Option<usize>,
    /// How the table next to the answer is split into rows.
    pub split: Split,
}

/// A kind of request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Operations {
    /// Operations that modify data.
    #[default]
    Writes,
    /// Reads.
    Reads,
    /// Reads and writes.
    All,
}

/// A group of clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Clients {
    /// All clients.
    #[default]
    All,
    /// The clients in the region at this index.
    Region(usize),
    /// A single client.
    One(NodeId),
}

/// A part of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// Before the fault started.
    Before,
    /// While the fault lasted.
    #[default]
    During,
    /// After the fault ended.
    After,
    /// The whole run.
    Whole,
}

/// How clients are grouped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Split {
    /// By region, if the run has regions.
    #[default]
    Region,
    /// Individually.
    Client,
}

impl Operations {
    /// All variants, with their names in URLs.
    pub const NAMED: [(Self, &str); 3] =
        [(Self::Writes, "writes"), (Self::Reads, "reads"), (Self::All, "all")];

    /// The label, capitalized to start a sentence.
    pub fn title(self) -> &'static str {
        match self {
            Self::Writes => say!("Writes"),
            Self::Reads => say!("Reads"),
            Self::All => say!("All requests"),
        }
    }
}

impl Phase {
    /// All variants, with their names in URLs.
    pub const NAMED: [(Self, &str); 4] =
        [(Self::Before, "before"), (Self::During, "during"), (Self::After, "after"), (Self::Whole, "whole")];

    /// The column heading.
    pub fn title(self) -> &'static str {
        match self {
            Self::Before => say!("Before"),
            Self::During => say!("During"),
            Self::After => say!("After"),
            Self::Whole => say!("Whole run"),
        }
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}.{}",
            Operations::NAMED[self.operations as usize].1,
            Phase::NAMED[self.phase as usize].1
        )?;
        match self.clients {
            Clients::All => {}
            Clients::Region(position) => write!(f, ".r{}", position + 1)?,
            Clients::One(id) => write!(f, ".{id}")?,
        }
        if let Some(position) = self.fault {
            write!(f, ".f{}", position + 1)?;
        }
        f.write_str(if self.split == Split::Client { ".clients" } else { "" })
    }
}

/// The error for an unrecognized word in a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadQuestion(String);

impl fmt::Display for BadQuestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&say!(
            "“{word}” is not part of a question; a valid example is ask=writes.during.r1.",
            word = self.0
        ))
    }
}

impl std::error::Error for BadQuestion {}

impl FromStr for Question {
    type Err = BadQuestion;

    /// The words may appear in any order, and each is optional.
    fn from_str(text: &str) -> Result<Self, BadQuestion> {
        let with = |question: Self, word: &str| {
            question.with(word).ok_or_else(|| BadQuestion(word.chars().take(30).collect()))
        };
        text.split('.').try_fold(Self::default(), with)
    }
}

impl Question {
    /// The question that a run opens on: about its writes, or about its reads if its loads only read.
    pub fn opening(record: &RunRecord) -> Self {
        let load = &record.scenario.extension.load;
        let only_reads = !load.is_empty()
            && load.len() == record.scenario.clients.len()
            && load.iter().all(|users| u64::from(users.reads_ppm) == PPM)
            && !record.script.iter().any(|entry| matches!(entry.what, Intervention::Request { .. }));
        Self {
            operations: if only_reads { Operations::Reads } else { Operations::Writes },
            ..Self::default()
        }
    }

    fn with(self, word: &str) -> Option<Self> {
        if let Some(&(operations, _)) = Operations::NAMED.iter().find(|(_, name)| *name == word) {
            return Some(Self { operations, ..self });
        }
        if let Some(&(phase, _)) = Phase::NAMED.iter().find(|(_, name)| *name == word) {
            return Some(Self { phase, ..self });
        }
        let position = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
        Some(match word.split_at_checked(1)? {
            _ if word == "clients" => Self { split: Split::Client, ..self },
            ("c", _) => Self { clients: Clients::One(word.parse().ok()?), ..self },
            ("r", number) => Self { clients: Clients::Region(position(number)?), ..self },
            ("f", number) => Self { fault: Some(position(number)?), ..self },
            _ => return None,
        })
    }
}
