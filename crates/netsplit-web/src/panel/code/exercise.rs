//! What the Code panel adds for an exercise: the task above the editor, and the checks below it.

use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The task, or why the link's exercise cannot be read.
pub(super) fn task(model: &Model) -> Html {
    match model.sides().linked_exercise() {
        Some(Ok(exercise)) => html! { <p class="exercise-task" translate="no">{ exercise.task() }</p> },
        Some(Err(error)) => {
            let error = error.to_string();
            html! { <p class="code-warning">{ say!("The run was opened without its exercise: {error}.", error) }</p> }
        }
        None => Html::default(),
    }
}

/// The checks. Their line numbers continue those of the student's text, as errors report them.
pub(super) fn checks(app: &AppHandle, model: &Model, text: &str) -> Html {
    let Some(exercise) = model.sides().exercise() else { return Html::default() };
    let first_line = text.split('\n').count() + 1;
    html! {
        <details class="exercise-checks" open=true>
            <summary>{ say!("The checks, which you cannot change") }</summary>
            <ol translate="no" start={first_line.to_string()}>
                { for exercise.checks().lines().map(|line| html! { <li>{ line }</li> }) }
            </ol>
            if text != exercise.skeleton() {
                { button(ButtonStyle::Framed, say!("Back to the skeleton"), app.sends(Msg::Code(exercise.skeleton().to_owned()))) }
            }
        </details>
    }
}
