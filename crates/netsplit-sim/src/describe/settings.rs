//! Parameters and flaws as a document gives them, checked against a protocol's description.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use netsplit_words::say;
use serde::de::{self, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use thiserror::Error;

use crate::bounded::Whole;
use crate::extension::Extension;
use crate::id::NodeId;
use crate::limits;

use super::{About, ParamKind};

/// A parameter's value in a document.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum ParamValue {
    /// Durations in nanoseconds, and counts.
    Number(u64),
    /// Switches.
    Switch(bool),
    /// Choices.
    Name(String),
}

/// Only checks that the value has a supported type. Names and ranges are validated against the protocol.
impl<'de> Deserialize<'de> for ParamValue {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(OfAnyKind)
    }
}

struct OfAnyKind;

impl Visitor<'_> for OfAnyKind {
    type Value = ParamValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a number, true, false or a name")
    }

    fn visit_bool<E: de::Error>(self, on: bool) -> Result<ParamValue, E> {
        Ok(ParamValue::Switch(on))
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<ParamValue, E> {
        Whole { of: "", min: 0, max: limits::NUMBER - 1 }.visit_u64(number).map(ParamValue::Number)
    }

    fn visit_str<E: de::Error>(self, name: &str) -> Result<ParamValue, E> {
        if name.chars().count() <= limits::CODE {
            Ok(ParamValue::Name(name.to_owned()))
        } else {
            let allowed = format!(
                "at most {} characters long; shorten it",
                netsplit_words::grouped(limits::CODE as u64)
            );
            Err(E::invalid_value(Unexpected::Str(name), &allowed.as_str()))
        }
    }
}

/// One value for each parameter described, in that order.
type Values = Vec<(&'static str, ParamValue)>;

/// Validated parameters with all defaults filled in, and the enabled flaws.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(unpredictable_function_pointer_comparisons, reason = "only tests set the function")]
pub struct Settings {
    values: Values,
    flaws: Vec<&'static str>,
    /// The complete parameter sets of the servers that have overrides.
    own: BTreeMap<NodeId, Values>,
    pub(crate) extension: Extension,
    /// Whether a run checks its properties.
    pub(crate) is_watched: bool,
    restyle: Option<fn(&'static About) -> &'static About>,
}

/// The reason why settings were rejected.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum BadSetting {
    /// No parameter has this name.
    #[error("{}", say!("{protocol} has no parameter “{name}”; it has {allowed}", protocol, name, allowed))]
    UnknownParam {
        /// The protocol.
        protocol: &'static str,
        /// The name given.
        name: String,
        /// The valid names.
        allowed: String,
    },
    /// A per-server override of a parameter on which all servers must agree.
    #[error("{}", say!("all servers share “{name}”; per-server parameters: {allowed}", name, allowed))]
    Shared {
        /// The parameter.
        name: &'static str,
        /// The names of the parameters that may differ.
        allowed: String,
    },
    /// No flaw has this name.
    #[error("{}", say!("{protocol} has no flaw “{name}”; it has {allowed}", protocol, name, allowed))]
    UnknownFlaw {
        /// The protocol.
        protocol: &'static str,
        /// The name given.
        name: String,
        /// The valid names.
        allowed: String,
    },
    /// A value of the wrong type or out of range.
    #[error("{}", say!("{name} must be {allowed}, not {given}", name, allowed, given))]
    OutOfRange {
        /// The parameter.
        name: &'static str,
        /// The allowed values.
        allowed: String,
        /// The given value.
        given: String,
    },
    /// An invalid combination of values.
    #[error("{0}")]
    Combination(String),
}

impl About {
    /// Validates a document's parameters and flaws against this description, and fills in defaults.
    pub fn settings(
        &self,
        params: &BTreeMap<String, ParamValue>,
        flaws: &BTreeSet<String>,
    ) -> Result<Settings, BadSetting> {
        let mut values: Values = self.params.iter().map(|p| (p.name, p.kind.default())).collect();
        for (name, value) in params {
            self.set(&mut values, name, value)?;
        }
        let flaws = flaws.iter().map(|name| self.flaw(name)).collect::<Result<_, _>>()?;
        Ok(Settings {
            values,
            flaws,
            own: BTreeMap::new(),
            extension: Extension::default(),
            is_watched: true,
            restyle: None,
        })
    }

    /// Overrides parameters for some servers, on top of their current values.
    pub fn roll_out(
        &self,
        settings: &mut Settings,
        nodes: &BTreeSet<NodeId>,
        params: &BTreeMap<String, ParamValue>,
    ) -> Result<(), BadSetting> {
        for id in nodes {
            let values = settings.own.entry(*id).or_insert_with(|| settings.values.clone());
            for (name, value) in params {
                let name = self.set(values, name, value)?;
                if !self.rollouts.contains(&name) {
                    let allowed = list(self.rollouts.iter().copied());
                    return Err(BadSetting::Shared { name, allowed });
                }
            }
        }
        Ok(())
    }

    fn set(&self, values: &mut Values, name: &str, value: &ParamValue) -> Result<&'static str, BadSetting> {
        let mut described = self.params.iter().zip(values);
        let (param, setting) = described.find(|(p, _)| p.name == name).ok_or_else(|| {
            let allowed = list(self.params.iter().map(|p| p.name));
            BadSetting::UnknownParam { protocol: self.title, name: clip(name), allowed }
        })?;
        if !param.kind.allows(value) {
            let allowed = param.kind.allowed();
            return Err(BadSetting::OutOfRange { name: param.name, allowed, given: value.shown() });
        }
        setting.1 = value.clone();
        Ok(param.name)
    }

    fn flaw(&self, name: &str) -> Result<&'static str, BadSetting> {
        let found = self.flaws.iter().find(|flaw| flaw.name == name);
        found.map(|flaw| flaw.name).ok_or_else(|| {
            let allowed = list(self.flaws.iter().map(|flaw| flaw.name));
            BadSetting::UnknownFlaw { protocol: self.title, name: clip(name), allowed }
        })
    }
}

