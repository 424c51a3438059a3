//! The source code of a scripted protocol, read through its registration.

use std::borrow::Cow;

use netsplit_sim::describe::{ParamKind, ParamValue};

use crate::document::Scenario;
use crate::registry;

/// The parameter that holds the script, if the protocol has one.
pub fn param(scenario: &Scenario) -> Option<&'static str> {
    param_of(&scenario.protocol)
}

pub(crate) fn param_of(protocol: &str) -> Option<&'static str> {
    let about = (registry::find(protocol)?.about)();
    let is_text = |kind: &ParamKind| matches!(kind, ParamKind::Choice { options: [] });
    about.params.iter().find(|param| is_text(&param.kind)).map(|param| param.name)
}

/// The source code of the scenario's script.
pub fn text(scenario: &Scenario) -> Option<Cow<'_, str>> {
    let text_of = registry::find(&scenario.protocol)?.texts?.text_of;
    match scenario.params.get(param(scenario)?) {
        Some(ParamValue::Name(code)) => Some(text_of(code)),
        _ => Some(Cow::Borrowed("")),
    }
}

/// The items of a list that the scenario's script defines as a constant. Any other value is a single item.
pub(crate) fn constant(scenario: &Scenario, name: &str) -> Option<Vec<String>> {
    reader(scenario).and_then(|(texts, text)| (texts.constant_of)(&text, name))
}

pub(crate) fn reader(scenario: &Scenario) -> Option<(registry::Texts, Cow<'_, str>)> {
    registry::find(&scenario.protocol)?.texts.zip(text(scenario))
}

/// Until a classic is edited, it is given by its name and constants, without any function body.
pub fn is_unedited_classic(scenario: &Scenario) -> bool {
    let given = param(scenario).and_then(|name| scenario.params.get(name));
    matches!(given, Some(ParamValue::Name(text)) if !text.contains('{'))
}
