//! What a script's properties can see and state.

use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::error_in;
use super::tests::{Lab, field, lab};
use crate::kit::lab::{ms, n};

/// Each violation, with its time in milliseconds.
fn violations(lab: &Lab) -> Vec<(u64, String)> {
    let found = lab.run.violations().iter();
    found.map(|(moment, found)| (moment.time.0 / 1_000_000, lab.run.about().sentence(&found.note))).collect()
}

#[test]
fn the_first_state_is_checked_and_a_violation_names_its_servers_and_values() {
    let text = r#"
        fn start() { this.value = if me == 3 { "Y" } else { "X" }; }
        fn always_agreement(nodes) {
            for node in nodes.filter(|node| node.value != nodes[0].value) {
                fail("{node} has {text}, but {node} has {text}.", 1, nodes[0].value, node.id, node.value);
            }
        }
        fn never_three(nodes) { fail(`There are ${nodes.len()}.`); }
    "#;
    let expected = [(0, "n1 has X, but n3 has Y.".to_owned()), (0, "There are 3.".to_owned())];
    assert_eq!(violations(&lab(3, text)), expected);
}

#[test]
fn properties_see_the_disks_of_crashed_servers() {
    let text = r#"
        const ON_DISK = ["vote"];
        fn first_boot() { this.vote = me; }
        fn never_a_crashed_vote(nodes) {
            for disk in crashed { fail("{node} left {n} of {n}.", disk.id, disk.vote, disks.len()); }
        }
    "#;
    let mut lab = lab(3, text);
    lab.pass(ms(100)).crash(n(2), CrashKind::KeepWritten);
    assert_eq!(violations(&lab), [(100, "n2 left 2 of 3.".to_owned())]);
}

#[test]
fn properties_remember_what_was_sent_also_after_going_back() {
    let text = r#"
        fn start() { if me == 1 { every(100, "tell"); } }
        fn on_tell() { send(others, "news", now); }
        fn on_news(from, m) {}
        fn remember(nodes) { this.sent = (this.sent ?? 0) + event.sent.len(); }
        fn never_five_messages(nodes) { this.sent > 4 }
    "#;
    let mut lab = lab(3, text);
    lab.pass(ms(250)).run.seek(SimTime::from_millis(50)).expect("it goes back");
    lab.wall(&[n(3)]).pass(ms(1_000));
    assert_eq!(violations(&lab), [(300, "Never five messages.".to_owned())]);
}

/// n1 repeats its news until everyone has it.
const BROADCAST: &str = r#"
    fn start() { this.knows = me == 1; every(500, "repeat"); }
    fn on_repeat() { if me == 1 { send(others, "news"); } }
    fn on_news(from, m) { this.knows = true; }
    fn finally_all_know(nodes) { nodes.all(|node| node.knows) }
"#;

#[test]
fn finally_waits_for_the_faults_to_end() {
    let mut walled = lab(3, BROADCAST);
    walled.wall(&[n(3)]).pass(ms(8_000)).heal().pass(ms(8_000));
    let mut paused = lab(3, BROADCAST);
    paused.act(Intervention::Pause(n(3))).pass(ms(8_000)).act(Intervention::Resume(n(3))).pass(ms(8_000));
    assert_eq!([violations(&walled), violations(&paused)], [[], []]);

    let mut once = lab(3, &BROADCAST.replace("every", "after"));
    once.wall(&[n(3)]).pass(ms(8_000)).heal().pass(ms(8_000));
    assert_eq!(violations(&once), [(13_000, "All know in the end.".to_owned())]);
}

#[test]
fn a_script_that_does_nothing_fails_liveness_even_in_a_short_run() {
    for name in ["finally_done", "eventually_done"] {
        let text = format!("fn {name}(nodes) {{ false }}");
        let mut plan = super::tests::plan(2, &text);
        plan.setup.until = SimTime::from_millis(2_500);
        assert_eq!(plan.start().pass(ms(2_500)).broken().len(), 1, "{name}");
    }
}

