//! "Find a run": searches for a run that meets a goal, without ever blocking the page.
//!
//! | concept | module |
//! |---|---|
//! | one search, from its first run to the story of its finding | [`job`] |
//! | its numbered runs | [`runs`] |
//! | the panel *Find a run*, and its choices | `panel`, `form` |
//! | the search that the Code panel starts by itself | [`automatic`], `code_verdict` |
//! | the story of a found run | `story` |

pub mod automatic;
pub(crate) mod code_verdict;
mod form;
pub mod job;
pub(crate) mod panel;
pub mod runs;
pub(crate) mod story;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, hook, html, use_effect_with, use_force_update};

use self::job::Job;
use crate::model::Model;
use crate::msg::{Msg, Panel};
use crate::stage_contract::AppHandle;
use crate::workers::driver::drive;

/// The latest searches. They outlive their panels, so a search continues when its panel is shown again.
#[derive(Default)]
pub(crate) struct Searches {
    /// The one that was started in *Find a run*.
    manual: RefCell<Option<SharedJob>>,
    /// The one of the Code panel.
    automatic: RefCell<Option<SharedJob>>,
}

/// A job that a component shows and a driver advances. Two are equal if they are the same job.
#[derive(Clone)]
struct SharedJob(Rc<RefCell<Job>>);

impl PartialEq for SharedJob {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl SharedJob {
    fn new(job: Job) -> Self {
        Self(Rc::new(RefCell::new(job)))
    }

    /// Opens the found run, if it is ready and the user has asked for it.
    fn deliver(&self, app: &AppHandle) {
        let found = self.0.borrow_mut().take_requested();
        if let Some(found) = found {
            app.send(Msg::ShowFound(found));
        }
    }
}

/// Advances the job and redraws the component. The work pauses when the component is removed or passes another job.
#[hook]
fn use_driver(app: &AppHandle, job: Option<SharedJob>) {
    let (app, redraw) = (app.clone(), use_force_update());
    let job = job.filter(|job| job.0.borrow().is_busy());
    use_effect_with(job, move |job| {
        let slices = job.clone().map(|job| {
            let shown = job.clone();
            drive(job.0, move || {
                shown.deliver(&app);
                redraw.force_update();
            })
        });
        move || drop(slices)
    });
}

/// The button that opens the panel; empty where the page allows no search.
pub(crate) fn opener(app: &AppHandle, class: &'static str) -> Html {
    if !app.read(Model::offers_find) {
        return Html::default();
    }
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if app.read(|model| model.ui().shown_beside()) != Some(Panel::Find) {
            app.send(Msg::Panel(Panel::Find));
        }
    });
    let title = say!("Try thousands of runs with faults, to find one that fails");
    html! { <button type="button" {class} {title} {onclick}>{ Panel::Find.title() }</button> }
}
