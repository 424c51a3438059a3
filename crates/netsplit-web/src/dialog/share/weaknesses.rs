//! Shows a teacher which wrong solutions pass the checks, and what the checks should declare.

use netsplit_explore::grade::{Grade, Grading};
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::exercise::weaknesses::{missing_declarations, mutants, students_part};
use netsplit_words::say;
use yew::prelude::{Html, Properties, component, html, use_memo};

use crate::browser::background::use_background;

/// A mutant that passes takes all its runs, while the teacher waits.
const MOST_RUNS: u64 = 100;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    exercise: Exercise,
    solution: String,
}

pub(crate) fn draw(exercise: &Exercise, solution: &str) -> Html {
    html! { <Weaknesses exercise={exercise.clone()} solution={solution.to_owned()} /> }
}

#[component]
fn Weaknesses(props: &Props) -> Html {
    let Props { exercise, solution } = props;
    // The exercise was made from this solution, so both can be read.
    let all = use_memo(props.clone(), |_| mutants(exercise, solution).unwrap_or_default());
    let advice = missing_declarations(exercise, solution).unwrap_or_default();
    let runs = exercise.runs().min(MOST_RUNS);
    let tried = use_background((props.clone(), all.to_vec(), runs), |input| {
        let (Props { exercise, solution }, all, runs) = input.clone();
        let texts = [students_part(&solution).unwrap_or_default()]
            .into_iter()
            .chain(all.into_iter().map(|it| it.text));
        texts.flat_map(move |text| grading(&exercise, &text, runs))
    });
    let of_mutants = tried.items.get(1..).unwrap_or_default();
    let passing = Vec::from_iter(all.iter().zip(of_mutants).filter(|(_, grade)| grade.has_passed));
    let (done, count) = (of_mutants.len(), all.len());
    let verdict = match passing.len() {
        // Such checks reject every mutant, and would look strict.
        _ if let Some(own) = tried.items.first().filter(|own| !own.has_passed) => {
            say!("Your own solution fails the checks: {reason}", reason = own.reason)
        }
        _ if !tried.is_complete => {
            say!("Trying the empty solution and small changes to yours: {done} of {count}.", done, count)
        }
        0 => say!(
            "The checks reject the empty solution and each small change to yours ({count} tried).",
            count
        ),
        _ => say!(
            "Of {count} changed solutions, these pass {runs} runs. If one of them is wrong, make the checks stricter.",
            count,
            runs
        ),
    };
    html! {
        <div class="exercise-weaknesses">
            <p>{ verdict }</p>
            if !passing.is_empty() {
                <ul class="mono">{ for passing.iter().map(|(mutant, _)| html! { <li>{ &mutant.change }</li> }) }</ul>
            }
            { for advice.into_iter().map(|[sentence, code]| html! { <p>{ sentence }<code translate="no">{ code }</code></p> }) }
        </div>
    }
}

/// The pieces of one grading. The last has the verdict.
fn grading(exercise: &Exercise, text: &str, runs: u64) -> impl Iterator<Item = Option<Grade>> + use<> {
    let mut grading = Grading::new(exercise, text, 0, runs);
    let mut advance =
        move || grading.as_mut().map_or_else(|reason| Some(Grade::refused(reason)), Grading::advance);
    std::iter::successors(Some(None), move |verdict| verdict.is_none().then(&mut advance))
}
