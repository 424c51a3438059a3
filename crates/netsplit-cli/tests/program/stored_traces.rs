//! The traces in `tests/stored/traces/`, one for each protocol, which 4766a1a5 has written.

use std::fs;

use crate::shell::netsplit;

#[test]
fn a_stored_trace_of_each_protocol_replays() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/stored/traces");
    let paths = Vec::from_iter(fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()));
    assert_eq!(paths.len(), 8);
    for path in paths {
        let called = netsplit(&["replay", &path.to_string_lossy()]);
        assert!(called.code == 0 && called.out.contains("the same run"), "{called:?}");
    }
}
