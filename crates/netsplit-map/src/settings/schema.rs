//! Generates `docs/service-map.schema.json` from the table of settings.

use expect_test::expect_file;
use serde_json::{Value, json};

use super::calls::{BUDGETS, CALL, SHARE};
use super::parts::PART;
use super::{Control, Setting, named};
use crate::check::{Count, call_counts, part_counts};
use crate::{Call, Kind, MOST_CHANGES, MOST_CLIENTS, MOST_SERVERS, Part};

fn object(properties: Value, required: &[&str]) -> Value {
    json!({ "type": "object", "properties": properties, "required": required, "additionalProperties": false })
}

fn group(members: &[Setting], all_required: bool, path: &str, counts: &[Count]) -> Value {
    let required = Vec::from_iter(members.iter().filter(|_| all_required).map(|member| member.name));
    let property =
        |member: &Setting| (member.name, described(member, &format!("{path}.{}", member.name), counts));
    object(members.iter().map(property).collect(), &required)
}

fn described(setting: &Setting, path: &str, counts: &[Count]) -> Value {
    let count = match counts.iter().find(|count| count.0 == path) {
        Some((_, _, min, max)) => json!({ "type": "integer", "minimum": min, "maximum": max }),
        None => json!({ "type": "integer", "minimum": 0 }),
    };
    let duration = json!({ "$ref": "#/$defs/duration" });
    let optional = |schema: Value| json!({ "anyOf": [schema, { "type": "null" }] });
    let mut schema = match setting.control {
        Control::Count => count,
        Control::OptionalCount => optional(count),
        Control::Duration => duration,
        Control::OptionalDuration => optional(duration),
        Control::Switch => json!({ "type": "boolean" }),
        Control::Choice(choices) => json!({ "enum": Vec::from_iter(choices.iter().map(|choice| choice.0)) }),
        Control::Group(members) => optional(group(members, setting.name == "slow", path, counts)),
        Control::Budget => {
            let names =
                BUDGETS.iter().map(|budget| budget.0).filter(|name| !["none", "percent"].contains(name));
            json!({ "anyOf": [{ "enum": Vec::from_iter(names) }, group(SHARE, true, path, counts), { "type": "null" }] })
        }
    };
    schema["title"] = setting.label.into();
    schema["description"] = setting.help.into();
    schema
}

/// References to the definitions of these settings, each with its default.
fn properties(prefix: &str, settings: &[&Setting], default: impl Fn(&str) -> Value) -> Value {
    let property =
        |name: &str| json!({ "$ref": format!("#/$defs/{prefix}.{name}"), "default": default(name) });
    settings.iter().map(|setting| (setting.name, property(setting.name))).collect()
}

fn part(kind: Kind) -> Value {
    let (usual, name) = (Part::new("", kind), json!({ "$ref": "#/$defs/name" }));
    let mut call = properties("call", &named(CALL, kind.call_settings()), |name| Call::new("").get(name));
    call["to"] = name.clone();
    let mut part = properties("part", &named(PART, kind.settings()), |name| usual.get(name));
    part["calls"] = json!({ "type": "array", "items": { "anyOf": [name, object(call, &["to"])] } });
    part["name"] = name;
    part["kind"] = json!({ "const": kind });
    part["at"] = json!({ "$ref": "#/$defs/place" });
    part["assumed"] = json!({ "$ref": "#/$defs/assumed" });
    object(part, &["name", "kind"])
}

fn schema() -> Value {
    let mut definitions = json!({
        "name": { "type": "string", "minLength": 1, "maxLength": 40 },
        "duration": {
            "description": "A time with its unit, such as \"200ms\", or a number of nanoseconds.",
            "type": ["string", "integer"],
        },
        "place": {
            "description": "Thousandths of the stage's width and height. Without it, the layout is automatic.",
            "type": ["array", "null"],
            "items": { "type": "integer", "minimum": 0, "maximum": 1000 },
            "minItems": 2,
            "maxItems": 2,
        },
        "assumed": {
            "description": "The settings that an import has chosen, for a review to list.",
            "type": "array",
            "items": { "type": "string" },
        },
        "part": { "oneOf": Kind::ALL.map(part) },
    });
    // The range of `running` ends at `instances`.
    let largest = Part { instances: MOST_SERVERS as u16, ..Part::new("", Kind::Service) };
    for (prefix, table, counts) in
        [("part", PART, part_counts(&largest)), ("call", CALL, call_counts(&Call::new("")))]
    {
        for setting in table {
            definitions[format!("{prefix}.{}", setting.name)] = described(setting, setting.name, &counts);
        }
    }
    let parts =
        |most: usize| json!({ "type": "array", "items": { "$ref": "#/$defs/part" }, "maxItems": most });
    let lists = json!({ "parts": parts(MOST_SERVERS + MOST_CLIENTS), "changes": parts(MOST_CHANGES) });
    let mut schema = object(lists, &["parts"]);
    for name in ["$schema", "title"] {
        schema["properties"][name] = json!({ "type": "string", "description": "Only in a file of its own." });
    }
    schema["$schema"] = "https://json-schema.org/draft/2020-12/schema".into();
    schema["title"] = "Netsplit service map".into();
    schema["description"] =
        "The field `map` of a scenario. Durations and connections are checked when it is opened.".into();
    schema["$defs"] = definitions;
    schema
}

#[test]
fn the_published_schema_follows_the_table() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/service-map.schema.json");
    expect_file![path].assert_eq(&format!("{:#}\n", schema()));
}
