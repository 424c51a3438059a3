//! The page's verdicts on the client history as the cursor moves.

use netsplit_checkers::evidence::Doubt;
use netsplit_checkers::model::Model as Objects;
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::document::Speed;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::SimTime;
use netsplit_view::history::claims::{Standing, finding};
use netsplit_view::summary::{Finding, Status};
use netsplit_web::state::judging::LiveResults;
use netsplit_web::state::model::ui::causal_filter::CausalFilter;
use netsplit_web::state::model::ui::history_view::{HistoryViewChange, ViewportChange};
use netsplit_web::state::model::{CompareWith, Model, cold_start};
use netsplit_web::state::msg::{Msg, Panel, Selection};
use netsplit_web::state::options::Options;
use netsplit_web::state::stage_contract::Side;

/// A flaw lets a leader that was cut off answer reads from its own store.
const STALE: &str = "#scenario=raft/stale-local-read@1&step=0";

fn page(fragment: &str) -> Model {
    let mut model = cold_start(fragment, Options::default(), false);
    settle(&mut model);
    model
}

fn settle(model: &mut Model) {
    for _ in 0..100_000 {
        if !model.tick(16.0, &|| 0.0).frames {
            return;
        }
    }
    panic!("the cursor never comes to rest");
}

fn seek(model: &mut Model, at: SimTime) {
    model.update(Msg::Seek(at));
    settle(model);
}

fn consistency(model: &Model, side: Side) -> Finding {
    let findings = model.summary(side).expect("all parts are loaded").correctness.findings;
    findings.into_iter().find(|finding| finding.name == "linearizable").expect("it is checked")
}

fn says(model: &Model) -> String {
    consistency(model, Side::First).line()
}

/// Returns a page with the cursor past the stale read, and the time of that read's response.
fn violated() -> (Model, SimTime) {
    let mut model = page(STALE);
    let until = model.session().run().until();
    seek(&mut model, until);
    let claim = consistency(&model, Side::First);
    assert_eq!(claim.status, Status::Failed, "{}", claim.title);
    let moment = claim.moment.expect("it has a moment");
    (model, moment.time)
}

#[test]
fn the_verdict_follows_the_cursor_there_and_back() {
    let (mut model, since) = violated();
    let until = model.session().run().until();
    for (at, bad) in [(SimTime(0), false), (SimTime(since.0 - 1_000), false), (since, true), (until, true)] {
        seek(&mut model, at);
        let claim = consistency(&model, Side::First);
        assert_eq!(claim.status == Status::Failed, bad, "at {at}: {}", claim.title);
    }
    assert!(says(&model).starts_with("✗ Not consistent (never promised): c"), "{}", says(&model));
    seek(&mut model, SimTime(0));
    assert_eq!(says(&model), "– Linearizability: no read has been answered");
    seek(&mut model, SimTime(since.0 - 1_000));
    assert!(says(&model).ends_with("no read has been answered"), "{}", says(&model));
}

#[test]
fn while_a_search_is_under_way_it_says_so_and_goes_on_in_the_next_slice() {
    let (model, _) = violated();
    let run = model.session().run();
    let claims = Consistency::of(Objects::CasRegister);
    let mut live = LiveResults::default();
    live.ask(claims.clone());
    let mut slices = 1;
    while live.follow(run, false, &|| false).pending {
        let account = live.account(run).expect("it was followed");
        let last = live.standing(run, claims[claims.len() - 1]);
        let says = finding(&account, claims[claims.len() - 1], last).title;
        assert_eq!(last, Standing::Checking);
        assert_eq!(says, format!("Checking up to {}", run.now()));
        slices += 1;
    }
    assert!(slices >= claims.len(), "a slice ends with each claim at the latest");
    assert!(claims.iter().all(|what| matches!(live.standing(run, *what), Standing::Known(_))));
}

#[test]
fn what_was_found_in_one_branch_is_known_in_another_with_the_same_past() {
    let (mut model, since) = violated();
    seek(&mut model, SimTime(since.0 + 1_000));
    let what = Intervention::Crash(NodeId::server(0), CrashKind::KeepWritten);
    model.update(Msg::Intervene { what, sketch: None });
    assert_eq!(consistency(&model, Side::First).status, Status::Failed, "the stale read is in its past");
    seek(&mut model, SimTime(since.0 - 1_000));
    assert_ne!(consistency(&model, Side::First).status, Status::Failed, "but not in the past of this moment");
}

#[test]
fn of_two_runs_each_has_its_own_verdict() {
    let (mut model, _) = violated();
    model.update(Msg::Compare(CompareWith::Seed(4)));
    settle(&mut model);
    assert_eq!(consistency(&model, Side::First).status, Status::Failed);
    let second = consistency(&model, Side::Second);
    assert!(second.is_in_history && second.status != Status::Pending);
    assert_ne!(
        model.live(Side::First).here().map(|here| here.print),
        model.live(Side::Second).here().map(|here| here.print),
        "another seed is another history"
    );
}

