//! Work whose batches each depend on the results of those before, such as a review.

use std::cell::{Cell, RefCell};
use std::pin::Pin;
use std::rc::Rc;

use netsplit_explore::batch::{Batch, Results};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::pausing;

use super::batch::BatchJob;

/// The runs that the work waits for, and what they are for.
type Round = Rc<RefCell<Option<(&'static str, BatchJob)>>>;

/// A result that the work is about to refine, until [`Rounds`] takes it.
type Interim<T> = Rc<Cell<Option<T>>>;

/// Such work, and its latest result. Dropping it stops its runs.
pub(crate) struct Rounds<T> {
    round: Round,
    interim: Interim<T>,
    /// `None` once it has ended.
    work: Option<Pin<Box<dyn Future<Output = T>>>>,
    result: Option<T>,
}

/// What the work makes its batches with.
pub(crate) struct PageRunner<T> {
    round: Round,
    interim: Interim<T>,
    subject: RunRecord,
}

impl<T> PageRunner<T> {
    /// Offers a result while the work goes on.
    pub(crate) fn show(&self, result: T) {
        self.interim.set(Some(result));
    }

    pub(crate) async fn run(&self, purpose: &'static str, batch: Batch) -> Results {
        self.round.replace(Some((purpose, BatchJob::new(batch, vec![self.subject.clone()]))));
        loop {
            let ended = self.round.borrow_mut().take_if(|(_, job)| !job.is_busy());
            match ended {
                Some((_, job)) => return job.results().clone(),
                None => pausing::pause().await,
            }
        }
    }
}

impl<T> Rounds<T> {
    /// Work that has not begun. All its runs have the protocol of `subject`.
    pub(crate) fn new<Work>(subject: RunRecord, work: impl FnOnce(PageRunner<T>) -> Work) -> Self
    where
        Work: Future<Output = T> + 'static,
    {
        let (round, interim) = (Round::default(), Interim::default());
        let runner = PageRunner { round: Rc::clone(&round), interim: Rc::clone(&interim), subject };
        Self { work: Some(Box::pin(work(runner))), round, interim, result: None }
    }

    /// The final result, or else the latest that the work has [shown](PageRunner::show).
    pub(crate) fn result(&self) -> Option<&T> {
        self.result.as_ref()
    }

    /// Whether all runs have ended.
    pub(crate) fn is_done(&self) -> bool {
        self.work.is_none()
    }

    /// Goes on with the work if its round has ended. Returns whether it did; the next round is then paused.
    pub(crate) fn advance(&mut self) -> bool {
        let is_due = self.round.borrow().as_ref().is_none_or(|(_, job)| !job.is_busy());
        let Some(work) = self.work.as_mut().filter(|_| is_due) else { return false };
        let last = pausing::advance(work.as_mut());
        if last.is_some() {
            self.work = None;
        }
        self.result = last.or(self.interim.take()).or(self.result.take());
        true
    }

    /// Acts on the current round and its purpose, if there is one.
    pub(crate) fn with_round<R>(&self, act: impl FnOnce(&'static str, &mut BatchJob) -> R) -> Option<R> {
        self.round.borrow_mut().as_mut().map(|(purpose, job)| act(purpose, job))
    }
}

#[cfg(test)]
mod tests {
    use netsplit_explore::review::Review;
    use netsplit_scenarios::gallery;

    use super::Rounds;
    use crate::browser::frame::Again;

    #[test]
    fn the_first_seed_shows_while_the_others_still_run() {
        let record = gallery::find("services/retry-budget").unwrap().record().unwrap();
        let review = Review::new(&record).unwrap().with_seeds("0..2".parse().unwrap());
        let mut rounds = Rounds::new(record, async move |page| {
            let runner = async |purpose, batch| page.run(purpose, batch).await;
            let first = review.first_report(&runner).await.unwrap();
            page.show(first.seeds());
            review.refine(first, 1, &runner).await.unwrap().seeds()
        });
        let mut shown = Vec::new();
        while rounds.advance() {
            shown.push((rounds.result().copied(), rounds.is_done()));
            rounds.with_round(|_, job| while job.advance() == Again::Yes {});
        }
        shown.dedup();
        assert_eq!(shown, [(None, false), (Some(1), false), (Some(2), true)]);
    }
}
