//! The JSON form of a map. It holds only what differs from the defaults, and a call without settings is a name.
//!
//! ```json
//! {"parts": [
//!   {"name": "users", "kind": "users", "calls": ["api"]},
//!   {"name": "api", "kind": "service", "time": "20ms", "calls": [{"to": "db", "retries": 2}]},
//!   {"name": "db", "kind": "database"}
//! ]}
//! ```

use netsplit_sim::extension::Embedded;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use serde::de::DeserializeOwned;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use crate::settings::allowed::{allowed, one_of};
use crate::{Call, Kind, MOST_CHANGES, MOST_CLIENTS, MOST_SERVERS, Map, Part, Problem};

/// The fields of a part that do not affect a run.
const NOTES: &[&str] = &["at", "assumed"];

impl Map {
    /// The map of a scenario, which is read and checked only once.
    pub fn of(embedded: &Embedded) -> Result<&Self, Problem> {
        let checked = embedded.parsed(|json| Self::parse(json).and_then(|map| map.check().map(|()| map)));
        checked.as_ref().map_err(Problem::clone)
    }

    /// Reads a map. It may still be unable to run; see [`check`](Self::check).
    pub fn parse(json: &str) -> Result<Self, Problem> {
        Self::from_json(&serde_json::from_str(json).map_err(|error| Problem::of_map(error.to_string()))?)
    }

    /// Like [`parse`](Self::parse), for JSON that has been parsed.
    pub fn from_json(json: &Value) -> Result<Self, Problem> {
        let is_known = |name: &String| name == "parts" || name == "changes";
        if !json["parts"].is_array() || json.as_object().is_none_or(|fields| !fields.keys().all(is_known)) {
            return Err(Problem::of_map(say!("a map has a list `parts`, and may have a list `changes`")));
        }
        let parts = |name: &str, most: usize| match &json[name] {
            Value::Null => Ok(Vec::new()),
            Value::Array(parts) if parts.len() <= most => parts.iter().map(Part::from_json).collect(),
            _ => Err(Problem::of_map(say!("`{name}` must be a list of at most {most} parts", name, most))),
        };
        Ok(Self {
            parts: parts("parts", MOST_SERVERS + MOST_CLIENTS)?,
            changes: parts("changes", MOST_CHANGES)?,
        })
    }

    /// Its JSON form.
    pub fn to_json(&self) -> Value {
        let list = |parts: &[Part]| parts.iter().map(Part::to_json).collect::<Value>();
        let mut json = json!({ "parts": list(&self.parts) });
        if !self.changes.is_empty() {
            json["changes"] = list(&self.changes);
        }
        json
    }
}

impl Part {
    fn from_json(json: &Value) -> Result<Self, Problem> {
        let (Some(fields), Some(name)) = (json.as_object(), json["name"].as_str()) else {
            return Err(Problem::of_map(say!("every part needs a `name` and a `kind`")));
        };
        let kind = serde_json::from_value(json["kind"].clone()).map_err(|_| {
            let kinds = Kind::ALL.map(|kind| written(&kind));
            Problem::of_part(
                name,
                wrong("kind", &one_of(kinds.iter().filter_map(Value::as_str)), &json["kind"]),
            )
        })?;
        let mut part = Self::new(name, kind);
        for (setting, value) in fields {
            match setting.as_str() {
                "name" | "kind" => {}
                "calls" => part.calls = calls(name, kind, value)?,
                _ => part.set(setting, value.clone())?,
            }
        }
        Ok(part)
    }

    fn to_json(&self) -> Value {
        let mut json = differences(self, &Self::new(&self.name, self.kind));
        json["name"] = self.name.as_str().into();
        json["kind"] = written(&self.kind);
        if !self.calls.is_empty() {
            json["calls"] = self.calls.iter().map(Call::to_json).collect();
        }
        json
    }

    /// The value of a setting, as a file has it.
    pub fn get(&self, setting: &str) -> Value {
        written(self)[setting].take()
    }

