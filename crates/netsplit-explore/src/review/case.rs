//! The faults of a review, and the run of each.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use netsplit_map::{Kind, Map, Part};
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::service_map::retry_wait;
use netsplit_sim::describe::graph::Group;
use netsplit_sim::extension::{Action, FaultRule, Ramp, Rate, Target};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkChange, LinkGroup};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::survey::Survey;
use super::{Review, START};

/// The delay of the messages to and from what is slow.
pub(super) const SLOW: SimDuration = SimDuration::from_millis(150);
/// How long the load goes on after a fault.
pub(super) const AFTERWARDS: SimDuration = SimDuration::from_secs(10);
/// The longest fault, and the longest wait for late effects, in seconds.
const LONGEST: u64 = 60;
/// The most instances or shards of one part that are crashed in turn.
const MOST_CRASHES: usize = 8;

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
    /// They freeze, and then go on where they were.
    Pause,
    /// They crash, and restart with empty disks.
    DiskLoss,
}

/// One run of one fault of one server, part or region.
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
    /// The seed of its run.
    pub seed: u64,
    /// Its length, in seconds.
    pub(super) lasts: u64,
    target: Target,
    /// `api`, `api (1 of 3)`.
    who: String,
}

impl Case {
    /// Whether it hits one server of a part.
    pub fn is_single(&self) -> bool {
        matches!(self.target, Target::Node(_))
    }

    /// Whether both are runs of the same row of the table, perhaps with other seeds or other servers of the part.
    pub fn is_like(&self, other: &Self) -> bool {
        (self.fault, self.part, &self.who) == (other.fault, other.part, &other.who)
    }

    pub(super) fn is_single_crash(&self) -> bool {
        self.is_single() && self.fault == Fault::Crash
    }

    /// It as a clause.
    pub fn title(&self) -> String {
        let who = &self.who;
        match self.fault {
            Fault::Crash if self.lasts == LONGEST => {
                say!("{who} is down for {seconds} s", who, seconds = self.lasts)
            }
            Fault::Crash => say!("{who} crashes", who),
            Fault::Cut => say!("{who} is cut off", who),
            Fault::Slow => say!("{who} is slow", who),
            Fault::Pause => say!("{who} pauses for {seconds} s", who, seconds = self.lasts),
            Fault::DiskLoss => say!("{who} loses its disk", who),
        }
    }

    pub(super) fn with_seed(&self, seed: u64) -> Self {
        Self { seed, ..self.clone() }
    }

    pub(super) fn prolonged(&self) -> Self {
        Self { lasts: LONGEST, ..self.clone() }
    }

    pub(super) fn end(&self) -> SimTime {
        START + SimDuration::from_secs(self.lasts)
    }

    fn add_to(&self, record: &mut RunRecord) {
        let mut add_rule = |action| {
            let mut rule = FaultRule::new(action, self.target.clone(), START);
            rule.lasts = Some(self.end().since(START));
            record.change_extension(|extension| extension.faults.push(rule));
        };
        match self.fault {
            Fault::Crash => add_rule(Action::Crash),
            Fault::Cut => add_rule(Action::Cut),
            Fault::Pause => add_rule(Action::Pause),
            Fault::Slow => {
                for (at, delay) in [(START, Some(Delay::Constant(SLOW))), (self.end(), None)] {
                    let group = Some(LinkGroup::Around(self.members.clone()));
                    let change = LinkChange { group, delay, ..LinkChange::default() };
                    record.insert(Entry::new(at, Intervention::ChangeLinks(Box::new(change))));
                }
            }
            Fault::DiskLoss => {
                for id in &self.members {
                    record.insert(Entry::new(START, Intervention::Crash(*id, CrashKind::LoseDisk)));
                    record.insert(Entry::new(self.end(), Intervention::Restart(*id)));
                }
            }
        }
    }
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
    /// The runs with the survey's seed.
    pub(super) fn cases(&self, survey: &Survey) -> Vec<Case> {
        let as_all = |crash: Case| {
            [Fault::Crash, Fault::Cut, Fault::Slow].map(|fault| Case { fault, ..crash.clone() })
        };
        let mut cases = Vec::new();
        for (at, group) in self.graph.groups.iter().enumerate() {
            let needed = most_needed(group, survey);
            let Some((&worst, others)) = needed.split_first() else { continue };
            let (one, count) = (self.crash_of(at, worst), group.members.len());
            let whole = |who| {
                let members = group.members.iter().copied().collect();
                Case { members, target: Target::PartOf(group.members[0]), who, ..one.clone() }
            };
            let is_managed = self.map.parts[at].managed;
            let smallest =
                if is_managed { whole(say!("{name} (all of it)", name = group.name)) } else { one.clone() };
            cases.extend(as_all(smallest.clone()));
            // A provider handles the failover of its stores, but its functions can freeze like any other.
            if !is_managed || self.map.parts[at].kind.is_service() {
                cases.push(Case {
                    fault: Fault::Pause,
                    lasts: one.lasts.max(self.seconds_to_redeliver(at)),
                    ..smallest
                });
            }
            if is_managed {
                continue;
            }
            // The busiest over a whole run need not be the one whose crash hurts most.
            cases.extend(others.iter().map(|id| self.crash_of(at, *id)));
            let has_jobs = self.map.parts[at].kind.is_broker() && count > 1;
            cases.extend(
                (has_jobs || self.trusts_one_disk(at))
                    .then(|| Case { fault: Fault::DiskLoss, ..one.clone() }),
            );
            if count > 1 {
                cases.extend(as_all(whole(say!("{name} (all {count})", name = group.name, count))));
            }
        }
        cases.extend(self.crashes_of_regions().into_iter().flat_map(as_all));
        cases.iter().map(|case| case.with_seed(survey.seed)).collect()
    }

