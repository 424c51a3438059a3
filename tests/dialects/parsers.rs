//! Runs the real parsers, which `cargo xtask` installs for the course samples.

use std::env;
use std::path::Path;
use std::process::Command;

use serde::Deserialize;
use serde_json::Value;

use crate::generator::Dialect;

/// What a parser finds in a document.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct Parsed {
    /// The text of each code block in the language `netsplit`.
    pub sequences: Vec<String>,
    pub images: usize,
    /// The ids of those blocks, or of what stands in their place.
    pub ids: Vec<String>,
}

pub(crate) fn parse(dialect: Dialect, folder: &Path, names: &[String]) -> Vec<Parsed> {
    let script = |name: &str| Path::new(env!("CARGO_MANIFEST_DIR")).join("dialects").join(name);
    let variable = |name: &str| env::var_os(name).unwrap_or_else(|| panic!("cargo xtask sets {name}"));
    let by_script =
        |command: &mut Command| serde_json::from_value(json(command.args(names).current_dir(folder)));
    let parsed: Vec<Parsed> = match dialect {
        Dialect::Pandoc => names.iter().map(|name| pandoc(&folder.join(name))).collect(),
        Dialect::Myst => by_script(Command::new(variable("NETSPLIT_PYTHON")).arg(script("myst.py"))).unwrap(),
        Dialect::Mdx => {
            by_script(Command::new("node").arg(script("mdx.mjs")).arg(variable("NETSPLIT_COURSES"))).unwrap()
        }
    };
    assert_eq!(parsed.len(), names.len());
    parsed
}

fn json(command: &mut Command) -> Value {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn pandoc(document: &Path) -> Parsed {
    let mut parsed = Parsed::default();
    collect(
        &json(Command::new("pandoc").args(["--from", "markdown", "--to", "json"]).arg(document)),
        &mut parsed,
    );
    parsed
}

/// An element of Pandoc's tree has its type in `t`, and in `c` first its id, classes and other attributes.
fn collect(node: &Value, parsed: &mut Parsed) {
    let [id, classes] = [0, 1].map(|position| &node["c"][0][position]);
    let is_sequence = node["t"] == "CodeBlock" && classes.as_array().unwrap().contains(&"netsplit".into());
    if is_sequence {
        parsed.sequences.extend(node["c"][1].as_str().map(str::to_owned));
    }
    if is_sequence || node["t"] == "Span" {
        parsed.ids.extend(id.as_str().filter(|id| !id.is_empty()).map(str::to_owned));
    }
    parsed.images += usize::from(node["t"] == "Image");
    match node {
        Value::Array(items) => items.iter().for_each(|item| collect(item, parsed)),
        Value::Object(fields) => fields.values().for_each(|field| collect(field, parsed)),
        _ => {}
    }
}
