//! Signing and saving the answer sheet of a lesson, and starting the lesson again.

use netsplit_scenarios::lesson::student::Student;
use netsplit_words::say;
use web_sys::HtmlInputElement;
use yew::prelude::{Callback, Html, InputEvent, SubmitEvent, TargetCast, html};

use crate::browser::address;
use crate::files::save;
use crate::panel::lesson::sheet::sheet;
use crate::state::model::Model;
use crate::state::model::teaching::change::LessonChange;
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::Msg;
use crate::state::stage_contract::{AppHandle, Side};
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::copying::{Clip, CopyButton};

pub(super) fn answer_sheet(app: &AppHandle, learning: &Learning) -> Html {
    let [typed, copied, saved] = [(); 3].map(|()| app.clone());
    let oninput = move |event: InputEvent| {
        typed
            .send(Msg::Lesson(LessonChange::Sign(event.target_unchecked_into::<HtmlInputElement>().value())));
    };
    let what = Callback::from(move |()| copied.read(text).map(Clip::Text));
    let (name, (points, most)) = (learning.signature(), learning.points());
    let file = format!(
        "netsplit-{}-{}.md",
        learning.lesson().name,
        name.replace(|it: char| !it.is_alphanumeric(), "-")
    );
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        saved.send(Msg::CloseDialog);
        saved.read(text).iter().for_each(|text| save::text(&saved, &file, text, "text/markdown"));
    };
    html! {
        <form class="paste" {onsubmit}>
            <p>
                { say!("The sheet has your predictions, your answers, and a link for each goal that you met.") }{ " " }
                { say!("Points: {points} of {most}.", points, most) }
            </p>
            <label>
                { say!("Your name or id, as your teacher has it") }
                <input
                    class="field"
                    autofocus=true
                    maxlength="100"
                    required={name.is_empty()}
                    pattern={r".*\S.*"}
                    placeholder={learning.student().map(Student::id).map(str::to_owned)}
                    value={learning.work.get().signature.clone()}
                    {oninput}
                />
            </label>
            <div class="row">
                if !name.is_empty() {
                    <CopyButton words={say!("Copy the answer sheet")} {what} done={say!("The answer sheet was copied.")} />
                }
                <button type="submit" class="button primary">{ say!("Save the answer sheet") }</button>
            </div>
        </form>
    }
}

fn text(model: &Model) -> Option<String> {
    let digest = model.sides().side(Side::First).run().digest();
    Some(sheet(model.lesson()?, &address::page(), &model.shared(), digest))
}

pub(super) fn start_again(app: &AppHandle) -> Html {
    html! {
        <>
            <p>{ say!("This deletes your answers and the goals that you met. You can predict again, but your answer \
                       sheet keeps each first attempt.") }</p>
            if !app.read(|model| model.options().scorm) {
                <p>
                    { say!("Not your answers?") }{ " " }
                    { button(ButtonStyle::Framed, say!("Begin as someone else"), app.sends(Msg::Lesson(LessonChange::SomeoneElse))) }
                </p>
            }
            <div class="row">
                { button(ButtonStyle::Framed, say!("Keep my work"), app.sends(Msg::CloseDialog)) }
                { button(ButtonStyle::Primary, say!("Delete and start again"), app.sends(Msg::Lesson(LessonChange::StartAgain))) }
            </div>
        </>
    }
}
