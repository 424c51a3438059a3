//! Encodes reads that found no value, so that Jepsen reaches the same verdict as Netsplit.
//!
//! In Jepsen's register model, nil is the initial value, and a read of nil has an unknown value and is always
//! legal. That is correct as long as the key cannot have had a value yet, because all such reads can be
//! ordered first.

use std::collections::BTreeSet;

use netsplit_checkers::history::{Key, Operation, Outcome, Request, Row, Value};
use netsplit_checkers::model::Model;

use super::order::{EventKind, Moment};
use crate::history::ExportHistory;

/// The operations that started after their key had a value.
pub(super) struct Nothing {
    late: BTreeSet<Row>,
}

impl Nothing {
    pub(super) fn of(told: &ExportHistory<'_>, moments: &[Moment]) -> Self {
        let operations = told.history.operations();
        // If a key was reset to absent, a read may legally find no value again.
        let emptied: BTreeSet<Key> =
            operations.iter().filter(|it| stores(it) == Some(&Value::Absent)).map(|it| it.key).collect();
        let (mut filled, mut late) = (BTreeSet::new(), BTreeSet::new());
        for moment in moments {
            match moment.what {
                EventKind::Call(row) if filled.contains(&operations[row].key) => {
                    late.insert(row);
                }
                EventKind::Return(row) if shows_something(&operations[row]) => {
                    filled.extend([operations[row].key].into_iter().filter(|key| !emptied.contains(key)));
                }
                _ => {}
            }
        }
        Self { late }
    }

    /// The value to write for such a read, and the field that tells Netsplit's parser that no value was found.
    pub(super) fn written(&self, row: Row, model: Model) -> (String, &'static str) {
        const MARK: &str = ", :absent true";
        let (value, mark) = match model {
            Model::Counter => ("0", MARK),
            Model::Set => ("#{}", MARK),
            Model::KeyValue => ("\"\"", MARK),
            _ if self.late.contains(&row) => (":absent", ""),
            _ => ("nil", MARK),
        };
        (value.to_owned(), mark)
    }
}

/// The value that an operation stores if it takes effect.
fn stores(operation: &Operation) -> Option<&Value> {
    match &operation.request {
        Request::Write(value) | Request::Cas { new: value, .. } => Some(value),
        _ => None,
    }
}

/// Returns whether the operation's response proves that the key had a value.
fn shows_something(operation: &Operation) -> bool {
    let Some((_, Outcome::Ok(seen))) = &operation.returned else { return false };
    seen.as_ref().or(stores(operation)).is_some_and(|value| *value != Value::Absent)
}
