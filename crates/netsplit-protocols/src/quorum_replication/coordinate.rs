//! §4.5, §5: any server can coordinate reads and writes: it accepts a request and contacts the replicas.

use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::config::Propagation;
use super::coordination::{Coordination, Task};
use super::demand::Demand;
use super::disk::Write;
use super::job::Job;
use super::message::{Action, Answer, Manner, Message, Outcome, ReplicaWrite, Request, Ticket};
use super::object::{Object, Reconciliation, Stored};
use super::replies::count_answer;
use super::rules;
use super::server::Context;
use super::server::Server;
use crate::quorum::ServerSet;
use crate::version_vector::Cell;

impl Server {
    /// §4.5: any server can receive a request. It contacts the responsible replicas unless it already knows
    /// that too few would reply; in that case nothing is stored anywhere, so it can report a definite
    /// failure.
    pub(super) fn on_request(
        &mut self,
        client: NodeId,
        request: Request,
        manner: Manner,
        ctx: &mut Context<'_>,
    ) {
        if !self.takes(&request, ctx) {
            return;
        }
        if let Some((level, placement)) = manner.level.zip(self.ring.placement.as_ref()) {
            let demand = self.demand(&request, level, placement, ctx);
            return self.coordinate_at_level(client, &request, manner, demand, ctx);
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
        let rule =
            if request.action == Action::Get { rules::COORDINATE_READ } else { rules::COORDINATE_WRITE };
        ctx.note(Note::new(rule, [me, key, targets.as_slice().len() as u64, needed.into()]));
        let mut job = self.begin(client, &request, manner, needed, ctx);
        for (target, hint) in targets.as_slice() {
            self.ask(&mut job, *target, *hint, ctx);
        }
        self.wait_for(job, ctx);
    }

    /// As Cassandra: a level that the replicas which seem to be up cannot meet is *unavailable*. Only members
    /// coordinate, since a ring change waits for no others.
    fn coordinate_at_level(
        &mut self,
        client: NodeId,
        request: &Request,
        manner: Manner,
        demand: Demand,
        ctx: &mut Context<'_>,
    ) {
        let (me, needed, contacts) =
            (node(ctx.me), demand.needed(), self.contacts(request.action, &demand, ctx));
        if !self.is_member() {
            ctx.note(Note::new(rules::NOT_ON_RING, [me]));
            // A driver could not connect to it. Silence makes the client turn to another server.
            if !ctx.config.skip_dead_coordinator {
                refuse(client, request, ctx);
            }
            return;
        }
        if demand.count(contacts) < needed {
            ctx.note(Note::new(
                rules::UNAVAILABLE,
                [me, demand.noted(), needed.into(), demand.count(contacts).into()],
            ));
            return refuse(client, request, ctx);
        }
        let rule = if request.action == Action::Get { rules::READ_AT_LEVEL } else { rules::WRITE_AT_LEVEL };
        ctx.note(Note::new(rule, [me, request.key.into(), demand.noted(), needed.into()]));
        let down = demand.replicas.intersection(self.suspected);
        let mut job =
            Job { demand: Some(Box::new(demand)), ..self.begin(client, request, manner, needed, ctx) };
        self.trail.begins(&job);
        self.hint(&job, down, ctx);
        self.relay(&mut job, contacts, ctx).iter().for_each(|id| self.ask(&mut job, id, None, ctx));
        self.wait_for(job, ctx);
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

    /// An operation for which no replica has been asked yet.
    fn begin(
        &mut self,
        client: NodeId,
        request: &Request,
        manner: Manner,
        needed: u8,
        ctx: &mut Context<'_>,
    ) -> Job {
        let Request { key, action, .. } = *request;
        let task = match action {
            Action::Get => Task::Read { newest: Object::default(), answers: Vec::new() },
            Action::Put(number) => self.name_write(request, number, manner, ctx),
        };
        let coordination = Coordination {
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
        Job { coordination, demand: None }
    }

    /// §4.4: a write gets a dot and the causal past that its client has seen. It is sent together with all
    /// versions of the key that this coordinator holds.
    fn name_write(&mut self, request: &Request, number: i64, manner: Manner, ctx: &mut Context<'_>) -> Task {
        let rule = ctx.config.reconciliation;
        let dot = self.next_dot(ctx);
        // A coordinator finds its earlier writes in its store only if it is a home replica that stores all of them.
        let home = ctx.config.propagation == Propagation::All && self.is_home(request.key, ctx);
        let own = match rule {
            Reconciliation::LastWriterWins => Object::default(),
            Reconciliation::Siblings if home => self.kept(ctx).store.get(request.key),
            Reconciliation::Siblings => self.named_for_others.get(request.key),
        };
        let object = rule.write(
            &own,
            &request.context,
            dot,
            Stored { at: manner.timestamp.unwrap_or(ctx.now()), number },
        );
        if rule == Reconciliation::Siblings && !home {
            self.named_for_others.put(request.key, object.clone());
        }
        let cell = match manner {
            Manner { deletes: true, .. } => Cell::Tombstone,
            Manner { level: Some(_), .. } => Cell::Valued,
            _ => Cell::Dotted,
        };
        Task::Write(object.marked(cell), dot)
    }

    /// Sends the operation to one server, or handles it locally if the target is this server.
    pub(super) fn ask(
        &mut self,
        coordination: &mut Job,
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
}

/// Rejects a request. Nothing was or will be stored, even if a duplicate of the request arrives after a crash.
fn refuse(client: NodeId, request: &Request, ctx: &mut Context<'_>) {
    let answer = Message::Answer(Answer { ticket: request.ticket, result: Outcome::NotDone });
    match request.action {
        Action::Get => ctx.send(client, answer),
        Action::Put(_) => ctx.send_after_sync(client, answer),
    }
}
