//! A bounded search that moves events down, so that as few lines as possible run through words.

use netsplit_scenarios::sequence::transcript::messages::Execution;

use super::columns::Columns;
use super::{CLEARANCE, Placer, STEP, frontier};
use crate::sequence::figure::Figure;

const MOST_ROUNDS: usize = 16;
/// All attempts together place no more events than this, so that a long text stays quick to edit.
const MOST_PLACED: usize = 1_600;

/// One placement of all events.
struct Attempt {
    /// How much lower than it could be each event is.
    lowered: Vec<f64>,
    /// The same, with the events that are crowded here a little lower still.
    relieved: Vec<f64>,
    figure: Figure,
    cost: usize,
}

/// The best placement that was found, with its cost.
pub(super) fn spread(execution: &Execution, columns: &Columns) -> (Figure, usize) {
    let count = execution.events.len();
    let blocks = Vec::from_iter(execution.events.iter().map(|event| columns.blocks(event, execution.clocks)));
    let attempt = |lowered: Vec<f64>| {
        let mut placer = Placer::new(execution, columns, &blocks, &lowered);
        execution.entries.iter().for_each(|entry| placer.add(entry));
        let mut relieved = lowered.clone();
        if let Some((id, by)) = frontier::next_to_lower(&placer) {
            relieved[id] += by;
        }
        let (figure, costs) = placer.finish();
        relieved.iter_mut().zip(&costs).filter(|(_, cost)| **cost > 0).for_each(|(by, _)| *by += CLEARANCE);
        Attempt { lowered, relieved, figure, cost: costs.iter().sum() }
    };
    let mut best = attempt(vec![0.0; count]);
    // Cuts that cross each other would push their events down without end.
    let tallest = 1.5 * best.figure.diagram.height + 3.0 * STEP;
    let mut relieved = best.relieved.clone();
    for round in 1..MOST_PLACED / count.max(1) {
        if best.cost == 0 {
            break;
        }
        // Crowded events that all move together may stay crowded, so later rounds move one at a time.
        let lowered = round.checked_sub(MOST_ROUNDS).map_or(relieved, |turn| {
            let mut lowered = best.lowered.clone();
            lowered[turn % count] += 2.0 * CLEARANCE * (1 + turn / count) as f64;
            lowered
        });
        let next = attempt(lowered);
        relieved = next.relieved.clone();
        if next.cost < best.cost && next.figure.diagram.height <= tallest {
            best = next;
        }
    }
    (best.figure, best.cost)
}
