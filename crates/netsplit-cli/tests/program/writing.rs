//! Protocol scripts: creating, running and rejecting them.

use std::fs;

use crate::shell::{file, file_with, netsplit};

#[test]
fn a_new_protocol_runs_and_is_never_written_over() {
    let path = file("a-new-one.rhai").to_str().expect("its path is plain").to_owned();
    let _left_over = fs::remove_file(&path);
    let begun = netsplit(&["new", &path]);
    assert!(begun.out.contains("--watch"), "{begun:?}");
    let text = fs::read_to_string(&path).expect("it was written");
    fs::write(&path, text.replace("random(100, 300)", "100 * me")).expect("it can be changed");
    let ran = netsplit(&["run", &path, "--nodes", "3"]);
    assert!(ran.out.starts_with("My protocol, seed 1\n"), "{}", ran.out);
    assert_eq!(ran.code, 0, "{}", ran.err);
    let again = netsplit(&["new", &path]);
    assert_eq!(again.code, 2);
    assert!(again.err.contains("already"), "{}", again.err);
}

#[test]
fn a_text_has_the_digest_of_its_scenario_and_a_mistake_its_place() {
    let text = "// Nothing much.\nfn start() { this.x = random(1, 9); every(100, \"tick\"); }\nfn on_tick() { this.x += 1; }\n";
    let one = netsplit(&["run", &file_with("nothing-much.rhai", text), "--digest"]);
    let windows = text.replace('\n', "\r\n");
    let other = netsplit(&["run", &file_with("NOTHING-MUCH.RHAI", &windows), "--digest"]);
    assert_eq!((one.out.trim().len(), one.out), (16, other.out));
    let bad = netsplit(&["run", &file_with("bad.rhai", "fn start() {\n  this.x = ;\n}\n")]);
    assert_eq!(bad.code, 2);
    assert!(bad.err.contains("line 2, column 12"), "{}", bad.err);
}

#[test]
fn an_error_is_quoted_with_a_caret_after_the_printed_lines_and_warnings() {
    let text = "fn start() {\n  print(`I am ${me}`);\n  this.x = this.cuont + 1;\n}\n";
    let ran = netsplit(&["run", &file_with("fails.rhai", text), "--nodes", "1"]);
    assert!(ran.err.starts_with("0.000 s n1 prints “I am 1”.\nwarning: line 3, column 17: "), "{}", ran.err);
    assert!(ran.err.contains("\nerror: line 3, column 23: "), "{}", ran.err);
    assert!(
        ran.err.ends_with(" 3 |   this.x = this.cuont + 1;\n   |                       ^\n"),
        "{}",
        ran.err
    );
    assert_eq!(ran.code, 1);
}

#[test]
fn the_default_clients_expose_a_store_without_replication() {
    let text = "fn start() { this.store = #{}; }
        fn on_request(r) { if r.op == \"write\" { this.store[r.key] = r.value; } reply(r, this.store[r.key]); }";
    let file = file_with("unreplicated.rhai", text);
    assert_eq!((netsplit(&["check", &file]).code, netsplit(&["run", &file, "--nodes", "1"]).code), (1, 0));
}
