//! The replicated log: entries by index, each with a running hash of the log up to that entry.
//!
//! With the hash, two logs can be compared at an index in one step, and a digest of the log is as cheap as a
//! digest of its last entry. Neither cloning nor computing a digest traverses the log.

use std::rc::Rc;
use std::sync::Arc;

use netsplit_sim::copies::StoredCopy;
use netsplit_sim::encode::{Digest, Encode, Encoder};
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::Value;

use super::entry::{Entries, Entry};
use super::members::Members;
use super::snapshot::Snapshot;
use super::suffix::Suffix;
use super::types::{LogIndex, Term};

/// A log. The first entry has index one; terms never decrease along it.
#[derive(Clone, Debug, Default, Footprint)]
pub struct Log {
    entries: Suffix<Stored>,
    /// The term of the last discarded entry, and the hash up to it.
    base_term: Term,
    base_hash: Digest,
    /// The configurations in the entries, in order.
    configurations: Rc<Vec<(LogIndex, Members)>>,
    /// It covers at least the discarded entries.
    snapshot: Option<Arc<Snapshot>>,
}

/// An entry and the hash of the log up to and including it.
#[derive(Clone, Debug, Footprint)]
struct Stored {
    entry: Entry,
    hash: Digest,
}

/// The input of a running hash.
struct Link<'a> {
    before: Digest,
    entry: &'a Entry,
}

impl Encode for Link<'_> {
    fn encode(&self, out: &mut Encoder) {
        self.before.encode(out);
        self.entry.encode(out);
    }
}

impl Log {
    /// The index of the last entry; [`LogIndex::NONE`] if the log is empty.
    pub fn last_index(&self) -> LogIndex {
        self.entries.last_index()
    }

    /// The term of the last entry; zero if the log is empty.
    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(self.base_term, |stored| stored.entry.term)
    }

    /// The hash of the log up to and including its last entry.
    pub(crate) fn last_hash(&self) -> Digest {
        self.entries.last().map_or(self.base_hash, |stored| stored.hash)
    }

    /// The entry at `index`; `None` beyond the last. Panics if `index` is zero.
    pub fn entry(&self, index: LogIndex) -> Option<&Entry> {
        assert!(index > LogIndex::NONE, "the log has no entry at index 0");
        self.stored(index).map(|stored| &stored.entry)
    }

    /// The term of the entry at `index`; `None` before the first and beyond the last.
    pub(crate) fn term_at(&self, index: LogIndex) -> Option<Term> {
        let at_base = || (index == self.base() && index > LogIndex::NONE).then_some(self.base_term);
        self.stored(index).map(|stored| stored.entry.term).or_else(at_base)
    }

    /// The hash of everything up to and including `index`; `None` outside the log.
    pub(crate) fn hash_at(&self, index: LogIndex) -> Option<Digest> {
        if index == self.base() {
            return Some(self.base_hash);
        }
        self.stored(index).map(|stored| stored.hash)
    }

    /// Whether an AppendEntries whose previous entry has this `index` and `term` matches the log: the log has
    /// that entry, or there is no previous entry. Entries in the snapshot are committed, so every leader has them.
    pub fn matches(&self, index: LogIndex, term: Term) -> bool {
        index <= self.snapshot_index() || self.term_at(index) == Some(term)
    }

    /// Up to `limit` entries, starting at `from`.
    pub fn slice(&self, from: LogIndex, limit: usize) -> Entries {
        let from = from.max(self.base().next());
        let count = limit.min(self.last_index().next().0.saturating_sub(from.0) as usize);
        let entry = |position| self.stored(from.plus(position)).expect("the range is within the log").entry;
        let mut entries = Entries::new((0..count).map(entry));
        for (index, members) in
            self.configurations.iter().filter(|(index, _)| (from..from.plus(count)).contains(index))
        {
            entries.set_configuration(index.0 - from.0, *members);
        }
        entries
    }

    /// The first index whose term is at least `term`; one beyond the last if there is none.
    pub(crate) fn first_index_since(&self, term: Term) -> LogIndex {
        let (mut low, mut high) = (self.base().next(), self.last_index().next());
        while low < high {
            let middle = LogIndex(low.0.midpoint(high.0));
            match self.term_at(middle) {
                Some(found) if found < term => low = middle.next(),
                _ => high = middle,
            }
        }
        low
    }

    /// The last index with exactly this term.
    pub(crate) fn last_index_of(&self, term: Term) -> Option<LogIndex> {
        let index = self.first_index_since(term.next()).previous();
        (self.term_at(index) == Some(term)).then_some(index)
    }

    /// Appends an entry.
    pub fn append(&mut self, entry: Entry) {
        let hash = Link { before: self.last_hash(), entry: &entry }.digest();
        self.entries.push(Stored { entry, hash });
    }

    /// Appends entries with their configurations.
    pub(super) fn extend(&mut self, entries: &Entries) {
        for (position, &entry) in (0..).zip(entries.as_slice()) {
            let Some(members) = entries.configuration(position) else {
                self.append(entry);
                continue;
            };
            let hash = (Link { before: self.last_hash(), entry: &entry }, members).digest();
            self.entries.push(Stored { entry, hash });
            Rc::make_mut(&mut self.configurations).push((self.entries.last_index(), members));
        }
    }

    /// Deletes the entry at `index` and all that follow it.
    pub(crate) fn truncate_from(&mut self, index: LogIndex) {
        assert!(index > LogIndex::NONE, "the log has no entry at index 0");
        self.entries.truncate_after(index.previous());
        Rc::make_mut(&mut self.configurations).retain(|(at, _)| *at < index);
    }

    /// Shares memory with the other log wherever the entries are equal.
    pub fn share_with(&mut self, other: &Self) {
        self.entries.share_with(&other.entries, |ours, theirs| ours.hash == theirs.hash);
    }

    fn stored(&self, index: LogIndex) -> Option<&Stored> {
        self.entries.get(index)
    }
}

