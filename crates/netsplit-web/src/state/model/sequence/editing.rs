//! Changes of the text. Typing and pointing share one undo history.

use netsplit_scenarios::document::limits;
use netsplit_scenarios::sequence::{self, Draft, Picture, Show, link};
use netsplit_words::say;

use super::pointing::correct_first;
use super::{OpenSequence, SequenceChange};
use crate::parts::WRITING;
use crate::state::model::{Effects, Model, NoticeTone};
use crate::state::msg::{Frame, Msg};

/// So many changes can be undone.
const MOST_VERSIONS: usize = 200;

/// A text, and the number of the cursor's line.
#[derive(Clone, Debug)]
pub(super) struct Version {
    pub(super) text: String,
    pub(super) cursor: usize,
}

impl OpenSequence {
    /// The text before any change.
    pub(crate) fn opened_text(&self) -> &str {
        &self.earlier.first().unwrap_or(&self.current).text
    }

    /// Letters that are typed into one line are undone together.
    pub(super) fn type_text(&mut self, model: &mut Model, typed: Version) -> Effects {
        if typed.text == self.text() {
            return self.change(model, SequenceChange::Cursor(typed.cursor));
        }
        let lines = |text: &str| text.split('\n').count();
        let is_typing = self.typing.is_some() && !self.earlier.is_empty();
        if is_typing && typed.cursor == self.cursor() && lines(&typed.text) == lines(self.text()) {
            self.current = typed;
        } else {
            self.remember(typed);
        }
        let effects = self.replay(model);
        let completions = WRITING.get().map(|part| (part.completions)(self.draft.text(), self.cursor()));
        self.typing = Some(completions.unwrap_or_default());
        effects
    }

    /// Adds lines after the one that is shown, and plays the last.
    pub(super) fn add_lines(&mut self, model: &mut Model, lines: &[String]) -> Effects {
        if let Some(failed) = self.draft.result(self.step()).filter(|line| line.verdict.ends_playing()) {
            let text = say!(
                "“{line}” has not happened, so the sequence goes on from before it.",
                line = failed.text
            );
            model.ui.notify(NoticeTone::Told, text, &[]);
        }
        let (text, cursor) = self.draft.with_lines_after(self.step(), lines);
        self.rewrite(model, Version { text, cursor })
    }

    pub(super) fn correct(&mut self, model: &mut Model) -> Effects {
        let corrected = self.draft.corrected().filter(|_| self.draft.text() == self.text());
        corrected.map(|(text, cursor)| self.rewrite(model, Version { text, cursor })).unwrap_or_default()
    }

    /// On a phone the list covers the text, and so makes way for the new line.
    pub(super) fn insert(&mut self, model: &mut Model, line: String) -> Effects {
        model.ui.dialog = None;
        self.lists_lines &= model.ui.frame != Frame::Stacked;
        if self.takes_lines() { self.add_lines(model, &[line]) } else { correct_first(model) }
    }

    /// Whether the current answer has lines that could be written out. A lesson's own logs must stay.
    pub(crate) fn can_unfold(&self) -> bool {
        let is_given = self.lesson_run.is_some() && self.step() == self.draft.first_step();
        self.takes_lines()
            && !is_given
            && self.draft.result(self.step()).is_some_and(|line| !line.how.is_empty())
    }

    pub(super) fn unfold(&mut self, model: &mut Model) -> Effects {
        let unfolded = self.draft.unfolded(self.step()).filter(|_| self.can_unfold());
        unfolded.map(|(text, cursor)| self.rewrite(model, Version { text, cursor })).unwrap_or_default()
    }

    /// Whether the text could have the script that it only names. A lesson's script must stay as it is.
    pub fn can_open_code(&self) -> bool {
        self.takes_lines() && self.lesson_run.is_none() && self.draft.has_hidden_code()
    }

    pub(super) fn open_code(&mut self, model: &mut Model) -> Effects {
        let Some((text, cursor)) = self.draft.with_code().filter(|_| self.can_open_code()) else {
            return Effects::default();
        };
        self.lists_lines = false;
        self.remember(Version { text, cursor });
        self.replay(model)
    }

