//! The operations on one key, with the order that explains most of them.

use std::collections::BTreeSet;

use netsplit_checkers::history::{Outcome, Row};
use netsplit_checkers::model::State;
use serde_json::{Map, Value, json};

use super::times::Times;
use super::{described, escaped};
use crate::history::ExportHistory;

/// The operations on one key.
#[derive(Debug, Default)]
pub(super) struct Partition {
    /// The operations that may have taken effect, in ascending order.
    pub(super) rows: Vec<Row>,
    /// The operations that an order explains, in that order.
    pub(super) order: Vec<Row>,
}

impl Partition {
    pub(super) fn json(&self, told: &ExportHistory<'_>, times: &Times) -> Value {
        let history: Value = self.rows.iter().map(|row| element(told, times, *row)).collect();
        let steps = self.steps(told);
        let largest: Map<_, _> = steps.iter().map(|(index, _)| (index.to_string(), json!(0))).collect();
        let partial: Value =
            steps.iter().map(|(index, state)| json!({ "Index": index, "StateDescription": state })).collect();
        // An empty order cannot be drawn.
        let partials = if steps.is_empty() { json!([]) } else { json!([partial]) };
        json!({ "History": history, "PartialLinearizations": partials, "Largest": largest })
    }

    /// Each operation in the order, with the resulting state. If the order explains all completed operations,
    /// the open ones follow where they are legal.
    pub(super) fn steps(&self, told: &ExportHistory<'_>) -> Vec<(usize, String)> {
        let explained: BTreeSet<Row> = self.order.iter().copied().collect();
        let rest = || self.rows.iter().filter(|row| !explained.contains(row));
        let is_complete = rest().all(|row| is_open(told, *row));
        let mut state = State::initial(told.model);
        let mut steps = Vec::new();
        for row in self.order.iter().chain(rest().filter(|_| is_complete)) {
            let operation = &told.history.operations()[*row];
            let answer = match &operation.returned {
                Some((_, Outcome::Ok(answer))) => answer.as_ref(),
                _ => None,
            };
            let next = state.after(&operation.request, answer);
            if let (Some(next), Ok(index)) = (next, self.rows.binary_search(row)) {
                steps.push((index, escaped(&next.show())));
                state = next;
            }
        }
        steps
    }
}

pub(super) fn is_open(told: &ExportHistory<'_>, row: Row) -> bool {
    matches!(told.history.operations()[row].returned, None | Some((_, Outcome::Info)))
}

fn element(told: &ExportHistory<'_>, times: &Times, row: Row) -> Value {
    let operation = &told.history.operations()[row];
    let end = operation.returned.as_ref().map(|(time, _)| *time);
    // An operation with an unknown outcome may take effect at any later time.
    let closed = end.filter(|_| !is_open(told, row));
    json!({
        "ClientId": operation.process.0,
        "Start": times.rank(operation.called),
        "OriginalStart": operation.called.0.to_string(),
        "End": closed.map_or(times.after_all(), |time| times.rank(time)),
        "OriginalEnd": end.map_or_else(|| "never".to_owned(), |time| time.0.to_string()),
        "Description": described(operation),
        "Metadata": escaped(told.names.key(operation.key)),
    })
}
