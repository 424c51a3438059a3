//! §4.4, §4.5: a replica stores the versions it receives, unless it has newer ones, and serves reads.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::disk::Write;
use super::message::{Message, OpId, ReplicaWrite};
use super::object::{Object, Reconciliation, is_tombstone, noted};
use super::rules;
use super::server::Context;
use super::server::Server;

impl Server {
    /// W: stores the write and acknowledges it once it is durable.
    pub(super) fn on_write(&mut self, from: NodeId, write: ReplicaWrite, ctx: &mut Context<'_>) {
        self.accept(from, write.key, &write.object, write.hint, ctx);
        acknowledge(from, Message::Ack(write.op), ctx);
    }

    /// Stores the object as a home replica, or as a hint if this server is a stand-in.
    pub(super) fn accept(
        &mut self,
        from: NodeId,
        key: u32,
        object: &Object,
        hint: Option<NodeId>,
        ctx: &mut Context<'_>,
    ) {
        match hint {
            Some(home) => self.keep_hint(home, key, object, ctx),
            None => self.store(from, key, object, ctx),
        }
    }

    /// §4.4: a replica stores new versions alongside, or in place of, its existing ones.
    pub(super) fn store(&mut self, from: NodeId, key: u32, object: &Object, ctx: &mut Context<'_>) {
        let rule = ctx.config.reconciliation;
        let held = self.kept(ctx).store.get(key);
        if rule.covers(&held, object) {
            ctx.note(known_note(rule, node(ctx.me), from, key, &held, object));
            return;
        }
        let joined = rule.join(&held, object);
        ctx.note(stored_note(node(ctx.me), from, key, &joined));
        self.put(key, joined, ctx);
    }

    /// §4.6: a stand-in stores the object separately, tagged with the home replica it is meant for.
    pub(super) fn keep_hint(&mut self, home: NodeId, key: u32, object: &Object, ctx: &mut Context<'_>) {
        let rule = ctx.config.reconciliation;
        let held = self.kept(ctx).hints.get(&(home, key)).cloned().unwrap_or_default();
        ctx.note(Note::new(rules::STORE_HINT, [node(ctx.me), u64::from(key), node(home)]));
        if !rule.covers(&held, object) {
            self.keep(Write::Hint(home, key, rule.join(&held, object)), ctx);
        }
        self.wait_to_hand_over(ctx);
    }

    /// R: replies with the versions that this server holds, including hints.
    pub(super) fn on_read(&mut self, from: NodeId, op: OpId, key: u32, ctx: &mut Context<'_>) {
        ctx.note(Note::new(rules::TELL, [node(ctx.me), node(from), u64::from(key)]));
        let object = self.known(key, ctx);
        ctx.send(from, Message::Reply(op, object));
    }

    /// The versions of a key that this server holds, including hints. If writes go to disk, only durable
    /// versions count: a crash must not undo a value that has been read.
    pub(super) fn known(&self, key: u32, ctx: &Context<'_>) -> Object {
        let kept = if ctx.config.sync_writes { ctx.durable() } else { &self.memory };
        if kept.hints.is_empty() {
            return kept.store.get(key);
        }
        let rule = ctx.config.reconciliation;
        kept.readable(key, ctx.config).fold(Object::default(), |known, object| rule.join(&known, object))
    }

    /// §5: handles a repair from a coordinator that found this replica stale.
    pub(super) fn on_repair(&mut self, from: NodeId, key: u32, object: &Object, ctx: &mut Context<'_>) {
        if ctx.config.flaws.blind_repair {
            let args = [node(ctx.me), u64::from(key), node(from)];
            ctx.note(Note::new(rules::STORE_OVERWRITE, args));
            ctx.note(Note::new(rules::REPAIR_BLINDLY, [node(ctx.me), node(from)]));
            self.put(key, object.clone(), ctx);
        } else {
            self.store(from, key, object, ctx);
        }
    }
}

/// Sends an acknowledgement of stored data, after any pending disk writes are durable.
pub(super) fn acknowledge(to: NodeId, message: Message, ctx: &mut Context<'_>) {
    if ctx.config.flaws.ack_before_durable {
        ctx.note(Note::new(rules::ACKNOWLEDGE_EARLY, [node(ctx.me), node(to)]));
        ctx.send(to, message);
    } else {
        ctx.send_after_sync(to, message);
    }
}

fn stored_note(me: u64, from: NodeId, key: u32, joined: &Object) -> Note {
    let (from, key) = (node(from), u64::from(key));
    match joined.versions() {
        _ if is_tombstone(joined) => Note::new(rules::STORE_TOMBSTONE, [me, key, from]),
        [_] => Note::new(rules::STORE, [me, key, from, noted(joined)]),
        several => Note::new(rules::STORE_BESIDE, [me, from, key, several.len() as u64]),
    }
}

fn known_note(rule: Reconciliation, me: u64, from: NodeId, key: u32, held: &Object, object: &Object) -> Note {
    let (from, key) = (node(from), u64::from(key));
    if let (Reconciliation::LastWriterWins, [kept], [sent]) = (rule, held.versions(), object.versions())
        && kept.dot != sent.dot
    {
        return Note::new(rules::STORE_OLDER_CLOCK, [me, from, noted(object), noted(held)]);
    }
    Note::new(rules::STORE_KNOWN, [me, key, from])
}
