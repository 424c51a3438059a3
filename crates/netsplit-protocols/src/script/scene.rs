//! What a script's properties see: states, disks and the last event, as plain data.

use std::rc::Rc;

use netsplit_script::property::Scene;
use netsplit_script::script::Done;
use netsplit_script::turn::Reply;
use netsplit_script::{Data, Effect, Script, ScriptError, Turn};
use netsplit_sim::history::Value;

use super::Scripted;
use crate::kit::prelude::*;

/// The scene after an event. Disks are omitted for a script that does not read them.
pub(super) fn of(world: &World<Scripted>, event: Rc<Data>) -> Scene {
    let servers = || world.topology().servers();
    let disk = |id| world.durable(id).0.iter().map(|(field, value)| (*field, Rc::clone(value))).collect();
    let mut scene = Scene::default();
    scene.states = servers().map(|id| Some(Rc::clone(&world.server(id)?.state))).collect();
    scene.now = (world.now().0 / 1_000_000) as i64;
    if world.config().script.observes() {
        (scene.disks, scene.event) = (servers().map(disk).collect(), event);
    }
    scene
}

/// An event of this kind in which nothing was sent.
pub(super) fn event(kind: &str, server: NodeId) -> Data {
    let nothing = || Data::from_iter([]);
    map([("kind", text(kind)), ("server", number(server)), ("sent", nothing()), ("replies", nothing())])
}

/// The handler that a server runs.
pub(super) enum Trigger<'a> {
    Start,
    Message { from: NodeId, name: u8, body: &'a Data },
    Timer(u8),
    Request(netsplit_script::turn::Request),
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
        }
    }
}

/// The event in which a server ran a handler with these effects.
pub(super) fn handled(script: &Script, server: NodeId, trigger: &Trigger<'_>, effects: &[Effect]) -> Data {
    let message = |name: u8| text(&script.names().messages[usize::from(name)]);
    let (kind, details) = match trigger {
        Trigger::Start => ("start", Vec::new()),
        Trigger::Message { from, name, body } => {
            ("message", vec![("name", message(*name)), ("from", number(*from)), ("body", Data::clone(body))])
        }
        Trigger::Timer(name) => ("timer", vec![("name", text(&script.names().timers[usize::from(*name)]))]),
        Trigger::Request(request) => ("request", vec![("body", Data::from(*request))]),
    };
    let sent = effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, message: name, body } => {
            Some(map([("to", number(*to)), ("name", message(*name)), ("body", Data::clone(body))]))
        }
        _ => None,
    });
    let mut event = event(kind, server);
    details.into_iter().for_each(|(name, value)| event.set(name, value));
    event.set("sent", sent.collect());
    event.set("replies", effects.iter().filter_map(reply).collect());
    event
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
