//! The lesson panel beside the stage: the current position, the text of the step, and navigation.

use netsplit_scenarios::lesson::all;
use netsplit_scenarios::lesson::content::{Block, LessonPlace, Span};
use netsplit_words::{say, told};
use web_sys::HtmlElement;
use yew::prelude::{
    Html, NodeRef, Properties, classes, component, html, use_effect_with, use_mut_ref, use_node_ref,
};

use super::{prose, stored, student};
use crate::browser::{self, address};
use crate::parts::WORK;
use crate::state::model::Model;
use crate::state::model::teaching::change::{LessonChange, LessonEdit, Spot};
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::{Dialog, Frame, Msg};
use crate::state::panel::Panel;
use crate::state::stage_contract::AppHandle;

/// Where there is room, this many pixels of the earlier text stay in view above a beat.
const EARLIER_LINES: i32 = 72;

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
    let (heading, current) = (use_node_ref(), use_node_ref());
    let before = use_mut_ref(|| None);
    let revealed = use_mut_ref(|| None);
    let answers = props.app.read(|model| model.lesson().map(|it| (it.place(), it.reveals(), answered(it))));
    use_effect_with(answers, move |answers| {
        // The answer appears below the question, often out of view. With reduced motion, nothing plays before it.
        if let (Some((was_at, was_playing, known)), Some((place, None, all))) =
            (revealed.replace(answers.clone()), answers)
            && was_at == *place
            && let Some(spot) = was_playing.or_else(|| all.iter().copied().find(|spot| !known.contains(spot)))
        {
            browser::bring_into_view(&id(spot, "because"));
        }
    });
    let place = props.app.read(|model| {
        let learning = model.lesson().filter(|_| !model.asks_for_student())?;
        Some((learning.place(), learning.beats().1))
    });
    let (app, is_editing) = (props.app.clone(), props.app.read(|model| model.lesson_draft().is_some()));
    use_effect_with((), move |()| {
        // The page was reloaded with the editor open.
        if let Some(edit @ LessonEdit::Open(_)) = app.read(way_to_edit).filter(|_| stored::was_editing()) {
            app.send(Msg::Lesson(LessonChange::Edit(edit)));
        }
    });
    let targets = (heading.clone(), current.clone());
    let is_stacked = props.app.read(|model| model.ui().frame == Frame::Stacked);
    use_effect_with(place, move |place| {
        let is_first = place.as_ref().is_none_or(|(_, beat)| *beat == 0);
        // Move the focus when the beat changes, but not when a lesson is first opened or edited.
        let turned = before.replace(Some(place.clone())).is_some_and(|before| before != *place);
        let Some(target) = if is_first { targets.0 } else { targets.1 }.cast::<HtmlElement>() else { return };
        if turned && !is_editing {
            let _taken = target.focus();
        }
        let margin = if is_stacked { 4 } else { EARLIER_LINES };
        scroll_panel(&target, if is_first { 0 } else { target.offset_top() - margin });
    });
    props.app.read(|model| match model.lesson() {
        Some(learning) if learning.is_loading() => loading(learning),
        Some(learning) => student::question(&props.app, learning)
            .unwrap_or_else(|| draw(&props.app, learning, &heading, &current)),
        None => Html::default(),
    })
}

/// It has no buttons, since a tap would go on from the wrong place.
fn loading(learning: &Learning) -> Html {
    let words = say!("Opening the lesson where you stopped…");
    html! {
        <div class="lesson" aria-busy="true">
            <h3>{ &learning.lesson().title }</h3>
            <p class="soft" role="status">{ words }</p>
            <p class="lesson-ways"><progress aria-label={words} /></p>
        </div>
    }
}

/// The predictions of the step whose answers are shown.
fn answered(learning: &Learning) -> Vec<Spot> {
    let spots = (0..learning.shown().body.len()).map(|block| Spot { step: learning.step(), block });
    let is_answered = |spot: &Spot| {
        learning.predict(*spot).and(learning.predicted(*spot)).is_some_and(|it| it.right.is_some())
    };
    spots.filter(is_answered).collect()
}

/// Unlike `scrollIntoView`, this does not move a page in which the lesson is embedded.
fn scroll_panel(inside: &HtmlElement, top: i32) {
    if let Ok(Some(panel)) = inside.closest(".panel-content") {
        panel.set_scroll_top(top);
    }
}

