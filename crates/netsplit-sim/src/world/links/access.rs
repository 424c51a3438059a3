//! The uplink and the downlink of each node. Both are FIFO queues in the order of sending, so the time of a
//! message's departure is known when it is sent.

use crate::encode::{Encode, Encoder};
use crate::extension::Access;
use crate::id::{Link, NodeId, Topology};
use crate::time::{SimDuration, SimTime};

/// The uplinks and downlinks of all participants, by position.
#[derive(Clone)]
pub(super) struct AccessLinks(Vec<[Wire; 2]>);

#[derive(Clone, Copy)]
struct Wire {
    bytes_per_second: Option<u64>,
    free_at: SimTime,
}

impl AccessLinks {
    /// `None` if no node is limited.
    pub(super) fn new(entries: &[Access], topology: Topology) -> Option<Self> {
        let wires = |id: NodeId| {
            let own = entries.iter().filter(|entry| entry.node.map_or(!id.is_client(), |node| node == id));
            let limits = own.fold([None; 2], |[up, down], entry| [entry.up.or(up), entry.down.or(down)]);
            limits.map(|bytes_per_second| Wire { bytes_per_second, free_at: SimTime::ZERO })
        };
        (!entries.is_empty()).then(|| Self(topology.everyone().map(wires).collect()))
    }

    /// The time by which the sender's uplink and the receiver's downlink have carried a message. One that a wall
    /// stops uses only the uplink, and one to the sender itself uses neither.
    pub(super) fn carry(
        &mut self,
        topology: Topology,
        link: Link,
        is_cut: bool,
        now: SimTime,
        size: u32,
    ) -> SimTime {
        if link.from == link.to {
            return now;
        }
        let mut carry = |id, direction: usize| {
            let wire = &mut self.0[topology.position(id)][direction];
            transmit(&mut wire.free_at, wire.bytes_per_second, now, size)
        };
        let sent = carry(link.from, 0);
        if is_cut { sent } else { sent.max(carry(link.to, 1)) }
    }
}

/// Queues a message on a wire that is busy until `free_at`, and returns when its last byte is sent.
pub(super) fn transmit(
    free_at: &mut SimTime,
    bytes_per_second: Option<u64>,
    now: SimTime,
    size: u32,
) -> SimTime {
    let Some(bytes_per_second) = bytes_per_second else { return now };
    *free_at = now.max(*free_at) + SimDuration(u64::from(size) * 1_000_000_000 / bytes_per_second.max(1));
    *free_at
}

impl Encode for AccessLinks {
    fn encode(&self, out: &mut Encoder) {
        self.0.iter().flatten().for_each(|wire| wire.free_at.encode(out));
    }
}
