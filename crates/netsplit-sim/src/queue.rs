//! The queue of pending events: a 4-ary heap of 24-byte keys over a slab of payloads.
//!
//! Measured: a binary heap takes 25 ns per push and pop at 64 entries, both natively and in WebAssembly;
//! boxed closures cost 1.3–1.6 times as much, and a `BTreeMap` 1.8–2.4 times. Every payload stores the
//! position of its key, so that resetting a timer moves the key. Otherwise a leader's busy followers would
//! accumulate thousands of stale keys.

use crate::footprint::Footprint;
use crate::time::SimTime;

/// The class of an event, which orders events within one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Class {
    /// A message arrives.
    Delivery = 0,
    /// A disk has synced.
    Durable = 1,
    /// A timer expires.
    Timer = 2,
    /// A workload issues a request.
    Workload = 3,
    /// A worker finishes.
    Work = 4,
}

/// An event's position in the total order: (time, class, destination, source, index, copy). Insertion order
/// never matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) time: SimTime,
    /// Class (4 bits), destination (14), source (14) and index (32), from the most significant bit.
    pub(crate) order: u64,
    pub(crate) copy: u32,
}

impl Key {
    /// `destination` and `source` are positions in the topology, below 2^14.
    pub(crate) fn new(time: SimTime, class: Class, destination: usize, source: usize, index: u32) -> Self {
        assert!(destination < 1 << 14 && source < 1 << 14, "a run has at most 150 participants");
        let order =
            (class as u64) << 60 | (destination as u64) << 46 | (source as u64) << 32 | u64::from(index);
        Self { time, order, copy: 0 }
    }

    pub(crate) fn with_copy(self, copy: u32) -> Self {
        Self { copy, ..self }
    }
}

/// The slab index of a payload, valid until its key is popped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Slot(u32);

/// A key in the heap.
#[derive(Clone, Copy, Debug)]
struct Entry {
    time: SimTime,
    order: u64,
    copy: u32,
    slot: u32,
}

impl Entry {
    fn new(key: Key, slot: Slot) -> Self {
        Self { time: key.time, order: key.order, copy: key.copy, slot: slot.0 }
    }

    fn key(self) -> Key {
        Key { time: self.time, order: self.order, copy: self.copy }
    }

    /// Whether this entry is popped before the other. Equal keys are rejected when they are popped.
    fn is_before(self, other: Self) -> bool {
        // Times are rarely equal, and WebAssembly has no 128-bit comparison.
        if self.time == other.time {
            (self.order, self.copy) < (other.order, other.copy)
        } else {
            self.time < other.time
        }
    }
}

/// A payload and the position of its key in the heap.
#[derive(Clone, Debug)]
struct HeapSlot<T> {
    payload: Option<T>,
    at: u32,
}

/// The pending events.
#[derive(Clone, Debug)]
pub(crate) struct Queue<T> {
    heap: Vec<Entry>,
    slab: Vec<HeapSlot<T>>,
    free: Vec<Slot>,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Self { heap: Vec::new(), slab: Vec::new(), free: Vec::new() }
    }
}

/// Children per heap node. The heap is flatter than a binary one, and four keys fit in two cache lines.
const CHILDREN: usize = 4;

impl<T> Queue<T> {
    /// Adds an event.
    #[inline(always)]
    pub(crate) fn push(&mut self, key: Key, payload: T) -> Slot {
        let at = self.heap.len();
        let held = HeapSlot { payload: Some(payload), at: at as u32 };
        let slot = match self.free.pop() {
            Some(slot) => {
                self.slab[slot.0 as usize] = held;
                slot
            }
            None => {
                self.slab.push(held);
                Slot(u32::try_from(self.slab.len() - 1).expect("fewer than 2^32 events are pending"))
            }
        };
        let entry = Entry::new(key, slot);
        self.heap.push(entry);
        self.rise(at, entry);
        slot
    }

    /// Removes an event before it is due.
    pub(crate) fn take(&mut self, slot: Slot) -> Option<T> {
        let held = &mut self.slab[slot.0 as usize];
        let payload = held.payload.take()?;
        let at = held.at as usize;
        self.free.push(slot);
        self.close(at);
        Some(payload)
    }

    /// Reschedules an event with a new key and payload.
    pub(crate) fn postpone(&mut self, slot: Slot, key: Key, payload: T) {
        let held = &mut self.slab[slot.0 as usize];
        held.payload = Some(payload);
        let at = held.at as usize;
        self.settle(at, Entry::new(key, slot));
    }

    /// The key of the next event.
    pub(crate) fn next(&self) -> Option<Key> {
        self.heap.first().map(|entry| entry.key())
    }

    /// Removes and returns the next event.
    pub(crate) fn pop(&mut self) -> Option<(Key, T)> {
        let entry = *self.heap.first()?;
        let payload = self.slab[entry.slot as usize].payload.take().expect("every key has its payload");
        self.free.push(Slot(entry.slot));
        self.close(0);
        let key = entry.key();
        assert!(self.next() != Some(key), "two events with the key {key:?}");
        Some((key, payload))
    }

    /// Fills the gap at this position with the last key.
    fn close(&mut self, at: usize) {
        let Some(last) = self.heap.pop() else { return };
        if at < self.heap.len() {
            self.settle(at, last);
        }
    }

