//! Coordinates an operation across several replicas: multi-writer ABD (Lynch and Shvartsman 1997, §3), and
//! the single round trip that an available replica makes if a client requests more than one replica.

use netsplit_sim::describe::value_arg;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::config::Design;
use super::message::{Answer, Message, Refusal, Request, VersionInfo};
use super::rules;
use super::server::{Context, Server, answer_of, seen_in};
use super::state::{State, Tagged};
use super::types::{OpId, Tag};
use crate::quorum::ServerSet;

/// An operation in progress on its coordinator.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Coordination {
    /// Identifies the operation.
    pub id: OpId,
    /// The requested operation.
    pub operation: Operation,
    /// Number of replicas that must reply in each round trip, including the coordinator's own.
    pub needs: u32,
    /// Number of attempts remaining.
    pub attempts: u32,
    /// The current round trip.
    pub phase: Phase,
    /// For an update that is already accepted, the version information for its client. Other operations
    /// determine it when they finish.
    pub seen: Option<VersionInfo>,
}

/// The two round trips.
#[derive(Clone, Debug, Encode, Footprint)]
pub enum Phase {
    /// The replicas that have reported their state, and the join of those states.
    Query(ServerSet, State),
    /// The replicas that have durably stored the state, and that state.
    Store(ServerSet, State),
}

impl Coordination {
    /// The replicas that have replied in this round trip.
    pub fn answered(&self) -> ServerSet {
        match self.phase {
            Phase::Query(answered, _) | Phase::Store(answered, _) => answered,
        }
    }

    fn is_read(&self) -> bool {
        self.operation.function == Function::Read
    }

    /// The message sent to the replicas in this round trip.
    fn request(&self) -> Message {
        match &self.phase {
            Phase::Query(..) => Message::Query(self.id, self.operation.key),
            Phase::Store(_, state) => Message::Store(self.id, self.operation.key, state.clone()),
        }
    }
}

impl Server {
    /// The position of an operation among those that this server coordinates.
    pub(super) fn coordinates(&self, id: OpId) -> Option<usize> {
        self.coordinations.iter().position(|coordination| coordination.id == id)
    }

    /// §3: reads and writes both start by querying a majority.
    pub(super) fn query(&mut self, request: &Request, needs: u32, ctx: &mut Context<'_>) {
        let Request { id, operation, .. } = *request;
        let own = ctx.durable().state(operation.key, ctx.config.kind);
        let position = self.begin(id, operation, needs, Phase::Query(just(ctx.me), own), ctx);
        if needs > 1 {
            let (client, key) = (node(id.client), u64::from(operation.key));
            ctx.note(Note::new(rules::QUERY, [node(ctx.me), key, client, u64::from(needs)]));
            self.ask(position, ctx);
        }
        self.proceed(position, ctx);
    }

    fn begin(
        &mut self,
        id: OpId,
        operation: Operation,
        needs: u32,
        phase: Phase,
        ctx: &mut Context<'_>,
    ) -> usize {
        let mut attempts = ctx.config.attempts;
        if self.coordinations.is_empty() {
            ctx.set_timer(timer::RETRY, ctx.config.retry_interval);
        } else {
            // The timer is already running for other operations, and its remaining time is not a full attempt.
            attempts += 1;
        }
        self.coordinations.push_back(Coordination { id, operation, needs, attempts, phase, seen: None });
        self.coordinations.len() - 1
    }

    /// Replicates an update that an available replica has accepted, when its client requires more replicas to store it.
    pub(super) fn store_at_more(
        &mut self,
        request: &Request,
        state: State,
        seen: VersionInfo,
        ctx: &mut Context<'_>,
    ) {
        let Request { id, operation, .. } = *request;
        let needs = ctx.config.needs(&operation);
        let position = self.begin(id, operation, needs, Phase::Store(ServerSet::default(), state), ctx);
        self.coordinations[position].seen = Some(seen);
        self.ask(position, ctx);
    }

    /// Sends the request to all replicas that have not replied. A store request is sent only once its value
    /// and the record of the accepted request are on this server's disk, so that no crash lets a duplicate
    /// take effect.
    fn ask(&self, position: usize, ctx: &mut Context<'_>) {
        let coordination = &self.coordinations[position];
        let answered = coordination.answered();
        for peer in ctx.peers().filter(|peer| !answered.contains(*peer)) {
            match &coordination.phase {
                Phase::Query(..) => ctx.send(peer, coordination.request()),
                Phase::Store(..) => ctx.send_after_sync(peer, coordination.request()),
            }
        }
    }

    /// §3: a replica reports its durable state, so that a crash cannot undo what it reported.
    pub(super) fn on_query(from: NodeId, id: OpId, key: u32, ctx: &mut Context<'_>) {
        let state = ctx.durable().state(key, ctx.config.kind);
        ctx.send(from, Message::QueryReply(id, state));
    }

