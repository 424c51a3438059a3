//! Passes each of a server's events to its rule.

use netsplit_sim::id::{NodeId, OrderName, TimerName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::protocol;

use super::QuorumReplication;
use super::about::{order, timer};
use super::disk::{Kept, Write};
use super::message::Message;
use super::rules;
use super::server::Context;
use super::server::Server;

impl protocol::Server<QuorumReplication> for Server {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let mut server = Self::reborn(ctx);
        let kept = server.kept(ctx);
        let (keys, hints) = (u64::from(kept.store.keys()), kept.hints.len() as u64);
        ctx.note(Note::new(rules::START, [node(ctx.me), keys, hints]));
        if ctx.config.flaws.hints_dropped && hints > 0 {
            ctx.note(Note::new(rules::DROP_HINTS, [node(ctx.me)]));
            server.keep(Write::DropHints, ctx);
        }
        if ctx.config.flaws.dots_reused && (keys > 0 || !ctx.disk().store.taken().is_empty()) {
            ctx.note(Note::new(rules::REUSE_NAMES, [node(ctx.me)]));
        }
        server.purge(ctx);
        server.resume_moves(ctx);
        server.resume_gossip(ctx);
        server.begin_comparing(ctx);
        server
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.hear_from(from, ctx);
        self.receive(from, message, ctx);
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        self.trail.begin();
        match timer {
            timer::PATIENCE => self.lose_patience(ctx),
            timer::PROBE => self.probe(ctx),
            timer::HANDOFF => self.hand_over(ctx),
            timer::COMPARE => self.compare_trees(ctx),
            timer::GOSSIP => self.gossip(ctx),
            timer::COMPACTION => self.purge(ctx),
            timer::REPAIR => self.compare_with_all(ctx),
            timer::POLL => self.poll(ctx),
            timer::REMOVAL => self.remove(ctx),
            _ => unreachable!("a server sets no timer {timer:?}"),
        }
    }

    fn on_durable(&mut self, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.count_own_disk(ctx);
    }

    fn on_order(&mut self, order: OrderName, ctx: &mut Context<'_>) {
        self.on_order_about(ctx.me, order, ctx);
    }

    fn rank_for(&self, subject: NodeId, ordered: OrderName, _disk: &Kept) -> Option<u64> {
        (ordered == order::REMOVE).then(|| self.rank_as_remover(subject))
    }

    fn on_order_about(&mut self, subject: NodeId, order: OrderName, ctx: &mut Context<'_>) {
        self.trail.begin();
        self.obey(subject, order, ctx);
    }
}

impl Server {
    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Write(write) | Message::BlockingRepair(write) => self.on_write(from, write, ctx),
            Message::Ack(op) => self.on_ack(from, op, ctx),
            Message::Read(op, key) => self.on_read(from, op, key, ctx),
            Message::Reply(op, object) => self.on_reply(from, op, object, ctx),
            Message::Request(request, manner) => self.on_request(from, request, manner, ctx),
            Message::Repair(key, object) => self.on_repair(from, key, &object, ctx),
            Message::Handoff(batch) => self.on_handoff(from, batch, ctx),
            Message::HandoffAck(batch) => self.on_handoff_ack(from, &batch, ctx),
            Message::Ping => ctx.send(from, Message::Pong),
            Message::Gossip(membership) => self.on_gossip(from, &membership, ctx),
            Message::GossipAck(membership) => self.on_gossip_ack(from, &membership, ctx),
            Message::Tree(tree) => self.on_tree(from, &tree, ctx),
            Message::Exchange(exchange) => self.on_exchange(from, &exchange, ctx),
            Message::Relay { write, coordinator, others } => self.on_relay(&write, coordinator, others, ctx),
            Message::Poll(barrier) => self.on_poll(from, barrier, ctx),
            Message::Ready(barrier) => self.on_ready(from, &barrier, ctx),
            // A pong only shows that its sender is up. Servers never send client requests.
            Message::Pong | Message::Answer(_) => {}
        }
    }
}
