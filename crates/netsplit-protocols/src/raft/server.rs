//! A server: its volatile state, its roles, and the rules for all of them.

use std::collections::BTreeMap;
use std::mem;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::context::ServerContext;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::Raft;
use super::about::timer;
use super::choices::ReadMode;
use super::contact::Contact;

use super::disk::{Disk, Write};
use super::election::first_leader;
use super::empty_disk::lost_members;
use super::forwarding::Forwarding;
use super::install_snapshot::Download;
use super::leadership::{Leadership, PendingRead};
use super::members::Quorum;
use super::membership::{Seat, members};
use super::message::Message;
use super::orders::AT_ONCE;
use super::quorum::ServerSet;
use super::rules;
use super::state_machine::StateMachine;
use super::types::{LogIndex, Term};

pub(super) type Context<'a> = ServerContext<'a, Raft>;

/// Purposes of random draws.
const ELECTION_TIMEOUT_DRAW: u8 = 0;
const TICK_DRAW: u8 = 1;

/// Volatile state on all servers (Figure 2), which is lost in a crash.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Server {
    /// Index of the highest entry known to be committed; increases monotonically until a crash.
    pub(super) commit_index: LogIndex,
    /// The replicated state machine with `last_applied`, which never exceeds `commit_index`.
    pub(super) state_machine: StateMachine,
    /// Follower, candidate or leader (Figure 4).
    pub(super) role: Role,
    /// The leader of the current term, once heard from. Clients are redirected to it.
    pub(super) leader: Option<NodeId>,
    /// When a leader was last heard from, or when this server started waiting for one. Used only in notes.
    #[encode(skip)]
    pub(super) heard_at: LocalTime,
    /// The most recently drawn election timeout.
    pub(super) election_timeout: SimDuration,
    /// Whether a leader was heard from within the minimum election timeout. Maintained only if a parameter requires it.
    pub(super) leader_is_near: bool,
    /// The servers heard from recently.
    pub(super) contact: Contact,
    /// Its place in its latest configuration, which follows from the log and the commit index.
    #[encode(skip)]
    pub(super) seat: Seat,
    /// The part of a leader's snapshot that has arrived.
    #[encode(unless_default)]
    pub(super) download: Download,
    /// For each client, a read to answer once this index is applied.
    #[encode(unless_default)]
    pub(super) follower_reads: BTreeMap<NodeId, (LogIndex, PendingRead)>,
    #[encode(unless_default)]
    pub(super) forwarding: Forwarding,
    /// The offset of its ticks in nanoseconds, if it counts time in ticks.
    #[encode(unless_default)]
    tick_phase: Option<u64>,
}

/// A server's role in its current term.
#[derive(Clone, Debug, Footprint, Encode)]
pub enum Role {
    /// Responds to candidates and leaders.
    Follower,
    /// Asks whether it could win the next term. Holds the servers that agreed.
    PreCandidate(ServerSet),
    /// Runs for election. Holds the servers that granted their vote.
    Candidate(ServerSet),
    /// Replicates its log to all other servers.
    Leader(Leadership),
}

// `heard_at` does not affect behavior, and setting a clock must not change any digest.

impl Server {
    /// Starts from the disk. Whatever a snapshot covers is committed (§7).
    pub(super) fn new(ctx: &mut Context<'_>) -> Self {
        let (current_term, log) = (ctx.disk().current_term, &ctx.disk().log);
        ctx.note(Note::new(rules::START, [node(ctx.me), current_term.0, log.last_index().0]));
        let mut server = Self {
            commit_index: ctx.disk().log.snapshot_index(),
            state_machine: ctx
                .disk()
                .log
                .snapshot()
                .map(|snapshot| snapshot.state.clone())
                .unwrap_or_default(),
            role: Role::Follower,
            leader: None,
            heard_at: ctx.now(),
            election_timeout: SimDuration::ZERO,
            leader_is_near: false,
            contact: Contact::with_all(ctx.config.servers),
            seat: Seat::Voter,
            download: Download::default(),
            follower_reads: BTreeMap::new(),
            forwarding: Forwarding::default(),
            tick_phase: tick_phase(ctx),
        };
        server.start(ctx);
        server
    }

