//! A server that runs a script.

use std::rc::Rc;

use netsplit_script::functions::index_of;
use netsplit_script::turn::{Reply, Request};
use netsplit_script::{Data, Effect, Script, Turn};
use netsplit_sim::describe::{notation, value_arg};
use netsplit_sim::history::Value;
use netsplit_sim::id::OrderName;
use netsplit_sim::note::{self, int};

use super::about::{self, rules};
use super::properties::explain;
use super::scene::{self, Trigger};
use super::{Called, Kept, Message, OF_CLIENTS, Scripted};
use crate::kit::client::Answer;
use crate::kit::prelude::*;

/// The state of a server.
#[derive(Clone, Debug, Encode, Footprint)]
pub struct Machine {
    /// The value that handlers see as `this`. Replaced only when a handler changes it.
    pub(super) state: Rc<Data>,
    /// Timers that restart whenever they expire.
    again: BTreeMap<u8, SimDuration>,
    /// Line and column of the error that stopped the server.
    pub(super) stopped: Option<(u16, u16)>,
    /// The error message.
    #[encode(skip)]
    pub(super) why: Data,
    /// The last handler call, if the script's properties look at events.
    #[encode(skip)]
    pub(super) event: Rc<Data>,
    /// Whether that call has ended with `impossible`.
    #[encode(skip)]
    pub(super) has_refused: bool,
}

type Context<'a> = ServerContext<'a, Scripted>;

/// Maximum interval between events if the script has a recurring property.
pub(super) const LOOKS_EVERY: SimDuration = SimDuration::from_millis(1_000);

/// The timer that forces these events.
fn look(ctx: &Context<'_>) -> TimerName {
    TimerName(about::OF_CLIENTS + ctx.config.script.names().timers.len() as u8)
}

impl Server<Scripted> for Machine {
    fn boot(ctx: &mut Context<'_>) -> Self {
        let state = Rc::new(ctx.disk().state(&ctx.config.script));
        let mut machine = Self {
            state,
            again: BTreeMap::new(),
            stopped: None,
            why: Data::default(),
            event: Rc::default(),
            has_refused: false,
        };
        machine.run(ctx, &Trigger::Start);
        if ctx.config.script.names().expects_again() && ctx.config.sequence.is_none() {
            ctx.set_timer(look(ctx), LOOKS_EVERY);
        } else if machine.stopped.is_some() {
            // Released runs have this event, so their digests need it.
            ctx.set_timer(look(ctx), SimDuration::from_millis(1));
        }
        machine
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Own(name, _, body) => {
                self.run(ctx, &Trigger::Message { from, name, body: &body });
            }
            Message::Client(ClientMessage::Request(number, operation)) => {
                let request = Request { client: from, number, operation };
                // A script sees a key by its name, which must not depend on what is being displayed.
                let names = ctx.config.sequence.as_ref().map(|sequence| &sequence.names);
                notation::with(names, || self.run(ctx, &Trigger::Request(request)));
                if self.has_refused {
                    ctx.send_after_sync(from, Message::Client(ClientMessage::Reply(number, Answer::Refused)));
                }
            }
            Message::Client(ClientMessage::Reply(..)) => {}
        }
    }

    fn on_order(&mut self, OrderName(number): OrderName, ctx: &mut Context<'_>) {
        if let Some(call) = ctx.config.sequence.as_ref().and_then(|it| it.calls.get(usize::from(number))) {
            self.run(ctx, &Trigger::Action(call));
        }
    }

    fn on_timer(&mut self, timer: TimerName, ctx: &mut Context<'_>) {
        if timer == look(ctx) {
            if ctx.config.script.names().expects_again() {
                ctx.set_timer(timer, LOOKS_EVERY);
            }
            return;
        }
        let name = timer.0 - about::OF_CLIENTS;
        if let Some(after) = self.again.get(&name).filter(|_| self.stopped.is_none()) {
            ctx.set_timer(timer, *after);
        }
        self.run(ctx, &Trigger::Timer(name));
    }
}

