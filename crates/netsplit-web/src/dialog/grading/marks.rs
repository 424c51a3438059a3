//! The table of marks, its progress, and the buttons that save it.

use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::identical;
use netsplit_grading::total::{Assignment, GradedRun, Total};
use netsplit_grading::user_key::UserKey;
use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{Callback, Html, classes, html};

use super::Command;
use crate::browser::address;
use crate::state::grading::Class;
use crate::widgets::button::{ButtonStyle, button};

pub(super) fn draw(class: &Class, send: &Callback<Command>) -> Html {
    let Some((_, assignment)) = &class.assignment else { return nothing_to_grade_against(class) };
    let (page, predictions) = (address::page(), assignment.predictions());
    html! {
        <>
            <div class="map-table grading-marks" tabindex="0" role="group" aria-label={say!("Marks")}>
                <table>
                    <thead>
                        <tr>
                            <th scope="col">{ say!("Student") }</th>
                            <th scope="col">{ say!("Id") }</th>
                            <th scope="col">{ say!("Points of {most}", most = assignment.most_points()) }</th>
                            if predictions > 0 { <th scope="col">{ say!("Right predictions of {predictions}", predictions) }</th> }
                            <th scope="col">{ say!("Runs and notes") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for class.totals.iter().map(|total| row(&page, total, predictions > 0)) }</tbody>
                </table>
            </div>
            { foot(class, assignment, send) }
        </>
    }
}

fn nothing_to_grade_against(class: &Class) -> Html {
    let errors =
        class.files.iter().filter_map(|file| Some((&file.read.name, file.read.text.as_ref().err()?)));
    html! {
        <div class="work-warning" role="alert">
            { for errors.map(|(name, error)| html! { <p>{ format!("{name}: {error}.") }</p> }) }
            if class.problem.is_none() && class.files.iter().any(|file| file.read.text.is_ok()) {
                <p>{ say!("These files name no lesson or exercise that this browser has. Choose one above, or drop \
                           the file of your own here, by itself.") }</p>
            }
        </div>
    }
}

fn row(page: &str, total: &Total, has_predictions: bool) -> Html {
    let count = |count: Option<usize>| count.map_or("–".to_owned(), |count| count.to_string());
    let run = |run: &GradedRun| {
        html! {
            <a class={classes!(run.counts.then_some("counts"))} href={[page, &run.fragment].concat()} target="_blank" rel="noopener">
                { if run.counts { "✓ " } else { "✗ " } }{ &run.label }
            </a>
        }
    };
    html! {
        <tr>
            <th scope="row" translate="no">{ &total.name }</th>
            <td translate="no">{ &total.known_as.id }</td>
            <td class="grading-points" data-label={say!("Points")}>{ count(total.points) }</td>
            if has_predictions {
                <td data-label={say!("Right predictions")}>{ count(total.right_predictions) }</td>
            }
            <td>{ for total.runs.iter().map(run) }{ for total.notes.iter().map(|note| html! { <p class="soft">{ note }</p> }) }</td>
        </tr>
    }
}

fn foot(class: &Class, assignment: &Assignment, send: &Callback<Command>) -> Html {
    let (done, all) = (class.totals.len(), class.roll.students.len());
    let key = UserKey::of(&class.roll.students);
    let command = |look, words, command: Command| button(look, words, send.reform(move |_| command.clone()));
    html! {
        <div class="grading-tools grading-foot">
            { warnings(class, assignment, key) }
            <p role="status">{ say!("Students graded: {done} of {all}.", done = class.graded(), all) }</p>
            if done < all {
                <progress max={all.to_string()} value={done.to_string()} aria-label={say!("Progress")} />
                { command(ButtonStyle::Framed, if class.is_stopped { say!("Continue") } else { say!("Stop") }, Command::Stop(!class.is_stopped)) }
            }
            if done == all || class.is_stopped {
                { command(ButtonStyle::Framed, say!("Save for Moodle"), Command::Save(Gradebook::Moodle(key))) }
                { command(ButtonStyle::Framed, say!("Save for Canvas"), Command::Save(Gradebook::Canvas)) }
                { command(ButtonStyle::Primary, say!("Save the marks"), Command::Save(Gradebook::Plain)) }
            }
        </div>
    }
}

/// What the files for Moodle and Canvas leave out, or have no column for.
fn warnings(class: &Class, assignment: &Assignment, key: UserKey) -> Option<Html> {
    let students = &class.roll.students;
    let left_out = key.warnings(students);
    let needs_list = class.list.is_none() && !left_out.is_empty();
    let warnings =
        assignment.warning(students).into_iter().chain(identical::summary(students)).chain(left_out);
    let mut sentences = Vec::from_iter(warnings.map(|warning| format::capital(&warning) + "."));
    sentences.extend(
        needs_list.then(|| say!("Add your platform’s list of participants to match them.").to_owned()),
    );
    (!sentences.is_empty())
        .then(|| html! { <p class="work-warning" tabindex="0">{ sentences.join(" ") }</p> })
}