/// Configurations (§6) and compaction (§7).
impl Log {
    /// The latest configuration; `None` if it is still the initial one.
    pub(super) fn members(&self) -> Option<Members> {
        self.members_at(LogIndex(u64::MAX))
    }

    /// The configuration as of an index that is not before the snapshot.
    pub(super) fn members_at(&self, index: LogIndex) -> Option<Members> {
        let in_entry = self.configurations.iter().rfind(|(at, _)| *at <= index);
        in_entry.map(|(_, members)| *members).or_else(|| self.snapshot.as_ref()?.members)
    }

    /// The configuration that the entry at this index holds.
    pub(super) fn configuration(&self, index: LogIndex) -> Option<Members> {
        self.configurations.iter().find(|(at, _)| *at == index).map(|(_, members)| *members)
    }

    /// The index of the last entry that holds a configuration.
    pub(super) fn configuration_index(&self) -> LogIndex {
        self.configurations.last().map_or(LogIndex::NONE, |(index, _)| *index)
    }

    pub(super) fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.snapshot.as_ref()
    }

    /// The values in its snapshot and in its entries. `applied` gives those of the state machine.
    pub(super) fn copies(&self, applied: impl Fn(u32) -> Option<Value>) -> Vec<StoredCopy> {
        let snapshot = self.snapshot.iter().flat_map(|snapshot| snapshot.state.values());
        let entries =
            (self.base().0 + 1..=self.last_index().0).filter_map(|index| self.entry(LogIndex(index)));
        crate::kit::copies_in_log(snapshot, entries.filter_map(|entry| entry.payload.operation()), applied)
    }

    /// The last index that the snapshot covers.
    pub(super) fn snapshot_index(&self) -> LogIndex {
        self.snapshot.as_ref().map_or(LogIndex::NONE, |snapshot| snapshot.index)
    }

    /// The index of the last discarded entry.
    pub(super) fn base(&self) -> LogIndex {
        self.entries.base()
    }

    /// Stores a snapshot and discards the entries that it covers, except for the last `trailing`. A log that lacks
    /// the snapshot's last entry is discarded entirely (Figure 13).
    pub(super) fn compact(&mut self, snapshot: &Arc<Snapshot>, trailing: u64) {
        let base = LogIndex(snapshot.index.0.saturating_sub(trailing));
        if self.term_at(snapshot.index) != Some(snapshot.term) {
            let entries = Suffix::after(snapshot.index);
            *self = Self { entries, base_term: snapshot.term, base_hash: snapshot.hash, ..Self::default() };
        } else if let Some(last) = self.entries.get(base) {
            (self.base_term, self.base_hash) = (last.entry.term, last.hash);
            self.entries.discard_up_to(base);
            Rc::make_mut(&mut self.configurations).retain(|(index, _)| *index > base);
        }
        self.snapshot = Some(Arc::clone(snapshot));
    }
}

/// The length and the running hash represent all entries.
impl Encode for Log {
    fn encode(&self, out: &mut Encoder) {
        self.last_index().encode(out);
        self.last_hash().encode(out);
        if let Some(snapshot) = &self.snapshot {
            (self.base(), snapshot.index).encode(out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::entry::Payload;

    /// A log whose entries have these terms, one digit each.
    fn log(terms: &str) -> Log {
        let mut log = Log::default();
        for digit in terms.bytes() {
            log.append(Entry { term: Term(u64::from(digit - b'0')), payload: Payload::Noop });
        }
        log
    }

    #[test]
    fn equal_hashes_mean_equal_prefixes() {
        let (left, right) = (log("1123"), log("1124"));
        assert_eq!(left.hash_at(LogIndex(3)), right.hash_at(LogIndex(3)));
        assert_ne!(left.hash_at(LogIndex(4)), right.hash_at(LogIndex(4)));
        // The same entry after a different prefix has a different hash.
        assert_ne!(log("13").last_hash(), log("23").last_hash());
    }

    #[test]
    fn truncating_and_appending_the_same_again_restores_the_log() {
        let mut changed = log("11233");
        changed.truncate_from(LogIndex(3));
        assert_eq!((changed.last_index(), changed.last_term()), (LogIndex(2), Term(1)));
        for entry in log("233").slice(LogIndex(1), 9).as_slice() {
            changed.append(*entry);
        }
        assert_eq!(changed.digest(), log("11233").digest());
    }

    #[test]
    fn a_slice_ends_with_the_log_and_an_empty_one_holds_nothing() {
        let log = log("11233");
        let terms = |entries: Entries| entries.as_slice().iter().map(|e| e.term.0).collect::<Vec<_>>();
        assert_eq!(terms(log.slice(LogIndex(2), 2)), [1, 2]);
        assert_eq!(terms(log.slice(LogIndex(4), 100)), [3, 3]);
        assert!(log.slice(LogIndex(6), 100).is_empty());
    }

    #[test]
    fn terms_are_found_by_their_borders() {
        let log = log("1144");
        assert_eq!(log.first_index_since(Term(4)), LogIndex(3));
        assert_eq!(log.first_index_since(Term(2)), LogIndex(3));
        assert_eq!(log.first_index_since(Term(5)), LogIndex(5));
        assert_eq!(log.last_index_of(Term(1)), Some(LogIndex(2)));
        assert_eq!(log.last_index_of(Term(2)), None);
    }

    #[test]
    #[should_panic(expected = "no entry at index 0")]
    fn there_is_no_entry_zero() {
        log("1").entry(LogIndex::NONE);
    }
}
