//! Removes the fields of a document that equal the frozen defaults of its schema, and restores them.

use serde_json::{Map, Value};

/// The frozen defaults of schema 1, which are only added to and never changed. A field omitted from a link
/// has the value given here, even if the usual value changes later.
pub(crate) const DEFAULTS: &str = include_str!("../../defaults/1.json");

/// Fields by name.
type Record = Map<String, Value>;

/// The frozen defaults, parsed.
pub(crate) struct Defaults(Value);

impl Defaults {
    /// The defaults of schema 1.
    pub(crate) fn frozen() -> Self {
        Self(serde_json::from_str(DEFAULTS).expect("the frozen defaults are valid JSON (checked by a test)"))
    }

    /// Removes the fields of a document that equal their defaults.
    pub(crate) fn slim(&self, document: &mut Value) {
        self.change_elements(document, slim_record);
        let params = self.params_of(document);
        if let Some(record) = document.as_object_mut() {
            if let (Some(params), Some(given)) =
                (params, record.get_mut("params").and_then(Value::as_object_mut))
            {
                slim_record(given, &params);
            }
            slim_record(record, self.record("document"));
        }
    }

    /// Fills in the fields that a document omits.
    pub(crate) fn fill(&self, document: &mut Value) {
        if let Some(record) = document.as_object_mut() {
            fill_record(record, self.record("document"));
        }
        if let (Some(params), Some(Value::Object(given))) =
            (self.params_of(document), document.get_mut("params"))
        {
            fill_record(given, &params);
        }
        self.change_elements(document, fill_record);
    }

    fn record(&self, name: &str) -> &Record {
        self.0[name].as_object().expect("the frozen defaults have this record (checked by a test)")
    }

    /// The defaults of the protocol's parameters, if it has any.
    fn params_of(&self, document: &Value) -> Option<Record> {
        let protocol = document.get("protocol").unwrap_or(&self.0["document"]["protocol"]);
        self.record("params").get(protocol.as_str()?)?.as_object().cloned()
    }

    /// Applies `change` to the elements of each list that has element defaults, located by its JSON pointer.
    fn change_elements(&self, document: &mut Value, change: fn(&mut Record, &Record)) {
        let Some(elements) = self.0["elements"].as_object() else { return };
        for (pointer, defaults) in elements {
            let list = document.pointer_mut(pointer).and_then(Value::as_array_mut);
            let records = list.into_iter().flatten().filter_map(Value::as_object_mut);
            if let Some(defaults) = defaults.as_object() {
                records.for_each(|record| change(record, defaults));
            }
        }
    }
}

/// Gives each entry of `network.links` the settings of `network.link` that it does not name itself.
pub(crate) fn inherit_link_settings(document: &mut Value) {
    let Some(Value::Object(common)) = document.pointer("/network/link").cloned() else { return };
    let entries = document.pointer_mut("/network/links").and_then(Value::as_array_mut);
    for entry in entries.into_iter().flatten().filter_map(Value::as_object_mut) {
        if let Value::Object(own) = entry.entry("link").or_insert(Record::new().into()) {
            fill_record(own, &common);
        }
    }
}

/// A record has several fields, each with its own default. An object with one field is an enum variant, for
/// which a partial default would make no sense.
fn as_record(value: &Value) -> Option<&Record> {
    value.as_object().filter(|fields| fields.len() > 1)
}

fn slim_record(given: &mut Record, defaults: &Record) {
    given.retain(|name, value| match defaults.get(name) {
        Some(default) if default == value => false,
        Some(default) => {
            if let (Some(default), Some(value)) = (as_record(default), value.as_object_mut()) {
                slim_record(value, default);
            }
            true
        }
        None => true,
    });
}

fn fill_record(given: &mut Record, defaults: &Record) {
    for (name, default) in defaults {
        match (given.get_mut(name), as_record(default)) {
            (None, _) => {
                given.insert(name.clone(), default.clone());
            }
            (Some(Value::Object(value)), Some(default)) => fill_record(value, default),
            (Some(_), _) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn slim(mut document: Value) -> Value {
        Defaults::frozen().slim(&mut document);
        document
    }

    fn fill(mut document: Value) -> Value {
        Defaults::frozen().fill(&mut document);
        document
    }

    #[test]
    fn an_empty_document_and_one_of_defaults_are_the_same() {
        let full = fill(json!({}));
        assert_eq!(
            full["network"]["link"]["delay"],
            json!({ "uniform": { "min": 15_000_000, "max": 25_000_000 } })
        );
        assert_eq!(slim(full), json!({}));
    }

    #[test]
    fn only_what_differs_is_left() {
        let mut document = fill(json!({}));
        document["network"]["link"]["loss"] = json!(5);
        document["script"] = json!([{ "at": 1, "rank": 0, "do": { "crash": "n1" }, "muted": false }]);
        let short = slim(document.clone());
        let expected =
            json!({ "network": { "link": { "loss": 5 } }, "script": [{ "at": 1, "do": { "crash": "n1" } }] });
        assert_eq!(short, expected);
        assert_eq!(fill(short), document);
    }

    #[test]
    fn half_a_default_never_gets_into_a_choice() {
        let document = fill(json!({ "disk": { "uniform": { "min": 1, "max": 2 } } }));
        assert_eq!(document["disk"], json!({ "uniform": { "min": 1, "max": 2 } }));
    }
}
