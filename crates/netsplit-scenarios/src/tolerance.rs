//! The faults that a protocol claims to tolerate, and what it promises its clients despite them.
//!
//! A search stays within these claims, so that whatever it finds is a bug. They follow from
//! [`promises`](crate::promises) or, for a script, from its constants.

use std::collections::BTreeSet;
use std::str::FromStr;

use netsplit_checkers::verdict::Consistency;
use netsplit_sim::conditions::system_model::{Delivery, Failures, Timing};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::intervention::Intervention;
use netsplit_words::{say, told, word};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::expectation::Claim;
use crate::promises::promises;
use crate::run_record::RunRecord;
use crate::{code, judge};

use FaultType::{
    Clock, Crash, Delay, DiskLoss, Duplication, Halt, Loss, Pause, PowerLoss, Reordering, Restart, Timer,
    Wall,
};

/// A type of fault that a protocol may tolerate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FaultType {
    /// A server stops, possibly in the middle of a broadcast.
    Crash,
    /// A crashed server starts again from its disk.
    Restart,
    /// A crashed server stays down, although others may restart.
    Halt,
    /// A server freezes for a while.
    Pause,
    /// Some links are cut for a while.
    Wall,
    /// A message is lost.
    Loss,
    /// A message arrives twice.
    Duplication,
    /// Links are slow for a while.
    Delay,
    /// A message is overtaken by later ones.
    Reordering,
    /// A timer fires early.
    Timer,
    /// A crash loses the writes that were not yet synced.
    PowerLoss,
    /// A crash loses the whole disk.
    DiskLoss,
    /// A clock jumps or drifts.
    Clock,
}

/// Each type with its name and its label, in the order of the enum.
const TYPES: [(FaultType, &str, &str); 13] = [
    (Crash, "crash", word!("crashes")),
    (Restart, "restart", word!("restarts")),
    (Halt, "halt", word!("crashes for good")),
    (Pause, "pause", word!("pauses")),
    (Wall, "wall", word!("walls")),
    (Loss, "loss", word!("lost messages")),
    (Duplication, "duplication", word!("duplicated messages")),
    (Delay, "delay", word!("slow links")),
    (Reordering, "reordering", word!("reordered messages")),
    (Timer, "timer", word!("early timers")),
    (PowerLoss, "power-loss", word!("power losses")),
    (DiskLoss, "disk-loss", word!("lost disks")),
    (Clock, "clock", word!("wrong clocks")),
];

/// What a script tolerates unless it declares otherwise.
const USUAL: [FaultType; 9] = [Crash, Restart, Pause, Wall, Loss, Duplication, Delay, Reordering, Timer];

/// The protocols and classics that promise linearizability.
const LINEARIZABLE: [&str; 8] = [
    "raft",
    "multi-paxos",
    "pbft",
    "register/cp",
    "register/ca",
    "zab",
    "chain-replication",
    "primary-backup",
];

/// A set of fault types.
pub type FaultTypes = BTreeSet<FaultType>;

impl FaultType {
    /// All types, in the order in which a form lists them.
    pub fn all() -> impl Iterator<Item = Self> {
        TYPES.into_iter().map(|(fault, ..)| fault)
    }

    /// Its name in scripts and on the command line.
    pub fn name(self) -> &'static str {
        TYPES[self as usize].1
    }

    /// A plural noun in the user's language: `lost messages`.
    pub fn label(self) -> &'static str {
        told(TYPES[self as usize].2)
    }
}

/// A fault type or a consistency model that does not exist.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", say!("“{name}” is not one of {known}", name, known))]
pub struct UnknownName {
    name: String,
    known: String,
}

impl UnknownName {
    fn among<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Self {
        Self { name: name.to_owned(), known: Vec::from_iter(known).join(", ") }
    }
}

impl FromStr for FaultType {
    type Err = UnknownName;

    /// Accepts a name in the singular or the plural.
    fn from_str(name: &str) -> Result<Self, UnknownName> {
        let ending = |fault: &Self| name.trim().strip_prefix(fault.name());
        let found = Self::all().find(|fault| matches!(ending(fault), Some("" | "s" | "es")));
        found.ok_or_else(|| UnknownName::among(name, Self::all().map(Self::name)))
    }
}

/// What a protocol claims.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tolerance {
    /// The faults despite which its safety properties and its consistency hold.
    pub safety: FaultTypes,
    /// The faults after which it makes progress again. A subset of `safety`.
    pub liveness: FaultTypes,
    /// The consistency of its clients' history, if it promises any.
    pub consistency: Option<Consistency>,
    /// Whether some servers may lie, in which case a smaller cluster tolerates fewer of them.
    pub is_byzantine: bool,
}

impl Tolerance {
    /// The claims of a record's protocol with its parameters, within the record's own system model.
    pub fn of(record: &RunRecord) -> Result<Self, UnknownName> {
        let mut claims = if record.scenario.has_map() {
            of_map(record)
        } else if is_self_described(record) {
            declared(record)?
        } else {
            promised(record)
        };
        let model = record.system_model();
        claims.safety.retain(|fault| is_allowed(*fault, (model.timing, model.delivery, model.failures)));
        claims.liveness.retain(|fault| claims.safety.contains(fault));
        Ok(claims)
    }
}

