//! How the page behaves as a user works through a lesson.

use netsplit_scenarios::document::Speed;
use netsplit_scenarios::lesson::content::{Block, LessonPlace, Span};
use netsplit_scenarios::lesson::solution::{CheckRequest, check, right_choice_at};
use netsplit_scenarios::lesson::{Control, all};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::pausing::finish;
use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::SimTime;
use netsplit_web::panel::lesson::sheet::sheet;
use netsplit_web::state::layout::Viewport;
use netsplit_web::state::model::teaching::change::{LessonChange, Spot};
use netsplit_web::state::model::teaching::learning::Learning;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::{Msg, Origin, Panel, Selection};
use netsplit_web::state::options::Options;

use crate::student::{EXAMPLE, link_to, predictions};

pub(crate) fn opened(fragment: &str, query: &str, still: bool) -> Model {
    let mut model = cold_start(fragment, Options::parse(query), still);
    settle(&mut model);
    model
}

fn page(fragment: &str) -> Model {
    opened(fragment, "", false)
}

/// Runs frames until the cursor stops and no search is in progress.
pub(crate) fn settle(model: &mut Model) {
    for _ in 0..200_000 {
        if !model.tick(16.0, &|| 0.0).frames {
            return;
        }
    }
    panic!("the page never comes to rest");
}

fn ask(model: &mut Model, change: LessonChange) {
    model.update(Msg::Lesson(change));
    settle(model);
}

pub(crate) fn learning(model: &Model) -> &Learning {
    model.lesson().expect("a lesson is open")
}

fn now(model: &Model) -> f64 {
    model.session().run().now().0 as f64 / 1e9
}

/// Returns the control with this label in the current step.
fn control(model: &Model, words: &str) -> Control {
    fn spans<'a>(blocks: &'a [Block], all: &mut Vec<&'a Span>) {
        for block in blocks {
            match block {
                Block::Paragraph(inner) => all.extend(inner),
                Block::Goal(goal) => all.extend(&goal.hint),
                _ => {}
            }
        }
    }
    let mut all = Vec::new();
    spans(&learning(model).shown().body, &mut all);
    let found = all.into_iter().find_map(|span| match span {
        Span::Control(label, control) if label == words => Some(control.clone()),
        _ => None,
    });
    found.unwrap_or_else(|| panic!("no control says {words}"))
}

pub(crate) fn goal_is_met(model: &Model, name: &str) -> bool {
    let place = learning(model).lesson().goals().position(|(_, goal)| goal.name == name).expect("a goal");
    learning(model).goals().states()[place].met.is_some()
}

#[test]
fn a_link_opens_a_lesson_at_its_step_with_its_run_moment_and_selection() {
    let model = page("#lesson=first-cut");
    assert_eq!((learning(&model).step(), model.ui().side), (0, Some(Panel::Lesson)));
    assert_eq!(model.ui().selection, Some(Selection::Node(NodeId::server(0))));
    assert!((0.9..0.9001).contains(&now(&model)), "it plays up to where the step says: {}", now(&model));
    let model = page("#lesson=first-cut/3");
    assert_eq!((learning(&model).step(), model.session().run().now().0 / 1_000), (2, 1_000_000));
}

#[test]
fn under_reduced_motion_and_inside_another_page_a_step_does_not_play_by_itself() {
    let still = opened("#lesson=first-cut", "", true);
    assert!((0.9..0.9001).contains(&now(&still)), "it goes there");
    let inside = opened("#lesson=first-cut", "?embed=1", false);
    assert!((0.3..0.3001).contains(&now(&inside)), "it waits for its reader");
}

#[test]
fn a_name_or_step_that_is_not_there_is_told_and_the_page_stays_as_it_is() {
    for (fragment, words) in
        [("#lesson=frist-cut", "closest matches are first-cut"), ("#lesson=first-cut/9", "has 3 steps")]
    {
        let model = page(fragment);
        assert!(model.lesson().is_none(), "{fragment}");
        let notice = &model.ui().notices[0].text;
        assert!(notice.contains(words) && notice.ends_with("The run on the page is unchanged."), "{notice}");
    }
}