    /// Sifts a key that replaces the one at this position up or down into place.
    fn settle(&mut self, at: usize, entry: Entry) {
        if at > 0 && entry.is_before(self.heap[(at - 1) / CHILDREN]) {
            self.rise(at, entry);
        } else {
            self.sink(at, entry);
        }
    }

    fn rise(&mut self, mut at: usize, entry: Entry) {
        while at > 0 {
            let parent = (at - 1) / CHILDREN;
            if !entry.is_before(self.heap[parent]) {
                break;
            }
            self.put(at, self.heap[parent]);
            at = parent;
        }
        self.put(at, entry);
    }

    fn sink(&mut self, mut at: usize, entry: Entry) {
        loop {
            let first = at * CHILDREN + 1;
            let Some(children) = self.heap.get(first..self.heap.len().min(first + CHILDREN)) else { break };
            let mut least = (first, entry);
            for (child, &key) in (first..).zip(children) {
                if key.is_before(least.1) {
                    least = (child, key);
                }
            }
            if least.1.slot == entry.slot {
                break;
            }
            self.put(at, least.1);
            at = least.0;
        }
        self.put(at, entry);
    }

    fn put(&mut self, at: usize, entry: Entry) {
        self.heap[at] = entry;
        self.slab[entry.slot as usize].at = at as u32;
    }

    /// The number of pending events.
    pub(crate) fn len(&self) -> usize {
        self.heap.len()
    }

    /// All pending events, in no particular order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Slot, &T)> {
        let slots = (0u32..).map(Slot);
        slots.zip(&self.slab).filter_map(|(slot, held)| held.payload.as_ref().map(|payload| (slot, payload)))
    }
}

impl<T: Footprint> Footprint for Queue<T> {
    fn heap(&self, _: Option<&Self>) -> usize {
        let keys = self.heap.capacity() * size_of::<Entry>() + self.free.capacity() * size_of::<Slot>();
        let payloads: usize = self.iter().map(|(_, payload)| payload.heap(None)).sum();
        keys + self.slab.capacity() * size_of::<HeapSlot<T>>() + payloads
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    fn key(time: u64, class: Class, destination: usize) -> Key {
        Key::new(SimTime(time), class, destination, 0, 0)
    }

    #[test]
    fn keys_are_as_small_as_measured() {
        assert_eq!(std::mem::size_of::<Entry>(), 24);
    }

    #[test]
    fn one_instant_runs_deliveries_before_timers_whatever_came_first() {
        let mut queue = Queue::default();
        queue.push(key(5, Class::Timer, 0), "timer of n1");
        queue.push(key(5, Class::Delivery, 1), "delivery to n2");
        queue.push(key(5, Class::Delivery, 0), "delivery to n1");
        queue.push(key(4, Class::Workload, 9), "earlier");
        let order: Vec<_> = std::iter::from_fn(|| queue.pop().map(|(_, what)| what)).collect();
        assert_eq!(order, ["earlier", "delivery to n1", "delivery to n2", "timer of n1"]);
    }

    #[test]
    fn what_is_taken_early_never_comes_up() {
        let mut queue = Queue::default();
        let slot = queue.push(key(1, Class::Timer, 0), 'a');
        queue.push(key(2, Class::Timer, 0), 'b');
        assert_eq!(queue.take(slot), Some('a'));
        assert_eq!(queue.next(), Some(key(2, Class::Timer, 0)));
        assert_eq!(queue.pop().map(|(_, what)| what), Some('b'));
        assert_eq!(queue.pop(), None);
    }

    /// Compares the queue with a map, in which nothing needs to be moved.
    #[test]
    fn whatever_is_pushed_taken_and_postponed_the_least_comes_up() {
        let mut random = 7u64;
        let mut below = |n: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (random >> 33) % n
        };
        let (mut queue, mut plain, mut slots) = (Queue::default(), BTreeMap::new(), BTreeMap::new());
        for name in 0..20_000u32 {
            let later = Key { copy: name, ..key(below(50), Class::Timer, 0) };
            match below(5) {
                0 if !slots.is_empty() => {
                    let (_, (slot, old)) = slots.pop_last().unwrap();
                    assert_eq!(queue.take(slot), plain.remove(&old));
                }
                1 if !slots.is_empty() => {
                    let (_, (slot, old)) = slots.pop_first().unwrap();
                    plain.remove(&old);
                    queue.postpone(slot, later, name);
                    plain.insert(later, name);
                    slots.insert(name, (slot, later));
                }
                2 | 3 => {
                    let next = plain.pop_first();
                    assert_eq!(queue.pop(), next);
                    slots.retain(|_, (_, old)| next.is_none_or(|(key, _)| key != *old));
                }
                _ => {
                    slots.insert(name, (queue.push(later, name), later));
                    plain.insert(later, name);
                }
            }
        }
    }

    #[test]
    #[should_panic(expected = "two events with the key")]
    fn equal_keys_are_a_bug() {
        let mut queue = Queue::default();
        queue.push(key(1, Class::Timer, 0), 'a');
        queue.push(key(1, Class::Timer, 0), 'b');
        queue.pop();
    }

    #[test]
    fn a_key_may_come_again_once_its_event_is_over() {
        let mut queue = Queue::default();
        for payload in ['a', 'b'] {
            queue.push(key(1, Class::Timer, 0), payload);
            assert_eq!(queue.pop().map(|(_, what)| what), Some(payload));
        }
    }
}
