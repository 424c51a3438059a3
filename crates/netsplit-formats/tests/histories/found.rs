//! Histories as Jepsen and users save them: among other lines, in JSON, or with completions that carry extra data.

use netsplit_checkers::history::{Operation, Outcome, Request, Value};
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::{Clock, ParsedHistory, find};

fn found(text: &str) -> ParsedHistory {
    find(text).unwrap_or_else(|bad| panic!("{bad} in\n{text}"))
}

fn verdict(found: &ParsedHistory) -> &'static str {
    let model = found.imported.model.expect("a model has all of its operations");
    judge(Consistency::Linearizable(model), &found.imported.history, Budget::USUAL).name()
}

fn requests(found: &ParsedHistory) -> Vec<Request> {
    found.imported.history.operations().iter().map(|operation| operation.request.clone()).collect()
}

fn endings(found: &ParsedHistory) -> Vec<Option<Outcome>> {
    let ending = |it: &Operation| it.returned.as_ref().map(|(_, outcome)| outcome.clone());
    found.imported.history.operations().iter().map(ending).collect()
}

/// The fields of a write of 2 and a read of 3.
const STALE: [[&str; 4]; 4] = [
    ["1", "invoke", "write", "2"],
    ["1", "ok", "write", "2"],
    ["0", "invoke", "read", "nil"],
    ["0", "ok", "read", "3"],
];

#[test]
fn operations_are_found_behind_whatever_a_logger_puts_in_front() {
    for head in [
        "",
        "INFO  jepsen.util - ",
        "INFO  jepsen.util: ",
        "INFO [2024-03-05 10:48:13,039] jepsen worker 1 - jepsen.util ",
        "2026-09-27 10:00:01,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
        "INFO\t[jepsen worker 0] jepsen.print: ",
        "[main] INFO jepsen.util - ",
    ] {
        let rows = STALE.map(|[process, kind, f, value]| format!("{head}{process}\t:{kind}\t:{f}\t{value}"));
        let found = found(&rows.join("\n"));
        assert_eq!((verdict(&found), found.other_lines), ("violation", 0), "{head}");
    }
}

#[test]
fn the_same_stale_read_is_found_in_every_form() {
    for text in [
        include_str!("../data/messages.jsonl"),
        include_str!("../data/rows.json"),
        include_str!("../data/jepsen.log"),
    ] {
        let found = found(text);
        assert_eq!((&*found.imported.names.keys, verdict(&found)), (&["x".to_owned()][..], "violation"));
    }
}

#[test]
fn other_lines_of_a_log_are_passed_over_and_counted() {
    let found = found(
        "2026-09-27 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n\
         {:name \"register\", :nodes [\"n1\"]}\n\
         2026-09-27 10:00:01,000{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:invoke\t:write\t2\n\
         2026-09-27 10:00:01,100{GMT}\tINFO\t[jepsen nemesis] jepsen.print: :nemesis\t:info\t:start-partition\t:majority\n\
         2026-09-27 10:00:02,000{GMT}\tWARN\t[jepsen worker 1] jepsen.generator.interpreter: Process 1 crashed\n\
         java.net.SocketTimeoutException: Read timed out\n\
         \tat java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:288)\n\
         Caused by: clojure.lang.ExceptionInfo: throw+: {:type :timeout} {:process 1, :type :info}\n\n\
         2026-09-27 10:00:02,001{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:info\t:write\t2\tRead timed out\n\
         2026-09-27 10:00:03,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 0\t:invoke\t:read\tnil\n\
         2026-09-27 10:00:04,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 0\t:ok\t:read\t2\n\
         2026-09-27 10:00:05,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: 0\t:inv",
    );
    assert_eq!(endings(&found), [Some(Outcome::Info), Some(Outcome::Ok(Some(Value::Number(2))))]);
    assert_eq!((found.other_lines, found.imported.bands.len()), (7, 1));
    assert_eq!(found.remarks(), ["7 lines contain no operation and were skipped."]);
    assert_eq!(found.imported.lines[0].called, 3);
}

#[test]
fn json_holds_the_same_fields_as_the_maps_of_jepsen() {
    let objects = |colon: &str, value: fn(&str) -> String| {
        STALE.map(|[process, kind, f, v]| {
            let value = value(v);
            format!(
                "{{\"{colon}process\":{process},\"{colon}type\":\"{colon}{kind}\",\"{colon}f\":\"{colon}{f}\",\"{colon}value\":{value}}}"
            )
        })
    };
    let null = |value: &str| value.replace("nil", "null");
    let rows = objects("", null);
    for text in [
        format!("[{}]", rows.join(",\n")),
        format!("[\n  {}\n]\n", rows.join(",\n  ").replace(",\"", ",\n    \"")),
        rows.join("\n"),
        rows.join(",\n"),
        rows.concat(),
        objects(":", null).join("\n"),
        format!("{}\nstopped", rows.join("\n")),
        rows.join("\n").replace(":2}", ":2.0}"),
    ] {
        assert_eq!(verdict(&found(&text)), "violation", "{text}");
    }
    let keyed = found(&objects("", |value| format!("[\"x\",{}]", value.replace("nil", "null"))).join("\n"));
    assert_eq!((&*keyed.imported.names.keys, verdict(&keyed)), (&["x".to_owned()][..], "violation"));
}

