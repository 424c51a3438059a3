//! Everything in a history is used or reported, and no verdict rests on a guess about the file.

use serde_json::{Value, json};

use crate::shell::{file_with, netsplit, netsplit_reading};

/// Checks the exit code of `netsplit check`, and that it prints each of `parts`.
#[track_caller]
fn check(text: &str, options: &str, code: i32, parts: &[&str]) -> String {
    let words = Vec::from_iter(["check", "-"].into_iter().chain(options.split_whitespace()));
    let called = netsplit_reading(&words, text);
    let printed = [called.err, called.out].concat();
    assert_eq!(called.code, code, "{printed}");
    for part in parts {
        assert!(printed.contains(part), "{part} in\n{printed}");
    }
    printed
}

/// One process's operations, such as `write 3; read 3`.
fn in_turn(operations: &str) -> String {
    operations.split("; ").flat_map(|it| ["0 :invoke :", it, "\n0 :ok :", it, "\n"]).collect()
}

/// Two clients' logs, one after the other. By their times, 6 was written before the first client read `seen`.
fn two_logs(seen: u32, row: impl Fn(u32, &str, &str, u32, u32) -> String) -> String {
    let operations = [(0, "write", 5, 1), (0, "read", seen, 7), (1, "write", 6, 3)];
    let rows = operations.map(|(process, f, value, time)| {
        [row(process, "invoke", f, value, time), row(process, "ok", f, value, time + 1)]
    });
    rows.as_flattened().join("\n")
}

fn map(process: u32, kind: &str, f: &str, value: u32, time: u32) -> String {
    format!("{{:process {process} :type :{kind} :f :{f} :value {value} :time {time}}}")
}

fn log_line(process: u32, kind: &str, f: &str, value: u32, time: u32) -> String {
    format!("INFO [2024-03-05 10:48:13,00{time}] jepsen.util {process} :{kind} :{f} {value}")
}

#[test]
fn reads_of_nil_are_counted_and_are_no_evidence() {
    for operations in ["write 3; read nil", "put 3; get nil", "add 3; read nil", "enqueue 3; dequeue nil"] {
        check(&in_turn(operations), "", 3, &["1 read returned nil", "has a known result", "--nil empty"]);
        check(&in_turn(operations), "--nil empty", 1, &["returned nothing"]);
    }
    check(&in_turn("write 3; read 3; read nil; read nil"), "--json", 3, &["\"unchecked\":2", "--nil empty"]);
    assert!(!check(&in_turn("read nil; write 3; read 3"), "", 0, &[]).contains("--nil"));
}

#[test]
fn no_pass_depends_on_what_nil_means() {
    let history = in_turn("write 1; read 1; read nil");
    assert!(!check(&history, "", 3, &["? unknown: the verdict depends on what nil means"]).contains('✓'));
    check(&history, "--nil empty", 1, &[]);
    check(&history, "--nil unknown", 0, &[]);
}

#[test]
fn a_failed_write_that_was_read_is_named() {
    for (write, name) in [("write 7", "write of 7"), ("cas [1 7]", "from 1 to 7")] {
        let history =
            format!("{}1 :invoke :{write}\n1 :fail :{write}\n{}", in_turn("write 1"), in_turn("read 7"));
        for claim in ["linearizable", "regular", "sequential", "causal"] {
            let parts = [name, "is marked as failed", "If it timed out, record it as :info."];
            check(&history, &format!("--consistency {claim}"), 1, &parts);
        }
    }
    assert!(!check(&in_turn("write 1; read 7"), "", 1, &["no client had written"]).contains(":info"));
}

#[test]
fn a_read_of_zero_shows_a_write_like_any_other_value() {
    check("1 :invoke :write 0\n2 :invoke :read nil\n2 :ok :read 0", "", 0, &[]);
}

