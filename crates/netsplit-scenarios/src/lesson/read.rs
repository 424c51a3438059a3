//! Deserializes the JSON that the build generated for a lesson. A block's statements about runs are validated
//! here, so an error reports the line of its block.

use std::collections::BTreeMap;

use netsplit_sim::bounded::{or_default, parsed};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimTime;
use serde::de::Error;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::action::{Done, LessonAction};
use super::allowed_changes::{AllowedChanges, KNOWN};
use super::content::{Lesson, LessonPlace};
use super::control::{Control, PANELS, param};
use super::{LessonError, digest};
use crate::document::error::OpenError;
use crate::document::expectation::Expectation;
use crate::document::json;
use crate::document::written_form::{WrittenIntervention, read};
use crate::expect::moment;

impl Lesson {
    /// Deserializes the generated JSON of a lesson or of a translation.
    pub fn from_json(name: &str, text: &str) -> Result<Self, LessonError> {
        let bad = |problem| LessonError::Bad { name: name.to_owned(), problem };
        let mut document: Value =
            serde_json::from_str(text).map_err(|error| bad(json::unreadable(&error)))?;
        let lines = document.as_object_mut().and_then(|lesson| lesson.remove("lines"));
        let lesson = read(&document).map_err(|error| {
            match line_of(&error, &document, &lines.unwrap_or_default()) {
                Some(line) => {
                    bad(OpenError::Impossible { place: format!("line {line}"), problem: error.to_string() })
                }
                None => bad(error),
            }
        })?;
        Ok(Self { digest: digest::of(&lesson, &document), ..lesson })
    }
}

/// The path of the field that an error is about.
pub(super) fn place_of(error: &OpenError) -> Option<&str> {
    match error {
        OpenError::Bad { place, .. }
        | OpenError::Impossible { place, .. }
        | OpenError::UnknownField { place, .. }
        | OpenError::Missing(place) => Some(place),
        _ => None,
    }
}

/// The line in the lesson file at which the innermost block around an error, or else its step, starts.
pub(super) fn line_of(error: &OpenError, document: &Value, steps: &Value) -> Option<u64> {
    let place = place_of(error)?;
    let step = place.strip_prefix("steps[").and_then(|rest| rest.split(']').next()?.parse::<usize>().ok());
    let (mut here, mut line) = (Some(document), step.and_then(|step| steps.get(step)?.as_u64()));
    for name in place.split(['.', '[', ']']).filter(|name| !name.is_empty()) {
        here = here.and_then(|value| match value {
            Value::Array(items) => items.get(name.parse::<usize>().ok()?),
            _ => value.get(name),
        });
        line = here.and_then(|value| value.get("line")?.as_u64()).or(line);
    }
    line
}

/// `{"at": …, "do": "crash:n3"}`, or `{"at": …, "what": {"crash": "n3"}}` in document syntax.
#[derive(Deserialize)]
pub(super) struct WrittenDone {
    at: SimTime,
    #[serde(rename = "do")]
    control: Option<Control>,
    what: Option<WrittenIntervention>,
}

impl TryFrom<WrittenDone> for Done {
    type Error = &'static str;

    fn try_from(WrittenDone { at, control, what }: WrittenDone) -> Result<Self, &'static str> {
        match (control, what) {
            (None, Some(what)) => Ok(Self { at, what: LessonAction::One(what.read().0) }),
            (Some(Control::Do(what)), None) => Ok(Self { at, what }),
            (Some(_), None) => Err("this control does not act on the system"),
            _ => Err("the action for this moment is missing or given twice"),
        }
    }
}

impl<'de> Deserialize<'de> for Control {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Self::parse(&String::deserialize(from)?).map_err(D::Error::custom)
    }
}

impl<'de> Deserialize<'de> for LessonPlace {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        parsed(from, "a lesson such as quorums or quorums/3", Self::parse)
    }
}

impl<'de> Deserialize<'de> for AllowedChanges {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let mut allowed = Self::default();
        for word in Vec::<String>::deserialize(from)? {
            if !allowed.allow(&word) {
                return Err(D::Error::custom(format!("“{word}” cannot be allowed; expected one of {KNOWN}")));
            }
        }
        Ok(allowed)
    }
}

/// Goal names follow the same rules as lesson names.
pub(super) fn goal_name<'de, D: Deserializer<'de>>(from: D) -> Result<String, D::Error> {
    parsed(from, "lower-case letters, digits and hyphens", |name| {
        LessonPlace::parse(name).filter(|place| place.step.is_none()).map(|place| place.name)
    })
}

/// A panel, by its name in `panels=`.
pub(super) fn panel<'de, D: Deserializer<'de>>(from: D) -> Result<Option<String>, D::Error> {
    let name = Option::<String>::deserialize(from)?;
    match &name {
        Some(name) if !PANELS.contains(&name.as_str()) => {
            Err(D::Error::custom(format!("“{name}” is not a panel; use one of {}", PANELS.join(", "))))
        }
        _ => Ok(name),
    }
}

/// Deserializes parameters. Any value may be written as a time.
pub(super) fn params<'de, D: Deserializer<'de>>(from: D) -> Result<BTreeMap<String, ParamValue>, D::Error> {
    let mut params: BTreeMap<String, ParamValue> = or_default(from)?;
    for value in params.values_mut() {
        if let ParamValue::Name(text) = value {
            *value = param(text);
        }
    }
    Ok(params)
}

/// Deserializes an expectation and rejects any time in it, because the enclosing block sets when it is checked.
pub(super) fn spoken_expectation<'de, D: Deserializer<'de>>(from: D) -> Result<Expectation, D::Error> {
    let expectation = Expectation::deserialize(from)?;
    match has_moment(&expectation) {
        false => Ok(expectation),
        true => Err(D::Error::custom("an expectation in a lesson cannot have `at`: its block sets the time")),
    }
}

fn has_moment(expectation: &Expectation) -> bool {
    match expectation {
        Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) => {
            parts.iter().any(has_moment)
        }
        _ => moment(expectation).is_some(),
    }
}
