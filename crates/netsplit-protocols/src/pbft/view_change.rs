//! View changes: replacing a primary that makes no progress (§4.4, §4.5.2).

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::disk::Write;
use super::message::Message;
use super::new_view::{NewView, ViewChange};
use super::rules;
use super::server::{Context, Role, Server};
use super::types::View;

/// Maximum number of times that the timeout doubles.
const MOST_DOUBLINGS: u32 = 10;

impl Server {
    /// §4.4: a server that times out requests the next view.
    pub(super) fn on_view_change_timeout(&mut self, ctx: &mut Context<'_>) {
        let view = ctx.disk().view;
        let waited = self.patience(ctx);
        ctx.note(Note::new(rules::WAIT_TOO_LONG, [node(ctx.me), waited.0, view.0]));
        self.ask_for_view(view.next(), ctx);
    }

    /// §4.5.2: the timeout for a view. It doubles after each view in which nothing was executed.
    pub(super) fn patience(&self, ctx: &Context<'_>) -> SimDuration {
        let doublings = self.failed_views.saturating_sub(1).min(MOST_DOUBLINGS);
        SimDuration(ctx.config.view_change_timeout.0 << doublings)
    }

    /// §4.4: from now on the server accepts nothing in older views, so that its report on them stays true.
    fn ask_for_view(&mut self, view: View, ctx: &mut Context<'_>) {
        let next = view.primary(ctx.topology.servers);
        ctx.note(Note::new(rules::ASK_FOR_VIEW, [node(ctx.me), view.0, node(next)]));
        ctx.persist(Write::AskForView(view));
        self.take_role(ctx);
        self.failed_views += 1;
        ctx.cancel_timer(timer::VIEW_CHANGE);
        self.tell_view_change(ctx);
    }

    /// §4.4: multicasts a VIEW-CHANGE, and repeats it until the view starts.
    pub(super) fn tell_view_change(&mut self, ctx: &mut Context<'_>) {
        let change = ctx.disk().view_change();
        self.multicast(&Message::ViewChange(change.clone()), ctx);
        ctx.set_timer(timer::STATUS, ctx.config.status_interval);
        self.count_view_change(ctx.me, change, ctx);
    }

    /// A server that requests a view that has already started is sent the NEW-VIEW. Any other must prove its claims.
    pub(super) fn on_view_change(&mut self, from: NodeId, change: ViewChange, ctx: &mut Context<'_>) {
        let begun = &ctx.disk().new_view;
        if change.view <= begun.view {
            let begun = Message::NewView(begun.clone());
            Self::send(from, begun, ctx);
        } else if Self::believes(&change, ctx) {
            if ctx.config.flaws.unproven_view_change && !change.is_proven(ctx.config.quorum()) {
                ctx.note(Note::new(rules::TRUST_VIEW_CHANGE, [node(ctx.me), node(from)]));
            }
            self.count_view_change(from, change, ctx);
        } else {
            ctx.note(Note::new(rules::REFUSE_VIEW_CHANGE, [node(ctx.me), node(from), change.view.0]));
        }
    }

    /// §4.4: each prepared request in a VIEW-CHANGE needs the signatures of a quorum.
    fn believes(change: &ViewChange, ctx: &Context<'_>) -> bool {
        ctx.config.flaws.unproven_view_change || change.is_proven(ctx.config.quorum())
    }

    fn count_view_change(&mut self, from: NodeId, change: ViewChange, ctx: &mut Context<'_>) {
        if self.view_changes.get(&from).is_some_and(|later| later.view > change.view) {
            return;
        }
        let view = ctx.disk().view;
        let before = self.askers(view);
        self.view_changes.insert(from, change);
        let now = self.askers(view);
        self.follow_others(ctx);
        if self.role != Role::Waiting || ctx.disk().view != view {
            return;
        }
        // §4.5.2: the timer for the new view starts only once a quorum requests one, so that no server runs
        // ahead alone.
        let quorum = ctx.config.quorum();
        if before < quorum && now >= quorum {
            ctx.set_timer(timer::VIEW_CHANGE, self.patience(ctx));
        }
        self.begin_view(ctx);
    }

