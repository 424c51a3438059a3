//! A trace matches its schema, lists each message before it arrives, and replays.

use std::collections::BTreeSet;
use std::io::Cursor;

use netsplit_formats::trace;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::Run;
use serde_json::Value;

use super::schema::wrong;
use super::{tell, text};

pub(super) fn check(name: &str, record: &RunRecord, run: &dyn Run) {
    let text = text(|out| trace::write(record, run, tell, out).expect("memory takes a trace"));
    assert_eq!(text.lines().count() as u64, run.step().0 + 1, "{name}: a line an event, after the run");
    let mut sent = BTreeSet::new();
    for line in text.lines() {
        let line: Value = serde_json::from_str(line).expect("a line is JSON");
        assert_eq!(wrong(&line), None, "{name}: {line}");
        assert!(line["kind"] != "deliver" || sent.contains(&line["message"].to_string()), "{name}: {line}");
        sent.extend(line["sent"].as_array().into_iter().flatten().map(|entry| entry["message"].to_string()));
    }
    let found = trace::replay(trace::read(Cursor::new(&text)).expect(name), tell, |_| {}).expect(name);
    assert_eq!((found.events, found.differs, found.reworded), (run.step().0, None, None), "{name}");
}
