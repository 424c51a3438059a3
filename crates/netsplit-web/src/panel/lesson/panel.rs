//! The lesson panel beside the stage: the current position, the text of the step, and navigation.

use netsplit_scenarios::lesson::all;
use netsplit_scenarios::lesson::content::{Block, LessonPlace};
use netsplit_words::{say, told};
use web_sys::HtmlElement;
use yew::prelude::{
    Html, NodeRef, Properties, classes, component, html, use_effect_with, use_mut_ref, use_node_ref,
};

use super::{prose, stored, student_id};
use crate::browser::{self, address};
use crate::state::model::Model;
use crate::state::model::teaching::change::{LessonChange, LessonEdit, Spot};
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::{Dialog, Msg};
use crate::state::panel::Panel;
use crate::state::stage_contract::AppHandle;

/// The properties of the lesson panel.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the run or the lesson changes what it shows.
    pub revision: u64,
}

/// The lesson that is open.
#[component]
pub(crate) fn LessonPanel(props: &LessonProps) -> Html {
    let heading = use_node_ref();
    let before = use_mut_ref(|| None);
    let revealed = use_mut_ref(|| None);
    let reveals = props.app.read(|model| model.lesson().and_then(Learning::reveals));
    use_effect_with(reveals, move |reveals| {
        // The answer appears below the question, often out of view.
        let told = revealed.replace(*reveals).filter(|_| reveals.is_none());
        if let Some(spot) = told {
            browser::bring_into_view(&id(spot, "because"));
        }
    });
    let place = props.app.read(|model| model.lesson().map(|learning| (learning.place(), learning.beats().1)));
    let (app, is_editing) = (props.app.clone(), props.app.read(|model| model.lesson_draft().is_some()));
    use_effect_with((), move |()| {
        // The page was reloaded with the editor open.
        if let Some(edit @ LessonEdit::Open(_)) = app.read(way_to_edit).filter(|_| stored::was_editing()) {
            app.send(Msg::Lesson(LessonChange::Edit(edit)));
        }
    });
    let target = heading.clone();
    use_effect_with(place, move |place| {
        // Move the focus to the heading when the beat changes, but not when a lesson is first opened or edited.
        let turned = before.borrow().as_ref().is_some_and(|before| before != place);
        before.replace(Some(place.clone()));
        if let Some(heading) = target.cast::<HtmlElement>().filter(|_| turned && !is_editing) {
            let _taken = heading.focus();
        }
    });
    props.app.read(|model| match model.lesson() {
        Some(learning) => draw(&props.app, learning, &heading),
        None => Html::default(),
    })
}

fn draw(app: &AppHandle, learning: &Learning, heading: &NodeRef) -> Html {
    let (step, lesson) = (learning.step(), learning.lesson());
    let part = learning.shown();
    let (beats, beat) = learning.beats();
    let intro =
        if (step, beat) == (0, 0) { prose::blocks(app, learning, &lesson.intro) } else { Html::default() };
    html! {
        <article class="lesson">
            <p class="soft lesson-where">{ where_one_is(learning) }</p>
            <h3 ref={heading} tabindex="-1">{ &part.title }</h3>
            { warning(app) }
            { student_id::draw(app, learning) }
            if !learning.shows_its_run() { { elsewhere(app, step) } }
            <div class="lesson-beat" key={format!("{step}-{beat}")}>{ intro }{ prose::beat(app, learning, &beats[beat]) }{ step_panel(app, learning) }</div>
            if (step + 1, beat + 1) == (lesson.steps.len(), beats.len()) { { ending(app, learning) } }
            { ways(app, learning) }
            { all_steps(app, learning) }
        </article>
    }
}

/// A sheet shows the lesson first, so the panel that the step asks for is offered as a button.
fn step_panel(app: &AppHandle, learning: &Learning) -> Option<Html> {
    let name = learning.shown().stage.as_ref()?.show.as_deref()?;
    let panel = Panel::named(name)?;
    let is_offered = |model: &Model| model.ui().has_sheet() && model.shown_panels().has(panel);
    app.read(is_offered).then(|| html! { <p>{ control(app, panel.title(), Msg::Panel(panel)) }</p> })
}

fn where_one_is(learning: &Learning) -> String {
    let (title, number, of) = (&learning.lesson().title, learning.step() + 1, learning.lesson().steps.len());
    say!("{title} · step {number} of {of}", title, number, of)
}

/// A notice that the page shows a different run.
fn elsewhere(app: &AppHandle, step: usize) -> Html {
    html! {
        <p class="lesson-away">
            { say!("The page is not showing this step’s run.") }{ " " }
            <button type="button" class="do" onclick={app.sends(Msg::Lesson(LessonChange::Step(step)))}>
                { say!("Back to this step’s run") }
            </button>
        </p>
    }
}

/// The Back button, a progress bar and the Next button.
fn ways(app: &AppHandle, learning: &Learning) -> Html {
    let (step, steps) = (learning.step(), learning.lesson().steps.len());
    let (beats, beat) = learning.beats();
    let (beats, back, next) = (beats.len(), learning.back(), learning.next());
    html! {
        <nav class="lesson-ways" aria-label={say!("Steps of the lesson")}>
            if let Some(back) = back {
                <button type="button" class="button framed" onclick={app.sends(Msg::Lesson(back))}>{ say!("Back") }</button>
            }
            <progress max={(steps * beats).to_string()} value={(step * beats + beat + 1).to_string()} aria-label={say!("Progress")} />
            if let Some(next) = next {
                <button type="button" class="button primary" onclick={app.sends(Msg::Lesson(next))}>{ say!("Next") }</button>
            }
        </nav>
    }
}

