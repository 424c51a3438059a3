//! Transcripts: texts that state all that happens, so that no protocol plays them. Their chapters in `docs/systems/`
//! define their lines.
//!
//! | what | module |
//! |---|---|
//! | plain messages, with their clocks, cuts and orders | [`messages`] |
//! | a typed history, with its verdicts | [`history`] |
//! | the lines that both have: the title, captions and `show` | `outline` |
//!
//! Links, lessons and the page all hold a run, so the draft of a transcript has one in which nothing happens.

pub mod history;
pub mod messages;
mod outline;

use netsplit_parts::{LazyPart, lazy};

use super::help::Topic;
use super::read::completion::Completions;
use crate::registry::textbooks::{self, HISTORY};
use history::TypedHistory;
use messages::Execution;
pub(super) use outline::Outline;

/// What a transcript states, with all that follows from it.
#[derive(Clone, Debug, PartialEq)]
pub enum Transcript {
    /// Its first word is `messages`.
    Messages(Execution),
    /// Its first word is `history`.
    History(TypedHistory),
}

/// The code for transcripts. Most sequences need none of it.
pub(crate) struct Transcriber {
    pub(super) read: fn(&str) -> (Outline, Transcript),
    pub(super) completions: fn(&str, usize) -> Completions,
    pub(super) topics: fn(&Transcript) -> [Vec<Topic>; 2],
}

pub(crate) static TRANSCRIBER: LazyPart<Transcriber> =
    lazy!(transcriber in transcripts: Transcriber = Transcriber { read, completions, topics });

fn is_history(text: &str) -> bool {
    textbooks::transcript_name(text) == Some(HISTORY)
}

fn read(text: &str) -> (Outline, Transcript) {
    let mut outline = Outline::default();
    let readable = outline.within_limit(text);
    let transcript = if is_history(readable) {
        Transcript::History(history::read(readable, &mut outline))
    } else {
        Transcript::Messages(messages::read(readable, &mut outline))
    };
    (outline, transcript)
}

fn completions(text: &str, number: usize) -> Completions {
    if is_history(text) { history::completions(text, number) } else { messages::completions(text, number) }
}

/// The lines that state something, and those that ask or expect something.
fn topics(transcript: &Transcript) -> [Vec<Topic>; 2] {
    match transcript {
        Transcript::Messages(execution) => messages::topics(execution),
        Transcript::History(_) => history::topics(),
    }
}
