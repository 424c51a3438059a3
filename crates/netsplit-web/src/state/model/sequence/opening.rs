//! Opening a sequence, its link, and the way to the playground and back.

use std::cell::OnceCell;

use netsplit_parts::Missing;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{Opened, Position};
use netsplit_scenarios::open::check;
use netsplit_scenarios::sequence::{self, Draft, Mistake, clean, examples, link};
use netsplit_words::say;

use super::{OpenSequence, Version};
use crate::state::model::{Effects, Model};
use crate::state::msg::{Dialog, Frame, Origin};
use crate::state::wall_lines::with_wall_lines;

/// Checks that the protocol of a link's sequence is loaded. A damaged link needs none.
pub(crate) fn needs(item: &str) -> Result<(), Missing> {
    link::text(item).map_or(Ok(()), |text| sequence::needs(&text))
}

impl Model {
    /// Opens the sequence of a link, at a line or else at its start.
    pub(crate) fn open_sequence(&mut self, item: &str, line: Option<u64>, origin: Origin) -> Effects {
        match link::text(item) {
            Ok(text) => self.open_text(&text, line_or_start(line), origin),
            Err(error) => self.ui.refuse(&error.to_string()),
        }
    }

    /// Opens a fetched text if it is a sequence, at the line that its link names.
    pub(crate) fn open_sequence_file(&mut self, text: &str, link: &str) -> Result<Option<Effects>, Missing> {
        if !sequence::is_sequence(&clean(text)) {
            return Ok(None);
        }
        sequence::needs(text)?;
        let line = parse_fragment(link).ok().and_then(|link| link.step);
        Ok(Some(self.open_text(text, line_or_start(line), Origin::Inside)))
    }

    /// Opens the sequence that was shown last. After a reload, that is the one that the run was made from, or the
    /// latest draft. A user who has none gets an example.
    pub(crate) fn open_last_sequence(&mut self) -> Result<Effects, Missing> {
        if let Some(Version { text, cursor }) = self.sequence.as_ref().map(|last| last.current.clone()) {
            return sequence::needs(&text).map(|()| self.open_text(&text, |_| cursor, Origin::Inside));
        }
        if self.session().opened().scenario.extension.sequence.is_some() {
            return self.back_to_sequence();
        }
        match self.storing.last_sequence.clone().filter(|text| !text.is_empty()) {
            Some(text) => {
                sequence::needs(&text).map(|()| self.open_text(&text, line_or_start(None), Origin::Inside))
            }
            None => {
                needs(examples::FIRST).map(|()| self.open_sequence(examples::FIRST, None, Origin::Inside))
            }
        }
    }

    /// Opens the sequence that the run was made from, at the line after which it opens.
    pub(crate) fn back_to_sequence(&mut self) -> Result<Effects, Missing> {
        let scenario = &self.session().opened().scenario;
        let Some(source) = scenario.extension.sequence.clone() else { return Ok(Effects::default()) };
        let opens = scenario.opens;
        sequence::needs(&source.text)?;
        Ok(self.open_text(&source.text, |draft| draft.line_of(draft.step_at_time(opens)), Origin::Inside))
    }

    fn open_text(&mut self, text: &str, line: impl Fn(&Draft) -> usize, origin: Origin) -> Effects {
        let text = clean(text).into_owned();
        let wants_text = self.options.edit;
        let view = |draft: Draft| Ok((!draft.show().is_only_question, self.first_view(draft, origin)?));
        let (offers_answers, draft) = match Draft::new(&text).and_then(view) {
            Ok(view) => view,
            Err(error) => return self.ui.refuse(&error.to_string()),
        };
        let begun = (self.ui.dialog == Some(Dialog::NewSequence)).then_some(self.revision);
        let opened = self.take(at_opening(draft.played().record.clone()), Vec::new(), false, origin);
        // Whoever returns to a text can still undo its last changes.
        let same = self.sequence.take().filter(|left| left.text() == text);
        let (earlier, undone) = same.map(|left| (left.earlier, left.undone)).unwrap_or_default();
        let cursor = line(&draft).min(text.split('\n').count()).max(1);
        // An empty text has room for the list, and its author has most use for it.
        let lists_lines = draft.steps().is_empty() && self.ui.frame != Frame::Stacked;
        let current = Version { text, cursor };
        let mut sequence = OpenSequence {
            current,
            earlier,
            undone,
            lists_lines,
            wants_text,
            offers_answers,
            begun,
            ..OpenSequence::new(draft, cursor)
        };
        self.ui.tool = Default::default();
        sequence.await_correction(self);
        let shown =
            if self.options.play == Some(true) { sequence.play_all(self) } else { sequence.show(self) };
        self.sequence = Some(Box::new(sequence));
        Effects { frames: shown.frames, ..opened }
    }

