//! Several students at one browser, and the id that a personal lesson needs first.

use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::msg::Msg;

use crate::browser::Browser;
use crate::lessons::learning;
use crate::student::{answer, answers, asking, cause_an_election, change, counted, link_to, predict};

fn personal() -> String {
    link_to(&asking(&["Why?"]).replace("level =", "personal = true\nlevel ="))
}

fn go_on_as(browser: &Browser, tab: &mut Model, id: &str) {
    browser.send(tab, Msg::Lesson(LessonChange::Student(id.to_owned())));
}

/// A browser in which Ada has met the goal, answered the question and signed her sheet.
fn after_ada(link: &str) -> Browser {
    let browser = Browser::default();
    let mut tab = browser.open(link);
    cause_an_election(&mut tab);
    answer(&mut tab, 0, "Ada's.");
    browser.send(&mut tab, Msg::Lesson(LessonChange::Sign("Ada".to_owned())));
    browser
}

#[test]
fn two_students_at_one_browser_both_keep_their_work() {
    let link = link_to(&asking(&["Why?"]));
    let browser = after_ada(&link);
    let mut tab = browser.open(&link);
    answer(&mut tab, 0, "Typed before saying who.");
    browser.send(&mut tab, Msg::Lesson(LessonChange::StartAgain));
    go_on_as(&browser, &mut tab, "Ben");
    assert_eq!((learning(&tab).signature(), learning(&tab).step(), answers(&tab)), ("Ben", 0, vec![""]));
    answer(&mut tab, 0, "Ben's.");
    tab.keep_work(&browser, false);

    for (id, name, text, points) in [("", "Ada", "Ada's.", 1), ("Ben", "Ben", "Ben's.", 0)] {
        // A name that is typed again finds the same work as its button.
        for typed in [id, &name.to_lowercase()] {
            let mut tab = browser.open(&link);
            go_on_as(&browser, &mut tab, typed);
            let found = (learning(&tab).signature(), answers(&tab), learning(&tab).points().0);
            assert_eq!(found, (name, vec![text], points), "{typed}");
        }
    }
}

#[test]
fn a_link_with_an_id_opens_the_work_that_is_signed_with_it() {
    let link = link_to(&asking(&["Why?"]));
    let browser = after_ada(&link);

    let tab = browser.open(&format!("{link}&student=ada"));
    assert_eq!(
        (tab.asks_for_student(), answers(&tab), learning(&tab).points().0),
        (false, vec!["Ada's."], 1)
    );
    assert_eq!(learning(&browser.open(&link)).saved_students().len(), 1);
}

#[test]
fn the_stage_shows_no_solution_before_the_lesson_knows_its_student() {
    let link = link_to(&asking(&["Why?"]));
    let browser = Browser::default();
    let mut adas = browser.open(&link);
    cause_an_election(&mut adas);
    browser.send(&mut adas, Msg::Lesson(LessonChange::Sign("Ada".to_owned())));
    let stage = |tab: &Model| (learning(tab).step(), tab.session().record().script.len());

    let mut tab = browser.open(&link);
    assert!(tab.asks_for_student());
    assert_eq!(stage(&tab), stage(&Browser::default().open(&link)));
    assert_ne!(stage(&tab), stage(&adas));
    go_on_as(&browser, &mut tab, "Ada");
    assert_eq!(stage(&tab), stage(&adas));
}

#[test]
fn unsigned_work_opens_at_once_and_stays_when_someone_else_begins() {
    let (browser, link) = (Browser::default(), link_to(&asking(&["Why?"])));
    let mut tab = browser.open(&link);
    answer(&mut tab, 0, "First.");
    tab.keep_work(&browser, false);
    assert!(!learning(&tab).shows_unclaimed_work());

    let mut tab = browser.open(&link);
    assert!(learning(&tab).shows_unclaimed_work() && !tab.asks_for_student());
    browser.send(&mut tab, Msg::Lesson(LessonChange::SomeoneElse));
    go_on_as(&browser, &mut tab, "Ben");
    assert_eq!((tab.asks_for_student(), answers(&tab)), (false, vec![""]));

    let mut tab = browser.open(&link);
    assert!(tab.asks_for_student());
    go_on_as(&browser, &mut tab, "");
    assert_eq!((learning(&tab).shows_unclaimed_work(), answers(&tab)), (false, vec!["First."]));
}

#[test]
fn a_personal_lesson_gives_nothing_before_it_has_an_id() {
    let browser = Browser::default();
    let mut tab = browser.open(&personal().replacen("&markdown", "/2&markdown", 1));
    go_on_as(&browser, &mut tab, " ");
    for action in ["crash:leader", "go:2s"] {
        crate::host_actions::act(&mut tab, action).expect("the stage allows it");
        crate::lessons::settle(&mut tab);
    }
    predict(&mut tab, 0);
    change(&mut tab, LessonChange::Back);
    assert_eq!((learning(&tab).points().0, counted(&tab)), (0, None));
    go_on_as(&browser, &mut tab, "ada");
    assert_eq!(learning(&tab).step(), 1, "the link named this step");
    predict(&mut tab, 0);
    assert!(counted(&tab).is_some());
}
