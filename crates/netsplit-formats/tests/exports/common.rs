//! Runs to export, and descriptions of their events.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::{find, gallery};
use netsplit_scenarios::open::open;
use netsplit_sim::event::Event;
use netsplit_sim::run::Run;

/// Runs with more events than this make up a seventh of the gallery but two thirds of its events.
const SHORT: u64 = 2_000;

/// The gallery's runs, each run to its end, with name and record. Long runs are included only in the long tier.
pub fn runs(turn: usize) -> impl Iterator<Item = (&'static str, RunRecord, Box<dyn Run>)> {
    let all = netsplit_seeds::quarter(turn, gallery()).map(|item| {
        let (record, run) = run(item.path);
        (item.path, record, run)
    });
    all.filter(|(.., run)| run.step().0 <= SHORT || netsplit_seeds::is_full())
}

/// One gallery run, run to its end.
pub fn run(name: &str) -> (RunRecord, Box<dyn Run>) {
    let record = find(name).expect("it is in the gallery").record().expect("a gallery scenario is valid");
    let mut run = open(&record).expect("a gallery scenario opens");
    run.seek(run.until()).expect("a gallery scenario runs to its end");
    (record, run)
}

/// Describes an event with the protocol's own sentences.
pub fn tell(run: &dyn Run, event: &Event) -> String {
    let notes = run.notes(event.step).iter();
    notes.map(|note| run.about().sentence(note)).collect::<Vec<_>>().join(" ")
}

/// Captures an exporter's output.
pub fn text(write: impl FnOnce(&mut Vec<u8>)) -> String {
    let mut out = Vec::new();
    write(&mut out);
    String::from_utf8(out).expect("exports are UTF-8")
}
