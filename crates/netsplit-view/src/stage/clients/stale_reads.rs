//! Finds the stale reads that the stage and the labs point to.

use netsplit_scenarios::assessment::missed_write;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;

/// So many operations after a wall are searched for the first stale read.
const LOOKED_AHEAD: usize = 60;

/// Whether a read has returned a version that had been replaced.
pub(in crate::stage) fn is_stale(run: &dyn Run, read: &OpRow) -> bool {
    missed_write(run, read).is_some()
}

/// The latest stale read that the fault schedule has asked for, and the write that it has missed.
pub(crate) fn latest_by_hand(run: &dyn Run) -> Option<(&OpRow, &OpRow)> {
    run.fault_schedule()[..run.applied()].iter().rev().find_map(|entry| {
        let Intervention::Request { client, operation, .. } = entry.what else { return None };
        let since = &run.history()[run.history().partition_point(|row| row.invoked.time < entry.at)..];
        let read =
            since.iter().take(LOOKED_AHEAD).find(|row| (row.client, row.operation) == (client, operation))?;
        Some((read, missed_write(run, read)?))
    })
}

/// A client's first stale read since the latest wall was raised, as long as a wall stands.
pub(crate) fn first_behind_wall(run: &dyn Run, client: NodeId) -> Option<&OpRow> {
    let raised = run.fault_schedule()[..run.applied()]
        .iter()
        .rfind(|it| matches!(it.what, Intervention::SetWall(..)))?
        .at;
    run.walls().first()?;
    let since = &run.history()[run.history().partition_point(|row| row.invoked.time < raised)..];
    since.iter().take(LOOKED_AHEAD).find(|row| row.client == client && is_stale(run, row))
}

#[cfg(test)]
mod tests {
    use netsplit_checkers::measures::Stale;
    use netsplit_scenarios::gallery;
    use netsplit_scenarios::open::open;
    use netsplit_scenarios::registry::judge;

    use super::is_stale;

    #[test]
    fn the_stage_marks_the_reads_that_the_metrics_count() {
        let mut stale = 0;
        let stores = gallery::gallery().iter().map(|item| (item.path, item.record().expect("it opens")));
        for (path, mut record) in stores.filter(|(_, it)| it.scenario.params.contains_key("reconciliation")) {
            for seed in 0..3 {
                record.set_seed(seed);
                let mut run = open(&record).expect("it runs");
                run.run_until(run.until(), 5_000).expect("it goes on");
                let counted = Stale::reads(&judge::history(&*run, run.step()).expect("it is kept"));
                let counted = Vec::from_iter(counted.iter().filter(|it| it.versions > 0).map(|it| it.read));
                let marked = (0..run.history().len()).filter(|row| is_stale(&*run, &run.history()[*row]));
                assert_eq!(Vec::from_iter(marked), counted, "{path}, seed {seed}");
                stale += counted.len();
            }
        }
        assert!(stale > 50, "only {stale} reads are stale");
    }
}
