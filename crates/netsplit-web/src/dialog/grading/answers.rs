//! The written answers of a class, by question.

use netsplit_grading::answers::Question;
use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use super::Command;
use crate::widgets::button::{ButtonStyle, button};

pub(super) fn draw(questions: &[Question<'_>], students: usize, send: &Callback<Command>) -> Html {
    html! {
        <>
            <div class="grading-answers" tabindex="0" role="group" aria-label={say!("Written answers")}>
                { for questions.iter().map(|it| question(it, students)) }
            </div>
            <div class="grading-tools grading-foot">
                <p>{ say!("Written answers earn no points.") }</p>
                { button(ButtonStyle::Primary, say!("Save the answers"), send.reform(|_| Command::SaveAnswers)) }
            </div>
        </>
    }
}

fn question(Question { step, ask, answers }: &Question<'_>, students: usize) -> Html {
    html! {
        <section>
            <h3>{ if ask.is_empty() { step } else { ask } }</h3>
            <p class="soft">{ say!("{step} · answers: {count} of {students}", step, count = answers.len(), students) }</p>
            <dl translate="no">
                { for answers.iter().map(|(student, text)| html! { <><dt>{ student.shown_name() }</dt><dd dir="auto">{ *text }</dd></> }) }
            </dl>
        </section>
    }
}
