//! Random fault profiles: a few options and a seed, expanded into entries of the fault schedule. Random
//! faults can thus be moved, muted, deleted and shared like any other intervention.

mod fault;

use std::collections::BTreeSet;

use netsplit_sim::id::{Topology, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::time::{SimDuration, SimTime};

use crate::document::Network;
use crate::document::run_record::{Entry, RunRecord};

use fault::Fault;
use netsplit_words::word;

/// Maximum number of faults per kind. With all kinds on the largest network, the fault schedule stays within
/// its limits.
pub const MOST_OF_A_KIND: u16 = 20;

/// Specifies which faults occur, how often, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultProfile {
    /// The seed for the profile's random draws, which are independent of the run's.
    pub seed: u64,
    /// The kinds of fault to generate.
    pub kinds: BTreeSet<FaultKind>,
    /// The number of faults of each kind, at most [`MOST_OF_A_KIND`].
    pub of_each: u16,
    /// The earliest time at which a fault starts.
    pub from: SimTime,
    /// The end of the fault window.
    pub to: SimTime,
    /// The maximum duration of one fault.
    pub longest: SimDuration,
    /// Whether faults that are still active at `to` heal then. Otherwise they persist.
    pub heals: bool,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultKind {
    /// A server process crashes and restarts.
    Crash,
    /// A server crashes and loses its unsynced writes.
    LoseUnsynced,
    /// A server crashes and loses its disk.
    LoseDisk,
    /// A server freezes for a while.
    Pause,
    /// A wall partitions the participants into two sides.
    Cut,
    /// A wall that blocks one direction only.
    OneWayCut,
    /// Links that lose some messages.
    Loss,
    /// Links that deliver some messages twice.
    Duplication,
    /// Links that reorder messages.
    Reordering,
    /// Slow links.
    Delay,
    /// A clock that is offset from true time.
    ClockOffset,
    /// A clock that runs fast or slow.
    ClockDrift,
}

impl FaultKind {
    /// All kinds, in the order in which a form lists them.
    pub const ALL: [Self; 12] = [
        Self::Crash,
        Self::LoseUnsynced,
        Self::LoseDisk,
        Self::Pause,
        Self::Cut,
        Self::OneWayCut,
        Self::Loss,
        Self::Duplication,
        Self::Reordering,
        Self::Delay,
        Self::ClockOffset,
        Self::ClockDrift,
    ];

    /// A short label for forms.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Crash => word!("crashes"),
            Self::LoseUnsynced => word!("crashes that lose unsynced writes"),
            Self::LoseDisk => word!("crashes that lose the disk"),
            Self::Pause => word!("pauses"),
            Self::Cut => word!("walls"),
            Self::OneWayCut => word!("one-way walls"),
            Self::Loss => word!("links that lose messages"),
            Self::Duplication => word!("links that duplicate messages"),
            Self::Reordering => word!("links that reorder messages"),
            Self::Delay => word!("slow links"),
            Self::ClockOffset => word!("clock offsets"),
            Self::ClockDrift => word!("clocks that drift"),
        }
    }
}

/// The system that faults are generated for.
#[derive(Clone, Debug)]
pub struct Ground {
    /// The participants.
    pub topology: Topology,
    /// The behaviour of links without faults.
    pub network: Network,
    /// The first unused wall id.
    pub free_wall: WallId,
}

impl Ground {
    /// Describes a record's system, taking into account the walls already in its fault schedule.
    pub fn of(record: &RunRecord) -> Self {
        let walls = record.script.iter().filter_map(|entry| match entry.what {
            Intervention::SetWall(wall, _) | Intervention::RemoveWall(wall) => Some(wall.0),
            _ => None,
        });
        let free_wall = WallId(walls.max().map_or(1, |last| last.saturating_add(1)));
        let scenario = &record.scenario;
        Self { topology: scenario.topology(), network: scenario.network.clone(), free_wall }
    }
}

/// Expands a profile into entries sorted by time. The same profile and `ground` give the same entries, and
/// adding a kind or raising the count per kind does not change the existing ones.
pub fn expand(profile: &FaultProfile, ground: &Ground) -> Vec<Entry> {
    let mut script = Vec::new();
    let (from, to) = fault::stretch(profile);
    if from >= to {
        return script;
    }
    let mut wall = ground.free_wall;
    for &kind in &profile.kinds {
        for index in 0..profile.of_each.min(MOST_OF_A_KIND) {
            let key = (kind as u64) << 32 | u64::from(index);
            let draw = Draw::keyed(profile.seed, Stream::Profile, Purpose::Fault, key);
            Fault::drawn(kind, draw, profile).add(ground, wall, &mut script);
            wall.0 = wall.0.saturating_add(1);
        }
    }
    script.sort_by_key(|entry| entry.at);
    script
}
