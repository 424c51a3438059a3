//! What a script's properties see: states, disks and the last event, as plain data.

use netsplit_script::property::Scene;
use netsplit_script::turn::Reply;
use netsplit_script::{Data, Effect, Script};
use netsplit_sim::history::Value;

use super::Scripted;
use crate::kit::prelude::*;

/// The scene after an event. Disks are omitted for a script that does not read them.
pub(super) fn of(world: &World<Scripted>, event: Data) -> Scene {
    let (script, servers) = (&world.config().script, || world.topology().servers());
    let state = |id| Some(with_id(Data::clone(&world.server(id)?.state), id));
    let disk = |id| with_id(world.durable(id).state(script), id);
    let mut scene = Scene::default();
    scene.nodes = servers().filter_map(state).collect();
    scene.now = (world.now().0 / 1_000_000) as i64;
    scene.servers = world.topology().servers;
    if script.observes() {
        scene.disks = servers().map(disk).collect();
        scene.crashed = servers().filter(|id| world.server(*id).is_none()).map(disk).collect();
        scene.event = event;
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

fn with_id(mut state: Data, id: NodeId) -> Data {
    state.set("id", number(id));
    state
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
