//! Faults with a duration, from the fault schedule entry that starts one to the entry that ends it.

use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::{intervention_text, regions, wall};

/// One fault.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fault {
    /// The clause that follows “while”: `Frankfurt was cut off`.
    pub clause: String,
    /// When it started.
    pub from: SimTime,
    /// When it ended, if it has.
    pub to: Option<SimTime>,
}

/// The faults that started up to the cursor.
pub(super) fn faults(run: &dyn Run, regions: &Regions) -> Vec<Fault> {
    let took_effect = (0..run.applied())
        .filter(|index| run.outcome(*index).is_some_and(|applied| applied.refused.is_none()));
    let done: Vec<&Scheduled> = took_effect.map(|index| &run.script()[index]).collect();
    let faults = done.iter().enumerate().filter_map(|(index, line)| {
        let clause = clause(&line.what, run, regions)?;
        let to = done[index + 1..].iter().find(|later| ends(&later.what, &line.what)).map(|end| end.at);
        (to != Some(line.at)).then_some(Fault { clause, from: line.at, to })
    });
    faults.collect()
}

fn clause(what: &Intervention, run: &dyn Run, regions: &Regions) -> Option<String> {
    Some(match what {
        Intervention::SetWall(_, cuts) => match regions::cut_off_by(cuts, regions, run.topology()) {
            Some(position) => say!("{region} was cut off", region = regions.0[position].name),
            None => say!("the wall {wall} was up", wall = wall::name(cuts, run.topology())),
        },
        Intervention::Crash(id, _) => say!("{id} was down", id),
        Intervention::Pause(id) => say!("{id} was paused", id),
        Intervention::SetDisk(id, Some(_)) => say!("{id}'s disk was slow", id),
        Intervention::SetLink(link, _) => say!("the link {link} was changed", link),
        Intervention::ChangeLinks(change) if !change.restores() => {
            say!("{group} were changed", group = intervention_text::link_group(change.group.as_ref(), run))
        }
        _ => return None,
    })
}

fn ends(later: &Intervention, fault: &Intervention) -> bool {
    use Intervention as I;
    match (fault, later) {
        (I::SetWall(one, _), I::SetWall(other, _) | I::RemoveWall(other)) => one == other,
        (I::Crash(one, _), I::Restart(other))
        | (I::Pause(one), I::Resume(other) | I::Crash(other, _))
        | (I::SetDisk(one, _), I::SetDisk(other, _)) => one == other,
        (I::SetLink(one, _), I::SetLink(other, _) | I::ResetLink(other)) => one == other,
        (I::SetLink(link, _), I::ChangeLinks(change)) => {
            change.restores() && change.kind().is_none() && change.covers(*link)
        }
        (I::ChangeLinks(one), I::ChangeLinks(other)) => {
            other.restores() && (other.group.is_none() || one.group == other.group)
        }
        _ => false,
    }
}
