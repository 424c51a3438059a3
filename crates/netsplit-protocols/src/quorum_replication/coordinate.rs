//! §4.5, §5: any server can coordinate reads and writes: it contacts the replicas, counts their replies and responds.

use netsplit_sim::describe::value_arg;
use netsplit_sim::history::Value;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::config::Propagation;
use super::coordination::{Coordination, Task};
use super::disk::Write;
use super::message::{Action, Answer, Message, OpId, Outcome, ReplicaWrite, Request, Ticket};
use super::object::{Object, Reconciliation, Stored};
use super::rules;
use super::server::{Context, Server};
use super::targets::Targets;
use super::trail::Acknowledged;
use crate::quorum::ServerSet;
use crate::version_vector::{Dot, Siblings, Version};

impl Server {
    /// §4.5: any server can receive a request. It contacts the responsible replicas unless it already knows
    /// that too few would reply; in that case nothing is stored anywhere, so it can report a definite
    /// failure.
    pub(super) fn on_request(&mut self, client: NodeId, request: Request, ctx: &mut Context<'_>) {
        if !self.takes(&request, ctx) {
            return;
        }
        let usual = if request.action == Action::Get { ctx.config.r } else { ctx.config.w };
        let needed = request.replicas.unwrap_or(usual).max(1);
        let (me, key) = (node(ctx.me), u64::from(request.key));
        if needed > ctx.config.n {
            let args = [me, u64::from(needed), key, u64::from(ctx.config.n)];
            ctx.note(Note::new(rules::REFUSE_TOO_MANY, args));
            return refuse(client, &request, ctx);
        }
        let targets = self.targets(request.key, request.action, needed, ctx);
        if targets.healthy < needed {
            let args = [me, key, u64::from(targets.healthy), u64::from(needed)];
            ctx.note(Note::new(rules::REFUSE, args));
            return refuse(client, &request, ctx);
        }
        self.coordinate(client, &request, needed, &targets, ctx);
    }

    /// Returns whether a request is new. Clients number their requests and have only one in progress.
    /// Repeating a write would restore a value that others have replaced, so writes are recorded on disk;
    /// repeating a read is harmless.
    fn takes(&mut self, request: &Request, ctx: &mut Context<'_>) -> bool {
        let Ticket { process, serial } = request.ticket;
        let last = self.taken.entry(process).or_default();
        if serial <= *last {
            return false;
        }
        *last = serial;
        if request.action != Action::Get && ctx.config.sync_writes {
            self.keep(Write::Take(request.ticket), ctx);
        }
        true
    }

    fn coordinate(
        &mut self,
        client: NodeId,
        request: &Request,
        needed: u8,
        targets: &Targets,
        ctx: &mut Context<'_>,
    ) {
        let Request { key, action, .. } = *request;
        let (task, rule) = match action {
            Action::Get => {
                (Task::Read { newest: Object::default(), answers: Vec::new() }, rules::COORDINATE_READ)
            }
            Action::Put(number) => (self.name_write(request, number, ctx), rules::COORDINATE_WRITE),
        };
        let count = targets.as_slice().len() as u64;
        ctx.note(Note::new(rule, [node(ctx.me), u64::from(key), count, u64::from(needed)]));
        let mut coordination = Coordination {
            op: self.next_op(),
            client,
            ticket: request.ticket,
            key,
            needed,
            task,
            asked: ServerSet::default(),
            answered: ServerSet::default(),
            stand_ins: Vec::new(),
            told: false,
            widened: false,
            began: ctx.now(),
        };
        for (target, hint) in targets.as_slice() {
            self.ask(&mut coordination, *target, *hint, ctx);
        }
        self.wait_for(coordination, ctx);
    }

    /// §4.4: a write gets a dot and the causal past that its client has seen. It is sent together with all
    /// versions of the key that this coordinator holds.
    fn name_write(&mut self, request: &Request, number: i64, ctx: &mut Context<'_>) -> Task {
        let rule = ctx.config.reconciliation;
        let dot = self.next_dot(ctx);
        // A coordinator finds its earlier writes in its store only if it is a home replica that stores all of them.
        let home = ctx.config.propagation == Propagation::All && self.is_home(request.key, ctx);
        let own = match rule {
            Reconciliation::LastWriterWins => Object::default(),
            Reconciliation::Siblings if home => self.kept(ctx).store.get(request.key),
            Reconciliation::Siblings => self.named_for_others.get(request.key),
        };
        let object = rule.write(&own, &request.context, dot, Stored { at: ctx.now(), number });
        if rule == Reconciliation::Siblings && !home {
            self.named_for_others.put(request.key, object.clone());
        }
        Task::Write(object, dot)
    }

