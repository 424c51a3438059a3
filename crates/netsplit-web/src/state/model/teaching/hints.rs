//! The buttons of a hint, which work whatever the student has done to the run.

use netsplit_scenarios::document::error::LinkError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::{code, own_script};
use netsplit_scenarios::lesson::admit::differences;
use netsplit_scenarios::lesson::content::Goal;

use super::super::{Address, Effects, Model};
use super::learning::Learning;
use super::staging::{RunAt, Staging};
use super::work::Work;

impl Model {
    /// Presses the control with this index in a goal's hint. One that changes the run starts from what the earlier
    /// controls make of the lesson's run. One that only moves keeps the student's run, unless that does not count.
    pub(super) fn follow_hint(&mut self, goal: &str, index: usize) -> Result<Effects, LinkError> {
        let Some(learning) = &self.lesson else { return Ok(Effects::default()) };
        let Ok((_, goal)) = learning.lesson().goal(goal) else { return Ok(Effects::default()) };
        let controls = goal.hint_controls();
        let Some(control) = controls.get(index).map(|it| (*it).clone()) else {
            return Ok(Effects::default());
        };
        let shown = self.sides.active.record();
        // The lines of a sequence are the student's work, and a control adds one more.
        let keeps_run = learning.shows_its_run()
            && (self.sequence().is_some() || !control.changes_run() && learning.counts_for(goal, shown));
        if keeps_run {
            return Ok(self.control(control));
        }
        let mut start = learning.start_of(goal, shown)?;
        for earlier in &controls[..index] {
            start.apply(earlier)?;
        }
        self.show_run(start.record)?;
        self.go_at_once(start.at.unwrap_or_default());
        self.follow_sequence_of_lesson();
        if let Some(learning) = &mut self.lesson {
            // The new run is the student's attempt, even if this control does not change it.
            learning.noted_run = None;
        }
        Ok(Effects { link: true, address: Address::Replace, ..self.control(control) })
    }
}

impl Learning {
    fn counts_for(&self, goal: &Goal, record: &RunRecord) -> bool {
        self.original(self.step())
            .is_some_and(|own| differences(&own, record, self.lesson().may(goal)).is_empty())
    }

    /// The lesson's run at a goal's beat. An edit of the code that the goal allows stays, since no control can redo it.
    fn start_of(&self, goal: &Goal, shown: &RunRecord) -> Result<RunAt, LinkError> {
        let place = self.place_of_goal(&goal.name).unwrap_or(self.bookmark());
        let start = Staging::of(self, place, &Work::default())?.run;
        let own = &start.record.scenario;
        let Some(text) = code::text(&shown.scenario).filter(|text| code::text(own).as_ref() != Some(text))
        else {
            return Ok(start);
        };
        let mut edited = start.record.clone();
        code::set(&mut edited.scenario, &text);
        own_script::describe(&mut edited.scenario, own);
        Ok(if self.counts_for(goal, &edited) { RunAt { record: edited, ..start } } else { start })
    }
}