#[test]
fn a_goal_that_is_not_met_says_what_is_missing() {
    let mut model = page("#lesson=cap/4");
    let missing = |model: &Model| {
        let goals = learning(model).lesson().goals();
        let place = goals.enumerate().find(|(_, (_, goal))| goal.name == "both-served").expect("a goal").0;
        learning(model).goals().missing(place)
    };
    assert_eq!(missing(&model), Vec::<String>::new(), "before anybody has tried");
    model.update(Msg::Seek(SimTime::from_millis(1_000)));
    model.update(Msg::Intervene { what: Intervention::RemoveWall(WallId(1)), sketch: None });
    ask(&mut model, LessonChange::Do(Control::Play(None)));
    let told = "answers to c1 while the servers are partitioned from 0.400 s to 1.600 s: 0 of 1";
    assert_eq!(missing(&model), [told]);
}

#[test]
fn what_is_missing_quotes_the_names_of_a_script_and_names_the_servers() {
    let missing = |fragment: &str, action: &str, until: &str| {
        let mut model = opened(fragment, "", true);
        for control in [action, until] {
            ask(&mut model, LessonChange::Do(Control::parse(control).expect("a control")));
        }
        learning(&model).goals().missing(0)
    };
    let undecided = "servers in the role “knows”: 0 of 3";
    assert_eq!(missing("#lesson=agreement/3", "clock:n3:+1ms", "play:900ms"), [undecided]);
    let agreed =
        "servers in the role “done” (n2, n4), where those with the same “order” count as one: 1 of 2";
    assert_eq!(missing("#lesson=liars", "cut:n3|n2", "play:2.6s"), [agreed]);
    let alone = "servers in the role “leader” (n1): 1 of 2";
    assert_eq!(missing("#lesson=first-cut/3", "crash:n5", "play:1.5s"), [alone]);
}

#[test]
fn undo_brings_back_a_change_that_the_text_did_not_ask_for() {
    let mut model = page("#lesson=first-cut");
    let crash = Intervention::Crash(NodeId::server(4), CrashKind::KeepWritten);
    model.update(Msg::Intervene { what: crash, sketch: None });
    let mine = model.session().record().clone();
    for step in [2, 0] {
        ask(&mut model, LessonChange::Step(step));
        assert!(model.session().record().script.is_empty(), "the text is about the lesson's run");
    }
    model.update(Msg::Undo);
    assert_eq!(*model.session().record(), mine);
}

#[test]
fn starting_a_step_again_forgets_the_attempt_and_can_be_undone() {
    let mut model = page("#lesson=first-cut/3&beat=2");
    ask(&mut model, LessonChange::Do(Control::parse("cut:n5|n1").expect("a control")));
    let mine = model.session().record().clone();
    for change in [LessonChange::Again, LessonChange::Back, LessonChange::Next] {
        ask(&mut model, change);
        assert!(model.session().record().script.is_empty());
    }
    model.update(Msg::Undo);
    assert_eq!(*model.session().record(), mine);
}

#[test]
fn a_prediction_is_right_or_wrong_as_the_run_tells() {
    let place = |model: &Model| {
        let body = &learning(model).shown().body;
        let block = body.iter().position(|block| matches!(block, Block::Predict(_))).expect("one");
        Spot { step: 1, block }
    };
    for (choice, words) in
        [(1, "Your prediction came true."), (0, "The outcome differs from your prediction.")]
    {
        let mut model = page("#lesson=first-cut/2");
        let spot = place(&model);
        assert!(model.predicts());
        ask(&mut model, LessonChange::Choose(spot, choice));
        assert!(model.predicts(), "said, and not yet run");
        model.update(Msg::Lesson(LessonChange::Reveal(spot)));
        assert!(model.playback().playing() && now(&model) < 1.1, "it runs from where the block says");
        let pace = model.playback().pace();
        assert_eq!(pace.0, 100_000, "a second is told in ten");
        model.update(Msg::Speed(Speed(25_000)));
        assert_eq!(model.playback().pace().0, 25_000, "unless somebody chooses");
        settle(&mut model);
        let said = learning(&model).predicted(spot).expect("said");
        assert_eq!((said.choice, said.right), (choice, Some(1)));
        assert!((2.0..2.0001).contains(&now(&model)), "and rests where it is judged: {}", now(&model));
        assert_eq!(model.ui().told.1, words);
        assert_eq!(model.session().record().script.len(), 1, "the wall of the block stands");
        assert!(model.session().record().script[0].sketch.is_some(), "and is drawn");
        assert!(!model.predicts());
        ask(&mut model, LessonChange::Choose(spot, 1 - choice));
        assert_eq!(learning(&model).predicted(spot), Some(said), "whoever has seen the answer has predicted");
    }
}

