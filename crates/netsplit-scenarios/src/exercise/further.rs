//! The searches that an exercise may ask for beside the runs of its own scenario.

use std::num::NonZeroU8;

use netsplit_sim::bounded::whole;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::MOST_RUNS;
use crate::document::error::OpenError;
use crate::document::json;
use crate::document::limits::NODES;
use crate::document::run_record::RunRecord;

/// The most entries of each list.
pub(super) const MOST: usize = 8;

/// Runs on a cluster of another size, or with other clients.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Size {
    /// The number of servers.
    #[serde(deserialize_with = "whole::<1, NODES, _, _>")]
    pub nodes: u16,
    /// The number of runs.
    #[serde(deserialize_with = "whole::<1, MOST_RUNS, _, _>")]
    pub runs: u64,
    /// As a scenario writes them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    clients: Option<Value>,
}

impl Size {
    /// The exercise's run with the clients of this entry.
    pub fn with_clients(&self, record: &RunRecord) -> Result<RunRecord, OpenError> {
        let Some(clients) = &self.clients else { return Ok(record.clone()) };
        let mut resized = record.clone();
        resized.set_servers(self.nodes);
        let mut document = json::parse(&resized.to_json())?;
        document["clients"] = clients.clone();
        RunRecord::from_json(&document.to_string())
    }
}

/// The bounds of an exhaustive search, on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Schedules {
    /// The number of servers.
    #[serde(deserialize_with = "whole::<1, NODES, _, _>")]
    pub nodes: u16,
    /// The most requests.
    #[serde(deserialize_with = "whole::<0, 20, _, _>")]
    pub requests: u8,
    /// The most restarts.
    #[serde(deserialize_with = "whole::<0, 20, _, _>")]
    pub restarts: u8,
    /// The most timer firings.
    #[serde(deserialize_with = "whole::<0, 20, _, _>")]
    pub timers: u8,
    /// The most duplicated messages.
    #[serde(deserialize_with = "whole::<0, 20, _, _>")]
    pub duplicates: u8,
    /// The megabytes at which the search stops.
    #[serde(deserialize_with = "whole::<1, 400, _, _>")]
    pub memory: u64,
    /// If given, a solution passes once every schedule of up to this many steps has been tried. Otherwise the search
    /// must be complete.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub steps: Option<NonZeroU8>,
}
