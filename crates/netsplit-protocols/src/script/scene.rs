//! What a script's properties see: states, disks and the last event, as plain data.

use std::rc::Rc;

use netsplit_script::property::Scene;
use netsplit_script::script::Done;
use netsplit_script::turn::Reply;
use netsplit_script::{Data, Effect, Script, ScriptError, Turn};
use netsplit_sim::history::Value;

use super::Scripted;
use super::sequences::Call;
use crate::kit::prelude::*;

/// The scene after an event. Disks are omitted for a script that does not read them.
pub(super) fn of(world: &World<Scripted>, event: Rc<Data>) -> Scene {
    let servers = || world.topology().servers();
    let disk = |id| world.durable(id).0.iter().map(|(field, value)| (*field, Rc::clone(value))).collect();
    Scene {
        states: servers().map(|id| Some(Rc::clone(&world.server(id)?.state))).collect(),
        disks: if world.config().script.reads_disks() { servers().map(disk).collect() } else { Vec::new() },
        event,
        now: (world.now().0 / 1_000_000) as i64,
    }
}

/// An event of this kind in which nothing was sent.
pub(super) fn event(script: &Script, kind: &str, server: NodeId) -> Data {
    Event::new(script, kind, server, &[]).fields
}

/// An event is made for every handler call, so it gets only the fields that are read.
struct Event<'a> {
    script: &'a Script,
    fields: Data,
}

impl<'a> Event<'a> {
    fn new(script: &'a Script, kind: &str, server: NodeId, effects: &[Effect]) -> Self {
        Self { script, fields: Data::map() }
            .with("kind", &|| text(kind))
            .with("server", &|| number(server))
            .with("sent", &|| effects.iter().filter_map(|effect| sent(script, effect)).collect())
            .with("replies", &|| effects.iter().filter_map(reply).collect())
    }

    fn with(mut self, name: &str, value: &dyn Fn() -> Data) -> Self {
        if self.script.reads_of_event(name) {
            self.fields.set(name, value());
        }
        self
    }
}

/// The handler that a server runs.
pub(super) enum Trigger<'a> {
    Start,
    Message { from: NodeId, name: u8, body: &'a Data },
    Timer(u8),
    Request(netsplit_script::turn::Request),
    Action(&'a Call),
}

impl Trigger<'_> {
    /// Runs the handler.
    pub(super) fn handle(
        &self,
        script: &Script,
        state: &mut Data,
        is_disk_empty: bool,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        match *self {
            Self::Start if is_disk_empty && script.has_first_boot() => script.first_boot(state, turn),
            Self::Start => script.start(state, turn),
            Self::Message { from, name, body } => script.on_message((from, name, body), state, turn),
            Self::Timer(name) => script.on_timer(name, state, turn),
            Self::Request(request) => script.on_request(request, state, turn),
            Self::Action(Call { line, arguments }) => script.act(line, arguments, state, turn),
        }
    }
}

/// The event in which a server ran a handler with these effects.
pub(super) fn handled(script: &Script, server: NodeId, trigger: &Trigger<'_>, effects: &[Effect]) -> Data {
    let (event, names) = (|kind| Event::new(script, kind, server, effects), script.names());
    let event = match *trigger {
        Trigger::Start => event("start"),
        Trigger::Message { from, name, body } => event("message")
            .with("name", &|| text(&names.messages[usize::from(name)]))
            .with("from", &|| number(from))
            .with("body", &|| body.clone()),
        Trigger::Timer(name) => event("timer").with("name", &|| text(&names.timers[usize::from(name)])),
        Trigger::Request(request) => event("request").with("body", &|| Data::from(request)),
        Trigger::Action(call) => event("action").with("name", &|| text(&call.line.name)),
    };
    event.fields
}

/// A message for a server.
fn sent(script: &Script, effect: &Effect) -> Option<Data> {
    let Effect::Send { to, message, body } = effect else { return None };
    let name = text(&script.names().messages[usize::from(*message)]);
    Some(map([("to", number(*to)), ("name", name), ("body", Data::clone(body))]))
}

/// A successful response to a client.
fn reply(effect: &Effect) -> Option<Data> {
    let Effect::Reply { client, number: serial, answer: Reply::Done(value) } = effect else { return None };
    let value = match value {
        Value::Absent => Data::default(),
        Value::Number(value) => Data::from(*value),
    };
    Some(map([("client", number(*client)), ("number", Data::from(i64::from(*serial))), ("value", value)]))
}

fn map<const N: usize>(fields: [(&str, Data); N]) -> Data {
    let mut map = Data::map();
    fields.into_iter().for_each(|(name, value)| map.set(name, value));
    map
}

fn number(id: NodeId) -> Data {
    Data::from(i64::from(id.index()) + 1)
}

fn text(text: &str) -> Data {
    Data::from(text.to_owned())
}
