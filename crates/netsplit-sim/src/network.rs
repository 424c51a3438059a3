//! Link models: how a link treats the messages that it carries.

use std::collections::BTreeSet;

use serde::{Deserialize, Deserializer, Serialize};

use crate::bounded::{Whole, one_of, ppm, whole};
use crate::encode::{Encode, Encoder};
use crate::id::{Link, NodeId};
use crate::latency::Delay;
use crate::limits;
use crate::time::SimDuration;

/// The behaviour of one directed link. Probabilities are parts per million.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LinkModel {
    /// The time from sending the last byte to arrival; at least one nanosecond.
    pub delay: Delay,
    /// The probability that a message is lost.
    #[serde(rename = "loss", deserialize_with = "ppm")]
    pub loss_ppm: u32,
    /// The probability that a message arrives twice.
    #[serde(rename = "duplicate", deserialize_with = "ppm")]
    pub duplicate_ppm: u32,
    /// The probability that a message gets an extra delay, so that later ones overtake it.
    #[serde(rename = "reorder", deserialize_with = "ppm")]
    pub reorder_ppm: u32,
    /// The maximum extra delay.
    pub reorder_by: SimDuration,
    /// Whether messages arrive in sending order, even after a cut held them or the link changed. Only a
    /// message that an intervention targets individually can arrive out of order.
    pub fifo: bool,
    /// Bytes per second; without a limit sending takes no time.
    #[serde(deserialize_with = "bandwidth")]
    pub bandwidth: Option<u64>,
}

pub(crate) fn bandwidth<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u64>, D::Error> {
    Whole { of: "of bytes per second, or null, ", min: 1, max: limits::BANDWIDTH }.read_or_null(from)
}

impl Default for LinkModel {
    /// A quiet local network: 3 ms delay and no faults.
    fn default() -> Self {
        Self {
            delay: Delay::Constant(SimDuration::from_millis(3)),
            loss_ppm: 0,
            duplicate_ppm: 0,
            reorder_ppm: 0,
            reorder_by: SimDuration::ZERO,
            fifo: false,
            bandwidth: None,
        }
    }
}

/// A change to many links at once. Omitted settings stay unchanged; omitting all of them restores the links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LinkChange {
    /// The affected links; all links if `None`.
    pub group: Option<LinkGroup>,
    /// Their delay.
    pub delay: Option<Delay>,
    /// Their loss rate, in parts per million.
    #[serde(rename = "loss", deserialize_with = "loss")]
    pub loss_ppm: Option<u32>,
    /// The bandwidth of each link, in bytes per second.
    #[serde(deserialize_with = "bandwidth")]
    pub bandwidth: Option<u64>,
}

fn loss<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
    Whole { of: "of parts per million, or null, ", min: 0, max: limits::PPM }.read_or_null(from)
}

/// A set of links, in both directions.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkGroup {
    /// The links between these participants and all others.
    Around(BTreeSet<NodeId>),
    /// The links among these participants.
    Among(BTreeSet<NodeId>),
    /// All links, but only for the message kind at this index in [`About::messages`](crate::describe::About::messages).
    Kind(#[serde(deserialize_with = "whole::<0, 255, _, _>")] u8),
}

impl LinkChange {
    /// Whether the change restores the links' original behaviour.
    pub(crate) fn restores(&self) -> bool {
        self.delay.is_none() && self.loss_ppm.is_none() && self.bandwidth.is_none()
    }

    /// The single message kind that the change applies to, if any.
    pub fn kind(&self) -> Option<u8> {
        if let Some(LinkGroup::Kind(kind)) = self.group { Some(kind) } else { None }
    }

    /// Whether the change applies to this link.
    pub fn covers(&self, link: Link) -> bool {
        match &self.group {
            Some(LinkGroup::Around(inside)) => inside.contains(&link.from) != inside.contains(&link.to),
            Some(LinkGroup::Among(inside)) => inside.contains(&link.from) && inside.contains(&link.to),
            Some(LinkGroup::Kind(_)) | None => true,
        }
    }

    /// A link's model after the change.
    pub fn applied_to(&self, before: &LinkModel) -> LinkModel {
        LinkModel {
            delay: self.delay.as_ref().unwrap_or(&before.delay).clone(),
            loss_ppm: self.loss_ppm.unwrap_or(before.loss_ppm),
            bandwidth: self.bandwidth.or(before.bandwidth),
            ..*before
        }
    }
}

/// The fate of in-flight messages when their link is cut. Real tools differ on this, so the scenario chooses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum UnderWay {
    /// They are lost.
    #[default]
    Drop,
    /// They arrive.
    Deliver,
    /// They are held until the cut ends, and then continue.
    Hold,
}

impl<'de> Deserialize<'de> for UnderWay {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        one_of(from, &[("drop", Self::Drop), ("deliver", Self::Deliver), ("hold", Self::Hold)])
    }
}

impl Encode for LinkModel {
    fn encode(&self, out: &mut Encoder) {
        self.delay.encode(out);
        (self.loss_ppm, self.duplicate_ppm).encode(out);
        (self.reorder_ppm, self.reorder_by).encode(out);
        (self.fifo, self.bandwidth).encode(out);
    }
}
