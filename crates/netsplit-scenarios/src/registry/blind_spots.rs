//! Properties of superseded classics that pass where they should say "not checked". A released script never changes,
//! so the summary of a run says it for them.

use netsplit_sim::intervention::Intervention;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::claims::choice;
use crate::document::Scenario;

/// A revision; its properties that may give up; and the number of crashes from which they do.
const BLIND_SPOTS: &[(&str, &[&str], usize)] =
    &[("chord", &["always-a-live-successor", "always-one-ordered-ring", "finally-ideal-ring"], 3)];

/// Like [`Run::check_status`], but aware of these.
pub fn check_status(run: &dyn Run, scenario: &Scenario, property: u16) -> CheckStatus {
    let revision = choice(scenario, "code").split_whitespace().next();
    let name = run.about().properties[usize::from(property)].name;
    let crashes = || {
        run.script()
            .iter()
            .take(run.applied())
            .filter(|entry| matches!(entry.what, Intervention::Crash(..)))
            .count()
    };
    let is_blind = BLIND_SPOTS.iter().any(|(classic, names, least)| {
        revision == Some(classic) && names.contains(&name) && crashes() >= *least
    });
    if is_blind {
        let reason = say!(
            "This revision of the script may skip the check after these crashes. The gallery has a newer one."
        );
        return CheckStatus::NotChecked(reason.to_owned());
    }
    run.check_status(property)
}