fn list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.collect::<Vec<_>>().join(", ")
}

/// Names from links are untrusted, so an error quotes at most one line's worth.
fn clip(text: &str) -> String {
    text.chars().take(60).collect()
}

impl ParamKind {
    /// The default value.
    pub fn default(&self) -> ParamValue {
        match *self {
            Self::Duration { default, .. } | Self::Count { default, .. } => ParamValue::Number(default),
            Self::Switch { default } => ParamValue::Switch(default),
            Self::Choice { options } => {
                ParamValue::Name(options.first().map_or_else(String::new, |(name, _)| (*name).to_owned()))
            }
        }
    }

    /// Whether the value has the right type and is in range.
    pub fn allows(&self, value: &ParamValue) -> bool {
        match (self, value) {
            (Self::Duration { min, max, .. } | Self::Count { min, max, .. }, ParamValue::Number(n)) => {
                (min..=max).contains(&n)
            }
            (Self::Switch { .. }, ParamValue::Switch(_)) => true,
            (Self::Choice { options }, ParamValue::Name(name)) => {
                options.is_empty() || options.iter().any(|(option, _)| option == name)
            }
            _ => false,
        }
    }

    /// Describes the allowed values.
    pub fn allowed(&self) -> String {
        match self {
            Self::Duration { min, max, .. } => crate::time::allowed_times(*min as i64, *max as i64),
            Self::Count { min, max, .. } => format!("a whole number from {min} to {max}"),
            Self::Switch { .. } => "true or false".to_owned(),
            Self::Choice { options: [] } => "a string".to_owned(),
            Self::Choice { options } => format!("one of {}", list(options.iter().map(|(name, _)| *name))),
        }
    }
}

impl ParamValue {
    /// Formats the value for display.
    pub fn shown(&self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Switch(on) => on.to_string(),
            Self::Name(name) => format!("“{}”", clip(name)),
        }
    }
}

impl Settings {
    /// Turns off the checking of properties, which does not affect the run.
    pub fn unwatched(self) -> Self {
        Self { is_watched: false, ..self }
    }

    /// Gives the run another description of the same roles, messages and rules, which must not affect it.
    pub fn with_restyle(self, restyle: fn(&'static About) -> &'static About) -> Self {
        Self { restyle: Some(restyle), ..self }
    }

    pub(crate) fn restyled(&self, about: &'static About) -> &'static About {
        self.restyle.map_or(about, |restyle| restyle(about))
    }

    /// The value of a duration or count parameter. The protocol must have declared it with that type.
    pub fn number(&self, name: &str) -> u64 {
        match self.value(name) {
            Some(ParamValue::Number(number)) => *number,
            other => unreachable!("{name} is described as a number, but is {other:?}"),
        }
    }

    /// The value of a switch parameter. The protocol must have declared it with that type.
    pub fn switch(&self, name: &str) -> bool {
        match self.value(name) {
            Some(ParamValue::Switch(on)) => *on,
            other => unreachable!("{name} is described as a switch, but is {other:?}"),
        }
    }

    /// The value of a choice parameter. The protocol must have declared it with that type.
    pub fn choice(&self, name: &str) -> &str {
        match self.value(name) {
            Some(ParamValue::Name(choice)) => choice,
            other => unreachable!("{name} is described as a choice, but is {other:?}"),
        }
    }

    /// The servers that have overrides, each with its complete settings.
    pub fn rolled_out(&self) -> impl Iterator<Item = (NodeId, Settings)> {
        let whole = |values: &Values| Settings {
            values: values.clone(),
            flaws: self.flaws.clone(),
            own: BTreeMap::new(),
            extension: Extension::default(),
            is_watched: self.is_watched,
            restyle: self.restyle,
        };
        self.own.iter().map(move |(id, values)| (*id, whole(values)))
    }

    /// Adds an extension, which the caller has validated.
    pub fn extend(&mut self, extension: Extension) {
        self.extension = extension;
    }

    /// The settings that [`extend`](Self::extend) has added.
    pub fn extension(&self) -> &Extension {
        &self.extension
    }

    /// Whether a flaw is switched on.
    pub fn flaw(&self, name: &str) -> bool {
        self.flaws.contains(&name)
    }

    fn value(&self, name: &str) -> Option<&ParamValue> {
        self.values.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }
}
