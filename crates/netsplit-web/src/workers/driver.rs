//! Does the work of a search or a batch: in workers where the page may have them, and in slices here.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use yew::prelude::Callback;

use super::loans::Loans;
use super::message::{JobRequest, RunRequest};
use super::{Pool, Report};
use crate::browser::frame::{self, Again};
use crate::browser::slices::{self, SliceLoop};

/// Minimum interval between redraws while results come in.
const CALM_MS: f64 = 250.0;

/// A job whose runs workers can make.
pub trait Work {
    /// Whether work remains, here or in workers.
    fn is_busy(&self) -> bool;
    /// Does one piece of work. Returns whether this thread has more to do.
    fn advance(&mut self) -> Again;
    /// Whether the remaining work includes runs.
    fn has_runs(&self) -> bool;
    /// What a worker needs before its first run.
    fn request(&self) -> JobRequest;
    /// The runs that workers are making; `None` if the job has failed.
    fn loans(&mut self) -> Option<&mut Loans>;
    /// A worker that has room, and its next run.
    fn lend(&mut self) -> Option<(usize, RunRequest)>;
    /// Counts a worker's outcome.
    fn receive(&mut self, worker: usize, run: u64, outcome: &str) -> serde_json::Result<()>;
}

type SharedWork = Rc<RefCell<dyn Work>>;

/// Starts the work, which continues until the returned loop is dropped.
pub fn drive(job: SharedWork, on_progress: impl Fn() + 'static) -> Rc<SliceLoop> {
    let slices = Rc::new_cyclic(|slices: &Weak<SliceLoop>| {
        let driver = Driver::new(job, slices.clone());
        SliceLoop::new(move || driver.slice(&on_progress))
    });
    slices.start();
    slices
}

struct Driver {
    job: SharedWork,
    pool: RefCell<Option<Pool>>,
    /// What workers have reported since the last slice.
    reports: Rc<RefCell<Vec<Report>>>,
    sliced_at: Cell<f64>,
    drawn_at: Cell<f64>,
}

impl Driver {
    fn new(job: SharedWork, slices: Weak<SliceLoop>) -> Self {
        let reports: Rc<RefCell<Vec<Report>>> = Rc::default();
        let inbox = Rc::clone(&reports);
        let on_report = Callback::from(move |report: Report| {
            inbox.borrow_mut().push(report);
            if let Some(slices) = slices.upgrade() {
                slices.start();
            }
        });
        let pool = RefCell::new(start_pool(&mut *job.borrow_mut(), on_report));
        let now = frame::clock();
        Self { job, pool, reports, sliced_at: Cell::new(now), drawn_at: Cell::new(now) }
    }

    fn slice(&self, on_progress: &dyn Fn()) -> Again {
        let mut job = self.job.borrow_mut();
        self.exchange_runs(&mut *job);
        let again = slices::slice(|| job.advance(), &frame::clock);
        let is_due = !job.is_busy() || frame::clock() - self.drawn_at.get() >= CALM_MS;
        if !job.is_busy() {
            // Another job can have the workers.
            self.pool.take();
            job.loans().into_iter().for_each(Loans::remove_workers);
        }
        drop(job);
        if is_due {
            self.drawn_at.set(frame::clock());
            on_progress();
        }
        again
    }

    /// Takes in the workers' reports, and fills their queues.
    fn exchange_runs(&self, job: &mut dyn Work) {
        self.reports.take().into_iter().for_each(|report| apply(job, report));
        let now = frame::clock();
        let since = self.sliced_at.replace(now);
        if job.has_runs()
            && let Some(loans) = job.loans()
        {
            loans.spend(now - since);
            while let Some(pool) = &*self.pool.borrow()
                && let Some((worker, run)) = job.lend()
            {
                pool.give(worker, run);
            }
        }
    }
}

pub(super) fn apply(job: &mut dyn Work, report: Report) {
    let (worker, is_usable) = match report {
        Report::Ready(worker) => (worker, true),
        Report::Gone(worker) => (worker, false),
        Report::Done { worker, run, outcome } => match job.receive(worker, run, &outcome) {
            Ok(()) => return,
            // An outcome can exceed the limits of a document. A run on this thread needs no document.
            Err(_) => (worker, false),
        },
    };
    match job.loans() {
        Some(loans) if is_usable => loans.add_worker(worker),
        Some(loans) => loans.remove_worker(worker),
        None => {}
    }
}

/// Starts workers if the job has runs for them.
fn start_pool(job: &mut dyn Work, on_report: Callback<Report>) -> Option<Pool> {
    // The workers of an earlier driver have ended with it.
    job.loans()?.remove_workers();
    if job.has_runs() { Pool::start(&job.request(), on_report) } else { None }
}
