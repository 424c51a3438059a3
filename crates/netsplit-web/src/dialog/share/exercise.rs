//! Makes an exercise from the script: the teacher blanks out lines, sees the skeleton, and takes a link or a file.

use std::ops::Range;

use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, MOST_RUNS, blank_out};
use netsplit_view::format;
use netsplit_words::say;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::{
    Callback, Html, InputEvent, MouseEvent, NodeRef, TargetCast, component, html, use_node_ref, use_state,
};

use super::DialogProps;
use super::file::file_name;
use super::text::selectable;
use crate::browser::address;
use crate::browser::loading::need;
use crate::files::save;
use crate::parts::ANALYSIS;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::copying::{Clip, CopyButton};
use crate::widgets::local_link;

const DEFAULT_RUNS: &str = "1000";

/// Whether the run has a script to make an exercise from. A student's solution is shared as a link instead.
pub(super) fn is_offered(model: &Model) -> bool {
    code::param(model.session().scenario()).is_some() && model.sides().exercise().is_none()
}

/// The section.
#[component]
pub(super) fn ExerciseSection(props: &DialogProps) -> Html {
    let (app, area, runs) = (&props.app, use_node_ref(), use_state(|| DEFAULT_RUNS.to_owned()));
    let script = app.read(Model::code_in_editor).unwrap_or_default();
    // Text that is not a number is reported like any other number out of range.
    let made = app.read(|model| made(model, runs.parse().unwrap_or(0)));
    let oninput = {
        let runs = runs.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                runs.set(input.value());
            }
        })
    };
    html! {
        <>
            <p>{ say!("Select the lines that students must write. The first comment is the task, and the \
                       properties are the checks, which students cannot change.") }</p>
            <textarea
                ref={area.clone()}
                class="field mono share-text"
                readonly=true
                rows="10"
                aria-label={say!("Your solution")}
                value={script.clone()}
            />
            <div class="exercise-tools">
                { button(ButtonStyle::Framed, say!("Blank out the selected lines"), blanks_out(app, area.clone())) }
                <label>
                    { say!("Runs to pass") }
                    <input class="field" type="number" min="1" max={MOST_RUNS.to_string()} value={(*runs).clone()} {oninput} />
                </label>
            </div>
            <p class="exercise-problem" role="status">
                if let Err(problem) = &made { { format::capital(problem) }{ "." } }
            </p>
            if let Ok(exercise) = &made {
                { need(&ANALYSIS).map(|analysis| (analysis.weaknesses)(exercise, &script)) }
                { preview(app, exercise) }
            }
        </>
    }
}

fn made(model: &Model, runs: u64) -> Result<Exercise, String> {
    match &model.ui().draft {
        Some(draft) => Err(draft.mistake.clone()),
        None => Exercise::from_solution(model.session().record(), runs).map_err(|error| error.to_string()),
    }
}

/// Adding the markers is an edit like any other: it shows in the Code panel, and Undo takes it back.
fn blanks_out(app: &AppHandle, area: NodeRef) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| {
        let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
        let [start, end] = [area.selection_start(), area.selection_end()]
            .map(|offset| offset.ok().flatten().unwrap_or(0) as usize);
        let script = area.value();
        if start < end {
            app.send(Msg::Code(blank_out(&script, selected_lines(&script, start..end))));
        }
    })
}

/// The lines, numbered from zero, that a selection touches. Browsers count in units of UTF-16.
fn selected_lines(script: &str, selection: Range<usize>) -> Range<usize> {
    let line_at =
        |offset| script.encode_utf16().take(offset).filter(|unit| *unit == u16::from(b'\n')).count();
    line_at(selection.start)..line_at(selection.end.saturating_sub(1)) + 1
}

/// All the code that students receive, and the ways to hand it out.
fn preview(app: &AppHandle, exercise: &Exercise) -> Html {
    let link = [address::page(), exercise.fragment().to_string()].concat();
    let what = {
        let link = link.clone();
        Callback::from(move |()| Some(Clip::Text(link.clone())))
    };
    html! {
        <>
            <p>{ say!("Students receive the task and this code. The link and the file do not contain your \
                       solution.") }</p>
            { selectable(say!("Skeleton and checks"), &exercise.program(exercise.skeleton()), 10) }
            <div class="share-link">
                <input class="field mono" readonly=true value={link} aria-label={say!("Link to the exercise")} />
                <CopyButton look={ButtonStyle::Primary} words={say!("Copy link")} {what} done={say!("The link was copied.")} />
            </div>
            { local_link::warning() }
            { button(ButtonStyle::Framed, say!("Download as a file"), saves(app, exercise)) }
        </>
    }
}

fn saves(app: &AppHandle, exercise: &Exercise) -> Callback<MouseEvent> {
    let (app, document) = (app.clone(), exercise.to_json());
    let name = file_name(&["exercise ", exercise.title()].concat());
    Callback::from(move |_| {
        save::text(&app, &name, &document, "application/json");
    })
}

#[cfg(test)]
mod tests {
    use super::selected_lines;

    #[test]
    fn a_selection_that_ends_with_a_line_break_does_not_touch_the_next_line() {
        let script = "𝔸\nb\nc";
        assert_eq!([3..4, 3..5, 3..6, 0..4].map(|it| selected_lines(script, it)), [1..2, 1..2, 1..3, 0..2]);
    }
}
