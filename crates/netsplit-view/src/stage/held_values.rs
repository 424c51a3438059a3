//! Colours the replicas of a single key by the value that they hold. The value is also written in each.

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
        Self::coloured(running.map(|(id, held)| (*id, held.as_slice())).collect())
    }

    /// Workloads write rising values, so the lowest chooses its colour first. If a newer value could take that colour,
    /// a replica that is cut off would seem to have received a write.
    fn coloured(mut replicas: Vec<(NodeId, &[i64])>) -> Self {
        let (mut all, mut taken) = (Self::default(), [None; CLASSES.len()]);
        while let Some(lowest) = (0..replicas.len()).min_by_key(|index| replicas[*index].1.last()) {
            let (id, held) = replicas.remove(lowest);
            let Some(last) = held.last() else { continue };
            // A value keeps its colour unless another has taken it. A fifth value gets none.
            let mut slots =
                (0..CLASSES.len()).map(|shift| (usize::from(*last as u8) + shift) % CLASSES.len());
            let slot = slots.find(|slot| *taken[*slot].get_or_insert(held) == held);
            all.classes.extend(slot.map(|slot| (id, CLASSES[slot])));
            all.has_siblings |= held.len() > 1;
        }
        all
    }

    /// The class of a server's colour.
    pub fn class(&self, id: NodeId) -> Option<&'static str> {
        self.classes.iter().find(|(server, _)| *server == id).map(|(_, class)| *class)
    }
}

#[cfg(test)]
mod tests {
    use super::{HeldValues, NodeId};

    #[test]
    fn a_stale_replica_keeps_its_colour_while_another_receives_writes() {
        let (fresh, stale) = (NodeId::server(0), NodeId::server(1));
        let colours = |value| HeldValues::coloured(vec![(fresh, &[value]), (stale, &[2])]);
        let before = colours(2).class(stale).expect("it holds a value");
        for value in 3..12 {
            assert_eq!(colours(value).class(stale), Some(before), "{value}");
            assert!(colours(value).class(fresh).is_some_and(|class| class != before), "{value}");
        }
    }
}
