//! Tries a solution with all the searches that grade a class. In an embed, a pass earns the point.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_explore::find::Finding;
use netsplit_explore::grade::Grade;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::link;
use netsplit_words::say;
use yew::prelude::{
    Callback, Html, Properties, UseStateSetter, component, hook, html, use_effect_with, use_state,
};

use crate::files::save;
use crate::state::model::{Model, Solution, exercise_key};
use crate::state::msg::Msg;
use crate::state::search::job::found_run;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::work_file;
use crate::workers::driver::drive;
use crate::workers::solution::SolutionJob;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    exercise: Exercise,
    text: String,
    /// The code that has earned the point, if the editor has other code.
    passed: Option<String>,
    /// Whether the code in the editor has passed, perhaps on an earlier visit.
    is_solved: bool,
    warning: Option<String>,
    is_embedded: bool,
    /// Tells the panel whether a check is running.
    is_checking: UseStateSetter<bool>,
}

pub(super) fn draw(
    app: &AppHandle,
    model: &Model,
    text: &str,
    is_checking: UseStateSetter<bool>,
) -> Option<Html> {
    let is_embedded = model.options().embed;
    let exercise = model.sides().exercise()?.clone();
    let warning = model.warning_about_work().filter(|_| is_embedded).map(str::to_owned);
    let passed = model.solution().map(|it| it.code.clone()).filter(|code| code != text);
    let is_solved = passed.is_none() && model.solution().is_some();
    let key = exercise_key(&exercise);
    let props = Props {
        app: app.clone(),
        exercise,
        text: text.to_owned(),
        passed,
        is_solved,
        warning,
        is_embedded,
        is_checking,
    };
    Some(html! { <><Scoring {key} ..props />if let Some(note) = work_file::offer(app) { { note } }</> })
}

#[component]
fn Scoring(props: &Props) -> Html {
    let Props { app, exercise, text, passed, is_solved, warning, is_embedded, is_checking } = props.clone();
    // An edit ends the check, and withdraws its verdict.
    let asked = use_state(|| None);
    let checked = (*asked).clone().filter(|it| *it == text);
    let is_asked = checked.is_some();
    let grade = use_grade(checked.map(|text| (exercise.clone(), text)));
    let solved = app.sends(Msg::Solved(Solution { exercise: exercise_key(&exercise), code: text.clone() }));
    use_effect_with(grade.as_ref().is_some_and(|it| it.has_passed), move |has_passed| {
        if *has_passed {
            solved.emit(());
        }
    });
    let status = match &grade {
        Some(grade) if grade.has_passed && !is_embedded => say!("✓ Your solution passes.").to_owned(),
        Some(grade) if grade.has_passed => say!("✓ Your solution passes, and earns the point.").to_owned(),
        Some(grade) if grade.failure.is_some() => say!("✗ In another run: {reason}", reason = grade.reason),
        Some(grade) => ["✗ ", &grade.reason].concat(),
        None if is_asked => {
            let runs = exercise.runs() + exercise.sizes().iter().map(|size| size.runs).sum::<u64>();
            say!("Trying it in over {runs} runs with faults. Keep this panel open…", runs)
        }
        None if is_solved => say!("✓ Your solution passes.").to_owned(),
        None => String::new(),
    };
    let is_busy = is_asked && grade.is_none();
    use_effect_with(is_busy, move |is_busy| {
        is_checking.set(*is_busy);
        move || is_checking.set(false)
    });
    let next = (!is_busy).then(|| text.clone());
    let (style, label) = match is_embedded {
        true => (ButtonStyle::Primary, say!("Check for the point")),
        false => (ButtonStyle::Framed, say!("Check as a teacher does")),
    };
    let failure = grade.as_ref().and_then(|grade| grade.failure.as_ref());
    let failing_run = failure.cloned().map(|failure| way_to(&app, failure));
    let restore = passed.map(|code| {
        button(ButtonStyle::Framed, say!("Back to my passing solution"), app.sends(Msg::Code(code)))
    });
    html! {
        <div class="exercise-score">
            { button(style, if is_busy { say!("Stop") } else { label }, Callback::from(move |_| asked.set(next.clone()))) }
            if is_embedded {
                { button(ButtonStyle::Framed, say!("Save my code"), Callback::from(move |_| save::text(&app, "solution.rhai", &text, "text/plain"))) }
            }
            { restore }
            <p role="status">
                { status }
                if let Some(way) = failing_run { { " " }{ way } }
            </p>
            if let Some(warning) = warning { <p class="work-warning" role="alert">{ warning }</p> }
        </div>
    }
}

/// Shows a failing run as a branch, with its explanation. Where faults are locked, it needs a page of its own.
fn way_to(app: &AppHandle, failure: Finding) -> Html {
    if !app.read(Model::allows_search) {
        let href = link::share(&failure.record, &failure.position(), &[]).to_string();
        return html! { <a {href} target="_blank" rel="noopener">{ say!("Open its run") }</a> };
    }
    let app = app.clone();
    let onclick = Callback::from(move |_| {
        let subject = Rc::new(app.read(|model| model.session().search_subject()));
        match found_run(&subject, &failure, None) {
            Ok(found) => {
                let explain = Msg::Explain(found.failure.clone(), found.moment.step);
                app.send(Msg::ShowFound(Rc::new(found)));
                app.send(explain);
            }
            Err(error) => app.send(Msg::Warn(error.to_string())),
        }
    });
    button(ButtonStyle::Framed, say!("Show me why"), onclick)
}

/// The grade of a text, once it is known. Another text ends the work on this one.
#[hook]
fn use_grade(solution: Option<(Exercise, String)>) -> Option<Grade> {
    let grade = use_state(|| None);
    let setter = grade.setter();
    use_effect_with(solution, move |solution| {
        setter.set(None);
        let job = solution.as_ref().and_then(|(exercise, text)| {
            SolutionJob::new(exercise, text).map_err(|refused| setter.set(Some(*refused))).ok()
        });
        let driver = job.map(|job| {
            let job = Rc::new(RefCell::new(job));
            drive(job.clone(), move || job.borrow().grade.iter().for_each(|it| setter.set(Some(it.clone()))))
        });
        move || drop(driver)
    });
    (*grade).clone()
}
