use std::rc::Rc;

use netsplit_sim::history::Operation;
use netsplit_sim::random::{Draw, Purpose, Stream};
use netsplit_sim::time::SimDuration;

use super::*;
use crate::turn::Reply;

pub(super) fn turn(me: u16) -> Turn {
    let me = NodeId::server(me);
    Turn {
        me,
        servers: 3,
        clients: 9,
        now: 250,
        under_way: 0,
        draw: Draw::keyed(7, Stream::Node(me), Purpose::Protocol(0), 0),
    }
}

/// The error of a `start` handler with this body, which starts on line 2.
pub(super) fn error_of(body: &str) -> String {
    let script = Script::new(&format!("fn start() {{\n{body}\n}}"));
    script.and_then(|script| script.start(&mut Data::map(), turn(0))).expect_err(body).to_string()
}

/// The value of a block of code.
pub(super) fn result_of(body: &str) -> String {
    let (script, mut state) =
        (Script::new(&format!("fn start() {{ this.result = {{ {body} }}; }}")), Data::map());
    script
        .and_then(|script| script.start(&mut state, turn(0)))
        .unwrap_or_else(|error| panic!("{body}: {error}"));
    state.get("result").expect("it is set").to_string()
}

fn mistake(text: &str) -> String {
    Script::new(text).map(drop).expect_err("something is wrong").to_string()
}

