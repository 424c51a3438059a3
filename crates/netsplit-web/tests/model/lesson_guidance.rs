//! A lesson shows only what its beat uses.

use netsplit_scenarios::lesson::own::MARKDOWN;
use netsplit_scenarios::lesson::verify;
use netsplit_web::state::layout::{Part, Viewport};
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::{LessonChange, LessonEdit, Spot};
use netsplit_web::state::msg::{Msg, Panel};

use crate::browser::Browser;
use crate::lessons::{learning, opened, settle};
use crate::student::{EXAMPLE, predict};

fn on(width: f64, height: f64, link: &str) -> Model {
    let mut model = opened(link, "", true);
    model.update(Msg::Viewport(Viewport::new(width, height)));
    model
}

fn send(model: &mut Model, change: LessonChange) {
    model.update(Msg::Lesson(change));
    settle(model);
}

#[test]
fn tools_come_with_a_goal_that_takes_faults_and_tabs_with_a_panel() {
    let mut model = on(1366.0, 650.0, "#lesson=first-cut/3");
    assert!(!model.layout().shows(Part::Tools) && model.layout().buttons.tray && model.layout().has_clock);
    assert_eq!(Vec::from_iter(model.panels_with_tabs().tabs()), [Panel::Lesson]);
    send(&mut model, LessonChange::Next);
    assert!(model.layout().shows(Part::Tools));
    model.update(Msg::Panel(Panel::History));
    assert_eq!(Vec::from_iter(model.panels_with_tabs().tabs()), [Panel::Lesson, Panel::History]);

    let mut model = on(1366.0, 650.0, "#lesson=quorums");
    send(&mut model, LessonChange::Beat(3));
    assert!(!model.layout().shows(Part::Tools), "this goal is about R and W");
}

#[test]
fn on_a_phone_a_figure_takes_the_room_of_the_stage_until_the_reader_needs_that() {
    let mut model = on(390.0, 664.0, "#lesson=what-is-a-distributed-system");
    assert!(model.layout().is_text_only);
    send(&mut model, LessonChange::Next);
    assert!(!model.layout().is_text_only);
    send(&mut model, LessonChange::Back);
    assert!(model.layout().is_text_only);
    send(&mut model, LessonChange::Do(netsplit_scenarios::lesson::Control::Rest));
    assert!(!model.layout().is_text_only, "a control of an earlier beat acts on the stage");
    assert!(!on(1366.0, 650.0, "#lesson=what-is-a-distributed-system").layout().is_text_only);
}

#[test]
fn a_figure_below_a_prediction_waits_for_its_answer() {
    let mut model = on(390.0, 664.0, "#lesson=cap");
    let blocks = learning(&model).shown().body.len();
    let spot = (0..blocks)
        .map(|block| Spot { step: 0, block })
        .find(|it| learning(&model).predict(*it).is_some())
        .unwrap();
    let waits = |model: &Model| [spot.block, blocks - 1].map(|block| model.hides_figure(block));
    send(&mut model, LessonChange::Choose(spot, 0));
    assert_eq!(waits(&model), [false, true]);
    send(&mut model, LessonChange::Reveal(spot));
    assert_eq!(waits(&model), [false, false]);

    let mut author = on(1366.0, 650.0, "#lesson=cap");
    send(&mut author, LessonChange::Edit(LessonEdit::Copy));
    assert_eq!(waits(&author), [false, false]);
}

#[test]
fn the_check_names_the_line_of_a_fence_that_does_not_play() {
    let problems = |fence: &str| {
        let text = format!("{EXAMPLE}\n> ```Netsplit\n> raft 3\n> {fence}\n> ```\n");
        let own = MARKDOWN.get().unwrap().lesson(&text).unwrap();
        Vec::from_iter(
            verify::problems(&own).into_iter().map(|it| text.lines().nth(it.line - 1).unwrap().to_owned()),
        )
    };
    assert_eq!(problems("S1 is elected"), [""; 0]);
    assert_eq!(problems("S1 explodes"), ["> S1 explodes"]);
    assert_eq!(problems("S1 replicates"), ["> S1 replicates"]);
}

#[test]
fn after_a_return_the_stage_shows_what_the_answer_to_a_prediction_says() {
    let browser = Browser::default();
    let mut tab = browser.open("#lesson=first-cut");
    predict(&mut tab, 1);
    browser.send(&mut tab, Msg::Lesson(LessonChange::Next));
    // A link to the step opens its first beat, before the prediction.
    for (link, shown) in [("#lesson=first-cut", (2_000, 1)), ("#lesson=first-cut/2", (1_000, 0))] {
        let again = browser.open(link);
        let run = again.session().run();
        assert_eq!((run.now().0 / 1_000_000, run.walls().len()), shown, "{link}");
    }
}