#[test]
fn json_keeps_times_lines_and_the_nemesis() {
    let found = found(
        "[{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"start-partition\",\"value\":null,\"time\":1},\n\
          {\"process\":\"0\",\"type\":\"invoke\",\"f\":\"cas\",\"value\":[null,3],\"time\":5,\"index\":1,\"error\":null},\n\
          {\"process\":0,\"type\":\"ok\",\"f\":\"cas\",\"value\":[null,3],\"time\":9}]",
    );
    assert_eq!(requests(&found), [Request::Cas { expected: Value::Absent, new: Value::Number(3) }]);
    assert_eq!((found.imported.clock, found.imported.lines[0].called), (Clock::Nanoseconds, 2));
    assert_eq!(found.imported.bands[0].label, "partition");
}

#[test]
fn broken_json_is_refused_at_its_place() {
    let row = "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}";
    for (text, told) in [
        (format!("[{row},\n{row}"), "line 2: the input ends before the closing bracket"),
        (format!("[{row},\n  {{\"process\":0,]"), "line 2: column 16: invalid JSON: key must be a string"),
        (format!("[{row},\n 17]"), "line 2: a row must be a map such as"),
        (format!("{row}\n{{\"process\":0}}"), "line 2: this row has no :type"),
    ] {
        let bad = find(&text).expect_err(&text).to_string();
        assert!(bad.starts_with(told), "{bad}\n{told}");
    }
}

#[test]
fn the_value_of_an_answer_counts_where_the_operation_takes_it() {
    let number = Value::Number;
    let cas = |from, to| Request::Cas { expected: number(from), new: number(to) };
    for (asked, answered, done) in [
        (":write 3", "4", Request::Write(number(4))),
        (":write 3", "nil", Request::Write(number(3))),
        (":write 3", "true", Request::Write(number(3))),
        (":write 3", "{:value 3, :version 17}", Request::Write(number(3))),
        (":cas [1 2]", "[1 3]", cas(1, 3)),
        (":cas [1 2]", "2", cas(1, 2)),
        (":cas [1 2]", "{:from 1, :to 2}", cas(1, 2)),
        (":acquire nil", "{:client \"n1\", :fence 4}", Request::Acquire),
        (":acquire nil", "17", Request::Acquire),
        (":enqueue 3", "[3 :offset 17]", Request::Enqueue(number(3))),
        (":add 3", "\"ok\"", Request::Add(3)),
    ] {
        let function = asked.split(' ').next().expect("a name");
        let found = found(&format!("0 :invoke {asked}\n0 :ok {function} {answered}"));
        let differs = [Request::Write(number(4)), cas(1, 3)].contains(&done);
        assert_eq!(requests(&found), [done], "{asked} {answered}");
        assert_eq!(found.completed_otherwise, usize::from(differs), "{asked} {answered}");
    }
}

#[test]
fn an_answer_may_leave_out_its_key() {
    let rows = ["0 :invoke :write [:x 3]", "0 :ok :write 17", "0 :invoke :read [:x nil]", "0 :ok :read 17"];
    assert_eq!(verdict(&found(&rows.join("\n"))), "ok");
    let rows = ["0 :invoke :cas [:x [nil 3]]", "0 :ok :cas [nil 3]"];
    assert_eq!(found(&rows.join("\n")).completed_otherwise, 0);
}

#[test]
fn a_register_gives_back_whatever_was_put_in() {
    for (written, read, told) in [
        ("1.5", "1.5", "ok"),
        ("99999999999999999999", "99999999999999999999", "ok"),
        ("true", "false", "violation"),
        ("{:a 1, :b #{2 3}}", "{:b #{3 2}, :a 1}", "ok"),
        ("{:a 1}", "{:a 2}", "violation"),
    ] {
        let rows = format!(
            "0 :invoke :write {written}\n0 :ok :write {written}\n1 :invoke :read nil\n1 :ok :read {read}"
        );
        assert_eq!(verdict(&found(&rows)), told, "{rows}");
    }
}

#[test]
fn without_a_time_the_order_of_rows_counts() {
    for time in ["-1", "nil", "0.25"] {
        let rows = STALE.map(|[process, kind, f, value]| {
            format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {time}}}")
        });
        let found = found(&rows.join("\n"));
        assert_eq!((found.imported.clock, verdict(&found)), (Clock::Lines, "violation"), "{time}");
    }
}

#[test]
fn what_a_client_says_without_being_asked_is_no_operation() {
    let found = found("0 :info :read nil\n0 :invoke :read nil\n0 :ok :read nil\n0 :info :read nil");
    assert_eq!(endings(&found), [Some(Outcome::Ok(None))]);
}

#[test]
fn a_text_without_a_history_is_refused_and_says_why() {
    for (text, told) in [
        ("", "it is empty"),
        ("\u{feff}\n \n", "it is empty"),
        ("; nothing yet\n", "it contains no client operations"),
        ("[]", "it contains no client operations"),
        ("{:process :nemesis, :type :info, :f :start, :value nil}", "it contains no client operations"),
        ("INFO some.app - started", "its only line is not a client operation"),
        (
            "[2024-03-05 13:54:48,100] INFO some.app - started\n[2024-03-05 13:54:49,100] INFO some.app - stopped\n",
            "none of its 2 lines is a client operation",
        ),
        ("a,b\n1,2\n", "none of its 2 lines is a client operation"),
    ] {
        let bad = find(text).expect_err(text).to_string();
        assert!(bad.starts_with(told), "{bad}\n{told}");
    }
}
