//! The roles of primary and backup, and failover between them, in a system that assumes there are no
//! partitions (Alsberg and Day, *A Principle for Resilient Sharing of Distributed Resources*, 1976).

use std::collections::VecDeque;

use netsplit_sim::collections::inserted;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::catching_up::last_write;
use crate::quorum::ServerSet;
use crate::register::about::timer;
use crate::register::disk::Write;
use crate::register::message::{Message, Request};
use crate::register::rules;
use crate::register::server::{Context, Server};
use crate::register::state::State;
use crate::register::types::{Place, View};

/// A server's role.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum ReplicaRole {
    /// Stores the primary's writes, and takes over if it is up to date and the primary is silent.
    Backup {
        /// Whether this backup has every acknowledged write: it has run from the start or adopted a primary's
        /// full state, and has been a member ever since.
        up_to_date: bool,
    },
    /// Decides alone.
    Primary(Primary),
}

/// A primary's in-memory state.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Primary {
    /// The servers that the primary waits for on every write, including itself.
    pub members: ServerSet,
    /// Pending jobs, which run one at a time.
    pub queue: VecDeque<Job>,
    /// The job in progress.
    pub running: Option<Box<Running>>,
    /// Number of writes numbered in this view.
    pub number: u64,
}

/// A unit of work for a primary.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Job {
    /// A client's request.
    Serve(Request),
    /// Brings these servers up to date, and waits for them from then on.
    Join(ServerSet),
}

/// A job in progress.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Running {
    /// The job.
    pub job: Job,
    /// The servers that must store the data.
    pub awaits: ServerSet,
    /// The servers that have stored it durably.
    pub stored: ServerSet,
    /// Number of attempts remaining.
    pub attempts: u32,
    /// For a write, the state to store.
    pub state: Option<State>,
}

impl Running {
    /// The servers that have not acknowledged yet.
    pub fn missing(&self) -> ServerSet {
        self.awaits.without(self.stored)
    }
}

impl Server {
    /// The first server is the initial primary. With failover, a restarted server waits to learn the current
    /// state; without failover, the primary never changes.
    pub(in crate::register) fn start_in_role(&mut self, ctx: &mut Context<'_>) {
        let (view, has_run) = (ctx.disk().view, ctx.disk().started);
        let comes_back = ctx.config.failover && has_run;
        if !has_run {
            ctx.persist(Write::Start);
        }
        if view.primary(ctx.topology.servers) == ctx.me && !comes_back {
            let members = ServerSet::first(ctx.topology.servers);
            let number = highest_number(view, ctx);
            self.replica_role = Some(ReplicaRole::Primary(Primary { members, number, ..Primary::default() }));
            if has_run {
                // The primary's last write may not have been sent.
                self.behind = inserted(ctx.peers().map(|backup| (backup, Place::default())));
            }
            self.send_heartbeats(ctx);
        } else {
            self.replica_role = Some(ReplicaRole::Backup { up_to_date: !comes_back });
            self.wait_for_primary(ctx);
            if comes_back {
                self.tell_behind(ctx);
            }
        }
    }

    /// Starts waiting for a message from the primary. The later this server is in the succession, the longer it waits.
    pub(in crate::register) fn wait_for_primary(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.failover {
            ctx.set_timer(timer::FAILOVER, patience(ctx));
        }
    }

