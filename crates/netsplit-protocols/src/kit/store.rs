//! A last-write-wins key-value store on disk, ordered by the clocks of the servers that accepted the writes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use netsplit_sim::clock::LocalTime;
use netsplit_sim::copies::StoredCopy;
use netsplit_sim::describe::state_facts::OnlyValue;
use netsplit_sim::describe::{Panel, Replicas, TablePanel, shown_key, shown_value, value_arg};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol::{Disk, Protocol};
use netsplit_sim::world::World;
use netsplit_words::say;

use super::client::Answer;

/// A timestamped value. Later updates compare greater; ties go to the higher server id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Encode, Footprint)]
pub struct Update {
    written: LocalTime,
    by: NodeId,
    number: i64,
}

impl Update {
    /// The written value.
    pub(crate) fn value(self) -> Value {
        Value::Number(self.number)
    }

    /// Formats the update with its key: `x = B`.
    pub(crate) fn shown(self, key: u32) -> String {
        format!("{} = {}", shown_key(key), shown_value(self.value()))
    }

    /// The value, encoded as a note argument.
    pub(crate) fn arg(self) -> u64 {
        value_arg(self.value())
    }
}

/// A server's stored update for each key. Clones share the data.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Store(Rc<BTreeMap<u32, Update>>);

impl Disk for Store {
    type Write = (u32, Update);

    fn apply(&mut self, (key, update): &Self::Write) {
        Rc::make_mut(&mut self.0).insert(*key, *update);
    }
}

impl Store {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn get(&self, key: u32) -> Option<Update> {
        self.0.get(&key).copied()
    }

    /// Returns the response from the local store, and the update if the operation is a write. The update is
    /// ordered after the stored value, regardless of the clock.
    pub(crate) fn serve(
        &self,
        operation: &Operation,
        by: NodeId,
        now: LocalTime,
    ) -> (Answer, Option<Update>) {
        let held = self.get(operation.key);
        match (operation.function, operation.value) {
            (Function::Read, _) => (Answer::Done(held.map_or(Value::Absent, Update::value)), None),
            (Function::Write, Value::Number(number)) => {
                let written = held.map_or(now, |held| now.max(LocalTime(held.written.0 + 1)));
                (Answer::Done(operation.value), Some(Update { written, by, number }))
            }
            _ => (Answer::Refused, None),
        }
    }

    /// Finds a key whose value is missing here or older than in `other`.
    pub(crate) fn behind(&self, other: &Self) -> Option<u32> {
        if Rc::ptr_eq(&self.0, &other.0) {
            return None;
        }
        let is_behind = |(key, update): &(&u32, &Update)| self.get(**key) < Some(**update);
        other.0.iter().find(is_behind).map(|(key, _)| *key)
    }

    /// A table with one row per key.
    pub(crate) fn panel(&self) -> Panel {
        let row = |(key, update): (&u32, &Update)| vec![shown_key(*key), shown_value(update.value())];
        let rows = self.0.iter().map(row).collect();
        Panel::Table(TablePanel {
            title: say!("stored values"),
            columns: vec![say!("key"), say!("value")],
            rows,
        })
    }

    /// The key and its value, if there is no other key.
    pub(crate) fn only_value(&self) -> Option<OnlyValue> {
        let (key, update) = self.0.first_key_value().filter(|_| self.0.len() == 1)?;
        Some(super::shown::only_value(shown_key(*key), &shown_value(update.value())))
    }

    /// Its copies of these keys.
    pub(crate) fn copies(&self, keys: &[u32]) -> Vec<StoredCopy> {
        let copy = |key: &u32| {
            let update = self.get(*key)?;
            Some(StoredCopy {
                key: *key,
                value: update.value(),
                rank: Some(update.written.0),
                is_overwritten: false,
            })
        };
        keys.iter().filter_map(copy).collect()
    }

    /// The number under a key, if it has one.
    fn numbers(&self, key: u32) -> Vec<i64> {
        self.get(key).map(|update| update.number).into_iter().collect()
    }
}

/// The value of each key at each running server, for protocols in which every server should store every key.
pub(crate) fn replicas<P: Protocol<Disk = Store>>(world: &World<P>) -> Replicas {
    let up = || world.topology().servers().filter(|id| world.server(*id).is_some());
    let keys: BTreeSet<u32> = up().flat_map(|id| world.disk(id).0.keys().copied()).collect();
    keys.into_iter().map(|key| (key, up().map(|id| (id, world.disk(id).numbers(key))).collect())).collect()
}
