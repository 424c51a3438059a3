//! An exhaustive search finds what needs each of its bounds, and its reductions hide nothing.

use netsplit_explore::find::exhaustive::{Bounds, Ending, Exhaustive, GivenBounds};
use netsplit_explore::find::{FindError, Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;

pub(super) const NONE: Bounds = Bounds { requests: 0, keys: 1, restarts: 0, timers: 0, duplicates: 0 };

pub(super) fn start(script: &str, bounds: impl Into<GivenBounds>) -> Result<Exhaustive, FindError> {
    let record = RunRecord::from_json(&code::document(script, 3)).expect(script);
    Exhaustive::new(&Search::new(&record, &Options::default())?, bounds.into(), 100)
}

pub(super) fn finish(mut search: Exhaustive) -> Exhaustive {
    while search.ending().is_none() {
        search.advance(1_000).expect("a replay starts");
    }
    search
}

/// The answer must be the same without the reductions.
fn fails(script: &str, bounds: Bounds) -> bool {
    let new = || start(script, bounds).expect(script);
    let [reduced, plain] = [new(), new().without_reductions()].map(|search| match finish(search).ending() {
        Some(Ending::Complete) => false,
        // Every schedule was tried, but none has put the history to the test.
        Some(Ending::LeftOut(why)) if why.starts_with("Inconclusive for linearizable history") => false,
        Some(Ending::Found(_)) => true,
        other => panic!("{other:?}: {script}"),
    });
    assert_eq!(reduced, plain, "{script}");
    reduced
}

#[test]
fn a_bug_is_found_at_the_bound_that_it_needs_and_not_below() {
    let needs_two = |handlers: &str, bounds: fn(u8) -> Bounds| {
        let script = format!(
            r#"const ON_DISK = ["n"]; fn first_boot() {{ this.n = 0; }} {handlers}
            fn never_two(nodes) {{ nodes.some(|| this.n == 2) }}"#
        );
        assert_eq!([1, 2].map(|most| fails(&script, bounds(most))), [false, true], "{handlers}");
    };
    needs_two(r#"fn start() { every(9, "t"); } fn on_t() { this.n += 1; }"#, |timers| Bounds {
        timers,
        ..NONE
    });
    needs_two("fn start() {} fn on_request(r) { this.n += 1; }", |requests| Bounds { requests, ..NONE });
    needs_two("fn start() { this.n += 1; }", |most| Bounds { restarts: most - 1, ..NONE });
    needs_two(r#"fn start() { if me == 1 { send(2, "m"); } } fn on_m(from, m) { this.n += 1; }"#, |most| {
        Bounds { duplicates: most - 1, ..NONE }
    });
}

#[test]
fn a_message_that_is_ignored_at_first_can_still_arrive_when_it_matters() {
    let prelude = r#"fn start() { this.n = 0; if me == 1 { send(2, "early"); send([2, 2, 3], "count"); } }
        fn on_count(from, m) { this.n += 1; }"#;
    for rest in [
        // The recipient changes its mind.
        "fn on_early(from, m) { if this.n == 2 { this.bad = true; } }
         fn never_bad(nodes) { nodes.some(|| this.bad == true) }",
        // Only a property sees the message, and only after a step of another server.
        r#"fn on_early(from, m) {}
         fn never_late(nodes) { event.name == "early" && nodes[1].n == 0 && nodes[2].n == 1 }"#,
    ] {
        assert!(fails(&format!("{prelude} {rest}"), NONE), "{rest}");
    }
}

#[test]
fn a_stale_read_needs_two_requests() {
    let script = r#"fn start() {}
        fn on_request(r) { if r.op == "write" { this.x = r.value; send(others, "x", r.value); } reply(r, this.x); }
        fn on_x(from, x) { this.x = x; }"#;
    assert_eq!([1, 2].map(|requests| fails(script, Bounds { requests, ..NONE })), [false, true]);
}

#[test]
fn a_fault_that_the_script_does_not_tolerate_is_not_tried() {
    let script = r#"const SAFE_DESPITE = ["delay", "reordering", "loss", "timer"]; const ON_DISK = ["n"];
        fn start() { this.n = (this.n ?? 0) + 1; }
        fn never_two(nodes) { nodes.some(|| this.n == 2) }"#;
    assert!(!fails(script, Bounds { restarts: 1, ..NONE }));
}

#[test]
fn a_script_that_depends_on_time_or_order_is_refused() {
    for script in ["fn start() { this.since = now; }", r#"const SAFE_DESPITE = ["crash"]; fn start() {}"#] {
        assert!(matches!(start(script, NONE), Err(FindError::NotExhaustible(_))), "{script}");
    }
}

