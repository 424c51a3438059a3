//! The data that the page retains during a long run.

use netsplit_sim::time::SimTime;
use netsplit_web::model::cold_start;
use netsplit_web::msg::Msg;
use netsplit_web::options::Options;

/// Two clients that send requests continuously for an hour.
const BUSY: &str = r#"{
    "schema": 1, "nodes": 3, "until": "3600s",
    "clients": [
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 99999 } } },
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 99999 } } }
    ]
}"#;

#[test]
fn what_operations_and_keyframes_take_of_a_long_run_events_give_up() {
    let mut model = cold_start("#scenario=raft/first-election&step=0", Options::default(), false);
    model.update(Msg::OpenDocument { text: BUSY.to_owned(), fragment: "#".to_owned() });
    let kept = [500_000, 900_000].map(|at| {
        model.update(Msg::Seek(SimTime::from_millis(at)));
        assert!((0..100_000).any(|_| !model.tick(16.0, &|| 0.0).frames), "the cursor comes to rest");
        let memory = model.session().run().memory();
        (memory.row_bytes + memory.keyframe_bytes, memory.log_bytes)
    });
    let [(few, events_then), (many, events_now)] = kept;
    assert!(many > few + (1 << 20), "{kept:?}");
    assert!((many + events_now).abs_diff(few + events_then) < 1 << 19, "{kept:?}");
}
