//! A student's work outlives reloads, other tabs and edits of the lesson.

use netsplit_web::browser::Storage;
use netsplit_web::state::model::Model;
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::model::teaching::not_kept::NotKept;
use netsplit_web::state::msg::{Msg, Origin};
use proptest::prelude::{ProptestConfig, any, prop, proptest};

use crate::browser::Browser;
use crate::lessons::learning;
use crate::student::{
    EXAMPLE, answer, answers, asking, cause_an_election, change, counted, link_to, predict, predictions,
    sheet_of,
};

impl Browser {
    /// A browser in which the example got a wrong prediction, its goal, and an answer to its first question.
    fn after_work_on(text: &str) -> (Self, Model) {
        let browser = Self::default();
        let mut tab = browser.open(&link_to(text));
        predict(&mut tab, 0);
        cause_an_election(&mut tab);
        answer(&mut tab, 0, "Because.");
        tab.keep_work(&browser, false);
        (browser, tab)
    }
}

#[test]
fn a_reload_gives_the_same_sheet_and_another_student_an_empty_one() {
    let text = asking(&["Why?"]);
    let (browser, before) = Browser::after_work_on(&text);
    let after = browser.open(&link_to(&text));
    assert_eq!(
        (counted(&after), answers(&after), learning(&after).points()),
        (Some((0, Some(1))), vec!["Because."], (1, 1))
    );
    let work = |model| sheet_of(model).split("## The run at the end").next().map(str::to_owned);
    assert_eq!((work(&after), after.warning_about_work()), (work(&before), None));
    let other = browser.open(&(link_to(&text) + "&student=bob"));
    assert_eq!((counted(&other), answers(&other), learning(&other).points()), (None, vec![""], (0, 1)));
}

#[test]
fn a_reload_returns_to_the_beat() {
    let browser = Browser::default();
    let mut tab = browser.open("#lesson=cap/2");
    change(&mut tab, LessonChange::Beat(2));
    tab.keep_work(&browser, false);
    assert_eq!(learning(&browser.open(&tab.shared())).beats().1, 2);
    assert_eq!(
        learning(&browser.open("#lesson=cap/2")).beats().1,
        0,
        "the link to a step opens its beginning"
    );
}

#[test]
fn a_lesson_without_a_step_goes_on_where_it_was_left() {
    let place = |tab: &Model| (learning(tab).step(), learning(tab).beats().1);
    let browser = Browser::default();
    let mut tab = browser.open("#lesson=cap");
    browser.send(&mut tab, Msg::Lesson(LessonChange::Step(1)));
    browser.send(&mut tab, Msg::Lesson(LessonChange::Beat(2)));
    assert_eq!(place(&browser.open("#lesson=cap")), (1, 2));
    for link in ["#lesson=clocks", "#lesson=cap", "#lesson=cap"] {
        browser.send(&mut tab, Msg::Open(link.to_owned(), Origin::Inside));
    }
    assert_eq!(place(&tab), (1, 2));
    browser.send(&mut tab, Msg::Open("#lesson=cap".to_owned(), Origin::Address));
    assert_eq!(place(&tab), (0, 0), "the browser's Back button reaches the beginning");
}

#[test]
fn a_student_who_has_begun_is_not_moved_when_the_stored_place_arrives() {
    let browser = Browser::default();
    browser.open("#lesson=first-cut/2");
    let mut tab = crate::lessons::opened("#lesson=first-cut", "", true);
    answer(&mut tab, 0, "Mine.");
    tab.keep_work(&browser, false);
    assert_eq!(learning(&tab).step(), 0);
}

#[test]
fn an_embedded_lesson_is_kept_in_the_browser_unless_its_host_keeps_it() {
    let link = link_to(&asking(&["Why?"]));
    for (query, host, is_kept) in [
        ("?embed=1", Err(NotKept::Unanswered), true),
        ("?embed=1", Err(NotKept::Refused), true),
        ("?embed=1", Ok(()), false),
        ("?embed=1&scorm=1", Err(NotKept::Refused), false),
    ] {
        let browser = Browser::default();
        let mut page = browser.embed(&link, query, host);
        predict(&mut page, 0);
        browser.send(&mut page, Msg::Lesson(LessonChange::Step(1)));
        assert_eq!(browser.keys().is_empty(), !is_kept, "{query} {host:?}");
        if is_kept {
            let after = browser.embed(&link, query, host);
            assert_eq!((counted(&after), learning(&after).step()), (Some((0, Some(1))), 1));
            assert_eq!(after.warning_about_work(), None);
        }
    }
}

