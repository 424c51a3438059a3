//! What a search reads off a run at its cursor.

use netsplit_sim::describe::{Facts, TimerView};
use netsplit_sim::history::Moment;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;

/// The cursor's last event.
pub(super) fn here(run: &dyn Run) -> Moment {
    Moment { step: run.step(), time: run.event(run.step()).map_or(SimTime::ZERO, |event| event.time) }
}

/// A server's role at the cursor, which must be at the end of what is known.
pub(super) fn role_of(run: &dyn Run, server: NodeId) -> Option<u16> {
    run.roles(server).last().map(|(_, role)| *role)
}

/// The running servers that lead.
pub(super) fn leaders(run: &dyn Run) -> impl Iterator<Item = NodeId> {
    servers_in(run, Facts::is_leader)
}

/// The running servers that ask for votes.
pub(super) fn candidates(run: &dyn Run) -> impl Iterator<Item = NodeId> {
    servers_in(run, Facts::is_candidate)
}

fn servers_in(run: &dyn Run, is_wanted: fn(&Facts, u16) -> bool) -> impl Iterator<Item = NodeId> {
    let facts = run.facts();
    run.topology().servers().filter(move |id| {
        run.status(*id) == Status::Up && role_of(run, *id).is_some_and(|role| is_wanted(&facts, role))
    })
}

/// A server's running timers, without those that only serve the simulator or the bookkeeping.
pub(super) fn visible_timers(run: &dyn Run, server: NodeId) -> Vec<TimerView> {
    let mut timers = run.timers(server);
    timers.retain(|it| run.about().timers.get(usize::from(it.timer.0)).is_some_and(|kind| kind.on_stage));
    timers
}
