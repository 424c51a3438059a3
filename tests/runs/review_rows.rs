//! The run that a row of a review opens.

use netsplit_explore::batch::{Batch, Results};
use netsplit_explore::review::{Impact, Review};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_scenarios::pausing::finish;
use netsplit_sim::time::SimTime;
use serde_json::json;

#[test]
fn a_row_opens_at_its_violation_or_else_soon_after_its_fault() {
    let parts = json!([
        { "name": "users", "kind": "users", "calls": ["shop"] },
        { "name": "shop", "kind": "service", "calls": [{ "to": "pay", "timeout": "200ms", "retries": 1 }] },
        { "name": "pay", "kind": "service", "charges": true, "time": "1ms" },
    ]);
    let load = json!([{ "client": "c1", "rate": 10, "reads": 0 }]);
    let document = json!({ "protocol": "services", "map": { "parts": parts }, "load": load });
    let review = Review::new(&RunRecord::from_json(&document.to_string()).unwrap()).unwrap();
    let runner = async |_, batch: Batch| {
        let mut results = Results::new(&batch);
        (0..batch.runs()).for_each(|run| results.add(run, batch.outcome(run)));
        results
    };
    let rows = finish(review.first_report(&runner)).unwrap().impacts;
    assert!(rows.iter().any(Impact::charges_twice) && rows.iter().any(|row| !row.charges_twice()));
    for row in rows {
        let mut run = open(&review.record(&row.case)).unwrap();
        run.seek(review.moment(&row)).unwrap();
        assert_eq!(run.violations().is_empty(), !row.charges_twice(), "{}", row.case.title());
        let expected =
            run.violations().first().map_or(SimTime::from_millis(6_000), |(moment, _)| moment.time);
        assert_eq!(run.now(), expected, "{}", row.case.title());
    }
}
