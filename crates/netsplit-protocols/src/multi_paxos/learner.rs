//! Learning which values are chosen (§2.3).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::ballot::Ballot;
use super::disk::{Command, Write};
use super::message::Message;
use super::rules;
use super::server::{Context, Role, Server};

/// Maximum number of entries in one `Tell` message.
pub(super) const MOST_TOLD: u64 = 64;

impl Server {
    /// Learns the value of the next entry and responds to the client waiting for it, if any.
    pub(super) fn learn(&mut self, command: Command, ctx: &mut Context<'_>) {
        ctx.persist(Write::Learn(command));
        ctx.note(Note::new(rules::LEARN, [node(ctx.me), ctx.disk().chosen.last_index()]));
        let old = command.map(|request| (request.operation.key, self.machine.value(request.operation.key)));
        let answer = self.machine.apply(command.as_ref());
        if let Some((key, old)) = old {
            ctx.give_up(key, old, Some(self.machine.value(key)));
        }
        if let (Some(request), Some(answer), Role::Leader(leadership)) = (command, answer, &mut self.role)
            && leadership.waiting.remove(&(request.client, request.serial))
        {
            Self::answer(request.client, request.serial, answer, ctx);
        }
    }

    /// Learns the entries that the leader of this ballot reports as chosen. Only values accepted in this
    /// ballot are certain to be the leader's proposals; earlier ones may differ.
    pub(super) fn learn_up_to(&mut self, ballot: Ballot, chosen: u64, ctx: &mut Context<'_>) {
        while ctx.disk().chosen.last_index() < chosen {
            let next = ctx.disk().chosen.last_index() + 1;
            let accepted = ctx.disk().accepted.get(&next).filter(|proposal| proposal.ballot == ballot);
            let Some(command) = accepted.map(|proposal| proposal.command) else { return };
            self.learn(command, ctx);
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: NodeId, ballot: Ballot, chosen: u64, ctx: &mut Context<'_>) {
        let promised = ctx.disk().promised;
        if ballot < promised {
            ctx.send_after_sync(from, Message::Refused { ballot, promised });
            return;
        }
        self.follow(from, ballot, ctx);
        self.learn_up_to(ballot, chosen, ctx);
        self.ask_if_behind(from, chosen, ctx);
    }

    fn ask_if_behind(&self, from: NodeId, chosen: u64, ctx: &mut Context<'_>) {
        let known = ctx.disk().chosen.last_index();
        if known < chosen {
            ctx.note(Note::new(rules::ASK, [node(ctx.me), node(from), known + 1]));
            ctx.send(from, Message::Ask(known));
        }
    }

    pub(super) fn on_told(&mut self, from: NodeId, known: u64, chosen: &[Command], ctx: &mut Context<'_>) {
        // This server sent its `Ask` before it became leader. Acceptors treat a leader's own proposals as
        // chosen up to the index that it announces (`learn_up_to`), so a leader may learn only by counting
        // acceptances.
        if matches!(self.role, Role::Leader(_)) {
            return;
        }
        self.learn_from(from, (known, chosen), ctx);
        if chosen.len() as u64 == MOST_TOLD {
            self.ask_if_behind(from, known + MOST_TOLD + 1, ctx);
        }
    }

    /// Learns the entries after `known` that another server reports as chosen, skipping those already learned.
    pub(super) fn learn_from(
        &mut self,
        from: NodeId,
        (known, chosen): (u64, &[Command]),
        ctx: &mut Context<'_>,
    ) {
        let own = ctx.disk().chosen.last_index();
        let Some(new) = own.checked_sub(known).and_then(|skip| chosen.get(skip as usize..)) else { return };
        if !new.is_empty() {
            ctx.note(Note::new(rules::TOLD_CHOSEN, [node(ctx.me), new.len() as u64, node(from)]));
        }
        new.iter().for_each(|command| self.learn(*command, ctx));
    }
}