#[test]
fn a_property_that_depends_on_the_time_is_evaluated_in_a_silent_run() {
    let mut lab = lab(1, "fn finally_early(nodes) { now < 300 }");
    assert_eq!(violations(lab.pass(ms(7_000))), [(6_000, "Early in the end.".to_owned())]);
}

#[test]
fn an_error_in_a_property_is_named_as_one_and_stops_no_server() {
    let mut lab = lab(2, "fn start() { this.n = 0; }\nfn always_positive(nodes) { 1 / nodes[0].n > 0 }");
    let error = error_in(&lab.pass(ms(10)).run).expect("it divides by zero");
    assert!(error.starts_with("line 2, column 31: division by zero"), "{error}");
    assert_eq!(violations(&lab), [(0, format!("A property has an error in {error}."))]);
    assert_eq!(field(&lab, 1, "mistake"), "");
}

#[test]
fn size_limits_apply_to_each_server_and_not_to_their_sum() {
    let text = r#"
        fn start() { this.text = ""; this.text.pad(30000, "x"); this.log = []; this.log.pad(4000, 0); }
        fn always_fine(nodes) { nodes.all(|node| node.log.len() == 4000) }
    "#;
    assert_eq!(violations(&lab(7, text)), []);
}

#[test]
fn first_boot_runs_only_with_an_empty_disk() {
    let text = r#"
        const ON_DISK = ["boots"];
        fn first_boot() { this.boots = 0; }
        fn start() { this.boots += 1; }
    "#;
    let mut lab = lab(1, text);
    lab.pass(ms(50)).crash(n(1), CrashKind::KeepWritten).restart(n(1));
    assert_eq!(field(&lab, 1, "boots"), "2");
}

