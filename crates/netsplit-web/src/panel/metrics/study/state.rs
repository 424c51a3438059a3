//! The form and the results of a sweep, and how they follow the run that is shown.

use std::rc::Rc;

use netsplit_explore::study::{BadStudy, Plan};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::describe::About;

use super::form::{Form, Subject};
use crate::panel::metrics::seeds::without_seed;
use crate::workers::batch::BatchJob;

#[derive(Default)]
pub(super) struct State {
    pub(super) form: Form,
    pub(super) subject: Option<Rc<Subject>>,
    pub(super) swept: Option<Swept>,
    /// Why the sweep did not start.
    pub(super) wrong: Option<BadStudy>,
}

/// A sweep that was started.
pub(super) struct Swept {
    pub(super) plan: Plan,
    pub(super) job: BatchJob,
    subject: Rc<Subject>,
    /// The run that was swept, then the points that were opened.
    known: Vec<(Option<usize>, RunRecord)>,
}

impl Swept {
    fn entry_of(&self, record: &RunRecord) -> Option<&(Option<usize>, RunRecord)> {
        // The page may redraw the walls of a run that it opens, so sketches do not count.
        let is_same =
            |other: &RunRecord| other.scenario == record.scenario && other.scheduled() == record.scheduled();
        self.known.iter().rfind(|(_, other)| is_same(other))
    }

    /// Whether this is the run that was swept, or one of its points.
    pub(super) fn applies_to(&self, record: &RunRecord) -> bool {
        self.entry_of(record).is_some()
    }

    /// The point that this run was opened from.
    pub(super) fn point_of(&self, record: &RunRecord) -> Option<usize> {
        self.entry_of(record)?.0
    }

    /// The run of a point, which is remembered as part of this sweep.
    pub(super) fn open(&mut self, point: usize, seed: u64) -> Result<RunRecord, BadStudy> {
        let record = self.plan.record(point, seed)?;
        self.known.retain(|(other, _)| *other != Some(point));
        self.known.push((Some(point), without_seed(&record)));
        Ok(record)
    }
}

impl State {
    /// Follows the run that is shown, given without its seed. Results stay until another scenario is opened.
    pub(super) fn follow(&mut self, record: &Rc<RunRecord>, about: &'static About) {
        let is_other = |subject: &Rc<Subject>| {
            let (before, now) = (&subject.record.scenario, &record.scenario);
            before.protocol != now.protocol || before.title != now.title
        };
        if self.subject.as_ref().is_some_and(is_other) {
            *self = Self::default();
        }
        // Opening a point must not move the default ranges.
        let subject = match self.swept.as_ref().filter(|swept| swept.applies_to(record)) {
            Some(swept) => Rc::clone(&swept.subject),
            None => Rc::new(Subject::new(record, about)),
        };
        self.form.follow(&subject);
        self.subject = Some(subject);
    }

    pub(super) fn start(&mut self, record: &RunRecord) {
        let Some(subject) = self.subject.clone() else { return };
        match self.form.plan(&subject, record) {
            Ok(plan) => {
                let job = BatchJob::new(plan.batch(), vec![record.clone()]);
                self.swept = Some(Swept { plan, job, subject, known: vec![(None, record.clone())] });
                self.wrong = None;
            }
            Err(wrong) => self.wrong = Some(wrong),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::form::Edit;
    use super::*;
    use crate::browser::frame::Again;
    use crate::state::model::{Model, cold_start};
    use crate::state::msg::{Msg, Origin};
    use crate::state::options::Options;

    fn follow(state: &mut State, model: &Model) -> Rc<RunRecord> {
        let record = Rc::new(without_seed(model.session().record()));
        state.follow(&record, model.session().run().about());
        record
    }

    fn range(state: &State) -> [String; 2] {
        state.form.varied[0].ends(state.subject.as_ref().unwrap())
    }

    #[test]
    fn results_and_ranges_outlive_an_opened_point_but_not_another_scenario() {
        let (mut state, mut model) = (State::default(), cold_start("", Options::default(), false));
        let record = follow(&mut state, &model);
        state.form.edit(Edit::Length("1s".to_owned()));
        state.form.edit(Edit::Seeds("1".to_owned()));
        state.start(&record);
        while state.swept.as_ref().unwrap().job.advance() == Again::Yes {}
        let before = range(&state);

        let point = state.swept.as_mut().unwrap().open(1, 5).unwrap();
        model.update(Msg::set_up(move |record| record.clone_from(&point)));
        let opened = follow(&mut state, &model);
        assert_eq!((state.swept.as_ref().unwrap().point_of(&opened), range(&state)), (Some(1), before));

        model.update(Msg::Open("#scenario=register/cp-lab".to_owned(), Origin::Inside));
        follow(&mut state, &model);
        assert!(state.swept.is_none());
    }

    #[test]
    fn a_bad_range_starts_nothing_and_says_why() {
        let mut state = State::default();
        let record = follow(&mut state, &cold_start("", Options::default(), false));
        state.form.edit(Edit::End(0, 1, "0".to_owned()));
        state.start(&record);
        assert_eq!((state.swept.is_some(), state.wrong), (false, Some(BadStudy::EmptyRange)));
    }
}
