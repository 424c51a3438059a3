//! Web workers for searches, batches and grades. Each runs its own instance of the page's module, driven by `www/search/worker.js`.
//!
//! | concept | file |
//! |---|---|
//! | doing a job's work, here and in workers | `driver.rs`, `loans.rs` |
//! | a batch as a job | `batch.rs` |
//! | grading a solution as a job | `solution.rs` |
//! | batches that depend on each other | `rounds.rs` |
//! | the messages between the page and a worker | `message.rs` |
//! | the runs that one worker owes, and what its replies mean for them | `lane.rs` |
//! | starting workers, and keeping them between jobs | `thread.rs` |
//! | inside a worker: the job, and its binding to the script | `engine.rs`, `serve.rs` |

pub mod batch;
pub mod driver;
mod engine;
mod lane;
pub mod loans;
pub mod message;
pub(crate) mod rounds;
pub(crate) mod serve;
pub(crate) mod solution;
mod thread;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::Callback;

use lane::{Lane, WorkerState};
use message::{JobRequest, Reply, RunRequest};
use thread::{Setup, Thread};

/// How long a worker may take to become ready. The page makes runs meanwhile, so a long wait costs nothing.
const START_TIMEOUT_MS: u32 = 30_000;

thread_local! {
    static LAST_JOB_ID: Cell<u32> = const { Cell::new(0) };
}

/// News from the worker with this number. A report is never emitted from within a call to the [`Pool`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Report {
    /// The worker can be given runs.
    Ready(usize),
    /// The worker has finished a run.
    Done {
        /// The worker.
        worker: usize,
        /// The number of the run.
        run: u64,
        /// Its outcome, as JSON.
        outcome: String,
    },
    /// The worker has died or never answered.
    Gone(usize),
}

/// The workers of one job. Dropping the pool stops its work, and leaves its workers to the next pool that
/// is started.
pub struct Pool(Rc<Shared>);

struct Shared {
    setup: Setup,
    /// Distinguishes this job's replies from those that a worker still sends for an earlier one.
    id: u32,
    /// The message that starts the job in a worker.
    request: String,
    report: Callback<Report>,
    /// By worker number; empty once the pool is dropped.
    slots: RefCell<Vec<Slot>>,
}

struct Slot {
    lane: Lane,
    /// `None` once the worker is gone.
    connection: Option<Connection>,
}

struct Connection {
    thread: Thread,
    _listeners: [EventListener; 2],
    start_timeout: Option<Timeout>,
}

impl Pool {
    /// Starts the job in every worker. `None` where the page may not have workers: in the single file, in a
    /// sandbox and in native tests.
    pub fn start(job: &JobRequest, report: Callback<Report>) -> Option<Self> {
        let setup = Setup::of_page()?;
        let id = LAST_JOB_ID.get().wrapping_add(1);
        LAST_JOB_ID.set(id);
        let request = job.message(id, setup.words.as_deref());
        let shared = Rc::new(Shared { setup, id, request, report, slots: RefCell::default() });
        let slot = |worker| {
            let lane = Lane::new(worker);
            let connection = shared.connect(&lane, Thread::spare_or_new(&shared.setup)?);
            Some(Slot { lane, connection: Some(connection) })
        };
        let slots: Vec<Slot> = (0..shared.setup.workers).map_while(slot).collect();
        let has_workers = !slots.is_empty();
        *shared.slots.borrow_mut() = slots;
        has_workers.then_some(Self(shared))
    }

    /// Gives a run to a worker that has reported `Ready` or `Done`. A worker makes its runs in order.
    pub fn give(&self, worker: usize, run: RunRequest) {
        // Without a connection, the caller is about to see this worker's `Gone`, and takes the run back.
        if let Some(Slot { lane, connection: Some(connection) }) = self.0.slots.borrow_mut().get_mut(worker) {
            connection.thread.post(&lane.give(run));
        }
    }
}

impl Drop for Pool {
    fn drop(&mut self) {
        for connection in self.0.slots.take().into_iter().filter_map(|slot| slot.connection) {
            connection.thread.post(message::STOP);
            connection.thread.keep_as_spare();
        }
    }
}

impl Shared {
    /// Sends the job and the lane's unfinished runs to a worker, and listens for its replies.
    fn connect(self: &Rc<Self>, lane: &Lane, thread: Thread) -> Connection {
        thread.post(&self.request);
        lane.requests().for_each(|request| thread.post(&request));
        let (pool, worker, id) = (Rc::downgrade(self), lane.worker(), self.id);
        let receive = move |reply: Reply| {
            if let Some(pool) = pool.upgrade() {
                pool.receive(worker, reply);
            }
        };
        let (on_message, on_error) = (receive.clone(), receive.clone());
        let listeners = [
            thread.on_message(move |text| {
                if let Some(reply) = message::reply(text, id) {
                    on_message(reply);
                }
            }),
            thread.on_error(move || on_error(Reply::Failed)),
        ];
        let start_timeout = Some(Timeout::new(START_TIMEOUT_MS, move || receive(Reply::Failed)));
        Connection { thread, _listeners: listeners, start_timeout }
    }

    fn receive(self: &Rc<Self>, worker: usize, reply: Reply) {
        // The borrow ends before the reports are emitted, because the callback may use the pool.
        let reports = self.slots.borrow_mut().get_mut(worker).map(|slot| self.apply(slot, reply));
        self.emit(reports.unwrap_or_default());
    }

    fn apply(self: &Rc<Self>, slot: &mut Slot, reply: Reply) -> Vec<Report> {
        let Some(connection) = &mut slot.connection else { return Vec::new() };
        connection.start_timeout = None;
        let (reports, fate) = slot.lane.receive(reply);
        slot.connection = match fate {
            WorkerState::Stays => return reports,
            WorkerState::Replaced => Thread::new(&self.setup).map(|thread| self.connect(&slot.lane, thread)),
            WorkerState::Gone => None,
        };
        if slot.connection.is_some() { reports } else { vec![Report::Gone(slot.lane.worker())] }
    }

    fn emit(&self, reports: Vec<Report>) {
        // The callback may drop the pool.
        let is_running = || !self.slots.borrow().is_empty();
        reports.into_iter().take_while(|_| is_running()).for_each(|report| self.report.emit(report));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_no_pool_outside_a_browser() {
        assert!(Pool::start(&JobRequest::batch(&[]), Callback::noop()).is_none());
    }
}