#[test]
fn goals_are_met_while_it_plays_and_their_links_count() {
    let mut model = page("#lesson=first-cut/3");
    assert!(model.met().is_empty());
    model.update(Msg::Lesson(LessonChange::Open(LessonPlace::parse("first-cut/2").expect("a place"))));
    let cut = control(&model, "Put n1 and n5 behind one");
    ask(&mut model, LessonChange::Step(2));
    ask(&mut model, LessonChange::Do(cut));
    ask(&mut model, LessonChange::Do(Control::Play(Some(SimTime::from_millis(3_000)))));
    assert!(goal_is_met(&model, "two-leaders") && !goal_is_met(&model, "overwritten"));
    let heal = control(&model, "Remove the walls");
    ask(&mut model, LessonChange::Do(heal));
    // Speed does not matter: even a single jump misses nothing in between.
    model.update(Msg::Seek(SimTime::from_millis(9_000)));
    settle(&mut model);
    assert!(goal_is_met(&model, "overwritten"));
    let met: Vec<_> = model.met().iter().map(|met| (met.serial, &*met.goal, met.met, met.of)).collect();
    assert_eq!(met, [(1, "two-leaders", 1, 2), (2, "overwritten", 2, 2)]);
    for met in model.met() {
        let report =
            check(&parse_fragment(&met.link).expect("a link"), &CheckRequest::default()).expect("it opens");
        assert_eq!(report.goals.len(), 1);
        assert!(report.goals[0].counts(), "{}: {:?}", met.link, report.goals);
        assert_eq!(
            report.goals[0].met.map(|moment| moment.time),
            Some(met.at),
            "page and command line agree"
        );
    }
}

#[test]
fn a_run_that_is_not_the_lessons_does_not_count_and_says_why() {
    let mut model = page("#lesson=first-cut/3");
    model.update(Msg::Seed(99));
    let cut = Control::parse("cut:n1,n5,c1|n2,n3,n4,c2").expect("a control");
    model.update(Msg::Seek(SimTime::from_millis(1_000)));
    ask(&mut model, LessonChange::Do(cut));
    ask(&mut model, LessonChange::Do(Control::Play(Some(SimTime::from_millis(5_000)))));
    assert!(!goal_is_met(&model, "two-leaders"));
    assert_eq!(learning(&model).goals().states()[0].differences, ["its seed is 99, but must be 11"]);
    ask(&mut model, LessonChange::Again);
    assert!(learning(&model).goals().states()[0].differences.is_empty());
}

#[test]
fn links_name_the_lesson_and_bring_back_run_and_step() {
    let mut model = page("#lesson=first-cut/3");
    assert_eq!(
        model.fragment(&Default::default()),
        "#lesson=first-cut/3",
        "the untouched run has no other name"
    );
    model.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(1)), sketch: None });
    let link = model.fragment(&model.session().position());
    assert!(link.ends_with("&lesson=first-cut/3&beat=1"), "{link}");
    let again = page(&link);
    assert_eq!((learning(&again).step(), again.session().record()), (2, model.session().record()));
    assert!(learning(&again).shows_its_run());
    let without_beat = page(link.trim_end_matches("&beat=1"));
    assert!(!learning(&without_beat).shows_its_run(), "only walls may be used here, so this is another run");
}

#[test]
fn another_scenario_leaves_the_lesson_open_and_its_run_to_come_back_to() {
    let mut model = page("#lesson=first-cut/3&beat=2");
    ask(&mut model, LessonChange::Do(Control::parse("cut:n5|n1").expect("a control")));
    let mine = model.session().record().clone();
    model.update(Msg::Open("#scenario=register/cp-minority".to_owned(), Origin::Inside));
    settle(&mut model);
    assert!(!learning(&model).shows_its_run());
    ask(&mut model, LessonChange::Beat(1));
    assert_eq!(*model.session().record(), mine);
    ask(&mut model, LessonChange::Close);
    assert!(model.lesson().is_none() && model.ui().side == Some(Panel::Inspector));
    assert_eq!(*model.session().record(), mine, "the run stays on the page");
}

#[test]
fn selecting_on_the_stage_does_not_close_the_book() {
    let mut model = page("#lesson=first-cut");
    model.update(Msg::Select(Some(Selection::Node(NodeId::server(2)))));
    assert_eq!(model.ui().side, Some(Panel::Lesson));
}