    /// Number of servers that request this view or a later one.
    pub(super) fn askers(&self, view: View) -> u32 {
        self.view_changes.values().filter(|change| change.view >= view).count() as u32
    }

    /// §4.5.2: if f + 1 servers request later views, at least one of them is honest, so this server requests
    /// the lowest of those views even though its own timer has not fired.
    fn follow_others(&mut self, ctx: &mut Context<'_>) {
        let current = ctx.disk().view;
        let later = self.view_changes.values().map(|change| change.view).filter(|view| *view > current);
        if later.clone().count() as u32 >= ctx.config.weak_quorum()
            && let Some(first) = later.min()
        {
            self.ask_for_view(first, ctx);
        }
    }

    /// §4.4: once a quorum has requested a view, its primary starts it with a NEW-VIEW.
    fn begin_view(&mut self, ctx: &mut Context<'_>) {
        let view = ctx.disk().view;
        let asked = self.view_changes.iter().filter(|(_, change)| change.view == view);
        let is_primary = view.primary(ctx.topology.servers) == ctx.me;
        if is_primary && asked.clone().count() as u32 >= ctx.config.quorum() {
            ctx.note(Note::new(rules::BEGIN_VIEW, [node(ctx.me), view.0, asked.clone().count() as u64]));
            let told = asked.map(|(server, change)| (*server, change.clone())).collect();
            let new_view = NewView::following_from(view, told);
            self.multicast(&Message::NewView(new_view.clone()), ctx);
            self.enter_view(&new_view, ctx);
        }
    }

    /// §4.4: a backup enters a view if it can verify that the primary's proposals follow from a quorum's
    /// VIEW-CHANGE messages.
    pub(super) fn on_new_view(&mut self, from: NodeId, new_view: NewView, ctx: &mut Context<'_>) {
        let disk = ctx.disk();
        if new_view.view < disk.view || new_view.view == disk.new_view.view {
            return;
        }
        let is_proven = new_view.is_proven(ctx.config.quorum())
            && new_view.view_changes.iter().all(|(_, change)| Self::believes(change, ctx));
        if is_proven || ctx.config.flaws.unproven_new_view {
            if !is_proven {
                ctx.note(Note::new(rules::TRUST_NEW_VIEW, [node(ctx.me), node(from)]));
            }
            self.enter_view(&new_view, ctx);
        } else {
            ctx.note(Note::new(rules::REFUSE_NEW_VIEW, [node(ctx.me), node(from), new_view.view.0]));
        }
    }

    /// §4.4: the new view starts from the latest stable checkpoint, with the requests prepared after it.
    fn enter_view(&mut self, new_view: &NewView, ctx: &mut Context<'_>) {
        let primary = new_view.view.primary(ctx.topology.servers);
        ctx.note(Note::new(rules::ENTER_VIEW, [node(ctx.me), new_view.view.0, node(primary)]));
        ctx.persist(Write::EnterView(new_view.clone()));
        self.votes.retain(|proposal, _| proposal.view >= new_view.view);
        self.view_changes.retain(|_, change| change.view > new_view.view);
        // Prevents new requests from being numbered before the renewed proposals are accepted.
        self.role = Role::Waiting;
        self.adopt_checkpoint(&new_view.checkpoint(), ctx);
        let stable = ctx.disk().checkpoint.number();
        for proposal in new_view.proposals.iter().filter(|proposal| proposal.number > stable) {
            if primary == ctx.me {
                self.accept(proposal, ctx);
            } else {
                self.prepare(proposal, ctx);
            }
        }
        self.take_role(ctx);
        self.consider_early_proposals(ctx);
        self.restart_timers(ctx);
        self.remind_primary(ctx);
        self.propose(ctx);
    }
}
