//! Asks who is working on the lesson: a student whose work is saved, or a new one.

use netsplit_words::say;
use web_sys::HtmlInputElement;
use yew::prelude::{Html, Properties, SubmitEvent, component, html, use_node_ref};

use crate::state::model::Model;
use crate::state::model::teaching::change::LessonChange;
use crate::state::model::teaching::learning::Learning;
use crate::state::model::teaching::students::SavedStudent;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// What the panel shows in place of the lesson, until it knows its student.
pub(super) fn question(app: &AppHandle, learning: &Learning) -> Option<Html> {
    if !app.read(Model::asks_for_student) {
        return None;
    }
    let saved = learning.saved_students();
    let label = match (learning.lesson().personal, saved.is_empty()) {
        (true, true) => {
            say!("Each student gets their own run. Enter your id or email address, as your teacher has it.")
        }
        (true, false) => {
            say!("Or begin as someone else. Enter your id or email address, as your teacher has it.")
        }
        (false, true) => say!("Your name or id, as your teacher has it"),
        (false, false) => say!("Or begin as someone else. Enter your name or id."),
    };
    Some(html! {
        <article class="lesson lesson-student">
            <p class="soft lesson-where">{ &learning.lesson().title }</p>
            <h3>{ say!("Who is working?") }</h3>
            { for saved.iter().map(|student| go_on_as(app, student)) }
            <NewStudent app={app.clone()} {label} />
            if !app.read(|model| model.options().embed) {
                { button(ButtonStyle::Quiet, say!("Close the lesson"), app.sends(Msg::Lesson(LessonChange::Close))) }
            }
        </article>
    })
}

/// Unsigned work is most likely that of the student who has come back, so the lesson goes on below this line.
pub(super) fn doubt(app: &AppHandle, learning: &Learning) -> Option<Html> {
    learning.shows_unclaimed_work().then(|| {
        let onclick = app.sends(Msg::Lesson(LessonChange::SomeoneElse));
        html! {
            <p class="lesson-doubt">
                { say!("Not your answers?") }{ " " }
                <button type="button" class="do" {onclick}>{ say!("Begin as someone else") }</button>
            </p>
        }
    })
}

fn go_on_as(app: &AppHandle, SavedStudent { id, name }: &SavedStudent) -> Html {
    let words = if name.is_empty() {
        say!("Go on with the unsigned work").to_owned()
    } else if id.is_empty() || id.eq_ignore_ascii_case(name) {
        say!("Go on as {name}", name)
    } else {
        // Two students may have signed with one name.
        say!("Go on as {name}", name = format!("{name} ({id})"))
    };
    let onclick = app.sends(Msg::Lesson(LessonChange::Student(id.clone())));
    html! { <button type="button" class="button framed" {onclick}>{ words }</button> }
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    label: &'static str,
}

#[component]
fn NewStudent(props: &Props) -> Html {
    let field = use_node_ref();
    let (app, typed) = (props.app.clone(), field.clone());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(input) = typed.cast::<HtmlInputElement>() {
            app.send(Msg::Lesson(LessonChange::Student(input.value())));
        }
    };
    html! {
        <form {onsubmit}>
            <label for="student-id">{ props.label }</label>
            <input id="student-id" ref={field} class="field" maxlength="64" required=true pattern={r".*\S.*"}
                   autocapitalize="off" spellcheck="false" />
            <button type="submit" class="button primary">{ say!("Begin") }</button>
        </form>
    }
}
