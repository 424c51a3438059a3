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
        let (mut all, mut taken) = (Self::default(), [None; CLASSES.len()]);
        for (id, held) in replicas.iter().flat_map(|keys| keys.values()).flatten() {
            let Some(last) = held.last().filter(|_| run.status(*id) == Status::Up) else { continue };
            // A value keeps its colour unless another has taken it. A fifth value gets none.
            let mut slots =
                (0..CLASSES.len()).map(|shift| (usize::from(*last as u8) + shift) % CLASSES.len());
            let slot = slots.find(|slot| *taken[*slot].get_or_insert(held) == held);
            all.classes.extend(slot.map(|slot| (*id, CLASSES[slot])));
            all.has_siblings |= held.len() > 1;
        }
        all
    }

    /// The class of a server's colour.
    pub fn class(&self, id: NodeId) -> Option<&'static str> {
        self.classes.iter().find(|(server, _)| *server == id).map(|(_, class)| *class)
    }
}
