//! Tests of scripts running on servers.

use netsplit_sim::describe::{ParamValue, Settings};
use netsplit_sim::history::Operation;
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Run;

use super::properties::ScriptProperties;
use super::{Config, Scripted};
use crate::kit::lab::{self, C1, ms, n, ok};
use crate::kit::prelude::*;

pub(super) type Lab = lab::Lab<Scripted, ScriptProperties>;

pub(super) fn plan(servers: u16, text: &str) -> lab::Plan<Scripted, ScriptProperties> {
    lab::Plan::new(servers).param("code", ParamValue::Name(text.to_owned()))
}

pub(super) fn lab(servers: u16, text: &str) -> Lab {
    plan(servers, text).start()
}

pub(super) fn field(lab: &Lab, server: u16, name: &str) -> String {
    let view = lab.run.node(n(server));
    view.fields.iter().find(|field| field.name == name).map(|field| field.value.clone()).unwrap_or_default()
}

/// Lamport 1978.
const CLOCK: &str = r#"
    // Lamport's clock (1978): every event ticks.
    fn start()          { this.clock = 0; every(40, "work"); }
    fn on_work()        { this.clock += 1; send(any(others), "note", #{ clock: this.clock }); }
    fn on_note(from, m) { this.clock = max(this.clock, m.clock) + 1; say("{node} hears from {node}: it is {n}.", me, from, this.clock); }
"#;

#[test]
fn a_text_runs_and_describes_itself() {
    let mut lab = lab(3, CLOCK);
    lab.pass(ms(400));
    let about = lab.run.about();
    assert_eq!(
        (about.title, about.messages[2].name, about.messages[2].letter),
        ("Lamport's clock", "note", 'n')
    );
    assert_eq!(about.timers[1].name, "work");
    let clocks = [1, 2, 3].map(|server| field(&lab, server, "clock").parse::<u32>().expect("a number"));
    assert!(clocks.iter().all(|clock| *clock >= 10), "{clocks:?}");
    assert_eq!(lab.run.node(n(1)).badge, format!("clock {}", clocks[0]));
    let sentence = lab.said("said-1").pop().expect("something was said");
    assert!(sentence.contains(" hears from n") && sentence.ends_with('.'), "{sentence}");
}

#[test]
fn a_text_gives_the_same_run_again_and_after_going_back() {
    let mut one = lab(5, CLOCK);
    one.pass(ms(2_000));
    let digest = one.run.digest();
    one.run.seek(netsplit_sim::time::SimTime::from_millis(700)).expect("it goes back");
    one.pass(ms(1_300));
    assert_eq!(one.run.digest(), digest);
    let mut other = lab(5, CLOCK);
    other.pass(ms(2_000));
    assert_eq!(other.run.digest(), digest);
}

#[test]
fn clients_read_what_was_written_and_a_crash_leaves_what_is_on_disk() {
    let text = r#"
        const ON_DISK = ["store"];
        fn start() { if this.store == () { this.store = #{}; } this.asked = 0; }
        fn on_request(r) {
            this.asked += 1;
            if r.op == "write" { this.store[r.key] = r.value; }
            reply(r, this.store[r.key]);
        }
    "#;
    let mut lab = lab(3, text);
    lab.ask(C1, n(1), Operation::write(0, 4)).pass(ms(20));
    assert_eq!((field(&lab, 1, "asked"), lab.last()), ("1".to_owned(), ok(4)));
    lab.crash(n(1), CrashKind::KeepWritten)
        .restart(n(1))
        .pass(ms(20))
        .ask(C1, n(1), Operation::read(0))
        .pass(ms(20));
    assert_eq!((field(&lab, 1, "asked"), lab.last()), ("1".to_owned(), ok(4)));
}

#[test]
fn what_must_never_be_is_found_and_a_mistake_stops_its_server() {
    let text = r#"
        fn start() { this.role = "follower"; after(10 * me, "lead"); }
        fn on_lead() { this.role = "leader"; if me == 3 { this.x = nothing_of_that_name; } }
        // Two would decide different things.
        fn never_two_leaders(nodes) { nodes.filter(|n| n.role == "leader").len() > 1 }
    "#;
    let mut lab = lab(3, text);
    lab.pass(ms(15));
    assert!(lab.broken().is_empty());
    assert_eq!(lab.are("leader"), [n(1)]);
    lab.pass(ms(10));
    assert_eq!(lab.broken(), ["never-two-leaders"].into());
    lab.pass(ms(10));
    assert_eq!(lab.broken(), ["never-two-leaders", "no-mistake"].into());
    assert!(
        field(&lab, 3, "mistake").starts_with("line 3, column 68: nothing_of_that_name is not defined here")
    );
}

#[test]
fn a_text_with_a_mistake_is_refused_with_its_place() {
    let params = [("code".to_owned(), ParamValue::Name("fn start( {".to_owned()))].into();
    let settings: Settings = Scripted::about().settings(&params, &BTreeSet::new()).expect("a text is a text");
    let refused = Config::of(&settings).map(drop).expect_err("it cannot be read").to_string();
    assert!(refused.starts_with("line 1, column "), "{refused}");
}

#[test]
fn numbers_that_name_nobody_and_a_disk_named_too_often_stop_no_run() {
    let names = vec!["\"x\""; 300].join(", ");
    let text = format!(
        "const ON_DISK = [{names}];\nfn start() {{ this.x = 1; say(\"{{node}} is there.\", -9223372036854775807 - 1); }}"
    );
    let mut lab = lab(1, &text);
    lab.pass(ms(100));
    assert_eq!((field(&lab, 1, "x"), field(&lab, 1, "mistake")), ("1".to_owned(), String::new()));
}

#[test]
fn what_must_be_again_and_again_may_be_missing_for_five_seconds() {
    let text = r#"
        fn start() { this.role = "leader"; after(1000, "rest"); }
        fn on_rest() { this.role = "follower"; }
        fn eventually_somebody_leads(nodes) { nodes.some(|n| n.role == "leader") }
    "#;
    let mut lab = lab(1, text);
    lab.pass(ms(5_900));
    assert!(lab.broken().is_empty());
    // The violation is detected even though nothing else happens by then.
    lab.pass(ms(1_200));
    assert_eq!(lab.broken(), ["eventually-somebody-leads"].into());
}

#[test]
fn too_many_messages_stop_their_server_before_they_fill_the_page() {
    let text = r#"
        fn start() { every(1, "tell"); }
        fn on_tell() { if me == 1 { for again in 0..400 { send(2, "rumour"); } } }
        fn on_rumour(from, m) {}
    "#;
    let mut lab = lab(2, text);
    lab.slow(n(1), n(2), ms(100)).pass(ms(90));
    let why = field(&lab, 1, "mistake");
    assert!(
        why.ends_with("more than 20000 messages are in flight; perhaps each one triggers several more"),
        "{why}"
    );
    assert_eq!(lab.broken(), ["no-mistake"].into());
}

#[test]
fn a_mistake_at_the_start_is_found_though_nothing_happens() {
    let mut lab = lab(2, "fn start() { this.x = me / 0; }");
    lab.pass(ms(10));
    assert_eq!(lab.broken(), ["no-mistake"].into());
}

#[test]
fn a_server_that_says_nothing_of_itself_is_a_server() {
    let mut lab = lab(2, r#"fn start() { if me == 1 { this.role = "holder"; } }"#);
    lab.pass(ms(10));
    assert_eq!((lab.are("holder"), lab.are("server")), (vec![n(1)], vec![n(2)]));
}

#[test]
fn each_of_a_hundred_properties_can_break() {
    let properties: String =
        (0..100).map(|number| format!("fn never_{number}(nodes) {{ true }}\n")).collect();
    assert_eq!(lab(3, &[CLOCK, &properties].concat()).pass(ms(100)).broken().len(), 100);
}

#[test]
fn a_crash_is_noticed_by_properties_though_no_state_changes() {
    let text =
        r#"fn start() { every(10, "idle"); } fn on_idle() {} fn always_three(nodes) { nodes.len() == 3 }"#;
    let mut lab = lab(3, text);
    assert!(lab.pass(ms(100)).broken().is_empty());
    assert_eq!(lab.crash(n(2), CrashKind::KeepWritten).pass(ms(20)).broken(), ["always-three"].into());
}
