//! Causality tracking for one key: version vectors, dotted versions, and sets of concurrent siblings
//! (Preguiça, Baquero, Almeida, Fonte and Gonçalves, *Dotted Version Vectors*, 2010; Almeida et al.,
//! *Scalable and Accurate Causality Tracking for Eventually Consistent Stores*, 2014).
//!
//! A plain version vector cannot distinguish two writes that reached one server with the same context. A
//! *dotted* version has its own identifier, the [`Dot`], in addition to the [`VersionVector`] of what its
//! writer had read. One version follows another if and only if its past covers the other's dot.
//!
//! A vector represents *all* events of an actor up to the last. This is exact as long as the server that
//! assigns a dot sends the write together with all versions that it holds: see [`Siblings::write`].

use std::mem::size_of_val;
use std::rc::Rc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::{Footprint, RC_HEADER};
use netsplit_sim::id::NodeId;

/// A source of events: one incarnation of a server. A server that has lost its counter takes a new epoch, so
/// that no two writes ever have the same dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Actor {
    /// The server.
    pub node: NodeId,
    /// Identifies the incarnation.
    pub epoch: u16,
}

/// One event: the identifier of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Dot {
    /// The actor that counted the event.
    pub actor: Actor,
    /// The event's number for this actor, starting at one. There may be gaps.
    pub counter: u32,
}

impl Dot {
    /// The `counter`-th event of a server in its first incarnation.
    pub const fn new(node: NodeId, counter: u32) -> Self {
        Self { actor: Actor { node, epoch: 0 }, counter }
    }
}

/// The last event seen of each actor, which implies all earlier ones. Clones share memory, and the empty
/// vector does not allocate.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VersionVector(Option<Rc<[Dot]>>);

/// The causal relation between two vectors or two versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Causality {
    /// The two are equal.
    Equal,
    /// The right one has seen the left one.
    Before,
    /// The left one has seen the right one.
    After,
    /// Neither has seen the other.
    Concurrent,
}

impl Causality {
    fn of(left_has_right: bool, right_has_left: bool) -> Self {
        match (left_has_right, right_has_left) {
            (true, true) => Self::Equal,
            (true, false) => Self::After,
            (false, true) => Self::Before,
            (false, false) => Self::Concurrent,
        }
    }
}

impl VersionVector {
    /// The last event of each actor, ordered by actor.
    pub fn entries(&self) -> &[Dot] {
        self.0.as_deref().unwrap_or_default()
    }

    /// Whether no event was seen.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// The last event seen of an actor; zero if none.
    pub fn counter(&self, actor: Actor) -> u32 {
        let entries = self.entries();
        entries.binary_search_by_key(&actor, |dot| dot.actor).map_or(0, |found| entries[found].counter)
    }

    /// Whether this event was seen.
    pub fn covers(&self, dot: Dot) -> bool {
        self.counter(dot.actor) >= dot.counter
    }

    /// Whether this vector covers every event that the other has seen.
    pub(crate) fn dominates(&self, other: &Self) -> bool {
        other.entries().iter().all(|dot| self.covers(*dot))
    }

    /// The causal relation to the other vector.
    pub fn compare(&self, other: &Self) -> Causality {
        Causality::of(self.dominates(other), other.dominates(self))
    }

    /// This vector with the event added.
    #[must_use]
    pub fn with(&self, dot: Dot) -> Self {
        self.merge(&Self(Some(Rc::new([dot]))))
    }

    /// The events that either vector has seen.
    #[must_use]
    pub fn merge(&self, other: &Self) -> Self {
        if self.dominates(other) {
            return self.clone();
        }
        if other.dominates(self) {
            return other.clone();
        }
        let (left, right) = (self.entries(), other.entries());
        let own = left.iter().map(|dot| Dot { counter: dot.counter.max(other.counter(dot.actor)), ..*dot });
        let theirs = right.iter().filter(|dot| self.counter(dot.actor) == 0).copied();
        let mut dots: Vec<Dot> = own.chain(theirs).collect();
        tiny_sort::stable::sort(&mut dots);
        Self(Some(dots.into()))
    }
}

/// A written value, with the dot of the write and the events that its writer had seen.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Footprint)]
pub struct Version<T> {
    /// Identifies the write.
    pub dot: Dot,
    /// The events that the writer had read. Never covers `dot`.
    pub past: VersionVector,
    /// The written value.
    pub value: T,
}

impl<T> Version<T> {
    /// Whether this version's writer had seen the other version.
    pub fn follows(&self, other: &Self) -> bool {
        self.past.covers(other.dot)
    }

    /// The causal relation to the other version.
    pub fn compare(&self, other: &Self) -> Causality {
        let same = self.dot == other.dot;
        Causality::of(same || self.follows(other), same || other.follows(self))
    }

    /// The events seen by a reader of this version.
    pub fn context(&self) -> VersionVector {
        self.past.with(self.dot)
    }
}

