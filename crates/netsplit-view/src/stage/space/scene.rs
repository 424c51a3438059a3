//! The page's presentation state: positions, wall sketches and the size of the stage.

use std::collections::BTreeMap;

use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::document::sketch::Sketch;
use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

use super::layout::{Layout, StageSize};
use crate::stage::{regions, wall};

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

/// The sketches at the cursor of a record's run, including those of the walls that fault rules have raised
/// around regions.
pub fn sketches_of(record: &RunRecord, run: &dyn Run) -> Sketches {
    let mut sketches = sketches_at(&record.script, run.own_before(run.applied()));
    let Some(all) = record.regions().filter(|all| all.0.len() > 1) else { return sketches };
    for (id, cuts) in run.walls().into_iter().filter(|(id, _)| wall::owns_wall(run, *id)) {
        if let Some(position) = regions::cut_off_by(&cuts, all, run.topology()) {
            sketches.insert(id, regions::wall_round(all, position, run.topology()).1);
        }
    }
    sketches
}
