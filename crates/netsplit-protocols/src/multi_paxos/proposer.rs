//! Phase 1: a server collects promises and learns what it may propose (§2.2, §2.4).

use std::collections::BTreeMap;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::ballot::Ballot;
use super::disk::{Command, Proposal, Write};
use super::message::Message;
use super::rules;
use super::server::{Context, Role, Server};
use crate::quorum::ServerSet;

/// The promises received so far and the proposals they report.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Campaign {
    /// The servers that have promised.
    pub promises: ServerSet,
    /// The proposal to adopt for each entry.
    accepted: BTreeMap<u64, Proposal>,
}

impl Server {
    /// Phase 1: asks all servers to promise a new ballot, for all entries at once. The ballot is sent only
    /// after it is on disk, because a restarted server must not reuse it.
    pub(super) fn prepare(&mut self, ctx: &mut Context<'_>) {
        let ballot = ctx.disk().promised.next(ctx.me);
        ctx.persist(Write::Promise(ballot));
        let accepted = ctx.disk().accepted.clone();
        (self.role, self.leader) = (Role::Proposer(Campaign { accepted, ..Campaign::default() }), None);
        ctx.note(Note::new(rules::PREPARE, [node(ctx.me), ballot.round.into()]));
        let known = ctx.disk().chosen.last_index();
        for peer in ctx.peers() {
            ctx.send_after_sync(peer, Message::Prepare { ballot, known });
        }
        self.wait_for_leader(ctx);
    }

    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        chosen: (u64, &[Command]),
        accepted: Vec<(u64, Proposal)>,
        ctx: &mut Context<'_>,
    ) {
        if ballot != ctx.disk().promised || !matches!(self.role, Role::Proposer(_)) {
            return;
        }
        self.learn_from(from, chosen, ctx);
        let Role::Proposer(campaign) = &mut self.role else { return };
        for (index, proposal) in accepted {
            let known = campaign.accepted.entry(index).or_insert(proposal);
            let is_better = if ctx.config.flaws.take_over_lowest {
                if proposal.ballot != known.ballot {
                    ctx.note(Note::new(rules::PREFER_LOWER, [node(ctx.me), index]));
                }
                proposal.ballot < known.ballot
            } else {
                proposal.ballot > known.ballot
            };
            if is_better {
                *known = proposal;
            }
        }
        campaign.promises.insert(from);
        self.lead_with_quorum(ctx);
    }

    pub(super) fn count_own_promise(&mut self, ctx: &mut Context<'_>) {
        let Role::Proposer(campaign) = &mut self.role else { return };
        if ctx.durable().promised == ctx.disk().promised {
            campaign.promises.insert(ctx.me);
            self.lead_with_quorum(ctx);
        }
    }

    /// Phase 2 starts once a quorum has promised. Accepted values are proposed again, because they may have
    /// been chosen.
    fn lead_with_quorum(&mut self, ctx: &mut Context<'_>) {
        let Role::Proposer(campaign) = &mut self.role else { return };
        let (promises, needed) = (campaign.promises.count(), ctx.config.phase_1_quorum());
        if promises < needed {
            return;
        }
        let accepted = std::mem::take(&mut campaign.accepted);
        let round = ctx.disk().promised.round.into();
        ctx.note(Note::new(rules::LEAD, [node(ctx.me), promises.into(), needed.into(), round]));
        if promises + ctx.config.phase_2_quorum() <= ctx.config.servers.into() {
            ctx.note(Note::new(rules::LEAD_WITH_TOO_FEW, [node(ctx.me)]));
        }
        self.begin_to_lead(accepted, ctx);
    }

    /// §2.5: a proposer that learns of a higher ballot abandons its own and will use a higher one next time.
    pub(super) fn on_refused(&mut self, ballot: Ballot, promised: Ballot, ctx: &mut Context<'_>) {
        if ballot == ctx.disk().promised {
            self.adopt(promised, ctx);
        }
    }
}
