//! The parameters in the settings, checked as a whole. A value that conflicts with another stays in its field
//! until a later entry resolves the conflict, and then both apply at once.

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::open::check;
use netsplit_scenarios::registry::labels::label;
use netsplit_scenarios::registry::presets;
use netsplit_sim::describe::{Param, ParamKind, ParamValue};
use netsplit_sim::time::SimDuration;
use netsplit_view::format;
use netsplit_words::say;

use super::Model;
use crate::state::decimal;
use crate::state::msg::Msg;
use crate::state::parameter::{self, MILLIS};

/// The maximum number of characters kept of an entry that is not a valid number.
const LONGEST_ENTRY: usize = 30;

/// The content of a field.
#[derive(Clone, Debug, PartialEq)]
pub enum FieldEntry {
    /// A value in the parameter's range.
    Value(ParamValue),
    /// Anything else, as it was typed.
    Invalid(String),
}

impl FieldEntry {
    /// Reads what was typed into the field of a duration or a count.
    pub fn typed(param: &Param, text: &str) -> Self {
        let number = match param.kind {
            ParamKind::Duration { .. } => decimal::parse(text, MILLIS),
            _ => text.trim().parse().ok(),
        };
        let value = number.map(ParamValue::Number).filter(|value| param.kind.allows(value));
        value.map_or_else(|| Self::Invalid(text.chars().take(LONGEST_ENTRY).collect()), Self::Value)
    }
}

/// Why the entries cannot be applied.
#[derive(Clone, Debug, PartialEq)]
pub struct FormProblem {
    /// The name of the parameter at whose field the problem is shown.
    pub param: &'static str,
    /// The explanation.
    pub sentence: String,
}

/// The entries that differ from the run's values, oldest first.
#[derive(Clone, Default)]
pub struct ParamForm {
    pending: Vec<(&'static Param, FieldEntry)>,
}

impl ParamForm {
    /// Replaces the content of a field.
    pub fn enter(&mut self, model: &Model, param: &'static Param, entry: FieldEntry) {
        self.pending.retain(|(other, _)| other.name != param.name);
        if entry != current(model, param) {
            self.pending.push((param, entry));
        }
    }

    /// The content of a field.
    pub fn entry(&self, model: &Model, param: &Param) -> FieldEntry {
        let pending = self.pending.iter().find(|(other, _)| other.name == param.name);
        pending.map_or_else(|| current(model, param), |(_, entry)| entry.clone())
    }

    /// The message that applies all entries; `None` if there are none.
    pub fn submission(&self, model: &Model) -> Result<Option<Msg>, FormProblem> {
        let Some((latest, _)) = self.pending.last() else { return Ok(None) };
        let mut record = model.session().record().clone();
        let mut values = Vec::new();
        for (param, entry) in &self.pending {
            let value = accepted(model, param, entry)
                .map_err(|sentence| FormProblem { param: param.name, sentence })?;
            record.scenario.set_param(param.name, value.clone());
            values.push((param.name, value));
        }
        if let [(presets::PARAMETER, ParamValue::Name(preset))] = &values[..]
            && let Some(setting) = model.lab_setting_for(preset)
        {
            return Ok(Some(Msg::Lab(setting)));
        }
        let params = model.session().run().about().params;
        check(&record)
            .map_err(|error| FormProblem { param: latest.name, sentence: conflict(error, params) })?;
        Ok(Some(Msg::Params(values)))
    }
}

/// The values that a duration or a count can take: `1 to 10`. Empty for other parameters.
pub fn range(param: &Param) -> String {
    match param.kind {
        ParamKind::Duration { min, max, .. } => {
            say!("{low} to {high}", low = SimDuration(min), high = SimDuration(max))
        }
        ParamKind::Count { min, max, .. } => say!("{low} to {high}", low = min, high = max),
        ParamKind::Switch { .. } | ParamKind::Choice { .. } => String::new(),
    }
}

fn current(model: &Model, param: &Param) -> FieldEntry {
    FieldEntry::Value(parameter::value(param, model.session().scenario()))
}

/// Checks one entry against its range and the page's locks.
fn accepted(model: &Model, param: &Param, entry: &FieldEntry) -> Result<ParamValue, String> {
    match entry {
        FieldEntry::Value(value) => {
            model.options().locks.refuses(param, value).map_or_else(|| Ok(value.clone()), Err)
        }
        FieldEntry::Invalid(given) => Err(say!(
            "{name} must be from {range}, not “{given}”.",
            name = label(param.name),
            range = range(param),
            given
        )),
    }
}

/// Rewords an error about a document for the form: without the field's path, and with labels for names.
fn conflict(error: OpenError, params: &[Param]) -> String {
    let problem = match error {
        OpenError::Impossible { problem, .. } => problem,
        other => other.to_string(),
    };
    let words: Vec<String> = problem.split(' ').map(|word| labelled(word, params)).collect();
    say!("{error}.", error = format::capital(&words.join(" ")))
}

/// Replaces a word by a quoted label if it names a parameter. Names such as "ring" are also ordinary words, so they stay.
fn labelled(word: &str, params: &[Param]) -> String {
    let name = word.trim_end_matches([',', ':']);
    let is_identifier = name.len() == 1 || name.contains('_');
    if is_identifier && params.iter().any(|param| param.name == name) {
        word.replacen(name, &say!("“{label}”", label = label(name)), 1)
    } else {
        word.to_owned()
    }
}
