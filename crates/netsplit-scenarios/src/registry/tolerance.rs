//! The faults that a protocol claims to tolerate, and what it promises its clients despite them.
//!
//! A search stays within these claims, so that whatever it finds is a bug. Each protocol makes them in
//! the [`registry`].

use std::collections::BTreeSet;
use std::str::FromStr;

use netsplit_checkers::verdict::Consistency;
use netsplit_sim::collections::inserted;
use netsplit_sim::conditions::system_model::{Delivery, Failures, Timing};
use netsplit_words::{say, told, word};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::promises::promises;
use crate::document::Scenario;
use crate::document::run_record::RunRecord;
use crate::registry;

use FaultType::{
    Clock, Crash, Delay, DiskLoss, Duplication, Halt, Loss, Pause, PowerLoss, Reordering, Restart, Timer,
    Wall,
};

/// A type of fault that a protocol may tolerate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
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
pub(crate) const USUAL: [FaultType; 9] =
    [Crash, Restart, Pause, Wall, Loss, Duplication, Delay, Reordering, Timer];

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
    pub(crate) fn among<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Self {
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
pub struct Tolerance {
    /// The faults despite which its safety properties and its consistency hold.
    pub safety: FaultTypes,
    /// The faults after which it makes progress again. A subset of `safety`.
    pub liveness: FaultTypes,
    /// The consistency of its clients' history, if it promises any.
    pub consistency: Option<Consistency>,
    /// Whether some servers may lie, in which case a smaller cluster tolerates fewer of them.
    pub is_byzantine: bool,
    /// Whether the scenario is about a cluster that an operator changes, so that a search gives orders too.
    pub expects_orders: bool,
    /// Whether its safety depends only on the order of events, so that a search may ignore their times.
    pub is_untimed: bool,
}

impl Tolerance {
    /// The claims of a record's protocol with its parameters, within the record's own system model.
    pub fn of(record: &RunRecord) -> Result<Self, UnknownName> {
        let mut claims = match registry::claims(&record.scenario.protocol) {
            Some(claims) => (claims.tolerance)(record)?,
            None => Self::promised(&record.scenario, None),
        };
        let model = record.system_model();
        claims.safety.retain(|fault| is_allowed(*fault, (model.timing, model.delivery, model.failures)));
        claims.liveness.retain(|fault| claims.safety.contains(fault));
        Ok(claims)
    }

    /// The faults that the system models of a scenario's promises allow.
    pub(crate) fn promised(scenario: &Scenario, consistency: Option<Consistency>) -> Self {
        let promises = promises(scenario);
        let despite = |is_safety: bool| {
            let mut faults: FaultTypes = inserted(USUAL.into_iter().chain([PowerLoss]));
            for (timing, delivery, failures) in
                promises.iter().filter(|promise| promise.is_safety == is_safety).map(|promise| promise.needs)
            {
                faults.retain(|fault| is_allowed(*fault, (Some(timing), Some(delivery), Some(failures))));
            }
            faults
        };
        let is_byzantine = promises.iter().any(|promise| promise.needs.2 == Failures::Byzantine);
        Self {
            safety: despite(true),
            liveness: despite(false),
            consistency,
            is_byzantine,
            expects_orders: false,
            is_untimed: false,
        }
    }

    /// Withdraws the claim to tolerate a type of fault, if `applies`.
    pub(crate) fn without(mut self, fault: FaultType, applies: bool) -> Self {
        self.safety.retain(|other| !applies || *other != fault);
        self
    }
}

/// The types with those that they need: only a server that has crashed can restart or stay down.
pub fn with_implied(mut faults: FaultTypes) -> FaultTypes {
    if faults.contains(&Restart) || faults.contains(&Halt) {
        faults.insert(Crash);
    }
    faults
}

/// Whether a record's own system model lets this type of fault happen.
pub fn can_happen(fault: FaultType, record: &RunRecord) -> bool {
    let model = record.system_model();
    match fault {
        PowerLoss | Delay => true,
        DiskLoss => model.failures != Some(Failures::CrashRecovery),
        _ => is_allowed(fault, (model.timing, model.delivery, model.failures)),
    }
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
