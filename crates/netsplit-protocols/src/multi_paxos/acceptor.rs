//! Acceptors promise and accept (§2.2).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::ballot::Ballot;
use super::disk::{Command, Proposal, Write};
use super::message::Message;
use super::rules;
use super::server::{Context, Server};

impl Server {
    /// Phase 1: an acceptor promises a ballot higher than any it has promised, and reports what it has accepted.
    pub(super) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, known: u64, ctx: &mut Context<'_>) {
        let promised = ctx.disk().promised;
        if ballot < promised {
            let told = [node(ctx.me), node(from), node(promised.proposer), promised.round.into()];
            ctx.note(Note::new(rules::REFUSE_PREPARE, told));
            ctx.send_after_sync(from, Message::Refused { ballot, promised });
            return;
        }
        self.adopt(ballot, ctx);
        self.wait_for_leader(ctx);
        ctx.note(Note::new(rules::PROMISE, [node(ctx.me), node(from), ballot.round.into()]));
        let disk = ctx.disk();
        let chosen = disk.chosen.after(known, u64::MAX);
        let accepted =
            disk.accepted.range(known + 1..).map(|(index, proposal)| (*index, *proposal)).collect();
        ctx.send_after_sync(from, Message::Promise { ballot, known, chosen, accepted });
    }

    /// Phase 2: an acceptor accepts a proposal unless it has promised a higher ballot. Returns whether it accepted.
    pub(super) fn on_accept(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        index: u64,
        command: Command,
        ctx: &mut Context<'_>,
    ) -> bool {
        let promised = ctx.disk().promised;
        if ballot < promised && !ctx.config.flaws.accept_below_promise {
            let told = [node(ctx.me), node(from), node(promised.proposer), promised.round.into()];
            ctx.note(Note::new(rules::REFUSE_ACCEPT, told));
            ctx.send_after_sync(from, Message::Refused { ballot, promised });
            return false;
        }
        if ballot < promised {
            ctx.note(Note::new(rules::IGNORE_PROMISE, [node(ctx.me), node(from)]));
        }
        self.follow(from, ballot, ctx);
        // A chosen value is final, and this proposal carries the same value.
        if index > ctx.disk().chosen.last_index() {
            ctx.note(Note::new(rules::ACCEPT, [node(ctx.me), node(from), index]));
            ctx.persist(Write::Accept(index, Proposal { ballot, command }));
        }
        ctx.send_after_sync(from, Message::Accepted { ballot, index });
        true
    }

    /// Treats the sender as the leader and waits for its next message.
    pub(super) fn follow(&mut self, leader: NodeId, ballot: Ballot, ctx: &mut Context<'_>) {
        self.adopt(ballot, ctx);
        self.leader = Some(leader);
        self.wait_for_leader(ctx);
    }
}
