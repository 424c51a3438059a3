//! A figure's text without one fault, edited as its reader would edit it.

use netsplit_scenarios::causes::{Origin, Suspect};
use netsplit_scenarios::sequence::Draft;
use netsplit_sim::intervention::Intervention;

/// Each line of a generated figure has at most one fault.
pub(super) fn without(draft: &Draft, fault: &Suspect) -> String {
    let mut lines = Vec::from_iter(draft.text().lines().map(str::to_owned));
    match &fault.origin {
        Origin::Flaw(name) => lines.retain(|line| *line != format!("flaw {name}")),
        Origin::Line(number) => lines[number - 1] = lines[number - 1].split(',').next().unwrap().to_owned(),
        _ => {}
    }
    for entry in fault.entries.iter().map(|entry| &draft.played().record.script[*entry]) {
        let step = draft.step_at_time(entry.at);
        let line = &mut lines[draft.line_of(step) - 1];
        match entry.what {
            Intervention::SetWall(..) if step > draft.scene_steps() => *line = "heal".to_owned(),
            Intervention::RemoveWall(_) | Intervention::Drop(_) | Intervention::Retime(..) => {}
            _ => line.clear(),
        }
    }
    lines.join("\n")
}