#[test]
fn no_verdict_depends_on_whether_times_or_lines_are_true() {
    for (seen, by_lines, by_times) in [(5, 0, 1), (6, 1, 0)] {
        let maps = two_logs(seen, map);
        let [fractions, one_missing] = [maps.replace('}', ".5}"), maps.replace(" :time 3", "")];
        for text in [maps, fractions, one_missing, two_logs(seen, log_line)] {
            let printed =
                check(&text, "", 3, &["an earlier time than line 4", "--order lines or --order times"]);
            assert!(!printed.contains("prove"), "{printed}");
            check(&text, "--order lines", by_lines, &[]);
            check(&text, "--order times", by_times, &[]);
        }
    }
    check(&two_logs(9, map), "", 1, &["an earlier time"]);
    let page = netsplit_reading(&["export", "-", "--format", "html"], &two_logs(5, map)).out;
    assert!(page.contains("the times and the order of the lines disagree"));
}

#[test]
fn times_that_give_no_order_are_reported() {
    check(&two_logs(5, map).replace(":time 4", ":time 0"), "", 3, &["is not a history (line 6"]);
    check(&in_turn("write 1; read 1"), "--order times", 2, &["has no :time"]);
    let at_once = two_logs(6, |process, kind, f, value, _| map(process, kind, f, value, 0));
    check(&at_once, "", 3, &["equal times", "--order lines"]);
    check(&at_once, "--order times", 0, &[]);
    check(&at_once, "--order lines", 1, &[]);
}

#[test]
fn an_initial_value_is_suggested_if_it_explains_everything() {
    for (operations, options) in [
        ("read -2; write 4; read 4; write -2; read -2", "--initial -2"),
        ("cas [0 1]; read 1", "--initial 0"),
        ("read 10; add 1; read 11", "--initial 10"),
        ("get \"a\"; put \"b\"; get \"b\"", "--model register --initial '\"a\"'"),
    ] {
        check(&in_turn(operations), "", 1, &[options]);
        check(&in_turn(operations), &options.replace('\'', ""), 0, &[]);
    }
    assert!(!check(&in_turn("read 0; write 4; read 0"), "", 1, &[]).contains("--initial"));
}

#[test]
fn an_initial_value_comes_first_in_every_model_and_is_shown_as_given() {
    for claim in ["linearizable", "regular", "sequential", "causal", "read-your-writes"] {
        let options = format!("--initial 7 --consistency {claim}");
        check(&in_turn("read 7; write 4; read 4"), &options, 0, &[]);
        check(&in_turn("write 4; read 7"), &options, 1, &[]);
    }
    check(&in_turn("read 3"), "--initial 7", 1, &["initial state is 7"]);
    check(&in_turn("add 1; read 3"), "--initial 7", 1, &["the state is 8"]);
    check(&in_turn("enqueue 1"), "--initial 7", 2, &["the model queue cannot start with 7"]);
    check(&in_turn("read 3"), "--initial [7", 2, &["give one value"]);
    check("#scenario=raft/first-election", "--initial 7", 2, &["leave them out"]);
}

#[test]
fn what_is_not_used_is_reported() {
    let rows = "{:process 0 :type :invoke :f :write :key 1 :value 3 :index 1 :time 5}
                {:process 0 :type :ok :f :write :key 2 :value 3 :index 0 :tmie 6 :error :timeout}
                {:process 1 :type :info :f :write :key 1 :value 4 :time 7}";
    let parts = [
        "not used: :error, :tmie.",
        "1 :info row",
        "a different key",
        "1 row has no time",
        ":index decreases on line 2",
    ];
    check(rows, "", 3, &parts);
}

