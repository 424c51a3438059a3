//! The page's presentation state: positions, wall sketches and the size of the stage.

use std::collections::BTreeMap;

use netsplit_scenarios::run_record::Entry;
use netsplit_scenarios::sketch::Sketch;
use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;

use crate::layout::{Layout, StageSize};

/// The sketches of all walls in the run, including removed walls.
pub type Sketches = BTreeMap<WallId, Sketch>;

/// Everything besides the run that the stage depends on.
#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    /// The position of every participant.
    pub layout: Layout,
    /// How each wall was drawn, as of the cursor. A wall need not have a sketch.
    pub sketches: Sketches,
    /// The size of the stage in pixels.
    pub size: StageSize,
}

/// The sketches after the first `applied` unmuted entries of a record's fault schedule. A removed wall keeps
/// its last sketch, so that messages lost to it still end where it was.
pub fn sketches_at(script: &[Entry], applied: usize) -> Sketches {
    let mut sketches = Sketches::new();
    for entry in script.iter().filter(|entry| !entry.muted).take(applied) {
        if let Intervention::SetWall(id, _) = entry.what {
            match &entry.sketch {
                Some(sketch) => drop(sketches.insert(id, sketch.clone())),
                None => drop(sketches.remove(&id)),
            }
        }
    }
    sketches
}
