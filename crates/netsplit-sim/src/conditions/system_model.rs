//! System models, named as in the literature. A run conforms to its model: links behave as the model
//! specifies, and a fault that it rules out has no effect.

use serde::{Deserialize, Deserializer, Serialize};

use crate::bounded::{one_of, or_default};
use crate::encode::Encode;
use crate::intervention::{CrashKind, Intervention};
use crate::latency::Delay;
use crate::network::LinkModel;
use crate::random::Draw;
use crate::time::{SimDuration, SimTime};

/// The assumptions about a system. An omitted assumption changes nothing and rules nothing out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SystemModel {
    /// The timing assumption.
    pub timing: Option<Timing>,
    /// The assumption about links.
    pub delivery: Option<Delivery>,
    /// The assumption about server failures.
    pub failures: Option<Failures>,
    /// The global stabilisation time, after which a partially synchronous system is synchronous.
    #[serde(default, deserialize_with = "or_default")]
    pub stable_from: SimTime,
}

/// Timing assumptions. Each variant allows everything that the previous one does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Timing {
    /// No message takes more than twice its link's median delay, no node pauses, and no clock drifts.
    Synchronous,
    /// Synchronous from some time on (Dwork, Lynch and Stockmeyer 1988).
    PartiallySynchronous,
    /// Delays are unbounded.
    Asynchronous,
}

impl<'de> Deserialize<'de> for Timing {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(
            from,
            &[
                ("synchronous", Self::Synchronous),
                ("partially-synchronous", Self::PartiallySynchronous),
                ("asynchronous", Self::Asynchronous),
            ],
        )
    }
}

/// Delivery assumptions for links. Each variant allows everything that the previous one does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Delivery {
    /// Every message arrives exactly once, unless its sender crashes while sending it.
    Reliable,
    /// Messages may be lost or duplicated, but one that is sent often enough arrives.
    FairLossy,
    /// Messages may also be altered.
    Arbitrary,
}

impl<'de> Deserialize<'de> for Delivery {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(
            from,
            &[("reliable", Self::Reliable), ("fair-lossy", Self::FairLossy), ("arbitrary", Self::Arbitrary)],
        )
    }
}

/// Failure assumptions for servers. Each variant allows everything that the previous one does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Failures {
    /// Servers crash and stay down.
    CrashStop,
    /// Servers may restart with the contents of their disk.
    CrashRecovery,
    /// Servers may lose their state and may lie.
    Byzantine,
}

impl<'de> Deserialize<'de> for Failures {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(
            from,
            &[
                ("crash-stop", Self::CrashStop),
                ("crash-recovery", Self::CrashRecovery),
                ("byzantine", Self::Byzantine),
            ],
        )
    }
}

/// Minimum loss rate of unreliable links, in parts per million.
const LOSS: u32 = 100_000;
/// Minimum duplication rate of unreliable links, in parts per million.
const DUPLICATION: u32 = 20_000;
/// The fraction of messages that get an extra delay while delays are unbounded, in parts per million.
const HELD_UP: u32 = 200_000;

impl SystemModel {
    /// Whether the model rules out this intervention at this time. A run makes one exception: it drops a
    /// message on a reliable link if the sender crashed at the same instant.
    pub fn rules_out(&self, what: &Intervention, now: SimTime) -> bool {
        let reliable = self.delivery == Some(Delivery::Reliable);
        let bounded = self.bounded_from().is_some_and(|from| from <= now);
        match what {
            Intervention::Restart(_) => self.failures == Some(Failures::CrashStop),
            Intervention::Crash(_, CrashKind::LoseDisk) => self.failures == Some(Failures::CrashRecovery),
            Intervention::SetWall(..) | Intervention::Drop(_) | Intervention::Duplicate(_) => reliable,
            Intervention::SetLink(_, link) => reliable && (link.loss_ppm > 0 || link.duplicate_ppm > 0),
            Intervention::ChangeLinks(change) => reliable && change.loss_ppm.is_some_and(|loss| loss > 0),
            Intervention::Pause(_)
            | Intervention::Retime(..)
            | Intervention::FireTimer(..)
            | Intervention::ClockOffset(..)
            | Intervention::SetDisk(_, Some(_)) => bounded,
            Intervention::ClockDrift(_, ppm) => bounded && *ppm != 0,
            Intervention::Tamper(..) => {
                self.delivery.is_some_and(|delivery| delivery < Delivery::Arbitrary)
                    && self.failures != Some(Failures::Byzantine)
            }
            _ => false,
        }
    }

    /// Adjusts a link's loss and duplication rates to this model.
    pub(crate) fn shape(&self, link: &mut LinkModel) {
        (link.loss_ppm, link.duplicate_ppm) = match self.delivery {
            None => return,
            Some(Delivery::Reliable) => (0, 0),
            Some(_) => (link.loss_ppm.max(LOSS), link.duplicate_ppm.max(DUPLICATION)),
        };
    }

    /// The arrival time of a message that was `sent` on a link with this median delay and would otherwise
    /// arrive at `due`.
    pub(crate) fn arrival(
        &self,
        sent: SimTime,
        due: SimTime,
        median: SimDuration,
        draw: &mut Draw,
    ) -> SimTime {
        let bound = (median + median).max(SimDuration(1));
        let from = self.bounded_from();
        let is_held_up = from.is_none_or(|from| sent < from) && draw.chance(HELD_UP);
        // With this shape not even the mean is finite.
        let tail = Delay::Pareto { scale: bound, shape_milli: 1_000 };
        let due = if is_held_up { due + tail.sample(draw) } else { due };
        from.map_or(due, |from| due.min(sent.max(from) + bound))
    }

    fn bounded_from(&self) -> Option<SimTime> {
        match self.timing? {
            Timing::Synchronous => Some(SimTime::ZERO),
            Timing::PartiallySynchronous => Some(self.stable_from),
            Timing::Asynchronous => None,
        }
    }
}
