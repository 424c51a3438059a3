//! Which operations and lanes are drawn. A load has thousands of users, each with a lane of its own.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_checkers::history::{Process, Row};

use super::account::{Account, Person};
use super::{Look, Scale, bars};

/// Maximum number of operations drawn, besides those of a witness.
const MOST_OPERATIONS: usize = 500;
/// Maximum number of users drawn, likewise. A run without a load has fewer clients than this.
const MOST_USERS: usize = 64;

/// A history from a file shows all its processes.
fn is_crowd(account: &Account) -> bool {
    account.people.len() > MOST_USERS && !account.moments.is_empty()
}

/// The operations to draw, ascending, and the number of older ones in the window that are left out.
pub(super) fn rows(account: &Account, look: &Look, scale: Scale) -> (Vec<Row>, usize) {
    let operations = account.operations();
    let is_in_sight = |row: &Row| {
        operations.get(*row).is_some_and(|it| scale.is_in_sight(it.called, bars::end(account, it)))
    };
    let in_sight = Vec::from_iter((0..operations.len()).filter(is_in_sight));
    let most_processes = if is_crowd(account) { MOST_USERS } else { usize::MAX };
    let mut processes = BTreeSet::new();
    let newest = in_sight.iter().copied().rev().take(MOST_OPERATIONS).take_while(|row| {
        processes.insert(operations[*row].process);
        processes.len() <= most_processes
    });
    let proof = look.witness.iter().copied().chain(look.stuck).filter(is_in_sight);
    let drawn = BTreeSet::from_iter(newest.chain(proof));
    let left_out = in_sight.len() - drawn.len();
    (drawn.into_iter().collect(), left_out)
}

/// The account to draw these operations from: of a crowd, only those who have one.
pub(super) fn narrowed<'a>(account: &'a Account, rows: &[Row]) -> Cow<'a, Account> {
    if !is_crowd(account) {
        return Cow::Borrowed(account);
    }
    let drawn: BTreeSet<Process> = rows.iter().map(|row| account.operations()[*row].process).collect();
    let is_drawn = |person: &&Person| person.processes.iter().any(|process| drawn.contains(process));
    Cow::Owned(Account {
        history: Arc::clone(&account.history),
        naming: account.naming.clone(),
        people: account.people.iter().filter(is_drawn).cloned().collect(),
        moments: Vec::new(),
        faults: Vec::new(),
        until: account.until,
    })
}
