//! Recognises stale reads for the labels of clients. The checkers load later than the stage, and read whole histories.

use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

/// A read of a value that was written more operations ago than this is not marked.
const LOOKED_BACK: usize = 2_000;
/// So many operations after a wall are searched for the first stale read.
const LOOKED_AHEAD: usize = 60;

/// Whether all that a read returned had been overwritten: another write began after its writes had ended, and was
/// acknowledged before the read began.
pub(super) fn is_stale(run: &dyn Run, read: &OpRow) -> bool {
    let Some((end, outcome @ (Outcome::Ok(_) | Outcome::Many(_)))) =
        read.returned_by(run.step()).filter(|_| read.operation.is_read())
    else {
        return false;
    };
    let earlier = &run.history()[..run.history().partition_point(|row| row.invoked <= end)];
    let writes = earlier.iter().rev().take(LOOKED_BACK).filter(|row| {
        row.operation.key == read.operation.key
            && matches!(row.operation.function, Function::Write | Function::Cas)
    });
    let precedes = |write: &OpRow, other: &OpRow| matches!(write.returned, Some((at, Outcome::Ok(_))) if at.time < other.invoked.time);
    let Some(newest) = writes.clone().find(|write| precedes(write, read)) else { return false };
    let mut sources = writes
        .filter(|write| match (&outcome, write.operation.value) {
            (Outcome::Many(all), Value::Number(number)) => all.contains(&number),
            (seen, written) => *seen == Outcome::Ok(written),
        })
        .peekable();
    (sources.peek().is_some() || outcome == Outcome::Ok(Value::Absent))
        && sources.all(|source| precedes(source, newest))
}

/// A client's first stale read since the latest wall was raised, as long as a wall stands.
pub(crate) fn first_behind_wall(run: &dyn Run, client: NodeId) -> Option<&OpRow> {
    let raised =
        run.script()[..run.applied()].iter().rfind(|it| matches!(it.what, Intervention::SetWall(..)))?.at;
    run.walls().first()?;
    let since = &run.history()[run.history().partition_point(|row| row.invoked.time < raised)..];
    since.iter().take(LOOKED_AHEAD).find(|row| row.client == client && is_stale(run, row))
}
