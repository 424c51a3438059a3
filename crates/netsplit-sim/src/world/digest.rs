//! The digest of a world, covering every step so far and all state that can still affect the run.

use crate::encode::{Digest, Encode, Encoder};
use crate::protocol::Protocol;

use super::flight::{Flight, by_identity};
use super::{Pending, World};

impl<P: Protocol> World<P> {
    /// The digest of all steps so far and of the resulting state. It excludes the cursor's position between
    /// two events, and lost messages, which affect nothing.
    pub fn digest(&self) -> Digest {
        let mut out = Encoder::default();
        (self.trace, self.step).encode(&mut out);
        (self.now, self.events_now).encode(&mut out);
        self.servers.encode(&mut out);
        self.clients.encode(&mut out);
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

    /// Encodes flights and requests in id order; timers, syncs, jobs and loads are encoded with their node.
    fn encode_queue(&self, out: &mut Encoder) {
        let mut flights: Vec<&Flight<P::Message>> = Vec::new();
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
        requests.sort_unstable();
        for request in requests {
            request.encode(out);
        }
    }
}
