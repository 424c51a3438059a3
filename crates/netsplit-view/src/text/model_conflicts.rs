//! Faults that contradict the system model of a run.
//!
//! The kernel refuses a fault that the model rules out, but does not end one that is already there: a drift
//! that the scenario starts with, or a pause that lasts beyond the stabilisation time. Ending it would change
//! stored runs, so the conflict is reported instead.

use std::collections::BTreeSet;

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::system_model::SystemModel;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

/// A fault that lasts until an intervention ends it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum LastingFault {
    Drift(NodeId),
    Pause(NodeId),
    Wall,
}

impl LastingFault {
    fn ended_by(what: &Intervention) -> Option<Self> {
        match *what {
            Intervention::ClockDrift(id, 0) => Some(Self::Drift(id)),
            Intervention::Resume(id) => Some(Self::Pause(id)),
            Intervention::RemoveWall(_) => Some(Self::Wall),
            _ => None,
        }
    }

    fn contradicts(self, model: &SystemModel, at: SimTime) -> bool {
        let cause = match self {
            Self::Drift(id) => Intervention::ClockDrift(id, 1),
            Self::Pause(id) => Intervention::Pause(id),
            Self::Wall => Intervention::SetWall(WallId(0), BTreeSet::new()),
        };
        model.rules_out(&cause, at)
    }

    fn name(self) -> String {
        match self {
            Self::Drift(id) => say!("{id}'s clock drift", id),
            Self::Pause(id) => say!("{id}'s pause", id),
            Self::Wall => say!("a wall in a reliable network").to_owned(),
        }
    }
}

/// Names the faults that have contradicted the model up to the cursor.
pub(crate) fn conflicts(run: &dyn Run) -> Vec<String> {
    let mut model = SystemModel::default();
    let mut found = BTreeSet::new();
    for (index, entry) in run.fault_schedule().iter().enumerate().take(run.applied()) {
        if let Some(Condition::Model(next)) = entry.what.condition() {
            model = *next;
        }
        let took_effect = || run.outcome(index).is_some_and(|applied| applied.refused.is_none());
        let ended = LastingFault::ended_by(&entry.what).filter(|_| took_effect());
        if let Some((fault, last_instant)) = ended.zip(entry.at.0.checked_sub(1))
            && fault.contradicts(&model, SimTime(last_instant))
        {
            found.insert(fault);
        }
    }
    if model != SystemModel::default() {
        found.extend(ongoing(run).into_iter().filter(|fault| fault.contradicts(&model, run.now())));
    }
    found.into_iter().map(LastingFault::name).collect()
}

fn ongoing(run: &dyn Run) -> Vec<LastingFault> {
    let topology = run.topology();
    let drifting = topology.everyone().filter(|id| run.clock(*id).1 != 0);
    let paused = topology.servers().filter(|id| run.status(*id) == Status::Paused);
    let wall = (!run.walls().is_empty()).then_some(LastingFault::Wall);
    drifting.map(LastingFault::Drift).chain(paused.map(LastingFault::Pause)).chain(wall).collect()
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::document::run_record::RunRecord;
    use netsplit_scenarios::open::open;
    use netsplit_sim::conditions::system_model::Timing;

    use super::*;

    const DRIFT: &str = r#"{ "schema": 1, "clocks": [{ "node": "n3", "offset": 0, "drift": 500 }] }"#;
    const PAUSE: &str = r#"{ "schema": 1, "script": [
        { "at": "100ms", "do": { "pause": "n1" } }, { "at": "300ms", "do": { "resume": "n1" } }] }"#;

    /// The conflicts after half a second, in a system that is synchronous from this millisecond on.
    fn conflicts_of(document: &str, stable_from: u64) -> Vec<String> {
        let mut record = RunRecord::from_json(document).expect("it is valid");
        record.set_condition(Condition::Model(SystemModel {
            timing: Some(Timing::PartiallySynchronous),
            stable_from: SimTime::from_millis(stable_from),
            ..SystemModel::default()
        }));
        let mut run = open(&record).expect("it opens");
        run.seek(SimTime::from_millis(500)).expect("it runs");
        conflicts(&*run)
    }

    #[test]
    fn an_initial_drift_conflicts_once_the_system_is_synchronous() {
        assert_eq!(conflicts_of(DRIFT, 0), ["n3's clock drift"]);
        assert!(conflicts_of(DRIFT, 600).is_empty());
    }

    #[test]
    fn a_pause_beyond_the_stabilisation_time_is_reported_after_it_has_ended() {
        assert_eq!(conflicts_of(PAUSE, 200), ["n1's pause"]);
        assert!(conflicts_of(PAUSE, 300).is_empty());
    }

    #[test]
    fn a_pause_that_the_model_refused_is_no_conflict() {
        assert!(conflicts_of(PAUSE, 0).is_empty());
    }
}
