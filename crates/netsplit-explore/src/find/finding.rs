//! A run that meets the goal of a search.

use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::faults::whole_faults::{is_fault, whole_faults};
use netsplit_scenarios::link::Position;
use netsplit_scenarios::registry::judge::model;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::latency::Delay;
use netsplit_sim::time::{SimDuration, SimTime};
use serde::{Deserialize, Serialize};

use super::goal::Goal;
use super::steps::Taken;

/// A run that meets the goal of a search. It can be serialised, to pass between workers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The number of the run in its search, starting at zero.
    pub run: u64,
    /// An ordinary run, which needs nothing of the search.
    #[serde(with = "document")]
    pub record: RunRecord,
    /// Exactly what happened: a single property, where the search wanted any failure.
    pub goal: Goal,
    /// The step at which it happened.
    pub step: u64,
    /// The time of that step.
    pub time: SimTime,
    /// What happened, in the user's language.
    pub sentence: String,
    /// The steps of the run, if they were chosen one by one and have no times of their own yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) schedule: Vec<Taken>,
}

impl Finding {
    /// The number of whole faults in the run.
    pub fn faults(&self) -> usize {
        let script = &self.record.script;
        whole_faults(script).iter().filter(|entries| is_fault(&script[entries[0]].what)).count()
    }

    /// The consistency model that the history violates, if it violates one.
    fn claim(&self) -> Option<Consistency> {
        let Goal::Inconsistent(claim) = &self.goal else { return None };
        Some(claim.of(model(&self.record.scenario)?))
    }

    /// What there is to explain at its step.
    pub fn subject(&self) -> Subject {
        match &self.goal {
            Goal::Property(name) => Subject::Property(name.clone()),
            Goal::Inconsistent(_) if let Some(claim) = self.claim() => Subject::Inconsistency(claim),
            Goal::StaleRead => Subject::StaleRead,
            Goal::LostWrite => Subject::LostWrite,
            Goal::NoProgress => Subject::Outage,
            _ => Subject::State(self.sentence.clone()),
        }
    }

    /// Whether a schedule of steps has become a run in which a script's clock advances with every message.
    pub(crate) fn has_ordinary_delays(&self) -> bool {
        let delay = &self.record.scenario.network.link.delay;
        self.schedule.is_empty() && matches!(delay, Delay::Constant(it) if *it >= SimDuration::from_millis(1))
    }

    /// The moment of the failure, for a link.
    pub fn position(&self) -> Position {
        Position { micros: None, step: Some(self.step), fingerprint: None }
    }
}

mod document {
    use serde::de::Error as _;
    use serde::{Deserialize, Deserializer, Serializer};

    use super::RunRecord;

    pub(super) fn serialize<S: Serializer>(record: &RunRecord, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(&record.to_json())
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<RunRecord, D::Error> {
        RunRecord::from_json(&String::deserialize(from)?).map_err(D::Error::custom)
    }
}
