//! The conditions that a system runs under: regions, server capacity, client retries and the system model.
//! Without them, every link behaves as configured in the setup, and processing takes no time.
//!
//! A condition is set by an entry in the fault schedule,
//! [`Intervention::Set`](crate::intervention::Intervention::Set). Conditions at the start of the schedule, at
//! time zero, apply from boot.

pub mod capacity;
pub mod regions;
pub mod retries;
pub mod system_model;

use serde::{Deserialize, Serialize};

use crate::encode::Encode;
use crate::id::NodeId;

use capacity::Capacity;
use regions::Regions;
use retries::RetryPolicy;
use system_model::SystemModel;

/// One condition.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Condition {
    /// The placement of participants in regions.
    Regions(Regions),
    /// The system model, which determines what may fail.
    Model(SystemModel),
    /// The processing capacity of servers.
    Capacity(Capacity),
    /// A client's timeout and retry policy.
    Retries(RetryPolicy),
}

impl Condition {
    /// The single participant that the condition applies to, if any.
    pub fn target(&self) -> Option<NodeId> {
        match self {
            Self::Regions(_) | Self::Model(_) => None,
            Self::Capacity(capacity) => capacity.server,
            Self::Retries(policy) => Some(policy.client),
        }
    }

    /// Whether both conditions are of the same kind and apply to the same participants.
    pub fn replaces(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other) && self.target() == other.target()
    }
}
