//! Opens and exports the files that hold only a service map.

use std::rc::Rc;

use netsplit_formats::content::Content;
use netsplit_formats::service_map;
use netsplit_map::Problem;
use netsplit_map::mermaid::{Corrections, Imported, import_with};
use netsplit_scenarios::document::Scenario;
use netsplit_words::say;

use crate::state::msg::Msg;

/// The message that opens a flowchart or a map, or the reason why it cannot be opened.
pub fn open(text: &str) -> Result<Msg, String> {
    if Content::of(text) == Content::Flowchart {
        return Ok(corrected(&text.into(), &Corrections::new())?.1);
    }
    let (record, remarks) = service_map::read(text).map_err(refusal)?;
    Ok(Msg::OpenImported { document: record.to_json(), remarks: remarks.join("\n"), flowchart: None })
}

/// How a flowchart is read with these corrections, and the message that opens it.
pub fn corrected(text: &Rc<str>, corrections: &Corrections) -> Result<(Imported, Msg), String> {
    let imported = import_with(text, corrections).map_err(refusal)?;
    let document = service_map::run_of(&imported).map_err(refusal)?.to_json();
    let (remarks, flowchart) = if imported.readings.is_empty() {
        (imported.lines().join("\n"), None)
    } else {
        (String::new(), Some(Rc::clone(text)))
    };
    Ok((imported, Msg::OpenImported { document, remarks, flowchart }))
}

fn refusal(reason: Problem) -> String {
    say!("This map cannot run: {reason}.", reason)
}

/// The flowchart of a scenario's map.
pub fn export(scenario: &Scenario) -> Result<String, String> {
    let flowchart = service_map::flowchart(scenario).ok_or(say!("This run has no service map."))?;
    flowchart.map_err(|problem| problem.to_string())
}
