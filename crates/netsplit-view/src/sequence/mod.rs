//! What the pictures of a sequence show.
//!
//! | step | module |
//! |---|---|
//! | from its [tape](crate::tape) to the story of a [diagram](crate::diagram) | `story`, with `remarks` for the words beside the lines |
//! | which messages are left out | `selection` |
//! | what a question may show of it | `question` |
//! | the picture of a transcript, which has no run | `figure`, with `events` for plain messages and `bars` for a history |
//! | what goes wrong in its run | [`anomalies`] |

pub mod anomalies;
mod bars;
mod events;
mod figure;
mod question;
mod remarks;
pub(crate) mod selection;
mod story;

use netsplit_scenarios::sequence::{Draft, link};
use netsplit_words::say;

pub use crate::tape::recorder::ReplayError;
pub use figure::Figure;

/// The link that reopens a picture. A question has none, because the page would work out its answers.
pub(crate) fn link_to(draft: &Draft, page: &str) -> Option<String> {
    (!draft.is_question()).then(|| [page, &link::fragment(&draft.text_without_comments(), None)].concat())
}

/// Why a picture does not show all lines of the text.
pub(crate) fn problems(draft: &Draft) -> Vec<String> {
    let last = draft.steps().last().filter(|_| draft.steps().len() < draft.played().lines.len());
    let end = last.map(|last| say!("The lines after line {line} were not played.", line = last.number));
    let mistake = draft.mistake().map(|mistake| say!("The text has a mistake in {mistake}", mistake));
    end.into_iter().chain(mistake).collect()
}