/// The concurrent versions of a key (none follows another), ordered by dot. Clones share memory, and the
/// empty set does not allocate.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Siblings<T>(Option<Rc<[Version<T>]>>, Cell);

/// What a single version is in a store that keeps the latest timestamp. At equal timestamps, a later kind wins.
/// [`Version`] and its values have only public fields, so the mark is on the set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Encode)]
pub(crate) enum Cell {
    /// A value, whose ties the dot decides.
    Dotted,
    /// A value, whose ties the greater value wins.
    Valued,
    /// A delete. The version's value means nothing.
    Tombstone,
}

impl<T> Default for Siblings<T> {
    fn default() -> Self {
        Self(None, Cell::Dotted)
    }
}

impl<T> Siblings<T> {
    /// A set with a single version.
    pub fn single(version: Version<T>) -> Self {
        Self(Some(Rc::new([version])), Cell::Dotted)
    }

    pub(crate) fn cell(&self) -> Cell {
        self.1
    }

    pub(crate) fn marked(self, cell: Cell) -> Self {
        Self(self.0, cell)
    }

    /// The versions, ordered by dot.
    pub fn versions(&self) -> &[Version<T>] {
        self.0.as_deref().unwrap_or_default()
    }

    /// Whether nothing was ever written.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// The events seen by a reader of all these versions.
    pub fn context(&self) -> VersionVector {
        self.versions().iter().fold(VersionVector::default(), |seen, version| seen.merge(&version.context()))
    }

    /// Whether every version of the other set is in this one or is followed by a version in it, so that the
    /// other adds nothing new.
    pub fn covers(&self, other: &Self) -> bool {
        self.shares(other) || other.versions().iter().all(|version| self.has_or_follows(version))
    }

    /// The causal relation to the other set.
    pub fn compare(&self, other: &Self) -> Causality {
        Causality::of(self.covers(other), other.covers(self))
    }

    fn has_or_follows(&self, version: &Version<T>) -> bool {
        // Usually it has it, and comparing dots is much cheaper than searching each past.
        self.versions().iter().any(|own| own.dot == version.dot) || self.overtakes(version)
    }

    /// Whether some version in this set follows `version`.
    fn overtakes(&self, version: &Version<T>) -> bool {
        self.versions().iter().any(|own| own.follows(version))
    }

    /// Whether both sets share the same allocation.
    fn shares(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (Some(left), Some(right)) => Rc::ptr_eq(left, right),
            (None, None) => true,
            _ => false,
        }
    }
}

impl<T: Clone> Siblings<T> {
    /// The versions that a server holds after a write by a client that had seen `context`. The dot must be
    /// later than all of that actor's dots in this set. The resulting versions must be sent together: a
    /// single version would let its reader claim to have seen the actor's earlier ones.
    #[must_use]
    pub fn write(&self, context: &VersionVector, dot: Dot, value: T) -> Self {
        let written = Version { dot, past: context.clone(), value };
        if self.versions().iter().all(|version| written.follows(version)) {
            return Self::single(written);
        }
        self.merge(&Self::single(written))
    }

    /// Merges both sets, retaining every version that no other follows.
    #[must_use]
    pub fn merge(&self, other: &Self) -> Self {
        if self.covers(other) {
            return self.clone();
        }
        if other.covers(self) {
            return other.clone();
        }
        let own = self.versions().iter().filter(|version| !other.overtakes(version));
        let theirs = other.versions().iter().filter(|version| !self.has_or_follows(version));
        let mut versions: Vec<_> = own.chain(theirs).cloned().collect();
        tiny_sort::stable::sort_by_key(&mut versions, |version| version.dot);
        Self(Some(versions.into()), Cell::Dotted)
    }
}

impl Encode for VersionVector {
    fn encode(&self, out: &mut Encoder) {
        self.entries().encode(out);
    }
}

impl<T: Encode> Encode for Siblings<T> {
    fn encode(&self, out: &mut Encoder) {
        self.versions().encode(out);
        if self.1 != Cell::Dotted {
            self.1.encode(out);
        }
    }
}

impl Footprint for VersionVector {
    fn heap(&self, other: Option<&Self>) -> usize {
        match (&self.0, other.and_then(|other| other.0.as_ref())) {
            (None, _) => 0,
            (Some(own), Some(other)) if Rc::ptr_eq(own, other) => 0,
            (Some(own), _) => RC_HEADER + size_of_val(&**own),
        }
    }
}

impl<T: Footprint> Footprint for Siblings<T> {
    fn heap(&self, other: Option<&Self>) -> usize {
        if self.is_empty() || other.is_some_and(|other| self.shares(other)) {
            return 0;
        }
        let versions = self.versions();
        RC_HEADER + size_of_val(versions) + versions.iter().map(|version| version.heap(None)).sum::<usize>()
    }
}

#[cfg(test)]
mod tests;