fn draw(app: &AppHandle, learning: &Learning, heading: &NodeRef, current: &NodeRef) -> Html {
    let (step, lesson) = (learning.step(), learning.lesson());
    let part = learning.shown();
    let (beats, beat) = learning.beats();
    // A beat stays the same element once it is an earlier one, so that its figure keeps what the reader has played.
    let shown = (0..=beat).map(|number| {
        let intro = ((step, number) == (0, 0)).then(|| prose::blocks(app, learning, &lesson.intro));
        let (class, own) = if number == beat {
            ("lesson-beat", current.clone())
        } else {
            ("lesson-earlier", NodeRef::default())
        };
        html! {
            <div {class} ref={own} tabindex="-1" key={format!("{}-{step}-{number}", lesson.name)}>
                { intro }
                { prose::beat(app, learning, &beats[number]) }
                if number == beat { { step_panel(app, learning) }{ code_panel(app, &part.body[beats[beat].blocks.clone()]) } }
            </div>
        }
    });
    // Notes come and go while the student types. An `if` keeps their place, so that no field is made anew.
    html! {
        <article class="lesson">
            <p class="soft lesson-where">{ where_one_is(learning) }</p>
            <h3 ref={heading} tabindex="-1">{ &part.title }</h3>
            if let Some(warning) = warning(app) { { warning } }
            if let Some(doubt) = student::doubt(app, learning) { { doubt } }
            if !learning.shows_its_run() { { elsewhere(app, beat) } }
            { shown.collect::<Html>() }
            if (step + 1, beat + 1) == (lesson.steps.len(), beats.len()) { { ending(app, learning) } }
            { ways(app, learning) }
            if let Some(note) = WORK.get().ok().and_then(|work| (work.file_note)(app)) { { note } }
            { all_steps(app, learning) }
        </article>
    }
}

/// A sheet shows the lesson first, so the panel that the step asks for is offered as a button.
fn step_panel(app: &AppHandle, learning: &Learning) -> Option<Html> {
    let name = learning.shown().stage.as_ref()?.show.as_deref()?;
    let panel = Panel::named(name)?;
    let is_offered =
        |model: &Model| model.ui().has_sheet() && model.shown_panels().has(panel) && learning.needs_stage();
    app.read(is_offered).then(|| html! { <p>{ control(app, panel.title(), Msg::Panel(panel)) }</p> })
}

/// A beat that quotes code leads to the script, which has no tab in a lesson.
fn code_panel(app: &AppHandle, blocks: &[Block]) -> Option<Html> {
    let quotes = |spans: &[Span]| spans.iter().any(|span| matches!(span, Span::Code(_)));
    let quotes_code = blocks.iter().any(|block| match block {
        Block::Paragraph(spans) => quotes(spans),
        Block::Goal(goal) => quotes(&goal.say) || quotes(&goal.hint),
        _ => false,
    });
    let is_hidden =
        |model: &Model| model.shown_panels().has(Panel::Code) && !model.panels_with_tabs().has(Panel::Code);
    (quotes_code && app.read(is_hidden))
        .then(|| html! { <p>{ control(app, Panel::Code.title(), Msg::Panel(Panel::Code)) }</p> })
}

fn where_one_is(learning: &Learning) -> String {
    let (title, number, of) = (&learning.lesson().title, learning.step() + 1, learning.lesson().steps.len());
    say!("{title} · step {number} of {of}", title, number, of)
}

/// A notice that the page shows a different run.
fn elsewhere(app: &AppHandle, beat: usize) -> Html {
    html! {
        <p class="lesson-away">
            { say!("The page is not showing this step’s run.") }{ " " }
            <button type="button" class="do" onclick={app.sends(Msg::Lesson(LessonChange::Beat(beat)))}>
                { say!("Back to this step’s run") }
            </button>
        </p>
    }
}

/// The Back button, a progress bar and the Next button.
fn ways(app: &AppHandle, learning: &Learning) -> Html {
    let (step, steps) = (learning.step(), learning.lesson().steps.len());
    let (beats, beat) = learning.beats();
    let beats = beats.len();
    html! {
        <nav class="lesson-ways" aria-label={say!("Steps of the lesson")}>
            if learning.back().is_some() {
                <button type="button" class="button framed" onclick={app.sends(Msg::Lesson(LessonChange::Back))}>{ say!("Back") }</button>
            }
            <progress max={(steps * beats).to_string()} value={(step * beats + beat + 1).to_string()} aria-label={say!("Progress")} />
            if learning.next().is_some() {
                <button type="button" class="button primary" onclick={app.sends(Msg::Lesson(LessonChange::Next))}>{ say!("Next") }</button>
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