#[test]
fn a_host_that_has_kept_the_work_and_then_refuses_it_causes_a_warning() {
    let browser = Browser::default();
    let mut page = browser.embed("#lesson=first-cut", "?embed=1", Ok(()));
    page.hear_of_keeping(Err(NotKept::Refused));
    page.keep_work(&browser, false);
    assert_eq!(
        (page.warning_about_work(), browser.keys().len()),
        (Some("The course does not keep your work."), 0)
    );
}

#[test]
fn work_survives_a_new_title_but_goes_to_no_other_student_or_lesson() {
    let text = asking(&["Why?"]);
    let (browser, _) = Browser::after_work_on(&text);
    let retitled = text.replace("A leader alone", "The lonely leader");
    let after = browser.open(&link_to(&retitled));
    assert_eq!(
        (counted(&after), answers(&after), learning(&after).points()),
        (Some((0, Some(1))), vec!["Because."], (1, 1))
    );
    assert!(!sheet_of(&after).contains("own-a-leader-alone"), "the proof names the lesson");
    assert_eq!(answers(&browser.open(&(link_to(&retitled) + "&student=bob"))), [""]);
    let other =
        asking(&["How?"]).replace("A leader alone", "Week 4").replace("say = \"One\"", "say = \"None\"");
    let other = browser.open(&link_to(&other));
    assert_eq!((learning(&other).step(), learning(&other).points().0), (0, 0));
}

/// A lesson of one paragraph and one question.
fn homework(title: &str, scenario: &str, prose: &str, ask: &str) -> String {
    let front =
        format!("title = '{title}'\nsummary = 'Homework.'\ntopic = 'Homework'\nlevel = 1\nminutes = 5");
    link_to(&format!(
        "+++\n{front}\nscenario = '{scenario}'\n+++\n\n## Task\n\n{prose}\n\n```question\nask = '{ask}'\n```"
    ))
}

#[test]
fn lessons_with_the_same_title_keep_their_work_apart() {
    let first = homework("Homework 1", "raft/playground", "Watch the leader.", "Why?");
    for second in [
        homework("Homework 1", "gossip/some-never-hear", "Watch the news.", "Why?"),
        homework("Homework 1", "raft/playground", "Watch the leader.", "How?"),
    ] {
        let browser = Browser::default();
        let mut tab = browser.open(&first);
        answer(&mut tab, 0, "First.");
        tab.keep_work(&browser, false);
        let mut tab = browser.open(&second);
        assert_eq!(answers(&tab), [""]);
        answer(&mut tab, 0, "Second.");
        browser.send(&mut tab, Msg::Lesson(LessonChange::StartAgain));
        assert_eq!(answers(&browser.open(&first)), ["First."]);
        assert_eq!(answers(&browser.open(&second)), [""]);
    }
}

#[test]
fn a_lesson_gets_no_answer_from_another_that_asks_the_same() {
    let ask = "Explain what you saw.";
    for (title, scenario, prose, expected) in [
        ("Week 4", "raft/playground", "Watch.", ""),
        ("Gossip", "gossip/some-never-hear", "Watch.", ""),
        ("Elections", "raft/playground", "Crash the leader.", ""),
        ("Week 3: Raft", "raft/playground", "Watch.", "Mine."),
    ] {
        let browser = Browser::default();
        let mut tab = browser.open(&homework("Week 3", "raft/playground", "Watch.", ask));
        answer(&mut tab, 0, "Mine.");
        tab.keep_work(&browser, false);
        assert_eq!(answers(&browser.open(&homework(title, scenario, prose, ask))), [expected], "{title}");
    }
}

#[test]
fn work_follows_a_lesson_through_its_edits_and_back() {
    let browser = Browser::default();
    let visit = |questions: &[&str], question, text: &str| {
        let mut tab = browser.open(&link_to(&asking(questions)));
        answer(&mut tab, question, text);
        tab.keep_work(&browser, false);
        answers(&tab).join("|")
    };
    visit(&["A?", "B?", "C?"], 0, "Early.");
    assert_eq!(visit(&["A?", "B?"], 0, "Late."), "Late.|");
    assert_eq!(visit(&["A?", "B?", "D?"], 1, "Mine."), "Late.|Mine.|");
    assert_eq!(visit(&["A?", "B?"], 0, "Last."), "Last.|Mine.");
}