    /// Whether this server is the leader of its term.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The leader of the current term, once heard from.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// §5.2: when servers start up, they begin as followers.
    fn start(&mut self, ctx: &mut Context<'_>) {
        if ctx.config.flaws.vote_not_persisted && ctx.disk().voted_for.is_some() {
            ctx.note(Note::new(rules::FORGET_VOTE, [node(ctx.me), ctx.disk().current_term.0]));
            ctx.persist(Write::Vote(None));
        }
        let votes_at_once = ctx.config.vote_at_start && ctx.config.read_mode != ReadMode::Lease;
        if ctx.config.disregards_request_vote() && !votes_at_once && first_leader(ctx).is_none() {
            // The server may have heard from a leader just before the crash, and a lease may depend on that.
            self.note_leader_is_near(ctx);
        }
        if ctx.config.flaws.majority_of_live {
            ctx.set_timer(timer::CONTACT, ctx.config.election_timeout_max);
        }
        if lost_members(ctx).contains(ctx.me) {
            ctx.note(Note::new(rules::STAY_OUT, [node(ctx.me)]));
        }
        self.seat = Seat::of(self.commit_index, ctx);
        self.restart_election_timer(ctx);
        if first_leader(ctx) == Some(ctx.me) {
            ctx.set_timer(timer::ELECTION, AT_ONCE);
        }
    }

    /// §5.1: a server that sees a higher term adopts it and becomes a follower. Apart from starting an
    /// election, this is the only place where the current term changes.
    pub(super) fn adopt_higher_term(&mut self, term: Term, from: NodeId, ctx: &mut Context<'_>) {
        let current = ctx.disk().current_term;
        if term <= current {
            return;
        }
        ctx.note(Note::new(rules::ADOPT_TERM, [node(ctx.me), node(from), term.0, current.0]));
        self.become_follower(current, ctx);
        self.leader = None;
        ctx.persist(Write::Term(term));
        if ctx.config.etcd_timers {
            // So a candidate that cannot win delays those that can.
            self.restart_election_timer(ctx);
        }
    }

    /// Any role → follower (Figure 4), giving up the role held in `term`. A leader's pending client requests
    /// are not refused, since the next leader may still commit them.
    pub(super) fn become_follower(&mut self, term: Term, ctx: &mut Context<'_>) {
        match mem::replace(&mut self.role, Role::Follower) {
            Role::Follower => {}
            Role::PreCandidate(_) => ctx.note(Note::new(rules::STOP_PRE_VOTE, [node(ctx.me)])),
            Role::Candidate(_) => ctx.note(Note::new(rules::GIVE_UP_CANDIDACY, [node(ctx.me), term.0])),
            Role::Leader(leadership) => {
                let unanswered = leadership.unanswered();
                ctx.note(Note::new(rules::STEP_DOWN, [node(ctx.me), term.0, unanswered]));
                if ctx.config.forward_writes {
                    self.forwarding
                        .waiting
                        .extend(leadership.waiting.into_iter().filter(|(_, from)| from.is_client()));
                }
                ctx.cancel_timer(timer::HEARTBEAT);
                ctx.cancel_timer(timer::QUORUM);
                ctx.cancel_timer(timer::ORDER);
                self.heard_at = ctx.now();
                self.restart_election_timer(ctx);
            }
        }
    }

    /// §5.2: a new random election timeout is drawn each time, so that split votes are rare. Learners and
    /// spares start no elections.
    pub(super) fn restart_election_timer(&mut self, ctx: &mut Context<'_>) {
        if self.seat != Seat::Voter {
            ctx.cancel_timer(timer::ELECTION);
            return;
        }
        let (min, max) = (ctx.config.election_timeout_min, ctx.config.election_timeout_max);
        self.election_timeout =
            self.in_ticks(SimDuration(ctx.draw(ELECTION_TIMEOUT_DRAW).between(min.0, max.0)), ctx);
        ctx.set_timer(timer::ELECTION, self.election_timeout);
    }

