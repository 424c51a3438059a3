//! The data that the page retains during a long run.

use netsplit_sim::time::SimTime;
use netsplit_web::state::model::cold_start;
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

/// Two clients that send requests continuously for an hour.
const BUSY: &str = r#"{
    "schema": 1, "nodes": 3, "until": "3600s",
    "clients": [
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 99999 } } },
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 99999 } } }
    ]
}"#;

/// The budget that docs/design.md states, and what may accumulate between two of its checks.
const BUDGET: usize = 24 << 20;
const SLACK: usize = 1 << 19;

#[test]
fn what_operations_and_keyframes_take_of_a_long_run_events_give_up() {
    let mut model = cold_start("#scenario=raft/first-election@1&step=0", Options::default(), false);
    model.update(Msg::OpenDocument { text: BUSY.to_owned(), fragment: "#".to_owned() });
    let kept = Vec::from_iter((5..=60).step_by(5).map(|minutes| {
        model.update(Msg::Seek(SimTime::from_millis(minutes * 60_000)));
        assert!((0..100_000).any(|_| !model.tick(16.0, &|| 0.0).frames), "the cursor comes to rest");
        let memory = model.session().run().memory();
        (memory.row_bytes + memory.keyframe_bytes, memory.log_bytes)
    }));
    assert!(kept.iter().all(|(rest, events)| rest + events < BUDGET + SLACK), "{kept:?}");
    // After 10 and after 60 minutes. In between, thinning the keyframes can outweigh the growth.
    let [(few, events_then), (many, events_now)] = [kept[1], kept[11]];
    assert!(many > few + (1 << 20), "{kept:?}");
    assert!((many + events_now).abs_diff(few + events_then) < SLACK, "{kept:?}");
}
