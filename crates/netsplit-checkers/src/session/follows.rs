//! The writes-follow-reads relation: a write follows the writes that its session had read.

use crate::causal::{Clocks, EventId, Events, Source};

const WORD: usize = 64;

/// For each write, the writes that it follows, directly or transitively.
pub(crate) struct Follows {
    /// Bit sets with one bit per event.
    sets: Vec<Vec<u64>>,
}

impl Follows {
    /// Computes the relation for all events.
    pub(super) fn new(events: &Events, clocks: &Clocks) -> Self {
        let words = events.all.len().div_ceil(WORD);
        let mut sets = vec![Vec::new(); events.all.len()];
        // A later event has a larger causal past, so sorting by its size puts causes first.
        let mut order: Vec<EventId> = (0..events.all.len()).collect();
        let past = |event: EventId| -> u64 {
            (0..events.chains.len()).map(|chain| u64::from(clocks.count(event, chain))).sum()
        };
        tiny_sort::stable::sort_by_key(&mut order, |event| past(*event));
        for event in order {
            let previous = events.all[event].previous;
            let mut set = previous.map_or_else(|| vec![0; words], |previous| sets[previous].clone());
            if let Source::Writes(sources) = &events.all[event].source {
                for source in sources {
                    set[source / WORD] |= 1 << (source % WORD);
                    let theirs: &Vec<u64> = &sets[*source];
                    set.iter_mut().zip(theirs).for_each(|(mine, theirs)| *mine |= theirs);
                }
            }
            sets[event] = set;
        }
        Self { sets }
    }

    /// The writes that a write follows.
    pub(crate) fn writes_before(&self, write: EventId) -> impl Iterator<Item = EventId> {
        let set = &self.sets[write];
        (0..set.len() * WORD).filter(|event| set[event / WORD] >> (event % WORD) & 1 == 1)
    }

    /// The path of reads and writes from `first` to `last`, a write that follows it.
    pub(super) fn way(&self, events: &Events, first: EventId, last: EventId) -> Vec<EventId> {
        let mut way = vec![last];
        let mut event = last;
        while event != first {
            // Walk back through the session to a read through which `first` is followed.
            let mut reads = std::iter::successors(Some(event), |event| events.all[*event].previous);
            let through = reads.find_map(|read| {
                let Source::Writes(sources) = &events.all[read].source else { return None };
                let leads = |source: &&EventId| {
                    **source == first || self.sets[**source][first / WORD] >> (first % WORD) & 1 == 1
                };
                sources.iter().find(leads).map(|source| (read, *source))
            });
            let (read, source) = through.expect("a write is followed only through a read");
            if read != event {
                way.push(read);
            }
            way.push(source);
            event = source;
        }
        way.reverse();
        way
    }
}
