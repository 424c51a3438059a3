//! The views of the register's servers, clients and messages.

pub(super) mod client;
pub(super) mod message;
pub(super) mod server;

use netsplit_sim::describe::shown_value;
use netsplit_sim::history::Value;
use netsplit_words::say;

use super::state::{Numbered, Reading, Stamped, State, Tagged};
pub(super) use crate::kit::shown::{field, shown_operation};

/// Formats the result of reading this state: `B`, `B | C` for siblings, a number for a counter, `{1, 2}` for a set.
fn shown_reading(state: &State) -> String {
    let plain = |numbers: &[i64]| numbers.iter().map(i64::to_string).collect::<Vec<_>>().join(", ");
    match (state, state.reading()) {
        (State::Counter(counter), _) => counter.total().to_string(),
        (State::Set(_), Reading::Many(numbers)) => format!("{{{}}}", plain(&numbers)),
        (_, Reading::One(value)) => shown_value(value),
        (_, Reading::Many(numbers)) => {
            let letters = numbers.iter().map(|number| shown_value(Value::Number(*number)));
            letters.collect::<Vec<_>>().join(" | ")
        }
    }
}

/// Formats the version of this state, in the versioning scheme of its design.
fn shown_version(state: &State) -> String {
    match state {
        State::Tagged(Tagged { tag, .. }) => tag.to_string(),
        State::Stamped(Stamped { stamp, .. }) => {
            stamp.map_or_else(|| say!("none").to_owned(), |stamp| stamp.to_string())
        }
        State::Numbered(Numbered { view, number, .. }) => {
            say!("view {view}, write {number}", view = view.0, number)
        }
        State::Siblings(siblings) => {
            let dots = siblings.versions().iter().map(|version| version.dot);
            dots.map(|dot| format!("{:#}:{}", dot.actor.node, dot.counter)).collect::<Vec<_>>().join(" | ")
        }
        State::Set(set) => {
            let seen = set.seen().entries().iter();
            seen.map(|dot| format!("{:#}:{}", dot.actor.node, dot.counter)).collect::<Vec<_>>().join(" ")
        }
        State::Counter(counter) => {
            let tallies = counter.tallies().iter().zip(1..);
            let made = tallies.filter(|(tally, _)| tally.added > 0 || tally.taken > 0);
            made.map(|(tally, server)| format!("n{server}:+{}−{}", tally.added, tally.taken))
                .collect::<Vec<_>>()
                .join(" ")
        }
    }
}
