//! What a student does in a lesson, for the tests of kept work and of grading.

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::content::Block;
use netsplit_scenarios::lesson::own::MARKDOWN;
use netsplit_web::panel::lesson::sheet::sheet;
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::change::{LessonChange, Spot};
use netsplit_web::state::msg::Msg;

use crate::lessons::{learning, settle};

/// One prediction, whose second choice is right, and one goal.
pub(crate) const EXAMPLE: &str = include_str!("../../../../tests/lessons/same-for-all.md");

/// The example, with these questions at its end.
pub(crate) fn asking(questions: &[&str]) -> String {
    questions
        .iter()
        .fold(EXAMPLE.to_owned(), |text, ask| format!("{text}\n```question\nask = \"{ask}\"\n```\n"))
}

pub(crate) fn link_to(text: &str) -> String {
    MARKDOWN.get().expect("it is built in").lesson(text).expect("it parses").fragment().to_string()
}

pub(crate) fn change(model: &mut Model, change: LessonChange) {
    model.update(Msg::Lesson(change));
    settle(model);
}

fn spots(model: &Model, is_wanted: fn(&Block) -> bool) -> Vec<Spot> {
    let steps = &learning(model).lesson().steps;
    let all =
        (0..steps.len()).flat_map(|step| (0..steps[step].body.len()).map(move |block| Spot { step, block }));
    all.filter(|spot| is_wanted(&steps[spot.step].body[spot.block])).collect()
}

pub(crate) fn predictions(model: &Model) -> Vec<Spot> {
    spots(model, |block| matches!(block, Block::Predict(_)))
}

fn questions(model: &Model) -> Vec<Spot> {
    spots(model, |block| matches!(block, Block::Question(_)))
}

/// Makes the first prediction, and runs it.
pub(crate) fn predict(model: &mut Model, choice: usize) {
    let spot = predictions(model)[0];
    for it in [LessonChange::Step(spot.step), LessonChange::Choose(spot, choice), LessonChange::Reveal(spot)]
    {
        change(model, it);
    }
}

/// The choice that counts for the first prediction, and the right one.
pub(crate) fn counted(model: &Model) -> Option<(usize, Option<usize>)> {
    learning(model).counted(predictions(model)[0]).map(|it| (it.choice, it.right))
}

pub(crate) fn answer(model: &mut Model, question: usize, text: &str) {
    change(model, LessonChange::Answer(questions(model)[question], text.to_owned()));
}

pub(crate) fn answers(model: &Model) -> Vec<&str> {
    questions(model).into_iter().map(|spot| learning(model).answer(spot)).collect()
}

/// Meets the goal of the example.
pub(crate) fn cause_an_election(model: &mut Model) {
    change(model, LessonChange::Step(1));
    for control in ["crash:n1", "go:2s"] {
        change(model, LessonChange::Do(Control::parse(control).expect("a control")));
    }
}

pub(crate) fn sheet_of(model: &Model) -> String {
    sheet(learning(model), "https://example.org/", &model.shared(), model.session().run().digest())
}
