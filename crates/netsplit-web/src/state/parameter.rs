//! Formats parameters for display, always in the units that the settings use.

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::labels::label;
use netsplit_sim::describe::{Param, ParamKind, ParamValue};
use netsplit_words::say;

use super::decimal;

/// Nanoseconds are shown and entered as milliseconds with six decimal places.
pub(crate) const MILLIS: u32 = 6;

/// The parameter's value in a scenario.
pub fn value(param: &Param, scenario: &Scenario) -> ParamValue {
    scenario.params.get(param.name).cloned().unwrap_or_else(|| param.kind.default())
}

/// A parameter with its value: `election_timeout_min = 150 ms`.
pub fn named(param: &Param, value: &ParamValue) -> String {
    say!("{name} = {value}", name = param.name, value = format_value(&param.kind, value))
}

/// The same for a list of choices: `Minimum election timeout = 150 ms`.
pub fn labelled(param: &Param, value: &ParamValue) -> String {
    say!(
        "{name} = {value}",
        name = label(param.name),
        value = option_label(&format_value(&param.kind, value))
    )
}

/// The name of an option as words: `read index`.
pub(crate) fn option_label(name: &str) -> String {
    name.replace('_', " ")
}

/// A value with its unit: `150 ms`.
pub(crate) fn format_value(kind: &ParamKind, value: &ParamValue) -> String {
    match (kind, value) {
        (ParamKind::Duration { .. }, ParamValue::Number(nanos)) => {
            [&decimal::format_decimal(*nanos, MILLIS), " ms"].concat()
        }
        (_, ParamValue::Number(number)) => number.to_string(),
        (_, ParamValue::Switch(true)) => say!("on").to_owned(),
        (_, ParamValue::Switch(false)) => say!("off").to_owned(),
        (_, ParamValue::Name(name)) => name.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_the_unit_of_the_settings_and_counts_have_none() {
        let wait = ParamKind::Duration { min: 0, max: u64::MAX, default: 0 };
        let copies = ParamKind::Count { min: 0, max: 9, default: 3 };
        let shown = |kind, number| format_value(&kind, &ParamValue::Number(number));
        assert_eq!(
            [shown(wait, 75_000_000), shown(wait, 2_500_000), shown(copies, 3)],
            ["75 ms", "2.5 ms", "3"]
        );
    }

    #[test]
    fn a_switch_is_on_or_off() {
        let kind = ParamKind::Switch { default: false };
        assert_eq!([true, false].map(|on| format_value(&kind, &ParamValue::Switch(on))), ["on", "off"]);
    }
}
