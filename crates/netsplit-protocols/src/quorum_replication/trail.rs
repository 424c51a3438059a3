//! The changes that the last event made on a server. Used only by the properties, which have no copy of the store.

use netsplit_sim::footprint::Footprint;

use super::object::Object;

/// The changes made by the last event.
#[derive(Clone, Debug, Default, Footprint)]
pub(super) struct Trail {
    /// Incremented for every recorded change, so that none is checked twice.
    pub(super) noted: u64,
    /// Keys whose object changed, each with its previous object.
    pub(super) changed: Vec<(u32, Object)>,
    /// Writes that were acknowledged to a client.
    pub(super) acknowledged: Vec<Acknowledged>,
}

/// A write that was acknowledged to a client.
#[derive(Clone, Debug, Footprint)]
pub(super) struct Acknowledged {
    pub(super) key: u32,
    /// Only the version that was written.
    pub(super) object: Object,
    /// Number of replicas that have the version, as far as the coordinator knows.
    pub(super) by: u8,
}

// Except for an instant, everything that the trail holds is also held by the store.
impl Trail {
    /// Clears the trail at the start of an event.
    pub(super) fn begin(&mut self) {
        self.changed.clear();
        self.acknowledged.clear();
    }

    pub(super) fn changes(&mut self, key: u32, before: Object) {
        self.noted += 1;
        self.changed.push((key, before));
    }

    pub(super) fn acknowledges(&mut self, acknowledged: Acknowledged) {
        self.noted += 1;
        self.acknowledged.push(acknowledged);
    }
}
