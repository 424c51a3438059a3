//! The bandwidth that all links of one node share.

use serde::{Deserialize, Serialize};

use crate::id::NodeId;
use crate::network::bandwidth;

/// The limits of a node's connection to the network, in bytes per second. A later entry overrides the limits that
/// it names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Access {
    /// The node; all servers if `None`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// The limit on all that it sends.
    #[serde(deserialize_with = "bandwidth", skip_serializing_if = "Option::is_none")]
    pub up: Option<u64>,
    /// The limit on all that it receives.
    #[serde(deserialize_with = "bandwidth", skip_serializing_if = "Option::is_none")]
    pub down: Option<u64>,
}
