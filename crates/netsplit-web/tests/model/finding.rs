//! Searching for a run, and showing it as a branch.

use std::rc::Rc;

use netsplit_explore::find::{Options as SearchOptions, Search};
use netsplit_scenarios::edit::code;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_view::explanation::Explanation;
use netsplit_web::browser::frame::Again;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Msg, Panel, Selection};
use netsplit_web::state::options::Options;
use netsplit_web::state::search::automatic;
use netsplit_web::state::search::job::{Job, Status};
use netsplit_web::state::session::FoundRun;

const RAFT: &str = "#scenario=raft/playground&t=0";
const STARTER: &str = "#scenario=script/new-protocol&t=0";

/// A script that fails as soon as a server restarts.
const COUNTS_STARTS: &str = r#"const ON_DISK = ["starts"];
fn start() {
    if this.starts == () { this.starts = 0; }
    this.starts += 1;
    after(100, "greet");
}
fn on_greet() { send(others, "hello", #{}); }
fn on_hello(from, m) {
    if from == me {
        this.starts = 0;
    }
}
fn never_started_twice(nodes) { nodes.some(|node| node.starts > 1) }
"#;

fn page(query: &str, fragment: &str) -> Model {
    cold_start(fragment, Options::parse(query), true)
}

fn flawed_raft() -> Model {
    let mut model = page("", RAFT);
    model.update(Msg::Flaw("majority-of-live", true));
    model
}

fn job(model: &Model, runs: u64) -> Job {
    Job::new(Rc::new(model.session().search_subject()), SearchOptions::default(), runs)
}

fn finish(job: &mut Job) {
    while job.advance() == Again::Yes {}
}

fn found(job: &mut Job) -> Rc<FoundRun> {
    job.request();
    finish(job);
    job.take_requested().expect("the search finds a run")
}

fn show(model: &mut Model, found: &Rc<FoundRun>) {
    model.update(Msg::ShowFound(Rc::clone(found)));
    while model.tick(16.0, &|| 0.0).frames {}
}

fn runs_made(job: &mut Job) -> u64 {
    job.runs_mut().expect("the search has started").results().runs()
}

#[test]
fn a_found_run_opens_as_a_branch_at_its_failure_and_is_what_share_gives() {
    let mut model = flawed_raft();
    let before = model.session().record().clone();
    let found = found(&mut job(&model, 5_000));
    model.update(Msg::TogglePlay);
    show(&mut model, &found);

    let run = model.session().run();
    assert_eq!((run.step(), model.playback().playing()), (found.moment.step, false));
    assert_eq!(model.session().found(), Some(&found));
    let explanation =
        Explanation::of(model.session().run(), model.session().scenario(), &found.failure, found.moment.step)
            .unwrap();
    assert_eq!(explanation.sentences.last().unwrap().moment, found.moment);
    assert_eq!(page("", &model.shared()).session().run().digest(), run.digest());

    show(&mut model, &found);
    assert_eq!(model.session().branches().len(), 2, "showing it again adds no branch");
    model.update(Msg::Undo);
    assert_eq!((model.session().record(), model.session().found()), (&before, None));
}

#[test]
fn another_finding_comes_from_a_later_run_and_gets_its_own_branch() {
    let mut model = flawed_raft();
    let mut job = job(&model, 5_000);
    show(&mut model, &found(&mut job));
    assert_eq!(job.take_requested(), None, "one request opens it once");
    assert_eq!(model.session().search_subject(), **job.subject(), "the search still applies");
    let first = runs_made(&mut job);
    job.resume();
    show(&mut model, &found(&mut job));
    assert!(runs_made(&mut job) > first);
    assert_eq!(model.session().branch().name, "Found run 2");
}

#[test]
fn a_cancelled_search_keeps_its_count_and_can_go_on() {
    let mut job = job(&page("", RAFT), 5);
    while runs_made(&mut job) < 2 {
        assert_eq!(job.advance(), Again::Yes);
    }
    job.cancel();
    assert_eq!((job.advance(), runs_made(&mut job)), (Again::No, 2));
    job.resume();
    finish(&mut job);
    assert!(matches!(job.status(), Status::Exhausted(runs) if runs.results().runs() == 5));
}

#[test]
fn the_runs_of_a_worker_that_is_gone_are_made_here() {
    let mut job = job(&page("", RAFT), 6);
    let worker = Search::new(job.subject(), job.options()).expect("it starts");
    let outcome = |run| worker.trial(run).expect("it opens").finish();
    let runs = job.runs_mut().expect("it starts");
    runs.loans.add_worker(0);
    assert_eq!([runs.lend(), runs.lend(), runs.lend()], [Some((0, 0)), Some((0, 1)), None]);
    runs.receive(0, outcome(1));
    assert_eq!((job.advance(), job.is_busy()), (Again::No, true), "this thread waits for the worker");

    job.runs_mut().expect("it goes on").loans.remove_worker(0);
    finish(&mut job);
    assert!(matches!(job.status(), Status::Exhausted(runs) if runs.results().runs() == 6));
}

#[test]
fn after_an_edit_the_last_failure_is_tried_first_and_a_fix_holds_in_the_whole_scenario() {
    let mut model = page("", STARTER);
    model.update(Msg::Servers(5));
    model.update(Msg::Code(COUNTS_STARTS.to_owned()));
    let mut first = job(&model, 3_000);
    show(&mut model, &found(&mut first));

    model.update(Msg::Code(COUNTS_STARTS.replace("+= 1", "+= 1 + 0")));
    assert_eq!(model.session().found(), None, "the story was about other code");
    let mut second = job(&model, 3_000);
    second.retry(&first);
    found(&mut second);
    assert_eq!(runs_made(&mut second), 0);

    model.update(Msg::Code(COUNTS_STARTS.replace("+= 1", "= 1")));
    assert!(model.session().run().violations().is_empty());
    let mut third = job(&model, 10);
    assert_eq!(third.subject().scenario.nodes, 5);
    third.retry(&second);
    finish(&mut third);
    let Status::Exhausted(runs) = third.status() else { panic!("the fix holds") };
    let dead = COUNTS_STARTS.lines().position(|line| line.trim() == "this.starts = 0;").expect("it is there");
    assert!(runs.results().lines_never_run().contains(&(dead + 1)));
}

#[test]
fn a_fault_does_not_restart_a_search_but_other_servers_on_a_found_branch_do() {
    let mut model = flawed_raft();
    let mut job = job(&model, 5_000);
    model.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(0)), sketch: None });
    assert_eq!(model.session().search_subject(), **job.subject());
    show(&mut model, &found(&mut job));
    model.update(Msg::Servers(7));
    assert_eq!(model.session().search_subject().scenario.nodes, 7);
}

