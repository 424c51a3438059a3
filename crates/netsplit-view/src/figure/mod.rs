//! The small figure of a sequence: servers as cards in a row, their clients above, and what a reader can press.
//!
//! | step | module |
//! |---|---|
//! | what the cards and the clients show at one moment | [`state`] |
//! | the states after the lines, from their [tape](crate::tape) | `replay` |
//! | the states and the messages of a line, in the reader's time | `film`, `pace` |
//! | the sentence about a line | `change`, `outcome`, with `setback` for a request that fails |
//! | what must have room, and where it all is | `cast`, [`layout`] with `buttons` |
//! | the shapes of a state, and of a message | `shapes`, `cards`, `tokens`, in the colours of [`paint`] |
//! | one SVG that moves by itself | `motion` |
//! | what a browser needs to show and play it | [`frame`] |
//! | the explanation that unfolds below it | [`why`] |
//! | whether the figure of a lesson keeps its buttons | [`in_lesson`] |
//! | a file that loops through its story, or stands still | [`mod@file`] |
//!
//! Nothing here has state. A tap gives a longer text, and that text gives the next frame.

mod buttons;
mod cards;
mod cast;
mod change;
pub mod file;
mod film;
pub mod frame;
pub mod in_lesson;
pub mod layout;
mod motion;
mod outcome;
mod pace;
pub mod paint;
mod replay;
mod setback;
mod shapes;
pub mod state;
mod tokens;
pub mod why;

use netsplit_scenarios::sequence::{Draft, Picture};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::sequence::ReplayError;
use crate::sequence::anomalies::{Check, inconsistent_answers};
use cast::Cast;
pub use outcome::Outcome;
pub use pace::LONGEST_MOTION;
use replay::Replay;
pub use setback::Setback;
use state::State;

/// A sequence that has been replayed for its figure.
pub struct Figure<'a> {
    draft: &'a Draft,
    cast: Cast,
    replay: Replay,
}

/// Which lines of a figure move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moving {
    /// None do.
    Nothing,
    /// The last line, if it is a reader's tap.
    LastTap,
    /// All, one after the other.
    Story,
}

impl<'a> Figure<'a> {
    /// Replays a text. It fails, with the reason, if that text has no such figure.
    pub fn of(draft: &'a Draft, moving: Moving) -> Result<Self, ReplayError> {
        Self::with(draft, moving, &inconsistent_answers)
    }

    /// The same for a caller that loads the consistency checkers on demand.
    fn with(draft: &'a Draft, moving: Moving, check: Check<'_>) -> Result<Self, ReplayError> {
        if let Some(reason) = obstacle(draft) {
            return Err(reason.into());
        }
        let replay = Replay::of(draft, moving, check)?;
        Ok(Self { draft, cast: Cast::of(draft, &replay)?, replay })
    }

    /// The figure with which an article opens, unless the text asks for another picture or is too large for this one.
    pub fn in_article(draft: &'a Draft) -> Option<Self> {
        Self::in_article_with(draft, &inconsistent_answers)
    }

    /// The same for a caller that loads the consistency checkers on demand.
    pub fn in_article_with(draft: &'a Draft, check: Check<'_>) -> Option<Self> {
        let is_cluster = draft.picture().is_none_or(|picture| picture == Picture::Cluster);
        let moving = if draft.offers().first_line.is_some() { Moving::Nothing } else { Moving::Story };
        let is_meant = is_cluster && !draft.show().is_question;
        // Whoever shows another picture instead also shows what is wrong with the text.
        let figure = is_meant.then(|| Self::with(draft, moving, check).ok())??;
        (figure.replay.longest_scene_log <= cast::LOG_ROWS as u64).then_some(figure)
    }

    /// What it shows when nothing moves.
    pub fn state(&self) -> &State {
        &self.replay.at_rest
    }

    /// Its run, after the last line.
    pub fn run(&self) -> &dyn Run {
        &*self.replay.run
    }

    /// What it says when nothing moves.
    pub fn outcome(&self) -> &Outcome {
        &self.replay.outcome
    }

    /// How long it moves, in milliseconds.
    pub fn duration(&self) -> u32 {
        self.replay.film.duration
    }
}

fn obstacle(draft: &Draft) -> Option<String> {
    let unplayed = draft.obstacle().map(|(_, reason)| reason);
    let has_cluster = draft.transcript().is_none() && !draft.is_question();
    let other =
        (!has_cluster).then(|| say!("this text shows no cluster; draw its diagram instead").to_owned());
    draft.mistake().map(ToString::to_string).or(unplayed).or(other)
}
