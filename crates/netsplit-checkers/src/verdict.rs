//! The result of a check: ok with an order that explains all responses, a violation with its proof, or unknown.

use crate::history::Row;
use crate::model::{Model, State};

/// A consistency model to check a history against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Consistency {
    /// Each operation took effect at one instant between its call and its return (Herlihy & Wing 1990). A
    /// history is linearizable if each of its keys is. For a register with siblings, this checks whether a
    /// single copy holding one value could have given the same responses.
    Linearizable(Model),
    /// A read misses no write that was acknowledged before it started (Lamport 1986). Two reads may disagree
    /// about a write in flight. Applies only to registers, and is the appropriate claim for those with
    /// siblings ([`crate::regular`]).
    Regular(Model),
    /// One order explains all operations and respects the order of each process, but not necessarily real
    /// time (Lamport 1979).
    Sequential(Model),
    /// Every process that sees two causally related operations sees them in causal order.
    Causal,
    /// A process reads what it has written, or something newer.
    ReadYourWrites,
    /// A process never reads a value older than one it has already read.
    MonotonicReads,
    /// The writes of a process are seen in the order in which it made them.
    MonotonicWrites,
    /// A write is seen after the writes that its process had previously read.
    WritesFollowReads,
}

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history has the property, as this order shows.
    Ok(Order),
    /// The history violates the property, as this witness proves.
    Violation(Witness),
    /// The search stopped without a result.
    Unknown(Spent),
}

/// Rows in an order in which they may have taken effect. Omits failed operations, and operations of unknown
/// outcome that need not have taken effect. For a local property, the orders of the keys are concatenated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order(pub Vec<Row>);

/// A proof of a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// Operations that are a violation on their own, in ascending order.
    pub rows: Vec<Row>,
    /// The operation whose response cannot be explained: without it and everything after its return, there is
    /// no violation.
    pub stuck: Row,
    /// The reasons, best first. If there are several [`Reason::DeadEnd`], every order runs into one of them.
    pub reasons: Vec<Reason>,
    /// The order that explains the most of the preceding history.
    pub best: Order,
}

/// One step of a proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The read returned a value that had not been written.
    NobodyWrote {
        /// The read.
        read: Row,
    },
    /// The read returned a value older than one that a preceding operation wrote or read.
    Missed {
        /// The read.
        read: Row,
        /// The write that it should have seen, or a read of a newer value.
        missed: Row,
        /// Why that operation precedes the read.
        why: Why,
    },
    /// The read returned two siblings, although the writer of one had read the other.
    Replaced {
        /// The read.
        read: Row,
        /// The write that was replaced.
        old: Row,
        /// The write that replaced it.
        by: Row,
    },
    /// One operation precedes another. A list of these forms a chain, or a cycle if it ends where it starts.
    Precedes {
        /// The earlier operation.
        first: Row,
        /// The later operation.
        then: Row,
        /// The reason for this order.
        why: Why,
    },
    /// Some order gets this far and no farther.
    DeadEnd {
        /// The last operation that took effect, if any.
        after: Option<Row>,
        /// The state at that point.
        state: State,
        /// The operation whose response does not fit that state.
        next: Row,
    },
}

/// Why one operation comes before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// The first had ended when the second started.
    Ended,
    /// One process did both, in this order.
    SameProcess,
    /// The second read what the first had written.
    ReadFrom,
    /// The first read a value which the second replaced.
    ReplacedBy,
    /// The first came before a read that returned what the second had written.
    Hidden {
        /// That read.
        read: Row,
    },
    /// The order follows transitively from operations between the two.
    Causally,
}

/// Details of a search that ended without a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spent {
    /// Steps taken.
    pub steps: u64,
    /// The order that explained the most.
    pub best: Order,
    /// Why the search stopped.
    pub stopped: Stopped,
}

/// Why a search ended without a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stopped {
    /// The budget is exhausted.
    Budget,
    /// An operation read a value that was written more than once, so its source is ambiguous. This claim can
    /// be checked only if all sources are known.
    Repeated {
        /// The operation.
        read: Row,
    },
    /// This claim can be checked only for reads, writes and compare-and-sets, and an operation is none of these.
    NoRegister {
        /// The operation.
        row: Row,
    },
    /// Writes were read before they were made. They form a cycle, so no value can be called older than another.
    Circular,
}

