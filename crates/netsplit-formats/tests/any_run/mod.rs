//! What holds for the exports of any run. `tests/gallery.rs` at the top of the repository includes this module, and
//! checks every scenario with it.

pub(crate) mod jepsen;
pub(crate) mod mermaid;
pub(crate) mod schema;
pub(crate) mod shiviz;
mod trace;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::event::Event;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;

/// Six in seven scenarios of the gallery have at most this many events. The others have two thirds of all events.
const SHORT: Step = Step(2_000);

/// What the checks of one run had to work on.
pub(crate) struct Checked {
    pub operations: usize,
    pub is_diagram_shortened: bool,
}

/// Checks every export of a run whose cursor is at its end. Except in the long tier, the formats that list events
/// get only the first part of a long run.
pub(crate) fn check(name: &str, record: &RunRecord, run: &mut dyn Run) -> Checked {
    let operations = jepsen::check(name, record, run);
    if run.step() > SHORT && !netsplit_seeds::is_full() {
        run.seek_step(SHORT).expect("it was there");
    }
    trace::check(name, record, run);
    shiviz::check(name, run);
    Checked { operations, is_diagram_shortened: mermaid::check(name, run).sentence().is_some() }
}

/// Describes an event with the protocol's own sentences.
pub(crate) fn tell(run: &dyn Run, event: &Event) -> String {
    let notes = run.notes(event.step).iter();
    notes.map(|note| run.about().sentence(note)).collect::<Vec<_>>().join(" ")
}

/// Captures an exporter's output.
pub(crate) fn text(write: impl FnOnce(&mut Vec<u8>)) -> String {
    let mut out = Vec::new();
    write(&mut out);
    String::from_utf8(out).expect("exports are UTF-8")
}
