//! The list of the protocols that the user has edited.

use netsplit_web::state::drafts::{StoredDraft, StoredDrafts};
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

use crate::browser::Browser;

const STARTER: &str = "#scenario=script/new-protocol";
const RING: &str = "// Token ring\nfn start() { this.passes = 0; }";

fn page(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), false)
}

/// Edits the script as the page does, with a round trip through storage.
fn edit(model: &mut Model, list: &mut StoredDrafts, code: &str) {
    let before = model.code_in_editor().expect("the protocol is a script");
    model.update(Msg::Code(code.to_owned()));
    if let Some(edited) = StoredDraft::of(model) {
        list.note_edit(&before, edited);
    }
    *list = StoredDrafts::from_json(&list.to_json());
}

/// The scripts that the editor shows when the entries are opened.
fn offered(list: &StoredDrafts) -> Vec<String> {
    list.all().iter().filter_map(|own| page(&own.fragment).code_in_editor()).collect()
}

#[test]
fn a_protocol_stays_one_entry_across_visits_even_with_an_error() {
    let (mut list, unfinished) = (StoredDrafts::default(), [RING, "\nfn on_"].concat());
    edit(&mut page(STARTER), &mut list, RING);
    let mut next_visit = page(&list.all()[0].fragment);
    edit(&mut next_visit, &mut list, &unfinished);
    assert_eq!(offered(&list), [unfinished]);
}

#[test]
fn starting_over_keeps_the_earlier_protocol() {
    let (mut model, mut list) = (page(STARTER), StoredDrafts::default());
    for code in [RING, "", "f", "fn", "fn start() {}", "// Pasted\nconst A = 1;"] {
        edit(&mut model, &mut list, code);
    }
    assert_eq!(offered(&list), ["// Pasted\nconst A = 1;", "fn start() {}", RING]);
}

#[test]
fn a_page_that_waits_for_its_host_and_a_lesson_add_nothing() {
    let mut list = StoredDrafts::default();
    edit(&mut cold_start(STARTER, Options::parse("?embed=1"), false), &mut list, RING);
    edit(&mut page("#lesson=agreement"), &mut list, RING);
    assert_eq!(list, StoredDrafts::default());
}

#[test]
fn the_list_drops_no_draft_and_survives_foreign_data() {
    let mut list = StoredDrafts::from_json("{\"not\": \"a list\"}");
    for number in 0..50 {
        list.note_edit("", StoredDraft { code: format!("{number:03}"), fragment: "#".repeat(10_000) });
    }
    let list = StoredDrafts::from_json(&list.to_json());
    let (latest, earlier) = list.latest_and_earlier();
    assert_eq!((latest.len(), earlier.len(), earlier[37].code.as_str()), (12, 38, "000"));
}

#[test]
fn full_storage_is_reported_once_and_keeps_its_drafts() {
    let browser = Browser::default();
    let mut model = page(STARTER);
    browser.type_code(&mut model, RING);
    let before = browser.items.borrow().clone();
    browser.is_full.set(true);
    browser.type_code(&mut model, "// Another");
    let notice = model.ui().shown_notice().expect("it warns").clone();
    assert!(notice.text.contains("blocked or full"));
    model.update(Msg::Dismiss(notice.id));
    browser.type_code(&mut model, "// Another one");
    assert_eq!((model.ui().shown_notice(), &*browser.items.borrow()), (None, &before));
}

#[test]
fn typing_through_the_text_of_an_older_draft_leaves_that_draft() {
    let mut list = StoredDrafts::default();
    for (before, after) in [("", "write 2"), ("write ", "write 2"), ("write 2", "write 20")] {
        list.note_edit(before, StoredDraft { code: after.to_owned(), fragment: String::new() });
    }
    assert_eq!(Vec::from_iter(list.all().iter().map(|own| &own.code)), ["write 20", "write 2"]);
}
