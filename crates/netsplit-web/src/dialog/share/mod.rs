//! The share dialog: all forms of export, in tabbed sections. Each section has its own file.

pub(super) mod embed;
mod exercise;
mod file;
mod link;
mod picture;
mod qr;
pub(crate) mod scorm;
mod text;
pub(crate) mod trace;
pub(crate) mod weaknesses;

use netsplit_view::picture::strip::{self, StripOptions};
use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::{Callback, Component, Context, Html, KeyboardEvent, Properties, html};

use crate::browser;
use crate::browser::loading::need;
use crate::files::scorm::Package;
use crate::files::{raster, render};
use crate::parts::{ANALYSIS, GRADING};
use crate::state::model::Model;
use crate::state::model::sequence::{OpenSequence, StudentsCopy};
use crate::state::stage_contract::AppHandle;
use crate::widgets::notices::awaited;

use embed::Embedding;
use exercise::ExerciseSection;
use picture::PictureSection;

/// The content of the dialog. The run is paused while it is open, so that the shared state does not change.
pub(super) struct Sharing {
    shown: Section,
    /// The fragment that opens this moment.
    fragment: String,
    /// What is shared of a question, unless its answers are wanted too.
    students_copy: Option<Result<StudentsCopy, String>>,
    with_answers: bool,
}

/// A message to the dialog.
pub(super) enum SharingMsg {
    /// Shows another section.
    Show(Section),
    /// Sets whether a question is shared with its answers.
    WithAnswers(bool),
}

/// The properties of the dialog.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct DialogProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when a part of the page has loaded, which a section may have been waiting for.
    pub revision: u64,
}

/// The properties of a section.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SharingProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The fragment that opens this moment.
    pub fragment: String,
}

/// A section of the dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    /// The link, and where it fits.
    Link,
    /// The link as a QR code.
    Qr,
    /// Markup for a course page.
    Embed,
    /// A package for a learning platform.
    Scorm,
    /// This moment as an image, and the events leading up to it as a video.
    Picture,
    /// A trace for other tools.
    Trace,
    /// The run as a file.
    File,
    /// The script as an exercise.
    Exercise,
}

/// The sections in tab order.
const SECTIONS: &[Section] = &[
    Section::Link,
    Section::Qr,
    Section::Embed,
    Section::Scorm,
    Section::Picture,
    Section::Trace,
    Section::File,
    Section::Exercise,
];

/// The sections that apply to the run.
fn sections(model: &Model) -> Vec<Section> {
    let applies = |section: &Section| match section {
        Section::Scorm => Package::is_offered(model),
        Section::Exercise => exercise::is_offered(model),
        Section::Trace => !model.shows_question(),
        _ => true,
    };
    SECTIONS.iter().copied().filter(applies).collect()
}

impl Section {
    fn title(self) -> &'static str {
        match self {
            Self::Link => say!("Link"),
            Self::Qr => say!("QR code"),
            Self::Embed => say!("Embed"),
            Self::Scorm => "SCORM",
            Self::Picture => say!("Picture"),
            Self::Trace => say!("Trace"),
            Self::File => say!("File"),
            Self::Exercise => say!("Exercise"),
        }
    }

    /// The DOM id of the section's tab.
    const fn tab_id(self) -> &'static str {
        match self {
            Self::Link => "share-tab-link",
            Self::Qr => "share-tab-qr",
            Self::Embed => "share-tab-embed",
            Self::Scorm => "share-tab-scorm",
            Self::Picture => "share-tab-picture",
            Self::Trace => "share-tab-trace",
            Self::File => "share-tab-file",
            Self::Exercise => "share-tab-exercise",
        }
    }

    /// Whether it hands out the text of a sequence.
    fn has_text(self) -> bool {
        matches!(self, Self::Link | Self::Qr | Self::Embed | Self::File)
    }

    fn draw(self, app: &AppHandle, fragment: &str, copy: Option<&StudentsCopy>) -> Option<Html> {
        let fragment = copy.map_or(fragment, |copy| &copy.fragment);
        Some(match self {
            Self::Link => link::draw(app, fragment, copy.is_some()),
            Self::Qr => qr::draw(fragment),
            Self::Embed => {
                html! { <Embedding app={app.clone()} fragment={fragment.to_owned()} copy={copy.cloned()} /> }
            }
            Self::Scorm => (need(&GRADING)?.scorm_tab)(app),
            Self::Picture => (need(&ANALYSIS)?.picture_tab)(app, fragment),
            Self::Trace => (need(&ANALYSIS)?.trace_tab)(app),
            Self::File => file::draw(app, copy),
            Self::Exercise => {
                html! { <ExerciseSection app={app.clone()} revision={app.read(Model::revision)} /> }
            }
        })
    }
}

