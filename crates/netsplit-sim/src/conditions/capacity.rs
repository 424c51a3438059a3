//! The processing capacity of a server.

use serde::{Deserialize, Deserializer, Serialize};

use crate::bounded::{list, or_default, whole};
use crate::encode::Encode;
use crate::id::NodeId;
use crate::latency::Delay;
use crate::limits;
use crate::time::SimDuration;

/// A pool of workers that take messages from one FIFO queue. A message takes effect when its worker finishes.
/// A timer takes no time, but waits in the same queue while all workers are busy.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Capacity {
    /// The server that this applies to; all servers if `None`.
    pub server: Option<NodeId>,
    /// The number of messages processed concurrently.
    #[serde(deserialize_with = "whole::<1, { limits::WORKERS }, _, _>")]
    pub workers: u32,
    /// The queue length. A message that arrives at a full queue is dropped.
    #[serde(deserialize_with = "whole::<0, { limits::QUEUE }, _, _>")]
    pub queue: u32,
    /// The service time per message, unless `kinds` overrides it.
    pub time: Delay,
    /// Service times for specific message kinds. Later entries take precedence.
    #[serde(default, deserialize_with = "kinds")]
    pub kinds: Vec<ServiceTime>,
}

fn kinds<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<ServiceTime>, D::Error> {
    #[derive(Default, Deserialize)]
    #[serde(transparent)]
    struct Kinds(#[serde(deserialize_with = "list::<256, _, _>")] Vec<ServiceTime>);
    or_default(from).map(|Kinds(all)| all)
}

/// The service time for one kind of message.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ServiceTime {
    /// Position in [`About::messages`](crate::describe::About::messages).
    #[serde(deserialize_with = "whole::<0, 255, _, _>")]
    pub kind: u8,
    /// The service time.
    pub time: Delay,
}

impl Capacity {
    /// The median service time of the slowest kind of message.
    pub(crate) fn longest_median(&self) -> SimDuration {
        self.kinds.iter().map(|own| own.time.median()).fold(self.time.median(), SimDuration::max)
    }

    /// The service time for this kind of message.
    pub fn time_of(&self, kind: u8) -> &Delay {
        self.kinds.iter().rfind(|own| own.kind == kind).map_or(&self.time, |own| &own.time)
    }
}