#[test]
fn print_is_shown_even_if_the_handler_fails_afterwards() {
    let mut lab = lab(1, r#"fn start() { after(5, "go"); } fn on_go() { print(`at ${now}`); me / 0; }"#);
    assert_eq!(lab.pass(ms(10)).said("print"), ["n1 prints “at 5”."]);
}

#[test]
fn what_a_property_changes_reaches_neither_the_others_nor_its_next_call() {
    let text = r#"
        fn start() { this.log = [me]; every(100, "tick"); }
        fn on_tick() { this.ticks = now; }
        fn remember(nodes) { this.calls = []; }
        fn always_pushing(nodes) { nodes[0].log.push(0); nodes[0].log.len() == 2 }
        fn always_noting(nodes) { this.calls.push(1); this.calls.len() == 1 }
        fn always_capturing(nodes) { [0].all(|i| nodes[i].log == [1]) }
        fn always_untouched(nodes) { nodes.all(|| this.log == [this.id]) && this.calls == [] }
    "#;
    let mut lab = lab(3, text);
    lab.pass(ms(500));
    assert_eq!(violations(&lab), []);
}

#[test]
fn a_safety_property_that_gave_up_stays_unchecked_and_a_liveness_property_recovers() {
    let text = r#"
        fn all_up(nodes) { if nodes.len() < 3 { not_checked("One is down."); } true }
        fn always_up(nodes) { all_up(nodes) }
        fn finally_up(nodes) { all_up(nodes) }
        fn finally_three(nodes) { if nodes.len() < 3 { fail("Only {n}.", nodes.len()); } }
    "#;
    let statuses = |lab: &Lab| [1, 2, 3].map(|property| lab.run.check_status(property));
    let (checked, skipped) = (|| CheckStatus::Checked, || CheckStatus::NotChecked("One is down.".to_owned()));
    let mut lab = lab(3, text);
    assert_eq!(statuses(&lab), [checked(), checked(), checked()]);
    lab.pass(ms(100)).crash(n(2), CrashKind::KeepWritten);
    assert_eq!(statuses(&lab), [skipped(), skipped(), CheckStatus::Pending("Only 2.".to_owned())]);
    lab.act(Intervention::Restart(n(2)));
    assert_eq!(statuses(&lab), [skipped(), checked(), checked()]);
    assert_eq!(violations(&lab), []);
}

#[test]
fn a_short_lapse_of_liveness_counts_as_holding_unless_it_follows_a_fault() {
    let text = r#"
        fn start() { this.is_busy = false; after(200, "work"); }
        fn on_work() { this.is_busy = true; }
        fn finally_idle(nodes) { if nodes[0].is_busy { fail("Busy."); } }
    "#;
    let (mut calm, mut disturbed) = (lab(2, text), lab(2, text));
    calm.pass(ms(300));
    disturbed.pass(ms(100)).crash(n(2), CrashKind::KeepWritten);
    disturbed.pass(ms(200));
    assert_eq!(calm.run.check_status(1), CheckStatus::Checked);
    assert_eq!(disturbed.run.check_status(1), CheckStatus::Pending("Busy.".to_owned()));
}

#[test]
fn a_property_runs_again_whenever_something_that_it_reads_has_changed() {
    let ticks = r#"fn start() { this.log = []; every(100, "tick"); } fn on_tick() { this.log.push(0); }"#;
    for properties in [
        "fn never_three(nodes) { for node in nodes { let log = node.log; log.push(0); if log.len() == 4 { return true; } } false }",
        "fn never_three(nodes) { for node in nodes { node.log.push(0); if node.log.len() == 4 { return true; } } false }",
        "fn never_three(nodes) { nodes.some(|one| one.log.len() + nodes[0].log.len() == 6) }",
        "fn never_three(nodes) { nodes[0].values().contains([0, 0, 0]) }",
        "fn never_three(nodes) { [0].some(|| now == 300) }",
        "fn remember(nodes) { this.calls = (this.calls ?? 0) + 1; } fn never_three(nodes) { this.calls == 4 }",
    ] {
        let mut lab = lab(1, &format!("{ticks} {properties}"));
        lab.pass(ms(500));
        assert_eq!(violations(&lab), [(300, "Never three.".to_owned())], "{properties}");
    }
}

/// A function that reads the clock is run after every event, so it shows what the others should find.
#[test]
fn a_result_is_used_again_only_where_a_new_call_would_give_the_same() {
    let conditions = [
        "nodes[0].count == 3 && nodes[1].count > 0",
        "nodes.some(|| this.count.tag == 4)",
        "this.sum == 7",
        "nodes[0].count = 0; this.sum == 7",
        "this.keys().len() == 2",
        "nodes[0].count > 1 && event.kind == `message` && event.body == 2",
        "event.sent.len() == 1 && event.server == 3 && this.sum > 4",
    ];
    for condition in conditions {
        let found = ["", "let time = now;"].map(|clock| {
            let text = format!(
                r#"fn start() {{ this.count = 0; every(random(20, 90), "tick"); }}
                fn on_tick() {{ this.count += 1; send(any(others), "note", random(1, 3)); }}
                fn on_note(from, m) {{ this.count.tag = m + 1; }}
                fn remember(nodes) {{
                    {clock}
                    this.sum = (this.sum ?? 0) + if event.kind == "timer" {{ 1 }} else {{ 0 }};
                    if this.sum > 9 {{ this.is_late = true; }}
                }}
                fn never_this(nodes) {{ {clock} {condition} }}"#
            );
            // The second run finds the results of the first.
            [(); 2].map(|()| {
                let mut lab = lab(3, &text);
                lab.pass(ms(3_000));
                violations(&lab)
            })
        });
        assert_eq!(found[0], found[1], "{condition}");
        assert!(
            found[0][0].iter().all(|(_, sentence)| sentence == "Never this.") && found[0][0].len() == 1,
            "{condition}"
        );
    }
}