/// The strip of the sequence that is shown, as wide as the stage.
pub(crate) fn strip(model: &Model) -> Html {
    const SCROLL_BAR: f64 = 16.0;
    let options = StripOptions {
        theme: render::shown_theme(),
        width: model.layout().stage.width - SCROLL_BAR,
        page: None,
    };
    let source = model.sequence().map(|sequence| raster::address(&strip::svg(sequence.draft(), options)));
    html! { <div class="picture-scroller" tabindex="0"><img src={source} alt={say!("Strip of panels")} /></div> }
}

pub(crate) fn picture_tab(app: &AppHandle, fragment: &str) -> Html {
    html! { <PictureSection app={app.clone()} fragment={fragment.to_owned()} /> }
}

impl Component for Sharing {
    type Message = SharingMsg;
    type Properties = DialogProps;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.props().app.read(|model| Self {
            shown: Section::Link,
            fragment: model.shared(),
            students_copy: model.students_copy(),
            with_answers: false,
        })
    }

    fn update(&mut self, ctx: &Context<Self>, msg: SharingMsg) -> bool {
        if self.shown == Section::Exercise {
            // That section adds markers to the script.
            self.fragment = ctx.props().app.read(Model::shared);
        }
        match msg {
            SharingMsg::Show(section) => self.shown = section,
            SharingMsg::WithAnswers(is_on) => self.with_answers = is_on,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let app = &ctx.props().app;
        let copy = self.students_copy.as_ref().filter(|_| self.shown.has_text());
        let has_choice =
            copy.is_some() && app.read(|model| model.sequence().is_some_and(OpenSequence::offers_answers));
        let content = match copy.filter(|_| !self.with_answers).map(Result::as_ref).transpose() {
            Ok(copy) => self.shown.draw(app, &self.fragment, copy).unwrap_or_else(|| awaited(app)),
            Err(refusal) => html! { <p role="status"><b>{ refusal }</b></p> },
        };
        let with_answers = self.with_answers;
        let onchange = ctx.link().callback(move |_| SharingMsg::WithAnswers(!with_answers));
        html! {
            <div class="sharing-sections">
                { tabs(&app.read(sections), self.shown, &ctx.link().callback(SharingMsg::Show)) }
                <div class="share" id="share-section" role="tabpanel" aria-labelledby={self.shown.tab_id()}>
                    if has_choice {
                        <label class="check">
                            <input type="checkbox" checked={with_answers} {onchange} />
                            { say!("With the answers") }
                        </label>
                    }
                    { content }
                </div>
            </div>
        }
    }
}

fn tabs(sections: &[Section], shown: Section, show: &Callback<Section>) -> Html {
    let onkeydown = {
        let (show, sections) = (show.clone(), sections.to_vec());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(section) = neighbour(&sections, &event.key(), shown) {
                event.prevent_default();
                show.emit(section);
                focus(section);
            }
        })
    };
    html! {
        <div class="tabs" role="tablist" aria-label={say!("Ways to share")} {onkeydown}>
            { for sections.iter().map(|section| tab(*section, *section == shown, show)) }
        </div>
    }
}

fn tab(section: Section, chosen: bool, show: &Callback<Section>) -> Html {
    html! {
        <button
            type="button"
            id={section.tab_id()}
            class="tab"
            role="tab"
            aria-selected={if chosen { "true" } else { "false" }}
            aria-controls="share-section"
            tabindex={if chosen { "0" } else { "-1" }}
            onclick={show.reform(move |_| section)}
        >
            { section.title() }
        </button>
    }
}

/// The section that a key press moves to.
fn neighbour(sections: &[Section], key: &str, shown: Section) -> Option<Section> {
    let at = sections.iter().position(|section| *section == shown).unwrap_or(0);
    let to = match key {
        "ArrowRight" => (at + 1) % sections.len(),
        "ArrowLeft" => (at + sections.len() - 1) % sections.len(),
        "Home" => 0,
        "End" => sections.len() - 1,
        _ => return None,
    };
    sections.get(to).copied()
}

fn focus(section: Section) {
    let tab = browser::document().and_then(|document| document.get_element_by_id(section.tab_id()));
    if let Some(tab) = tab.and_then(|tab| tab.dyn_into::<HtmlElement>().ok()) {
        // Focus stays where it is if the tab cannot take it.
        let _taken = tab.focus();
    }
}
