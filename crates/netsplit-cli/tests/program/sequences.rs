//! The commands that take a sequence.

use crate::shell::{Called, file_with, netsplit, netsplit_reading};

const STALE: &str =
    "ap east west; east writes stock=full; cut east | west; east writes 100; Bob reads at west";
const ENDS_EARLY: &str = "raft 3; S1 is elected; S1 writes A; S1 reads; S2 writes B";
const VIOLATES: &str =
    "raft 3; flaw vote-not-persisted; S1 is elected by S2; S2 restarts; S3 is elected by S2; S2 reads";

fn on(lines: &str, command: &str) -> Called {
    netsplit_reading(&Vec::from_iter(command.split(' ').chain(["-"])), &lines.replace("; ", "\n"))
}

#[test]
fn each_command_has_its_exit_code_and_the_authors_words() {
    for (lines, command, code, expected) in [
        (STALE, "run", 1, "Bob read full after 100 was written"),
        (STALE, "run", 1, "stock=full"),
        (STALE, "run", 1, "c2 is the client of lines 2 and 4."),
        (ENDS_EARLY, "run", 3, "! The sequence ends at line 5"),
        ("cp 2; cut S1 | S2; Al writes A at S1; Bo reads at S2", "run", 0, "! Unanswered: lines 3 and 4"),
        (
            "quorums 3; cut S1 | S2, S3; Al writes A at S1; wait 5s",
            "run",
            0,
            "… 1 request timed out\n! Timed out: line 3\n",
        ),
        (
            "raft; A: 1 1; B:; C:; A is elected; A writes X, reaching nobody",
            "run",
            0,
            "! Unanswered: line 6\n",
        ),
        (STALE, "check", 1, "Bob's read of stock returned full"),
        (STALE, "picture", 0, ">west<"),
        (STALE, "ask", 2, "its time is artificial"),
        (STALE, "run --set design=cp", 2, "add a `set` line"),
        (ENDS_EARLY, "run --json", 3, r#""result":"impossible""#),
        (ENDS_EARLY, "check", 3, "ends at line 5"),
        (ENDS_EARLY, "export --format mermaid", 0, "asks n2 to set x to 2"),
        (VIOLATES, "run", 1, "This violates election-safety"),
        ("raft 3; S1 crushes", "run", 2, "line 2"),
    ] {
        let called = on(lines, command);
        assert!(
            called.code == code && [&called.out, &called.err].iter().any(|it| it.contains(expected)),
            "{command}: {called:?}"
        );
    }
}

#[test]
fn its_link_and_its_scenario_give_the_same_report_and_its_trace_replays() {
    let Called { out: report, err, .. } = on(STALE, "run");
    let scenario = file_with("saved-sequence.json", &on(STALE, "export --format scenario").out);
    for saved in [report.lines().last().expect("a link"), &scenario] {
        let called = netsplit(&["run", saved]);
        assert_eq!((&called.out, &called.err), (&report, &err));
    }
    let trace = file_with("sequence.jsonl", &on(STALE, "export --format trace").out);
    assert_eq!(netsplit(&["replay", &trace]).code, 0);
}

#[test]
fn a_diagram_has_the_authors_names_only_on_request() {
    let named = on(STALE, "export --format mermaid --names").out;
    assert!(
        named.contains("participant n1 as east") && named.contains("stock") && named.contains("full"),
        "{named}"
    );
    let mut texts = named.lines().filter_map(|line| line.split_once(": "));
    assert!(texts.all(|(_, text)| !text.contains("n1") && !text.contains("n2")), "{named}");
    assert!(!on(STALE, "export --format mermaid").out.contains("east"));
    assert_eq!(on(STALE, "export --format edn --names").code, 2);
}

#[test]
fn a_title_sends_no_control_characters_to_the_terminal() {
    for command in ["check", "run", "run --until 1ms", "export --format flowchart"] {
        let called = on("cp 2; \"Red \u{1b}[31m title of a long enough line\"; S1 writes A", command);
        assert!(!called.out.contains('\u{1b}') && !called.err.contains('\u{1b}'), "{command}: {called:?}");
    }
}

#[test]
fn a_sequence_reads_its_script_from_a_file_and_its_link_holds_the_code() {
    let script =
        file_with("waves here.rhai", "\u{feff}fn act_waves() {\r\n  say(\"{node} waves.\", me);\r\n}\r\n");
    let name = std::path::Path::new(&script).file_name().unwrap().to_string_lossy();
    let text = format!("script {name} Ann Ben\nAnn waves\n");
    let sequence = file_with("waves.netsplit", &text);
    let called = netsplit(&["run", &sequence, "--json"]);
    let report: serde_json::Value = serde_json::from_str(&called.out).expect(&called.err);
    assert_eq!(report["lines"][0]["sentences"][0], "Ann waves.");
    assert_eq!(netsplit(&["check-figures", &sequence]).code, 0);
    let notes = file_with("waves.md", &format!("```netsplit\n{text}```\n"));
    assert!(netsplit(&["check-figures", &notes]).out.contains("put the script below a line `code:`"));

    std::fs::remove_file(&script).unwrap();
    assert!(netsplit(&["run", report["link"].as_str().unwrap()]).out.contains("Ann waves."));
    let called = netsplit(&["run", &sequence]);
    assert!(called.code == 2 && called.err.contains(&*name), "{}", called.err);
}

#[test]
fn a_new_script_gets_a_sequence_unless_it_has_one() {
    let script = crate::shell::file("fresh.rhai");
    let (sequence, name) = (script.with_extension("netsplit"), script.to_string_lossy());
    for own in [None, Some("raft 3")] {
        // An earlier run of the tests may have left them.
        let _ = [&script, &sequence].map(std::fs::remove_file);
        own.iter().for_each(|text| std::fs::write(&sequence, text).unwrap());
        assert!(netsplit(&["new", &name]).out.starts_with(&format!("Created {name}. To run it")));
        assert_eq!(netsplit(&["run", &sequence.to_string_lossy()]).code, 0);
        assert_eq!(std::fs::read_to_string(&sequence).unwrap() == "raft 3", own.is_some());
    }
}