impl Machine {
    /// Runs a handler, unless an earlier one has failed, and applies its effects.
    fn run(&mut self, ctx: &mut Context<'_>, trigger: &Trigger<'_>) {
        if self.stopped.is_some() {
            return;
        }
        let turn = Turn {
            me: ctx.me,
            servers: ctx.topology.servers,
            clients: ctx.topology.clients,
            now: ctx.now().0 / 1_000_000,
            under_way: ctx.under_way(),
            draw: ctx.next_draw(0),
        };
        let mut state = Data::clone(&self.state);
        let script = Rc::clone(&ctx.config.script);
        let ended = trigger.handle(&script, &mut state, ctx.disk().0.is_empty(), turn);
        for line in script.take_printed() {
            ctx.note(Note::new(rules::PRINT, [node(ctx.me), line]));
        }
        let refusal = script.take_refusal();
        self.has_refused = refusal.is_some();
        refusal.into_iter().for_each(|reason| ctx.note(explain(&script, 0, reason)));
        let has_changed = state != *self.state;
        if has_changed {
            super::store::report_overwritten([&self.state, &state], ctx);
            self.state = Rc::new(state);
        }
        match ended {
            Ok(done) => {
                if done.drew {
                    let _used = ctx.draw(0);
                }
                if script.observes() {
                    self.event = Rc::new(scene::handled(&script, ctx.me, trigger, &done.effects));
                }
                if has_changed {
                    self.keep(ctx);
                }
                done.effects.into_iter().for_each(|effect| self.carry_out(effect, trigger, ctx));
            }
            Err(mistake) => {
                ctx.note(Note::new(rules::MISTAKE, [node(ctx.me), note::text(&mistake.to_string())]));
                self.stopped = Some((mistake.line, mistake.column));
                self.why = Data::from(mistake.to_string());
            }
        }
    }

    /// The error that stopped the server, with its line and column.
    pub(super) fn error(&self) -> Option<String> {
        self.stopped.map(|_| self.why.to_string())
    }

    /// Persists the durable fields that have changed.
    fn keep(&self, ctx: &mut Context<'_>) {
        for (field, name) in (0..).zip(&ctx.config.script.names().on_disk) {
            if !ctx.disk().0.get(&field).is_some_and(|kept| self.state.has(name, kept))
                && let Some(value) = self.state.get(name)
            {
                ctx.persist((field, value));
            }
        }
    }

    fn carry_out(&mut self, effect: Effect, trigger: &Trigger<'_>, ctx: &mut Context<'_>) {
        match effect {
            // Sent after the sync, so that no node learns of state that a crash could still undo.
            Effect::Send { to, message, body } => {
                let name = ctx.config.described.about.messages[usize::from(OF_CLIENTS + message)].name;
                let is_answer = matches!(trigger, Trigger::Message { from, .. } if *from == to);
                ctx.send_after_sync(to, Message::Own(message, Called { name, is_answer }, body));
            }
            Effect::Start { timer, after, again } => {
                if again {
                    self.again.insert(timer, after);
                } else {
                    self.again.remove(&timer);
                }
                ctx.set_timer(TimerName(about::OF_CLIENTS + timer), after);
            }
            Effect::Stop { timer } => {
                self.again.remove(&timer);
                ctx.cancel_timer(TimerName(about::OF_CLIENTS + timer));
            }
            Effect::Say { sentence, values } => ctx.note(said(&ctx.config.script, sentence, values)),
            Effect::Reply { client, number, answer } => {
                let answer = match answer {
                    Reply::Done(value) => Answer::Done(value),
                    Reply::Refused => Answer::Refused,
                    Reply::Ask(server) => Answer::Ask(server),
                };
                ctx.send_after_sync(client, Message::Client(ClientMessage::Reply(number, answer)));
            }
        }
    }
}

/// The note for one of a script's sentences.
pub(super) fn said(script: &Script, sentence: u16, values: [i64; 4]) -> Note {
    let text = &script.names().sentences[usize::from(sentence)];
    Note { rule: rules::ALL.len() as u16 + sentence, args: arguments(text, values) }
}

/// Converts a script's numbers to the arguments that the message's placeholders expect.
fn arguments(sentence: &str, values: [i64; 4]) -> [u64; 4] {
    let mut kinds = sentence.split('{').skip(1).map(|rest| rest.split('}').next().unwrap_or(""));
    values.map(|value| match kinds.next() {
        Some("node") => index_of(value).map_or(0, |index| node(NodeId::server(index))),
        Some("value") => value_arg(Value::Number(value)),
        _ => int(value),
    })
}

impl Kept {
    /// The state that a server has when it boots from this disk.
    pub(super) fn state(&self, script: &Script) -> Data {
        let mut state = Data::map();
        for (field, value) in &self.0 {
            state.set(&script.names().on_disk[usize::from(*field)], Data::clone(value));
        }
        state
    }
}
