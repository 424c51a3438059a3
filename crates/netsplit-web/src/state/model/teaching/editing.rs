//! Editing a lesson. The preview is the open lesson itself, which keeps the last text without errors.

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson::Lesson;
use netsplit_scenarios::lesson::markdown::MarkdownError;
use netsplit_scenarios::lesson::own::{self, MARKDOWN, OwnLesson};

use super::super::{Address, Effects, Model};
use super::change::LessonEdit;
use super::learning::Learning;
use super::own_lesson;
use crate::state::msg::{Origin, Panel};

/// The state of the editor.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonDraft {
    /// The text.
    pub text: String,
    /// What the text was at the last preview.
    pub read: Result<Rc<OwnLesson>, MarkdownError>,
    /// Differs for each text that is opened, so that one draft is not taken for an edit of another.
    pub opening: u64,
    /// The line of the caret, until the preview has followed it.
    caret: Option<usize>,
}

impl Model {
    /// The lesson that is being edited.
    pub fn lesson_draft(&self) -> Option<&LessonDraft> {
        self.lesson_draft.as_ref()
    }

    pub(crate) fn edit_lesson(&mut self, edit: LessonEdit) -> Result<Effects, Missing> {
        // The checks of a lesson follow its links, which may lead to any protocol.
        needs::all_protocols().and(MARKDOWN.get())?;
        self.revision += 1;
        let (text, caret) = match (edit, &mut self.lesson_draft) {
            (LessonEdit::Copy, _) => {
                let Some(open) = &self.lesson else { return Ok(Effects::default()) };
                let ours = own::source(&open.lesson().name)?;
                (open.own.as_ref().map_or(ours, |own| own.text()).to_owned(), None)
            }
            (LessonEdit::Open(text), _) => {
                (self.ui.dialog, self.lesson_draft) = (None, None);
                (text, None)
            }
            (LessonEdit::Type(text), Some(draft)) => {
                draft.text = text;
                return Ok(Effects::default());
            }
            (LessonEdit::Follow(line), Some(draft)) => {
                draft.caret = Some(line);
                return Ok(self.follow_caret().unwrap_or_default());
            }
            (LessonEdit::Preview, Some(draft)) => (draft.text.clone(), draft.caret),
            (LessonEdit::AddRun, Some(draft)) => {
                let shown = &self.sides.active;
                (own::with_step(&draft.text, shown.record(), shown.run().now()), Some(usize::MAX))
            }
            (LessonEdit::Close, _) | (_, None) => {
                self.lesson_draft = None;
                return Ok(Effects::default());
            }
        };
        let read = own_lesson::read(&text)?;
        let opening = self.lesson_draft().map_or(self.revision, |draft| draft.opening);
        self.lesson_draft = Some(LessonDraft { text, read: read.clone(), opening, caret });
        let effects = read.map(|own| self.preview(own)).unwrap_or_default();
        Ok(self.follow_caret().unwrap_or(effects))
    }

    /// Replaces the open lesson. What the teacher has done on the stage stays, unless the step's settings changed.
    fn preview(&mut self, own: Rc<OwnLesson>) -> Effects {
        let mut learning = Learning::new(own.lesson.clone(), Some(own), None);
        let before = self.lesson.take();
        learning.turn_to(before.as_ref().map(Learning::bookmark).unwrap_or_default());
        let place = learning.bookmark();
        let kept = before.filter(|it| {
            it.step() == place.step && have_same_stage(it.lesson(), learning.lesson(), place.step)
        });
        learning.shows = kept.as_ref().and_then(|it| it.shows);
        learning.noted_run = Some(Rc::clone(self.sides.active.shared_record()));
        self.lesson = Some(learning);
        if kept.is_none() {
            return self.show_place(place, Origin::Host);
        }
        self.ui.open(Panel::Lesson);
        Effects { link: true, address: Address::Replace, ..Effects::default() }
    }

    /// Turns to the beat with the caret, once the preview has the current text. `None` if nothing moves.
    fn follow_caret(&mut self) -> Option<Effects> {
        let draft = self.lesson_draft.as_mut()?;
        let own = draft.read.as_ref().ok().filter(|own| own.text() == draft.text)?;
        let place = own.place_of(draft.caret.take()?).into();
        (self.lesson()?.bookmark() != place).then(|| self.show_place(place, Origin::Host))
    }
}

fn have_same_stage(one: &Lesson, other: &Lesson, step: usize) -> bool {
    let mut steps = one.steps.iter().zip(&other.steps).take(step + 1);
    one.setting == other.setting && steps.all(|(one, other)| one.stage == other.stage)
}
