//! Requests that the user sends.

use netsplit_sim::describe::notation;
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_view::panels::menu::{Action, Item};
use netsplit_view::stage::results;

/// A value that the run has not written. Paced workloads use up the letters, so there it is a number, which stands out.
pub(crate) fn fresh_value(run: &dyn Run) -> i64 {
    let least = run.extension().pacing.map(|_| Value::Number(100));
    next_after(run.history().iter().map(|row| row.operation.value).chain(least))
}

/// Returns one more than the highest value below 1,000 written in the history, or 1 if there is none.
fn next_after(written: impl IntoIterator<Item = Value>) -> i64 {
    let highest = written.into_iter().filter_map(|value| match value {
        Value::Number(number @ 1..1_000) => Some(number),
        _ => None,
    });
    highest.max().map_or(1, |highest| highest + 1)
}

/// A request as the stage will show it. A value of the user's own after Z ends the letters, so it is a number there.
pub(crate) fn label(operation: &Operation) -> String {
    let asked = || results::asked(operation);
    match operation.value {
        Value::Number(number) if notation::goes_on_in_letters(number) => notation::as_stored(asked),
        _ => asked(),
    }
}

/// Menu items that write and read the key of the latest operation in one click. Other data types need the form.
pub(crate) fn items(run: &dyn Run, client: NodeId) -> Vec<Item> {
    let key = run.history().last().map_or(0, |row| row.operation.key);
    let is_register = run.about().functions.contains(&Function::Write) && !format::counts(run.history());
    let item = |(operation, key)| Item {
        label: format::capital(&label(&operation)),
        key,
        action: Action::Intervene {
            what: Intervention::Request { client, operation, via: None },
            sketch: None,
        },
        disabled: None,
    };
    let both = [(Operation::write(key, fresh_value(run)), "w"), (Operation::read(key), "r")];
    both.into_iter().filter(|_| is_register).map(item).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fresh_value_follows_the_letters_written() {
        assert_eq!(next_after([]), 1);
        assert_eq!(next_after([Value::Number(3), Value::Absent, Value::Number(1)]), 4);
        // Other clients' generated values are much higher, and letters are easier to follow.
        assert_eq!(next_after([Value::Number(2), Value::Number(1_000_001)]), 3);
    }
}
