//! Faults as engineers state them: "pause the leader for 2 s, every 5 s".

use std::collections::BTreeSet;
use std::fmt;
use std::iter;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::bounded::{one_of, text};
use crate::conditions::regions::Regions;
use crate::id::{Link, NodeId, Topology, WallId};
use crate::intervention::{CrashKind, Intervention, Scheduled};
use crate::limits;
use crate::time::{SimDuration, SimTime};

/// A fault whose target is chosen each time that it strikes. The run then adds ordinary entries to its fault
/// schedule; see [`Run::rule_of`](crate::run::Run::rule_of).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FaultRule {
    /// What happens.
    #[serde(rename = "do")]
    pub action: Action,
    /// To whom.
    pub target: Target,
    /// When it first strikes, which is after time zero.
    pub at: SimTime,
    /// How long it lasts each time; `None` if it never ends.
    #[serde(rename = "for", default, skip_serializing_if = "Option::is_none")]
    pub lasts: Option<SimDuration>,
    /// The time from one start to the next; `None` if it strikes once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every: Option<SimDuration>,
    /// It does not strike at or after this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<SimTime>,
}

/// What a [`FaultRule`] does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// The target's servers crash, and restart at the end.
    Crash,
    /// They are paused.
    Pause,
    /// A wall cuts the target off. A region's clients are inside the wall.
    Cut,
}

impl Action {
    /// All actions, with their names in documents.
    pub const NAMED: &[(&str, Self)] = &[("crash", Self::Crash), ("pause", Self::Pause), ("cut", Self::Cut)];
}

impl<'de> Deserialize<'de> for Action {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(from, Self::NAMED)
    }
}

/// Whom a [`FaultRule`] strikes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// `n2`.
    Node(NodeId),
    /// `leader`: the running server that became leader last. If none leads, the one that led last, or else n1.
    Leader,
    /// `leader-region`: the region of that server.
    LeaderRegion,
    /// Any other text is the name of a region.
    Region(String),
    /// `part-of-n2`: in a service map, all instances of the part that this server belongs to.
    PartOf(NodeId),
}

impl From<&str> for Target {
    fn from(text: &str) -> Self {
        match text {
            "leader" => Self::Leader,
            "leader-region" => Self::LeaderRegion,
            _ if let Some(Ok(id)) = text.strip_prefix("part-of-").map(str::parse) => Self::PartOf(id),
            _ => text.parse().map_or_else(|_| Self::Region(text.to_owned()), Self::Node),
        }
    }
}

/// As in documents.
impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(id) => id.fmt(f),
            Self::PartOf(id) => write!(f, "part-of-{id}"),
            Self::Leader => f.write_str("leader"),
            Self::LeaderRegion => f.write_str("leader-region"),
            Self::Region(name) => f.write_str(name),
        }
    }
}

impl Serialize for Target {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Target {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        text::<{ limits::REGION_NAME }, _>(from).map(|text| Self::from(text.as_str()))
    }
}

impl Target {
    /// The participants that it stands for while `leader` leads; none for an unknown region. Of a part, which only
    /// a run knows, this gives the one server that is named.
    pub fn members(&self, leader: NodeId, regions: &Regions, topology: Topology) -> BTreeSet<NodeId> {
        let region = match self {
            Self::Node(id) | Self::PartOf(id) => return BTreeSet::from([*id]),
            Self::Leader => return BTreeSet::from([leader]),
            Self::LeaderRegion => Some(regions.of(leader)),
            Self::Region(name) => regions.0.iter().position(|region| region.name == *name),
        };
        region.map(|region| regions.members(region, topology)).unwrap_or_default()
    }
}

impl FaultRule {
    /// A fault that strikes once and never ends.
    pub const fn new(action: Action, target: Target, at: SimTime) -> Self {
        Self { action, target, at, lasts: None, every: None, until: None }
    }

    /// The times at which it strikes in a run that ends at `end`.
    pub fn times(&self, end: SimTime) -> impl Iterator<Item = SimTime> {
        let end = self.until.map_or(end, |until| until.min(end));
        iter::successors(Some(self.at), |at| Some(*at + self.every?)).take_while(move |at| *at < end)
    }

    /// The entries of the fault schedule for one strike on `members`.
    pub(crate) fn entries(
        &self,
        at: SimTime,
        members: &BTreeSet<NodeId>,
        wall: WallId,
        topology: Topology,
    ) -> Vec<Scheduled> {
        let servers = members.iter().copied().filter(|id| !id.is_client());
        let starts_and_ends: Vec<_> = match self.action {
            Action::Crash => servers
                .map(|id| (Intervention::Crash(id, CrashKind::KeepWritten), Intervention::Restart(id)))
                .collect(),
            Action::Pause => servers.map(|id| (Intervention::Pause(id), Intervention::Resume(id))).collect(),
            Action::Cut => {
                vec![(Intervention::SetWall(wall, around(members, topology)), Intervention::RemoveWall(wall))]
            }
        };
        let mut entries = Vec::new();
        for (start, end) in starts_and_ends {
            entries.push(Scheduled { at, rank: 0, what: start });
            entries.extend(self.lasts.map(|lasts| Scheduled { at: at + lasts, rank: 0, what: end }));
        }
        entries
    }
}

/// The links between `members` and everybody else.
fn around(members: &BTreeSet<NodeId>, topology: Topology) -> BTreeSet<Link> {
    let mut cuts = BTreeSet::new();
    for outside in topology.everyone().filter(|id| !members.contains(id)) {
        for inside in members.iter().filter(|inside| !(inside.is_client() && outside.is_client())) {
            cuts.extend([Link::new(*inside, outside), Link::new(outside, *inside)]);
        }
    }
    cuts
}
