//! The markers on logs, and the lists of a script.

use netsplit_scenarios::expect::field;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::Mark;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::SimTime;
use netsplit_view::panels::log_markers::{LogMarkers, MarkerKind};
use netsplit_view::panels::log_table::{list_names, list_table};
use netsplit_view::picture::{Options, Subject, What, svg};
use netsplit_view::stage::node_picture::{StorePicture, node};

use super::stories;

#[test]
fn what_a_leader_records_about_a_follower_is_marked_on_the_log_of_the_follower() {
    let story = stories::first(Mark::Election);
    let (leader, all) = (story.leader(), LogMarkers::of(&*story.run));
    let legend: Vec<String> = all.kinds.iter().map(MarkerKind::legend).collect();
    assert_eq!(legend[..3], ["durable", "commit", "applied"]);
    assert_eq!(legend[3..], ["next", "match"].map(|name| format!("{name}, according to {leader}")));
    let matched: Vec<NodeId> = all.markers.iter().filter(|one| one.kind == 4).map(|one| one.on).collect();
    let followers: Vec<NodeId> = story.run.topology().servers().filter(|id| *id != leader).collect();
    assert_eq!(matched, followers);
}

#[test]
fn every_list_of_a_script_is_shown_under_its_name() {
    let run = stories::two_leaders().run;
    assert_eq!(list_names(&*run), ["votes", "asked"]);
    let asked = list_table(&*run, Some("asked"), None, 8);
    let items: Vec<&str> = asked.rows[1].cells.iter().flatten().map(|cell| cell.title.as_str()).collect();
    assert_eq!(items, ["3"]);
    assert!(asked.rows.iter().all(|row| row.marks_after.is_empty()));
    assert!(LogMarkers::of(&*run).markers.is_empty());
}

#[test]
fn a_list_is_not_drawn_as_final_entries_but_documents_still_read_it_as_a_log() {
    let story = stories::two_leaders();
    let n1 = node(&*story.run, &story.scene, NodeId::server(0));
    assert_eq!(n1.store, StorePicture::Rows { rows: vec!["votes: 1 2".to_owned()], more: 0 });
    assert!(n1.accessible.ends_with("votes: 2 items"), "{}", n1.accessible);
    assert_eq!(["log.labels", "log.settled"].map(|name| field(&*story.run, n1.id, name)), ["1 2", "2"]);
}

#[test]
fn nothing_is_crossed_out_once_a_flaw_has_violated_the_commit_rule() {
    let crosses_out = |flaw: Option<&str>, millis| {
        let mut record =
            gallery::find("raft/figure-8-committed").and_then(|item| item.record().ok()).expect("it opens");
        record.scenario.flaws.extend(flaw.map(str::to_owned));
        let mut run = open(&record).expect("it runs");
        run.seek(SimTime::from_millis(millis)).expect("it goes on");
        let subject = Subject::new(&record, &*run);
        svg(&subject, What::Stage, &Options::default()).contains("will be discarded")
    };
    assert!(crosses_out(None, 1_545) && !crosses_out(Some("commit-old-terms"), 1_480));
}

#[test]
fn an_entry_is_framed_while_only_crashed_servers_have_it() {
    let mut story = stories::first(Mark::Election);
    let is_framed = |story: &stories::Story| {
        svg(&Subject::new(&story.record, &*story.run), What::Stage, &Options::default()).contains("Framed:")
    };
    // The new leader has an entry that it has not replicated yet.
    let leader = story.leader();
    story.pass(5);
    assert!(!is_framed(&story));
    story.run.intervene(Intervention::Crash(leader, CrashKind::KeepWritten)).expect("it runs");
    assert!(is_framed(&story));
    story.run.intervene(Intervention::Restart(leader)).expect("it is down");
    assert!(!is_framed(&story));
}
