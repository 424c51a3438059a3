//! Carries out a run's [`Pacing`].

use crate::event::StepReport;
use crate::extension::Pacing;
use crate::history::Operation;
use crate::id::NodeId;
use crate::time::SimTime;
use crate::workload::{Update, Workload};

use super::kernel::{Kernel, Pending};
use super::requests::Request;
use super::users::Pool;

/// Until when paced workloads hold back. The fault schedule determines both times, so digests leave them out.
#[derive(Clone, Copy, Default)]
pub(super) struct Holds {
    pub(super) requests: SimTime,
    writes: SimTime,
}

impl Kernel {
    pub(super) fn pacing_of(&self, client: NodeId) -> Option<Pacing> {
        let workload = || &self.fixed.setup.clients[usize::from(client.index())].workload;
        self.fixed
            .extension
            .pacing
            .filter(|_| matches!(workload(), Workload::Closed { mix, .. } if mix.update == Update::Write))
    }

    pub(crate) fn workloads_resume_at(&self) -> SimTime {
        self.holds.requests
    }

    /// Pauses the workloads for a request of the fault schedule, and returns who can send it at once: the client, or
    /// a user beside it. To make a busy client give up instead would count as a timeout.
    pub(super) fn make_way(&mut self, client: NodeId, report: &mut StepReport) -> NodeId {
        let Some(pacing) = self.fixed.extension.pacing else { return client };
        self.resume_workloads_at(self.now + pacing.pause_after_request);
        if self.client_slot(client).current.is_none() {
            return client;
        }
        self.client_slot_mut(client).pool.get_or_insert_with(Pool::boxed);
        self.take_user(client, report).unwrap_or(client)
    }

    /// A new wall shows nothing without requests.
    pub(super) fn pace_after_wall(&mut self) {
        self.holds.writes = SimTime::ZERO;
        if self.holds.requests > self.now {
            self.resume_workloads_at(self.now);
        }
    }

    pub(super) fn pace_after_heal(&mut self) {
        if let Some(pacing) = self.fixed.extension.pacing.filter(|_| self.links.walls().is_empty()) {
            self.holds.writes = self.now + pacing.read_after_heal;
        }
    }

    /// A request that is due, as a read while writes are held back.
    pub(super) fn paced(&self, client: NodeId, mut request: Request) -> Request {
        if self.now < self.holds.writes && self.is_next_of_paced(client, &request) {
            request.operation = Operation::read(request.operation.key);
        }
        request
    }

    fn is_next_of_paced(&self, client: NodeId, request: &Request) -> bool {
        request.is_next_of_workload() && self.pacing_of(client).is_some()
    }

    fn resume_workloads_at(&mut self, at: SimTime) {
        self.holds.requests = at;
        let next = Vec::from_iter(self.queue.iter().filter_map(|(slot, pending)| match pending {
            Pending::Request { client, request } if self.is_next_of_paced(*client, request) => {
                Some((slot, *client, *request))
            }
            _ => None,
        }));
        for (slot, client, request) in next {
            self.queue.take(slot);
            self.schedule_request(client, at, Request::first(request.operation, request.via, true, at));
        }
    }
}
