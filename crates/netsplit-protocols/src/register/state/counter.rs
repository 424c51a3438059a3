//! A counter that all replicas may update concurrently (PN-counter; Shapiro, Preguiça, Baquero and Zawirski,
//! *A Comprehensive Study of Convergent and Commutative Replicated Data Types*, 2011, §3.1).

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;

/// The increments and decrements made through each server. Their overall sum is the count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Counter {
    /// Indexed by server. Servers beyond the end have made no updates.
    tallies: Vec<Tally>,
}

/// The increments and decrements made through one server. Both only grow, and only that server increases them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Footprint)]
pub struct Tally {
    /// The sum of all increments.
    pub added: u64,
    /// The sum of all decrements.
    pub taken: u64,
}

impl Tally {
    fn covers(self, other: Self) -> bool {
        self.added >= other.added && self.taken >= other.taken
    }
}

impl Counter {
    /// The tallies, indexed by server.
    pub fn tallies(&self) -> &[Tally] {
        &self.tallies
    }

    /// The increments and decrements made through this server, as far as this replica knows.
    pub fn tally(&self, server: NodeId) -> Tally {
        self.tallies.get(usize::from(server.index())).copied().unwrap_or_default()
    }

    /// The count.
    pub fn total(&self) -> i64 {
        let balance = |tally: &Tally| (tally.added as i64).wrapping_sub(tally.taken as i64);
        self.tallies.iter().map(balance).fold(0, i64::wrapping_add)
    }

    /// The counter after `amount` was added through this server.
    #[must_use]
    pub fn add(&self, server: NodeId, amount: i64) -> Self {
        let mut counter = self.clone();
        if amount == 0 {
            // Equal counters must have the same representation, so there is no empty tally at the end.
            return counter;
        }
        let place = usize::from(server.index());
        if counter.tallies.len() <= place {
            counter.tallies.resize(place + 1, Tally::default());
        }
        let tally = &mut counter.tallies[place];
        let side = if amount < 0 { &mut tally.taken } else { &mut tally.added };
        *side = side.saturating_add(amount.unsigned_abs());
        counter
    }

    /// Whether this counter already includes all updates of the other.
    pub fn covers(&self, other: &Self) -> bool {
        self.pairs(other).all(|(own, other)| own.covers(other))
    }

    /// Takes the maximum of each number. A server's own value is always the highest, so nothing is counted twice.
    #[must_use]
    pub fn join(&self, other: &Self) -> Self {
        let highest = |(own, other): (Tally, Tally)| Tally {
            added: own.added.max(other.added),
            taken: own.taken.max(other.taken),
        };
        Self { tallies: self.pairs(other).map(highest).collect() }
    }

    /// Used only by a flaw: adds the numbers, so an update that is received twice is counted twice.
    #[must_use]
    pub fn sum(&self, other: &Self) -> Self {
        let both = |(own, other): (Tally, Tally)| Tally {
            added: own.added.saturating_add(other.added),
            taken: own.taken.saturating_add(other.taken),
        };
        Self { tallies: self.pairs(other).map(both).collect() }
    }

    /// Each server's tallies in the two counters.
    fn pairs<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = (Tally, Tally)> + 'a {
        let servers = self.tallies.len().max(other.tallies.len()) as u16;
        (0..servers).map(NodeId::server).map(|server| (self.tally(server), other.tally(server)))
    }
}
