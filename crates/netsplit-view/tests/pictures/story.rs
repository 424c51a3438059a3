//! The story of a failing run.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::Mark;
use netsplit_sim::id::{Link, MessageId, NodeId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::causality::story::story;

use super::stories;

/// n1 pings n2 once, and n2 answers.
const PING: &str = r#"
fn start() { this.role = "waiting"; if me == 1 { after(10, "go"); } }
fn on_go() { send(2, "ping", #{}); }
fn on_ping(from, m) { print("noise"); send(from, "pong", #{}); }
fn on_pong(from, m) { this.role = "done"; }
"#;

fn texts(run: &dyn Run) -> Vec<String> {
    story(run).into_iter().map(|line| line.text).collect()
}

/// The story of `PING`, with these faults while the ping is in flight.
fn with_faults(faults: impl IntoIterator<Item = Intervention>) -> Vec<String> {
    let document = format!(
        r#"{{ "schema": 1, "protocol": "script", "nodes": 2, "until": "1s", "params": {{ "code": {PING:?} }} }}"#
    );
    let mut run = open(&RunRecord::from_json(&document).expect("it is well-formed")).expect("it opens");
    run.seek(SimTime::from_millis(15)).expect("time passes");
    for fault in faults {
        run.intervene(fault).expect("it names servers of the run");
    }
    run.seek(SimTime::from_millis(1_000)).expect("time passes");
    texts(&*run)
}

fn ping() -> MessageId {
    MessageId { link: Link::new(NodeId::server(0), NodeId::server(1)), index: 0, copy: 0 }
}

#[test]
fn a_script_that_says_nothing_is_told_by_its_roles_and_messages() {
    assert_eq!(
        texts(&*stories::two_leaders().run),
        [
            "n2 sends “vote” to n1.",
            "n1 becomes leader.",
            "n2 crashes. It restarts 100 ms later.",
            "n4 crashes. It restarts 50 ms later.",
            "n2 sends “vote” to n3.",
            "n3 becomes leader.",
        ]
    );
}

#[test]
fn a_run_without_faults_has_no_story() {
    assert_eq!(texts(&*stories::first(Mark::Election).run), [""; 0]);
    assert_eq!(with_faults([Intervention::Restart(NodeId::server(0))]), [""; 0], "it has no effect");
}

#[test]
fn a_lost_message_is_named_by_its_kind() {
    assert_eq!(with_faults([Intervention::Drop(ping())]), ["“ping” from n1 to n2 is lost."]);
    assert_eq!(
        with_faults([Intervention::Crash(NodeId::server(1), CrashKind::KeepWritten)]),
        ["n2 crashes. As a result, “ping” from n1 to n2 is lost."]
    );
}

#[test]
fn a_delayed_message_is_followed_to_its_effect() {
    let told = with_faults([Intervention::Retime(ping(), SimTime::from_millis(500))]);
    assert!(told[0].starts_with("“ping” from n1 to n2 is delayed by 4"), "{told:?}");
    assert_eq!(told[1..], ["“ping” from n1 arrives at n2. n2 sends “pong” to n1.", "n1 becomes done."]);
}

#[test]
fn a_wall_is_told_with_its_losses_and_the_protocols_own_notes() {
    let run = stories::walled_off().run;
    let lines = story(&*run);
    let wall = lines.iter().position(|line| line.text.starts_with("A wall goes up")).expect("it is a fault");
    assert!(lines[wall].text.contains("messages are lost"), "{lines:?}");
    assert!(lines[wall..].iter().any(|line| line.text.contains("term")), "{lines:?}");
    assert!(lines.is_sorted_by_key(|line| line.moment));
}

#[test]
fn many_faults_fit_in_ten_lines() {
    let server = NodeId::server(0);
    let told = with_faults((0..12).flat_map(|_| [Intervention::Pause(server), Intervention::Resume(server)]));
    assert_eq!((told.len(), told[9].as_str()), (10, "3 more faults follow."));
}
