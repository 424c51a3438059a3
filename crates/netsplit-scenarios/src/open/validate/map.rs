//! Validation of a scenario's service map. The code that reads maps is reached only through the registry, so
//! that it loads with their protocol.

use netsplit_protocols::services;
use netsplit_sim::extension::Embedded;
use serde_json::{Value, json};

use super::impossible;
use crate::document::error::{OpenError, clip, one_line};
use crate::document::{Scenario, limits};
use crate::registry::outline::Outline;
use crate::registry::{self, ReadOutline, Registered};

/// Gives a document with a map the `nodes` and `clients` that it omits.
pub(crate) fn derive_participants(document: &mut Value) -> Result<(), OpenError> {
    let protocol = document["protocol"].as_str().and_then(registry::find);
    let [nodes, clients] = ["nodes", "clients"].map(|name| document.get(name).is_none());
    if let Some(read) = protocol.and_then(|protocol| protocol.outline)
        && (nodes || clients)
        && !document["map"].is_null()
    {
        let topology = outline(&Embedded::new(&document["map"].to_string()), read)?.topology;
        if nodes {
            document["nodes"] = topology.servers.into();
        }
        if clients {
            document["clients"] = Value::Array(vec![json!({}); topology.clients.into()]);
        }
    }
    Ok(())
}

/// Checks that a scenario has a map exactly if its protocol runs one, and that both have the same participants.
pub(super) fn checked_map(
    scenario: &Scenario,
    map: Option<&Embedded>,
    protocol: &Registered,
) -> Result<Option<Outline>, OpenError> {
    let (name, topology) = (services::NAME, scenario.topology());
    let problem = match (map, protocol.outline) {
        (None, None) => return Ok(None),
        (Some(_), None) => {
            format!("{} runs no map; remove it, or set `protocol` to {name}", clip(&scenario.protocol))
        }
        (None, Some(_)) => format!("{name} needs a map; add one, or start from a map in the gallery"),
        (Some(map), Some(read)) => match outline(map, read)? {
            outline if outline.topology == topology => return Ok(Some(outline)),
            Outline { topology: needed, .. } => format!(
                "its parts fix the numbers of servers and clients at {} and {}, but this run has {} and {}; \
                 change the parts instead, and leave out `nodes` and `clients`",
                needed.servers, needed.clients, topology.servers, topology.clients
            ),
        },
    };
    Err(impossible("map", problem))
}

fn outline(map: &Embedded, read: ReadOutline) -> Result<Outline, OpenError> {
    if map.json().len() > limits::MAP_BYTES {
        let problem = format!("it exceeds the limit of {} bytes; remove parts or changes", limits::MAP_BYTES);
        return Err(impossible("map", problem));
    }
    read(map).map_err(|problem| impossible("map", one_line(&problem)))
}
