//! From requests to replies (§4.1, §4.2): pending requests, in-order execution and responses.

use netsplit_sim::describe::value_arg;
use netsplit_sim::history::Function;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::about::timer;
use super::message::{Message, Reply};
use super::proposal::Request;
use super::rules;
use super::server::{Context, Role, Server};
use super::state_machine::Answer;

impl Server {
    /// §4.1, §4.2: resends the reply to a request that was already executed. Any other request gets a
    /// sequence number from the primary, to which backups forward client requests.
    pub(super) fn on_request(&mut self, from: NodeId, request: Request, ctx: &mut Context<'_>) {
        if self.state.has_executed(&request) {
            self.reply(&request, ctx);
            return;
        }
        self.wait_for(request, ctx);
        self.propose(ctx);
        if from.is_client() {
            self.pass_on(&request, ctx);
        }
    }

    /// §4.2: a backup relays a request to the primary.
    pub(super) fn pass_on(&self, request: &Request, ctx: &mut Context<'_>) {
        if self.role == Role::Backup {
            let primary = ctx.disk().view.primary(ctx.topology.servers);
            ctx.note(Note::new(rules::PASS_ON, [node(ctx.me), node(request.client), node(primary)]));
            Self::send(primary, Message::Request(*request), ctx);
        }
    }

    /// §4.4: a server that knows of a request gives the primary a limited time to get it executed.
    pub(super) fn wait_for(&mut self, request: Request, ctx: &mut Context<'_>) {
        if self.state.has_executed(&request) {
            return;
        }
        match self.waiting.iter_mut().find(|known| known.client == request.client) {
            // A client's later request replaces the one that it no longer waits for.
            Some(known) => *known = request.max(*known),
            None => {
                self.waiting.push(request);
                if self.waiting.len() == 1 {
                    self.restart_timers(ctx);
                }
            }
        }
    }

    /// §4.2: executes committed requests in sequence number order, without gaps.
    pub(super) fn execute(&mut self, ctx: &mut Context<'_>) {
        let before = self.state.last_executed();
        while let Some((request, answer)) = self.execute_next(ctx) {
            ctx.note(executed_note(node(ctx.me), self, request.as_ref(), answer));
            if let Some(request) = request {
                self.reply(&request, ctx);
            }
            if ctx.config.is_checkpoint(self.state.last_executed()) {
                self.multicast(&Message::Checkpoint(self.state.clone()), ctx);
            }
        }
        if self.state.last_executed() > before {
            self.go_on(ctx);
        }
    }

    /// Executes the next sequence number if this server knows the request committed for it. Nothing more is
    /// needed after a restart, because the messages were sent before.
    pub(super) fn execute_next(
        &mut self,
        ctx: &mut Context<'_>,
    ) -> Option<(Option<Request>, Option<Answer>)> {
        let next = ctx.disk().entry(self.state.last_executed().next()).committed?;
        let request = next.proposal.request;
        let old = request.map(|request| (request.operation.key, self.state.value(request.operation.key)));
        let answer = self.state.execute(request.as_ref());
        if let Some((key, old)) = old {
            ctx.give_up(key, old, Some(self.state.value(key)));
        }
        if ctx.config.is_checkpoint(self.state.last_executed()) {
            self.count_checkpoint(ctx.me, self.state.clone());
        }
        Some((request, answer))
    }

    /// After progress, drops executed requests from the waiting list and uses any newly available sequence numbers.
    pub(super) fn go_on(&mut self, ctx: &mut Context<'_>) {
        let first = self.waiting.first().copied();
        let state = &self.state;
        self.waiting.retain(|request| !state.has_executed(request));
        self.failed_views = 0;
        if self.waiting.first() != first.as_ref() {
            self.restart_timers(ctx);
        }
        self.propose(ctx);
    }

    /// §4.4: the timers run for the oldest pending request, so that a primary cannot starve a client. While
    /// the server waits for a view, the view change controls them instead.
    pub(super) fn restart_timers(&mut self, ctx: &mut Context<'_>) {
        if self.role == Role::Waiting {
            return;
        }
        if self.waiting.is_empty() {
            ctx.cancel_timer(timer::VIEW_CHANGE);
            ctx.cancel_timer(timer::STATUS);
        } else {
            ctx.set_timer(timer::VIEW_CHANGE, self.patience(ctx));
            ctx.set_timer(timer::STATUS, ctx.config.status_interval);
        }
    }

    /// §4.2: every server replies directly to the client.
    fn reply(&self, request: &Request, ctx: &mut Context<'_>) {
        if let Some(answer) = self.state.answer_to(request) {
            let (view, timestamp) = (ctx.disk().new_view.view, request.timestamp);
            let answer = Self::told_to_client(request, answer, ctx);
            Self::send(request.client, Message::Reply(Reply { view, timestamp, answer }), ctx);
        }
    }
}

fn executed_note(me: u64, server: &Server, request: Option<&Request>, answer: Option<Answer>) -> Note {
    let number = server.state.last_executed().0;
    let (rule, operation) = match (request, answer) {
        (None, _) => return Note::new(rules::EXECUTE_NULL, [me, number]),
        (Some(request), None) => {
            return Note::new(rules::EXECUTE_REPEATED, [me, number, node(request.client)]);
        }
        (Some(request), Some(Answer::NotExpected)) => (rules::EXECUTE_REFUSED, request.operation),
        (Some(request), Some(Answer::Done(_))) => {
            let is_read = request.operation.function == Function::Read;
            (if is_read { rules::EXECUTE_READ } else { rules::EXECUTE_WRITE }, request.operation)
        }
    };
    let value = value_arg(server.state.value(operation.key));
    Note::new(rule, [me, number, u64::from(operation.key), value])
}
