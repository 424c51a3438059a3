//! Properties of superseded classics that pass where they should say "not checked". A released script never changes,
//! so the summary of a run says it for them.

use netsplit_sim::intervention::Intervention;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use self::Condition::{AnyDown, Crashes, Down, NoMajority};
use super::claims::choice;
use crate::document::Scenario;

/// When a property may give up. Conditions on a script's own state are approximated by the crashes behind them.
#[derive(Clone, Copy)]
enum Condition {
    /// There have been at least this many crashes.
    Crashes(usize),
    /// One of these servers is down. They are numbered from 1, as in scripts.
    Down(&'static [u16]),
    AnyDown,
    NoMajority,
}

/// A revision; its properties that may give up; and when.
const BLIND_SPOTS: &[(&str, &[&str], Condition)] = &[
    ("ben-or@2", &["finally-termination"], NoMajority),
    ("broker-log", &["always-in-the-log-of-the-leader"], Down(&[1])),
    ("broker-log@2", &["finally-in-sync"], AnyDown),
    ("causal-store", &["finally-shown-everywhere"], AnyDown),
    ("chain-replication@2", &["finally-repaired"], Down(&[1])),
    ("chain-replication@2", &["finally-repaired"], NoMajority),
    ("chord", &["always-a-live-successor", "always-one-ordered-ring", "finally-ideal-ring"], Crashes(3)),
    ("clock-sync", &["finally-synchronized"], AnyDown),
    ("gossip@2", &["finally-passed-on", "finally-quiet"], NoMajority),
    ("lease-lock@2", &["finally-the-lock-is-granted"], Down(&[1])),
    ("map-reduce", &["finally-done"], Down(&[1])),
    ("paxos@2", &["finally-termination"], NoMajority),
    ("primary-backup@2", &["finally-a-primary"], NoMajority),
    ("restart-herd", &["finally-all-tasks-serve"], Down(&[1])),
    ("ring-election@2", &["always-within-the-message-bound", "finally-all-know-the-leader"], Crashes(1)),
    ("rumor", &["finally-known-to-all"], Down(&[1])),
    ("saga@2", &["finally-every-trip-ends"], Down(&[1, 2, 3, 4])),
    ("snapshot", &["always-all-the-money"], Crashes(1)),
    ("snapshot@2", &["finally-complete"], AnyDown),
    ("text-crdt", &["finally-all-edits-everywhere"], AnyDown),
    ("three-phase-commit@2", &["finally-nobody-is-locked"], AnyDown),
    ("two-phase-commit@2", &["finally-nobody-is-locked"], Down(&[1])),
    ("zab@2", &["finally-a-leader", "finally-delivered-everywhere"], NoMajority),
];

impl Condition {
    fn holds(self, run: &dyn Run) -> bool {
        let topology = run.topology();
        let mut down = topology.servers().filter(|id| run.status(*id) == Status::Crashed);
        match self {
            Crashes(least) => {
                let applied = run.fault_schedule().iter().take(run.applied());
                applied.filter(|entry| matches!(entry.what, Intervention::Crash(..))).count() >= least
            }
            Down(servers) => down.any(|id| servers.contains(&(id.index() + 1))),
            AnyDown => down.next().is_some(),
            NoMajority => 2 * down.count() >= usize::from(topology.servers),
        }
    }
}

/// Like [`Run::check_status`], but aware of these.
pub fn check_status(run: &dyn Run, scenario: &Scenario, property: u16) -> CheckStatus {
    let revision = choice(scenario, "code").split_whitespace().next();
    let name = run.about().properties[usize::from(property)].name;
    let status = run.check_status(property);
    let is_blind = BLIND_SPOTS.iter().any(|(classic, names, condition)| {
        revision == Some(classic) && names.contains(&name) && condition.holds(run)
    });
    if is_blind && matches!(status, CheckStatus::Checked) {
        let reason = say!(
            "This revision of the script may skip the check after these crashes. The gallery has a newer one."
        );
        return CheckStatus::NotChecked(reason.to_owned());
    }
    status
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::run_record::RunRecord;
    use crate::edit::code;
    use crate::open::open;

    #[test]
    fn every_blind_spot_names_properties_of_its_revision_and_needs_a_crash() {
        for (classic, names, condition) in BLIND_SPOTS {
            let run = open(&RunRecord::from_json(&code::document(classic, 5)).unwrap()).unwrap();
            let exists = |name: &&str| run.about().properties.iter().any(|it| it.name == *name);
            assert!(names.iter().all(exists) && !condition.holds(&*run), "{classic}");
        }
    }
}