    /// Changes a setting to a value as a file has it.
    pub fn set(&mut self, setting: &str, value: Value) -> Result<(), Problem> {
        let known = if NOTES.contains(&setting) { NOTES } else { self.kind.settings() };
        let changed = with(self, known, setting, value).map_err(|text| Problem::of_part(&self.name, text))?;
        *self = Self { calls: std::mem::take(&mut self.calls), ..changed };
        Ok(())
    }
}

impl Call {
    fn to_json(&self) -> Value {
        let plain = Self::new(&self.to);
        if *self == plain {
            return self.to.as_str().into();
        }
        let mut json = differences(self, &plain);
        json["to"] = self.to.as_str().into();
        json
    }

    /// The value of a setting, as a file has it.
    pub fn get(&self, setting: &str) -> Value {
        written(self)[setting].take()
    }

    /// Changes a setting to a value as a file has it. `caller` and `kind` are those of the calling part.
    pub fn set(&mut self, caller: &str, kind: Kind, setting: &str, value: Value) -> Result<(), Problem> {
        let changed = with(self, kind.call_settings(), setting, value);
        *self = changed.map_err(|text| Problem::of_call(caller, &self.to, text))?;
        Ok(())
    }
}

fn calls(caller: &str, kind: Kind, json: &Value) -> Result<Vec<Call>, Problem> {
    let malformed =
        || Problem::of_part(caller, say!("`calls` must be a list of names, or of calls with a `to`"));
    let call = |json: &Value| {
        let mut call = Call::new(json.as_str().or(json["to"].as_str()).ok_or_else(malformed)?);
        for (setting, value) in json.as_object().into_iter().flatten().filter(|(setting, _)| *setting != "to")
        {
            call.set(caller, kind, setting, value.clone())?;
        }
        Ok(call)
    };
    let list = json.as_array().filter(|calls| calls.len() <= MOST_SERVERS).ok_or_else(malformed)?;
    list.iter().map(call).collect()
}

/// A copy in which one of the `known` settings has another value.
fn with<T: Serialize + DeserializeOwned>(
    all: &T,
    known: &[&str],
    setting: &str,
    value: Value,
) -> Result<T, String> {
    if !known.contains(&setting) {
        let setting: String = setting.chars().take(40).collect();
        return Err(match known {
            [] => say!("it has no settings; remove `{setting}`", setting),
            _ => say!("it has no setting `{setting}`; it has {known}", setting, known = known.join(", ")),
        });
    }
    let mut json = written(all);
    json[setting] = value.clone();
    serde_json::from_value(json).map_err(|_| wrong(setting, &allowed(setting), &value))
}

fn wrong(setting: &str, allowed: &str, given: &Value) -> String {
    let given: String = given.to_string().chars().take(60).collect();
    say!("`{setting}` must be {allowed}, not {given}", setting, allowed, given)
}

fn written(value: &impl Serialize) -> Value {
    serde_json::to_value(value).expect("its keys are strings")
}

fn differences<T: Serialize>(value: &T, usual: &T) -> Value {
    let (mut json, usual) = (written(value), written(usual));
    if let Some(fields) = json.as_object_mut() {
        fields.retain(|name, value| usual[name] != *value);
    }
    json
}

/// Writes a duration in the largest unit that divides it: `"1500ms"`.
pub(crate) fn duration<S: Serializer>(duration: &SimDuration, to: S) -> Result<S::Ok, S::Error> {
    let units = [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "us")];
    match units.into_iter().find(|(length, _)| duration.0.is_multiple_of(*length)) {
        Some((length, unit)) => to.serialize_str(&format!("{}{unit}", duration.0 / length)),
        None => to.serialize_u64(duration.0),
    }
}

pub(crate) fn optional_duration<S: Serializer>(
    value: &Option<SimDuration>,
    to: S,
) -> Result<S::Ok, S::Error> {
    match value {
        Some(value) => duration(value, to),
        None => to.serialize_none(),
    }
}
