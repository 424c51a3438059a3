//! A task that runs once after a delay, however often it was requested.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;

/// A task, and whether it is scheduled.
pub struct DelayedTask(Rc<Waiting>);

struct Waiting {
    task: Box<dyn Fn()>,
    waits: Cell<bool>,
}

impl DelayedTask {
    /// Creates the task without scheduling it.
    pub fn new(task: impl Fn() + 'static) -> Self {
        Self(Rc::new(Waiting { task: Box::new(task), waits: Cell::new(false) }))
    }

    /// Runs the task after this many milliseconds, unless it is already scheduled.
    pub fn after(&self, millis: u32) {
        if self.0.waits.replace(true) {
            return;
        }
        let waiting = Rc::downgrade(&self.0);
        Timeout::new(millis, move || {
            // The owner may have been dropped.
            if let Some(waiting) = waiting.upgrade() {
                waiting.waits.set(false);
                (waiting.task)();
            }
        })
        .forget();
    }
}
