//! Service times: a server with a capacity handles each incoming item when a worker finishes processing it.
//!
//! Most runs have no such server, so these functions are kept off the hot path.

use std::rc::Rc;

use crate::conditions::capacity::Capacity;
use crate::id::{NodeId, TimerName};
use crate::load::Load;
use crate::queue::{Class, Key, Queue};
use crate::run::Status;
use crate::time::SimTime;

use super::host::Waiting;
use super::kernel::{Kernel, Pending};
use super::workers::{JobState, Workers};

impl Kernel {
    /// See [`World::load`](super::World::load).
    pub(crate) fn load(&self, id: NodeId, now: SimTime) -> Option<Load> {
        let mut load = self.workers(id)?.load.clone();
        load.advance(now);
        Some(load)
    }

    pub(super) fn workers(&self, id: NodeId) -> Option<&Workers> {
        if id.is_client() { None } else { self.server_slot(id).workers.as_deref() }
    }

    /// Sets the capacity. Jobs that have already started keep their duration.
    #[cold]
    pub(super) fn set_capacity(&mut self, capacity: &Capacity) {
        let capacity = Rc::new(capacity.clone());
        for id in self.fixed.topology.servers().filter(|id| capacity.server.is_none_or(|one| one == *id)) {
            let slot = Rc::make_mut(&mut self.servers[usize::from(id.index())]);
            let workers = slot.workers.get_or_insert_with(|| Box::new(Workers::new(Rc::clone(&capacity))));
            workers.capacity = Rc::clone(&capacity);
            self.schedule_work(id);
        }
    }

    /// Submits an item to a server's workers. Returns whether there was room for it.
    #[cold]
    pub(super) fn admit(&mut self, id: NodeId, what: Waiting) -> bool {
        self.change_workers(id, |workers, _| workers.admit(what)) == Some(true)
    }

    /// Frees the worker of a finished job and returns the item to handle.
    #[cold]
    pub(super) fn finish_job(&mut self, id: NodeId, number: u32) -> Waiting {
        let done = self.change_workers(id, |workers, _| {
            let position = workers.jobs.iter().position(|job| job.number == number)?;
            Some(workers.jobs.remove(position).what)
        });
        done.flatten().expect("removing a job also removes its event")
    }

    /// Discards an expired but unhandled timer that was cancelled or reset.
    #[cold]
    pub(super) fn forget_timer(&mut self, id: NodeId, name: TimerName) {
        self.forget_work(id, &|what| matches!(what, Waiting::Timer(due, _) if *due == name));
    }

    /// Discards the queued items and jobs for which `goes` returns true.
    #[cold]
    pub(super) fn forget_work(&mut self, id: NodeId, goes: &dyn Fn(&Waiting) -> bool) {
        self.change_workers(id, |workers, events| {
            workers.queue.retain(|what| !goes(what));
            workers.load.waiting =
                workers.queue.iter().filter(|what| matches!(what, Waiting::Message(_))).count() as u32;
            for job in workers.jobs.extract_if(.., |job| goes(&job.what)) {
                if let JobState::Ends(_, event) = job.state {
                    events.take(event);
                }
            }
        });
    }

    fn change_workers<R>(
        &mut self,
        id: NodeId,
        change: impl FnOnce(&mut Workers, &mut Queue<Pending>) -> R,
    ) -> Option<R> {
        let workers = Rc::make_mut(&mut self.servers[usize::from(id.index())]).workers.as_deref_mut()?;
        workers.load.advance(self.now);
        let result = change(workers, &mut self.queue);
        self.schedule_work(id);
        Some(result)
    }

    /// Runs a server's jobs if it is up, and suspends them otherwise.
    #[cold]
    pub(super) fn schedule_work(&mut self, node: NodeId) {
        let slot = Rc::make_mut(&mut self.servers[usize::from(node.index())]);
        let Some(workers) = slot.workers.as_deref_mut() else { return };
        let (now, is_up) = (self.now, slot.host.status == Status::Up);
        slot.host.changed_at = self.step;
        workers.load.advance(now);
        if is_up {
            workers.begin_jobs(self.fixed.setup.seed, now);
        }
        for job in &mut workers.jobs {
            job.state = match job.state {
                JobState::Left(left) if is_up => {
                    let key =
                        Key::new(now + left, Class::Work, self.fixed.topology.position(node), 0, job.number);
                    JobState::Ends(now + left, self.queue.push(key, Pending::Done { node, job: job.number }))
                }
                JobState::Ends(at, event) if !is_up => {
                    self.queue.take(event);
                    JobState::Left(at.since(now))
                }
                state => state,
            };
        }
        workers.load.workers = workers.capacity.workers;
        workers.load.busy = if is_up { workers.jobs.len() as u32 } else { 0 };
    }
}
