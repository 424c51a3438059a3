//! What the replicas of a store hold.

use netsplit_sim::describe::Replicas;
use netsplit_sim::id::NodeId;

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
