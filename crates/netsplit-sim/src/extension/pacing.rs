//! Workloads that are made to be watched: regular, with values that are easy to tell apart, and quiet when there is
//! something else to see. They change what clients ask and when, never what servers do.

use serde::{Deserialize, Serialize};

use crate::bounded::whole;
use crate::describe::FIRST_LETTERED;
use crate::history::Operation;
use crate::id::NodeId;
use crate::time::SimDuration;

/// How the closed workloads of a run are paced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pacing {
    /// Each write is followed by this many reads. A random mix can go on for long without the read that would be stale.
    #[serde(deserialize_with = "whole::<0, 100, _, _>")]
    pub reads_per_write: u32,
    /// After a request of the fault schedule, workloads pause for this long, or until a wall is raised.
    #[serde(default)]
    pub pause_after_request: SimDuration,
    /// After a wall is removed, workloads only read for this long, which shows the value that has won.
    #[serde(default)]
    pub read_after_heal: SimDuration,
    /// The clients take turns. A request that has no answer after this long no longer holds up the next client.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub turn: Option<SimDuration>,
}

impl Pacing {
    /// Operation `index` of `client`, out of `clients` clients.
    pub(crate) fn operation(self, key: u32, client: NodeId, clients: u16, index: u32) -> Operation {
        let round = self.reads_per_write + 1;
        let number = i64::from(index / round) * i64::from(clients) + i64::from(client.index());
        if index.is_multiple_of(round) {
            Operation::write(key, FIRST_LETTERED + number)
        } else {
            Operation::read(key)
        }
    }
}