#[test]
fn an_unknown_declaration_is_reported_instead_of_a_verdict() {
    let mut model = page("", STARTER);
    model.update(Msg::Code(format!("const SAFE_DESPITE = [\"floods\"];\n{COUNTS_STARTS}")));
    let job = automatic::job(&model, automatic::subject(&model).expect("the code compiles"));
    assert!(matches!(job.status(), Status::Failed(error) if error.to_string().contains("floods")));
}

#[test]
fn the_search_starts_by_itself_only_for_own_code_that_compiles() {
    for fragment in [STARTER, "#scenario=script/bully-election&t=0"] {
        let mut model = page("", fragment);
        assert!(!automatic::starts_by_itself(&model), "{fragment}");
        model.update(Msg::Code(COUNTS_STARTS.to_owned()));
        assert!(automatic::starts_by_itself(&model) && automatic::subject(&model).is_some());
        model.update(Msg::Code("fn start() {".to_owned()));
        assert_eq!(automatic::subject(&model), None);
    }
    for (query, starts) in [("", true), ("?embed=1", false)] {
        let mut model = page(query, RAFT);
        model.update(Msg::OpenDocument { text: code::document(COUNTS_STARTS, 3), fragment: "#".to_owned() });
        assert_eq!(automatic::starts_by_itself(&model), starts, "{query}");
    }
}

#[test]
fn locks_and_embeds_decide_whether_find_is_offered() {
    for query in ["", "?lock=params", "?embed=1&panels=all", "?embed=1&panels=find"] {
        assert!(page(query, RAFT).offers_find(), "{query}");
    }
    let locked =
        ["?lock=faults", "?lock=script", "?lock=seed", "?verdict=after-prediction", "?controls=basic"];
    for query in locked.into_iter().chain(["?embed=1", "?panels=log"]) {
        assert!(!page(query, RAFT).offers_find(), "{query}");
    }
    assert!(page("?embed=1", "#lesson=first-cut").shown_panels().has(Panel::Find));
    let model = page("?lock=scenario", RAFT);
    let record = model.session().record();
    assert_eq!(automatic::default_options(&model, record).nodes, Some(record.scenario.nodes));
}

#[test]
fn the_panel_has_a_tab_once_it_was_opened_and_stays_open_beside_a_selection() {
    let mut model = page("", RAFT);
    assert!(!model.shown_panels().has(Panel::Find));
    model.update(Msg::Panel(Panel::Find));
    model.update(Msg::Select(Some(Selection::Node(NodeId::server(0)))));
    assert_eq!(model.ui().side, Some(Panel::Find));
    model.update(Msg::Panel(Panel::Settings));
    assert!(model.shown_panels().has(Panel::Find));
}