    /// The picture that the switch leads to.
    pub(crate) fn other_picture(&self) -> Picture {
        if self.picture == Picture::Cluster { Picture::Diagram } else { Picture::Cluster }
    }

    /// Whether the switch writes a `show` line. An author's link must open as the author has left it.
    pub(super) fn takes_picture(&self, model: &Model) -> bool {
        self.takes_lines()
            && self.lesson_run.is_none()
            && model.sequence_lock().is_none()
            && self.shows_text(model)
    }

    pub(super) fn write_picture(&mut self, model: &mut Model) -> Effects {
        self.picture = self.other_picture();
        let (text, cursor) = self.draft.with_picture(self.picture, self.cursor());
        if text != self.text() {
            self.remember(Version { text, cursor });
        }
        self.replay(model)
    }

    /// Takes a text that was made from the draft.
    pub(super) fn rewrite(&mut self, model: &mut Model, new: Version) -> Effects {
        self.remember(new);
        self.replay(model);
        Effects { link: true, ..self.play_line(model) }
    }

    fn remember(&mut self, new: Version) {
        let new = Version { text: Show::following(self.text(), &new.text), ..new };
        if self.earlier.len() == MOST_VERSIONS {
            // The text that was opened stays.
            self.earlier.remove(1);
        }
        self.earlier.push(std::mem::replace(&mut self.current, new));
        self.undone.clear();
    }

    pub(super) fn undo(&mut self, model: &mut Model) -> Effects {
        let Some(version) = self.earlier.pop() else {
            return model.ui.show(|ui| ui.tell(say!("There is nothing to undo.").to_owned()));
        };
        self.undone.push(std::mem::replace(&mut self.current, version));
        self.replay(model)
    }

    pub(super) fn redo(&mut self, model: &mut Model) -> Effects {
        let Some(version) = self.undone.pop() else {
            return model.ui.show(|ui| ui.tell(say!("There is nothing to redo.").to_owned()));
        };
        self.earlier.push(std::mem::replace(&mut self.current, version));
        self.replay(model)
    }

    pub(super) fn reveal(&mut self, model: &mut Model) -> Effects {
        let effects = self.replay(model);
        model.ui.tell(say!("The answers are shown.").to_owned());
        effects
    }

    /// A mistake gets its correction by reading the text again, once that code has loaded.
    pub(super) fn await_correction(&self, model: &mut Model) {
        if let (Some(_), Err(part)) = (self.draft.mistake(), sequence::needs_to_correct()) {
            model.ui.postpone(part, Msg::Sequence(SequenceChange::Replay));
        }
    }

    /// Plays the text anew, and shows the cursor's line.
    pub(super) fn replay(&mut self, model: &mut Model) -> Effects {
        match sequence::needs(self.text()).map(|()| Draft::new(self.text())) {
            Ok(Ok(draft)) => {
                if draft.picture() != self.draft.picture() {
                    self.picture = draft.picture().unwrap_or_default();
                }
                self.draft = draft;
                self.shown = None;
                self.anomalies.take();
                self.await_correction(model);
            }
            Ok(Err(error)) => model.ui.warn(say!("{error}.", error)),
            Err(part) => {
                model.ui.postpone(part, Msg::Sequence(SequenceChange::Replay));
            }
        }
        // The compressor is large, so a sequence is shown without it.
        if self.text().len() > limits::FRAGMENT_BYTES / 2 {
            match WRITING.get() {
                Ok(part) => (part.check_length)(self, model),
                Err(part) => {
                    model.ui.postpone(part, Msg::Sequence(SequenceChange::Replay));
                }
            }
        }
        Effects { link: true, ..self.show(model) }
    }

    pub(crate) fn check_length(&self, model: &mut Model) {
        if link::fragment(self.text(), Some(self.cursor())).len() > limits::FRAGMENT_BYTES {
            model
                .ui
                .warn(say!("This text is too long for a link. Save it as a file, under Share.").to_owned());
        }
    }
}
