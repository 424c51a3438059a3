//! A server's data, divided into slices of the ring: a clone shares the slices, and a write copies one. The
//! store also records which writes the server has accepted, so that none is applied twice.
//!
//! Each slice caches the digest of its content, so that neither a digest of the server nor a comparison
//! visits every key.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::{Digest, Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::ProcessId;

use super::message::Ticket;
use super::object::Object;
use super::ring::Position;

/// Number of slices that the ring is divided into; a power of four.
pub(super) const SLICES: u32 = 64;

/// The slice that contains a key.
pub(super) fn slice_of(key: u32) -> u32 {
    (Position::of_key(key).0 >> (u64::BITS - SLICES.trailing_zeros())) as u32
}

/// Objects by key.
#[derive(Clone, Debug, Default, Footprint)]
pub struct Store {
    /// Empty until the first object is stored.
    slices: Vec<Rc<Slice>>,
    /// Number of keys.
    len: u32,
    /// The last write that each client process requested from this server. Only grows.
    taken: Rc<BTreeMap<ProcessId, u32>>,
}

#[derive(Clone, Debug, Default, Footprint)]
struct Slice {
    /// Ordered by key.
    entries: Vec<(u32, Object)>,
    /// Order-independent digest of all entries.
    digest: u64,
}

impl Encode for Store {
    fn encode(&self, out: &mut Encoder) {
        self.len.encode(out);
        for slice in &self.slices {
            slice.digest.encode(out);
        }
        if !self.taken.is_empty() {
            self.taken.encode(out);
        }
    }
}

/// The hash of a key and its object.
pub(super) fn digest(key: u32, object: &Object) -> u64 {
    let mut out = Encoder::default();
    key.encode(&mut out);
    object.encode(&mut out);
    let Digest(digest) = out.finish();
    digest
}

impl Slice {
    fn place(&self, key: u32) -> Result<usize, usize> {
        self.entries.binary_search_by_key(&key, |(key, _)| *key)
    }

    fn put(&mut self, key: u32, object: Object) -> bool {
        self.digest ^= digest(key, &object);
        match self.place(key) {
            Ok(place) => {
                self.digest ^= digest(key, &self.entries[place].1);
                self.entries[place].1 = object;
                false
            }
            Err(place) => {
                self.entries.insert(place, (key, object));
                true
            }
        }
    }

    fn remove(&mut self, key: u32) -> bool {
        let Ok(place) = self.place(key) else { return false };
        let (_, object) = self.entries.remove(place);
        self.digest ^= digest(key, &object);
        true
    }
}

impl Store {
    /// The object stored under a key, or an empty object if there is none.
    pub fn get(&self, key: u32) -> Object {
        self.find(key).cloned().unwrap_or_default()
    }

    /// The object stored under a key, if any.
    pub fn find(&self, key: u32) -> Option<&Object> {
        let slice = self.slices.get(slice_of(key) as usize)?;
        slice.place(key).ok().map(|place| &slice.entries[place].1)
    }

    /// Replaces the object stored under a key.
    pub fn put(&mut self, key: u32, object: Object) {
        if self.slices.is_empty() {
            self.slices = vec![Rc::default(); SLICES as usize];
        }
        let slice = Rc::make_mut(&mut self.slices[slice_of(key) as usize]);
        self.len += u32::from(slice.put(key, object));
    }

    /// Removes a key.
    pub fn remove(&mut self, key: u32) {
        if let Some(slice) = self.slices.get_mut(slice_of(key) as usize) {
            self.len -= u32::from(Rc::make_mut(slice).remove(key));
        }
    }

    /// Records that the server has accepted a write.
    pub(super) fn take(&mut self, ticket: Ticket) {
        Rc::make_mut(&mut self.taken).insert(ticket.process, ticket.serial);
    }

    /// The last write that each client process requested.
    pub(super) fn taken(&self) -> &BTreeMap<ProcessId, u32> {
        &self.taken
    }

    /// Number of keys.
    pub fn keys(&self) -> u32 {
        self.len
    }

    /// All entries, slice by slice.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &Object)> {
        self.slices.iter().flat_map(|slice| slice.entries.iter().map(|(key, object)| (*key, object)))
    }

    /// The entries of one slice, ordered by key.
    pub fn slice(&self, slice: u32) -> impl Iterator<Item = (u32, &Object)> {
        let entries = self.slices.get(slice as usize).map(|slice| &*slice.entries).unwrap_or_default();
        entries.iter().map(|(key, object)| (*key, object))
    }

    /// Shares memory with the other store wherever the contents are equal.
    pub fn share_with(&mut self, other: &Self) {
        for (own, other) in self.slices.iter_mut().zip(&other.slices) {
            if own.digest == other.digest && own.entries == other.entries {
                *own = other.clone();
            }
        }
        if self.taken == other.taken {
            self.taken = other.taken.clone();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::quorum_replication::object::Stored;
    use crate::version_vector::{Dot, Version, VersionVector};
    use netsplit_sim::clock::LocalTime;
    use netsplit_sim::footprint::Footprint;
    use netsplit_sim::id::NodeId;

    fn object(number: i64) -> Object {
        let value = Stored { at: LocalTime(0), number };
        let dot = Dot::new(NodeId::server(0), number as u32);
        Object::single(Version { dot, past: VersionVector::default(), value })
    }

    #[test]
    fn what_was_put_last_is_found_and_the_digest_knows_no_order() {
        let (mut one, mut two) = (Store::default(), Store::default());
        for key in 0..500 {
            one.put(key, object(1));
            one.put(key, object(2));
            two.put(499 - key, object(2));
        }
        assert_eq!((one.keys(), one.get(77)), (500, object(2)));
        assert_eq!(one.digest(), two.digest());
        one.remove(3);
        assert_eq!((one.keys(), one.get(3)), (499, Object::default()));
        assert_ne!(one.digest(), two.digest());
    }

    #[test]
    fn a_write_after_a_clone_copies_one_slice() {
        let mut store = Store::default();
        (0..1_000).for_each(|key| store.put(key, object(1)));
        let before = store.clone();
        store.put(5, object(2));
        let copied = store.slices.iter().zip(&before.slices).filter(|(a, b)| !Rc::ptr_eq(a, b)).count();
        assert_eq!((copied, before.get(5)), (1, object(1)));
        assert!(store.heap(Some(&before)) < before.heap(None) / 10);
    }
}
