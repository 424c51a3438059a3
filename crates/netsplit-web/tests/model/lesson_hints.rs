//! Every hint and every solution of every lesson, played as the page plays it.

use netsplit_scenarios::lesson::content::{Block, Goal, Lesson, Solution};
use netsplit_scenarios::lesson::{Control, all};
use netsplit_scenarios::link::{self, Position};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::msg::Msg;

use crate::lesson_tab::hint;
use crate::lessons::{goal_is_met, learning, opened, settle};

fn press(model: &mut Model, control: Control) {
    model.update(Msg::Lesson(LessonChange::Do(control)));
    settle(model);
}

/// The page of a reader who has gone through the step up to this goal.
fn at_goal(lesson: &Lesson, step: usize, goal: &Goal) -> Model {
    let mut model = opened(&format!("#lesson={}/{}", lesson.name, step + 1), "", true);
    let has_arrived = |model: &Model| {
        let (beats, shown) = learning(model).beats();
        let blocks = &learning(model).shown().body[beats[shown].blocks.clone()];
        blocks.iter().any(|block| matches!(block, Block::Goal(it) if it.name == goal.name))
    };
    while !has_arrived(&model) {
        model.update(Msg::Lesson(LessonChange::Next));
        settle(&mut model);
    }
    model
}

/// Plays on, as the goal's **Continue** does.
fn is_met_in_the_end(model: &mut Model, goal: &Goal) -> bool {
    if !goal_is_met(model, &goal.name) {
        press(model, Control::Play(Some(goal.at.unwrap_or(model.session().run().until()))));
    }
    goal_is_met(model, &goal.name)
}

/// The goals for which a check fails.
fn failing(check: impl Fn(&Lesson, usize, &Goal) -> bool) -> Vec<String> {
    let mut found = Vec::new();
    for lesson in all().iter().map(|item| item.english().expect("it is valid")) {
        let goals = lesson.goals().filter(|(step, goal)| !check(&lesson, *step, goal));
        found.extend(goals.map(|(step, goal)| format!("{}/{}: {}", lesson.name, step + 1, goal.name)));
    }
    found
}

#[test]
fn every_solution_meets_its_goal_on_the_page() {
    let failing = failing(|lesson, step, goal| {
        let mut model = if let Some(Solution::Doing(actions)) = &goal.solution {
            let mut model = at_goal(lesson, step, goal);
            for action in actions {
                press(&mut model, Control::Go(action.at));
                press(&mut model, Control::Do(action.what.clone()));
            }
            model
        } else {
            let record = lesson.solved(step, goal, None).expect("it has a solution").expect("that opens");
            let run = match &record.scenario.extension.sequence {
                Some(sequence) => link::share_lines(&sequence.text, record.scenario.until),
                None => link::share(&record, &Position::default(), &[]),
            };
            opened(&format!("{run}&lesson={}/{}", lesson.name, step + 1), "", true)
        };
        is_met_in_the_end(&mut model, goal)
    });
    assert_eq!(failing, [""; 0]);
}

#[test]
fn the_controls_of_every_hint_meet_its_goal_after_the_run_was_spoilt() {
    let failing = failing(|lesson, step, goal| {
        let controls = goal.hint_controls();
        if !controls.iter().any(|it| it.changes_run()) {
            return true;
        }
        let mut model = at_goal(lesson, step, goal);
        for spoiler in ["seed:77", "go:10ms", "cut:n1|n2", "pause:n2", "go:2s"] {
            press(&mut model, Control::parse(spoiler).expect("a control"));
        }
        for (control, change) in controls.into_iter().zip(hint(goal)) {
            model.update(Msg::Lesson(change));
            settle(&mut model);
            // The seeds of a hint are alternatives, and a reader plays each.
            if matches!(control, Control::Seed(_)) && is_met_in_the_end(&mut model, goal) {
                return true;
            }
        }
        is_met_in_the_end(&mut model, goal)
    });
    assert_eq!(failing, [""; 0]);
}

#[test]
fn a_hint_keeps_an_edit_of_the_code_that_its_goal_allows() {
    for (new, is_kept) in [("K = 4", true), ("K = 3", false)] {
        let mut model = opened("#lesson=waiting-for-everybody/3", "", true);
        model.update(Msg::Code(model.code_in_editor().unwrap().replace("K = 2", new)));
        let (_, goal) = learning(&model).lesson().goals().last().unwrap();
        model.update(Msg::Lesson(hint(goal).remove(0)));
        assert_eq!(
            (model.session().scenario().seed, model.code_in_editor().unwrap().contains(new)),
            (4, is_kept)
        );
    }
}

#[test]
fn a_wall_that_a_reader_draws_leaves_the_crash_of_the_step_and_can_be_undone() {
    let mut model = opened("#lesson=elections/3", "", true);
    let before = model.session().record().script.clone();
    press(&mut model, Control::Go(SimTime::from_millis(900)));
    press(&mut model, Control::parse("cut:n1,n2,n3|n4,n5").unwrap());
    let script = model.session().record().script.clone();
    assert!(matches!(script[0].what, Intervention::SetWall(..)) && script[1..] == before, "{script:#?}");
    assert_eq!(model.session().run().now().0 / 1_000_000, 900);
    assert_eq!(model.session().run().walls().len(), 1);
    model.update(Msg::Undo);
    assert_eq!(model.session().record().script, before);
}