    /// §3: of the reported states, the one with the highest tag wins.
    pub(super) fn on_query_reply(&mut self, from: NodeId, id: OpId, told: &State, ctx: &mut Context<'_>) {
        let Some(position) = self.coordinates(id) else { return };
        let coordination = &mut self.coordinations[position];
        let Phase::Query(answered, best) = &mut coordination.phase else { return };
        ctx.note(told_note(ctx.me, from, coordination.operation.key, told));
        answered.insert(from);
        *best = best.join(told);
        self.proceed(position, ctx);
    }

    /// §3: a replica stores a value with a higher tag than its own, and acknowledges once that is durable.
    pub(super) fn on_store(from: NodeId, id: OpId, key: u32, state: &State, ctx: &mut Context<'_>) {
        match state {
            State::Tagged(tagged) => {
                let own = ctx.disk().state(key, ctx.config.kind);
                let (me, shown) = (node(ctx.me), u64::from(key));
                ctx.note(if own.covers(state) {
                    Note::new(rules::STORE_KNOWN, [me, shown])
                } else {
                    Note::new(rules::STORE, [me, value_arg(tagged.value), shown, tagged.tag.number])
                });
                Self::put(key, state, ctx);
            }
            _ => Self::join_in(from, key, state, false, ctx),
        }
        ctx.send_after_sync(from, Message::StoreReply(id));
    }

    /// §3: the operation completes once enough replicas have stored the value.
    pub(super) fn on_store_reply(&mut self, from: NodeId, id: OpId, ctx: &mut Context<'_>) {
        let Some(position) = self.coordinates(id) else { return };
        let coordination = &mut self.coordinations[position];
        let Phase::Store(stored, _) = &mut coordination.phase else { return };
        stored.insert(from);
        let (count, needs) = (u64::from(stored.count()), u64::from(coordination.needs));
        ctx.note(Note::new(rules::STORED_BY, [node(ctx.me), node(from), count, needs]));
        self.proceed(position, ctx);
    }

    /// The coordinator's own replica counts once the value is durable on its disk.
    pub(super) fn count_own_disk(&mut self, ctx: &mut Context<'_>) {
        let mut position = 0;
        while position < self.coordinations.len() {
            if !self.counts_own_disk(position, ctx) || !self.proceed(position, ctx) {
                position += 1;
            }
        }
    }

    /// Counts the coordinator's own replica if the value is durable. Returns whether it was newly counted.
    fn counts_own_disk(&mut self, position: usize, ctx: &Context<'_>) -> bool {
        let coordination = &mut self.coordinations[position];
        let Phase::Store(stored, state) = &mut coordination.phase else { return false };
        let own = ctx.durable().state(coordination.operation.key, ctx.config.kind);
        let counts = !stored.contains(ctx.me) && own.covers(state);
        if counts {
            stored.insert(ctx.me);
        }
        counts
    }

    /// Proceeds if enough replicas have replied. Returns whether the operation ended as a result.
    fn proceed(&mut self, position: usize, ctx: &mut Context<'_>) -> bool {
        let coordination = &self.coordinations[position];
        if coordination.answered().count() < coordination.needs {
            return false;
        }
        match &coordination.phase {
            Phase::Query(_, best) => {
                let best = best.clone();
                self.end_query(position, best, ctx)
            }
            Phase::Store(_, state) => {
                let state = state.clone();
                self.finish(position, &state, ctx);
                true
            }
        }
    }

    /// §3: a write stores its value under a higher tag, and a read writes back the value it read, so that no
    /// later read sees an older one. A read of fewer replicas than a majority skips the write-back.
    fn end_query(&mut self, position: usize, best: State, ctx: &mut Context<'_>) -> bool {
        let coordination = &self.coordinations[position];
        let is_quick = coordination.needs < ctx.config.majority() || ctx.config.design == Design::Ap;
        if coordination.is_read() && (is_quick || ctx.config.flaws.read_without_write_back) {
            if !is_quick {
                ctx.note(Note::new(rules::SKIP_WRITE_BACK, [node(ctx.me)]));
            }
            self.answer_without_write_back(position, &best, ctx);
            return true;
        }
        let state = if coordination.is_read() {
            ctx.note(read_note(ctx.me, coordination.id.client, &best));
            best
        } else {
            Self::tagged(coordination, &best, ctx)
        };
        self.store(position, state, ctx)
    }

    /// §3: the new tag has a higher number than any that a majority reported, and the writer breaks ties.
    fn tagged(coordination: &Coordination, best: &State, ctx: &mut Context<'_>) -> State {
        let highest = best.tag().unwrap_or_default();
        let writer = (!ctx.config.flaws.tag_without_client).then_some(coordination.id);
        let tag = Tag { number: highest.number + 1, writer };
        let told = u64::from(coordination.answered().count());
        let client = node(coordination.id.client);
        ctx.note(Note::new(rules::CHOOSE_TAG, [node(ctx.me), told, client, tag.number]));
        if writer.is_none() {
            ctx.note(Note::new(rules::OMIT_WRITER, [node(ctx.me), client, tag.number]));
        }
        State::Tagged(Tagged { tag, value: coordination.operation.value })
    }