/// What a service map should withstand. Its calls run over connections, which repeat nothing by themselves. Its
/// clients' history is not that of a register, so only its properties count.
fn of_map(record: &RunRecord) -> Tolerance {
    let network = &record.scenario.network;
    let mut links = network.links.iter().map(|(_, link)| link).chain([&network.link]);
    let mut safety = FaultTypes::from([Crash, Restart, Pause, Wall, Loss, Delay, Reordering]);
    safety.extend(links.any(|link| link.duplicate_ppm > 0).then_some(Duplication));
    Tolerance { liveness: safety.clone(), safety, consistency: None, is_byzantine: false }
}

/// The oldest classics are frozen, so they cannot declare anything.
fn is_self_described(record: &RunRecord) -> bool {
    let is_revised = |code: &str| code.contains('@');
    code::param(&record.scenario).is_some_and(|param| {
        promises(&record.scenario).is_empty()
            || name_of(record, param).is_some_and(is_revised)
            || code::constant(&record.scenario, "SAFE_DESPITE").is_some()
    })
}

fn declared(record: &RunRecord) -> Result<Tolerance, UnknownName> {
    let constant = |name| code::constant(&record.scenario, name);
    let types =
        |name| constant(name).map(|names| names.iter().map(|name| name.parse()).collect()).transpose();
    let safety: FaultTypes = types("SAFE_DESPITE")?.unwrap_or_else(|| USUAL.into());
    let liveness = types("LIVE_DESPITE")?.unwrap_or_else(|| safety.clone());
    let consistency = match constant("CONSISTENCY").as_deref() {
        Some([name]) if name == "none" => None,
        Some([name]) => {
            let named = judge::model(&record.scenario).and_then(|model| Consistency::named(name, model));
            Some(named.ok_or_else(|| UnknownName::among(name, Claim::names().chain(["none"])))?)
        }
        _ => judge::headline(&record.scenario),
    };
    Ok(Tolerance { safety, liveness, consistency, is_byzantine: constant("TRAITORS").is_some() })
}

fn promised(record: &RunRecord) -> Tolerance {
    let promises = promises(&record.scenario);
    let despite = |is_safety: bool| {
        let mut faults = FaultTypes::from(USUAL);
        // The properties of a script see state that is not yet on disk, and that a power loss would undo.
        faults.extend(code::param(&record.scenario).is_none().then_some(PowerLoss));
        for (timing, delivery, failures) in
            promises.iter().filter(|promise| promise.is_safety == is_safety).map(|promise| promise.needs)
        {
            faults.retain(|fault| is_allowed(*fault, (Some(timing), Some(delivery), Some(failures))));
        }
        faults
    };
    let mut safety = despite(true);
    safety.retain(|fault| match fault {
        Timer => name_of(record, "read_mode") != Some("lease"),
        PowerLoss => is_synced(record),
        _ => true,
    });
    let is_byzantine = promises.iter().any(|promise| promise.needs.2 == Failures::Byzantine);
    Tolerance { safety, liveness: despite(false), consistency: consistency(record), is_byzantine }
}

/// Whether a system model allows this type of fault.
fn is_allowed(fault: FaultType, model: (Option<Timing>, Option<Delivery>, Option<Failures>)) -> bool {
    match fault {
        Pause | Delay | Reordering | Timer | Clock => model.0 != Some(Timing::Synchronous),
        Wall | Loss | Duplication => model.1 != Some(Delivery::Reliable),
        Restart | PowerLoss | DiskLoss => model.2 != Some(Failures::CrashStop),
        Crash | Halt => true,
    }
}

fn consistency(record: &RunRecord) -> Option<Consistency> {
    let scenario = &record.scenario;
    if has_overlapping_quorums(record) {
        return judge::model(scenario).map(Consistency::Regular);
    }
    let is_promised = LINEARIZABLE.contains(&crate::promises::maker(scenario).as_str());
    judge::headline(scenario).filter(|_| is_promised && name_of(record, "read_mode") != Some("local"))
}

/// Whether every read quorum meets every write quorum, on a ring that no server joins or leaves.
fn has_overlapping_quorums(record: &RunRecord) -> bool {
    let [r, w, n] = ["r", "w", "n"].map(|name| match record.scenario.params.get(name) {
        Some(ParamValue::Number(number)) => *number,
        _ => 0,
    });
    let has_orders = record.script.iter().any(|entry| matches!(entry.what, Intervention::Order(..)));
    r + w > n && name_of(record, "quorum") == Some("strict") && is_synced(record) && !has_orders
}

fn is_synced(record: &RunRecord) -> bool {
    record.scenario.params.get("sync_writes") != Some(&ParamValue::Switch(false))
}

fn name_of<'a>(record: &'a RunRecord, param: &str) -> Option<&'a str> {
    match record.scenario.params.get(param) {
        Some(ParamValue::Name(name)) => Some(name),
        _ => None,
    }
}
