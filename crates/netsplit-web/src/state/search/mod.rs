//! The searches for a failing run that are in progress.

pub mod automatic;
pub mod job;
pub mod runs;

use std::cell::RefCell;
use std::rc::Rc;

use self::job::Job;
use super::msg::Msg;
use super::stage_contract::AppHandle;

/// The latest searches. They outlive their panels, so a search continues when its panel is shown again.
#[derive(Default)]
pub(crate) struct Searches {
    /// The one that was started in *Find a run*.
    pub(crate) manual: RefCell<Option<SharedJob>>,
    /// The one of the Code panel.
    pub(crate) automatic: RefCell<Option<SharedJob>>,
}

/// A job that a component shows and a driver advances. Two are equal if they are the same job.
#[derive(Clone)]
pub(crate) struct SharedJob(pub(crate) Rc<RefCell<Job>>);

impl PartialEq for SharedJob {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl SharedJob {
    pub(crate) fn new(job: Job) -> Self {
        Self(Rc::new(RefCell::new(job)))
    }

    /// Opens the found run, if it is ready and the user has asked for it.
    pub(crate) fn deliver(&self, app: &AppHandle) {
        let found = self.0.borrow_mut().take_requested();
        if let Some(found) = found {
            app.send(Msg::ShowFound(found));
        }
    }
}
