//! Random walks through the lessons. What a beat shows must not depend on the way to it.

use std::hash::{DefaultHasher, Hash, Hasher};

use netsplit_scenarios::lesson::content::{Block, Goal, Solution, Span};
use netsplit_scenarios::lesson::{Control, LessonItem, all, find};
use netsplit_sim::time::SimTime;
use netsplit_web::state::model::sequence::SequenceChange;
use netsplit_web::state::model::teaching::change::{LessonChange, Spot};
use netsplit_web::state::msg::Msg;

use crate::lesson_tab::{Tab, hint};
use crate::lessons::learning;

const MOVES: usize = 30;

/// Seeded choices.
struct Dice(DefaultHasher);

impl Dice {
    fn new(seed: impl Hash) -> Self {
        let mut hasher = DefaultHasher::new();
        seed.hash(&mut hasher);
        Self(hasher)
    }

    fn below(&mut self, count: usize) -> usize {
        self.0.write_u8(0);
        self.0.finish() as usize % count
    }
}

/// What a walk has done.
#[derive(Debug, Default)]
struct Counts {
    turns: usize,
    reloads: usize,
    goals_met: usize,
}

/// The tasks and controls of the beats that are shown, each as the presses that it takes.
fn invitations(tab: &Tab, dice: &mut Dice) -> Vec<Vec<LessonChange>> {
    let learning = learning(&tab.page);
    let english = find(&learning.lesson().name).and_then(LessonItem::english).expect("it is valid");
    let (beats, shown) = learning.beats();
    let blocks = beats[..=shown].iter().flat_map(|beat| beat.blocks.clone());
    let presses = |block: usize| match &english.steps[learning.step()].body[block] {
        Block::Goal(goal) => attempt(goal, tab.page.session().run().until(), dice),
        Block::Predict(predict) => {
            let spot = Spot { step: learning.step(), block };
            vec![LessonChange::Choose(spot, dice.below(predict.choices.len())), LessonChange::Reveal(spot)]
        }
        Block::Paragraph(spans) => Vec::from_iter(spans.iter().filter_map(|span| match span {
            Span::Control(_, control) => Some(LessonChange::Do(control.clone())),
            _ => None,
        })),
        _ => Vec::new(),
    };
    blocks.map(presses).filter(|presses| !presses.is_empty()).collect()
}

/// Follows the hint or the author's solution, and plays on.
fn attempt(goal: &Goal, until: SimTime, dice: &mut Dice) -> Vec<LessonChange> {
    let mut presses = match &goal.solution {
        Some(Solution::Doing(actions)) if dice.below(2) == 0 => {
            let controls = actions.iter().flat_map(|it| [Control::Go(it.at), Control::Do(it.what.clone())]);
            controls.map(LessonChange::Do).collect()
        }
        _ => hint(goal),
    };
    presses.push(LessonChange::Do(Control::Play(Some(goal.at.unwrap_or(until)))));
    presses
}

/// Something that the text did not ask for.
fn whim(tab: &Tab, dice: &mut Dice) -> Msg {
    if let Some(sequence) = tab.page.sequence() {
        let text = format!("{}\n\"A remark.\"", sequence.text().trim_end());
        let last = text.lines().count();
        return Msg::Sequence(SequenceChange::Type(text, last));
    }
    let controls = ["pause:n1", "crash:n2", "cut:n1|n2", "heal", "seed:5", "go:50ms", "select:n2"];
    Msg::Lesson(LessonChange::Do(Control::parse(controls[dice.below(controls.len())]).unwrap()))
}

fn walk(lesson: &str, seed: u64, counts: &mut Counts) {
    let mut dice = Dice::new((lesson, seed));
    let mut tab = Tab::open(&format!("#lesson={lesson}"));
    let steps = learning(&tab.page).lesson().steps.len();
    // A walk begins in a step with a goal, since most that can go wrong happens around one.
    let with_goals = Vec::from_iter(learning(&tab.page).lesson().goals().map(|(step, _)| step));
    let first_step = with_goals.get(dice.below(with_goals.len().max(1))).copied().unwrap_or(0);
    for number in 0..MOVES {
        let at = format!("{lesson}, seed {seed}, move {number}");
        let points = learning(&tab.page).points().0;
        let turn = match dice.below(16) {
            _ if number == 0 => Some(LessonChange::Step(first_step)),
            0..6 => learning(&tab.page).next().map(|_| LessonChange::Next),
            6..8 => learning(&tab.page).back().map(|_| LessonChange::Back),
            8 => Some(LessonChange::Step(dice.below(steps))),
            9..12 => {
                let last = invitations(&tab, &mut dice).pop();
                last.into_iter().flatten().for_each(|press| tab.press(press));
                None
            }
            12..14 => {
                tab.send(whim(&tab, &mut dice));
                None
            }
            _ => {
                let before = tab.view();
                tab.reload();
                assert_eq!(tab.view().without_selection(), before.without_selection(), "{at}: a reload");
                counts.reloads += 1;
                None
            }
        };
        if let Some(turn) = turn {
            tab.press(turn.clone());
            assert_eq!(tab.view(), tab.next_visit().view(), "{at}: {turn:?}");
            counts.turns += 1;
        }
        assert!(learning(&tab.page).points().0 >= points, "{at}: a point is lost");
    }
    counts.goals_met += learning(&tab.page).goals().count_met();
}

#[test]
fn each_beat_shows_what_a_fresh_visit_shows_and_no_walk_loses_a_point_or_the_place() {
    let mut counts = Counts::default();
    let seeds = netsplit_seeds::scaled(5);
    let lessons = Vec::from_iter(netsplit_seeds::one_in(3, all()));
    for item in &lessons {
        (0..seeds).for_each(|seed| walk(item.name, seed, &mut counts));
    }
    println!("{} lessons, {seeds} walks each: {counts:?}", lessons.len());
    assert!(counts.turns > 0 && counts.reloads > 0);
}
