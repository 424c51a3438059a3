//! A file of another kind gets an error that says what it seems to be, and what reads it.

use crate::shell::netsplit_reading;

#[test]
fn the_error_names_the_kind_of_file() {
    let history = "{:process 0, :type :invoke, :f :write, :value 1}";
    let document = "Some prose.\n\n```netsplit\nraft 3\n```\n";
    for (commands, text, words) in [
        ("run picture check", "sequenceDiagram\n  A->>B: hi", "`messages A B`"),
        (
            "run check",
            "# Notes\n```mermaid\n%% Log in\nsequenceDiagram\n  A-->>B: hi\n```",
            "sequence diagram",
        ),
        ("run check", "stateDiagram-v2\n  a --> b", "kind of Mermaid diagram"),
        ("run review check", "a[User] --> b[Shop]\nb --> c[(db)]", "without its first line"),
        ("run picture review replay", history, "pass it to `netsplit check`"),
        ("run check replay", "+++\ntitle = \"A\"\n+++\n", "check-lesson"),
        ("run check", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>", "It is a picture"),
        ("run check", document, "`netsplit check-figures`"),
        ("run check", "fn start() {}", "ends in .rhai"),
        ("replay", "raft 3\nS1 is elected", "It is a sequence"),
        ("run", "", "It is empty"),
        ("run", "name,mark\nAda,2", "a sequence with a first line"),
    ] {
        for command in commands.split(' ') {
            let called = netsplit_reading(&[command, "-"], text);
            assert!(called.code == 2 && called.err.contains(words), "{command} {text}: {called:?}");
        }
    }
}

#[test]
fn a_label_that_is_not_closed_does_not_swallow_the_next() {
    for (line, missing) in [
        ("a[User --> b[Shop]", "]"),
        ("a[User --> b[(Shop)]", "]"),
        ("a(User --> b(Shop)", ")"),
        ("a[(Users] --> b[(Shop)]", ")]"),
        ("a[User & c[Admin] --> b", "]"),
        ("a -->|buys b -->|saves| c", "|"),
    ] {
        let called = netsplit_reading(&["run", "-"], &format!("flowchart LR\n{line}\n"));
        let words = format!("line 2 of the flowchart: a closing `{missing}` is missing");
        assert!(called.code == 2 && called.err.contains(&words), "{line}: {called:?}");
    }
}
