//! Checkpoints (§4.3): requests that all servers have executed need not be stored individually.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::disk::Write;
use super::proposal::Checkpoint;
use super::rules;
use super::server::{Context, Server};
use super::state_machine::StateMachine;
use crate::quorum::ServerSet;

impl Server {
    pub(super) fn on_checkpoint(&mut self, from: NodeId, state: StateMachine, ctx: &mut Context<'_>) {
        if state.last_executed() > ctx.disk().checkpoint.number() {
            self.count_checkpoint(from, state);
            self.settle_checkpoint(ctx);
        }
    }

    /// §4.3: counts a server's vote for a state. Each server multicasts its state every few sequence numbers.
    pub(super) fn count_checkpoint(&mut self, signer: NodeId, state: StateMachine) {
        let known = self.checkpoints.iter_mut().find(|checkpoint| checkpoint.state == state);
        match known {
            Some(checkpoint) => checkpoint.signers.insert(signer),
            None => self.checkpoints.push(Checkpoint { state, signers: ServerSet::from_iter([signer]) }),
        }
    }

    /// §4.3: a checkpoint is stable once a quorum has signed it.
    pub(super) fn settle_checkpoint(&mut self, ctx: &mut Context<'_>) {
        let quorum = ctx.config.quorum();
        let stable = self.checkpoints.iter().find(|checkpoint| checkpoint.is_stable(quorum)).cloned();
        if let Some(checkpoint) = stable {
            self.adopt_checkpoint(&checkpoint, ctx);
        }
    }

    /// §4.3: a stable checkpoint replaces everything up to its sequence number and advances both watermarks.
    /// A server that is behind continues from the checkpoint's state.
    pub(super) fn adopt_checkpoint(&mut self, checkpoint: &Checkpoint, ctx: &mut Context<'_>) {
        let number = checkpoint.number();
        if number <= ctx.disk().checkpoint.number() {
            return;
        }
        ctx.persist(Write::Stable(checkpoint.clone()));
        self.votes.retain(|proposal, _| proposal.number > number);
        self.checkpoints.retain(|other| other.number() > number);
        if self.state.last_executed() < number {
            let missed = number.0 - self.state.last_executed().0;
            ctx.note(Note::new(rules::SKIP, [node(ctx.me), number.0, missed]));
            self.state = checkpoint.state.clone();
        } else {
            ctx.note(Note::new(rules::STABLE, [node(ctx.me), number.0]));
        }
        self.go_on(ctx);
        self.execute(ctx);
    }
}
