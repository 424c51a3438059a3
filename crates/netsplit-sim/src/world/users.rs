//! Clients that stand for many users. Each request in flight has a user to itself: an instance of the protocol's
//! client with its own address. Only protocols see these addresses; links, events and the history name the client.

use std::rc::Rc;

use crate::encode::Encode;
use crate::event::{EventKind, StepReport};
use crate::footprint::Footprint;
use crate::history::Moment;
use crate::id::{NodeId, ProcessId};
use crate::limits;
use crate::queue::{Class, Key};
use crate::random::{Draw, Purpose, Stream};
use crate::setup::LoadLimit;
use crate::telemetry::Ending;
use crate::time::SimTime;

use super::kernel::{Kernel, Pending};
use super::requests::Request;

/// One retry, in the unit of [`Pool::retry_tokens`].
const RETRY: u64 = limits::PPM;
/// A retry budget starts with this many tokens and never saves more.
const MOST_TOKENS: u64 = 10 * RETRY;

/// The users of one client.
#[derive(Clone, Encode, Footprint)]
pub(super) struct Pool {
    /// The one that finished last is used first, since it knows best which server to ask.
    idle: Vec<NodeId>,
    busy: u32,
    /// The number of requests that have arrived.
    arrivals: u32,
    retry_tokens: u64,
}

impl Pool {
    pub(super) fn boxed() -> Box<Self> {
        Box::new(Self { idle: Vec::new(), busy: 0, arrivals: 0, retry_tokens: MOST_TOKENS })
    }
}

impl Kernel {
    /// The number of requests that a client's users have in flight; `None` if it has no load.
    pub(crate) fn busy_users(&self, client: NodeId) -> Option<u32> {
        self.fixed.extension.users(client)?;
        Some(self.client_slot(client).pool.as_ref()?.busy)
    }

    /// The number of users so far.
    pub(super) fn user_count(&self) -> usize {
        self.clients.len().saturating_sub(usize::from(self.fixed.topology.clients))
    }

    pub(crate) fn clients_of_users(&self) -> Vec<NodeId> {
        (0..self.user_count()).map(|number| self.place(NodeId::user(number))).collect()
    }

    /// A user's client; any other participant stands for itself.
    pub(super) fn place(&self, id: NodeId) -> NodeId {
        if id.is_user() { self.client_slot(id).place } else { id }
    }

    /// The key of an event that a participant has scheduled for itself.
    pub(super) fn own_key(&self, id: NodeId, at: SimTime, class: Class, index: u32) -> Key {
        let user = id.user_number().map_or(0, |number| number + 1);
        Key::new(at, class, self.fixed.topology.position(self.place(id)), user, index)
    }

    /// Starts the load of a client, if it has one.
    pub(super) fn start_load(&mut self, client: NodeId) {
        if self.fixed.extension.users(client).is_some() {
            self.client_slot_mut(client).pool = Some(Pool::boxed());
            self.schedule_user(client, 0);
        }
    }

    fn schedule_user(&mut self, client: NodeId, index: u32) {
        let (setup, users) = (&self.fixed.setup, self.fixed.extension.users(client));
        let mut draw = Draw::keyed(setup.seed, Stream::Node(client), Purpose::Arrival, u64::from(index));
        if let Some(at) = users.and_then(|users| users.next_arrival(self.now, setup.until, &mut draw)) {
            // The copy number tells this event from a request of the client itself.
            let key = self.own_key(client, at, Class::Workload, index).with_copy(1);
            self.queue.push(key, Pending::User { client });
        }
    }

    /// Starts the next request of a client's load, and schedules the one after it.
    pub(super) fn user_arrives(&mut self, client: NodeId, report: &mut StepReport) -> EventKind {
        let fixed = Rc::clone(&self.fixed);
        let users = fixed.extension.users(client).expect("only a load schedules users");
        let pool = self.pool_mut(client);
        let index = pool.arrivals;
        pool.arrivals += 1;
        pool.retry_tokens = MOST_TOKENS.min(pool.retry_tokens + users.retry_budget_ppm.map_or(0, u64::from));
        let operation = users.mix().operation(fixed.setup.seed, client, fixed.topology.clients, index);
        let via = fixed.setup.clients[usize::from(client.index())].roaming.then(|| self.route(client, index));
        let user = self.take_user(client, report);
        let request = Request::first(operation, via, false, self.now);
        match user {
            Some(user) => {
                self.request(user, request, report);
            }
            None => {
                let (group, step, now) = (self.group(client, &request), self.step, self.now);
                self.telemetry_mut().arrive(group, Moment { step, time: now });
                self.telemetry_mut().end(group, now, now, Ending::Shed);
            }
        }
        let is_reached = |limit| match limit {
            LoadLimit::Attempts(most) => self.rows >= most,
            LoadLimit::Processes(most) => self.processes >= most,
        };
        if fixed.load_limit.is_some_and(is_reached) {
            let now = self.now;
            self.telemetry_mut().stop_load(now);
        } else {
            self.schedule_user(client, index + 1);
        }
        EventKind::Request { client, operation, waits: user.is_none() }
    }

    /// An idle user or a new one; `None` if the run has as many as it may.
    pub(super) fn take_user(&mut self, client: NodeId, report: &mut StepReport) -> Option<NodeId> {
        let user = self.pool_mut(client).idle.pop().or_else(|| {
            let user = (self.user_count() < limits::USERS).then(|| NodeId::user(self.user_count()))?;
            self.processes += 1;
            self.boot_client(user, client, ProcessId(self.processes - 1), report);
            Some(user)
        })?;
        self.pool_mut(client).busy += 1;
        Some(user)
    }

    pub(super) fn release_user(&mut self, user: NodeId) {
        let pool = self.pool_mut(self.place(user));
        pool.busy -= 1;
        pool.idle.push(user);
    }

    /// Pays for a user's retry. Returns whether the budget allows it.
    pub(super) fn spend_retry(&mut self, user: NodeId) -> bool {
        let client = self.place(user);
        if self.fixed.extension.users(client).is_none_or(|users| users.retry_budget_ppm.is_none()) {
            return true;
        }
        let pool = self.pool_mut(client);
        let left = pool.retry_tokens.checked_sub(RETRY);
        pool.retry_tokens = left.unwrap_or(pool.retry_tokens);
        left.is_some()
    }

    fn pool_mut(&mut self, client: NodeId) -> &mut Pool {
        let step = self.step;
        let slot = self.client_slot_mut(client);
        slot.host.changed_at = step;
        slot.pool.as_mut().expect("a client with users has a pool")
    }
}
