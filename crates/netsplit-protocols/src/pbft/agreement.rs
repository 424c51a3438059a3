//! Agreement on the sequence number of each request (§4.2): pre-prepare, prepare, commit.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::disk::Write;
use super::message::Message;
use super::proposal::{Certificate, Proposal};
use super::rules;
use super::server::{Context, Role, Server, Votes};

impl Server {
    /// §4.2: the primary assigns the next sequence number to each unnumbered request and multicasts a PRE-PREPARE.
    pub(super) fn propose(&mut self, ctx: &mut Context<'_>) {
        if self.role != Role::Primary {
            return;
        }
        for position in 0.. {
            let Some(&request) = self.waiting.get(position) else { return };
            let disk = ctx.disk();
            let (view, number) = (disk.view, disk.last_number().next());
            let has_room = number <= ctx.config.high_watermark(disk.checkpoint.number());
            if !has_room {
                return;
            }
            if !disk.has_number(&request) {
                let proposal = Proposal { view, number, request: Some(request) };
                tell(rules::PRE_PREPARE, &proposal, ctx);
                self.accept(&proposal, ctx);
                self.multicast(&Message::PrePrepare(proposal), ctx);
            }
        }
    }

    pub(super) fn on_pre_prepare(&mut self, from: NodeId, proposal: &Proposal, ctx: &mut Context<'_>) {
        let is_from_primary = from == proposal.view.primary(ctx.topology.servers);
        if is_from_primary && self.hears_of(proposal, ctx) {
            self.votes.entry(*proposal).or_default().prepares.insert(from);
            self.consider(proposal, ctx);
        }
    }

    /// §4.2: a backup accepts a proposal from the primary of its view unless it has accepted a different
    /// request for that sequence number in this view.
    fn consider(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) {
        let disk = ctx.disk();
        if !disk.is_in_view() || proposal.view != disk.view {
            return;
        }
        let accepted = disk.entry(proposal.number).accepted;
        if accepted.is_some_and(|other| other != *proposal) && !ctx.config.flaws.accept_twice {
            tell(rules::REFUSE_SECOND, proposal, ctx);
        } else if accepted != Some(*proposal) {
            if accepted.is_some() {
                ctx.note(Note::new(rules::ACCEPT_SECOND, [node(ctx.me), proposal.number.0, proposal.view.0]));
            }
            self.prepare(proposal, ctx);
        }
    }

    /// After entering a view, a backup processes the proposals that arrived before it learned that the view
    /// had started.
    pub(super) fn consider_early_proposals(&mut self, ctx: &mut Context<'_>) {
        let view = ctx.disk().view;
        let primary = view.primary(ctx.topology.servers);
        let is_early = |(proposal, votes): &(&Proposal, &Votes)| {
            proposal.view == view && votes.prepares.contains(primary)
        };
        let early: Vec<Proposal> =
            self.votes.iter().filter(is_early).map(|(proposal, _)| *proposal).collect();
        early.iter().for_each(|proposal| self.consider(proposal, ctx));
    }

    /// §4.2: a backup that accepts a proposal multicasts a PREPARE.
    pub(super) fn prepare(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) {
        tell(rules::PREPARE, proposal, ctx);
        self.multicast(&Message::Prepare(*proposal), ctx);
        self.accept(proposal, ctx);
    }

    /// Accepts a proposal, which rules out any other for its sequence number in this view.
    pub(super) fn accept(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) {
        ctx.persist(Write::Accept(*proposal));
        self.check_prepared(proposal, ctx);
    }

    pub(super) fn on_prepare(&mut self, from: NodeId, proposal: &Proposal, ctx: &mut Context<'_>) {
        if self.hears_of(proposal, ctx) {
            self.votes.entry(*proposal).or_default().prepares.insert(from);
            self.check_prepared(proposal, ctx);
        }
    }

    pub(super) fn on_commit(&mut self, from: NodeId, proposal: &Proposal, ctx: &mut Context<'_>) {
        if self.hears_of(proposal, ctx) {
            self.votes.entry(*proposal).or_default().commits.insert(from);
            self.check_committed(proposal, ctx);
        }
    }

    /// §4.2: a proposal is prepared once this server has accepted it and a quorum has too, counting the
    /// primary and this server. No other request can be prepared for this sequence number in this view. The
    /// server multicasts a COMMIT.
    fn check_prepared(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) {
        let entry = ctx.disk().entry(proposal.number);
        let is_known = entry.prepared.is_some_and(|certificate| certificate.proposal == *proposal);
        let mut signers = self.votes.get(proposal).copied().unwrap_or_default().prepares;
        signers.insert(ctx.me);
        signers.insert(proposal.view.primary(ctx.topology.servers));
        if entry.accepted == Some(*proposal) && !is_known && signers.count() >= ctx.config.quorum() {
            tell(rules::PREPARED, proposal, ctx);
            if ctx.config.flaws.small_quorums && 3 * signers.count() <= 2 * u32::from(ctx.topology.servers) {
                ctx.note(Note::new(rules::PREPARE_WITH_TOO_FEW, [node(ctx.me), signers.count().into()]));
            }
            ctx.persist(Write::Prepared(Certificate { proposal: *proposal, signers }));
            self.multicast(&Message::Commit(*proposal), ctx);
        }
    }

    /// §4.2: a proposal is committed once a quorum has prepared it. Every later view then includes it.
    fn check_committed(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) {
        let mut signers = self.votes.get(proposal).copied().unwrap_or_default().commits;
        // The server's own vote counts only once it is durable.
        let prepared = ctx.durable().entry(proposal.number).prepared;
        if prepared.is_some_and(|certificate| certificate.proposal == *proposal) {
            signers.insert(ctx.me);
        }
        if signers.count() >= ctx.config.quorum() {
            self.commit(&Certificate { proposal: *proposal, signers }, ctx);
        }
    }

    /// Rechecks this server's prepared proposals now that more of them are durable.
    pub(super) fn count_own_commits(&mut self, ctx: &mut Context<'_>) {
        let is_open = |proposal: &Proposal| proposal.number > self.state.last_executed();
        let prepared = ctx.durable().log.values().filter_map(|entry| entry.prepared);
        let open: Vec<Proposal> = prepared.map(|certificate| certificate.proposal).filter(is_open).collect();
        open.iter().for_each(|proposal| self.check_committed(proposal, ctx));
    }

    /// Stores the commit certificate and executes any requests that are ready.
    pub(super) fn commit(&mut self, certificate: &Certificate, ctx: &mut Context<'_>) {
        let number = certificate.proposal.number;
        let is_new = number > self.state.last_executed() && ctx.disk().entry(number).committed.is_none();
        if is_new {
            tell(rules::COMMIT, &certificate.proposal, ctx);
            ctx.persist(Write::Committed(*certificate));
            self.execute(ctx);
        }
    }

    /// Records a request learned from another server. Returns whether its sequence number is between the
    /// watermarks (§4.3).
    fn hears_of(&mut self, proposal: &Proposal, ctx: &mut Context<'_>) -> bool {
        if let Some(request) = proposal.request {
            self.wait_for(request, ctx);
        }
        let low = ctx.disk().checkpoint.number();
        proposal.number > low && proposal.number <= ctx.config.high_watermark(low)
    }
}

/// Emits a note for a rule applied to a proposal. The null request gets no note.
fn tell(rule: u16, proposal: &Proposal, ctx: &mut Context<'_>) {
    if let Some(request) = proposal.request {
        let values = [node(ctx.me), node(request.client), proposal.number.0, proposal.view.0];
        ctx.note(Note::new(rule, values));
    }
}
