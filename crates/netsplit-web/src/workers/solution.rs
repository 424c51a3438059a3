//! Grading a solution on the page. Workers make runs ahead, and the page's thread works too.

use std::pin::Pin;
use std::rc::Rc;

use netsplit_explore::grade::{Grade, Grader};
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::pausing;

use super::driver::Work;
use super::loans::Loans;
use super::message::{JobRequest, RunRequest};
use crate::browser::frame::Again;

/// A solution, and its grade once that is known.
pub(crate) struct SolutionJob {
    grader: Rc<Grader>,
    request: JobRequest,
    grading: Pin<Box<dyn Future<Output = Grade>>>,
    loans: Loans,
    /// The number of runs that workers have made.
    received: u64,
    pub(crate) grade: Option<Grade>,
}

impl SolutionJob {
    /// Fails with the grade if the text cannot run.
    pub(crate) fn new(exercise: &Exercise, text: &str) -> Result<Self, Box<Grade>> {
        let seed = exercise.seed_for(text);
        let grader = Rc::new(Grader::new(exercise, text, seed)?);
        let request = JobRequest::solution(grader.record(), exercise, text, seed);
        let own = Rc::clone(&grader);
        let grading = Box::pin(async move { own.grade().await });
        Ok(Self { grader, request, grading, loans: Loans::default(), received: 0, grade: None })
    }
}

impl Work for SolutionJob {
    fn is_busy(&self) -> bool {
        self.grade.is_none()
    }

    fn advance(&mut self) -> Again {
        if self.is_busy() {
            self.grade = pausing::advance(self.grading.as_mut());
        }
        if self.is_busy() { Again::Yes } else { Again::No }
    }

    fn has_runs(&self) -> bool {
        self.is_busy()
    }

    fn request(&self) -> JobRequest {
        self.request.clone()
    }

    fn loans(&mut self) -> Option<&mut Loans> {
        Some(&mut self.loans)
    }

    fn lend(&mut self) -> Option<(usize, RunRequest)> {
        let (worker, run) = self.loans.lend(self.received, || self.grader.runs().lend().map(u64::from))?;
        Some((worker, RunRequest::new(run, None)))
    }

    fn receive(&mut self, worker: usize, run: u64, outcome: &str) -> serde_json::Result<()> {
        let made = serde_json::from_str(outcome)?;
        if self.loans.settle(worker, run) {
            self.grader.runs().settle(run.into(), made);
            self.received += 1;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use netsplit_explore::grade::grade;
    use netsplit_scenarios::exercise::shipped;
    use serde_json::Value;

    use super::super::Report;
    use super::super::driver::apply;
    use super::super::engine::Engine;
    use super::*;

    #[test]
    fn a_worker_makes_runs_that_count_and_the_grade_stays_the_same() {
        let mut document: Value =
            serde_json::from_str(shipped::document("two-phase-commit").unwrap()).unwrap();
        document["runs"] = 25.into();
        let exercise = Exercise::from_json(&document.to_string()).unwrap();
        let text = exercise.text_in(include_str!("../../../../tests/exercises/two-phase-commit.rhai"));
        let (mut job, mut engine) = (SolutionJob::new(&exercise, text).unwrap(), Engine::default());
        let request: Value = serde_json::from_str(&job.request().message(1, None)).unwrap();
        engine
            .prepare(request["records"][0].as_str().unwrap(), request["options"].as_str().unwrap())
            .unwrap();
        apply(&mut job, Report::Ready(0));
        while let Some((worker, RunRequest { run, .. })) = job.lend() {
            engine.begin(run, None).unwrap();
            let outcome = (0..u32::MAX).find_map(|_| engine.step().unwrap()).unwrap();
            apply(&mut job, Report::Done { worker, run, outcome });
        }
        let pieces = (0..u64::MAX).take_while(|_| job.advance() == Again::Yes).count() as u64;
        let alone = grade(&exercise, text, exercise.seed_for(text));
        assert!(alone.has_passed && job.received == alone.runs, "{} of {alone:?}", job.received);
        assert!(pieces <= alone.runs, "the page has made runs again, in {pieces} pieces");
        assert_eq!(job.grade, Some(alone));
    }
}
