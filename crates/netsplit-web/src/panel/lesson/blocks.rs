//! The interactive blocks of a lesson: predictions, goals and questions.

use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::allowed_changes::AllowedChanges;
use netsplit_scenarios::lesson::content::{Choice, Goal, Predict, Question, plain};
use netsplit_words::say;
use web_sys::HtmlTextAreaElement;
use yew::prelude::{Callback, Html, InputEvent, TargetCast, classes, html};

use super::panel::id;
use super::prose;
use crate::browser::loading::need;
use crate::browser::{self, address};
use crate::parts::{CONTROLS, GOALS};
use crate::state::model::teaching::answers::Predicted;
use crate::state::model::teaching::change::{LessonChange, Spot};
use crate::state::model::teaching::goal_progress::State;
use crate::state::model::teaching::learning::Learning;
use crate::state::msg::{Msg, Panel};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::copying::{Clip, CopyButton};

/// A prediction: the choices, followed by the actual outcome of the run.
pub(super) fn predict(app: &AppHandle, learning: &Learning, spot: Spot, predict: &Predict) -> Html {
    let said = learning.predicted(spot);
    let choices =
        learning.order_of_choices(spot).into_iter().map(|number| (number, &predict.choices[number]));
    let first = learning.counted(spot).filter(|first| said.is_none_or(|said| said.choice != first.choice));
    let told = said.and_then(|said| said.right);
    html! {
        <fieldset class="predict">
            <legend>
                <span class="lesson-kind">{ say!("Predict") }</span>
                { prose::spans(app, learning, &predict.ask) }
            </legend>
            { for choices.map(|(number, choice)| self::choice(app, learning, spot, said, number, choice)) }
            { reveal(app, learning, spot, said) }
            if let Some(first) = first {
                <p class="soft">{ say!("Your answer sheet keeps your first attempt: {choice}", choice = plain(&predict.choices[first.choice].say)) }</p>
            }
            if told.is_some() {
                <p class="because" id={id(spot, "because")}>{ prose::spans(app, learning, &predict.why) }</p>
            }
        </fieldset>
    }
}

fn choice(
    app: &AppHandle,
    learning: &Learning,
    spot: Spot,
    said: Option<Predicted>,
    number: usize,
    choice: &Choice,
) -> Html {
    let (id, name) = (id(spot, &number.to_string()), id(spot, "choice"));
    let chosen = said.is_some_and(|said| said.choice == number);
    let right = said.and_then(|said| said.right);
    let verdict = match right {
        Some(right) if right == number && chosen => Some(("right", say!("✓ as predicted"))),
        Some(right) if right == number => Some(("right", say!("✓ this happened"))),
        Some(_) if chosen => Some(("wrong", say!("✗ your prediction"))),
        _ => None,
    };
    let onchange = app.sends(Msg::Lesson(LessonChange::Choose(spot, number)));
    html! {
        <div class={classes!("choice", verdict.map(|(class, _)| class))}>
            <input type="radio" id={id.clone()} {name} checked={chosen} disabled={right.is_some() || learning.reveals() == Some(spot)} {onchange} />
            <label for={id}>
                { prose::spans(app, learning, &choice.say) }
                if let Some((_, words)) = verdict { <span class="came">{ " " }{ words }</span> }
            </label>
        </div>
    }
}

/// The button that plays the run to reveal the outcome.
fn reveal(app: &AppHandle, learning: &Learning, spot: Spot, said: Option<Predicted>) -> Html {
    if learning.reveals() == Some(spot) {
        return running(app, learning.predict(spot));
    }
    let words = match said {
        Some(Predicted { right: Some(_), .. }) => say!("Run it again"),
        _ => say!("Run it"),
    };
    let ready = said.is_some();
    let onclick = if ready { app.sends(Msg::Lesson(LessonChange::Reveal(spot))) } else { Callback::noop() };
    let disabled = (!ready).then_some("true");
    let hint = match said {
        Some(_) => "",
        None if learning.has_unread_work() => say!("Loading your saved work…"),
        None => say!("Choose an answer first."),
    };
    html! {
        <p>
            <button type="button" class="button primary" aria-disabled={disabled} {onclick}>{ words }</button>
            <span class="soft">{ " " }{ hint }</span>
        </p>
    }
}

/// Shows progress while the run plays, with a button to skip to the answer.
fn running(app: &AppHandle, predict: Option<&Predict>) -> Html {
    let Some(predict) = predict else { return Html::default() };
    let (from, at) = (predict.from.unwrap_or_default(), predict.at);
    let now = app.read(|model| model.session().run().now());
    let share = now.since(from).0 as f64 / at.since(from).0.max(1) as f64;
    let skip = Msg::Lesson(LessonChange::Do(Control::Go(at)));
    html! {
        <>
            <p class="soft">{ say!("Playing the lesson’s own run up to {at}.", at) }</p>
            <p class="lesson-ways">
                <progress value={share.to_string()} aria-label={say!("Progress")} />
                { button(ButtonStyle::Framed, say!("Skip to the answer"), app.sends(skip)) }
            </p>
        </>
    }
}

