//! Goals: detected behind the cursor, and proved by a link once they are met. Attempts are saved as links too.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::content::{Block, LessonPlace, plain};
use netsplit_scenarios::link::fragment::Fragment;
use netsplit_scenarios::link::{self, Position};
use netsplit_sim::history::Moment;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::super::Model;
use super::super::sequence::OpenSequence;
use super::change::GoalMet;
use super::staging::is_same_run;
use super::work::Proof;
use crate::parts::GOALS;
use crate::state::session::Session;
use crate::state::stage_contract::Side;

/// Number of events checked for goals per UI message.
const LITTLE: u32 = 24;

impl Model {
    /// Checks for met goals while `goes_on` returns true, and for the end of a reveal. Returns whether work remains.
    pub(crate) fn learn(&mut self, goes_on: &dyn Fn() -> bool) -> bool {
        let Some(learning) = &mut self.lesson else { return false };
        self.revision += u64::from(learning.check_work());
        self.tell_revealed();
        if self.asks_for_student() || self.sequence().is_some_and(OpenSequence::shows_other_run) {
            return false;
        }
        self.save_changed_run();
        let Some(mut learning) = self.lesson.take() else { return false };
        let first = self.sides.side(Side::First);
        let was_there = learning.goals.has_caught_up();
        let (met, there) = learning.follow((first.record(), first.run()), goes_on);
        // What a goal still lacks is known only now.
        self.revision += u64::from(!was_there && learning.goals.has_caught_up());
        self.lesson = Some(learning);
        for (number, moment) in met {
            self.meet(number, moment);
        }
        !there
    }

    /// Like `learn`, but with a budget too small to notice.
    pub(in crate::state::model) fn learn_a_little(&mut self) -> bool {
        let left = Cell::new(LITTLE);
        let Ok(goals) = GOALS.get() else { return false };
        (goals.learn)(self, &|| {
            left.set(left.get().saturating_sub(1));
            left.get() > 0
        })
    }

    /// Saves a run that the student has changed, if the beat has an open goal or controls that change the run.
    fn save_changed_run(&mut self) {
        let Some(learning) = self.lesson.as_mut().filter(|it| it.shows_its_run()) else { return };
        let first = self.sides.side(Side::First);
        let before = learning.noted_run.replace(Rc::clone(first.shared_record()));
        if before.is_some_and(|it| Rc::ptr_eq(&it, first.shared_record()) || is_same_run(&it, first.record()))
        {
            return;
        }
        let invites = learning.blocks().iter().flat_map(Block::controls).any(Control::changes_run);
        if invites || !learning.open_goals().is_empty() {
            let (now, key) = (first.run().now(), learning.bookmark().key());
            let link = link_to(first, &Position::default(), now).to_string();
            let run = Proof { edition: learning.keys.edition.clone(), nanos: now.0, link };
            learning.work.edit().runs.insert(key, run);
        }
    }

    fn meet(&mut self, number: usize, moment: Moment) {
        let link = self.proof(number, moment);
        let Some(learning) = &mut self.lesson else { return };
        let Some((_, goal)) = learning.lesson().goals().nth(number) else { return };
        let (goal, text) = (goal.name.clone(), plain(&goal.say));
        learning.prove(&goal, moment.time, link.clone());
        let (met, of) = (learning.goals.count_met() as u32, learning.goals.states().len() as u32);
        let lesson = learning.lesson().name.clone();
        let at = moment.time;
        self.ui.tell(say!("Goal met at {at}: {text}", at, text = &text));
        let serial = self.met.len() as u32 + 1;
        self.met.push(GoalMet { serial, lesson, goal, text, at, met, of, link });
        self.revision += 1;
    }

    /// The fragment of the run that is shown, at the moment when it met a goal.
    fn proof(&self, number: usize, moment: Moment) -> String {
        let first = self.sides.side(Side::First);
        let fingerprint = first.fingerprint(moment.step).ok();
        let position = Position { micros: None, step: Some(moment.step.0), fingerprint };
        let mut fragment = link_to(first, &position, moment.time);
        if let Some(learning) = &self.lesson {
            let goal = learning.lesson().goals().nth(number);
            fragment.lesson = goal.map(|(step, _)| LessonPlace {
                name: learning.lesson().name.clone(),
                step: Some(step as u16 + 1),
            });
            fragment.goal = goal.map(|(_, goal)| goal.name.clone());
            fragment.student = learning.student().map(|student| student.id().to_owned());
        }
        fragment.to_string()
    }
}

/// The link to a sequence has its lines and a time, and that to another run its record and a position.
fn link_to(session: &Session, position: &Position, time: SimTime) -> Fragment {
    match &session.run().extension().sequence {
        Some(sequence) => link::share_lines(&sequence.text, time),
        None => link::share(session.record(), position, &[]),
    }
}
