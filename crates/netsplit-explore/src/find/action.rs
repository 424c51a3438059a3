//! What a tactic can do, and to whom.

use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes};
use netsplit_sim::intervention::CrashKind;

/// What a tactic does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    Crash(CrashKind),
    /// Several servers crash together, as when a rack loses power.
    CrashMany(CrashKind),
    CrashWhileSending,
    /// A server restarts at once, so that it loses its memory but misses nothing.
    Bounce,
    Pause,
    Wall,
    /// A wall between one server and all the others, in both directions.
    Isolate,
    /// The latest wall falls just after it has stopped a message, so that the next retry is as far away as can be.
    Heal,
    Drop,
    Duplicate,
    SlowLinks,
    /// All links become slow and erratic, which widens every race.
    SlowNetwork,
    HoldBack,
    FireTimer,
    /// The timers of several servers expire together, so that they compete.
    FireTimers,
    SlowDisk,
    WrongClock,
    /// Not a fault: a client asks the target, at a moment that its workload would rarely choose.
    Request,
    /// Not a fault: an operator changes the cluster.
    Order,
    /// A wall goes up beside the leader while it carries out an order.
    InterruptedOrder,
    /// Not a fault: while two servers lead, a client writes at one and then reads at the other.
    CrossCheck,
    /// A new leader gets an order at once, and a wall lets few servers hear of it.
    OrderToNewLeader,
    /// A client gets no answers, so its retries meet whatever the cluster has become.
    LoseAnswers,
}

/// Each action with the type of fault that it needs. Those that find the most are listed twice.
const ACTIONS: [(Action, FaultType); 21] = [
    (Action::Bounce, FaultType::Restart),
    (Action::Bounce, FaultType::Restart),
    (Action::CrashWhileSending, FaultType::Crash),
    (Action::Crash(CrashKind::KeepWritten), FaultType::Crash),
    (Action::Crash(CrashKind::KeepWritten), FaultType::Crash),
    (Action::CrashMany(CrashKind::KeepWritten), FaultType::Crash),
    (Action::Crash(CrashKind::LoseUnsynced), FaultType::PowerLoss),
    (Action::CrashMany(CrashKind::LoseUnsynced), FaultType::PowerLoss),
    (Action::Crash(CrashKind::LoseDisk), FaultType::DiskLoss),
    (Action::Pause, FaultType::Pause),
    (Action::Wall, FaultType::Wall),
    (Action::Wall, FaultType::Wall),
    (Action::Drop, FaultType::Loss),
    (Action::Duplicate, FaultType::Duplication),
    (Action::SlowLinks, FaultType::Delay),
    (Action::HoldBack, FaultType::Reordering),
    (Action::HoldBack, FaultType::Reordering),
    (Action::FireTimer, FaultType::Timer),
    (Action::FireTimers, FaultType::Timer),
    (Action::SlowDisk, FaultType::PowerLoss),
    (Action::WrongClock, FaultType::Clock),
];

impl Action {
    /// The actions that these types of fault allow.
    pub(super) fn all(allowed: &FaultTypes, has_clients: bool) -> Vec<Self> {
        let faults =
            ACTIONS.into_iter().filter(|(_, fault)| allowed.contains(fault)).map(|(action, _)| action);
        faults.chain([Self::Request; 2].into_iter().filter(|_| has_clients)).collect()
    }
}

/// The server that a tactic acts on.
#[derive(Clone, Copy)]
pub(super) enum Target {
    /// The one that gave the cue.
    Actor,
    /// The one that the actor has just heard from or sent to.
    Peer,
    Leader,
    Any,
}
