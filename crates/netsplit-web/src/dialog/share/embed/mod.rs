//! Embedding for course authors: choose what readers may see and change, then copy the markup.

mod fields;
mod form;

use netsplit_words::say;
use yew::prelude::{Callback, Component, Context, Html, Properties, html};

use super::text::selectable;
use crate::browser::address;
use crate::files::scorm::Package;
use crate::state::model::sequence::StudentsCopy;
use crate::state::options::Lock;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::ButtonStyle;
use crate::widgets::copying::{Clip, CopyButton};
use crate::widgets::local_link;

use form::{Form, Place};

/// The markup of an iframe with the usual options, for a fragment that has no moment.
pub(in crate::dialog) fn frame_of(page: &str, title: &str, fragment: &str) -> String {
    Form::default().markup(&Place { page, title, moment: fragment, start: fragment })
}

/// The embed section. Its choices are discarded when the dialog closes.
pub(super) struct Embedding {
    form: Form,
}

/// The properties of the embed section.
#[derive(PartialEq, Properties)]
pub(super) struct EmbedProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The fragment that opens this moment.
    pub fragment: String,
    /// What is embedded in place of a question's text.
    pub copy: Option<StudentsCopy>,
}

/// An edit to the form.
type Choice = Box<dyn FnOnce(&mut Form)>;

impl Component for Embedding {
    type Message = Choice;
    type Properties = EmbedProps;

    fn create(ctx: &Context<Self>) -> Self {
        let params = ctx.props().app.read(|model| model.session().run().about().params);
        Self { form: Form::with_params(params.iter().map(|param| param.name)) }
    }

    fn update(&mut self, _ctx: &Context<Self>, choice: Choice) -> bool {
        choice(&mut self.form);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let EmbedProps { app, fragment, copy } = ctx.props();
        let (title, start) = match copy.clone() {
            Some(StudentsCopy { title, fragment, .. }) => (title, fragment),
            None => app.read(|model| (model.title().to_owned(), model.fragment(&Default::default()))),
        };
        let page = address::page();
        let place = Place { page: &page, title: &title, moment: fragment, start: &start };
        let (markup, shown) = (self.form.markup(&place), self.form.address(&place));
        let copy = {
            let markup = markup.clone();
            Callback::from(move |()| Some(Clip::Text(markup.clone())))
        };
        html! {
            <>
                <p>{ say!("Copy this into your course page. Below, you can choose what readers see and change.") }</p>
                if app.read(Package::is_offered) {
                    <p class="work-warning">
                        { say!("In most course pages, such as Moodle’s, a frame forgets students’ work and reports no \
                                score. To keep both, use the tab SCORM.") }
                    </p>
                }
                { selectable(say!("Markup for your page"), &markup, 5) }
                { local_link::warning() }
                <div class="row">
                    <a class="button framed" href={shown} target="_blank" rel="noopener">{ say!("Try it") }</a>
                    <CopyButton look={ButtonStyle::Primary} words={say!("Copy")} what={copy} done={say!("The markup was copied.")} />
                </div>
                { fields::draw(&self.form, &ctx.link().callback(|choice| choice)) }
            </>
        }
    }
}

/// A short label for what each lock prevents readers from changing.
fn lock_name(lock: Lock) -> &'static str {
    match lock {
        Lock::Seed => say!("the seed"),
        Lock::Params => say!("all parameters"),
        Lock::Flaws => say!("rules to break"),
        Lock::Faults => say!("walls and faults"),
        Lock::Requests => say!("client operations"),
        Lock::Script => say!("the fault schedule"),
        Lock::Scenario => say!("the scenario"),
        Lock::Speed => say!("the speed"),
    }
}
