//! Commitment (§5.3, §5.4.2) and its consequences: applying entries and responding to clients.

use netsplit_sim::describe::value_arg;
use netsplit_sim::history::Function;
use netsplit_sim::note::{Note, node};

use super::empty_disk::lost_members;
use super::entry::{Command, Payload};
use super::message::Answer;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::state_machine::{Applied, Recall};
use super::types::LogIndex;

impl Server {
    /// §5.4.2: a leader commits by counting replicas only for entries of its own term. Earlier entries are
    /// committed along with them.
    pub(super) fn advance_commit_index(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &self.role else { return };
        let lost = lost_members(ctx);
        // Dissertation §4.2.2: a leader that has removed itself does not count itself.
        let stored = |id| if lost.contains(id) { LogIndex::NONE } else { leadership.of(id).match_index };
        let Some(on_majority) = self.quorum(ctx).reached_above(self.commit_index, stored) else { return };
        if leadership.syncing(ctx).is_some() {
            return;
        }
        let (own_term, me) = (ctx.disk().current_term, node(ctx.me));
        let entry_term = ctx.disk().log.term_at(on_majority).unwrap_or_default();
        let of_own_term = entry_term == own_term;
        if !of_own_term && !ctx.config.flaws.commit_old_terms {
            let values = [me, on_majority.0, entry_term.0, own_term.0];
            ctx.note(Note::new(rules::OLDER_TERM_NOT_COMMITTED, values));
            return;
        }
        let rule = if of_own_term { rules::COMMIT } else { rules::COMMIT_OLD_TERM };
        ctx.note(Note::new(rule, [me, on_majority.0, entry_term.0]));
        if !of_own_term {
            ctx.note(Note::new(rules::COUNT_OLD_REPLICAS, [me, entry_term.0, own_term.0]));
        }
        Self::note_small_quorum(|all| all.reached_above(self.commit_index, stored) >= Some(on_majority), ctx);
        let before = std::mem::replace(&mut self.commit_index, on_majority);
        self.apply_committed(ctx);
        self.answer_reads(ctx);
        self.complete_change(before, ctx);
        if ctx.config.forward_writes {
            // Followers have clients of their own, which must not wait for the next heartbeat.
            self.replicate(ctx);
        }
    }

    /// §5.3: whenever commit_index > last_applied, applies the entries in between, in log order.
    pub(super) fn apply_committed(&mut self, ctx: &mut Context<'_>) {
        while self.state_machine.last_applied() < self.commit_index {
            let index = self.state_machine.last_applied().next();
            // With `commit-last-index` a later conflict may have shortened the log below commit_index.
            let Some(&entry) = ctx.disk().log.entry(index) else { return };
            // A leader applies every entry first, so the followers would only repeat its reports.
            let write = entry.payload.operation().filter(|_| matches!(self.role, Role::Leader(_)));
            let old = write.map(|write| (write.key, self.state_machine.value(write.key)));
            let applied = self.state_machine.apply(&entry.payload);
            if let Some((key, old)) = old {
                ctx.give_up(key, old, Some(self.state_machine.value(key)));
            }
            ctx.note(match ctx.disk().log.configuration(index) {
                Some(_) => Note::new(rules::APPLY_CONFIGURATION, [node(ctx.me), index.0]),
                None => applied_note(node(ctx.me), index, &entry.payload, applied, self),
            });
            if let Payload::Command(command) = entry.payload {
                self.answer_waiting(&command, ctx);
            }
        }
        self.answer_follower_reads(ctx);
        self.snapshot_if_due(ctx);
    }

    /// §8: a server responds to a client once its command is applied.
    fn answer_waiting(&mut self, command: &Command, ctx: &mut Context<'_>) {
        let key = (command.process, command.serial);
        let as_leader = if let Role::Leader(leadership) = &mut self.role {
            leadership.waiting.remove(&key)
        } else {
            None
        };
        let Some(client) = self.forwarding.waiting.remove(&key).or(as_leader) else { return };
        if let Recall::Answered(answer) = self.state_machine.recall(command.process, command.serial) {
            Self::answer(client, command, answer, ctx);
        }
    }
}

fn applied_note(me: u64, index: LogIndex, payload: &Payload, applied: Applied, server: &Server) -> Note {
    let operation = match payload {
        Payload::Noop => return Note::new(rules::APPLY_NOOP, [me, index.0]),
        Payload::Command(_) if applied == Applied::Repeated => {
            return Note::new(rules::APPLY_REPEATED, [me, index.0]);
        }
        Payload::Command(command) => command.operation,
    };
    let rule = match (applied, operation.function) {
        (Applied::Effect(Answer::NotExpected), _) => rules::APPLY_REFUSED,
        (_, Function::Read) => rules::APPLY_READ,
        (_, Function::Write | Function::Cas | Function::Add | Function::Remove) => rules::APPLY_WRITE,
    };
    let value = value_arg(server.state_machine.value(operation.key));
    Note::new(rule, [me, index.0, u64::from(operation.key), value])
}
