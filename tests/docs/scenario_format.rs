//! The JSON Schema, the reference page and the examples in `docs/` agree with the code that reads scenarios.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use boon::{Compiler, SchemaIndex, Schemas};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::expect::check_run;
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use serde_json::{Value, json};

const SCHEMA: &str = "docs/scenario.schema.json";

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the tests are in the repository").join(name)
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn parse(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

struct Validator {
    schemas: Schemas,
    index: SchemaIndex,
}

impl Validator {
    /// The compiler loads only files, among them the schema of maps.
    fn load() -> Self {
        let mut schemas = Schemas::new();
        let compiled = Compiler::new().compile(&path(SCHEMA).to_string_lossy(), &mut schemas);
        Self { schemas, index: compiled.unwrap_or_else(|error| panic!("{error:#}")) }
    }

    fn error(&self, document: &Value) -> Option<String> {
        self.schemas.validate(document, self.index).err().map(|error| format!("{error:#}"))
    }
}

#[test]
fn the_schema_accepts_the_gallery_as_written_and_as_saved() {
    let validator = Validator::load();
    for item in gallery() {
        let written = read(&path(&format!("crates/netsplit-scenarios/gallery/{}.json", item.path)));
        for text in [written, item.record().expect("it opens").to_json()] {
            assert_eq!(validator.error(&parse(&text)), None, "{}", item.path);
        }
    }
}

#[test]
fn the_schema_and_the_reader_both_refuse_bad_documents() {
    let validator = Validator::load();
    for text in [
        r#"{"node": 3}"#,
        r#"{"nodes": 101}"#,
        r#"{"seed": 7}"#,
        r#"{"until": "5 seconds"}"#,
        r#"{"network": {"link": {"loss": 0.1}}}"#,
        r#"{"disk": {"constant": 1, "uniform": {"min": 1, "max": 2}}}"#,
        r#"{"script": [{"do": {"crash": "n1"}}]}"#,
        r#"{"script": [{"at": 0, "do": {"wall": {"id": 1, "cuts": ["n1 n2"]}}}]}"#,
        r#"{"script": [{"at": 0, "do": {"link": {"on": "n1>n2", "link": {"loss": 5}}}}]}"#,
        r#"{"clients": [{}], "load": [{"client": "c1"}]}"#,
        r#"{"faults": [{"do": "restart", "target": "leader", "at": "1s"}]}"#,
        r#"{"expect": [{"all": [{"verdict": {"model": "strong", "is": "ok"}}]}]}"#,
        r#"{"protocol": "services", "map": {"part": []}}"#,
    ] {
        assert!(validator.error(&parse(text)).is_some(), "the schema accepts {text}");
        assert!(RunRecord::from_json(text).is_err(), "the reader accepts {text}");
    }
}

/// The names that the reader offers in place of the unknown one in this document.
fn known_names(document: &str) -> BTreeSet<String> {
    let error = RunRecord::from_json(document).expect_err("it has an unknown name").to_string();
    let list = error.split_once("known fields are ").or_else(|| error.split_once("one of "));
    let (_, list) = list.unwrap_or_else(|| panic!("no names in: {error}"));
    list.split(", ").take_while(|name| !name.starts_with("not ")).map(str::to_owned).collect()
}

#[test]
fn the_schema_and_the_page_have_every_name_that_the_reader_knows() {
    let schema = parse(&read(&path(SCHEMA)));
    let page = ["docs/scenario-format.md", "docs/regions-and-load.md"].map(|name| read(&path(name))).concat();
    for (place, document) in [
        ("", r#"{"x": 1}"#),
        ("/properties/network", r#"{"network": {"x": 1}}"#),
        ("/properties/clients/items", r#"{"clients": [{"x": 1}]}"#),
        ("/$defs/workload", r#"{"clients": [{"workload": {"x": 1}}]}"#),
        ("/$defs/link", r#"{"network": {"link": {"x": 1}}}"#),
        ("/$defs/delay", r#"{"disk": {"x": 1}}"#),
        ("/$defs/intervention", r#"{"script": [{"at": 0, "do": {"x": 1}}]}"#),
        ("/$defs/condition", r#"{"script": [{"at": 0, "do": {"set": {"x": 1}}}]}"#),
        ("/$defs/load", r#"{"load": [{"client": "c1", "rate": 1, "x": 1}]}"#),
        ("/$defs/access", r#"{"access": [{"x": 1}]}"#),
        ("/$defs/faultRule", r#"{"faults": [{"do": "cut", "target": "n1", "at": 1, "x": 1}]}"#),
        ("/$defs/expectation", r#"{"expect": [{"x": 1}]}"#),
    ] {
        let known = known_names(document);
        let fields = schema.pointer(&format!("{place}/properties")).and_then(Value::as_object).expect(place);
        assert_eq!(
            BTreeSet::from_iter(fields.keys().filter(|name| *name != "$schema").cloned()),
            known,
            "{place}"
        );
        for name in known {
            let is_named = page.contains(&format!("`{name}`")) || page.contains(&format!("`{{\"{name}\""));
            assert!(is_named, "the page does not describe {name} of {place}");
        }
    }
}

#[test]
fn the_defaults_in_the_schema_are_those_of_an_empty_document() {
    let schema = parse(&read(&path(SCHEMA)));
    let empty = parse(&RunRecord::from_json("{}").expect("it opens").to_json());
    for (name, field) in schema["properties"].as_object().expect("it lists the fields") {
        assert!(field.get("default").is_none_or(|default| *default == empty[name]), "{name}");
    }
}

/// The `json` blocks of a page. A service map alone becomes a scenario that runs it.
fn examples(page: &str) -> Vec<Value> {
    let blocks = page.split("```").skip(1).step_by(2).filter_map(|block| block.strip_prefix("json\n"));
    let complete = |example: Value| {
        if example.get("parts").is_some() {
            json!({ "protocol": "services", "map": example })
        } else {
            example
        }
    };
    blocks.map(parse).map(complete).collect()
}

#[test]
fn every_example_in_the_manual_is_valid_and_meets_its_expectations() {
    let (validator, mut count) = (Validator::load(), 0);
    let files = fs::read_dir(path("docs")).expect("it can be listed");
    let files = files.map(|entry| entry.expect("an entry can be read").path());
    for page in files.filter(|file| file.extension().is_some_and(|kind| kind == "md")) {
        for (index, example) in examples(&read(&page)).iter().enumerate() {
            let place = format!("example {} of {}", index + 1, page.display());
            assert_eq!(validator.error(example), None, "{place}");
            let record = RunRecord::from_json(&example.to_string()).expect(&place);
            let mut run = open(&record).expect(&place);
            run.seek(run.until()).expect(&place);
            let unmet = check_run(run.as_mut(), &record.scenario, &record.expect).expect(&place);
            assert!(unmet.is_empty(), "{place}: {unmet:?}");
            count += 1;
        }
    }
    assert!(count >= 5, "only {count} examples were found");
}
