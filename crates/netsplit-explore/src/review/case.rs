//! The faults of a review, and the run of each.

use std::collections::BTreeSet;

use netsplit_map::Map;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::service_map::retry_wait;
use netsplit_sim::describe::graph::Graph;
use netsplit_sim::extension::{Action, FaultRule, Ramp, Rate, Target};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkChange, LinkGroup};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::{Review, START};

/// The delay of the messages to and from what is slow.
pub(super) const SLOW: SimDuration = SimDuration::from_millis(150);
/// How long the load goes on after a fault.
pub(super) const AFTERWARDS: SimDuration = SimDuration::from_secs(10);
/// The longest fault, and the longest wait for late effects, in seconds.
const LONGEST: u64 = 60;

/// What goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// Servers crash, and restart with their disks.
    Crash,
    /// A wall stands around them.
    Cut,
    /// Their links are slow.
    Slow,
}

/// One fault of one server, part or region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// What goes wrong.
    pub fault: Fault,
    /// The name of the part or the region.
    pub name: String,
    /// The position of the part; `None` for a region.
    pub part: Option<usize>,
    /// Who is hit.
    pub members: BTreeSet<NodeId>,
    target: Target,
    /// `api`, `api (1 of 3)`.
    who: String,
}

impl Case {
    /// Whether it hits one server of a part.
    pub fn is_single(&self) -> bool {
        matches!(self.target, Target::Node(_))
    }

    /// It as a clause.
    pub fn title(&self) -> String {
        let who = &self.who;
        match self.fault {
            Fault::Crash => say!("{who} crashes", who),
            Fault::Cut => say!("{who} is cut off", who),
            Fault::Slow => say!("{who} is slow", who),
        }
    }
}

pub(super) fn all(record: &RunRecord, graph: &Graph) -> Vec<Case> {
    let mut crashes = Vec::new();
    let mut add = |name: &str, part, members, target, who| {
        crashes.push(Case { fault: Fault::Crash, name: name.to_owned(), part, members, target, who });
    };
    for (at, group) in graph.groups.iter().enumerate() {
        // The first server of a database is its primary.
        let (name, first, count) = (&group.name, group.members[0], group.members.len());
        let one = if count == 1 { name.clone() } else { say!("{name} (1 of {count})", name, count) };
        add(name, Some(at), BTreeSet::from([first]), Target::Node(first), one);
        if count > 1 {
            add(
                name,
                Some(at),
                group.members.iter().copied().collect(),
                Target::PartOf(first),
                say!("{name} (all {count})", name, count),
            );
        }
    }
    if let Some(regions) = record.regions().filter(|regions| regions.0.len() > 1) {
        for (at, name) in regions.0.iter().map(|region| &region.name).enumerate() {
            add(
                name,
                None,
                regions.members(at, record.scenario.topology()),
                Target::Region(name.clone()),
                say!("The region {name}", name),
            );
        }
    }
    crashes.retain(|case| case.members.iter().any(|id| !id.is_client()));
    crashes
        .iter()
        .flat_map(|case| [Fault::Crash, Fault::Cut, Fault::Slow].map(|fault| Case { fault, ..case.clone() }))
        .collect()
}

/// A fault lasts at least twice as long as any part takes to route around one.
pub(super) fn seconds(map: &Map) -> u64 {
    let reactions = map
        .parts
        .iter()
        .flat_map(|part| [part.failover, part.health_check.map(|every| every + every + every)]);
    (2 * reactions.flatten().max().unwrap_or_default().0.div_ceil(1_000_000_000)).clamp(10, LONGEST)
}

impl Review {
    /// The end of a case's run: late enough for timeouts and redeliveries, which can charge twice.
    pub(super) fn until(&self) -> SimTime {
        let timeouts = self.map.parts.iter().flat_map(|part| &part.calls).map(|call| call.timeout);
        let late = timeouts.chain(retry_wait(&self.base.scenario)).max().unwrap_or_default();
        self.end() + AFTERWARDS + late.min(SimDuration::from_secs(LONGEST))
    }

    /// The run of a case.
    pub fn record(&self, case: &Case) -> RunRecord {
        let mut record = self.base.clone();
        record.set_until(self.until());
        let stop = Ramp::new(Rate::default(), self.end() + AFTERWARDS, SimDuration::from_millis(1));
        record.change_extension(|extension| {
            extension.load.iter_mut().for_each(|users| users.ramp = Some(stop));
        });
        if case.fault == Fault::Slow {
            for (at, delay) in [(START, Some(Delay::Constant(SLOW))), (self.end(), None)] {
                let change = LinkChange {
                    group: Some(LinkGroup::Around(case.members.clone())),
                    delay,
                    ..LinkChange::default()
                };
                record.insert(Entry::new(at, Intervention::ChangeLinks(Box::new(change))));
            }
        } else {
            let action = if case.fault == Fault::Crash { Action::Crash } else { Action::Cut };
            let mut rule = FaultRule::new(action, case.target.clone(), START);
            rule.lasts = Some(self.end().since(START));
            record.change_extension(|extension| extension.faults.push(rule));
        }
        record
    }
}
