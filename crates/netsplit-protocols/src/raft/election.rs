//! Leader election (§5.2) and the election restriction (§5.4.1).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::disk::{Disk, Write};
use super::empty_disk::lost_members;
use super::entry::Payload;
use super::flaws::Flaws;
use super::leadership::Leadership;
use super::members::Quorum;
use super::membership::members;
use super::message::{Message, RequestVote, RequestVoteReply};
use super::quorum::ServerSet;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::Term;

/// A voter's decision and its reason.
enum VoteDecision {
    Grant,
    StaleTerm,
    VoteGivenTo(NodeId),
    LessUpToDate,
}

impl VoteDecision {
    /// The note that describes this decision in the voter's `term`.
    fn note(&self, me: u64, candidate: u64, asked: Term, term: Term) -> Note {
        match self {
            Self::Grant => Note::new(rules::GRANT_VOTE, [me, candidate, term.0]),
            Self::StaleTerm => Note::new(rules::REFUSE_STALE_TERM, [me, candidate, asked.0, term.0]),
            Self::VoteGivenTo(other) => {
                Note::new(rules::REFUSE_VOTE_GIVEN, [me, candidate, term.0, node(*other)])
            }
            Self::LessUpToDate => Note::new(rules::REFUSE_VOTE_LOG, [me, candidate, term.0]),
        }
    }
}

/// The server that the scenario wants as leader, if this one is in a new cluster. A lost disk only looks new.
pub(super) fn first_leader(ctx: &Context<'_>) -> Option<NodeId> {
    ctx.config.first_candidate().filter(|_| ctx.disk().current_term == Term(0) && ctx.lost_disks().is_empty())
}

impl Server {
    /// §5.2: a follower or candidate that hears from no leader for an election timeout starts an election.
    pub(super) fn on_election_timeout(&mut self, ctx: &mut Context<'_>) {
        assert!(!matches!(self.role, Role::Leader(_)), "a leader has no election timer");
        let waited = ctx.now().since(self.heard_at).0;
        let term = ctx.disk().current_term.next();
        if first_leader(ctx) == Some(ctx.me) {
            ctx.note(Note::new(rules::START_FIRST_ELECTION, [node(ctx.me), term.0]));
            self.become_candidate(ctx);
        } else if ctx.config.pre_vote {
            ctx.note(Note::new(rules::START_PRE_VOTE, [node(ctx.me), waited, term.0]));
            self.become_pre_candidate(ctx);
        } else {
            ctx.note(Note::new(rules::START_ELECTION, [node(ctx.me), waited, term.0]));
            self.become_candidate(ctx);
        }
    }

    /// Follower, candidate → candidate (Figure 4): it increments its current term, votes for itself,
    /// resets its election timer, and sends RequestVote to all other voters (§5.2).
    pub(super) fn become_candidate(&mut self, ctx: &mut Context<'_>) {
        self.campaign(Message::RequestVote, ctx);
    }

    /// Starts an election, with this form of RequestVote.
    pub(super) fn campaign(&mut self, message: fn(RequestVote) -> Message, ctx: &mut Context<'_>) {
        let term = ctx.disk().current_term.next();
        ctx.persist(Write::Term(term));
        ctx.persist(Write::Vote(Some(ctx.me)));
        // The server's own vote, like any other, counts only once it is durable.
        self.role = Role::Candidate(ServerSet::default());
        self.leader = None;
        self.restart_election_timer(ctx);
        let request = Self::request_vote(term, ctx.disk());
        for peer in Self::other_voters(ctx).without(lost_members(ctx)).iter() {
            // The request reports a term, a vote and a log, which must survive a crash.
            ctx.send_after_sync(peer, message(request));
        }
    }

    pub(super) fn other_voters(ctx: &Context<'_>) -> ServerSet {
        let mut voters = members(ctx).voting();
        voters.remove(ctx.me);
        voters
    }

    /// A request for votes in `term`, with the index and term of this server's last log entry.
    pub(super) fn request_vote(term: Term, disk: &Disk) -> RequestVote {
        RequestVote { term, last_log_index: disk.log.last_index(), last_log_term: disk.log.last_term() }
    }

    /// RequestVote, receiver (Figure 2): grants the vote if the server has not voted yet or voted for this
    /// candidate, and the candidate's log is at least as up-to-date.
    pub(super) fn on_request_vote(&mut self, from: NodeId, request: &RequestVote, ctx: &mut Context<'_>) {
        let (term, voted_for) = (ctx.disk().current_term, ctx.disk().voted_for);
        let verdict = Self::verdict(from, request, ctx.disk(), ctx.config.flaws);
        ctx.note(verdict.note(node(ctx.me), node(from), request.term, term));
        let vote_granted = matches!(verdict, VoteDecision::Grant);
        if vote_granted {
            if !Self::is_up_to_date(request, ctx.disk(), Flaws::default()) {
                ctx.note(Note::new(rules::VOTE_FOR_OLDER_LOG, [node(ctx.me), node(from)]));
            }
            if voted_for.is_none() {
                ctx.persist(Write::Vote(Some(from)));
            }
            self.restart_election_timer(ctx);
        }
        Self::reply(from, Message::RequestVoteReply(RequestVoteReply { term, vote_granted }), ctx);
    }

