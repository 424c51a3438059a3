//! A primary handles one job at a time. A write completes once every backup has stored it.

use std::mem;
use std::rc::Rc;

use netsplit_sim::describe::value_arg;
use netsplit_sim::history::{Function, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::role::{Job, Primary, ReplicaRole, Running};
use crate::quorum::ServerSet;
use crate::register::about::timer;
use crate::register::disk::Write;
use crate::register::message::{Answer, Message, Refusal, Request, Transfer, VersionInfo};
use crate::register::rules;
use crate::register::server::{Context, Server};
use crate::register::state::{Kind, Numbered, Reading, State};
use crate::register::types::{OpId, Place, View};

impl Server {
    /// The primary accepts the request; any other server forwards it to the primary.
    pub(in crate::register) fn on_request_in_role(&mut self, request: Request, ctx: &mut Context<'_>) {
        if matches!(self.replica_role, Some(ReplicaRole::Primary(_))) {
            return self.enqueue(request, ctx);
        }
        let primary = ctx.disk().view.primary(ctx.topology.servers);
        ctx.note(Note::new(rules::FORWARD, [node(ctx.me), node(request.id.client), node(primary)]));
        if primary != ctx.me {
            ctx.send(primary, Message::Forward(request));
        }
    }

    /// A forwarded request is never forwarded again, so it cannot loop.
    pub(in crate::register) fn on_forward(&mut self, from: NodeId, request: Request, ctx: &mut Context<'_>) {
        match self.replica_role {
            Some(ReplicaRole::Primary(_)) => self.enqueue(request, ctx),
            _ => {
                let client = node(request.id.client);
                ctx.note(Note::new(rules::NOT_PRIMARY, [node(ctx.me), node(from), client]));
            }
        }
    }

    fn enqueue(&mut self, request: Request, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(primary)) = &mut self.replica_role else { return };
        let client = node(request.id.client);
        if ctx.disk().has_taken(request.id) || primary.has(request.id) {
            return ctx.note(Note::new(rules::KNOWN_REQUEST, [node(ctx.me), client]));
        }
        if primary.running.is_some() {
            ctx.note(Note::new(rules::QUEUE, [node(ctx.me), client, primary.unanswered()]));
        }
        primary.queue.push_back(Job::Serve(request));
        self.work(ctx);
    }

    /// Starts queued jobs until one has to wait.
    pub(in crate::register) fn work(&mut self, ctx: &mut Context<'_>) {
        while let Some(ReplicaRole::Primary(primary)) = &mut self.replica_role
            && primary.running.is_none()
        {
            match primary.queue.pop_front() {
                None => return,
                Some(Job::Serve(request)) => primary.serve(request, ctx),
                Some(Job::Join(joins)) => primary.bring(joins, ctx),
            }
            primary.ask(ctx);
            self.go_on_if_stored(ctx);
        }
    }

    pub(in crate::register) fn on_backup_stored(&mut self, from: NodeId, id: OpId, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(Primary { running: Some(running), .. })) = &mut self.replica_role
        else {
            return;
        };
        if matches!(&running.job, Job::Serve(request) if request.id == id) {
            running.stored.insert(from);
            let (stored, awaits) = (running.stored.count(), running.awaits.count());
            let values = [node(ctx.me), node(from), stored.into(), awaits.into()];
            ctx.note(Note::new(rules::STORED_BY, values));
            self.go_on_if_stored(ctx);
            self.work(ctx);
        }
    }

    pub(in crate::register) fn on_transfer_reply(&mut self, from: NodeId, view: View, ctx: &mut Context<'_>) {
        let is_current = view == ctx.disk().view;
        let Some(ReplicaRole::Primary(Primary { running: Some(running), .. })) = &mut self.replica_role
        else {
            return;
        };
        if is_current && matches!(&running.job, Job::Join(joins) if joins.contains(from)) {
            running.stored.insert(from);
            self.go_on_if_stored(ctx);
            self.work(ctx);
        }
    }

    /// The primary's own disk counts like a backup's.
    pub(in crate::register) fn count_own_disk_as_primary(&mut self, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(Primary { running: Some(running), .. })) = &mut self.replica_role
        else {
            return;
        };
        if let (Job::Serve(request), Some(state)) = (&running.job, &running.state)
            && ctx.durable().state(request.operation.key, Kind::Numbered).covers(state)
        {
            running.stored.insert(ctx.me);
            self.go_on_if_stored(ctx);
            self.work(ctx);
        }
    }

    /// Ends the job if no acknowledgement is missing. All servers are then reachable, so the next job updates
    /// those known to have missed writes.
    fn go_on_if_stored(&mut self, ctx: &mut Context<'_>) {
        if let Some(ReplicaRole::Primary(primary)) = &mut self.replica_role
            && primary.running.as_ref().is_some_and(|running| running.missing().is_empty())
        {
            primary.end(ctx);
            let behind: ServerSet = mem::take(&mut self.behind).into_keys().collect();
            if !behind.is_empty() {
                primary.queue.push_front(Job::Join(behind));
            }
        }
    }

    /// On a timeout, resends to the backups until no attempts remain. Then, with failover, the silent backups
    /// are presumed dead; without failover, the primary cannot proceed.
    pub(in crate::register) fn on_backups_silent(&mut self, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(primary)) = &mut self.replica_role else { return };
        let Some(running) = &mut primary.running else { return };
        running.attempts = running.attempts.saturating_sub(1);
        // The primary's own disk may be slow, but is never presumed dead.
        let dead = running.missing().without(just(ctx.me));
        if running.attempts > 0 || dead.count() == 0 {
            return primary.ask(ctx);
        }
        if ctx.config.failover {
            primary.drop_dead(dead, ctx);
            self.go_on_if_stored(ctx);
        } else {
            self.behind.extend(dead.iter().map(|backup| (backup, Place::default())));
            primary.block(ctx);
        }
        self.work(ctx);
    }
}