    /// The crash of one server of the part at this position.
    pub(super) fn crash_of(&self, at: usize, id: NodeId) -> Case {
        let (name, count) = (&self.graph.groups[at].name, self.graph.groups[at].members.len());
        Case {
            fault: Fault::Crash,
            name: name.clone(),
            part: Some(at),
            members: BTreeSet::from([id]),
            seed: self.base.scenario.seed,
            lasts: seconds(&self.map),
            target: Target::Node(id),
            who: if count == 1 { name.clone() } else { say!("{name} (1 of {count})", name, count) },
        }
    }

    fn crashes_of_regions(&self) -> Vec<Case> {
        let Some(regions) = self.base.regions().filter(|regions| regions.0.len() > 1) else {
            return Vec::new();
        };
        let all = regions.0.iter().enumerate().map(|(at, region)| Case {
            fault: Fault::Crash,
            name: region.name.clone(),
            part: None,
            members: regions.members(at, self.base.scenario.topology()),
            seed: self.base.scenario.seed,
            lasts: seconds(&self.map),
            target: Target::Region(region.name.clone()),
            who: say!("The region {name}", name = region.name),
        });
        all.filter(|case| case.members.iter().any(|id| !id.is_client())).collect()
    }

    /// A consumer's pause does harm only if its jobs are delivered again meanwhile.
    fn seconds_to_redeliver(&self, at: usize) -> u64 {
        let seconds = self.brokers_of(at).map(|broker| broker.visibility.0.div_ceil(1_000_000_000) + 5);
        seconds.max().unwrap_or_default().min(LONGEST)
    }

    fn brokers_of(&self, at: usize) -> impl Iterator<Item = &Part> {
        let callers = self.map.callers(&self.map.parts[at].name).map(|caller| &self.map.parts[caller]);
        callers.filter(|part| part.kind.is_broker())
    }

    /// Whether a part acknowledges writes that only one disk has. A cluster waits for a majority, and a broker
    /// with replicas for a second copy.
    pub(super) fn trusts_one_disk(&self, at: usize) -> bool {
        let part = &self.map.parts[at];
        match part.kind {
            Kind::Database => part.replicas == 1 || !part.is_cluster(),
            _ if part.replicas > 1 => false,
            Kind::Topic => !part.calls.is_empty(),
            kind => kind.is_asynchronous(),
        }
    }

    pub(super) fn longest_timeout(&self) -> SimDuration {
        let timeouts = self.map.parts.iter().flat_map(|part| &part.calls).map(|call| call.timeout);
        timeouts.max().unwrap_or_default().min(SimDuration::from_secs(LONGEST))
    }

    /// The end of a case's run: late enough for timeouts and redeliveries, which can charge twice.
    pub(super) fn until(&self, case: &Case) -> SimTime {
        let late = retry_wait(&self.base.scenario).unwrap_or_default().max(self.longest_timeout());
        case.end() + AFTERWARDS + late.min(SimDuration::from_secs(LONGEST))
    }

    /// The run of a case.
    pub fn record(&self, case: &Case) -> RunRecord {
        let mut record = self.base.clone();
        record.set_seed(case.seed);
        record.set_until(self.until(case));
        let stop = Ramp::new(Rate::default(), case.end() + AFTERWARDS, SimDuration::from_millis(1));
        record.change_extension(|extension| {
            extension.load.iter_mut().for_each(|users| users.ramp = Some(stop));
        });
        case.add_to(&mut record);
        record
    }
}

/// The servers whose loss should hurt most, the busiest first: the leader of each shard, or else each instance.
fn most_needed(group: &Group, survey: &Survey) -> Vec<NodeId> {
    let need = |id: &NodeId| {
        let index = usize::from(id.index());
        (survey.at_start[index].leads, survey.healthy.usage[index].messages, *id)
    };
    let shards = group.members.chunks(group.cluster.into());
    let mut all = Vec::from_iter(
        shards.filter_map(|shard| shard.iter().copied().filter(|id| !id.is_client()).max_by_key(need)),
    );
    all.sort_by_key(|id| Reverse(need(id)));
    all.truncate(MOST_CRASHES);
    all
}