#[test]
fn maelstroms_missing_keys_and_skipped_messages_are_reported() {
    let messages = r#"{"src":"c1","dest":"n1","body":{"type":"write","key":0,"value":4,"msg_id":1,"ttl":9}}
                      {"src":"n1","dest":"c1","body":{"type":"write_ok","in_reply_to":1}}
                      {"src":"c1","dest":"n1","body":{"type":"read","key":0,"msg_id":2}}
                      {"src":"n1","dest":"c1","body":{"type":"error","code":20,"in_reply_to":2}}
                      {"src":"n1","dest":"c1","body":{"type":"read_ok","value":8,"in_reply_to":2}}"#;
    check(messages, "", 3, &["1 message was skipped", "not used: \"ttl\"", "--nil empty"]);
    check(messages, "--nil empty", 1, &[]);
}

#[test]
fn a_number_that_is_a_key_is_called_one() {
    check(&in_turn("write [7 1]; write [7 7]; read [7 1]"), "", 1, &["write of 7 to key 7", "read of key 7"]);
}

#[test]
fn a_proof_that_needs_every_update_is_summarised() {
    let text = in_turn(&format!("{}read 3", "add 1; ".repeat(200)));
    let printed = check(&text, "", 1, &["the state is 200", "The proof has 201 operations", "→ lines 401"]);
    assert!(printed.lines().count() < 25, "{printed}");
}

#[test]
fn values_are_letters_only_if_all_have_one() {
    let request =
        |at, client, op: Value| json!({ "at": at, "do": { "request": { "client": client, "op": op } } });
    for (new, told) in [(4, "c2 read C after D was written"), (40, "c2 read 3 after 40 was written")] {
        let script = [
            request("0.2s", "c1", json!({ "write": { "key": 0, "value": 3 } })),
            json!({ "at": "1s", "do": { "wall": { "id": 1, "cuts": ["n1|n2"] } } }),
            request("1.2s", "c1", json!({ "write": { "key": 0, "value": new } })),
            request("2s", "c2", json!({ "read": { "key": 0 } })),
        ];
        let scenario = json!({
            "protocol": "register", "nodes": 2, "until": "3s", "params": { "design": "ap" },
            "clients": [{ "home": "n1" }, { "home": "n2" }], "script": script,
        });
        let called = netsplit_reading(&["run", "-"], &scenario.to_string());
        assert!(called.out.contains(told), "{called:?}");
    }
}

#[test]
fn comments_or_a_title_above_a_history_change_neither_its_verdict_nor_its_line_numbers() {
    let rows = [
        r#"{"process": 0, "type": "invoke", "f": "write", "value": 3}"#,
        r#"{"process": 0, "type": "ok", "f": "write", "value": 3}"#,
        r#"{"process": 1, "type": "invoke", "f": "read", "value": null}"#,
        r#"{"process": 1, "type": "ok", "f": "read", "value": 4}"#,
    ];
    let messages = include_str!("../../../netsplit-formats/tests/data/messages.jsonl");
    let edn = include_str!("../../../netsplit-formats/tests/data/cas-register-stale.edn");
    let check = |text: String| {
        let called = netsplit(&["check", &file_with("commented-history.txt", &text)]);
        (called.code, called.out, called.err)
    };
    let broken = rows.join("\n").replace("4}", "}");
    for history in [&rows.join("\n"), &format!("[{}]", rows.join(",\n")), messages, edn, &broken] {
        let plain = check(format!("\n\n{history}"));
        assert_eq!(plain.0 == 2, history == broken, "{plain:?}");
        for comment in ["// exported\n// today\n", "/* exported\ntoday */\n", "# exported\n#\n"] {
            assert_eq!(check([comment, history].concat()), plain, "{comment}{history}");
        }
        for title in ["Exported today\n\n", "raft test run\n# today\n", "\"Run 7\"\n\n", "[7] {etcd}\n\n"] {
            let (code, out, remarks) = check([title, history].concat());
            assert_eq!((code, &out), (plain.0, &plain.1), "{title}{history}");
            assert!(code == 2 || remarks.contains("no operation"), "{remarks}");
        }
    }
    let (code, _, remarks) = check(format!("Exported today\n{}", rows.join("\n")));
    assert!(code == 1 && remarks.contains("1 line contains no operation"), "{remarks}");
}
