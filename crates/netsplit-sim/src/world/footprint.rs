//! The memory footprint of the kernel's state, excluding the unchanged data that it shares with another world.

use crate::context::Send;
use crate::footprint::Footprint;
use crate::id::Step;

use super::flight::Flight;
use super::host::{ClientSlot, DiskState, Host, RunningTimer, ServerSlot, Waiting};
use super::kernel::{Kernel, Pending};
use super::payload::Payload;
use super::requests::Request;

impl Footprint for RunningTimer {}
impl Footprint for Request {}

impl Footprint for Flight {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.message.heap(None)
    }
}

impl<M: Footprint> Footprint for Send<M> {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.message.heap(None)
    }
}

impl Footprint for Waiting {
    fn heap(&self, _: Option<&Self>) -> usize {
        match self {
            Self::Message(flight) => flight.heap(None),
            Self::Timer(..) | Self::Synced(_) => 0,
        }
    }
}

impl Footprint for Pending {
    fn heap(&self, _: Option<&Self>) -> usize {
        match self {
            Self::Flight(flight) => flight.heap(None),
            _ => 0,
        }
    }
}

impl Footprint for Host {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.timers.heap(None) + self.waiting.heap(None)
    }
}

impl Footprint for DiskState {
    fn heap(&self, _: Option<&Self>) -> usize {
        let outbox: usize = self.outbox.iter().map(|(_, send, _)| send.heap(None)).sum();
        self.outbox.capacity() * size_of::<(u64, Send<Payload>, Step)>() + outbox
    }
}

impl Footprint for ServerSlot {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.host.heap(None) + self.disk.heap(None) + self.workers.heap(None)
    }
}

impl Footprint for ClientSlot {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.host.heap(None) + self.backlog.heap(None) + self.pool.heap(None)
    }
}

impl Footprint for Kernel {
    fn heap(&self, other: Option<&Self>) -> usize {
        self.queue.heap(None)
            + self.resumed.iter().map(|(_, waiting)| waiting.heap(None)).sum::<usize>()
            + self.servers.heap(other.map(|other| &other.servers))
            + self.clients.heap(other.map(|other| &other.clients))
            + self.links.heap(other.map(|other| &other.links))
            + self.telemetry.heap(other.map(|other| &other.telemetry))
    }
}
