//! The state of “Over 100 seeds”.

use netsplit_explore::batch::{Batch, PointResults, Probe, Task};
use netsplit_explore::sweep;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_view::metrics::answers::{Answers, Question, Report};

use super::sides;
use crate::state::model::Model;
use crate::workers::batch::BatchJob;

/// The number of seeds.
pub(super) const COUNT: u64 = 100;

/// A batch with one point for each side of the page, run up to that side's cursor.
pub(super) struct Seeds {
    sides: Vec<Asked>,
    pub(super) job: BatchJob,
}

/// A run that was asked about. It names the faults and the clients.
struct Asked {
    record: RunRecord,
    answers: Answers,
    cells: Vec<Question>,
}

impl Seeds {
    pub(super) fn new(model: &Model, question: &Question) -> Self {
        let point = |side| {
            let (record, run) = (model.sides().side(side).record(), model.sides().side(side).run());
            let answers = Answers::of(run);
            let cells = answers.cells(&answers.nearest(question));
            let queries = cells.iter().map(|cell| answers.query(cell)).collect();
            let task =
                Task { record: record.clone(), probe: Probe { until: run.now(), queries, checks: None } };
            (Asked { record: record.clone(), answers, cells }, task)
        };
        let (sides, tasks): (Vec<_>, _) = sides(model).into_iter().map(point).unzip();
        let batch = Batch::new(tasks, sweep::Seeds::new(0..COUNT).expect("the count is within the limits"));
        Self { job: BatchJob::new(batch, sides.iter().map(|side| side.record.clone()).collect()), sides }
    }

    /// Whether the results belong to the page's runs and answer its question.
    pub(super) fn are_for(&self, model: &Model, question: &Question) -> bool {
        let records = sides(model).into_iter().map(|side| model.sides().side(side).record());
        self.sides.iter().map(|side| &side.record).eq(records)
            && self.sides.iter().all(|side| side.cells.contains(&side.answers.nearest(question)))
    }

    /// The number of seeds that are done, on average over the sides.
    pub(super) fn done(&self) -> u64 {
        self.job.results().runs() / self.sides.len() as u64
    }

    /// Why a run could not be measured, as a clause.
    pub(super) fn error(&self) -> Option<String> {
        let error = |point: &PointResults| {
            point.invalid.as_ref().map(ToString::to_string).or_else(|| point.stopped())
        };
        self.job.results().points.iter().find_map(error)
    }

    /// The results for one side, once every run is measured.
    pub(super) fn report(&self, index: usize) -> Option<(Answers, Report)> {
        let side = self.sides.get(index).filter(|_| !self.job.is_busy() && self.error().is_none())?;
        let point = &self.job.results().points[index];
        Some((side.answers.clone(), Report::new(&side.cells, &point.aggregates, point.shortfalls.clauses())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::browser::frame::Again;
    use crate::state::model::cold_start;
    use crate::state::msg::{Msg, Origin};
    use crate::state::options::Options;

    #[test]
    fn results_answer_other_cells_but_neither_other_operations_nor_another_record() {
        let mut model = cold_start("", Options::default(), false);
        let question = |text: &str| text.parse::<Question>().expect("a question");
        let seeds = Seeds::new(&model, &question("writes"));
        while seeds.job.advance() == Again::Yes {}
        assert_eq!((seeds.done(), seeds.error()), (COUNT, None));
        assert!(seeds.are_for(&model, &question("writes.c2")) && !seeds.are_for(&model, &question("reads")));
        model.update(Msg::Open("#scenario=register/cp-lab".to_owned(), Origin::Inside));
        assert!(!seeds.are_for(&model, &question("writes")));
    }
}