    /// Sends the operation to one server, or handles it locally if the target is this server.
    pub(super) fn ask(
        &mut self,
        coordination: &mut Coordination,
        target: NodeId,
        hint: Option<NodeId>,
        ctx: &mut Context<'_>,
    ) {
        let (op, key) = (coordination.op, coordination.key);
        coordination.asked.insert(target);
        coordination.stand_ins.extend(hint.map(|home| (target, home)));
        match &coordination.task {
            Task::Write(object, _) if target == ctx.me => {
                self.accept(ctx.me, key, &object.clone(), hint, ctx);
                if !ctx.config.sync_writes {
                    coordination.answered.insert(target);
                }
            }
            Task::Write(object, _) => {
                let write = ReplicaWrite { op, key, object: object.clone(), hint };
                ctx.send(target, Message::Write(write));
            }
            Task::Read { .. } if target == ctx.me => {
                let object = self.known(key, ctx);
                count_answer(coordination, target, object, ctx);
            }
            Task::Read { .. } => ctx.send(target, Message::Read(op, key)),
        }
    }

    /// Tracks an operation until enough replicas have replied. One timer covers all operations. It keeps
    /// running when none remain, which is cheaper than cancelling it.
    fn wait_for(&mut self, mut coordination: Coordination, ctx: &mut Context<'_>) {
        if can_tell(&coordination, ctx) {
            self.tell(&mut coordination, ctx);
        }
        if self.ends(&coordination, ctx) {
            return;
        }
        self.coordinations.push(coordination);
        if !self.is_patient {
            self.is_patient = true;
            ctx.set_timer(timer::PATIENCE, ctx.config.replica_timeout);
        }
    }

    /// Leg A: a replica has stored the write.
    pub(super) fn on_ack(&mut self, from: NodeId, op: OpId, ctx: &mut Context<'_>) {
        let Some(at) = self.find(op) else { return };
        let coordination = &mut self.coordinations[at];
        if coordination.told {
            let args = [node(ctx.me), node(from), u64::from(coordination.key)];
            ctx.note(Note::new(rules::LATE_ACK, args));
        }
        coordination.answered.insert(from);
        self.note_count(at, rules::ACK, ctx);
        self.go_on(at, ctx);
    }

    /// Leg S: a replica returns its versions.
    pub(super) fn on_reply(&mut self, from: NodeId, op: OpId, object: Object, ctx: &mut Context<'_>) {
        let Some(at) = self.find(op) else { return };
        count_answer(&mut self.coordinations[at], from, object, ctx);
        self.note_count(at, rules::READ_REPLY, ctx);
        self.go_on(at, ctx);
    }

    /// The coordinator's own replica counts once its disk has this write or a later one. The client gets no
    /// response until the request's acceptance is recorded on disk.
    pub(super) fn count_own_disk(&mut self, ctx: &mut Context<'_>) {
        let mut at = 0;
        while at < self.coordinations.len() {
            let before = self.coordinations.len();
            if self.own_disk_has(at, ctx) {
                self.coordinations[at].answered.insert(ctx.me);
                self.note_count(at, rules::ACK, ctx);
            }
            self.go_on(at, ctx);
            // If the operation finished, the next one has moved into its slot.
            at += usize::from(self.coordinations.len() == before);
        }
    }

    fn own_disk_has(&self, at: usize, ctx: &Context<'_>) -> bool {
        let Coordination { task, asked, answered, key, .. } = &self.coordinations[at];
        let Task::Write(object, _) = task else { return false };
        let waits = asked.contains(ctx.me) && !answered.contains(ctx.me);
        let rule = ctx.config.reconciliation;
        waits && ctx.durable().known(*key).any(|known| rule.covers(known, object))
    }

    fn find(&self, op: OpId) -> Option<usize> {
        self.coordinations.iter().position(|coordination| coordination.op == op)
    }

    /// Emits a note for a counted reply.
    fn note_count(&self, at: usize, rule: u16, ctx: &mut Context<'_>) {
        let coordination = &self.coordinations[at];
        if !coordination.told {
            let (count, needed) = (u64::from(coordination.count()), u64::from(coordination.needed));
            let key = u64::from(coordination.key);
            ctx.note(Note::new(rule, [node(ctx.me), count, needed, key]));
        }
    }

    /// Responds to the client if enough replicas have replied, and ends the operation if it is complete.
    fn go_on(&mut self, at: usize, ctx: &mut Context<'_>) {
        let coordination = &self.coordinations[at];
        let tells = can_tell(coordination, ctx);
        if !tells && !coordination.told {
            return;
        }
        let mut coordination = self.coordinations.remove(at);
        if tells {
            self.tell(&mut coordination, ctx);
        }
        if !self.ends(&coordination, ctx) {
            self.coordinations.insert(at, coordination);
        }
    }