impl Primary {
    /// Whether this request is queued or in progress.
    fn has(&self, id: OpId) -> bool {
        let running = self.running.iter().map(|running| &running.job);
        self.queue.iter().chain(running).any(|job| matches!(job, Job::Serve(request) if request.id == id))
    }

    /// Serves a read immediately, since no other server decides. A write is numbered and stored.
    fn serve(&mut self, request: Request, ctx: &mut Context<'_>) {
        let operation = request.operation;
        let (me, client, key) = (node(ctx.me), node(request.id.client), u64::from(operation.key));
        let current = value_of(&ctx.disk().state(operation.key, Kind::Numbered));
        match operation.function {
            Function::Read => {
                ctx.note(Note::new(rules::PRIMARY_READ, [me, client, key, value_arg(current)]));
                Server::reply(request.id, Answer::Done(current), VersionInfo::Nothing, ctx);
            }
            Function::Cas if current != operation.expected => {
                ctx.note(Note::new(rules::PRIMARY_REFUSES, [me, client, key, value_arg(current)]));
                // A duplicate may arrive when the key holds the expected value, and must not take effect then.
                ctx.persist(Write::Take(request.id));
                let answer = Answer::Refused(Refusal::NotExpected);
                Server::reply(request.id, answer, VersionInfo::Nothing, ctx);
            }
            _ => self.write(request, ctx),
        }
    }

    fn write(&mut self, request: Request, ctx: &mut Context<'_>) {
        self.number += 1;
        let (id, value) = (request.id, request.operation.value);
        let values = [node(ctx.me), node(id.client), value_arg(value), self.number];
        ctx.note(Note::new(rules::PRIMARY_WRITE, values));
        let state = State::Numbered(Numbered { view: ctx.disk().view, number: self.number, value });
        ctx.persist(Write::Take(id));
        let own = ctx.disk().state(request.operation.key, Kind::Numbered);
        Server::replace(request.operation.key, &own, state.clone(), ctx);
        self.run(Job::Serve(request), self.members, Some(state), ctx);
    }

