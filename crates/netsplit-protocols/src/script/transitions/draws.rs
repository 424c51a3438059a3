//! Runs a handler with each combination of its random draws.

use netsplit_sim::transitions::{DrawCoverage, Drawn, Reaction, SMALL_SPAN};

/// The most calls for one input.
const MOST_COMBINATIONS: usize = 500;

/// Returns the different reactions. `call` runs the handler with the given first draws.
pub(super) fn explore(call: &mut dyn FnMut(Vec<u64>) -> Reaction) -> (Vec<Reaction>, DrawCoverage) {
    // Each call with the position of the earlier one that it differs from in one draw, and that draw.
    let (mut calls, mut origins) = (vec![call(Vec::new())], vec![(0, 0)]);
    let (mut next, mut is_complete) = (0, true);
    while next < calls.len() && is_complete {
        let (made, first_open) =
            (calls[next].draws.values.clone(), if next == 0 { 0 } else { origins[next].1 + 1 });
        for (place, drawn) in made.iter().enumerate().skip(first_open) {
            for value in other_values(drawn) {
                is_complete = calls.len() < MOST_COMBINATIONS;
                if is_complete {
                    calls.push(call(made[..place].iter().map(|it| it.value).chain([value]).collect()));
                    origins.push((next, place));
                }
            }
        }
        next += 1;
    }

    // A handler's draws are known by their place. One matters if changing it has ever changed the reaction.
    let changes = calls.iter().zip(&origins).filter(|(call, (origin, _))| !is_same(call, &calls[*origin]));
    let mattering = Vec::from_iter(changes.map(|(_, (_, place))| *place));
    let (mut reactions, mut coverage) = (Vec::<Reaction>::new(), DrawCoverage::Irrelevant);
    for mut call in calls {
        for (place, drawn) in call.draws.values.iter_mut().enumerate() {
            drawn.matters = mattering.contains(&place);
            coverage = coverage.max(coverage_of(drawn));
        }
        if !reactions.iter().any(|other| is_same(other, &call)) {
            reactions.push(call);
        }
    }
    (reactions, if is_complete { coverage } else { DrawCoverage::Incomplete })
}

fn other_values(&Drawn { span, value, .. }: &Drawn) -> impl Iterator<Item = u64> + use<> {
    let values = if span <= SMALL_SPAN { Vec::from_iter(0..span) } else { vec![0, span - 1] };
    values.into_iter().filter(move |other| *other != value)
}

/// A large draw may matter for a value that was not tried.
fn coverage_of(drawn: &Drawn) -> DrawCoverage {
    if drawn.span > SMALL_SPAN { DrawCoverage::Ends } else { DrawCoverage::EveryValue }
}

fn is_same(one: &Reaction, other: &Reaction) -> bool {
    (one.state, one.observation, &one.outputs) == (other.state, other.observation, &other.outputs)
}
