//! The guarantees, one function per rule. Each compares one read with what its session had seen before.

use std::collections::BTreeMap;

use super::follows::Follows;
use crate::causal::{Clocks, Event, EventId, Events, Source};

/// For each read, how many events earlier its session first read the same value.
pub(super) fn reaches(events: &Events) -> Vec<u32> {
    let mut reaches = vec![0; events.all.len()];
    for chain in &events.chains {
        let mut first_reads = BTreeMap::new();
        for &id in chain {
            let Event { at, source: Source::Writes(sources), .. } = &events.all[id] else { continue };
            let firsts = sources.iter().map(|source| *first_reads.entry(*source).or_insert(*at));
            reaches[id] = firsts.max().map_or(0, |first| at - first);
        }
    }
    reaches
}

/// The events and their causal order, against which the rules are evaluated.
pub(crate) struct SessionRules<'a> {
    pub events: &'a Events,
    pub clocks: &'a Clocks,
}

impl<'a> SessionRules<'a> {
    /// The earlier events of the read's session, latest first.
    fn earlier(&self, read: EventId) -> impl Iterator<Item = EventId> + 'a {
        let Event { chain, at, .. } = self.events.all[read];
        self.events.chains[chain][..at as usize - 1].iter().rev().copied()
    }

    fn sources(&self, read: EventId) -> &'a [EventId] {
        match &self.events.all[read].source {
            Source::Writes(sources) => sources,
            _ => &[],
        }
    }

    /// Whether every value that a read returned is older than a write.
    fn is_older(&self, read: EventId, write: EventId) -> bool {
        match &self.events.all[read].source {
            Source::Initial => true,
            Source::Writes(sources) => sources.iter().all(|source| self.clocks.precedes(*source, write)),
            Source::Unread | Source::Nobody => false,
        }
    }

    fn same_key(&self, one: EventId, other: EventId) -> bool {
        self.events.all[one].key == self.events.all[other].key
    }

    /// Read your writes: finds the session's latest write to this key, if the read returned an older value.
    pub(crate) fn unread_own_write(&self, read: EventId) -> Option<Vec<EventId>> {
        let is_own_write = |event: &EventId| self.events.all[*event].writes && self.same_key(*event, read);
        let write = self.earlier(read).find(is_own_write)?;
        self.is_older(read, write).then(|| vec![write, read])
    }

    /// Monotonic reads: finds a value that the session read earlier, if this read returned an older one.
    pub(crate) fn newer_value_read_before(&self, read: EventId) -> Option<Vec<EventId>> {
        let earlier = self.earlier(read).filter(|earlier| self.same_key(*earlier, read));
        let mut pairs =
            earlier.flat_map(|earlier| self.sources(earlier).iter().map(move |from| (*from, earlier)));
        let (missed, earlier) = pairs.find(|(from, _)| self.is_older(read, *from))?;
        Some(vec![missed, earlier, read])
    }

    /// Also monotonic reads: finds two earlier reads, where the first returned all of this read's values and
    /// the second none of them. This means that a replaced value has reappeared. Only the last `reach` events are searched.
    pub(crate) fn value_that_came_back(&self, read: EventId, reach: u32) -> Option<[EventId; 3]> {
        let sources = self.sources(read);
        let earlier =
            || self.earlier(read).take(reach as usize).filter(|earlier| self.same_key(*earlier, read));
        let saw = |event: EventId| move |source: &EventId| self.sources(event).contains(source);
        let saw_none = |event: &EventId| !self.sources(*event).is_empty() && !sources.iter().any(saw(*event));
        let second = earlier().find(saw_none).filter(|_| !sources.is_empty())?;
        let before = |event: &EventId| self.events.all[*event].at < self.events.all[second].at;
        let first = earlier().filter(before).find(|event| sources.iter().all(saw(*event)))?;
        Some([first, second, read])
    }

    /// Monotonic writes: finds a write to this key that the read missed, although its session saw a later
    /// write from the same writer's session. On a single key this would be monotonic reads.
    pub(crate) fn earlier_write_of_its_writer(&self, read: EventId) -> Option<Vec<EventId>> {
        let others = self.earlier(read).filter(|earlier| !self.same_key(*earlier, read));
        let mut pairs =
            others.flat_map(|earlier| self.sources(earlier).iter().map(move |from| (*from, earlier)));
        pairs.find_map(|(seen, earlier)| {
            let missed = self.last_write_before(seen, read)?;
            self.is_older(read, missed).then(|| vec![missed, seen, earlier, read])
        })
    }

    /// The last write to the key of `read` that precedes `write` in its session.
    fn last_write_before(&self, write: EventId, read: EventId) -> Option<EventId> {
        let Event { chain, at, .. } = self.events.all[self.events.all[write].previous?];
        let writes = self.events.writes.get(&self.events.all[read].key)?.get(&chain)?;
        let known = writes.partition_point(|write| self.events.all[*write].at <= at);
        writes[..known].last().copied()
    }

    /// Writes follow reads: finds a write to this key that the read missed, although its session saw a write
    /// that follows it. On a single key this would be monotonic reads.
    pub(crate) fn read_before_a_write_seen(&self, follows: &Follows, read: EventId) -> Option<Vec<EventId>> {
        let others = self.earlier(read).filter(|earlier| !self.same_key(*earlier, read));
        let mut pairs =
            others.flat_map(|earlier| self.sources(earlier).iter().map(move |from| (*from, earlier)));
        pairs.find_map(|(seen, earlier)| {
            let followed = follows.writes_before(seen);
            let is_missed = |write: &EventId| self.same_key(*write, read) && self.is_older(read, *write);
            let missed = followed.filter(is_missed).last()?;
            let mut way = follows.way(self.events, missed, seen);
            way.extend([earlier, read]);
            Some(way)
        })
    }
}