impl Consistency {
    /// The name used in documents and on the command line. The object model is named separately.
    pub fn name(self) -> &'static str {
        match self {
            Self::Linearizable(_) => "linearizable",
            Self::Regular(_) => "regular",
            Self::Sequential(_) => "sequential",
            Self::Causal => "causal",
            Self::ReadYourWrites => "read-your-writes",
            Self::MonotonicReads => "monotonic-reads",
            Self::MonotonicWrites => "monotonic-writes",
            Self::WritesFollowReads => "writes-follow-reads",
        }
    }

    /// Looks up a claim by name, using `model` if the claim needs one.
    pub fn named(name: &str, model: Model) -> Option<Self> {
        let all = Self::but_regular(model).into_iter().chain([Self::Regular(model)]);
        all.into_iter().find(|consistency| consistency.name() == name)
    }

    /// The claim to show first: that the store behaves like a single copy or, for a register with siblings,
    /// which exposes its copies, that no acknowledged write is missed.
    pub fn headline(model: Model) -> Self {
        if model == Model::Siblings { Self::Regular(model) } else { Self::Linearizable(model) }
    }

    /// The claims that apply to a model: the headline, then the others, strongest first.
    pub fn of(model: Model) -> Vec<Self> {
        let mut claims = Self::but_regular(model).to_vec();
        match model {
            Model::Siblings => claims.insert(0, Self::Regular(model)),
            Model::Register | Model::CasRegister => claims.insert(1, Self::Regular(model)),
            _ => {}
        }
        claims
    }

    pub(crate) fn but_regular(model: Model) -> [Self; 7] {
        [
            Self::Linearizable(model),
            Self::Sequential(model),
            Self::Causal,
            Self::ReadYourWrites,
            Self::MonotonicReads,
            Self::MonotonicWrites,
            Self::WritesFollowReads,
        ]
    }

    /// The object model, if the claim depends on one.
    pub fn model(self) -> Option<Model> {
        match self {
            Self::Linearizable(model) | Self::Regular(model) | Self::Sequential(model) => Some(model),
            _ => None,
        }
    }
}

impl Reason {
    /// Returns a copy with the rows renumbered by `name`.
    pub(crate) fn renamed(&self, name: &dyn Fn(Row) -> Row) -> Self {
        match self {
            Self::NobodyWrote { read } => Self::NobodyWrote { read: name(*read) },
            Self::Missed { read, missed, why } => {
                Self::Missed { read: name(*read), missed: name(*missed), why: why.renamed(name) }
            }
            Self::Replaced { read, old, by } => {
                Self::Replaced { read: name(*read), old: name(*old), by: name(*by) }
            }
            Self::Precedes { first, then, why } => {
                Self::Precedes { first: name(*first), then: name(*then), why: why.renamed(name) }
            }
            Self::DeadEnd { after, state, next } => {
                Self::DeadEnd { after: after.map(name), state: state.clone(), next: name(*next) }
            }
        }
    }
}

impl Why {
    fn renamed(self, name: &dyn Fn(Row) -> Row) -> Self {
        match self {
            Self::Hidden { read } => Self::Hidden { read: name(read) },
            why => why,
        }
    }
}

impl Verdict {
    /// The order to draw: the one that explains everything, or else the one that explained the most.
    pub fn order(&self) -> &Order {
        match self {
            Self::Ok(order) => order,
            Self::Violation(witness) => &witness.best,
            Self::Unknown(spent) => &spent.best,
        }
    }

    /// The witness, if the verdict is a violation.
    pub fn witness(&self) -> Option<&Witness> {
        match self {
            Self::Violation(witness) => Some(witness),
            _ => None,
        }
    }

    /// The name used in documents: `ok`, `violation` or `unknown`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Ok(_) => "ok",
            Self::Violation(_) => "violation",
            Self::Unknown(_) => "unknown",
        }
    }
}
