//! Scenarios with a scripted protocol: what the script determines about them, and which of its lines ran.

use netsplit_checkers::model::Model;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code::{self, LineSearch};
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge;
use netsplit_sim::latency::Delay;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

const GREETING: &str = r#"fn start() {
    if me == 1 { send(2, "hello"); }
}
fn on_hello(from, m) {
    this.heard = now;
}"#;

fn record(text: &str) -> RunRecord {
    RunRecord::from_json(&code::document(text, 3)).expect("it is a scenario")
}

fn played(record: &RunRecord) -> Box<dyn Run> {
    let mut run = open(record).expect("it opens");
    run.seek(SimTime::from_millis(1_000)).expect("it can be shown");
    run
}

#[test]
fn clients_come_with_the_first_text_that_answers_them() {
    let mut scenario = record(GREETING).scenario;
    assert!(scenario.clients.is_empty());
    code::set(
        &mut scenario,
        "const MODEL = \"counter\"; fn start() { this.n = 0; } fn on_request(r) { this.n += 1; reply(r, this.n); }",
    );
    assert_eq!((scenario.clients.len(), judge::model(&scenario)), (2, Some(Model::Counter)));
    scenario.clients.truncate(1);
    code::set(&mut scenario, "fn on_request(r) { refuse(r); }");
    assert_eq!(
        (scenario.clients.len(), judge::model(&scenario)),
        (1, Some(Model::Register)),
        "they are somebody's by now"
    );
}

#[test]
fn messages_that_a_text_names_can_take_longer() {
    let mut record = record(GREETING);
    let heard = |record: &RunRecord| {
        let run = played(record);
        let view = run.node("n2".parse().expect("it is a server"));
        view.fields
            .iter()
            .find(|field| field.name == "heard")
            .map(|field| field.value.parse::<u64>().expect("a time"))
    };
    let before = heard(&record).expect("it arrives");
    record.scenario.network.kinds =
        vec![("hello".to_owned(), Delay::Constant(SimDuration::from_millis(300)))];
    assert_eq!(heard(&record), Some(before + 300));
    record.scenario.network.kinds[0].0 = "goodbye".to_owned();
    let refused = open(&record).err().expect("nothing is called so").to_string();
    assert!(refused.contains("goodbye") && refused.contains("hello"), "{refused}");
}

#[test]
fn an_event_ran_its_lines_and_a_line_has_its_events() {
    let run = played(&record(GREETING));
    let mut search = LineSearch::new(&*run, 5);
    while search.go_on() {}
    let [moment] = search.found() else { panic!("it ran {} times", search.found().len()) };
    assert_eq!(code::lines(&*run, moment.step).into_iter().collect::<Vec<_>>(), [4, 5, 6]);
    assert_eq!(run.step(), played(&record(GREETING)).step(), "the run itself stays where it is");
}

#[test]
fn texts_are_set_apart_by_what_differs() {
    let apart = |one: &str, other: &str| [code::set_apart(one, other), code::set_apart(other, one)];
    let some = |words: [&str; 2]| words.map(|words| Some(words.to_owned()));
    assert_eq!(apart("const WAIT = 10;\nf()", "const WAIT = 100;\nf()"), some(["WAIT = 10", "WAIT = 100"]));
    assert_eq!(
        apart("send(others.filter(|o| o > me));", "send(others.filter(|o| o < me));"),
        some(["filter(|o| o > me))", "filter(|o| o < me))"])
    );
    assert_eq!(apart("f();\n‘é’ + 1", "f();"), [Some("‘é’ + 1".to_owned()), None]);
    assert_eq!(apart("say(a→counter + 1)", "say(a→counter + 2)"), some(["counter + 1)", "counter + 2)"]));
}

#[test]
fn a_server_that_stopped_says_where() {
    let run = played(&record("fn start() {\n    this.x = me / 0;\n}"));
    let told = code::stopped(&*run).expect("it stops");
    assert_eq!(code::place_in(&told), Some((2, 17)), "{told}");
    assert_eq!(code::stopped(&*played(&record(GREETING))), None);
}
