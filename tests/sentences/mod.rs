//! What figures and explanations say is true. Their claims are typed, and are checked against the run's own events, by
//! code that shares nothing with the tape.
//!
//! | what | module |
//! |---|---|
//! | the claims of any explanation | `claims` |
//! | generated figures of every system, with random taps | `figures`, with `texts` for a text without a fault |
//! | a wall or a crash at each moment of a lab | `labs` |
//! | the right words for inputs that once had false ones | `known` |

mod claims;
mod figures;
mod known;
mod labs;
mod texts;

use std::fmt::Write as _;

use netsplit_view::explanation::Explanation;

/// Why a claim is false.
type Checked = Result<(), String>;

fn ensure(is_true: bool, otherwise: impl FnOnce() -> String) -> Checked {
    if is_true { Ok(()) } else { Err(otherwise()) }
}

/// One line for each sentence.
fn told(explanation: &Explanation) -> String {
    let mut text = String::new();
    let sentences = explanation.sentences.iter().map(|it| &it.text).chain(explanation.afterword());
    sentences.for_each(|sentence| writeln!(text, "{sentence}").unwrap());
    text
}

/// Shows a few of the false claims, and how many there are.
fn assert_none(faults: &[String], cases: usize) {
    let first = &faults[..faults.len().min(8)];
    assert!(faults.is_empty(), "{} of {cases} have a false claim:\n\n{}", faults.len(), first.join("\n\n"));
}