    /// etcd counts a timeout in whole heartbeat intervals, the first of which has already begun (`tickElection`).
    fn in_ticks(&self, timeout: SimDuration, ctx: &Context<'_>) -> SimDuration {
        // Before the first election it stays exact, so that a document can choose the winner.
        let Some(phase) = self.tick_phase.filter(|_| ctx.disk().current_term > Term(0)) else {
            return timeout;
        };
        let tick = ctx.config.heartbeat_interval.0;
        SimDuration(timeout.0 / tick * tick - (ctx.now().0 + phase as i64).rem_euclid(tick as i64) as u64)
    }

    /// Records, for the minimum election timeout, that a leader exists.
    pub(super) fn note_leader_is_near(&mut self, ctx: &mut Context<'_>) {
        self.leader_is_near = true;
        ctx.set_timer(timer::LEADER_IS_NEAR, self.in_ticks(ctx.config.election_timeout_min, ctx));
    }

    /// §6: a server that believes a leader exists disregards RequestVote, including its term.
    pub(super) fn disregards(&self, from: NodeId, message: &Message, ctx: &mut Context<'_>) -> bool {
        let disregarded = ctx.config.disregards_request_vote()
            && self.believes_in_a_leader()
            && matches!(message, Message::RequestVote(_));
        if disregarded {
            ctx.note(Note::new(rules::DISREGARD_REQUEST_VOTE, [node(ctx.me), node(from)]));
        }
        disregarded
    }

    /// Whether this server is the leader or has heard from one within the minimum election timeout.
    pub(super) fn believes_in_a_leader(&self) -> bool {
        self.leader_is_near || matches!(self.role, Role::Leader(_))
    }

    /// Majorities are counted among all voters, whether they are up or not.
    pub(super) fn quorum(&self, ctx: &Context<'_>) -> Quorum {
        if ctx.config.flaws.majority_of_live {
            let mut live = self.contact.lately();
            live.insert(ctx.me);
            return members(ctx).quorum_among(live);
        }
        members(ctx).quorum()
    }

    /// Notes a decision that a true majority would not have made.
    pub(super) fn note_small_quorum(is_enough: impl FnOnce(Quorum) -> bool, ctx: &mut Context<'_>) {
        if ctx.config.flaws.majority_of_live && !is_enough(members(ctx).quorum()) {
            ctx.note(Note::new(rules::COUNT_LIVE_ONLY, [node(ctx.me), members(ctx).voters.count().into()]));
        }
    }

    /// Figure 2: persistent state is updated on stable storage before responding, so a reply waits until all
    /// earlier writes are durable.
    pub(super) fn reply(to: NodeId, message: Message, ctx: &mut Context<'_>) {
        if ctx.config.flaws.reply_before_durable {
            let promised = |disk: &Disk| (disk.current_term, disk.voted_for, disk.log.last_hash());
            if promised(ctx.disk()) != promised(ctx.durable()) {
                ctx.note(Note::new(rules::REPLY_EARLY, [node(ctx.me), node(to)]));
            }
            ctx.send(to, message);
        } else {
            ctx.send_after_sync(to, message);
        }
    }

    /// §5.1: a reply from an older term says nothing about this one.
    pub(super) fn is_stale_reply(&self, from: NodeId, term: Term, ctx: &mut Context<'_>) -> bool {
        let stale = term < ctx.disk().current_term;
        if stale {
            ctx.note(Note::new(rules::IGNORE_STALE_REPLY, [node(ctx.me), node(from), term.0]));
        }
        stale
    }
}

/// etcd requires five ticks in a timeout, and a lease needs timers that never expire early.
fn tick_phase(ctx: &mut Context<'_>) -> Option<u64> {
    let (config, tick) = (ctx.config, ctx.config.heartbeat_interval.0);
    let ticks = ctx.config.etcd_timers
        && config.election_timeout_min.0 >= 5 * tick
        && config.read_mode != ReadMode::Lease;
    ticks.then(|| ctx.draw(TICK_DRAW).below(tick))
}
