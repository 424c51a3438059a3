//! A scenario: an experiment as data, expressed in the kernel's own types.
//!
//! These structs hold a document's contents after parsing. They are not validated here:
//! [`from_json`](crate::document::run_record::RunRecord::from_json) and [`open`](crate::open::open) do that.

pub(crate) mod defaults;
pub mod error;
pub mod expectation;
mod extension;
pub mod json;
pub mod limits;
pub mod run_record;
pub mod sketch;
pub mod versions;
pub(crate) mod written_form;

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::bounded::{Whole, list, nanoseconds, parsed, signed, signed_nanoseconds, text, whole};
use netsplit_sim::clock::MAX_DRIFT_PPM;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::extension::Extension;
use netsplit_sim::id::{Link, NodeId, Topology};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkModel, UnderWay};
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::ClientSpec;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The settings that are fixed before a run starts, and how the run is presented.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The engine that the run was made with.
    #[serde(deserialize_with = "whole::<1, 1_000_000, _, _>")]
    pub engine: u32,
    /// The protocol's name, as in [`About::name`](netsplit_sim::describe::About::name).
    #[serde(deserialize_with = "text::<{ limits::TITLE }, _>")]
    pub protocol: String,
    /// The version of the protocol's behaviour that the run was made with.
    #[serde(deserialize_with = "whole::<1, 1_000_000, _, _>")]
    pub behaviour: u32,
    /// A few words for the breadcrumb.
    #[serde(deserialize_with = "text::<{ limits::TITLE }, _>")]
    pub title: String,
    /// At most three sentences: what to watch, what to try.
    #[serde(deserialize_with = "text::<{ limits::SUMMARY }, _>")]
    pub summary: String,
    /// The topic, used for sorting: `Elections`, `Partitions`, …
    #[serde(deserialize_with = "text::<{ limits::TITLE }, _>")]
    pub topic: String,
    /// The difficulty, from 1 (a first look) to 3 (for readers of the paper).
    #[serde(deserialize_with = "whole::<1, 3, _, _>")]
    pub level: u8,
    /// The seed of all random draws. Quoted, because JavaScript numbers cannot represent every seed.
    #[serde(with = "quoted")]
    pub seed: u64,
    /// The end of the run.
    #[serde(deserialize_with = "until")]
    pub until: SimTime,
    /// Number of servers.
    #[serde(deserialize_with = "whole::<1, { limits::NODES }, _, _>")]
    pub nodes: u16,
    /// The clients.
    #[serde(deserialize_with = "list::<{ limits::CLIENTS }, _, _>")]
    pub clients: Vec<ClientSpec>,
    /// The links.
    pub network: Network,
    /// How long a sync of the disk takes.
    pub disk: Delay,
    /// Clocks that are inaccurate from the start.
    #[serde(deserialize_with = "list::<{ limits::EVERYONE }, _, _>")]
    pub clocks: Vec<ClockSpec>,
    /// The protocol's parameters. Any that the document omits have their frozen defaults here.
    pub params: BTreeMap<String, ParamValue>,
    /// Per-server parameter overrides; a later one wins.
    #[serde(deserialize_with = "list::<{ limits::NODES as usize }, _, _>")]
    pub rollouts: Vec<Rollout>,
    /// Rules that are broken on purpose.
    #[serde(deserialize_with = "list::<{ limits::NODES as usize }, _, _>")]
    pub flaws: BTreeSet<String>,
    /// The initial playback speed.
    pub speed: Speed,
    /// The moment at which the scenario opens.
    pub opens: SimTime,
    /// The time by which the scenario has made its point, if it has one; shortly after it opens.
    pub point: Option<SimTime>,
    /// Its load, fault rules, sequence and service map. In a document, these fields stand beside the others.
    #[serde(skip)]
    pub extension: Extension,
}

impl Scenario {
    /// The participants.
    pub fn topology(&self) -> Topology {
        Topology { servers: self.nodes, clients: self.clients.len() as u16 }
    }

