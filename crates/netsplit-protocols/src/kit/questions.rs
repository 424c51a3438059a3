//! Questions about a client's request, which are the same for every protocol.

use netsplit_sim::describe::{Ask, Question, Subject};
use netsplit_sim::history::Outcome;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::shown::shown_request;

/// The history row of a client's latest operation.
pub(crate) fn last_row(run: &dyn Run, client: NodeId) -> Option<u32> {
    let row = run.history().iter().rposition(|row| row.client == client)?;
    u32::try_from(row).ok()
}

/// The question about a client's operation, with the protocol's question `number`; `None` if the operation succeeded.
pub(crate) fn about_row(run: &dyn Run, row: u32, number: u8) -> Option<Question> {
    let asked = run.history().get(row as usize)?;
    let what = shown_request(asked);
    let label = match asked.returned_by(run.step()) {
        None => say!("Why is {what} unanswered?", what),
        Some((_, Outcome::Fail)) => say!("Why was {what} refused?", what),
        Some((_, Outcome::Info)) => say!("What happened to {what}?", what),
        Some((_, Outcome::Ok(_) | Outcome::Many(_))) => return None,
    };
    Some(Question { ask: Ask { subject: Subject::Operation(row), number }, label })
}