#[test]
fn a_handler_changes_its_state_and_says_what_it_wants_done() {
    let script = Script::new(
        r#"
            // A counter: it counts.
            const STEP = 2;
            const ON_DISK = ["count"];
            fn start() { this.count = 0; every(100, "tick"); }
            fn on_tick() {
                this.count += STEP;
                this.role = if this.count > 2 { "old" } else { "young" };
                send(others, "count", #{ count: this.count });
                say("{node} has counted to {n}.", me, this.count);
            }
            fn on_count(from, m) { this.heard = [from, m.count, majority, now]; stop("tick"); }
        "#,
    )
    .expect("nothing is wrong");
    let names = script.names();
    assert_eq!((&*names.title, &*names.summary), ("A counter", "A counter: it counts."));
    assert_eq!(
        (&names.fields[..], &names.on_disk[..]),
        (&["count", "role", "heard"].map(str::to_owned)[..], &["count".to_owned()][..])
    );
    assert_eq!(names.roles, ["old", "young"]);
    let mut state = Data::map();
    let started = script.start(&mut state, turn(0)).expect("it starts");
    let after = SimDuration::from_millis(100);
    assert_eq!(started.effects, [Effect::Start { timer: 0, after, again: true }]);
    let done = script.on_timer(0, &mut state, turn(0)).expect("it counts");
    assert_eq!(state.to_string(), "count 2, role young");
    let Effect::Send { to, message: 0, body } = &done.effects[0] else { panic!("{done:?}") };
    assert_eq!((*to, done.effects.len(), done.drew), (NodeId::server(1), 3, false));
    assert_eq!(done.effects[2], Effect::Say { sentence: 0, values: [1, 2, 0, 0] });
    let mut other = Data::map();
    let heard = script.on_message((NodeId::server(0), 0, body), &mut other, turn(2)).expect("it hears");
    assert_eq!(
        (&*other.to_string(), &heard.effects[..]),
        ("heard [1, 2, 2, 250]", &[Effect::Stop { timer: 0 }][..])
    );
    assert!(Rc::strong_count(body) >= 2, "one body for all receivers");
}

#[test]
fn clients_are_answered() {
    let script = Script::new(
        r#"
            fn start() { this.store = #{}; }
            fn on_request(r) {
                if me == 2 { redirect(r, 1); return; }
                if r.op == "write" { this.store[r.key] = r.value; }
                reply(r, this.store[r.key]);
            }
        "#,
    )
    .expect("nothing is wrong");
    let (client, number) = (NodeId::client(1), 4);
    let mut state = Data::map();
    script.start(&mut state, turn(0)).expect("it starts");
    let mut ask = |operation, at| {
        let done = script.on_request(Request { client, number, operation }, &mut state, turn(at));
        done.expect("it answers").effects
    };
    let reply = |answer| [Effect::Reply { client, number, answer }];
    assert_eq!(ask(Operation::read(0), 0), reply(Reply::Done(Value::Absent)));
    assert_eq!(ask(Operation::write(0, 7), 0), reply(Reply::Done(Value::Number(7))));
    assert_eq!(ask(Operation::read(0), 0), reply(Reply::Done(Value::Number(7))));
    assert_eq!(ask(Operation::read(0), 1), reply(Reply::Ask(NodeId::server(0))));
}

#[test]
fn properties_look_at_all_servers() {
    let script = Script::new(
        r#"
            fn start() { this.role = "leader"; }
            // Two leaders would decide different things.
            fn never_two_leaders(nodes) { nodes.filter(|n| n.role == "leader").len() > 1 }
        "#,
    )
    .expect("nothing is wrong");
    let property = &script.names().properties[0];
    assert_eq!(
        (&*property.title, &*property.meaning),
        ("Never two leaders", "Two leaders would decide different things.")
    );
    let nodes = |text: &str| Data::new(Engine::new().eval(text).expect("a value")).expect("plain");
    let of = |text: &str| script.holds(0, nodes(text)).expect("it can be judged");
    assert!(of(r#"[#{ role: "leader" }, #{ role: "" }]"#));
    assert!(!of(r#"[#{ role: "leader" }, #{ role: "leader" }]"#));
}

#[test]
fn clients_use_what_the_text_names() {
    let of = |text: &str| {
        let script = Script::new(text).expect("nothing is wrong");
        (script.names().model, script.names().functions.len())
    };
    let answers = "fn on_request(r) { refuse(r); }";
    assert_eq!(of(answers), ("register", 2));
    assert_eq!(of(&format!("const MODEL = \"cas-register\"; {answers}")), ("cas-register", 3));
    assert_eq!(of("const MODEL = \"counter\";"), ("counter", 0), "nobody is answered");
    assert_eq!(
        mistake("\nconst MODEL = \"queue\";"),
        "line 2, column 15: MODEL must be one of register, cas-register, counter, not queue"
    );
}

#[test]
fn lines_are_noted_only_where_they_run() {
    let script = Script::new(
        r#"fn start() {
            this.n = 1;
            if this.n > 1 {
                this.n = 2;
            } else {
                this.grow();
            }
        }
        fn grow() {
            this.n += 1;
        }"#,
    )
    .expect("nothing is wrong");
    let start = || drop(script.start(&mut Data::map(), turn(0)).expect("it starts"));
    start();
    assert_eq!(crate::lines::run_by(start).into_iter().collect::<Vec<_>>(), [1, 2, 3, 6, 8, 9, 10, 11]);
    assert!(crate::lines::run_by(|| {}).is_empty());
}

#[test]
fn what_is_wrong_is_said_with_its_place() {
    assert_eq!(mistake("fn start() {\n  this.x = ;\n}"), "line 2, column 12: unexpected ';'");
    assert_eq!(
        mistake("fn start() { send(others, \"hello\"); }"),
        "line 1, column 27: this needs a function: fn on_hello(from, m) { … }"
    );
    assert_eq!(
        mistake("fn start() { let name = \"x\"; after(10, name); }"),
        "line 1, column 30: after needs a name in quotation marks here"
    );
    assert_eq!(
        mistake("fn start() { say(\"{who} is here.\", 1); }"),
        "line 1, column 18: a sentence can contain {node}, {n}, {key}, {value}, {text}, but not {who}"
    );
    assert!(mistake("const ON_DISK = [term];").contains("ON_DISK = [\"term\"]"));
    assert!(mistake("const ON_DISK = [\"term\"];").contains("this.term is never set"));
    assert!(mistake("fn start() { eval(\"1\"); }").contains("eval"));
    assert!(mistake(&"x".repeat(limits::CODE + 1)).contains("30000"));
}

#[test]
fn a_run_time_error_has_its_position_and_reason() {
    let ran = |body: &str| {
        let script = Script::new(&format!("fn start() {{\n  {body}\n}}")).expect("it can be read");
        script.start(&mut Data::map(), turn(0)).map(drop).expect_err("it goes wrong").to_string()
    };
    assert!(ran("this.x = foo + 1;").starts_with("line 2, column 12: foo is not defined here"));
    assert!(ran("this.f = |x| x + 1;").ends_with("but not a function"));
    let least = "-9223372036854775807 - 1";
    assert!(
        ran(&format!(
            "this.x = 0; after(1, \"a\"); send({least}, \"b\"); }} fn on_a() {{}} fn on_b(from, m) {{"
        ))
        .contains("there is no server")
    );
    for client in [least, "0", "10", "40000"] {
        let told = ran(&format!("reply(#{{ client: {client}, number: 1 }}, 1);"));
        assert!(told.ends_with("this is not a client request"), "{told}");
    }
}

#[test]
fn a_function_that_uses_this_must_be_called_as_a_method() {
    let error = error_of("own(); } fn own() { this.x = 1;");
    assert!(error.ends_with("as in this.name()"), "{error}");
}

#[test]
fn the_advice_for_this_in_a_closure_works() {
    let error = error_of("this.log = [0]; [1, 2].map(|s| this.log.len());");
    assert!(error.ends_with("as in let log = this.log;"), "{error}");
    assert_eq!(result_of("this.log = [0]; let log = this.log; [1, 2].map(|s| log.len())"), "[1, 1]");
}

#[test]
fn a_repeated_call_draws_its_timeouts_anew_and_any_other_draw_too() {
    for body in [
        r#"stop("t"); after(random(10, 9000), "t"); send(1, "m"); every(random(1, 50), "u")"#,
        r#"after(1 + random(10, 9000), "t")"#,
        r#"after(random(10, 9000), "t"); this.coin = random(1, 9000)"#,
        r#"try { after(random(-4000, 4000), "t") } catch {} after(5, "u")"#,
    ] {
        let text = format!(
            "fn on_t() {{ {body} }} fn on_u() {{}} fn on_m(from, m) {{ after(1, \"t\"); after(1, \"u\") }}"
        );
        let fresh = || Script::new(&text).expect(body);
        let call = |script: &Script, seed| {
            let draw = Draw::keyed(seed, Stream::Node(NodeId::server(0)), Purpose::Protocol(0), 0);
            let timer = script.names().timers.iter().position(|name| name == "t").expect("it is there") as u8;
            let mut state = Data::map();
            let (done, draws) =
                script.with_draws(vec![], || script.on_timer(timer, &mut state, Turn { draw, ..turn(0) }));
            (done.expect(body), draws, state)
        };
        let used = fresh();
        for seed in 0..8 {
            assert_eq!(call(&used, seed), call(&fresh(), seed), "{body}");
        }
    }
}