#[test]
fn after_a_reload_the_sequence_is_the_users_own() {
    let text = "raft 3\nS2 is elected\nS2 crashes";
    let browser = Browser::default();
    let mut tab = browser.open(&netsplit_scenarios::sequence::link::fragment(text, Some(3)));
    browser.send(&mut tab, Msg::Sequence(SequenceChange::LetItRun));
    let shown_after = |link: &str| {
        let mut tab = browser.open(link);
        browser.send(&mut tab, Msg::LastSequence);
        tab.sequence().map(|it| it.text().to_owned())
    };
    assert_eq!(shown_after(&tab.shared()).as_deref(), Some(text));
    let draft = "raft 3\nS3 is elected";
    browser.set("netsplit-sequences", &serde_json::json!([[draft, ""]]).to_string());
    assert_eq!(shown_after("").as_deref(), Some(draft));
}

#[test]
fn lessons_whose_titles_have_no_latin_letter_keep_their_work_apart() {
    let first = asking(&["Why?"]).replace("A leader alone", "Выборы");
    let (browser, _) = Browser::after_work_on(&first);
    let other =
        asking(&["How?"]).replace("A leader alone", "Журнал").replace("say = \"One\"", "say = \"None\"");
    let other = browser.open(&link_to(&other));
    assert_eq!((learning(&other).step(), learning(&other).points().0), (0, 0));
    assert_eq!(answers(&browser.open(&link_to(&first))), ["Because."]);
}

#[test]
fn starting_again_keeps_only_the_first_attempt_at_a_prediction() {
    let text = asking(&["Why?"]);
    let (browser, mut tab) = Browser::after_work_on(&text);
    change(&mut tab, LessonChange::StartAgain);
    assert!(tab.predicts(), "it can be tried again");
    predict(&mut tab, 1);
    change(&mut tab, LessonChange::Step(1));
    tab.keep_work(&browser, false);
    let after = browser.open(&link_to(&text));
    assert_eq!(
        (counted(&after), answers(&after), learning(&after).points()),
        (Some((0, Some(1))), vec![""], (0, 1))
    );
}

#[test]
fn watching_the_run_in_one_tab_does_not_help_a_prediction_in_another() {
    let browser = Browser::default();
    let [mut peeking, mut other] = [(); 2].map(|()| browser.open(&link_to(EXAMPLE)));
    let spot = predictions(&peeking)[0];
    peeking.update(Msg::Still(false));
    peeking.update(Msg::Lesson(LessonChange::Choose(spot, 0)));
    peeking.update(Msg::Lesson(LessonChange::Reveal(spot)));
    peeking.keep_work(&browser, false);
    predict(&mut other, 1);
    other.keep_work(&browser, false);
    assert_eq!(counted(&other), Some((0, Some(1))));
}

#[test]
fn work_on_an_edited_lesson_is_checked_again() {
    let text = asking(&["Why?"]);
    let (browser, _) = Browser::after_work_on(&text);
    let after = |old: &str, new: &str| {
        let tab = browser.open(&link_to(&text.replace(old, new)));
        (counted(&tab), learning(&tab).points().0)
    };
    assert_eq!(
        after("after = \"1s\", at_least = 1", "after = \"1s\", at_least = 9"),
        (Some((0, Some(1))), 0)
    );
    assert_eq!(after("say = \"One\"", "say = \"None\""), (None, 1));
    assert_eq!(after("1s cut:n1|n2,n3,n4,n5", "1s crash:n5"), (Some((0, Some(0))), 1));
    assert_eq!(after("Five servers", "A new paragraph.\n\nFive servers"), (Some((0, Some(1))), 1));
    assert!(
        sheet_of(&browser.open(&link_to(&asking(&["How?"])))).contains("has since changed\n\n> Because.")
    );
}

#[test]
fn without_storage_the_page_warns_at_once_and_loses_nothing_while_it_is_open() {
    let browser = Browser { is_full: true.into(), ..Browser::default() };
    let mut tab = browser.open("#lesson=first-cut");
    assert!(tab.warning_about_work().is_some_and(|it| it.contains("blocked or full")));
    answer(&mut tab, 0, "Mine.");
    for link in ["#lesson=cap", "#lesson=first-cut"] {
        tab.keep_work(&browser, false);
        tab.update(Msg::Open(link.to_owned(), Origin::Inside));
    }
    browser.is_full.set(false);
    tab.keep_work(&browser, false);
    assert_eq!(
        (tab.warning_about_work(), answers(&browser.open("#lesson=first-cut"))),
        (None, vec!["Mine."])
    );
}