#[test]
fn a_request_can_come_from_the_same_client_or_from_another() {
    for comparison in ["==", "!="] {
        let script = format!(
            r#"const CONSISTENCY = "none"; fn start() {{}}
            fn on_request(r) {{ this.bad = this.last != () && this.last {comparison} r[`client`]; this.last = r[`client`]; refuse(r); }}
            fn never_bad(nodes) {{ nodes.some(|| this.bad == true) }}"#
        );
        assert!(fails(&script, Bounds { requests: 2, ..NONE }), "{comparison}");
    }
}

#[test]
fn a_compare_and_set_must_compare() {
    let script = r#"const MODEL = "cas-register"; fn start() {}
        fn on_request(r) {
            if me != 1 { redirect(r, 1); return; }
            if r.op == "cas" && r.expected != this.x { refuse(r); return; }
            if r.op != "read" { this.x = r.value; }
            reply(r, this.x);
        }"#;
    let bounds = Bounds { requests: 2, ..NONE };
    assert!(!fails(script, bounds) && fails(&script.replace("r.expected != this.x", "false"), bounds));
}

fn by_default(script: &str) -> Ending {
    finish(start(script, GivenBounds::default()).expect(script)).ending().cloned().expect("it has ended")
}

#[test]
fn both_searches_find_competing_compare_and_sets_a_shared_key_and_a_timeout() {
    for script in [
        include_str!("wrong/cas.rhai"),
        include_str!("wrong/cas-race.rhai"),
        include_str!("wrong/keys.rhai"),
        include_str!("wrong/timers.rhai"),
    ] {
        assert!(matches!(by_default(script), Ending::Found(_)), "{script}");
        let record = RunRecord::from_json(&code::document(script, 3)).expect(script);
        let results = Search::new(&record, &Options::default()).and_then(|search| search.run(3_000));
        assert!(results.expect(script).finding().is_some(), "{script}");
    }
}

#[test]
fn a_timer_that_was_not_tried_is_no_all_clear_unless_the_user_left_it_out() {
    let chain = |length: usize| {
        let links = (1..length).map(|at| format!(r#"fn on_t{at}() {{ after(9, "t{}"); }}"#, at + 1));
        format!(
            r#"fn start() {{ after(9, "t1"); }} {} fn on_t{length}() {{ this.bad = true; }}
            fn never_bad(nodes) {{ nodes.some(|| this.bad == true) }}"#,
            String::from_iter(links)
        )
    };
    assert!(matches!(by_default(&chain(4)), Ending::Found(_)));
    assert!(matches!(by_default(&chain(5)), Ending::LeftOut(sentence) if sentence.contains("t5")));
    assert!(!fails(&chain(1), NONE));
    let punctual = format!(r#"const SAFE_DESPITE = ["delay", "reordering"]; {}"#, chain(1));
    assert_eq!(by_default(&punctual), Ending::NeedsTime);
    assert_eq!(by_default(&punctual.replace("bad = true", "bad = false")), Ending::Complete);
}

/// The servers draw when they boot, and n1 again for each message. The property forbids one combination.
fn drawing(most: u32, forbidden: [u32; 3]) -> String {
    let [first, second, later] = forbidden;
    format!(
        r#"fn start() {{ this.drawn = random(1, {most}); after(random(1, 500), "t"); if me == 2 {{ send(1, "m"); }} }}
        fn on_t() {{}}
        fn on_m(from, m) {{ this.later = any([1, 2, 3]); }}
        fn never_these(nodes) {{ nodes[0].drawn == {first} && nodes[1].drawn == {second} && nodes[0].later == {later} }}"#
    )
}

#[test]
fn every_combination_of_small_draws_is_found_as_an_ordinary_run() {
    for number in 0..27 {
        let forbidden = [number % 3 + 1, number / 3 % 3 + 1, number / 9 + 1];
        assert!(fails(&drawing(3, forbidden), NONE), "{forbidden:?}");
    }
    assert!(!fails(&drawing(3, [4, 1, 1]), NONE));
}

#[test]
fn a_large_draw_takes_both_ends_and_the_result_says_so() {
    assert!(fails(&drawing(50, [1, 50, 2]), NONE));
    let summary = |script: &str| finish(start(script, NONE).expect(script)).summary();
    assert!(summary(&drawing(50, [0, 0, 0])).contains("larger ones took both ends"));
    assert!(summary("fn start() { this.coin = random(0, 1); }").contains("took every value"));
    assert!(summary(&drawing(1_000_000, [1, 1, 2])).starts_with("Inconclusive: a schedule fails"));
    assert!(
        summary("fn start() { this.order = [1, 2, 3, 4, 5, 6, 7].shuffle(); }").starts_with("Inconclusive")
    );
}