    /// Returns whether an operation is complete and, if so, performs its final step: read repair.
    fn ends(&mut self, coordination: &Coordination, ctx: &mut Context<'_>) -> bool {
        let over = coordination.is_over(ctx.config);
        if over {
            self.repair(coordination, ctx);
        }
        over
    }

    /// Responds to the client once W replicas have acknowledged or R have replied.
    pub(super) fn tell(&mut self, coordination: &mut Coordination, ctx: &mut Context<'_>) {
        coordination.told = true;
        let key = u64::from(coordination.key);
        let (me, count) = (node(ctx.me), u64::from(coordination.count()));
        let done = match &coordination.task {
            Task::Write(object, dot) => {
                ctx.note(Note::new(rules::WRITE_DONE, [me, count, key, node(coordination.client)]));
                if ctx.config.sync_writes {
                    let (key, by) = (coordination.key, coordination.count());
                    let object = version_alone(object, *dot, *dot);
                    self.trail.acknowledges(Acknowledged { key, object, by });
                }
                version_alone(object, *dot, as_its_client_may_know_it(object, *dot))
            }
            Task::Read { newest, .. } => {
                ctx.note(read_note(me, count, key, newest));
                newest.clone()
            }
        };
        answer(coordination, Outcome::Done(done), ctx);
    }
}

/// Returns whether enough replicas have replied and the write is recorded on disk, so that no duplicate of
/// its request is accepted after a crash.
pub(super) fn can_tell(coordination: &Coordination, ctx: &Context<'_>) -> bool {
    let Ticket { process, serial } = coordination.ticket;
    let remembered = || ctx.durable().store.taken().get(&process).is_some_and(|last| *last >= serial);
    let waits = ctx.config.sync_writes && !ctx.config.flaws.ack_before_durable;
    let needs_disk = waits && matches!(coordination.task, Task::Write(..));
    coordination.has_enough() && (!needs_disk || remembered())
}

/// Counts a replica's reply to a read.
fn count_answer(coordination: &mut Coordination, from: NodeId, object: Object, ctx: &Context<'_>) {
    if let Task::Read { newest, answers } = &mut coordination.task
        && !coordination.answered.contains(from)
    {
        coordination.answered.insert(from);
        *newest = ctx.config.reconciliation.join(newest, &object);
        if ctx.config.read_repair {
            answers.push((from, object));
        }
    }
}

fn read_note(me: u64, count: u64, key: u64, newest: &Object) -> Note {
    match newest.versions() {
        [] => Note::new(rules::READ_DONE, [me, count, key, value_arg(Value::Absent)]),
        [only] => Note::new(rules::READ_DONE, [me, count, key, value_arg(Value::Number(only.value.number))]),
        several => Note::new(rules::READ_DONE_SIBLINGS, [me, count, key, several.len() as u64]),
    }
}

/// Extracts the client's version from all versions of a key that the coordinator holds, and gives it the dot `name`.
fn version_alone(object: &Object, dot: Dot, name: Dot) -> Object {
    match object.versions() {
        [_] => object.clone(),
        several => {
            let written = several.iter().find(|version| version.dot == dot).cloned();
            written.map(|version| Siblings::single(Version { dot: name, ..version })).unwrap_or_default()
        }
    }
}

/// §4.4: a context that contains a dot implies all earlier dots of the same server. If one of those is a
/// sibling of this write, the client has not read it and would overwrite it unseen with its next write. The
/// client then gets a dot that implies nothing.
fn as_its_client_may_know_it(object: &Object, dot: Dot) -> Dot {
    let is_unread = |other: &Version<Stored>| other.dot != dot && other.dot.actor == dot.actor;
    let counter = if object.versions().iter().any(is_unread) { 0 } else { dot.counter };
    Dot { counter, ..dot }
}

/// Rejects a request. Nothing was or will be stored, even if a duplicate of the request arrives after a crash.
fn refuse(client: NodeId, request: &Request, ctx: &mut Context<'_>) {
    let answer = Message::Answer(Answer { ticket: request.ticket, result: Outcome::NotDone });
    match request.action {
        Action::Get => ctx.send(client, answer),
        Action::Put(_) => ctx.send_after_sync(client, answer),
    }
}

/// Sends the client the outcome of its operation.
pub(super) fn answer(coordination: &Coordination, result: Outcome, ctx: &mut Context<'_>) {
    let answer = Answer { ticket: coordination.ticket, result };
    ctx.send(coordination.client, Message::Answer(answer));
}
