//! Region presets: one with equidistant regions, and several from real clouds.

use std::collections::BTreeSet;

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::regions::{Region, Regions};
use netsplit_sim::extension::Rate;
use netsplit_sim::limits::REGIONS;
use netsplit_sim::time::SimDuration;
use netsplit_words::word;

use crate::document::run_record::RunRecord;

/// The round-trip time within a region. IBM measures about this much between the zones of one region.
const WITHIN: SimDuration = SimDuration::from_millis(2);
/// Default region names.
const NAMES: [&str; REGIONS] = ["Frankfurt", "Virginia", "Oregon", "Tokyo", "Sydney"];

/// A preset of three regions.
#[derive(Debug)]
pub struct Preset {
    /// Its name on the command line.
    pub name: &'static str,
    /// Its display name.
    pub title: &'static str,
    /// The source and date of the measurements.
    pub source: &'static str,
    /// The URL where they are published; empty if the values were not measured.
    pub address: &'static str,
    regions: [&'static str; 3],
    /// Round-trip times: first to second, first to third, second to third.
    millis: [u64; 3],
}

/// All presets.
pub static PRESETS: [Preset; 4] = [
    Preset {
        name: "even",
        title: word!("Three regions, 80 ms apart"),
        source: word!("Round numbers, not measured."),
        address: "",
        regions: [NAMES[0], NAMES[1], NAMES[2]],
        millis: [80, 80, 80],
    },
    Preset {
        name: "aws",
        title: word!("AWS, across the Atlantic"),
        source: word!("Means measured by the fantoch project on 5 June 2020."),
        address: "https://github.com/vitorenesduarte/fantoch/tree/a18462821b96f5eb59e5874213f1e363cf98e41d/latency_aws/2020_06_05",
        regions: ["Frankfurt", "Ireland", "Virginia"],
        millis: [24, 86, 71],
    },
    Preset {
        name: "azure",
        title: word!("Azure, across the USA"),
        source: word!("Medians published by Microsoft for the 30 days up to 2 July 2026."),
        address: "https://github.com/MicrosoftDocs/azure-docs/blob/0185e938dd5412a714faa433fd46cf67302c249b/articles/networking/azure-network-latency.md",
        regions: ["East US", "Central US", "West US"],
        millis: [33, 73, 42],
    },
    Preset {
        name: "ibm",
        title: word!("IBM Cloud, within Europe"),
        source: word!("Means published by IBM for the 30 days up to 25 August 2024."),
        address: "https://github.com/ibm-cloud-docs/vpc/commits/HEAD/_include-segments/network-latency.md",
        regions: ["Frankfurt", "London", "Madrid"],
        millis: [13, 29, 27],
    },
];

impl Preset {
    /// The preset's regions, without members.
    pub fn regions(&self) -> Regions {
        let [a, b, c] = self.millis.map(SimDuration::from_millis);
        let trips = [vec![], vec![a], vec![b, c]];
        Regions(self.regions.into_iter().zip(trips).map(|(name, trips)| region(name, trips)).collect())
    }

    /// Whether `regions` matches this preset, ignoring members.
    pub fn is(&self, regions: &Regions) -> bool {
        let mut emptied = regions.clone();
        emptied.0.iter_mut().for_each(|region| region.members.clear());
        emptied == self.regions()
    }
}

fn region(name: &str, mut round_trips: Vec<SimDuration>) -> Region {
    round_trips.push(WITHIN);
    Region { name: name.to_owned(), members: BTreeSet::new(), round_trips }
}

/// Adds an empty region with this round-trip time to all others, unless the limit is reached.
pub fn add_region(regions: &mut Regions, round_trip: SimDuration) {
    let free = NAMES.iter().find(|name| regions.0.iter().all(|region| region.name != **name));
    if let Some(name) = free.filter(|_| regions.0.len() < REGIONS) {
        regions.0.push(region(name, vec![round_trip; regions.0.len()]));
    }
}

impl RunRecord {
    /// Spreads servers and clients evenly over these regions. If clients generate requests continuously, each
    /// region gets at least one; the total rate of a load stays the same. A map keeps the clients that it has.
    pub fn spread_over(&mut self, regions: Regions) {
        let count = regions.0.len().max(1);
        let (keep_asking, rate) = (self.last_client_keeps_asking() && !self.scenario.has_map(), self.rate());
        while keep_asking && self.scenario.clients.len() < count {
            self.add_client();
        }
        if let Some(rate) = Rate::new(rate).ok().filter(|_| self.rate() > rate) {
            self.set_rate(rate);
        }
        self.set_condition(Condition::Regions(regions));
        let topology = self.scenario.topology();
        for id in topology.servers() {
            self.move_into(id, usize::from(id.index()) * count / usize::from(topology.servers));
        }
        for id in topology.clients() {
            self.move_into(id, usize::from(id.index()) % count);
        }
    }
}
