//! Does a job's work while a component shows it: in workers where the page may have them, and in slices here.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use yew::prelude::{Callback, hook, use_effect_with, use_force_update};

use super::SharedJob;
use super::job::{Job, Status};
use crate::frame::{self, Again};
use crate::slices::{self, SliceLoop};
use crate::stage_contract::AppHandle;
use crate::workers::{Pool, Report};

/// Minimum interval between redraws while results come in.
const CALM_MS: f64 = 250.0;

/// Advances the job and redraws the component. The work pauses when the component is removed or passes another job.
#[hook]
pub(super) fn use_driver(app: &AppHandle, job: Option<SharedJob>) {
    let (app, redraw) = (app.clone(), use_force_update());
    let job = job.filter(|job| job.0.borrow().is_busy());
    use_effect_with(job, move |job| {
        let slices = job.clone().map(|job| {
            let shown = job.clone();
            drive(job, move || {
                shown.deliver(&app);
                redraw.force_update();
            })
        });
        move || drop(slices)
    });
}

/// Starts the work, which continues until the returned loop is dropped.
fn drive(job: SharedJob, on_progress: impl Fn() + 'static) -> Rc<SliceLoop> {
    let slices = Rc::new_cyclic(|slices: &Weak<SliceLoop>| {
        let driver = Driver::new(job, slices.clone());
        SliceLoop::new(move || driver.slice(&on_progress))
    });
    slices.start();
    slices
}

struct Driver {
    job: SharedJob,
    pool: Option<Pool>,
    /// What workers have reported since the last slice.
    reports: Rc<RefCell<Vec<Report>>>,
    sliced_at: Cell<f64>,
    drawn_at: Cell<f64>,
}

impl Driver {
    fn new(job: SharedJob, slices: Weak<SliceLoop>) -> Self {
        let reports: Rc<RefCell<Vec<Report>>> = Rc::default();
        let inbox = Rc::clone(&reports);
        let on_report = Callback::from(move |report: Report| {
            inbox.borrow_mut().push(report);
            if let Some(slices) = slices.upgrade() {
                slices.start();
            }
        });
        let pool = start_pool(&mut job.0.borrow_mut(), on_report);
        let now = frame::clock();
        Self { job, pool, reports, sliced_at: Cell::new(now), drawn_at: Cell::new(now) }
    }

    fn slice(&self, on_progress: &dyn Fn()) -> Again {
        let mut job = self.job.0.borrow_mut();
        self.exchange_runs(&mut job);
        let again = slices::slice(|| job.advance(), &frame::clock);
        let is_due = !job.is_busy() || frame::clock() - self.drawn_at.get() >= CALM_MS;
        drop(job);
        if is_due {
            self.drawn_at.set(frame::clock());
            on_progress();
        }
        again
    }

    /// Takes in the workers' reports, and fills their queues.
    fn exchange_runs(&self, job: &mut Job) {
        let is_searching = matches!(job.status(), Status::Searching(_));
        let Some(runs) = job.runs_mut() else { return };
        for report in self.reports.take() {
            match report {
                Report::Ready(worker) => runs.add_worker(worker),
                Report::Done(worker, outcome) => runs.receive(worker, outcome),
                Report::Gone(worker, _) => runs.remove_worker(worker),
            }
        }
        let now = frame::clock();
        let since = self.sliced_at.replace(now);
        if !is_searching {
            return;
        }
        runs.spend(now - since);
        while let Some(pool) = &self.pool
            && let Some((worker, run)) = runs.lend()
        {
            pool.give(worker, run);
        }
    }
}

/// Starts workers if the job has runs for them.
fn start_pool(job: &mut Job, on_report: Callback<Report>) -> Option<Pool> {
    // The workers of an earlier driver have ended with it.
    job.runs_mut()?.remove_workers();
    let is_searching = matches!(job.status(), Status::Searching(_));
    if is_searching { Pool::start(job.subject(), job.options(), on_report) } else { None }
}
