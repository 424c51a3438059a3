//! The serialized form of fault schedule entries: `{"at": …, "rank": 0, "do": {"crash": "n1"}}`.

use std::collections::BTreeSet;

use netsplit_sim::bounded::{signed, signed_nanoseconds, whole};
use netsplit_sim::clock::MAX_DRIFT_PPM;
use netsplit_sim::conditions::Condition;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, MessageId, NodeId, OrderName, TamperName, TimerName, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkChange, LinkModel};
use netsplit_sim::time::SimTime;
use serde::{Deserialize, Serialize};

use super::cuts;
use crate::document::limits;
use crate::document::run_record::Entry;
use crate::document::sketch::Sketch;

/// An entry as written in a document.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct WrittenEntry {
    at: SimTime,
    #[serde(deserialize_with = "whole::<0, { u32::MAX as u64 }, _, _>")]
    rank: u32,
    #[serde(rename = "do")]
    what: WrittenIntervention,
    muted: bool,
}

impl From<WrittenEntry> for Entry {
    fn from(WrittenEntry { at, rank, what, muted }: WrittenEntry) -> Self {
        let (what, sketch) = what.read();
        Self { at, rank, what, sketch, muted }
    }
}

impl From<Entry> for WrittenEntry {
    fn from(Entry { at, rank, what, sketch, muted }: Entry) -> Self {
        Self { at, rank, what: WrittenIntervention::of(what, sketch), muted }
    }
}

/// An intervention, tagged by its verb. A wall's sketch is stored next to its cuts.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum WrittenIntervention {
    Crash(NodeId),
    CrashLosingUnsynced(NodeId),
    CrashLosingDisk(NodeId),
    Restart(NodeId),
    Pause(NodeId),
    Resume(NodeId),
    ClockOffset {
        node: NodeId,
        #[serde(deserialize_with = "signed_nanoseconds::<{ limits::UNTIL as i64 }, _>")]
        by: i64,
    },
    ClockDrift {
        node: NodeId,
        #[serde(deserialize_with = "signed::<{ MAX_DRIFT_PPM as i64 }, _, _>")]
        ppm: i32,
    },
    Wall {
        id: WallId,
        #[serde(with = "cuts")]
        cuts: BTreeSet<Link>,
        sketch: Option<Sketch>,
    },
    RemoveWall(WallId),
    Link {
        on: Link,
        link: LinkModel,
    },
    ResetLink(Link),
    Drop(MessageId),
    Duplicate(MessageId),
    DeliverNow(MessageId),
    Retime {
        message: MessageId,
        to: SimTime,
    },
    Tamper {
        message: MessageId,
        how: TamperName,
    },
    FireTimer {
        node: NodeId,
        timer: TimerName,
    },
    Order {
        node: NodeId,
        order: OrderName,
    },
    Request {
        client: NodeId,
        op: Operation,
        via: Option<NodeId>,
    },
    Links(Box<LinkChange>),
    Disk {
        node: NodeId,
        delay: Option<Delay>,
    },
    Set(Box<Condition>),
}

impl WrittenIntervention {
    /// Converts to the kernel's form, plus the sketch if there is one.
    pub(crate) fn read(self) -> (Intervention, Option<Sketch>) {
        let what = match self {
            Self::Crash(id) => Intervention::Crash(id, CrashKind::KeepWritten),
            Self::CrashLosingUnsynced(id) => Intervention::Crash(id, CrashKind::LoseUnsynced),
            Self::CrashLosingDisk(id) => Intervention::Crash(id, CrashKind::LoseDisk),
            Self::Restart(id) => Intervention::Restart(id),
            Self::Pause(id) => Intervention::Pause(id),
            Self::Resume(id) => Intervention::Resume(id),
            Self::ClockOffset { node, by } => Intervention::ClockOffset(node, by),
            Self::ClockDrift { node, ppm } => Intervention::ClockDrift(node, ppm),
            Self::Wall { id, cuts, sketch } => return (Intervention::SetWall(id, cuts), sketch),
            Self::RemoveWall(id) => Intervention::RemoveWall(id),
            Self::Link { on, link } => Intervention::SetLink(on, link),
            Self::ResetLink(link) => Intervention::ResetLink(link),
            Self::Drop(id) => Intervention::Drop(id),
            Self::Duplicate(id) => Intervention::Duplicate(id),
            Self::DeliverNow(id) => Intervention::DeliverNow(id),
            Self::Retime { message, to } => Intervention::Retime(message, to),
            Self::Tamper { message, how } => Intervention::Tamper(message, how),
            Self::FireTimer { node, timer } => Intervention::FireTimer(node, timer),
            Self::Order { node, order } => Intervention::Order(node, order),
            Self::Request { client, op, via } => Intervention::Request { client, operation: op, via },
            Self::Links(change) => Intervention::ChangeLinks(change),
            Self::Disk { node, delay } => Intervention::SetDisk(node, delay),
            Self::Set(condition) => Intervention::Set(condition),
        };
        (what, None)
    }

    fn of(what: Intervention, sketch: Option<Sketch>) -> Self {
        match what {
            Intervention::Crash(id, CrashKind::KeepWritten) => Self::Crash(id),
            Intervention::Crash(id, CrashKind::LoseUnsynced) => Self::CrashLosingUnsynced(id),
            Intervention::Crash(id, CrashKind::LoseDisk) => Self::CrashLosingDisk(id),
            Intervention::Restart(id) => Self::Restart(id),
            Intervention::Pause(id) => Self::Pause(id),
            Intervention::Resume(id) => Self::Resume(id),
            Intervention::ClockOffset(node, by) => Self::ClockOffset { node, by },
            Intervention::ClockDrift(node, ppm) => Self::ClockDrift { node, ppm },
            Intervention::SetWall(id, cuts) => Self::Wall { id, cuts, sketch },
            Intervention::RemoveWall(id) => Self::RemoveWall(id),
            Intervention::SetLink(on, link) => Self::Link { on, link },
            Intervention::ResetLink(link) => Self::ResetLink(link),
            Intervention::Drop(id) => Self::Drop(id),
            Intervention::Duplicate(id) => Self::Duplicate(id),
            Intervention::DeliverNow(id) => Self::DeliverNow(id),
            Intervention::Retime(message, to) => Self::Retime { message, to },
            Intervention::Tamper(message, how) => Self::Tamper { message, how },
            Intervention::FireTimer(node, timer) => Self::FireTimer { node, timer },
            Intervention::Order(node, order) => Self::Order { node, order },
            Intervention::Request { client, operation: op, via } => Self::Request { client, op, via },
            Intervention::ChangeLinks(change) => Self::Links(change),
            Intervention::SetDisk(node, delay) => Self::Disk { node, delay },
            Intervention::Set(condition) => Self::Set(condition),
        }
    }
}