#[test]
fn version_1_opens_and_a_newer_one_is_left_alone() {
    let stored =
        r#"{"work":1,"lessons":{"first-cut/ada":{"signature":"Ada","answers":{"cfaeb906":"Mine."}}}}"#;
    let (browser, key) = (Browser::default(), "netsplit-work first-cut/ada");
    browser.set(key, stored);
    let tab = browser.open("#lesson=first-cut&student=ada");
    assert_eq!((learning(&tab).signature(), answers(&tab)), ("Ada", vec!["Mine."]));
    browser.set(key, r#"{"work":2}"#);
    assert!(
        browser
            .open("#lesson=first-cut&student=ada")
            .warning_about_work()
            .is_some_and(|it| it.contains("newer"))
    );
    assert_eq!(browser.get(key).as_deref(), Some(r#"{"work":2}"#));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::scaled(200) as u32))]

    #[test]
    fn each_question_keeps_what_was_typed_last_in_any_tab(
        typing in prop::collection::vec((0..2_usize, 0..3_usize, any::<bool>()), 1..12),
    ) {
        let (browser, link) = (Browser::default(), link_to(&asking(&["A?", "B?", "C?"])));
        let (mut tabs, mut expected) = ([(); 2].map(|()| browser.open(&link)), vec![String::new(); 3]);
        for (turn, (tab, question, is_noticed)) in typing.into_iter().enumerate() {
            expected[question] = format!("text {turn}");
            answer(&mut tabs[tab], question, &expected[question]);
            tabs[tab].keep_work(&browser, false);
            tabs[1 - tab].keep_work(&browser, is_noticed);
        }
        assert_eq!(answers(&browser.open(&link)), expected);
    }

    #[test]
    fn an_answer_appears_only_under_its_own_question(
        [before, after] in [(); 2].map(|()| prop::collection::vec(prop::sample::select(vec!["A?", "B?", "C?", "D?"]), 1..5)),
    ) {
        let browser = Browser::default();
        let mut tab = browser.open(&link_to(&asking(&before)));
        before.iter().enumerate().for_each(|(question, ask)| answer(&mut tab, question, ask));
        tab.keep_work(&browser, false);
        let count = |all: &[&str], ask| all.iter().filter(|it| **it == ask).count();
        let expected = after.iter().map(|ask| if count(&before, *ask) == count(&after, *ask) { *ask } else { "" });
        assert_eq!(answers(&browser.open(&link_to(&asking(&after)))), Vec::from_iter(expected));
    }
}

const PERSONAL: &str = include_str!("../../../../tests/saved_work/65e1c6b/lesson.md");

#[test]
fn released_work_opens_with_its_own_seed_before_and_after_an_id_is_entered() {
    let stored = include_str!("../../../../tests/saved_work/65e1c6b/storage.json");
    let browser = Browser { items: serde_json::from_str(stored).expect("it is JSON"), ..Browser::default() };
    let mut tab = browser.open(&link_to(PERSONAL));
    let proofs =
        |sheet: &str| Vec::from_iter(sheet.lines().filter(|it| it.contains("&goal=")).map(str::to_owned));
    assert_eq!(
        proofs(&sheet_of(&tab)),
        proofs(include_str!("../../../../tests/saved_work/65e1c6b/sheet-plain.md"))
    );
    let common_seed = tab.session().scenario().seed;
    change(&mut tab, LessonChange::Student(" ada ".to_owned()));
    tab.keep_work(&browser, false);
    assert_ne!(tab.session().scenario().seed, common_seed);
    assert_eq!(
        proofs(&sheet_of(&tab)),
        proofs(include_str!("../../../../tests/saved_work/65e1c6b/sheet-ada.md"))
    );
    assert!(answers(&tab)[0].starts_with("Any two majorities"));
}

#[test]
fn released_work_without_an_id_can_be_continued() {
    let stored = include_str!("../../../../tests/saved_work/65e1c6b/storage.json");
    let browser = Browser { items: serde_json::from_str(stored).expect("it is JSON"), ..Browser::default() };
    let mut tab = browser.open(&link_to(PERSONAL));
    let ids = Vec::from_iter(learning(&tab).saved_students().into_iter().map(|student| student.id));
    assert!(tab.asks_for_student() && ids == ["", "ada"], "{ids:?}");
    browser.send(&mut tab, Msg::Lesson(LessonChange::Student(String::new())));
    assert_eq!(
        (tab.asks_for_student(), learning(&tab).student(), learning(&tab).points()),
        (false, None, (2, 2))
    );
}

#[test]
fn released_work_opens_under_a_corrected_title() {
    let stored = include_str!("../../../../tests/saved_work/65e1c6b/storage.json");
    let browser = Browser { items: serde_json::from_str(stored).expect("it is JSON"), ..Browser::default() };
    let tab = browser.open(&link_to(&PERSONAL.replacen("title = \"", "title = \"Week 3: ", 1)));
    assert!(answers(&tab)[0].starts_with("Any two majorities"));
    assert_eq!((counted(&tab), learning(&tab).points()), (Some((1, Some(1))), (2, 2)));
}
