//! Work in browsers that empty their storage: the storage that a host lends, a tab of its own, and a file.

use std::cell::RefCell;

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_web::browser::Storage;
use netsplit_web::embed::host_event::HostEvent;
use netsplit_web::embed::lent_storage::{LentStorage, Surroundings};
use netsplit_web::embed::progress::Progress;
use netsplit_web::files::recognise::asked;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::model::teaching::not_kept::NotKept;
use netsplit_web::state::model::{FrameStorage, Model, Offer};
use netsplit_web::state::msg::Msg;
use serde_json::{Value, json};

use crate::browser::Browser;
use crate::lessons::learning;
use crate::student::{answer, answers, asking, cause_an_election, link_to};

const HOST: &str = "https://course.example.org";

#[derive(Default)]
struct Frame {
    own: Browser,
    is_partitioned: bool,
    sent: RefCell<Vec<Value>>,
}

impl Surroundings for &Frame {
    fn own_storage(&self) -> &dyn Storage {
        &self.own
    }

    fn is_partitioned(&self) -> bool {
        self.is_partitioned
    }

    fn send(&self, message: &Value, origin: &str) {
        assert_eq!(origin, HOST);
        self.sent.borrow_mut().push(message["text"].clone());
    }
}

fn exercise() -> String {
    let document = shipped::document(shipped::all()[0].name).expect("it is listed");
    Exercise::from_json(document).expect("it is valid").fragment().to_string()
}

fn framed(browser: &Browser, link: &str, storage: FrameStorage) -> Model {
    let mut page = browser.embed(link, "?embed=1", Err(NotKept::Unanswered));
    page.set_frame_storage(Some(storage));
    page
}

#[test]
fn earlier_work_in_a_frame_opens_and_moves_to_the_host_only_if_it_was_done_in_its_site() {
    for is_partitioned in [true, false] {
        let frame = Frame { is_partitioned, ..Frame::default() };
        frame.own.set("work", "earlier");
        let lent = LentStorage::new(&frame, HOST.to_owned());
        assert_eq!((lent.get("work").as_deref(), lent.keys().len()), (Some("earlier"), 1));
        assert!(lent.set("work", "later"));
        assert_eq!((lent.get("work").as_deref(), lent.keys().len()), (Some("later"), 1));
        assert_eq!(frame.sent.take(), Vec::from_iter(is_partitioned.then(|| json!("later"))));
    }
}

#[test]
fn lent_storage_hears_only_its_host_and_sends_again_what_was_refused() {
    let frame = Frame::default();
    let mut lent = LentStorage::new(&frame, HOST.to_owned());
    let items = json!({ "items": { "work": "A" } });
    assert!(!lent.hear(&items, "https://example.com") && lent.keys().is_empty());
    assert!(lent.hear(&items, HOST) && lent.set("work", "A") && lent.set("work", "B"));
    assert!(lent.hear(&json!({ "isFull": true }), HOST) && !lent.set("work", "B"));
    assert!(lent.hear(&json!({ "isFull": false }), HOST) && lent.set("work", "B"));
    assert_eq!(frame.sent.take(), ["B", "B"]);
}

#[test]
fn a_host_on_the_same_site_is_not_sent_the_work_of_a_tab_even_if_it_answers_late() {
    let (browser, link) = (Browser::default(), link_to(&asking(&["Why?"])));
    let mut tab = browser.open(&link);
    answer(&mut tab, 0, "Mine.");
    tab.keep_work(&browser, false);
    for (storage, is_sent) in [(FrameStorage::Lasting, true), (FrameStorage::SharedWithTabs, false)] {
        let mut page = framed(&browser, &link, storage);
        page.hear_of_keeping(Ok(()));
        let Some(HostEvent::Report { work, .. }) = Progress::of(&page).report(&mut page, true) else {
            panic!("a lesson is reported")
        };
        assert_eq!((answers(&page), work.is_some()), (vec!["Mine."], is_sent));
    }
}

#[test]
fn a_frame_that_would_lose_work_offers_a_tab_first_and_then_warns() {
    for link in ["#lesson=cap".to_owned(), "#lesson=cap/3".to_owned(), exercise()] {
        let browser = Browser::default();
        assert_eq!(framed(&browser, &link, FrameStorage::Lasting).link_for_own_tab(), None);
        let mut page = framed(&browser, &link, FrameStorage::Fleeting);
        let offered = page.link_for_own_tab().expect("a tab is offered");
        assert!(offered == link || offered.contains("&exercise="), "{offered}");
        page.update(Msg::StayInFrame);
        assert!(page.link_for_own_tab().is_none() && page.warning_about_work().is_some());
    }
    let mut kept_by_host = Browser::default().embed("#lesson=cap", "?embed=1", Ok(()));
    kept_by_host.set_frame_storage(Some(FrameStorage::Fleeting));
    assert_eq!((kept_by_host.link_for_own_tab(), kept_by_host.warning_about_work()), (None, None));
}

#[test]
fn the_file_of_a_lesson_restores_what_is_missing_and_replaces_nothing() {
    let link = link_to(&(asking(&["Why?", "How?"]) + "\n## The end\n\nThat is all.\n"));
    let browser = Browser::default();
    let mut tab = browser.open(&link);
    assert!(!tab.take_request_to_persist());
    cause_an_election(&mut tab);
    (0..2).for_each(|question| answer(&mut tab, question, "Old."));
    assert!(tab.take_request_to_persist() && !tab.take_request_to_persist() && !tab.may_lose_work());
    tab.update(Msg::MayEvict);
    browser.send(&mut tab, Msg::Lesson(LessonChange::Close));
    assert_eq!(tab.ui().shown_notice().map(|it| it.offers), Some(&[Offer::SaveWork][..]));
    let file = tab.offered_work_file().expect("the notice has its file");

    let emptied = Browser::default();
    let mut tab = emptied.open(&link);
    answer(&mut tab, 0, "New.");
    tab.keep_work(&emptied, false);
    let mut tab = emptied.open("#scenario=raft/playground&step=1");
    emptied.send(&mut tab, asked(Some(&file.name), &file.text).expect("tests have all parts"));
    let later = emptied.open(&link);
    assert_eq!((answers(&later), learning(&later).points()), (vec!["New.", "Old."], (1, 1)));

    tab.update(Msg::OpenWork(file.text.replace("\"work\":1", "\"work\":2")));
    assert!(tab.ui().shown_notice().is_some_and(|it| it.text.contains("newer version")));
}

#[test]
fn the_file_of_an_exercise_has_the_draft() {
    let browser = Browser::default();
    let mut tab = browser.open(&exercise());
    browser.type_code(&mut tab, "fn start() { // unfinished");
    assert!(tab.take_request_to_persist());
    tab.update(Msg::MayEvict);
    assert!(tab.may_lose_work());
    let mut later = Browser::default().open("#scenario=raft/playground&step=1");
    later.update(Msg::OpenWork(tab.work_file().expect("an exercise is open").text));
    assert!(later.sides().exercise().is_some() && later.code_in_editor() == tab.code_in_editor());
}
