//! Faults with a duration, from the entry of the fault schedule that starts one to the entry that ends it.

use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

/// One fault. A strike of a fault rule is one fault, even if it crashes several servers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FaultPeriod {
    /// The position in the run's fault schedule of its first entry.
    pub entry: usize,
    /// When it started.
    pub from: SimTime,
    /// When it ended, if it has.
    pub to: Option<SimTime>,
}

/// The faults that started up to the cursor.
pub(super) fn faults(run: &dyn Run) -> Vec<FaultPeriod> {
    let took_effect = |index: &usize| run.outcome(*index).is_some_and(|applied| applied.refused.is_none());
    let done =
        Vec::from_iter((0..run.applied()).filter(took_effect).map(|index| (index, &run.script()[index])));
    // Every fault starts an interval, so this is precise enough to say which came first.
    let first_request = run.telemetry().intervals().next().map(|interval| interval.start);
    let mut faults: Vec<FaultPeriod> = Vec::new();
    for (place, &(entry, start)) in done.iter().enumerate() {
        let rule = run.rule_of(entry);
        let is_counted = rule.is_some()
            && faults.last().is_some_and(|last| (last.from, run.rule_of(last.entry)) == (start.at, rule));
        if !start.what.starts_fault() || is_counted {
            continue;
        }
        let end = done[place + 1..].iter().find(|(_, later)| ends(&later.what, &start.what));
        let to = end.map(|(_, end)| end.at);
        // Links that are changed at the start, or for good before the first request, are part of the system.
        let is_early = to.is_none() && first_request.is_some_and(|first| start.at <= first);
        let is_set_up = (start.at == SimTime::ZERO || is_early)
            && matches!(start.what, Intervention::ChangeLinks(_) | Intervention::SetLink(..));
        if to != Some(start.at) && !is_set_up {
            faults.push(FaultPeriod { entry, from: start.at, to });
        }
    }
    faults
}

/// Whether `later` undoes or replaces `fault`.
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
