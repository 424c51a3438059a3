//! The stage agrees with a lesson's text after Back, a reload and a return, and no place or attempt is lost.

use netsplit_scenarios::lesson::content::Block;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_view::panels::menu::Action;
use netsplit_view::summary::Status;
use netsplit_web::state::layout::Viewport;
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::model::teaching::change::LessonChange::{Back, Beat, Next};
use netsplit_web::state::model::{MenuAction, Model};
use netsplit_web::state::msg::{Msg, Origin, Selection, Tool};
use netsplit_web::state::stage_contract::Side;

use crate::lesson_tab::{Tab, hint};
use crate::lessons::{goal_is_met, learning, opened, settle};
use crate::sequences::STAGE;
use crate::student::{EXAMPLE, link_to, predict};

/// Presses Next until the step's first goal is shown.
fn at_goal(step: &str) -> Tab {
    let mut tab = Tab::open(&format!("#lesson={step}"));
    let has_goal = |page: &Model| {
        let (beats, shown) = learning(page).beats();
        learning(page).shown().body[beats[shown].blocks.clone()].iter().any(|it| matches!(it, Block::Goal(_)))
    };
    while !has_goal(&tab.page) {
        tab.press(Next);
    }
    tab
}

fn follow_hint(tab: &mut Tab, goal: &str) {
    let presses = hint(learning(&tab.page).lesson().goal(goal).expect("the goal exists").1);
    presses.into_iter().for_each(|press| tab.press(press));
    assert!(goal_is_met(&tab.page, goal), "{goal}");
}

fn walls(tab: &Tab) -> usize {
    tab.page.session().run().walls().len()
}

fn millis(tab: &Tab) -> u64 {
    tab.page.session().run().now().0 / 1_000_000
}

#[test]
fn back_from_a_goal_shows_the_run_and_the_moment_that_the_text_describes() {
    for (step, goal, moment) in [
        ("cap/2", "without-a-wall", 1_060),
        ("cap/4", "both-served", 2_120),
        ("elections/3", "term-three", 1_370),
    ] {
        let mut tab = at_goal(step);
        let own = tab.page.session().record().clone();
        follow_hint(&mut tab, goal);
        tab.press(Back);
        assert_eq!((&tab.page.session().record().script, millis(&tab)), (&own.script, moment), "{step}");
    }
}

#[test]
fn a_return_to_a_goal_shows_the_run_that_met_it() {
    let mut tab = at_goal("first-cut/3");
    follow_hint(&mut tab, "two-leaders");
    let again = tab.next_visit();
    assert_eq!((walls(&again), millis(&again)), (1, tab.page.met()[0].at.0 / 1_000_000));
}

#[test]
fn after_a_reload_the_run_of_a_prediction_is_still_the_steps_own() {
    let mut tab = Tab::open("#lesson=what-is-a-distributed-system/2");
    predict(&mut tab.page, 1);
    tab.press(Beat(2));
    tab.reload();
    for place in [(1, 1), (1, 0)] {
        tab.press(Back);
        assert!(learning(&tab.page).shows_its_run());
        assert_eq!(tab.view().place, place);
    }
    assert_eq!((tab.page.session().record().script.len(), millis(&tab)), (0, 1_000));
}

#[test]
fn the_hint_that_serves_both_clients_leaves_no_client_unavailable() {
    let mut tab = at_goal("cap/4");
    follow_hint(&mut tab, "both-served");
    for tab in [&tab, &tab.next_visit()] {
        let verdict =
            tab.page.summary(Side::First).and_then(|it| it.availability).expect("it serves").verdict;
        assert_eq!(verdict.status, Status::Ok, "{}", verdict.title);
    }
}

#[test]
fn on_a_phone_a_link_to_a_run_shows_the_stage() {
    let mut tab = Tab::open("#lesson=first-cut/3");
    tab.send(Msg::Viewport(Viewport::new(390.0, 664.0)));
    tab.press(Beat(4));
    assert!(tab.page.layout().is_text_only);
    tab.send(Msg::Open("#scenario=raft/minority-leader@1&lesson=first-cut/3".to_owned(), Origin::Inside));
    assert_eq!((tab.page.layout().is_text_only, tab.view().place), (false, (2, 4)));
    tab.press(Next);
    assert!(learning(&tab.page).shows_its_run());
}

#[test]
fn a_tap_on_next_before_the_work_has_loaded_keeps_the_saved_place() {
    let mut tab = Tab::open("#lesson=cap/4");
    tab.press(Next);
    tab.page = opened("#lesson=cap", "", true);
    tab.press(Next);
    assert_eq!([tab.view().place, tab.next_visit().view().place], [(3, 1); 2]);
}

#[test]
fn a_lesson_with_saved_work_shows_that_it_is_loading_and_a_new_one_does_not_wait() {
    let mut tab = Tab::open("#lesson=cap/4");
    for (lesson, waits, place) in [("cap", true, (3, 0)), ("clocks", false, (0, 1))] {
        tab.page = opened(&format!("#lesson={lesson}"), "", true);
        tab.page.expect_work(&tab.browser);
        assert_eq!(learning(&tab.page).is_loading(), waits);
        tab.press(Next);
        assert_eq!((learning(&tab.page).is_loading(), tab.view().place), (false, place));
    }
}

