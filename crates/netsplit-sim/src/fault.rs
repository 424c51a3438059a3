//! Faults with a duration: which intervention starts one, and which ends it.

use crate::id::{Link, NodeId, WallId};
use crate::intervention::Intervention;
use crate::network::LinkChange;
use crate::run::Run;
use crate::time::SimTime;

/// The kind of a fault, with its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind<'a> {
    /// A wall is up.
    Wall(WallId),
    /// A server is crashed.
    Crash(NodeId),
    /// A server is paused.
    Pause(NodeId),
    /// A clock drifts.
    Drift(NodeId),
    /// A server's disk has another latency.
    Disk(NodeId),
    /// One link is changed.
    Link(Link),
    /// A group of links is changed.
    Links(&'a LinkChange),
}

impl FaultKind<'_> {
    /// Whether requests are measured before, during and after it. A drift has no effect at the time when it starts.
    pub fn is_measured(self) -> bool {
        !matches!(self, Self::Drift(_))
    }
}

/// The entry of a run's fault schedule at which a fault starts or ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// Its position in [`Run::fault_schedule`].
    pub entry: usize,
    /// Its time.
    pub at: SimTime,
}

/// One fault of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault<'a> {
    /// What is wrong, and where.
    pub kind: FaultKind<'a>,
    /// Its start.
    pub start: Boundary,
    /// Its end, if it has one.
    pub end: Option<Boundary>,
}

/// The past and future faults of a run, in the order in which they start. Entries that had no effect are skipped.
pub fn scheduled(run: &dyn Run) -> Vec<Fault<'_>> {
    within(run, run.fault_schedule().len())
}

/// The same up to the cursor. A fault that still lasts there has no end.
pub fn so_far(run: &dyn Run) -> Vec<Fault<'_>> {
    within(run, run.applied())
}

/// The faults of the first entries of the schedule.
pub(crate) fn within(run: &dyn Run, entries: usize) -> Vec<Fault<'_>> {
    let mut faults: Vec<Fault<'_>> = Vec::new();
    let mut lasting: Vec<usize> = Vec::new();
    for (entry, scheduled) in run.fault_schedule().iter().enumerate().take(entries) {
        let was_refused = run.outcome(entry).is_some_and(|applied| applied.refused.is_some());
        let Some(mut change) = scheduled.what.fault_change().filter(|_| !was_refused) else { continue };
        change.starts = change.starts && !run.simulator().sets_original_values(&scheduled.what);
        let here = Boundary { entry, at: scheduled.at };
        lasting.retain(|index| {
            let fault = &mut faults[*index];
            fault.end = change.ends(fault.kind).then_some(here);
            fault.end.is_none()
        });
        if change.starts {
            lasting.push(faults.len());
            faults.push(Fault { kind: change.kind, start: here, end: None });
        }
    }
    faults
}

/// What an intervention does to one kind of fault.
#[derive(Clone, Copy)]
pub(crate) struct Change<'a> {
    pub(crate) kind: FaultKind<'a>,
    /// Otherwise it repairs.
    pub(crate) starts: bool,
}

impl Change<'_> {
    /// Whether it repairs or replaces this fault.
    fn ends(self, fault: FaultKind<'_>) -> bool {
        use FaultKind::{Crash, Link, Links, Pause};
        match (fault, self.kind) {
            (Pause(paused), Crash(crashed)) => self.starts && paused == crashed,
            (Link(link), Links(change)) => {
                change.restores() && change.kind().is_none() && change.covers(link)
            }
            // Changes to a group add up, so only a repair ends them.
            (Links(one), Links(other)) => !self.starts && overrides(other, one),
            (one, other) => one == other,
        }
    }
}

/// Whether `later` leaves nothing of `earlier`.
fn overrides(later: &LinkChange, earlier: &LinkChange) -> bool {
    if later.restores() {
        return later.group.is_none() || later.group == earlier.group;
    }
    // A change to one kind of message takes precedence over later values for all links.
    (later.group == earlier.group || later.group.is_none() && earlier.kind().is_none())
        && (later.delay.is_some() || earlier.delay.is_none())
        && (later.loss_ppm.is_some() || earlier.loss_ppm.is_none())
        && (later.bandwidth.is_some() || earlier.bandwidth.is_none())
}

impl Intervention {
    /// Whether it begins or ends a fault, unlike a request, an order or a condition.
    pub fn is_fault(&self) -> bool {
        !matches!(self, Self::Request { .. } | Self::Order(..) | Self::Set(_))
    }

    /// Whether it can interrupt the service if it is applied at this time. Settings at time zero describe the system.
    pub(crate) fn disturbs(&self, at: SimTime) -> bool {
        match self {
            Self::Request { .. } => false,
            Self::SetWall(..) | Self::Crash(..) | Self::Pause(_) | Self::Order(..) => true,
            _ => at > SimTime::ZERO,
        }
    }

    pub(crate) fn fault_change(&self) -> Option<Change<'_>> {
        let (kind, starts) = match self {
            Self::SetWall(id, _) => (FaultKind::Wall(*id), true),
            Self::RemoveWall(id) => (FaultKind::Wall(*id), false),
            Self::Crash(id, _) => (FaultKind::Crash(*id), true),
            Self::Restart(id) => (FaultKind::Crash(*id), false),
            Self::Pause(id) => (FaultKind::Pause(*id), true),
            Self::Resume(id) => (FaultKind::Pause(*id), false),
            Self::ClockDrift(id, ppm) => (FaultKind::Drift(*id), *ppm != 0),
            Self::SetDisk(id, delay) => (FaultKind::Disk(*id), delay.is_some()),
            Self::SetLink(link, _) => (FaultKind::Link(*link), true),
            Self::ResetLink(link) => (FaultKind::Link(*link), false),
            Self::ChangeLinks(change) => (FaultKind::Links(change), !change.restores()),
            Self::ClockOffset(..)
            | Self::Drop(_)
            | Self::Duplicate(_)
            | Self::DeliverNow(_)
            | Self::Retime(..)
            | Self::Tamper(..)
            | Self::FireTimer(..)
            | Self::Order(..)
            | Self::Request { .. }
            | Self::Set(_) => return None,
        };
        Some(Change { kind, starts })
    }

    /// Whether it is an operator's order.
    pub fn is_order(&self) -> bool {
        matches!(self, Self::Order(..))
    }

    /// Whether it starts a fault that lasts until another intervention ends it.
    pub fn starts_fault(&self) -> bool {
        self.fault_change().is_some_and(|change| change.starts)
    }

    /// Whether it repairs the fault that `start` starts and no other, so that the two can be removed together.
    pub fn undoes(&self, start: &Self) -> bool {
        let Some((end, start)) = self.fault_change().zip(start.fault_change()) else { return false };
        let has_same_target = match (start.kind, end.kind) {
            (FaultKind::Links(one), FaultKind::Links(other)) => one.group == other.group,
            (one, other) => one == other,
        };
        start.starts && !end.starts && has_same_target
    }
}
