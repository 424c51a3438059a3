//! What the replicas of a store hold, and what they give up.

use std::collections::BTreeMap;

use netsplit_sim::context::ServerContext;
use netsplit_sim::copies::StoredCopy;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol::Protocol;

/// The table for these keys, which may repeat. It inserts, because collecting would link a sort for each type of map.
pub(crate) fn replicas<Held: Iterator<Item = (NodeId, Vec<i64>)>>(
    keys: impl Iterator<Item = u32>,
    held: impl Fn(u32) -> Held,
) -> Replicas {
    let mut replicas = Replicas::new();
    for key in keys {
        if !replicas.contains_key(&key) {
            replicas.entry(key).or_default().extend(held(key));
        }
    }
    replicas
}

/// The values of a replica that has these numbers under a key. Without any, it has what a delete leaves.
pub(crate) fn values(numbers: &[i64]) -> impl Iterator<Item = Value> + Clone {
    numbers.iter().copied().map(Value::Number).chain(numbers.is_empty().then_some(Value::Absent))
}

/// The copies of a replica that has these numbers under a key.
pub(crate) fn copies(key: u32, numbers: &[i64], rank: Option<i64>) -> impl Iterator<Item = StoredCopy> {
    values(numbers).map(move |value| StoredCopy { key, value, rank, is_overwritten: false })
}

/// The copies in a log: the values of its snapshot, and the writes among its entries. `applied` gives the value that
/// the server has under a key, unless it is down.
pub(crate) fn copies_in_log(
    snapshot: impl Iterator<Item = (u32, Value)>,
    entries: impl Iterator<Item = Operation>,
    applied: impl Fn(u32) -> Option<Value>,
) -> Vec<StoredCopy> {
    let writes = entries.filter(Operation::overwrites).map(|write| (write.key, write.value));
    let copy = |(key, value)| StoredCopy { key, value, rank: None, is_overwritten: false };
    let mut copies = Vec::from_iter(snapshot.chain(writes).map(copy));
    // The value of each key whose last write has been applied.
    let mut settled = BTreeMap::new();
    for copy in copies.iter_mut().rev() {
        let last =
            settled.entry(copy.key).or_insert_with(|| applied(copy.key).filter(|it| *it == copy.value));
        copy.is_overwritten = last.is_some_and(|last| last != copy.value);
    }
    copies
}

/// Reports that a replica's numbers under a key change from `old` to `new`. Siblings that stay replace nothing,
/// unless no value is new: then one of them has been written again.
pub(crate) fn report_change<P: Protocol>(key: u32, [old, new]: [&[i64]; 2], ctx: &mut ServerContext<'_, P>) {
    let only_in = |own, other| values(own).filter(move |value| values(other).all(|it| it != *value));
    let has_news = only_in(new, old).next().is_some();
    let come = values(new).filter(|value| !has_news || values(old).all(|it| it != *value));
    for gone in only_in(old, new) {
        come.clone().for_each(|come| ctx.give_up(key, gone, Some(come)));
    }
}
