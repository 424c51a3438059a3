//! Opens and exports the files that hold only a service map.

use netsplit_formats::service_map;
use netsplit_scenarios::document::Scenario;
use netsplit_words::say;

use crate::state::msg::Msg;

/// The message that opens a flowchart or a map, or the reason why it cannot be opened.
pub fn open(text: &str) -> Result<Msg, String> {
    let (record, remarks) =
        service_map::read(text).map_err(|reason| say!("This map cannot run: {reason}.", reason))?;
    Ok(Msg::OpenImported { document: record.to_json(), remarks: remarks.join("\n") })
}

/// The flowchart of a scenario's map.
pub fn export(scenario: &Scenario) -> Result<String, String> {
    let flowchart = service_map::flowchart(scenario).ok_or(say!("This run has no service map."))?;
    flowchart.map_err(|problem| problem.to_string())
}