#[test]
fn after_a_reload_the_goals_wait_for_the_saved_work() {
    let mut tab = Tab::open("#lesson=cap/4");
    for (lesson, waits) in [("cap", true), ("clocks", false)] {
        tab.page = opened(&format!("#lesson={lesson}/2"), "", true);
        tab.page.expect_work(&tab.browser);
        assert_eq!((learning(&tab.page).has_unread_work(), learning(&tab.page).is_loading()), (waits, false));
        tab.press(Next);
        assert!(!learning(&tab.page).has_unread_work());
    }
}

#[test]
fn a_reload_while_a_beat_plays_shows_where_it_leads() {
    let mut page = opened("#lesson=cap/2", "", false);
    page.update(Msg::Lesson(Next));
    assert!(page.playback().playing());
    let again = Tab::open(&page.fragment(&page.sides().position()));
    assert_eq!((again.view().place, millis(&again)), ((1, 1), 780));
}

#[test]
fn a_goal_offers_only_what_it_allows() {
    let mut tab = at_goal("first-cut/3");
    let is_offered = |tab: &Tab, tool| tab.page.locked(&Msg::Tool(tool)).is_none();
    assert_eq!(
        [Tool::Wall, Tool::Pause, Tool::Crash].map(|tool| is_offered(&tab, tool)),
        [true, false, false]
    );
    let server = Selection::Node(NodeId::server(0));
    let menu = tab.page.menu(Side::First, &tab.page.session().scene(STAGE), server).expect("it has a menu");
    for item in menu.groups.iter().flatten().filter(|item| item.disabled.is_none()) {
        let is_harmless = matches!(
            item.action,
            MenuAction::View(
                Action::Inspect(_)
                    | Action::Grab(_)
                    | Action::Intervene { what: Intervention::SetWall(..), .. }
            )
        );
        assert!(is_harmless, "{}", item.label);
    }
    tab.act("pause:n1");
    assert_eq!(tab.page.session().record().script, []);
    follow_hint(&mut tab, "two-leaders");
    assert!(is_offered(&tab, Tool::Pause), "the goal is met");
}

#[test]
fn a_hint_works_from_any_state() {
    let spoilers: [&[&str]; 3] = [&["seed:99"], &["go:400ms", "cut:n1|n2|n3|n4|n5"], &["go:9s"]];
    for controls in spoilers {
        let mut tab = at_goal("first-cut/3");
        controls.iter().for_each(|control| tab.act(control));
        follow_hint(&mut tab, "two-leaders");
    }
}

#[test]
fn the_reason_why_a_run_does_not_count_survives_a_reload() {
    let mut tab = at_goal("first-cut/3");
    tab.act("seed:99");
    tab.reload();
    assert_eq!(learning(&tab.page).goals().states()[0].differences, ["its seed is 99, but must be 11"]);
}

#[test]
fn an_attempt_at_a_goal_stays_with_its_beat() {
    let mut tab = at_goal("first-cut/3");
    tab.act("cut:n5|n1,n2,n3,n4");
    tab.press(Back);
    assert_eq!(walls(&tab), 0);
    tab.press(Next);
    assert_eq!([walls(&tab), walls(&tab.next_visit())], [1, 1]);
}

#[test]
fn later_beats_go_on_from_the_controls_of_the_text() {
    let beats =
        "[Crash n2](do:crash:n2).\n\n[▶](do:play:1s)\n\nOne.\n\n[▶](do:crash:n3)\n\nTwo.\n\n[▶](do:rest)\n\n";
    let mut tab =
        Tab::open(&link_to(&EXAMPLE.replace("Five servers have", &[beats, "Five servers have"].concat())));
    tab.act("crash:n2");
    let crashes = [Next, Next, Next, Back, Back, Next].map(|turn| {
        tab.press(turn);
        tab.page.session().record().script.len()
    });
    assert_eq!((crashes, millis(&tab)), ([1, 2, 2, 2, 1, 2], 1_000));
}

#[test]
fn what_is_missing_has_no_blanks() {
    let mut tab = at_goal("first-cut/3");
    tab.act("cut:n5|n1,n2,n3,n4");
    assert_eq!(learning(&tab.page).goals().missing(1), [""; 0]);
}

#[test]
fn what_is_missing_is_about_the_moment_on_the_stage() {
    let mut page = Tab::open("#lesson=puzzles/6").page;
    let text = page.sequence().expect("it is a puzzle").text().to_owned() + "S1 is elected";
    page.update(Msg::Sequence(SequenceChange::Type(text, usize::MAX)));
    let missing = |page: &Model| learning(page).goals().missing(5).join("; ");
    assert!(!missing(&page).contains("“”"), "the check has not caught up: {}", missing(&page));
    let revision = page.revision();
    settle(&mut page);
    assert!(missing(&page).contains("“follower”, but must be “leader”"), "{}", missing(&page));
    assert!(page.revision() > revision, "the panel is drawn again");
}