#[test]
fn closing_the_panel_below_a_lesson_leaves_the_lesson() {
    let mut model = page("#lesson=liars");
    assert_eq!(model.ui().side, Some(Panel::Inspector));
    model.update(Msg::Panel(Panel::Inspector));
    assert_eq!(model.ui().side, Some(Panel::Lesson));
    model.update(Msg::Panel(Panel::Lesson));
    assert_eq!(model.ui().side, None);
}

#[test]
fn on_a_phone_every_step_opens_on_its_text() {
    let shows_text =
        |model: &Model| model.ui().sheet == Some(Panel::Lesson) || model.shows_lesson_with_sequence();
    for item in all() {
        let mut model = opened(&format!("#lesson={}", item.name), "?play=0", true);
        model.update(Msg::Viewport(Viewport::new(390.0, 664.0)));
        assert!(shows_text(&model), "{}", item.name);
        for step in 1..learning(&model).lesson().steps.len() {
            model.update(Msg::Lesson(LessonChange::Step(step)));
            assert!(shows_text(&model), "{}/{}", item.name, step + 1);
        }
    }
}

#[test]
fn a_students_name_stands_in_links_and_on_the_sheet() {
    let mut model = page("#lesson=first-cut/3&student=ada");
    let text = "n1 cannot know.".to_owned();
    let body = &learning(&model).shown().body;
    let block = body.iter().position(|block| matches!(block, Block::Question(_))).expect("a question");
    ask(&mut model, LessonChange::Answer(Spot { step: 2, block }, text));
    let link = model.fragment(&model.session().position());
    assert!(link.ends_with("&lesson=first-cut/3&beat=1&student=ada"), "{link}");
    let sheet = sheet(learning(&model), "https://example.org/", &link, model.session().run().digest());
    for part in ["# The first cut\n", "Student: ada\n", "- no prediction\n", "> n1 cannot know.\n", &link] {
        assert!(sheet.contains(part), "{part} in\n{sheet}");
    }
}

#[test]
fn every_lesson_opens_in_the_page_at_every_step() {
    for item in all() {
        let mut model = opened(&format!("#lesson={}", item.name), "?play=0", true);
        for step in 0..learning(&model).lesson().steps.len() {
            ask(&mut model, LessonChange::Step(step));
            assert_eq!(learning(&model).step(), step, "{}", item.name);
            assert!(learning(&model).shows_its_run(), "{}", item.name);
        }
        let bad: Vec<_> = model.ui().notices.iter().map(|notice| &notice.text).collect();
        assert!(bad.is_empty(), "{}: {bad:?}", item.name);
    }
}

#[test]
fn a_step_that_only_continues_a_run_opens_where_the_step_before_it_ends() {
    let text = EXAMPLE.replace("## Your turn", "## Look\n\nn1 leads.\n\n## Your turn");
    let model = page(&link_to(&text).replace("-alone", "-alone/2"));
    assert_eq!((learning(&model).step(), model.session().run().now().0 / 1_000_000), (1, 900));
}

#[test]
fn no_place_on_screen_is_right_much_more_often_than_chance() {
    let (mut right_at, mut by_chance) = ([0.0; 8], [0.0; 8]);
    for item in all() {
        let model = opened(&format!("#lesson={}", item.name), "?play=0", true);
        for spot in predictions(&model) {
            let right = finish(right_choice_at(learning(&model).lesson(), (spot.step, spot.block), None));
            let order = learning(&model).order_of_choices(spot);
            right_at[order.iter().position(|it| right == Ok(Some(*it))).expect("one is right")] += 1.0;
            by_chance[..order.len()].iter_mut().for_each(|it| *it += 1.0 / order.len() as f64);
        }
    }
    println!("right: {right_at:?}; by chance: {by_chance:.0?}");
    assert!(right_at.iter().zip(by_chance).all(|(right, chance)| *right <= chance + 2.0 * chance.sqrt()));
}

#[test]
fn a_teachers_choices_are_mixed_only_on_request() {
    let is_mixed = |text: &str| {
        let mut pages = (0..8).map(|student| page(&format!("{}&student={student}", link_to(text))));
        pages.any(|model| learning(&model).order_of_choices(predictions(&model)[0]) == [1, 0])
    };
    assert!(!is_mixed(EXAMPLE) && is_mixed(&EXAMPLE.replace("level =", "shuffle = true\nlevel =")));
}