    /// Sets a parameter.
    pub fn set_param(&mut self, name: &str, value: ParamValue) {
        self.params.insert(name.to_owned(), value);
    }
}

fn until<'de, D: Deserializer<'de>>(from: D) -> Result<SimTime, D::Error> {
    nanoseconds::<1, { limits::UNTIL }, _>(from).map(SimTime)
}

/// Whole numbers in quotes.
mod quoted {
    use super::{Deserializer, Serializer, parsed};

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
        parsed(from, "a whole number in quotes, such as \"7\"", |text| {
            let is_number = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
            is_number.then(|| text.parse().ok())?
        })
    }

    pub(super) fn serialize<S: Serializer>(number: &u64, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(number)
    }
}

/// Parameter overrides for some servers: a change that has not been rolled out to all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rollout {
    /// The affected servers, or clients for a parameter of theirs.
    #[serde(deserialize_with = "list::<{ limits::NODES as usize }, _, _>")]
    pub nodes: BTreeSet<NodeId>,
    /// The overriding values.
    pub params: BTreeMap<String, ParamValue>,
}

/// The behavior of the links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Network {
    /// The model of every link that `links` does not override.
    pub link: LinkModel,
    /// Links that behave differently; a later entry wins.
    #[serde(with = "own_links")]
    pub links: Vec<(Link, LinkModel)>,
    /// Extra delays by name of message kind, added to the delay of the link.
    #[serde(with = "kinds")]
    pub kinds: Vec<(String, Delay)>,
    /// The effect of a cut on messages in flight.
    pub under_way: UnderWay,
}

/// `{"on": "n1>n2", "link": {…}}`.
mod own_links {
    use super::{Deserialize, Deserializer, Link, LinkModel, Serialize, Serializer, limits, list};

    #[derive(Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct OwnLink<T> {
        on: Link,
        link: T,
    }

    pub(super) fn deserialize<'de, D>(from: D) -> Result<Vec<(Link, LinkModel)>, D::Error>
    where
        D: Deserializer<'de>,
    {
        let links: Vec<OwnLink<LinkModel>> = list::<{ limits::LINKS }, _, _>(from)?;
        Ok(links.into_iter().map(|own| (own.on, own.link)).collect())
    }

    pub(super) fn serialize<S: Serializer>(links: &[(Link, LinkModel)], to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(links.iter().map(|(on, link)| OwnLink { on: *on, link }))
    }
}

/// `{"kind": "append_entries", "delay": {…}}`.
mod kinds {
    use super::{Delay, Deserialize, Deserializer, Serialize, Serializer, limits, list};

    #[derive(Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Kind<T, U> {
        kind: T,
        delay: U,
    }

    pub(super) fn deserialize<'de, D>(from: D) -> Result<Vec<(String, Delay)>, D::Error>
    where
        D: Deserializer<'de>,
    {
        let kinds: Vec<Kind<String, Delay>> = list::<{ limits::KINDS }, _, _>(from)?;
        Ok(kinds.into_iter().map(|own| (own.kind, own.delay)).collect())
    }

    pub(super) fn serialize<S: Serializer>(kinds: &[(String, Delay)], to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(kinds.iter().map(|(kind, delay)| Kind { kind, delay }))
    }
}

/// A clock that is inaccurate from the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClockSpec {
    /// The node that owns the clock.
    pub node: NodeId,
    /// How far the clock is ahead, in nanoseconds.
    #[serde(deserialize_with = "signed_nanoseconds::<{ limits::UNTIL as i64 }, _>")]
    pub offset: i64,
    /// How much too fast the clock runs, in parts per million.
    #[serde(rename = "drift", deserialize_with = "signed::<{ MAX_DRIFT_PPM as i64 }, _, _>")]
    pub drift_ppm: i32,
}

/// Virtual time per real time, in parts per million: at 10,000, one second of the run takes 100 seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Speed(#[serde(deserialize_with = "speed")] pub u32);

fn speed<'de, D: Deserializer<'de>>(from: D) -> Result<u32, D::Error> {
    Whole { of: "of parts per million ", min: 1, max: limits::SPEED }.read(from)
}