    /// Brings servers up to date with the primary's full state.
    fn bring(&mut self, joins: ServerSet, ctx: &mut Context<'_>) {
        let (keys, view) = (ctx.disk().store.len() as u64, u64::from(ctx.disk().view.0));
        for server in joins.iter() {
            ctx.note(Note::new(rules::TRANSFER, [node(ctx.me), node(server), keys, view]));
        }
        self.run(Job::Join(joins), joins, None, ctx);
    }

    fn run(&mut self, job: Job, awaits: ServerSet, state: Option<State>, ctx: &mut Context<'_>) {
        let (stored, attempts) = (ServerSet::default(), ctx.config.attempts);
        self.running = Some(Box::new(Running { job, awaits, stored, attempts, state }));
    }

    /// Sends the request to all servers that have not acknowledged it, and sets the retry timer.
    fn ask(&self, ctx: &mut Context<'_>) {
        let Some(running) = &self.running else { return };
        let view = ctx.disk().view;
        let transfer = |ctx: &Context<'_>| {
            let (store, taken) = ((*ctx.disk().store).clone(), ctx.disk().taken.clone());
            Message::Transfer(view, Rc::new(Transfer { store, taken }))
        };
        let message = match (&running.job, &running.state) {
            (Job::Serve(request), Some(state)) => {
                Message::Store(request.id, request.operation.key, state.clone())
            }
            _ => transfer(ctx),
        };
        for server in running.missing().without(just(ctx.me)).iter() {
            ctx.send_after_sync(server, message.clone());
        }
        ctx.set_timer(timer::RETRY, ctx.config.retry_interval);
    }

    /// Completes a job: responds to the client, or makes the servers that adopted the store members.
    fn end(&mut self, ctx: &mut Context<'_>) {
        let Some(running) = self.running.take() else { return };
        ctx.cancel_timer(timer::RETRY);
        match running.job {
            Job::Join(joins) => {
                let back = joins.intersection(running.stored);
                for server in back.iter() {
                    ctx.note(Note::new(rules::BACKUP_BACK, [node(ctx.me), node(server)]));
                }
                self.members = self.members.without(joins).union(back);
            }
            Job::Serve(request) => {
                let (stored, servers) = (running.stored.count(), u32::from(ctx.topology.servers));
                let client = node(request.id.client);
                let values = [node(ctx.me), stored.into(), servers.into(), client];
                ctx.note(Note::new(rules::ALL_STORED, values));
                Server::reply(request.id, Answer::Done(request.operation.value), VersionInfo::Nothing, ctx);
            }
        }
    }

    /// Presumes these servers dead and proceeds without them. On a partitioned network this causes split brain.
    fn drop_dead(&mut self, dead: ServerSet, ctx: &mut Context<'_>) {
        for server in dead.iter() {
            ctx.note(Note::new(rules::DROP_BACKUP, [node(ctx.me), node(server)]));
        }
        self.members = self.members.without(dead);
        if let Some(running) = &mut self.running {
            running.awaits = running.awaits.without(dead);
        }
        ctx.set_timer(timer::RETRY, ctx.config.retry_interval);
    }

    /// Abandons the job, which needs the backups. It is unknown whether they have stored the write.
    fn block(&mut self, ctx: &mut Context<'_>) {
        let Some(running) = self.running.take() else { return };
        ctx.cancel_timer(timer::RETRY);
        if let Job::Serve(request) = &running.job {
            let missing = running.missing().without(just(ctx.me)).count();
            let client = node(request.id.client);
            ctx.note(Note::new(rules::BLOCKED, [node(ctx.me), missing.into(), client]));
            Server::reply(request.id, Answer::Unknown, VersionInfo::Nothing, ctx);
        }
    }
}

fn value_of(state: &State) -> Value {
    match state.reading() {
        Reading::One(value) => value,
        Reading::Many(_) => Value::Absent,
    }
}

fn just(server: NodeId) -> ServerSet {
    let mut set = ServerSet::default();
    set.insert(server);
    set
}
