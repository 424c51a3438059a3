//! Shows a teacher which wrong solutions pass the checks, and what the checks should declare.

use netsplit_explore::grade::Grading;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::exercise::weaknesses::{Mutant, missing_declarations, mutants};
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
    let tried = use_background((exercise.clone(), all.to_vec(), runs), |input| {
        let (exercise, all, runs) = input.clone();
        all.into_iter().flat_map(move |mutant| whether_it_passes(&exercise, &mutant, runs))
    });
    let passing = Vec::from_iter(all.iter().zip(&tried.items).filter(|(_, has_passed)| **has_passed));
    let (done, count) = (tried.items.len(), all.len());
    let verdict = match passing.len() {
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
fn whether_it_passes(
    exercise: &Exercise,
    mutant: &Mutant,
    runs: u64,
) -> impl Iterator<Item = Option<bool>> + use<> {
    let mut grading = Grading::new(exercise, &mutant.text, 0, runs);
    let mut advance =
        move || grading.as_mut().map_or(Some(false), |it| it.advance().map(|grade| grade.has_passed));
    std::iter::successors(Some(None), move |verdict| verdict.is_none().then(&mut advance))
}