    /// A text with `show question` opens as its question, unless its reader has asked for the answers before.
    fn first_view(&mut self, draft: Draft, origin: Origin) -> Result<Draft, Mistake> {
        let is_solved = |left: &OpenSequence| left.draft.text() == draft.text() && !left.draft.is_question();
        let returns = origin == Origin::Inside && self.sequence.as_deref().is_some_and(is_solved);
        // Whoever sees the text also sees its `expect` lines.
        let edits = self.options.edit && !draft.show().is_only_question;
        if !draft.show().is_question || returns || edits {
            return Ok(draft);
        }
        match draft.question() {
            // Its author could never correct a text that did not open.
            Err(refusal) if !self.has_text_switch() => {
                self.ui.warn(refused(&refusal));
                Ok(draft)
            }
            question => question,
        }
    }

    /// What students get in place of a text that has `show question`, or why it has no question.
    pub fn students_copy(&self) -> Option<Result<StudentsCopy, String>> {
        self.sequence()?.students_copy()
    }
}

/// A question without its answers, ready to be shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StudentsCopy {
    /// Its lines.
    pub text: String,
    /// The fragment that opens it.
    pub fragment: String,
    /// Its title, which is the author's only if that asks something.
    pub title: String,
}

/// Why a text gives no question, as a sentence.
pub(crate) fn refused(refusal: &Mistake) -> String {
    say!("This text gives no question, because of {refusal}.", refusal)
}

impl OpenSequence {
    fn students_copy(&self) -> Option<Result<StudentsCopy, String>> {
        let copy = |question: Draft| StudentsCopy {
            text: question.text().to_owned(),
            fragment: link::fragment(question.text(), None),
            title: question.title().unwrap_or(say!("Question")).to_owned(),
        };
        let is_question = self.draft.show().is_question && self.lesson_run.is_none();
        is_question.then(|| self.draft.question().map(copy).map_err(|refusal| refused(&refusal)))
    }

    /// Whether its text has answers that a reader may ask for. That of the students' copy has none.
    pub(crate) fn offers_answers(&self) -> bool {
        self.offers_answers
    }

    pub(super) fn new(draft: Draft, cursor: usize) -> Self {
        Self {
            current: Version { text: draft.text().to_owned(), cursor },
            undone: Vec::new(),
            earlier: Vec::new(),
            picture: draft.picture().unwrap_or_default(),
            draft,
            typing: None,
            choosing: None,
            shown: None,
            reading_ms: None,
            wants_text: false,
            offers_answers: true,
            lists_lines: false,
            begun: None,
            lesson_run: None,
            anomalies: OnceCell::new(),
        }
    }

    /// The link to the text, with the cursor's line unless the position is the start.
    pub(crate) fn fragment(&self, model: &Model, position: &Position) -> String {
        let has_moved = *position != Position::default() && self.cursor() != self.draft.opening_line();
        self.lesson_fragment(model)
            .unwrap_or_else(|| link::fragment(self.text(), has_moved.then_some(self.cursor())))
    }

    pub(super) fn let_it_run(&self, model: &mut Model) -> Effects {
        let released = self.draft.released_after(self.step()).map_err(|error| error.to_string());
        match released.and_then(|record| check(&record).map(|_| record).map_err(|error| error.to_string())) {
            Ok(record) => model.take(at_opening(record), Vec::new(), true, Origin::Inside),
            Err(error) => model.ui.refuse(&error),
        }
    }
}

fn line_or_start(line: Option<u64>) -> impl Fn(&Draft) -> usize {
    move |draft| line.map_or(draft.opening_line(), |line| usize::try_from(line).unwrap_or(usize::MAX))
}

fn at_opening(record: RunRecord) -> Opened {
    let position = Position { micros: Some(record.scenario.opens.0 / 1_000), ..Position::default() };
    Opened { record: with_wall_lines(record), item: None, position, badge: None, versus: None }
}
