use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::whole_faults::whole_faults;
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;

use super::scheduler::Method;
use super::simpler::Edit;
use super::{FaultType, Finding, Goal, Options, Results, Search};
use crate::sweep::Shard;

fn with_clients(fields: &str) -> RunRecord {
    let mut record =
        RunRecord::from_json(&format!(r#"{{ "schema": 1, "nodes": 3, {fields} }}"#)).expect(fields);
    (0..2).for_each(|_| record.add_client());
    record
}

fn script(text: &str) -> RunRecord {
    RunRecord::from_json(&code::document(text, 3)).expect(text)
}

fn wanting(record: &RunRecord, want: &str) -> Search {
    Search::new(record, &Options { want: Some(want.to_owned()), ..Options::default() }).expect(want)
}

fn found(search: &Search, runs: u64) -> Option<Finding> {
    search.run(runs).expect("every run starts").finding().cloned()
}

fn stale_votes() -> Search {
    wanting(&with_clients(r#""protocol": "raft", "flaws": ["count-stale-votes"]"#), "failure")
}

/// n1 sends one greeting to the others. `RESEND` stands for what it does about losses.
fn greeting(declarations: &str, resend: &str) -> RunRecord {
    script(&format!(
        r#"{declarations}
        const ON_DISK = ["greeted"];
        fn first_boot() {{ this.greeted = me == 1; }}
        fn start() {{ if me == 1 {{ after(100, "greet"); }} }}
        fn on_greet() {{ send(others, "hello"); {resend} }}
        fn on_hello(from, m) {{
            this.greeted = true;
            if from == 3 {{
                this.unreachable();
            }}
        }}
        fn unreachable() {{ this.greeted = false; }}
        fn finally_greeted(nodes) {{ nodes.all(|| this.greeted) }}"#
    ))
}

#[test]
fn the_order_in_which_outcomes_arrive_does_not_matter() {
    let search = stale_votes();
    let first = found(&search, 5_000).expect("the flaw shows");
    let mut results = Results::new(&search, first.run + 300, Shard::WHOLE);
    let numbers = Vec::from_iter(std::iter::from_fn(|| results.next_run()));
    for number in numbers.into_iter().rev() {
        assert_eq!(results.finding(), None);
        results.add(search.trial(number).expect("it starts").finish());
    }
    assert_eq!((results.finding(), results.runs()), (Some(&first), first.run + 1));
    results.skip_finding();
    assert!(results.finding().is_none_or(|another| another.run > first.run));
}

#[test]
fn the_size_of_the_slices_does_not_matter() {
    let search = stale_votes();
    let first = found(&search, 5_000).expect("the flaw shows");
    let mut trial = search.trial(first.run).expect("it starts");
    let outcome = std::iter::repeat_with(|| trial.advance(1)).flatten().next();
    assert_eq!(outcome.and_then(|outcome| outcome.finding), Some(first));
}

#[test]
fn a_finding_is_a_plain_run_in_which_every_fault_is_needed() {
    let search = stale_votes();
    let first = found(&search, 5_000).expect("the flaw shows");
    let shrunk = search.shrink(first.clone()).finish();
    assert!(shrunk.goal == first.goal && shrunk.faults() < first.faults());
    for finding in [&first, &shrunk] {
        let mut run =
            open(&RunRecord::from_json(&finding.record.to_json()).expect("valid")).expect("it opens");
        run.seek_step(Step(finding.step)).expect("it runs");
        assert_eq!(run.violations().first().map(|(moment, _)| moment.step.0), Some(finding.step));
    }
    for fault in whole_faults(&shrunk.record.script) {
        let without = search.replay(Edit::Remove(fault).applied_to(&shrunk.record)).expect("it starts");
        assert_ne!(without.finish().finding.map(|finding| finding.goal), Some(shrunk.goal.clone()));
    }
}

#[test]
fn every_offered_goal_can_be_found() {
    let raft = r#""protocol": "raft""#;
    for (fields, want, sentence) in [
        (raft, "two-leaders", "both lead"),
        (raft, "split-vote", "split the vote"),
        (raft, r#"{"together": {"name": "role", "is": "candidate", "at_least": 3}}"#, "is met"),
        (r#""protocol": "raft", "params": {"read_mode": "local"}"#, "stale-read", "overwritten"),
        (r#""protocol": "register", "params": {"design": "ap"}"#, "not-linearizable", "not linearizable"),
        (r#""protocol": "raft", "flaws": ["majority-of-live"]"#, "lost-write", "is lost"),
    ] {
        let search = wanting(&with_clients(fields), want);
        let finding = search.shrink(found(&search, 3_000).expect(want)).finish();
        assert!(finding.sentence.contains(sentence), "{want}: {}", finding.sentence);
    }
}

#[test]
fn correct_raft_meets_no_goal_that_it_rules_out() {
    for want in ["failure", "stale-read", "lost-write", "not-linearizable", "no-progress"] {
        assert_eq!(found(&wanting(&with_clients(r#""protocol": "raft""#), want), 100), None, "{want}");
    }
}

#[test]
fn a_store_that_forgets_to_answer_after_a_restart_makes_no_progress() {
    let text = r#"const ON_DISK = ["boots"];
        fn start() { this.boots = (this.boots ?? 0) + 1; }
        fn on_request(r) { if this.boots == 1 { reply(r, ()); } }"#;
    let finding = found(&wanting(&script(text), "no-progress"), 500).expect("two restarts suffice");
    assert_eq!(finding.goal, Goal::NoProgress);
}

#[test]
fn liveness_is_judged_after_the_faults_and_within_the_declared_model() {
    let fails = |declarations, resend| found(&wanting(&greeting(declarations, resend), "failure"), 300);
    let finding = fails("", "").expect("one lost greeting suffices");
    assert_eq!(finding.goal, Goal::Property("finally-greeted".to_owned()));
    assert_eq!(fails("", r#"after(400, "greet");"#), None);
    assert_eq!(fails(r#"const LIVE_DESPITE = ["delay", "pause", "duplication"];"#, ""), None);
}

#[test]
fn a_fault_outside_the_model_is_named() {
    let record = greeting("const SAFE_DESPITE = [];", "");
    let search =
        Search::new(&record, &Options { with: Some([FaultType::Loss].into()), ..Options::default() });
    let search = search.expect("it starts");
    let finding = search.shrink(found(&search, 300).expect("one lost greeting suffices")).finish();
    assert!(matches!(&finding.record.script[..], [entry] if matches!(entry.what, Intervention::Drop(_))));
    let expected = "This run has lost messages, which the protocol assumes away.";
    assert_eq!(search.broken_assumptions(&finding).as_deref(), Some(expected));
}

#[test]
fn an_earlier_finding_is_tried_with_the_new_code() {
    let finding = found(&wanting(&greeting("", ""), "failure"), 300).expect("one lost greeting suffices");
    let fails_with = |resend| {
        let trial = wanting(&greeting("", resend), "failure").retry(&finding).expect("it applies");
        trial.finish().finding.is_some()
    };
    assert!(fails_with("let unused = 1;") && !fails_with(r#"after(400, "greet");"#));
}

#[test]
fn without_a_finding_it_says_what_was_tried_and_what_never_ran() {
    let record = greeting(r#"const SAFE_DESPITE = ["pauses", "delay"];"#, "");
    let results = wanting(&record, "failure").run(20).expect("every run starts");
    assert_eq!(
        results.summary(),
        "Nothing found in 20 runs with pauses and slow links. Never ran: unreachable."
    );
    assert_eq!(results.lines_never_run(), [9, 12].into());
}

#[test]
fn unknown_names_are_refused_with_the_known_ones() {
    let refused = |record: &RunRecord, want: &str| {
        let options = Options { want: Some(want.to_owned()), ..Options::default() };
        Search::new(record, &options).expect_err(want).to_string()
    };
    assert!(refused(&greeting("", ""), "two-leaders").contains("failure, no-mistake, finally-greeted"));
    assert!(refused(&greeting("", ""), r#"{"together": 1}"#).contains("not a valid expectation"));
    assert!(
        refused(&greeting(r#"const SAFE_DESPITE = ["fire"];"#, ""), "failure").contains("crash, restart")
    );
}

/// Users who pay through an API that retries. `call` holds further settings of that call.
fn checkout(call: &str) -> RunRecord {
    let document = format!(
        r#"{{ "protocol": "services", "until": "120s", "load": [{{ "client": "c1", "rate": 10, "reads": 0 }}],
            "network": {{ "link": {{ "delay": {{ "constant": "1ms" }} }} }},
            "map": {{ "parts": [
                {{ "name": "users", "kind": "users", "calls": ["api"] }},
                {{ "name": "api", "kind": "service",
                   "calls": [{{ "to": "payment", "timeout": "300ms", "retries": 2 {call} }}] }},
                {{ "name": "payment", "kind": "service", "charges": true }}] }} }}"#
    );
    RunRecord::from_json(&document).expect(call)
}

#[test]
fn a_map_charges_twice_after_one_fault_unless_the_call_has_an_idempotency_key() {
    let record = checkout("");
    let search = wanting(&record, "failure");
    assert!(search.offers().iter().all(|offer| offer.name != "not-linearizable"));
    let shrunk = search.shrink(found(&search, 500).expect("a reply is lost or late")).finish();
    assert_eq!(shrunk.goal, Goal::Property("charged-once".to_owned()));
    assert!((1..=2).contains(&shrunk.faults()), "{}", shrunk.record.to_json());
    assert_eq!(shrunk.record.scenario.extension, record.scenario.extension);

    let fixed = wanting(&checkout(r#", "idempotency_key": true"#), "failure");
    assert_eq!(fixed.retry(&shrunk).expect("the run still applies").finish().finding, None);
    assert_eq!(found(&fixed, 500), None);
}

#[test]
fn only_an_exercise_with_a_deadline_gets_long_outages() {
    let has_outages = |deadline: &str| {
        let text = format!("fn start() {{}}\n// CHECKS\n{deadline}\nfn finally_done(nodes) {{ true }}");
        let search = wanting(&script(&text), "failure");
        (0..100).any(|number| Method::of(&search, number) == Method::Outages)
    };
    assert_eq!(["", "const FINALLY_WITHIN = 3000;"].map(has_outages), [false, true]);
}
