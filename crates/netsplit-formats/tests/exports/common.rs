//! Runs to export, and words for their events.

use netsplit_scenarios::gallery::{find, gallery};
use netsplit_scenarios::open::open;
use netsplit_scenarios::run_record::RunRecord;
use netsplit_sim::event::Event;
use netsplit_sim::run::Run;

/// Runs with more events are a seventh of the gallery and two thirds of its events.
const SHORT: u64 = 2_000;

/// The runs of the gallery at their ends, with name and record; the long ones only in the long tier.
pub fn runs() -> impl Iterator<Item = (&'static str, RunRecord, Box<dyn Run>)> {
    let all = gallery().iter().map(|item| {
        let (record, run) = run(item.path);
        (item.path, record, run)
    });
    all.filter(|(.., run)| run.step().0 <= SHORT || netsplit_seeds::is_full())
}

/// One run of the gallery, at its end.
pub fn run(name: &str) -> (RunRecord, Box<dyn Run>) {
    let record = find(name).expect("it is in the gallery").record().expect("a gallery scenario is valid");
    let mut run = open(&record).expect("a gallery scenario opens");
    run.seek(run.until()).expect("a gallery scenario runs to its end");
    (record, run)
}

/// The protocol's own sentences.
pub fn tell(run: &dyn Run, event: &Event) -> String {
    let notes = run.notes(event.step).iter();
    notes.map(|note| run.about().sentence(note)).collect::<Vec<_>>().join(" ")
}

/// What an exporter wrote.
pub fn text(write: impl FnOnce(&mut Vec<u8>)) -> String {
    let mut out = Vec::new();
    write(&mut out);
    String::from_utf8(out).expect("exports are UTF-8")
}