/// A goal: what to achieve, and its status.
pub(super) fn goal(app: &AppHandle, learning: &Learning, goal: &Goal) -> Html {
    let number = learning.lesson().goals().position(|(_, other)| other.name == goal.name);
    let state = number.and_then(|number| learning.goals().states().get(number)).cloned().unwrap_or_default();
    let met = state.met.is_some();
    let is_open = !met && !learning.has_unread_work();
    let hint = ["lesson-hint-", &goal.name].concat();
    html! {
        <section class={classes!("goal", met.then_some("met"))} data-goal={goal.name.clone()}>
            <p>
                <span class="lesson-kind">{ say!("Goal") }</span>
                { prose::spans(app, learning, &goal.say) }
            </p>
            if learning.shows_its_run() { { settings(app, learning.lesson().may(goal)) } }
            if met || is_open {
                { how_far(app, &state) }
            } else {
                <p class="goal-state" role="status">{ say!("Loading your saved work…") }</p>
            }
            if let Some(number) = number.filter(|_| is_open && learning.shows_its_run()) {
                { way_on(app, goal, &need(&GOALS).map(|goals| (goals.missing)(learning.goals(), number)).unwrap_or_default()) }
            }

            if met && !goal.done.is_empty() { <p>{ prose::spans(app, learning, &goal.done) }</p> }
            if !met && !goal.hint.is_empty() {
                <details id={hint.clone()} ontoggle={move |_| browser::bring_into_view(&hint)}>
                    <summary>{ say!("Hint") }</summary>
                    <p>{ prose::hint(app, learning, goal) }</p>
                </details>
            }
        </section>
    }
}

fn how_far(app: &AppHandle, state: &State) -> Html {
    let Some((time, link)) = &state.met else {
        return html! {
            <>
                <p class="goal-state">{ say!("○ not yet") }</p>
                if !state.differences.is_empty() {
                    <p class="soft">
                        { say!("This run does not count: {reasons}.", reasons = state.differences.join("; ")) }{ " " }
                        <button type="button" class="do" onclick={app.sends(Msg::Lesson(LessonChange::Again))}>
                            { say!("Restart this step’s run") }
                        </button>
                    </p>
                }
            </>
        };
    };
    let has_clock = app.read(|model| model.sequence().is_none());
    let whole = [&*address::page(), link].concat();
    let copy = Callback::from(move |()| Some(Clip::Text(whole.clone())));
    html! {
        <p class="goal-state" data-proof={link.clone()}>
            if has_clock { { say!("✓ met at {time}", time = *time) } } else { { say!("✓ met") } }
            { " " }
            if !link.is_empty() {
                <CopyButton words={say!("Copy the proof")} what={copy} done={say!("The proof link was copied.")} />
            }
        </p>
    }
}

/// While paused: lists what is missing, and explains that the run must continue for the goal to be met.
fn way_on(app: &AppHandle, goal: &Goal, missing: &[String]) -> Html {
    let (rests, now, until) = app.read(|model| {
        let run = model.session().run();
        (!model.playback().playing(), run.now(), run.until())
    });
    if !rests {
        return Html::default();
    }
    let play = Msg::Lesson(LessonChange::Do(Control::Play(goal.at)));
    html! {
        <>
            if !missing.is_empty() {
                <p>{ say!("Still missing:") }</p>
                <ul class="goal-missing">{ for missing.iter().map(|part| html! { <li>{ part }</li> }) }</ul>
            }
            if now < goal.at.unwrap_or(until) && app.read(|model| model.sequence().is_none()) {
                <p>
                    { button(ButtonStyle::Framed, say!("Continue"), app.sends(play)) }{ " " }
                    <span class="soft">
                        { match goal.at {
                            Some(at) => say!("The run is paused. The goal is checked at {at}.", at),
                            None => say!("The run is paused. The goal is met as soon as it happens.").to_owned(),
                        } }
                    </span>
                </p>
            }
        </>
    }
}

/// The settings that a goal is about. If they are many, or are not all parameters and flaws, it leads to their panel.
fn settings(app: &AppHandle, may: &AllowedChanges) -> Option<Html> {
    const MOST_FIELDS: usize = 3;
    let count = app.read(|model| {
        let about = model.session().run().about();
        let params = about.params.iter().filter(|it| may.param(it.name)).count();
        let flaws = about.flaws.iter().filter(|it| may.flaw(it.name)).count();
        model.shown_panels().has(Panel::Settings).then_some(params + flaws)
    })?;
    if may.seed() || may.conditions() || count > MOST_FIELDS {
        let open = app.sends(Msg::Panel(Panel::Settings));
        return Some(html! { <p>{ button(ButtonStyle::Framed, Panel::Settings.title(), open) }</p> });
    }
    (count > 0).then(|| need(&CONTROLS)).flatten().map(|controls| (controls.settings_of_goal)(app, may))
}

/// A question with a field for the answer.
pub(super) fn question(app: &AppHandle, learning: &Learning, spot: Spot, question: &Question) -> Html {
    let oninput = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(area) = event.target_dyn_into::<HtmlTextAreaElement>() {
                app.send(Msg::Lesson(LessonChange::Answer(spot, area.value())));
            }
        })
    };
    let id = id(spot, "answer");
    html! {
        <div class="question-block">
            <label for={id.clone()}>
                <span class="lesson-kind">{ say!("Question") }</span>
                { prose::spans(app, learning, &question.ask) }
            </label>
            <textarea {id} rows="3" value={learning.answer(spot).to_owned()} {oninput} />
            <p class="soft">{ say!("This answer is not checked. It appears on your answer sheet at the end of the lesson.") }</p>
        </div>
    }
}
