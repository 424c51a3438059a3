//! The lesson editor: the text beside the lesson, its problems, and the ways to hand it out.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use netsplit_scenarios::lesson::markdown::MarkdownError;
use netsplit_scenarios::lesson::own::OwnLesson;
use netsplit_scenarios::lesson::verify;
use netsplit_view::figure::in_lesson;
use netsplit_words::say;
use yew::prelude::{
    Callback, Html, Properties, component, hook, html, use_effect_with, use_mut_ref, use_state_eq,
};

use super::stored;
use crate::browser::background::use_background;
use crate::browser::{self, address};
use crate::files::save;
use crate::panel::code::hears;
use crate::state::model::Model;
use crate::state::model::teaching::change::{LessonChange, LessonEdit};
use crate::state::model::teaching::editing::LessonDraft;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button, icon_button};
use crate::widgets::copying::{Clip, CopyButton};
use crate::widgets::icon::Icon;
use crate::widgets::local_link;

/// The preview waits for this long a pause in typing.
const PAUSE_MS: u32 = 300;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    draft: LessonDraft,
    /// The lesson that is shown, and its step.
    preview: Option<Rc<OwnLesson>>,
    step: usize,
}

pub(crate) fn draw(app: &AppHandle, model: &Model) -> Html {
    let Some(draft) = model.lesson_draft().cloned() else { return Html::default() };
    let (preview, step) = model.lesson().map(|it| (it.own.clone(), it.step())).unwrap_or_default();
    html! { <Editor key={draft.opening.to_string()} app={app.clone()} draft={draft.clone()} {preview} {step} /> }
}

fn edit(edit: LessonEdit) -> Msg {
    Msg::Lesson(LessonChange::Edit(edit))
}

#[component]
fn Editor(props: &Props) -> Html {
    let Props { app, draft, preview, step } = props;
    use_preview(app, draft);
    let is_stored = use_storage(&draft.text, preview.clone());
    let checked = use_background(draft.read.clone().ok(), |own| own.clone().into_iter().flat_map(checks));
    let problems = draft.read.clone().map_or_else(|error| vec![error], |_| checked.items);
    let label = say!("The lesson’s text");
    html! {
        <aside class="lesson-editor panel" aria-label={label}>
            <div class="panel-head">
                { button(ButtonStyle::Framed, say!("Add the run on the stage as a step"), app.sends(edit(LessonEdit::AddRun))) }
                { icon_button(Icon::Close, say!("Close the editor"), app.sends(edit(LessonEdit::Close))) }
            </div>
            <div class="lesson-source">
                <text-editor
                    translate="no"
                    text={draft.text.clone()}
                    lit={preview.as_ref().map(|own| own.heading(*step).to_string())}
                    wrong={problems.first().map(|it| it.line.to_string())}
                    mistake={problems.first().map(|it| it.problem.clone())}
                    {label}
                    oninput={hears(app, "value", |value| value.as_string().map(LessonEdit::Type).map(edit))}
                    onselect={hears(app, "line", |line| line.as_f64().map(|line| edit(LessonEdit::Follow(line as usize))))}
                >
                    // Fallback until the editor has loaded, and where it is unavailable.
                    <textarea class="field mono" aria-label={label} value={draft.text.clone()} />
                </text-editor>
                <details>
                    <summary>{ say!("How to write a prediction, a goal and a question") }</summary>
                    <pre translate="no">{ include_str!("format.txt") }</pre>
                </details>
            </div>
            <div class="lesson-problems" role="status" tabindex="0">
                { verdict(draft, &problems, checked.is_complete) }
                { for draft.read.iter().flat_map(|own| verify::warnings(own)).map(|MarkdownError { line, problem }| {
                    html! { <p>{ say!("Line {line}: {problem}.", line, problem) }</p> }
                }) }
                if !is_stored { <p class="bad">{ say!("This browser does not keep drafts. Save the file before you leave.") }</p> }
            </div>
            { ways_to_hand_out(app, draft) }
        </aside>
    }
}

fn checks(own: Rc<OwnLesson>) -> impl Iterator<Item = Option<MarkdownError>> {
    let figures = Vec::from_iter(own.lesson.figures().into_iter().cloned());
    figures.into_iter().map(|figure| in_lesson::problem(&figure)).chain(verify::checks(own))
}

#[hook]
fn use_preview(app: &AppHandle, draft: &LessonDraft) {
    let (app, is_shown) = (app.clone(), draft.read.as_ref().is_ok_and(|own| own.text() == draft.text));
    use_effect_with(draft.text.clone(), move |_| {
        let pause = (!is_shown).then(|| Timeout::new(PAUSE_MS, move || app.send(edit(LessonEdit::Preview))));
        move || drop(pause)
    });
}

/// Stores every change. Returns whether the browser accepts that.
#[hook]
fn use_storage(text: &str, preview: Option<Rc<OwnLesson>>) -> bool {
    let (before, is_stored) = (use_mut_ref(String::new), use_state_eq(|| true));
    use_effect_with((), |()| {
        browser::bring_editor();
        stored::set_editing(true);
        || stored::set_editing(false)
    });
    let setter = is_stored.setter();
    use_effect_with((text.to_owned(), preview), move |(text, preview)| {
        setter.set(stored::keep(&before.replace(text.clone()), text, preview.as_deref()));
    });
    *is_stored
}

fn verdict(draft: &LessonDraft, problems: &[MarkdownError], is_complete: bool) -> Html {
    let line = |MarkdownError { line, problem }: &MarkdownError| {
        html! { <p class="bad">{ say!("Line {line}: {problem}.", line, problem) }</p> }
    };
    // Only a copy of one of our goals passes without a solution, and the page does not have ours.
    let has_copied_goals =
        draft.read.iter().flat_map(|own| own.lesson.goals()).any(|(_, goal)| goal.solution.is_none());
    match problems {
        [] if is_complete && has_copied_goals => html! {
            <p>{ say!("No problems found. Not checked: whether copied goals can still be met. Solve them once, or run netsplit check-lesson.") }</p>
        },
        [] if is_complete => html! { <p>{ "✓ " }{ say!("No problems in steps, predictions or goals.") }</p> },
        [] => html! { <p class="soft">{ say!("Running the predictions and goals…") }</p> },
        _ => problems.iter().map(line).collect(),
    }
}

fn ways_to_hand_out(app: &AppHandle, draft: &LessonDraft) -> Html {
    let name = draft.read.as_ref().map_or("lesson", |own| &own.lesson.name);
    let download = |words, ending, text: &str| {
        let (app, file, text) = (app.clone(), [name, ending].concat(), text.to_owned());
        button(
            ButtonStyle::Framed,
            words,
            Callback::from(move |_| save::text(&app, &file, &text, "text/markdown")),
        )
    };
    let copies = |own: Rc<OwnLesson>| {
        Callback::from(move |()| Some(Clip::Text([address::page(), own.fragment().to_string()].concat())))
    };
    html! {
        <div class="lesson-hand-out">
            { download(say!("Download as a file"), ".md", &draft.text) }
            if let Ok(own) = &draft.read {
                { download(say!("Download for students"), "-for-students.md", own.for_students()) }
                <CopyButton words={say!("Copy the link for students")} what={copies(Rc::clone(own))} done={say!("The link was copied.")} />
                { local_link::warning() }
            }
        </div>
    }
}
