//! The staleness dialog: how soon a read sees a write, for any delays and any N, R and W.

mod controls;
mod form;
mod points;
mod results;
mod study;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_words::say;
use yew::prelude::{Callback, Component, Context, Html, html};

use crate::browser::frame;
use crate::browser::slices::{self, SliceLoop};
use form::{Edit, Form, Wrong};
use study::Study;

/// The content of the dialog. Its results are discarded when it closes.
pub struct StalenessDialog {
    form: Form,
    /// The invalid fields. While there are any, the last valid setting is shown.
    wrong: Vec<Wrong>,
    study: Rc<RefCell<Option<Study>>>,
    slices: SliceLoop,
}

/// A message to the dialog.
pub enum StalenessMsg {
    /// The form was edited.
    Edit(Edit),
    /// Starts trials of the actual protocol.
    Try,
    /// Stops the trials.
    Stop,
    /// A slice has finished.
    Sliced,
}

impl Component for StalenessDialog {
    type Message = StalenessMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let study: Rc<RefCell<Option<Study>>> = Rc::default();
        let (studied, link) = (study.clone(), ctx.link().clone());
        let slices = SliceLoop::new(move || {
            let piece = || studied.borrow_mut().as_mut().map_or(frame::Again::No, Study::piece);
            let again = slices::slice(piece, &frame::clock);
            link.send_message(StalenessMsg::Sliced);
            again
        });
        let mut dialog = Self { form: Form::default(), wrong: Vec::new(), study, slices };
        dialog.begin();
        dialog
    }

    fn update(&mut self, _ctx: &Context<Self>, heard: StalenessMsg) -> bool {
        match heard {
            StalenessMsg::Edit(edit) => {
                self.form.edit(edit);
                self.begin();
            }
            StalenessMsg::Try => {
                self.study.borrow_mut().iter_mut().for_each(Study::try_protocol);
                self.slices.start();
            }
            StalenessMsg::Stop => self.study.borrow_mut().iter_mut().for_each(Study::stop),
            StalenessMsg::Sliced => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let edit: Callback<Edit> = ctx.link().callback(StalenessMsg::Edit);
        let trying = ctx.link().callback(|on| if on { StalenessMsg::Try } else { StalenessMsg::Stop });
        html! {
            <div class="staleness-study">
                <div class="staleness-form">
                    <p>{ say!("A write goes to N replicas and is complete once W of them have acknowledged it. A \
                               read that starts t later queries all N and takes the first R answers. How likely \
                               is the read to see the write?") }</p>
                    { controls::draw(&self.form, &self.wrong, &edit) }
                </div>
                <div class="staleness-results">
                    if let Some(study) = &*self.study.borrow() {
                        { results::draw(study, &trying) }
                    }
                </div>
            </div>
        }
    }
}

impl StalenessDialog {
    /// Starts the computation for the form, if it is valid.
    fn begin(&mut self) {
        match self.form.asked() {
            Ok(asked) => {
                self.wrong = Vec::new();
                // Any setting that the form accepts can be sampled.
                *self.study.borrow_mut() = Study::new(asked).ok();
                self.slices.start();
            }
            Err(wrong) => self.wrong = wrong,
        }
    }
}
