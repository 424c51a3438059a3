//! Exports a Mermaid sequence diagram: one arrow per message, notes for notable events, and a rectangle while
//! a wall is active.
//!
//! Mermaid cannot slant arrows, so each is drawn where its message arrives. If the sender did something else
//! in the meantime, the arrow would imply the wrong order, so a note marks where the message was sent.
//!
//! Mermaid rejects input longer than [`CHARACTERS`]. A longer diagram omits quiet stretches and, if that is
//! not enough, starts later.

mod endings;
mod escape;
mod fitting;
mod rows;

use std::io::Write;

use netsplit_sim::describe::notation::Names;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Stopped};

use crate::plainly::{notation_of, plainly};
use crate::walk::Walk;
use crate::{ExportError, Tell};
use endings::Endings;
use escape::escape;
pub use fitting::LeftOut;
use rows::{Rows, note_over};

/// Maximum input length that Mermaid renders, as JavaScript counts characters.
pub const CHARACTERS: usize = 50_000;

/// A diagram that fits Mermaid's size limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagram {
    /// The Mermaid source.
    pub text: String,
    /// The parts omitted to fit the limit.
    pub left_out: LeftOut,
}

/// Draws the run up to the cursor. The output is always in English, because files are shared with other people.
pub fn draw(run: &dyn Run, tell: Tell) -> Result<Diagram, Stopped> {
    plainly(notation_of(run), || drawn(run, tell, None))
}

/// The same with the names and the values that the author of a sequence has written.
pub fn draw_with_names(run: &dyn Run, tell: Tell) -> Result<Diagram, Stopped> {
    plainly(run.names().cloned(), || drawn(run, tell, run.names()))
}

/// Writes the diagram's source.
pub fn write(run: &dyn Run, tell: Tell, out: &mut dyn Write) -> Result<(), ExportError> {
    Ok(out.write_all(draw(run, tell)?.text.as_bytes())?)
}

fn drawn(run: &dyn Run, tell: Tell, names: Option<&Names>) -> Result<Diagram, Stopped> {
    let endings = Endings::behind(run)?;
    let mut walk = Walk::behind(run)?;
    let mut rows = Rows::new(&endings, tell);
    let mut events = Vec::new();
    while let Some(event) = walk.advance()? {
        events.push(rows.of(&mut walk, &event));
    }
    // Participants keep their ids, because a name may be a keyword of Mermaid.
    let participants = run.topology().everyone().map(|id| match names {
        Some(names) => format!("participant {id} as {}", escape(&names.node(id))),
        None => format!("participant {id}"),
    });
    let whole = over_all(run);
    let (rows, left_out) = fitting::fit(participants.collect(), events, &|text| note_over(&whole, text));
    let text =
        rows.iter().fold("sequenceDiagram\n".to_owned(), |text, row| text + "  " + row.as_str() + "\n");
    Ok(Diagram { text, left_out })
}

/// The range from the first participant to the last, for a note that spans all of them.
fn over_all(run: &dyn Run) -> String {
    let everyone: Vec<NodeId> = run.topology().everyone().collect();
    format!("{},{}", everyone[0], everyone[everyone.len() - 1])
}