#[test]
fn weaker_claims_are_judged_while_the_history_is_in_sight() {
    let (mut model, _) = violated();
    assert_eq!(model.live(Side::First).asked().len(), 1, "only the headline");
    model.update(Msg::Panel(Panel::History));
    settle(&mut model);
    assert_eq!(model.live(Side::First).asked().len(), 8);
    model.update(Msg::Panel(Panel::Events));
    settle(&mut model);
    assert_eq!(model.live(Side::First).asked().len(), 1);
}

#[test]
fn an_operation_is_shown_at_its_answer_with_what_served_it() {
    let (mut model, _) = violated();
    let row = model.session().run().history()[0].clone();
    let answered = row.returned.clone().expect("it was answered").0;
    model.update(Msg::History(HistoryViewChange::Operation(row.invoked.step)));
    settle(&mut model);
    let run = model.session().run();
    assert_eq!(run.step(), answered.step);
    assert_eq!(model.ui().selection, Some(Selection::Operation(row.invoked.step)));
    let filter = CausalFilter::of(run, &model.ui().diagram, model.ui().selection).expect("it is lit");
    let lit = |step: u64| filter.step(run, Step(step)) != netsplit_view::causality::cone::Influence::Apart;
    assert!(lit(row.invoked.step.0) && lit(answered.step.0));
    assert!(!lit(1), "what came before its call did not serve it");
    assert!(!lit(answered.step.0 + 1), "nor what came after its answer");
}

const TEXT: &str = "
    {:process 0, :type :invoke, :f :write, :value 1}
    {:process 0, :type :ok,     :f :write, :value 1}
    {:process 1, :type :invoke, :f :read,  :value nil}
    {:process 1, :type :ok,     :f :read,  :value 2}";

fn import(model: &mut Model, text: &str) {
    let change = HistoryViewChange::Import { name: "some.edn".to_owned(), text: text.to_owned() };
    model.update(Msg::History(change));
    settle(model);
}

#[test]
fn a_history_from_a_file_is_judged_beside_the_run() {
    let mut model = page(STALE);
    let before = model.session().run().digest();
    import(&mut model, TEXT);
    let import = model.import().expect("it is shown");
    let standing = import.standing(Consistency::Linearizable(Objects::Register));
    assert!(format!("{standing:?}").contains("NobodyWrote"), "{standing:?}");
    assert_eq!(model.session().run().digest(), before, "the run is as it was");
    model.update(Msg::History(HistoryViewChange::Look(ViewportChange::Model(Objects::CasRegister))));
    settle(&mut model);
    let import = model.import().expect("it is shown");
    assert_eq!(import.asked()[0], Consistency::Linearizable(Objects::CasRegister));
    model.update(Msg::History(HistoryViewChange::CloseImport));
    assert!(model.import().is_none());
}

#[test]
fn a_file_that_cannot_decide_a_claim_gets_no_verdict_but_a_hint() {
    let read_before_written = "{:process 0, :type :invoke, :f :write, :value 1, :time 3}
        {:process 0, :type :ok, :f :write, :value 1, :time 4}
        {:process 1, :type :invoke, :f :read, :value nil, :time 1}
        {:process 1, :type :ok, :f :read, :value 1, :time 2}";
    let what = Consistency::Linearizable(Objects::Register);
    let mut model = page(STALE);
    for (text, doubt, option) in [
        (&*TEXT.replace(":value 2", ":value nil"), Doubt::UncheckedReads, "--nil empty"),
        (read_before_written, Doubt::TwoOrders, "--order times"),
    ] {
        import(&mut model, text);
        let import = model.import().expect("it is shown");
        assert_eq!((import.standing(what), import.doubt(what)), (Standing::Nothing, Some(doubt)));
        assert!(import.conclusion(what).expect("it is checked").hints[0].contains(option));
        assert_eq!(import.remarks.len(), 1);
    }
}

#[test]
fn what_is_no_history_is_told_with_its_line_and_changes_nothing() {
    let mut model = page(STALE);
    import(&mut model, TEXT);
    import(&mut model, &format!("{TEXT}\n{{:process 1, :type :ok, :f :read, :value 2}}"));
    let told = &model.ui().notices.last().expect("it is told").text;
    assert_eq!(
        told,
        "some.edn is not a history: line 6: process 1 completes an operation that it has not invoked. The page has not changed."
    );
    assert_eq!(model.import().map(|import| import.account.operations().len()), Some(2), "the last one stays");
}

/// Two clients that send requests continuously for ten minutes.
const BUSY: &str = r#"{
    "schema": 1, "nodes": 3, "until": "600s",
    "clients": [
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 9999 } } },
        { "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 500000, "count": 9999 } } }
    ]
}"#;

/// Plays `frames` frames at ×1. Returns, for each frame, the stage's verdict and the length of the most
/// recently ingested history.
fn play(model: &mut Model, frames: usize) -> Vec<(Finding, usize)> {
    let frame = |_| {
        model.tick(16.0, &|| 0.0);
        let taken_in =
            model.live(Side::First).here().map_or(0, |here| here.clients.history.operations().len());
        (consistency(model, Side::First), taken_in)
    };
    (0..frames).map(frame).collect()
}

