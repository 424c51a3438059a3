//! Colours the replicas of a single key by the value that they hold. The value is also written in each.

use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};

const CLASSES: [&str; 4] = ["holds-a", "holds-b", "holds-c", "holds-d"];
/// A store whose latest operations use several keys has no single value, and listing its contents may be slow.
const LOOKED_AT: usize = 16;

/// The colour of each running replica that holds a value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HeldValues {
    classes: Vec<(NodeId, &'static str)>,
    /// Whether a replica holds several values.
    pub has_siblings: bool,
}

impl HeldValues {
    pub(crate) fn of(run: &dyn Run) -> Self {
        let has_one_key = run
            .history()
            .windows(2)
            .rev()
            .take(LOOKED_AT)
            .all(|two| two[0].operation.key == two[1].operation.key);
        let replicas = has_one_key.then(|| run.replicas()).filter(|keys| keys.len() == 1);
        let replicas = replicas.iter().flat_map(|keys| keys.values()).flatten();
        let running = replicas.filter(|(id, _)| run.status(**id) == Status::Up);
        let replicas: Vec<_> = running.map(|(id, held)| (*id, held.as_slice())).collect();
        Self::coloured(&replicas, run.history().iter().rev().map(|row| row.operation))
    }

    /// The oldest value chooses its colour first. If a newer value could take that colour, a replica that is cut off
    /// would seem to have received a write.
    fn coloured(replicas: &[(NodeId, &[i64])], newest_first: impl Iterator<Item = Operation>) -> Self {
        let (mut all, mut taken) = (Self::default(), [None; CLASSES.len()]);
        let values = replicas.iter().filter_map(|(_, held)| held.last().copied()).collect();
        for value in oldest_first(values, newest_first) {
            for &(id, held) in replicas.iter().filter(|(_, held)| held.last() == Some(&value)) {
                // A value keeps its colour unless another has taken it. A fifth value gets none.
                let mut slots =
                    (0..CLASSES.len()).map(|shift| (usize::from(value as u8) + shift) % CLASSES.len());
                let slot = slots.find(|slot| *taken[*slot].get_or_insert(held) == held);
                all.classes.extend(slot.map(|slot| (id, CLASSES[slot])));
                all.has_siblings |= held.len() > 1;
            }
        }
        all
    }

    /// The class of a server's colour.
    pub fn class(&self, id: NodeId) -> Option<&'static str> {
        self.classes.iter().find(|(server, _)| *server == id).map(|(_, class)| *class)
    }
}

/// Orders the distinct values by their latest writes. Counters and sets have no writes, and go in ascending order.
fn oldest_first(mut values: Vec<i64>, newest_first: impl Iterator<Item = Operation>) -> Vec<i64> {
    values.sort_unstable();
    values.dedup();
    let mut newer = Vec::new();
    for operation in newest_first {
        // The value that remains is the oldest, however far back its write is.
        if values.len() < 2 || matches!(operation.function, Function::Add | Function::Remove) {
            break;
        }
        if let Some(index) = values.iter().position(|value| Value::Number(*value) == operation.value) {
            newer.insert(0, values.remove(index));
        }
    }
    values.append(&mut newer);
    values
}

#[cfg(test)]
mod tests {
    use super::{HeldValues, NodeId, Operation, oldest_first};

    #[test]
    fn a_stale_replica_keeps_its_colour_while_another_receives_lower_and_higher_values() {
        let (fresh, stale) = (NodeId::server(0), NodeId::server(1));
        let colours = |value| {
            let newest_first = [Operation::read(0), Operation::write(0, value), Operation::write(0, 6)];
            HeldValues::coloured(&[(fresh, &[value]), (stale, &[6])], newest_first.into_iter())
        };
        let before = colours(6).class(stale).expect("it holds a value");
        for value in (-3..6).chain(7..15) {
            assert_eq!(colours(value).class(stale), Some(before), "{value}");
            assert!(colours(value).class(fresh).is_some_and(|class| class != before), "{value}");
        }
    }

    #[test]
    fn a_value_is_as_old_as_its_latest_write() {
        let writes = [2, 7, 9, 5, 2].map(|value| Operation::write(0, value));
        assert_eq!(oldest_first(vec![9, 2, 5, 9], writes.into_iter()), [5, 9, 2]);
    }

    #[test]
    fn an_increment_is_no_write_of_its_amount() {
        assert_eq!(oldest_first(vec![5, 1], [Operation::add(0, 1)].into_iter()), [1, 5]);
    }
}
