//! "Find a run": searches for a run that meets a goal, without ever blocking the page.
//!
//! | concept | module |
//! |---|---|
//! | the panel *Find a run*, and its choices | `panel`, `form`, `bounds` |
//! | the search that the Code panel starts by itself | `code_verdict` |

mod bounds;
pub(crate) mod code_verdict;
mod form;
pub(crate) mod panel;

use yew::prelude::{hook, use_effect_with, use_force_update};

use crate::state::search::SharedJob;
use crate::state::stage_contract::AppHandle;
use crate::workers::driver::drive;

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