fn warning(app: &AppHandle) -> Option<Html> {
    let text = app.read(|model| model.warning_about_work().map(str::to_owned))?;
    let onclick = app.sends(Msg::OpenDialog(Dialog::AnswerSheet));
    Some(html! {
        <p class={classes!("work-warning", app.read(Model::is_warning_urgent).then_some("urgent"))} role="alert">
            { text }{ " " }<button type="button" class="do" {onclick}>{ say!("Answer sheet…") }</button>
        </p>
    })
}

fn sheet_button(app: &AppHandle) -> Html {
    control(app, say!("Answer sheet…"), Msg::OpenDialog(Dialog::AnswerSheet))
}

fn ending(app: &AppHandle, learning: &Learning) -> Html {
    let (points, most) = learning.points();
    let has_questions = learning.lesson().blocks().any(|(_, block)| matches!(block, Block::Question(_)));
    let ends_attempt = app.read(|model| model.options().scorm && model.warning_about_work().is_none());
    html! {
        <p class="lesson-next">
            <span>{ say!("That was the last step.") }{ " " }{ say!("Points: {points} of {most}.", points, most) }</span>
            if ends_attempt && has_questions && points == most {
                <span>{ say!("Finish your written answers before you leave or reload: the attempt ends then.") }</span>
            }
            { sheet_button(app) }
            if !app.read(|model| model.options().scorm) { { next_lesson(app, &learning.lesson().name) } }
        </p>
    }
}

/// The next lesson of the course, or the list of all.
fn next_lesson(app: &AppHandle, name: &str) -> Html {
    let next = all().iter().skip_while(|item| item.name != name).nth(1);
    let (words, msg) = match next {
        Some(item) => {
            let place = LessonPlace { name: item.name.to_owned(), step: None };
            (say!("Next lesson: {title}", title = told(item.title)), Msg::Lesson(LessonChange::Open(place)))
        }
        None => (say!("All lessons").to_owned(), Msg::OpenDialog(Dialog::Gallery)),
    };
    html! { <button type="button" class="button primary" onclick={app.sends(msg)}>{ words }</button> }
}

/// The list of steps, and buttons to restart this step's run, export the answers and close the lesson.
fn all_steps(app: &AppHandle, learning: &Learning) -> Html {
    const STEPS: &str = "lesson-steps";
    let steps = learning.lesson().steps.iter().enumerate().map(|(number, step)| {
        let current = (number == learning.step()).then_some("step");
        html! {
            <li>
                <button type="button" class="named" aria-current={current} onclick={app.sends(Msg::Lesson(LessonChange::Step(number)))}>
                    { &step.title }
                </button>
            </li>
        }
    });
    html! {
        <details class="lesson-more" ontoggle={|_| browser::bring_into_view(STEPS)}>
            <summary>{ say!("All steps, answers, and more") }</summary>
            <ol id={STEPS}>{ for steps }</ol>
            <div class="lesson-deeds">
                { control(app, say!("Restart this step’s run"), Msg::Lesson(LessonChange::Again)) }
                { sheet_button(app) }
                { control(app, say!("Start the lesson again…"), Msg::OpenDialog(Dialog::StartAgain)) }
                { edit_button(app) }
                if !app.read(|model| model.options().scorm) {
                    { whole_page() }
                    { control(app, say!("Close the lesson"), Msg::Lesson(LessonChange::Close)) }
                }
            </div>
        </details>
    }
}

fn control(app: &AppHandle, words: &'static str, msg: Msg) -> Html {
    html! { <button type="button" class="button framed" onclick={app.sends(msg)}>{ words }</button> }
}

fn can_edit(model: &Model) -> bool {
    !model.options().embed && model.lesson_draft().is_none()
}

/// A lesson that came without solutions continues from its draft, if this browser has that.
fn way_to_edit(model: &Model) -> Option<LessonEdit> {
    let own = model.lesson().filter(|_| can_edit(model))?.own.as_deref();
    let for_students = own.filter(|own| own.lesson.goals().all(|(_, goal)| goal.solution.is_none()));
    Some(for_students.and_then(stored::draft_of).map_or(LessonEdit::Copy, LessonEdit::Open))
}

fn edit_button(app: &AppHandle) -> Option<Html> {
    let handle = app.clone();
    let onclick = move |_| {
        if let Some(edit) = handle.read(way_to_edit) {
            handle.send(Msg::Lesson(LessonChange::Edit(edit)));
        }
    };
    app.read(can_edit).then(
        || html! { <button type="button" class="button framed" {onclick}>{ say!("Edit a copy") }</button> },
    )
}

/// A link that downloads the page with all lessons as one file, if the page is served over HTTP.
fn whole_page() -> Html {
    if !address::page().starts_with("http") {
        return Html::default();
    }
    html! {
        <a class="button framed" href="netsplit.html" download="netsplit.html">
            { say!("Save the page with all lessons as one file") }
        </a>
    }
}

/// Builds a DOM id from the lesson block that the element belongs to.
pub(super) fn id(spot: Spot, part: &str) -> String {
    format!("lesson-{}-{}-{part}", spot.step + 1, spot.block + 1)
}
