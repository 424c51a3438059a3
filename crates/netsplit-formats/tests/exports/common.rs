//! Runs to export.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::find;
use netsplit_scenarios::open::open;
use netsplit_sim::run::Run;

/// One gallery run, run to its end.
pub(super) fn run(name: &str) -> (RunRecord, Box<dyn Run>) {
    let record = find(name).expect("it is in the gallery").record().expect("a gallery scenario is valid");
    let mut run = open(&record).expect("a gallery scenario opens");
    run.seek(run.until()).expect("a gallery scenario runs to its end");
    (record, run)
}
