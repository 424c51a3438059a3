//! Settings and entries that cannot have an effect, whatever happens in the run.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::workload::Workload;
use netsplit_words::say;
use serde_json::Value;

use crate::document::Scenario;
use crate::document::error::clip;
use crate::document::run_record::RunRecord;
use crate::gallery::labs::LABS;
use crate::registry::{self, presets};

/// Parameters and flaws whose requirements are not met. `written` has the parameters that the file names.
pub(super) fn settings(written: &Value, scenario: &Scenario) -> Vec<String> {
    let Some((about, (requirements, first_params))) =
        registry::about(&scenario.protocol).zip(registry::requirements(&scenario.protocol))
    else {
        return Vec::new();
    };
    // A saved file names every parameter of its release, so there only a changed value shows an intention.
    let is_saved =
        written.as_object().is_some_and(|named| named.len() >= first_params.unwrap_or(about.params.len()));
    let chosen = about.params.iter().filter(|param| {
        written.get(param.name).is_some()
            && !(is_saved && scenario.params.get(param.name) == Some(&param.kind.default()))
    });
    let has = |param: &str, value: &str| {
        let mut all = scenario.rollouts.iter().map(|rollout| &rollout.params).chain([&scenario.params]);
        all.any(|params| match params.get(param) {
            Some(ParamValue::Name(name)) => name == value,
            Some(ParamValue::Switch(on)) => on.to_string() == value,
            _ => false,
        })
    };
    let warning = |name: &str| {
        let mut own = requirements.iter().filter(|(names, ..)| names.split(' ').any(|it| it == name));
        let (param, value) = own.find_map(|(_, params, values)| {
            let mut alternatives = params.split(' ').zip(values.split(' '));
            alternatives.clone().next().filter(|_| !alternatives.any(|(param, value)| has(param, value)))
        })?;
        Some(say!("{name} has no effect unless {param} is {value}.", name, param, value))
    };
    chosen
        .map(|param| param.name)
        .chain(scenario.rollouts.iter().flat_map(|rollout| rollout.params.keys().map(String::as_str)))
        .chain(scenario.flaws.iter().map(String::as_str))
        .filter_map(warning)
        .collect()
}

/// A preset that was added to a saved file, which names its parameters itself.
pub(super) fn preset(written: &Value, scenario: &Scenario) -> Option<String> {
    let values = presets::values(&scenario.protocol, written[presets::PARAMETER].as_str()?)?;
    let count = values.iter().filter(|(name, _)| written.get(name).is_some()).count();
    (presets::is_shorthand(&scenario.protocol) && 2 * count > values.len()).then(|| {
        say!("The file names {count} of the preset's parameters itself, and those count; remove the ones that the preset should set.", count)
    })
}

/// A lab that does not exist.
pub(super) fn lab(scenario: &Scenario) -> Option<String> {
    let name = clip(scenario.extension.lab.as_ref()?);
    let known = LABS.map(|lab| lab.name.to_ascii_lowercase()).join(", ");
    (!LABS.iter().any(|lab| lab.name.eq_ignore_ascii_case(&name)))
        .then(|| say!("There is no lab “{name}”; the labs are {known}.", name, known))
}

/// A replication factor of 0, which does not mean what it does in Cassandra.
pub(super) fn no_replicas(scenario: &Scenario) -> Option<String> {
    let is_zero =
        scenario.rollouts.iter().any(|it| it.params.get("region_n") == Some(&ParamValue::Number(0)));
    is_zero.then(|| {
        say!("A region_n of 0 stands for n. For a region without replicas, put only clients in it.")
            .to_owned()
    })
}

/// Reordering that lacks one of its two settings.
pub(super) fn links(scenario: &Scenario) -> Option<String> {
    let mut links = scenario.network.links.iter().map(|(_, link)| link).chain([&scenario.network.link]);
    let is_half = links.any(|link| (link.reorder_ppm == 0) != (link.reorder_by.0 == 0));
    is_half
        .then(|| say!("A link's reorder and reorder_by have an effect only if both are above 0.").to_owned())
}

/// A warm-up that leaves nothing to measure, and the `until` of a rule that strikes once.
pub(super) fn periods(scenario: &Scenario) -> Vec<String> {
    let extension = &scenario.extension;
    let once =
        extension.faults.iter().enumerate().filter(|(_, rule)| rule.until.is_some() && rule.every.is_none());
    let once = once.map(|(index, _)| {
        say!("faults[{index}].until has no effect without `every`; `for` ends a fault.", index)
    });
    let warm_up = extension.warm_up.filter(|end| end.0 >= scenario.until.0);
    once.chain(
        warm_up
            .map(|_| say!("warm_up does not end before the run; shorten it, or raise `until`.").to_owned()),
    )
    .collect()
}

/// What would begin after the run has ended.
pub(super) fn after_the_end(record: &RunRecord) -> Vec<String> {
    let (extension, until) = (&record.scenario.extension, record.scenario.until);
    let workloads = record.scenario.clients.iter().map(|client| match &client.workload {
        Workload::Script(operations) => operations.iter().map(|(at, _)| *at).max().unwrap_or_default(),
        Workload::Open { start, .. } | Workload::Closed { start, .. } | Workload::Pairs { start, .. } => {
            *start
        }
    });
    let lists: [(&str, Vec<_>); 4] = [
        ("script", record.script.iter().map(|entry| entry.at).collect()),
        ("faults", extension.faults.iter().map(|rule| rule.at).collect()),
        ("load", extension.load.iter().map(|users| users.start).collect()),
        ("clients", workloads.collect()),
    ];
    let mut warnings = Vec::new();
    for (list, times) in lists {
        for (index, at) in times.into_iter().enumerate().filter(|(_, at)| *at > until) {
            let place = format!("{list}[{index}]");
            warnings.push(say!(
                "{place} would act at {at}, but the run ends at {until}; raise `until`.",
                place,
                at,
                until
            ));
        }
    }
    warnings
}