    /// The primary sends heartbeats to all other servers. They are needed only if a backup may replace it.
    pub(in crate::register) fn send_heartbeats(&mut self, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(primary)) = &self.replica_role else { return };
        if !ctx.config.failover {
            return;
        }
        let view = ctx.disk().view;
        ctx.note(Note::new(rules::HEARTBEAT, [node(ctx.me), view.0.into()]));
        for peer in ctx.peers() {
            ctx.send_after_sync(peer, Message::Heartbeat(view, primary.members));
        }
        ctx.set_timer(timer::HEARTBEAT, ctx.config.heartbeat_interval);
    }

    pub(in crate::register) fn on_heartbeat(
        &mut self,
        from: NodeId,
        view: View,
        members: ServerSet,
        ctx: &mut Context<'_>,
    ) {
        if !self.accepts_view(from, view, ctx) {
            return;
        }
        ctx.note(Note::new(rules::HEAR_PRIMARY, [node(ctx.me), node(from), view.0.into()]));
        self.behind.clear();
        if let Some(ReplicaRole::Backup { up_to_date }) = &mut self.replica_role {
            let is_member = members.contains(ctx.me);
            *up_to_date &= is_member;
            // The primary knows which servers are not members, but must be told if a member was down in the meantime.
            let reply = if is_member && !*up_to_date {
                Message::Behind(view, last_write(ctx))
            } else {
                Message::HeartbeatReply(view)
            };
            self.wait_for_primary(ctx);
            ctx.send_after_sync(from, reply);
        }
    }

    /// A reply from a dropped backup shows that it is alive and must be brought up to date. A reply with a
    /// later view shows that this primary was replaced.
    pub(in crate::register) fn on_heartbeat_reply(
        &mut self,
        from: NodeId,
        view: View,
        ctx: &mut Context<'_>,
    ) {
        if view > ctx.disk().view {
            return self.enter_view(view, from, ctx);
        }
        let is_current = view == ctx.disk().view;
        let Some(ReplicaRole::Primary(primary)) = &self.replica_role else { return };
        if is_current && !primary.members.contains(from) {
            self.bring_up_to_date(from, ctx);
        }
    }

    /// On the primary, queues a job that transfers its full state to a backup.
    pub(in crate::register) fn bring_up_to_date(&mut self, backup: NodeId, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Primary(primary)) = &mut self.replica_role else { return };
        if !primary.is_bringing(backup) {
            primary.queue.push_back(Job::Join([backup].into_iter().collect()));
            self.work(ctx);
        }
    }

    /// Whether to accept a primary's message. A message of an earlier view is rejected and its sender is
    /// notified; a message of a later view makes this server a backup in that view.
    pub(in crate::register) fn accepts_view(
        &mut self,
        from: NodeId,
        view: View,
        ctx: &mut Context<'_>,
    ) -> bool {
        let own = ctx.disk().view;
        if view < own {
            let values = [node(ctx.me), node(from), view.0.into(), own.0.into()];
            ctx.note(Note::new(rules::REFUSE_OLD_VIEW, values));
            ctx.send_after_sync(from, Message::HeartbeatReply(own));
            return false;
        }
        if view > own {
            self.enter_view(view, from, ctx);
        }
        true
    }

    /// Any role → backup in a later view. A backup that was up to date remains so, because the new primary
    /// acknowledges nothing until it has updated or dropped all other servers. A former primary may have
    /// writes that no other server has, and its pending client requests get no response.
    pub(in crate::register) fn enter_view(&mut self, view: View, from: NodeId, ctx: &mut Context<'_>) {
        ctx.persist(Write::Enter(view));
        let up_to_date = matches!(self.replica_role, Some(ReplicaRole::Backup { up_to_date: true }));
        let old = self.replica_role.replace(ReplicaRole::Backup { up_to_date });
        if let Some(ReplicaRole::Primary(primary)) = old {
            let unanswered = primary.unanswered();
            ctx.note(Note::new(rules::STEP_DOWN, [node(ctx.me), view.0.into(), unanswered]));
            ctx.cancel_timer(timer::HEARTBEAT);
            ctx.cancel_timer(timer::RETRY);
        } else {
            ctx.note(Note::new(rules::ENTER_VIEW, [node(ctx.me), node(from), view.0.into()]));
        }
        self.wait_for_primary(ctx);
    }

    /// Backup → primary: a silent primary is presumed dead. The new primary first brings all other servers up to date.
    pub(in crate::register) fn on_primary_silent(&mut self, ctx: &mut Context<'_>) {
        let Some(ReplicaRole::Backup { up_to_date }) = self.replica_role else { return };
        if !up_to_date && !self.has_most_of_all(ctx) {
            self.tell_behind(ctx);
            return self.wait_for_primary(ctx);
        }
        let (servers, old) = (ctx.topology.servers, ctx.disk().view);
        let view = old.next_of(ctx.me, servers);
        let values = [node(ctx.me), node(old.primary(servers)), patience(ctx).0, view.0.into()];
        ctx.note(Note::new(rules::TAKE_OVER_OFFICE, values));
        ctx.persist(Write::Enter(view));
        let members = ServerSet::first(servers);
        let others = members.without([ctx.me].into_iter().collect());
        let queue = VecDeque::from([Job::Join(others)]);
        self.behind.clear();
        self.replica_role = Some(ReplicaRole::Primary(Primary { members, queue, ..Primary::default() }));
        self.send_heartbeats(ctx);
        self.work(ctx);
    }
}

/// How long this server waits for a message from the primary before it takes over.
fn patience(ctx: &Context<'_>) -> SimDuration {
    let steps = ctx.disk().view.steps_to(ctx.me, ctx.topology.servers);
    SimDuration(ctx.config.failover_timeout.0 * u64::from(steps))
}

/// The number of writes numbered in this view. A restarted primary continues from there.
fn highest_number(view: View, ctx: &Context<'_>) -> u64 {
    let last = last_write(ctx);
    if last.view == view { last.number } else { 0 }
}

impl Primary {
    /// Whether a job to bring this server up to date is queued or in progress.
    fn is_bringing(&self, server: NodeId) -> bool {
        let running = self.running.iter().map(|running| &running.job);
        self.queue.iter().chain(running).any(|job| match job {
            Job::Join(joins) => joins.contains(server),
            Job::Serve(_) => false,
        })
    }

    /// The number of requests that are queued or in progress.
    pub fn unanswered(&self) -> u64 {
        let running = self.running.iter().map(|running| &running.job);
        self.queue.iter().chain(running).filter(|job| matches!(job, Job::Serve(_))).count() as u64
    }
}
