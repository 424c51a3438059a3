//! Plain messages, typed histories and questions on the command line.

use serde_json::{Value, json};

use crate::shell::{Called, netsplit_reading};

const STALE: &str = "history; |-Wx1-|;         |-Rxnil-| |-Rx?-|";
const OVERTAKEN: &str = "messages A B; A sends m1 to B; A sends m2 to B; B receives m1; which orders hold?";

fn called(words: &str, text: &str) -> Called {
    let mut words = Vec::from_iter(words.split(' '));
    words.insert(1, "-");
    let text = text.replace("; ", "\n");
    netsplit_reading(
        &words,
        &if words[0] == "check-figures" { format!("```netsplit\n{text}\n```") } else { text },
    )
}

#[test]
fn each_command_has_its_exit_code() {
    for (words, text, more, code, expected) in [
        ("run", STALE, "", 1, "Not linearizable."),
        ("run", STALE, "; expect not linearizable", 0, "Not linearizable."),
        ("run", STALE, "; expect linearizable", 3, "Not met."),
        ("run", OVERTAKEN, "", 0, "FIFO order is violated"),
        ("run", "history; C1:\t|-Wx1-|", "", 2, "line 2: at column 4, a tab"),
        ("check", STALE, "", 1, "Not linearizable."),
        ("check --consistency sequential,causal", STALE, "", 0, "Causally consistent."),
        ("check", "history; Wx1; Rx1 Rxnil", "", 1, "Not sequentially consistent."),
        ("check --consistency linearizable", "history; Wx1", "", 3, "No verdict"),
        ("check --consistency regular", STALE, "", 2, "not as regular"),
        ("check", "history", "", 2, "no operations"),
        ("check", OVERTAKEN, "", 2, "`netsplit run`"),
        ("check-figures", STALE, "", 0, "1 figure checked"),
        ("check-figures", OVERTAKEN, "", 0, "1 figure checked"),
        ("check-figures", STALE, "; expect not sequential", 3, "-:5: expect not sequential: Not met."),
        ("check-figures", OVERTAKEN, "; expect fifo order is not violated", 3, "-:7:"),
        ("run --seed 2", STALE, "", 2, "leave out --seed"),
        ("export --format edn", STALE, "", 2, "no run to export"),
        ("picture --what strip", OVERTAKEN, "", 2, "leave out --what"),
        ("picture --question", OVERTAKEN, "", 0, "Which orders hold?"),
        ("picture --question --what stage", "cp 2", "", 2, "leave out --what"),
        ("picture --what metrics", "cp 2", "; show question", 2, "leave out --what, or add --solution"),
        ("picture --step 1", "cp 2", "; show question", 2, "leave out --step, or add --solution"),
        ("picture --solution --what stage", "cp 2", "; show question", 0, "<svg"),
        ("picture --question", "raft 3; S1 writes A", "", 2, "`impossible:`"),
        ("picture --question --page https://example.org/", STALE, "", 0, "--page has no effect"),
    ] {
        let called = called(words, &[text, more].concat());
        assert!(
            called.code == code && [&*called.out, &called.err].concat().contains(expected),
            "{words}: {called:?}"
        );
    }
}

#[test]
fn programs_get_the_clocks_and_the_values() {
    let report = |text| serde_json::from_str::<Value>(&called("run --json", text).out).unwrap();
    let last = json!({ "name": "receive m1", "process": "B", "line": 4, "lamport": 4, "vector": [2, 2] });
    assert_eq!(report(OVERTAKEN)["events"][3], last);
    let read =
        json!({ "operation": 2, "linearizable": [], "sequential": ["nil", "1"], "causal": ["nil", "1"] });
    assert_eq!(report(STALE)["reads"], json!([read]));
}

#[test]
fn a_question_is_the_same_whatever_its_answers_and_expectations_say() {
    let question = |text: String| called("picture --question --theme auto", &text).out;
    assert_eq!(
        question(format!("{STALE}; expect sequential")),
        question(format!("{STALE}; expect not linearizable"))
    );
    assert_eq!(
        question(OVERTAKEN.replace("B; A sends m1", "B; set clocks=vector; A sends m1")),
        question(OVERTAKEN.into())
    );
    assert!(question(OVERTAKEN.into()).contains("m2"));
}

#[test]
fn show_question_draws_the_question_unless_the_solution_is_asked_for() {
    let text = "messages A B; set clocks=vector; A does a; B does b; is a before b?";
    let marked = format!("{text}; show question");
    assert_eq!(called("picture", &marked).out, called("picture --question", text).out);
    assert!(!called("picture", &marked).out.contains("concurrent"));
    assert!(called("picture --solution", &marked).out.contains("concurrent"));
}
