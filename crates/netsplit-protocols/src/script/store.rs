//! The clients' values in the state of a script. In a sequence, `SHOW` names the fields that have them.

use netsplit_script::Data;
use netsplit_sim::describe::shown_value;
use netsplit_sim::describe::state_facts::OnlyValue;
use netsplit_sim::history::{Operation, Value};

use super::{Config, Scripted};
use crate::kit;
use crate::kit::prelude::*;

/// In a sequence, the field that maps keys to the clients' values.
pub(super) fn field(config: &Config) -> Option<&String> {
    config.sequence.as_ref().and(config.script.show()?.store.as_ref())
}

/// The state of a server. One that is down has what it would restart with.
pub(super) fn state_of(world: &World<Scripted>, id: NodeId) -> Data {
    let disk = || world.disk(id).state(&world.config().script);
    world.server(id).map_or_else(disk, |machine| Data::clone(&machine.state))
}

fn keys(config: &Config) -> std::ops::Range<u32> {
    0..config.sequence.as_ref().map_or(0, |sequence| sequence.names.keys.len() as u32)
}

/// What a state has under a key of that field.
fn number(config: &Config, state: &Data, key: u32) -> Option<i64> {
    let name = config.sequence.as_ref()?.names.keys.get(key as usize)?;
    state.get(field(config)?)?.get(name)?.value().as_int().ok()
}

/// What a server has in that field, if the sequence has a single key.
pub(super) fn only_value(config: &Config, state: &Data) -> Option<OnlyValue> {
    let [key] = &config.sequence.as_ref()?.names.keys[..] else { return None };
    Some(OnlyValue {
        key: key.clone(),
        versions: vec![shown_value(Value::Number(number(config, state, 0)?))],
    })
}

/// The writes in a server's log, in their order, if the script has a log.
pub(super) fn logged_writes(config: &Config, state: &Data) -> Option<Vec<Operation>> {
    let names = &config.sequence.as_ref()?.names;
    let [keys, values] = &config.script.show()?.writes[..] else { return None };
    let [keys, values] =
        [keys, values].map(|field| state.get(field).and_then(|list| list.items()).unwrap_or_default());
    let write = |(key, value): (&Data, &Data)| {
        let key = key.text()?;
        let key = names.keys.iter().position(|name| *name == key)?;
        Some(Operation::write(key as u32, value.value().as_int().ok()?))
    };
    Some(keys.iter().zip(&values).filter_map(write).collect())
}

/// What the running servers have in their stores.
pub(super) fn replicas(world: &World<Scripted>) -> Replicas {
    let config = world.config();
    let held = |key| {
        let running = world.topology().servers().filter_map(|id| Some((id, world.server(id)?)));
        running.map(move |(id, machine)| (id, Vec::from_iter(number(config, &machine.state, key))))
    };
    kit::replicas(keys(config).filter(|key| held(*key).any(|(_, numbers)| !numbers.is_empty())), held)
}

/// What a server has in its store and in its log.
pub(super) fn copies(world: &World<Scripted>, id: NodeId) -> Vec<StoredCopy> {
    let (config, state) = (world.config(), state_of(world, id));
    let value = |key| number(config, &state, key).map(Value::Number);
    let stored = keys(config).filter_map(|key| Some((key, value(key)?)));
    kit::copies_in_log(stored, logged_writes(config, &state).into_iter().flatten(), value)
}

/// Reports the values that a handler has overwritten. One that has also left the log is discarded instead.
pub(super) fn report_overwritten([before, after]: [&Data; 2], ctx: &mut ServerContext<'_, Scripted>) {
    let config = ctx.config;
    for key in keys(config) {
        if let Some((old, new)) = number(config, before, key).zip(number(config, after, key))
            && old != new
            && logged_writes(config, after).is_none_or(|log| log.contains(&Operation::write(key, old)))
        {
            ctx.give_up(key, Value::Number(old), Some(Value::Number(new)));
        }
    }
}
