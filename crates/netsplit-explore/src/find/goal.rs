//! What a search looks for.

use netsplit_scenarios::document::expectation::{Claim, Expectation};
use netsplit_sim::run::Run;
use netsplit_words::{say, told};
use serde::{Deserialize, Serialize};

/// A condition on a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// Any property is violated, or the protocol breaks the consistency that it claims, also by losing a write.
    Failure,
    /// The property with this name is violated.
    Property(String),
    /// The clients' history violates this consistency model.
    Inconsistent(Claim),
    /// Two running servers lead at the same time.
    TwoLeaders,
    /// Several candidates stand in the same round, and none of them wins it.
    SplitVote,
    /// A read misses a write that was acknowledged before it began.
    StaleRead,
    /// The replicas converge without an acknowledged write.
    LostWrite,
    /// No client is answered although the faults have ended.
    NoProgress,
    /// An expectation of the scenario format is met.
    Expectation(Expectation),
    /// The simulator cannot continue the run. Every search reports this, whatever its goal.
    Abort,
}

/// A goal that makes sense for a protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// Its name on the command line: `two-leaders`.
    pub name: String,
    /// The end of the sentence "Find a run where …".
    pub label: String,
    /// The goal.
    pub goal: Goal,
}

/// The goals for a run's protocol. The first is the default.
pub(super) fn offers(run: &dyn Run) -> Vec<Offer> {
    let about = run.about();
    // A graph may hold several clusters, and its clients' history is not that of a register.
    let is_one_cluster = run.map().is_none();
    let has_leaders = is_one_cluster && run.facts().has_leaders();
    let has_clients = run.topology().clients > 0 && !about.functions.is_empty();
    let is_store = has_clients && is_one_cluster;
    let not_linearizable = Goal::Inconsistent(Claim("linearizable"));
    let general = [
        (true, "failure", say!("a promise is broken"), Goal::Failure),
        (has_leaders, "two-leaders", say!("two servers lead at once"), Goal::TwoLeaders),
        (has_leaders && run.facts().has_candidates(), "split-vote", say!("a vote is split"), Goal::SplitVote),
        (is_store, "stale-read", say!("a read is stale"), Goal::StaleRead),
        (is_store, "lost-write", say!("an acknowledged write is lost"), Goal::LostWrite),
        (is_store, "not-linearizable", say!("the clients’ history is not linearizable"), not_linearizable),
        (
            has_clients,
            "no-progress",
            say!("nobody is answered after the faults have ended"),
            Goal::NoProgress,
        ),
    ];
    let general = general.into_iter().filter(|(applies, ..)| *applies);
    let general =
        general.map(|(_, name, label, goal)| Offer { name: name.into(), label: label.into(), goal });
    let properties = about.properties.iter().map(|property| Offer {
        name: property.name.to_owned(),
        label: say!("“{title}” is violated", title = told(property.title)),
        goal: Goal::Property(property.name.to_owned()),
    });
    general.chain(properties).collect()
}

/// The names of a protocol's liveness properties.
#[derive(Clone, Debug)]
pub(super) struct Liveness(Vec<&'static str>);

impl Liveness {
    pub(super) fn of(run: &dyn Run) -> Self {
        let (facts, all) = (run.facts(), (0..).zip(run.about().properties));
        Self(all.filter(|(index, _)| facts.is_liveness(*index)).map(|(_, property)| property.name).collect())
    }
}

impl Goal {
    /// Whether the goal is the absence of progress, which shows only some time after the faults have ended.
    pub(super) fn is_liveness(&self, liveness: &Liveness) -> bool {
        match self {
            Self::Property(name) => liveness.0.contains(&name.as_str()),
            other => *other == Self::NoProgress,
        }
    }

    /// Whether the violation of a safety property or of a consistency model can meet the goal.
    pub(super) fn includes_safety(&self, liveness: &Liveness) -> bool {
        matches!(self, Self::Failure | Self::Property(_) | Self::Inconsistent(_))
            && !self.is_liveness(liveness)
    }

    /// Whether some runs must go on for that time.
    pub(super) fn includes_liveness(&self, liveness: &Liveness) -> bool {
        self.is_liveness(liveness) || *self == Self::Failure && !liveness.0.is_empty()
    }
}