fn playing(document: &str, from: SimTime) -> Model {
    let mut model = page(STALE);
    model.update(Msg::OpenDocument { text: document.to_owned(), fragment: "#".to_owned() });
    seek(&mut model, from);
    model.update(Msg::Speed(Speed(1_000_000)));
    model.update(Msg::TogglePlay);
    model
}

#[test]
fn a_long_history_that_plays_on_is_not_taken_in_again_and_has_the_verdict_of_the_whole() {
    let mut model = playing(BUSY, SimTime::from_millis(60_000));
    let frames = play(&mut model, 2_000);
    let (first, last) = (&frames[0], &frames[frames.len() - 1]);
    assert!(frames.iter().all(|(claim, taken_in)| claim.status == Status::Ok && *taken_in == first.1));
    assert!(model.session().run().history().len() > first.1 + 300);
    let mut whole = LiveResults::default();
    whole.ask(model.live(Side::First).asked().to_vec());
    whole.follow(model.session().run(), false, &|| true);
    assert_eq!(whole.summary(model.session().run(), model.session().record()).correctness.verdict, last.0);
}

/// After a minute, a wall isolates the leader, which serves reads from its own store, together with a read-only client.
const STALE_AFTER_A_MINUTE: &str = r#"{
    "schema": 1, "nodes": 5, "seed": "11", "until": "600s", "params": { "read_mode": "local" },
    "clients": [
        { "home": "n1", "roaming": false,
          "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 1000000, "count": 9999 } } },
        { "home": "n3",
          "workload": { "closed": { "start": "1s", "think": { "constant": "100ms" }, "keys": 1, "reads": 0, "count": 9999 } } }
    ],
    "script": [{ "at": "60s", "do": { "wall": { "id": 1, "cuts": ["n1,n5,c1|n2,n3,n4,c2"] } } }]
}"#;

#[test]
fn a_violation_late_in_a_long_history_is_told_while_it_plays_and_stays() {
    let mut model = playing(STALE_AFTER_A_MINUTE, SimTime::from_millis(55_000));
    let frames = play(&mut model, 1_000);
    assert!(frames[0].0.status == Status::Ok && frames[0].1 > 400, "{:?}", frames[0]);
    let since = frames.iter().position(|(claim, _)| claim.status == Status::Failed).expect("a read is stale");
    assert!(frames[since..].iter().all(|frame| *frame == frames[since]), "nothing is taken in after it");
    model.update(Msg::TogglePlay);
    settle(&mut model);
    assert_eq!(consistency(&model, Side::First), frames[since].0);
}

#[test]
fn behind_a_long_run_that_plays_the_verdict_stays_a_few_frames() {
    let mut model = page(STALE);
    model.update(Msg::OpenDocument { text: BUSY.to_owned(), fragment: "#".to_owned() });
    assert_eq!(model.session().run().topology().servers, 3, "{:?}", model.ui().notices);
    let mut live = LiveResults::default();
    live.ask(Consistency::of(Objects::CasRegister));
    let mut follow = |model: &mut Model, at: u64, plays: bool| {
        seek(model, SimTime::from_millis(at));
        let run = model.session().run();
        live.follow(run, plays, &|| true);
        let known = live.account(run).expect("it was followed").moments.len();
        assert_eq!(known, live.here().expect("it was followed").clients.history.operations().len());
        run.history().len() - known
    };
    assert_eq!(follow(&mut model, 400_000, true), 0);
    let behind: Vec<usize> = (1..=18).map(|frame| follow(&mut model, 400_000 + frame * 500, true)).collect();
    assert!(behind[0] > 0 && behind.contains(&0), "{behind:?}");
    follow(&mut model, 410_000, true);
    assert_eq!(follow(&mut model, 411_000, false), 0, "a run that rests is known to its cursor");
}

#[test]
fn a_branch_has_the_verdicts_of_the_stage() {
    let (model, _) = violated();
    let told = model.session().branch().outcome_text();
    assert!(told.starts_with("Not consistent (never promised) · Available · "), "{told}");
}

#[test]
fn a_doubtful_file_opens_with_a_notice() {
    let mut model = page(STALE);
    let text = r#"{"nodes": 4, "nodes": 3, /* enough */}"#.to_owned();
    model.update(Msg::OpenDocument { text, fragment: "#".to_owned() });
    assert_eq!(model.session().run().topology().servers, 3);
    assert!(model.ui().notices.iter().any(|notice| notice.text.starts_with("nodes is given twice")));
}

#[test]
fn four_generals_bear_a_traitor_and_three_beside_them_do_not() {
    let mut model = page("#scenario=script/byzantine-generals&vs=script/byzantine-generals-three&step=0");
    model.update(Msg::Speed(Speed(1_000_000)));
    model.update(Msg::TogglePlay);
    settle(&mut model);
    let verdict = |side| model.summary(side).expect("all parts are loaded").correctness.verdict;
    assert_eq!(verdict(Side::First).status, Status::Ok);
    assert!(verdict(Side::Second).title.contains("violated at"));
}
