//! An object's state before and after an operation, in the order that explains the history.

use netsplit_checkers::history::{Outcome, Row};
use netsplit_checkers::model::{Model, State};

use super::account::Account;
use super::points;

/// An operation's position in its key's order, and the key's state before and after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Around {
    /// The position, starting at one.
    pub number: usize,
    /// The number of operations in the key's order.
    pub of: usize,
    /// The state before the operation.
    pub before: String,
    /// The state after the operation.
    pub after: String,
}

/// The states before and after an operation in an order over all keys; `None` if it is not in the order.
pub fn around(account: &Account, order: &[Row], model: Model, row: Row) -> Option<Around> {
    let orders = points::by_key(&account.history, order);
    let order = orders.into_iter().find(|order| order.contains(&row))?;
    let mut state = State::initial(model);
    for (before, earlier) in order.iter().enumerate() {
        let next = after(account, &state, *earlier)?;
        if *earlier == row {
            let shown = |state| account.naming.state(state);
            return Some(Around {
                number: before + 1,
                of: order.len(),
                before: shown(&state),
                after: shown(&next),
            });
        }
        state = next;
    }
    None
}

fn after(account: &Account, state: &State, row: Row) -> Option<State> {
    let operation = account.operations().get(row)?;
    let answer = match &operation.returned {
        Some((_, Outcome::Ok(answer))) => answer.as_ref(),
        _ => None,
    };
    state.after(&operation.request, answer)
}
