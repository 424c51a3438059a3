//! Claims about a run's history while a wall is active and after it is removed.

use std::sync::Arc;

use netsplit_scenarios::assessment::Writes;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge as judging;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::history::Account;
use netsplit_view::history::losses;
use netsplit_view::summary::{Answer, Status, Summary};

const RAISED: SimTime = SimTime::from_millis(500);
const GONE: SimTime = SimTime::from_millis(3_000);

/// A gallery lab with n1, n2 and c1 behind a wall for a while.
fn lab(path: &str) -> (Box<dyn Run>, RunRecord) {
    let mut record = gallery::find(path).expect("it is in the gallery").record().expect("it is well-formed");
    let small = [NodeId::server(0), NodeId::server(1), NodeId::client(0)];
    let large = [NodeId::server(2), NodeId::server(3), NodeId::server(4), NodeId::client(1)];
    let across = small.iter().flat_map(|from| large.iter().map(move |to| Link { from: *from, to: *to }));
    let cuts = across.flat_map(|link| [link, link.reversed()]).filter(|link| !clients(link)).collect();
    let wall = WallId(1);
    let entry = |at, what| Entry { at, rank: 0, what, sketch: None, muted: false };
    record.script.push(entry(RAISED, Intervention::SetWall(wall, cuts)));
    record.script.push(entry(GONE, Intervention::RemoveWall(wall)));
    (open(&record).expect("it opens"), record)
}

fn clients(link: &Link) -> bool {
    link.from.is_client() && link.to.is_client()
}

fn correctness_at(run: &mut dyn Run, record: &RunRecord, time: SimTime) -> Answer {
    run.seek(time).expect("it runs");
    Summary::of(run, record).correctness
}

fn says(answer: &Answer, words: &str) -> bool {
    answer.findings.iter().any(|finding| finding.line().contains(words))
}

#[test]
fn behind_a_wall_the_available_design_answers_wrongly_and_agreement_takes_nothing_back() {
    let (mut run, record) = lab("register/ap-lab");
    let mut at = |nanos| correctness_at(&mut *run, &record, SimTime(nanos));
    assert_eq!(at(RAISED.0 - 1).verdict.status, Status::Ok);
    let behind = at(GONE.0 - 1);
    assert_eq!((behind.verdict.name, behind.verdict.status), ("linearizable", Status::Failed));
    assert!(behind.verdict.moment.is_some() && says(&behind, "on 1 key"), "{behind:?}");

    let mut later = (0..200).map(|step| at(GONE.0 + step * 10_000_000));
    let agreed = later.find(|answer| says(answer, "Replicas now agree")).expect("the wall has gone");
    assert_eq!((agreed.verdict.status, agreed.verdict.moment), (Status::Failed, behind.verdict.moment));
}

#[test]
fn behind_the_same_wall_the_consistent_design_answers_nothing_wrong() {
    let (mut run, record) = lab("register/cp-lab");
    let behind = correctness_at(&mut *run, &record, SimTime(GONE.0 - 1)).verdict;
    assert_eq!((behind.name, behind.status, behind.moment), ("linearizable", Status::Ok, None));
    assert!(behind.is_in_history);
}

/// The correctness of the quorum lab before, during and after its wall, and at the end.
fn quorum_lab(reconciliation: &str, replicas: u64) -> [Answer; 4] {
    let lab = gallery::find("quorum-replication/lab").expect("it is in the gallery");
    let mut record = lab.record().expect("it is well-formed");
    let params = &mut record.scenario.params;
    params.insert("reconciliation".to_owned(), ParamValue::Name(reconciliation.to_owned()));
    params.extend(["r", "w"].map(|name| (name.to_owned(), ParamValue::Number(replicas))));
    let mut run = open(&record).expect("it opens");
    [1_990, 4_990, 5_500, 8_000]
        .map(|millis| correctness_at(&mut *run, &record, SimTime::from_millis(millis)))
}

#[test]
fn the_quorum_lab_says_what_quorums_promise_and_when_it_is_broken() {
    for reconciliation in ["siblings", "last_writer_wins"] {
        for Answer { verdict, .. } in quorum_lab(reconciliation, 2) {
            assert_eq!(verdict.title, "Consistent so far", "R + W > N: {verdict:?}");
        }
        let [before, behind, _, end] = quorum_lab(reconciliation, 1);
        assert_eq!(before.verdict.status, Status::Ok, "no wall stands yet: {before:?}");
        assert!(says(&end, "Replicas now agree"), "{end:?}");
        for Answer { verdict, .. } in [behind, end] {
            assert_eq!(verdict.status, Status::Failed, "one answer is not enough");
            assert!(verdict.explanation[0].ends_with(" since 2.367 s."), "{verdict:?}");
        }
    }
}

/// The losses reported once a scenario has reached its `point`, or else at its end.
fn lost(path: &str, at_point: bool) -> Vec<String> {
    let record = gallery::find(path).expect("it is in the gallery").record().expect("it is well-formed");
    let mut run = open(&record).expect("it opens");
    run.seek(record.scenario.point.filter(|_| at_point).unwrap_or(run.until())).expect("it ends");
    let history = Arc::new(judging::history(&*run, run.step()).expect("nothing was forgotten"));
    let account = Account::of_run(&*run, history);
    Writes::of(&*run).gone().map(|(row, fate)| losses::sentence(&*run, &account, row, fate)).collect()
}

#[test]
fn an_acknowledged_write_that_is_gone_is_told() {
    let [told] = &lost("register/ap-last-writer-wins", false)[..] else {
        panic!("one of two writes is gone")
    };
    assert!(told.contains("was acknowledged but lost a conflict"), "{told}");
    let [told] = &lost("register/ap-skewed-clock", true)[..] else { panic!("the later write is gone") };
    assert!(told.contains("was acknowledged but lost: "), "{told}");
    assert!(
        lost("register/ap-siblings", false).is_empty(),
        "both writes stay, or are replaced by one who saw them"
    );
}
