//! The digest of a world, covering every step so far and all state that can still affect the run.

use crate::encode::{Digest, Encode, Encoder};

use super::flight::{Flight, by_identity};
use super::kernel::{Kernel, Pending};

impl Kernel {
    /// See [`World::digest`](super::World::digest).
    pub(crate) fn digest(&self) -> Digest {
        let mut out = Encoder::default();
        (self.trace, self.step).encode(&mut out);
        (self.now, self.events_now).encode(&mut out);
        self.encode_servers(&mut out);
        self.encode_clients(&mut out);
        self.links.encode(&mut out);
        self.encode_queue(&mut out);
        (self.rows, self.processes).encode(&mut out);
        (self.resumed.len() as u64).encode(&mut out);
        for (id, waiting) in &self.resumed {
            id.encode(&mut out);
            waiting.encode(&mut out);
        }
        out.finish()
    }

    fn encode_servers(&self, out: &mut Encoder) {
        (self.servers.len() as u64).encode(out);
        for (server, slot) in self.servers.iter().enumerate() {
            slot.host.encode(out);
            self.participants.encode_server(server, out);
            slot.disk.encode(out);
            if let Some(workers) = &slot.workers {
                workers.encode(out);
            }
        }
    }

    fn encode_clients(&self, out: &mut Encoder) {
        (self.clients.len() as u64).encode(out);
        for (client, slot) in self.clients.iter().enumerate() {
            slot.host.encode(out);
            self.participants.encode_client(client, out);
            (slot.process, slot.current).encode(out);
            slot.backlog.encode(out);
            (slot.scheduled, slot.arrivals).encode(out);
            if let Some(pool) = &slot.pool {
                pool.encode(out);
            }
        }
    }

    /// Encodes flights and requests in id order; timers, syncs, jobs and loads are encoded with their node.
    fn encode_queue(&self, out: &mut Encoder) {
        let mut flights: Vec<&Flight> = Vec::new();
        let mut requests = Vec::new();
        for (_, pending) in self.queue.iter() {
            match pending {
                Pending::Flight(flight) => flights.push(flight),
                Pending::Request { client, request } => requests.push((*client, *request)),
                Pending::Sync { .. }
                | Pending::Timer { .. }
                | Pending::User { .. }
                | Pending::Done { .. } => {}
            }
        }
        (flights.len() as u64).encode(out);
        for flight in by_identity(flights) {
            flight.encode(out);
        }
        (requests.len() as u64).encode(out);
        tiny_sort::stable::sort(&mut requests);
        for request in requests {
            request.encode(out);
        }
    }
}