    /// Starts the second round trip. Returns whether the operation has ended, which happens if one replica is
    /// enough and it has already stored the value.
    fn store(&mut self, position: usize, state: State, ctx: &mut Context<'_>) -> bool {
        let key = self.coordinations[position].operation.key;
        self.coordinations[position].phase = Phase::Store(ServerSet::default(), state.clone());
        Self::put(key, &state, ctx);
        self.ask(position, ctx);
        self.counts_own_disk(position, ctx) && self.proceed(position, ctx)
    }

    fn answer_without_write_back(&mut self, position: usize, best: &State, ctx: &mut Context<'_>) {
        let client = node(self.coordinations[position].id.client);
        let note = match answer_of(best) {
            Answer::Done(value) => {
                Note::new(rules::ANSWER_WITHOUT_WRITE_BACK, [node(ctx.me), client, value_arg(value)])
            }
            _ => {
                let key = u64::from(self.coordinations[position].operation.key);
                let count = best.numbers().len() as u64;
                Note::new(rules::ANSWER_LOCALLY_MANY, [node(ctx.me), client, key, count])
            }
        };
        ctx.note(note);
        let id = self.end(position, ctx).id;
        Self::reply(id, answer_of(best), seen_in(best), ctx);
    }

    fn finish(&mut self, position: usize, state: &State, ctx: &mut Context<'_>) {
        let coordination = self.end(position, ctx);
        let (count, needs) = (coordination.answered().count(), coordination.needs);
        let rule = if coordination.is_read() { rules::WRITE_BACK_DONE } else { rules::ON_ENOUGH };
        let client = node(coordination.id.client);
        ctx.note(Note::new(rule, [node(ctx.me), count.into(), needs.into(), client]));
        let answer = if coordination.is_read() {
            answer_of(state)
        } else {
            Answer::Done(coordination.operation.value)
        };
        let seen = coordination.seen.unwrap_or_else(|| seen_in(state));
        Self::reply(coordination.id, answer, seen, ctx);
    }

    /// On a timeout, resends to the replicas that have not replied, until no attempts remain.
    pub(super) fn on_replicas_silent(&mut self, ctx: &mut Context<'_>) {
        let mut position = 0;
        while position < self.coordinations.len() {
            let coordination = &mut self.coordinations[position];
            coordination.attempts -= 1;
            if coordination.attempts == 0 {
                self.give_up(position, ctx);
                continue;
            }
            let client = node(coordination.id.client);
            ctx.note(Note::new(rules::ASK_AGAIN, [node(ctx.me), client]));
            self.ask(position, ctx);
            position += 1;
        }
        if !self.coordinations.is_empty() {
            ctx.set_timer(timer::RETRY, ctx.config.retry_interval);
        }
    }

    /// Gives up. If no store request has been sent, the operation is rejected; otherwise its outcome is unknown.
    fn give_up(&mut self, position: usize, ctx: &mut Context<'_>) {
        let coordination = self.end(position, ctx);
        let calls_it_failed = ctx.config.flaws.timeout_is_failure && !coordination.is_read();
        let (rule, answer) = match coordination.phase {
            Phase::Query(..) => (rules::REFUSE_TOO_FEW, Answer::Refused(Refusal::TooFew)),
            Phase::Store(..) if calls_it_failed => {
                ctx.note(Note::new(rules::REPORT_FAILURE, [node(ctx.me)]));
                (rules::CALL_IT_FAILED, Answer::Refused(Refusal::OutOfTime))
            }
            Phase::Store(..) => (rules::CANNOT_TELL, Answer::Unknown),
        };
        let (count, needs) = (coordination.answered().count(), coordination.needs);
        let client = node(coordination.id.client);
        ctx.note(Note::new(rule, [node(ctx.me), count.into(), needs.into(), client]));
        Self::reply(coordination.id, answer, VersionInfo::Nothing, ctx);
    }

    fn end(&mut self, position: usize, ctx: &mut Context<'_>) -> Coordination {
        let ended = self.coordinations.remove(position).expect("the operation is in progress");
        if self.coordinations.is_empty() {
            ctx.cancel_timer(timer::RETRY);
        }
        ended
    }
}

fn just(server: NodeId) -> ServerSet {
    let mut set = ServerSet::default();
    set.insert(server);
    set
}

fn told_note(me: NodeId, from: NodeId, key: u32, told: &State) -> Note {
    match told {
        State::Tagged(Tagged { tag, value }) => {
            Note::new(rules::QUERY_ANSWERED, [node(me), value_arg(*value), node(from), tag.number])
        }
        _ => Note::new(rules::QUERY_ANSWERED_PLAIN, [node(me), node(from), u64::from(key)]),
    }
}

fn read_note(me: NodeId, client: NodeId, best: &State) -> Note {
    let (number, value) = match best {
        State::Tagged(Tagged { tag, value }) => (tag.number, *value),
        _ => (0, Value::Absent),
    };
    Note::new(rules::WRITE_BACK, [node(me), value_arg(value), number, node(client)])
}