    fn verdict(candidate: NodeId, request: &RequestVote, disk: &Disk, flaws: Flaws) -> VoteDecision {
        match disk.voted_for {
            _ if request.term < disk.current_term => VoteDecision::StaleTerm,
            Some(other) if other != candidate => VoteDecision::VoteGivenTo(other),
            _ if !Self::is_up_to_date(request, disk, flaws) => VoteDecision::LessUpToDate,
            _ => VoteDecision::Grant,
        }
    }

    /// §5.4.1: the log with the later last term is more up-to-date; with equal last terms, the
    /// longer one.
    pub(super) fn is_up_to_date(request: &RequestVote, disk: &Disk, flaws: Flaws) -> bool {
        if flaws.no_election_restriction || flaws.longest_log_wins {
            return flaws.no_election_restriction || request.last_log_index >= disk.log.last_index();
        }
        let own = (disk.log.last_term(), disk.log.last_index());
        (request.last_log_term, request.last_log_index) >= own
    }

    /// RequestVote, candidate (Figure 2): count the votes of the current term.
    pub(super) fn on_request_vote_reply(
        &mut self,
        from: NodeId,
        reply: &RequestVoteReply,
        ctx: &mut Context<'_>,
    ) {
        let term = ctx.disk().current_term;
        let would_count = reply.vote_granted && matches!(self.role, Role::Candidate(_));
        if ctx.config.flaws.count_stale_votes && would_count && reply.term < term {
            ctx.note(Note::new(rules::COUNT_STALE_VOTE, [node(ctx.me), node(from), reply.term.0, term.0]));
        } else if self.is_stale_reply(from, reply.term, ctx) {
            return;
        }
        if reply.vote_granted {
            self.count_vote(from, ctx);
        }
    }

    /// §5.2: a candidate votes for itself; the vote counts once it is on its disk.
    pub(super) fn count_own_vote(&mut self, ctx: &mut Context<'_>) {
        let durable = ctx.durable();
        let is_durable = durable.current_term == ctx.disk().current_term && durable.voted_for == Some(ctx.me);
        if is_durable {
            self.count_vote(ctx.me, ctx);
        }
    }

    /// §5.2: a candidate wins with votes from a majority of the voters, each counted once.
    fn count_vote(&mut self, voter: NodeId, ctx: &mut Context<'_>) {
        let quorum = self.quorum(ctx);
        let Role::Candidate(votes) = &mut self.role else { return };
        votes.insert(voter);
        let votes = *votes;
        let Some(lacking) = quorum.lacking(votes) else { return self.become_leader(votes, ctx) };
        let values =
            [node(ctx.me), lacking.count(votes).into(), lacking.needed.into(), ctx.disk().current_term.0];
        ctx.note(Note::new(rules::COUNT_VOTE, values));
    }

    /// Candidate → leader (Figure 4): the new leader notifies all servers immediately, to prevent a new election.
    fn become_leader(&mut self, votes: ServerSet, ctx: &mut Context<'_>) {
        assert!(matches!(self.role, Role::Candidate(_)), "only a candidate becomes leader");
        let term = ctx.disk().current_term;
        let (me, Quorum { new, old }) = (node(ctx.me), self.quorum(ctx));
        ctx.note(Note::new(
            rules::BECOME_LEADER,
            [me, new.count(votes).into(), new.of.count().into(), term.0],
        ));
        Self::note_small_quorum(|all| all.lacking(votes).is_none(), ctx);
        if let Some(old) = old {
            ctx.note(Note::new(rules::OLD_MAJORITY, [me, old.count(votes).into(), old.of.count().into()]));
        }
        let last_log_index = ctx.disk().log.last_index();
        self.role = Role::Leader(Leadership::new(ctx.config.servers, last_log_index));
        self.leader = Some(ctx.me);
        self.leader_is_near = false;
        ctx.cancel_timer(timer::ELECTION);
        ctx.cancel_timer(timer::LEADER_IS_NEAR);
        self.start_quorum_period(ctx);
        // An inherited change must not have to wait for a client's write.
        if ctx.config.leader_noop || self.has_uncommitted_configuration(ctx) || old.is_some() {
            Self::append_to_own_log(Payload::Noop, ctx);
        }
        self.broadcast(ctx);
        self.count_own_log(ctx);
    }
}
