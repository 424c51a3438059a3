//! Offers to open a personal lesson with the student's id, which decides its seed.

use netsplit_words::say;
use web_sys::HtmlInputElement;
use yew::prelude::{Html, Properties, SubmitEvent, component, html, use_node_ref};

use crate::state::model::teaching::change::LessonChange;
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    has_work: bool,
}

/// Only in the first step, and not in a package, which has the id from its platform.
pub(super) fn draw(app: &AppHandle, learning: &Learning) -> Option<Html> {
    let lacks_id = learning.lesson().personal && learning.student().is_none() && learning.step() == 0;
    let may_ask = app.read(|model| !model.options().scorm && model.lesson_draft().is_none());
    (lacks_id && may_ask)
        .then(|| html! { <StudentId app={app.clone()} has_work={!learning.work.get().is_empty()} /> })
}

#[component]
fn StudentId(props: &Props) -> Html {
    let field = use_node_ref();
    let (app, typed) = (props.app.clone(), field.clone());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(input) = typed.cast::<HtmlInputElement>() {
            app.send(Msg::Lesson(LessonChange::Student(input.value())));
        }
    };
    html! {
        <form class="lesson-student" {onsubmit}>
            <label for="student-id">
                { say!("Each student gets their own run. Enter your id or email address, as your teacher has it.") }
                if props.has_work { { " " }<b>{ say!("You then start again, without your goals and answers so far.") }</b> }
            </label>
            <input id="student-id" ref={field} class="field" maxlength="64" required=true pattern={r".*\S.*"}
                   autocapitalize="off" spellcheck="false" />
            <button type="submit" class="button framed">{ say!("Use this id") }</button>
        </form>
    }
}
