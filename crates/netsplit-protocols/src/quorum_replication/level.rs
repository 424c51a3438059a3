//! Cassandra's consistency levels (ConsistencyLevel.java), as arithmetic over the number of replicas in each region.

use netsplit_sim::describe::{ParamKind, Settings};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;

use crate::kit::params::{Setting, choices};

choices! {
    /// Which replicas must reply.
    #[derive(PartialOrd, Ord, Encode, Footprint)]
    pub enum Level {
        Quorum = "QUORUM", "A majority of all replicas, wherever they are.";
        One = "ONE", "Any one replica.";
        All = "ALL", "Every replica.";
        LocalOne = "LOCAL_ONE", "One replica in the coordinator's region.";
        LocalQuorum = "LOCAL_QUORUM", "A majority of the replicas in the coordinator's region.";
        EachQuorum = "EACH_QUORUM", "A majority of the replicas in every region.";
        Two = "TWO", "Any two replicas.";
        Three = "THREE", "Any three replicas.";
    }
}

/// A level at a coordinator in the region with this index.
pub type LevelAt = (Level, usize);

impl Level {
    /// From the fewest replies to the most. `TWO` and `THREE` have no fixed place among them.
    pub const ASCENDING: [Self; 6] =
        [Self::One, Self::LocalOne, Self::LocalQuorum, Self::Quorum, Self::EachQuorum, Self::All];

    /// The value of the parameter `read_level` or `write_level`.
    pub fn set_in(settings: &Settings, parameter: &str) -> Self {
        Setting::of(settings, parameter)
    }

    /// Its name in documents.
    pub fn name(self) -> &'static str {
        let ParamKind::Choice { options } = Self::PARAM else { unreachable!("a level is a choice") };
        options[self as usize].0
    }

    /// The replies that it needs, each from one region or from anywhere. `factors` has the replicas of each region.
    pub(super) fn needs(self, factors: &[u8], local: usize) -> Vec<(Option<usize>, u8)> {
        let (total, majority_in) =
            (factors.iter().sum::<u8>(), |region: usize| (Some(region), factors[region] / 2 + 1));
        match self {
            Self::One => vec![(None, 1)],
            Self::Two => vec![(None, 2)],
            Self::Three => vec![(None, 3)],
            Self::Quorum => vec![(None, total / 2 + 1)],
            Self::All => vec![(None, total)],
            Self::LocalOne => vec![(Some(local), 1)],
            Self::LocalQuorum => vec![majority_in(local)],
            Self::EachQuorum => {
                (0..factors.len()).filter(|region| factors[*region] > 0).map(majority_in).collect()
            }
        }
    }

    /// Whether any two sets of replies at such levels have a replica in common.
    pub(super) fn is_global_majority(self) -> bool {
        matches!(self, Self::Quorum | Self::EachQuorum | Self::All)
    }
}

/// Whether the `reachable` replicas of each region can serve all these operations without any replica serving two.
/// For one operation, that is whether it is available. For a write and a read, it is whether the read can be stale.
pub fn fit_apart(operations: &[LevelAt], factors: &[u8], reachable: &[u8]) -> bool {
    let needs = Vec::from_iter(operations.iter().flat_map(|(level, local)| level.needs(factors, *local)));
    let in_region =
        |region| needs.iter().filter(|(of, _)| *of == Some(region)).map(|(_, count)| count).sum::<u8>();
    needs.iter().map(|(_, count)| count).sum::<u8>() <= reachable.iter().sum()
        && reachable.iter().enumerate().all(|(region, count)| in_region(region) <= *count)
}

/// Whether a read at any coordinator meets a write at any other.
pub fn always_overlap(write: Level, read: Level, factors: &[u8]) -> bool {
    let regions = || 0..factors.len();
    !regions()
        .any(|writer| regions().any(|reader| fit_apart(&[(write, writer), (read, reader)], factors, factors)))
}
