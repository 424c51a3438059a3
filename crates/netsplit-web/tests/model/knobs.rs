//! Changing parameters while a wall is active.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimTime;
use netsplit_view::metrics::Measured;
use netsplit_view::metrics::overview::{Overview, overview};
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

/// A wall cuts one server and its client off from two to five seconds.
const LAB: &str = "#scenario=quorum-replication/lab";

/// Returns the metrics just before the wall is removed.
fn walled(model: &mut Model) -> Overview {
    model.update(Msg::Seek(SimTime::from_millis(4_800)));
    for _ in 0..100_000 {
        if !model.tick(16.0, &|| 0.0).frames {
            break;
        }
    }
    assert_eq!(model.session().run().walls().len(), 1, "the wall stands");
    overview(Measured { name: "", run: model.session().run() }, None)
}

/// Returns the text reported for each side and for the reads.
fn told(metrics: &Overview) -> (Vec<String>, String) {
    let sides = metrics.availability.iter().flat_map(|picture| &picture.rows).map(|row| row.note.clone());
    let reads = metrics.staleness.iter().flat_map(|picture| &picture.rows).map(|row| row.told.clone());
    (sides.collect(), reads.collect())
}

#[test]
fn with_fewer_replicas_to_answer_both_sides_go_on_and_reads_are_stale() {
    let mut model = cold_start(LAB, Options::default(), false);
    let script = model.session().record().script.clone();
    let (sides, reads) = told(&walled(&mut model));
    assert!(sides.iter().any(|side| side.contains("; 0 of ")), "{sides:?}");
    assert!(reads.ends_with("none stale."), "{reads}");

    for name in ["r", "w"] {
        model.update(Msg::Param(name, ParamValue::Number(1)));
    }
    assert_eq!(model.session().record().script, script, "the wall is still in the script");
    let (sides, reads) = told(&walled(&mut model));
    assert!(sides.iter().all(|side| !side.contains("; 0 of ")), "{sides:?}");
    assert!(reads.contains(" stale ("), "{reads}");
}
