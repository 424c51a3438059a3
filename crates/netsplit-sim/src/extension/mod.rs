//! The optional settings of a run, beside those of its [`Setup`](crate::setup::Setup).

mod access;
mod embedded;
mod fault_rule;
mod pacing;
mod rate;
pub mod sequence;
mod story_moment;
mod users;

use serde::{Deserialize, Deserializer, Serialize};

pub use access::Access;
pub use embedded::Embedded;
pub use fault_rule::{Action, FaultRule, Target};
pub use pacing::Pacing;
pub use rate::{BadRate, Rate};
pub use story_moment::StoryMoment;
pub use users::{Daily, Ramp, Spike, Users};

use crate::bounded::{list, or_default};
use crate::id::NodeId;
use crate::time::{SimDuration, SimTime};

/// The longest default warm-up.
const WARM_UP: SimDuration = SimDuration::from_secs(5);

/// Further settings of a run. In a document, its fields stand beside those of the scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Extension {
    /// The clients that stand for many users.
    #[serde(default, deserialize_with = "short_list", skip_serializing_if = "Vec::is_empty")]
    pub load: Vec<Users>,
    /// Faults that repeat, or whose target is chosen when they strike.
    #[serde(default, deserialize_with = "short_list", skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<FaultRule>,
    /// Requests that arrive before this time are not measured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub warm_up: Option<SimTime>,
    /// The bandwidth that all links of a node share.
    #[serde(default, deserialize_with = "short_list", skip_serializing_if = "Vec::is_empty")]
    pub access: Vec<Access>,
    /// After this time, a client that a wall cuts off from its home sends new requests to the first server that
    /// it can reach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reconnect_after: Option<SimTime>,
    /// How its closed workloads are paced for a viewer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pacing: Option<Pacing>,
    /// The lab whose control the page shows with it. This does not affect the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lab: Option<String>,
    /// The turning points of the run, in order. They do not affect it.
    #[serde(default, deserialize_with = "short_list", skip_serializing_if = "Vec::is_empty")]
    pub moments: Vec<StoryMoment>,
    /// The sequence that the run was played from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sequence: Option<Box<sequence::Sequence>>,
    /// A service map. Only the protocol that runs it reads it, so other runs need none of its code.
    #[serde(skip)]
    pub map: Option<Embedded>,
}

impl Extension {
    /// The moments that the page tells: those of its sequence, or else its own.
    pub fn story(&self) -> &[StoryMoment] {
        self.sequence.as_ref().map_or(&self.moments, |sequence| &sequence.moments)
    }

    /// The users that a client stands for, if it has a load.
    pub fn users(&self, client: NodeId) -> Option<&Users> {
        self.load.iter().find(|users| users.client == client)
    }

    /// The end of the warm-up in a run that ends at `until`. With a load, the default is a tenth of the run, and
    /// at most five seconds.
    pub fn end_of_warm_up(&self, until: SimTime) -> Option<SimTime> {
        self.warm_up.or((!self.load.is_empty()).then_some(SimTime((until.0 / 10).min(WARM_UP.0))))
    }
}

fn short_list<'de, T: Deserialize<'de>, D: Deserializer<'de>>(from: D) -> Result<Vec<T>, D::Error> {
    struct Short<T>(Vec<T>);
    impl<'de, T: Deserialize<'de>> Deserialize<'de> for Short<T> {
        fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
            list::<50, _, _>(from).map(Self)
        }
    }
    or_default(from).map(|all: Option<Short<T>>| all.map_or_else(Vec::new, |Short(all)| all))
}
