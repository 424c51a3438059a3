//! The code of an exercise and the changes to an embedded figure outlive a reload.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::gallery::course_plan::{self, Kind};
use netsplit_scenarios::sequence::link;
use netsplit_web::browser::Storage;
use netsplit_web::embed::progress::Progress;
use netsplit_web::state::course_progress::CourseProgress;
use netsplit_web::state::drafts::StoredDrafts;
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::model::teaching::not_kept::NotKept;
use netsplit_web::state::model::{Model, Offer, Solution, exercise_key};
use netsplit_web::state::msg::Msg;
use serde_json::{Value, json};

use crate::browser::Browser;
use crate::lessons::opened;

const NO_HOST: Result<(), NotKept> = Err(NotKept::Unanswered);
const FIGURE: &str = "messages A B\nA sends m to B\n";
const EDITED: &str = "messages A B\nA sends m to B\nB sends n to A\n";

fn exercise(name: &str) -> Exercise {
    Exercise::from_json(shipped::document(name).expect(name)).expect(name)
}

fn link_to(name: &str) -> String {
    exercise(name).fragment().to_string()
}

fn score(page: &mut Model) -> Value {
    Progress::of(page).report(page, true).expect("it was used").messages(1).remove(0)["score"].take()
}

fn text(page: &Model) -> &str {
    page.sequence().expect("a sequence is shown").text()
}

#[test]
fn an_exercise_opens_with_the_latest_draft_and_its_result() {
    let (browser, link) = (Browser::default(), link_to("clock-offset"));
    let mut tab = browser.open(&link);
    for code in ["// A first attempt.", "fn broken(", "// Right."] {
        browser.type_code(&mut tab, code);
    }
    let key = exercise_key(&exercise("clock-offset"));
    browser.send(&mut tab, Msg::Solved(Solution { exercise: key, code: "// Right.".to_owned() }));

    let mut card = browser.open("#scenario=raft/playground");
    let document = shipped::document("clock-offset").expect("it is ours").to_owned();
    browser.send(&mut card, Msg::OpenDocument { text: document, fragment: String::new() });
    for mut page in [card, browser.open(&link), browser.embed(&link, "?embed=1", NO_HOST)] {
        assert_eq!((page.code_in_editor().as_deref(), score(&mut page)), (Some("// Right."), json!(1.0)));
    }
    let mut other = browser.open(&link_to("paxos"));
    assert_eq!(other.code_in_editor().as_deref(), Some(exercise("paxos").skeleton()));
    assert_eq!(score(&mut other), 0.0);

    let drafts = StoredDrafts::from_json(&browser.get("netsplit-protocols").expect("there are drafts"));
    let (latest, earlier) = drafts.latest_and_earlier();
    assert_eq!((latest.len(), earlier.len()), (1, 2));
    let progress = CourseProgress::load(&browser).expect("the course has the exercise");
    let done = course_plan::items().filter(|(_, item)| progress.has(*item));
    assert_eq!(
        Vec::from_iter(done.map(|(_, item)| (item.kind, item.name))),
        [(Kind::Exercise, "clock-offset")]
    );
}

#[test]
fn a_released_draft_opens_with_its_exercise_but_does_not_replace_the_code_of_a_link() {
    let link_with = |code: &str| {
        let mut page = opened(&link_to("clock-offset"), "", true);
        page.update(Msg::Code(code.to_owned()));
        page.shared()
    };
    let browser = Browser::default();
    browser.set("netsplit-protocols", &json!([["// Mine.", link_with("// Mine.")]]).to_string());
    assert_eq!(browser.open(&link_with("// Ada's.")).code_in_editor().as_deref(), Some("// Ada's."));
    let mut tab = browser.open(&link_to("clock-offset"));
    assert_eq!(tab.code_in_editor().as_deref(), Some("// Mine."));
    browser.send(&mut tab, Msg::Code(exercise("clock-offset").skeleton().to_owned()));
    assert_eq!(tab.code_in_editor().as_deref(), Some(exercise("clock-offset").skeleton()));
}

#[test]
fn a_figure_keeps_its_changes_until_they_are_undone() {
    let browser = Browser::default();
    let load = |text: &str, query| browser.embed(&link::fragment(text, None), query, NO_HOST);
    browser.send(&mut load(FIGURE, "?embed=1"), Msg::Sequence(SequenceChange::Type(EDITED.to_owned(), 3)));
    assert_eq!(text(&load(FIGURE, "?embed=1&lock=all")), FIGURE);
    assert_eq!(text(&load("messages A B\nA does a\n", "?embed=1")), "messages A B\nA does a\n");

    let mut page = load(FIGURE, "?embed=1");
    assert_eq!(text(&page), EDITED);
    assert_eq!(page.ui().shown_notice().map(|notice| notice.offers), Some(&[Offer::Undo][..]));
    browser.send(&mut page, Msg::Undo);
    assert_eq!((text(&page), text(&load(FIGURE, "?embed=1"))), (FIGURE, FIGURE));
}

#[test]
fn a_figure_keeps_more_changes_than_can_be_undone() {
    let (browser, link) = (Browser::default(), link::fragment(FIGURE, None));
    let mut page = browser.embed(&link, "?embed=1", NO_HOST);
    for number in 0..210 {
        browser.send(&mut page, Msg::Sequence(SequenceChange::Type(format!("{FIGURE}# {number}"), 3)));
        page.update(Msg::Sequence(SequenceChange::Leave));
    }
    assert!(text(&browser.embed(&link, "?embed=1", NO_HOST)).ends_with("# 209"));
}

#[test]
fn an_embedded_script_keeps_its_changes_where_the_reader_can_see_them() {
    let browser = Browser::default();
    let load = |query| browser.embed("#scenario=script/new-protocol", query, NO_HOST);
    browser.type_code(&mut load("?embed=1&panels=code"), "fn start() {}");
    assert_eq!(load("?embed=1&panels=code").code_in_editor().as_deref(), Some("fn start() {}"));
    assert_ne!(load("?embed=1&panels=log").code_in_editor().as_deref(), Some("fn start() {}"));
}
