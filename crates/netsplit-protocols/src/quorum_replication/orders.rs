//! An operator's orders: join, leave, remove, repair and clean up.

use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::about::{order, timer};
use super::disk::Write;
use super::membership::{Phase, Status};
use super::rules;
use super::server::Context;
use super::server::Server;

impl Server {
    /// A removal goes to the first running member. A server that is running gets its own removal, and refuses it.
    pub(super) fn rank_as_remover(&self, subject: NodeId) -> u64 {
        if subject == self.me {
            u64::MAX
        } else {
            u64::from(self.is_member()) << 16 | u64::from(!self.me.index())
        }
    }

    pub(super) fn obey(&mut self, subject: NodeId, ordered: OrderName, ctx: &mut Context<'_>) {
        match ordered {
            order::REMOVE => self.accept_removal(subject, ctx),
            order::REPAIR => self.start_repair(ctx),
            order::CLEAN_UP => self.clean_up(ctx),
            _ => self.join_or_leave(ordered == order::JOIN, ctx),
        }
    }

    /// §4.8.1: in the paper the ring changes at once. As Cassandra it changes gradually, one server at a time.
    fn join_or_leave(&mut self, joins: bool, ctx: &mut Context<'_>) {
        let (me, membership) = (node(self.me), self.membership());
        if self.is_member() == joins && !membership.changing().contains(self.me) {
            return ctx.note(Note::new(rules::ORDER_IDLE, [me]));
        }
        let Some(placement) = &self.ring.placement else {
            ctx.note(Note::new(
                if joins { rules::JOIN } else { rules::LEAVE },
                [me, ctx.config.virtual_nodes],
            ));
            return self.announce(membership.with(self.me, joins), ctx);
        };
        let region = placement.region_of(self.me);
        if !membership.changing().is_empty() {
            ctx.note(Note::new(rules::REFUSE_ORDER_CHANGING, []));
        } else if !joins
            && membership.members().intersection(placement.servers[region]).count()
                <= placement.factors[region].into()
        {
            ctx.note(Note::new(rules::REFUSE_ORDER_TOO_FEW, []));
        } else {
            ctx.note(Note::new(if joins { rules::START_JOIN } else { rules::START_LEAVE }, [me]));
            self.announce(membership.with_status(self.me, !joins, Phase::Streaming, None), ctx);
        }
    }

    /// The order's event belongs to its subject, so this server acts on it in an event of its own.
    fn accept_removal(&mut self, subject: NodeId, ctx: &mut Context<'_>) {
        if subject == self.me {
            ctx.note(Note::new(rules::REFUSE_ORDER_RUNNING, [node(subject)]));
        } else if !self.membership().members().union(self.membership().changing()).contains(subject) {
            ctx.note(Note::new(rules::REFUSE_ORDER_NOT_MEMBER, [node(subject)]));
        } else {
            ctx.note(Note::new(rules::REMOVE, [node(self.me), node(subject)]));
            self.removing.insert(subject);
            ctx.set_timer(timer::REMOVAL, SimDuration(1));
        }
    }

    /// Removes dead servers. The remaining replicas copy their keys to the new homes.
    pub(super) fn remove(&mut self, ctx: &mut Context<'_>) {
        let mut membership = self.membership().clone();
        for id in std::mem::take(&mut self.removing).iter() {
            let Status { entry, phase, .. } = membership.status(id);
            let (member, phase) = match phase {
                _ if entry.member && ctx.config.is_cassandra() => (true, Phase::Streaming),
                Phase::Switching => (false, Phase::Switching),
                Phase::Settled | Phase::Streaming => (false, Phase::Settled),
            };
            membership = membership.with_status(id, member, phase, Some(self.me));
        }
        self.announce(membership, ctx);
    }

    /// Drops the keys for which this server is no longer a home.
    fn clean_up(&mut self, ctx: &mut Context<'_>) {
        let foreign = Vec::from_iter(
            self.kept(ctx).store.iter().map(|(key, _)| key).filter(|key| !self.is_home(*key, ctx)),
        );
        if !self.membership().changing().is_empty() || !self.moving.is_empty() {
            ctx.note(Note::new(rules::REFUSE_ORDER_CHANGING, []));
        } else if foreign.is_empty() {
            ctx.note(Note::new(rules::REFUSE_ORDER_CLEAN, [node(self.me)]));
        } else {
            ctx.note(Note::new(rules::CLEAN_UP, [node(self.me), foreign.len() as u64]));
            foreign.into_iter().for_each(|key| self.keep(Write::Remove(key), ctx));
        }
    }
}
