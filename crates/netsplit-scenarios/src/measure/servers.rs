//! The work of the servers that have a limited capacity, up to a moment or between two.

use netsplit_sim::describe::graph::MapRun;
use netsplit_sim::id::NodeId;
use netsplit_sim::load::Load;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

/// What one server has done in some time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Work {
    /// The share of its workers that were busy while it was up.
    pub(super) utilisation: f64,
    uptime: SimDuration,
    /// The messages that it has begun to handle, those of them that had to wait, and their total wait.
    pub(super) begun: u64,
    pub(super) delayed: u64,
    pub(super) waited: SimDuration,
    pub(super) dropped: u64,
}

impl Work {
    pub(super) fn new(load: &Load, uptime: SimDuration) -> Self {
        let &Load { begun, delayed, waited, dropped, .. } = load;
        Self { utilisation: f64::from(load.utilisation_ppm()) / 1e6, uptime, begun, delayed, waited, dropped }
    }

    /// `None` if the server has restarted meanwhile, and so counts from zero again.
    fn since(&self, earlier: &Self) -> Option<Self> {
        let uptime = SimDuration(self.uptime.0.checked_sub(earlier.uptime.0)?);
        let busy = |work: &Self| work.utilisation * work.uptime.0 as f64;
        Some(Self {
            utilisation: ((busy(self) - busy(earlier)) / uptime.0.max(1) as f64).clamp(0.0, 1.0),
            uptime,
            begun: self.begun.checked_sub(earlier.begun)?,
            delayed: self.delayed.checked_sub(earlier.delayed)?,
            waited: SimDuration(self.waited.0.checked_sub(earlier.waited.0)?),
            dropped: self.dropped.checked_sub(earlier.dropped)?,
        })
    }
}

/// The work of all servers in some time.
#[derive(Clone, Debug)]
pub struct ServerLoads {
    pub(super) span: SimDuration,
    pub(super) servers: Vec<(NodeId, Work)>,
}

impl ServerLoads {
    /// From the start of a run to its cursor.
    pub fn of(run: &dyn Run) -> Self {
        let usage = run.map().map(MapRun::usage).unwrap_or_default();
        let span = run.now().since(SimTime::ZERO);
        let work = |id: NodeId| match run.load(id) {
            Some(load) => Some(Work::new(&load, span)),
            None => {
                let usage = usage.get(usize::from(id.index()))?;
                Some(Work::new(&Load::of_usage(usage)?, SimDuration(usage.uptime)))
            }
        };
        Self { span, servers: run.topology().servers().filter_map(|id| Some((id, work(id)?))).collect() }
    }

    /// The part of it that came after an earlier cursor of the same run.
    pub(super) fn since(&self, earlier: &Self) -> Self {
        let since = |&(id, work): &(NodeId, Work)| {
            let before = earlier.servers.iter().find(|(other, _)| *other == id);
            (id, before.and_then(|(_, before)| work.since(before)).unwrap_or(work))
        };
        Self {
            span: SimDuration(self.span.0.saturating_sub(earlier.span.0)),
            servers: self.servers.iter().map(since).collect(),
        }
    }
}
