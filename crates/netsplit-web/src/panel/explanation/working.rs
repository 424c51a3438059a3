//! Works an explanation out in slices, on a copy of the run.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenarios::pausing;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::id::Step;
use netsplit_view::explanation::{Explanation, Progress, Unexplained};
use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{Html, hook, html, use_effect_with, use_state_eq};

use crate::browser::frame::{Again, clock};
use crate::browser::slices::{SliceLoop, slice};
use crate::state::model::Model;
use crate::state::stage_contract::AppHandle;

/// How far the work has come.
#[derive(Clone, PartialEq)]
pub(super) enum Work {
    /// This many tenths are done.
    Underway(u8),
    Done(Result<Rc<Explanation>, Unexplained>),
}

impl Work {
    pub(super) fn explanation(&self) -> Option<Rc<Explanation>> {
        if let Self::Done(Ok(explanation)) = self { Some(Rc::clone(explanation)) } else { None }
    }

    /// What stands in the place of the explanation.
    pub(super) fn status(&self) -> Html {
        match self {
            Self::Underway(tenths) => {
                html! { <progress max="10" value={tenths.to_string()} aria-label={say!("Looking for the cause")} /> }
            }
            Self::Done(Err(reason)) => {
                html! { <p role="status">{ say!("{error}.", error = format::capital(&reason.to_string())) }</p> }
            }
            Self::Done(Ok(_)) => Html::default(),
        }
    }
}

/// Explains a subject of the active run, up to a step.
#[hook]
pub(super) fn use_explanation(app: &AppHandle, asked: Option<(Subject, Step)>) -> Work {
    let work = use_state_eq(|| Work::Underway(0));
    let (app, state) = (app.clone(), work.setter());
    use_effect_with((asked, app.read(Model::runs)), move |(asked, _)| {
        state.set(Work::Underway(0));
        let slices =
            asked.clone().map(|(subject, end)| {
                let (run, scenario) =
                    app.read(|model| (model.session().run().fork(), model.session().scenario().clone()));
                let progress = Progress::default();
                let future = RefCell::new(Box::pin(Explanation::with_pauses(
                    run,
                    scenario,
                    subject,
                    end,
                    progress.clone(),
                )));
                SliceLoop::new(move || {
                    let mut result = None;
                    let piece = || {
                        result = pausing::advance(future.borrow_mut().as_mut());
                        if result.is_some() { Again::No } else { Again::Yes }
                    };
                    let again = slice(piece, &clock);
                    state.set(result.map_or(Work::Underway((progress.get() * 10.0) as u8), |it| {
                        Work::Done(it.map(Rc::new))
                    }));
                    again
                })
            });
        slices.iter().for_each(SliceLoop::start);
        move || drop(slices)
    });
    (*work).clone()
}
