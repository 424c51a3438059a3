//! Opening a teacher's own lesson, from a link or a file.

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::lesson::markdown::MarkdownError;
use netsplit_scenarios::lesson::own::{self, MARKDOWN, OwnLesson};
use netsplit_scenarios::lesson::verify;
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};
use netsplit_words::say;

use super::super::{Effects, Model};
use super::change::LessonEdit;
use crate::parts::LESSON_EDITOR;
use crate::state::msg::Origin;

/// Checks that everything is loaded that the lesson of a link needs.
pub(crate) fn needs_of(place: &LessonPlace, fragment: &Fragment) -> Result<(), Missing> {
    match fragment.clone().take_markdown() {
        Some(Ok(text)) => MARKDOWN.get()?.lesson(&text).map_or(Ok(()), |own| needs::of_steps(&own.lesson)),
        _ => needs::of_lesson(&place.name),
    }
}

/// A lesson that can be shown, or its first error.
pub(crate) fn read(text: &str) -> Result<Result<Rc<OwnLesson>, MarkdownError>, Missing> {
    let read = MARKDOWN.get()?.lesson(text);
    read.iter().try_for_each(|own| needs::of_steps(&own.lesson))?;
    Ok(read.and_then(|own| verify::errors(&own).into_iter().next().map_or(Ok(Rc::new(own)), Err)))
}

pub(crate) fn refusal(MarkdownError { line, problem }: MarkdownError) -> String {
    say!("the lesson has an error in line {line}: {problem}", line, problem)
}

impl Model {
    /// Takes the lesson out of a link. A link without the text can still name the lesson that is open.
    pub(super) fn own_lesson_in(
        &self,
        place: &LessonPlace,
        fragment: &mut Fragment,
    ) -> Result<Option<Rc<OwnLesson>>, String> {
        let open = self.lesson().and_then(|learning| learning.own.clone());
        let Some(text) = fragment.take_markdown() else {
            return Ok(open.filter(|own| own.lesson.name == place.name));
        };
        let text = text.map_err(|error| error.to_string())?;
        // `needs_of` has loaded the parts.
        let linked = read(&text).ok().transpose().map_err(refusal)?;
        // The open lesson may have its solutions, which the link lacks.
        Ok(linked.map(|linked| open.filter(|open| open.fragment() == linked.fragment()).unwrap_or(linked)))
    }

    /// Opens a file. The link that named it may give the step and the student. Errors are shown in the editor.
    pub(crate) fn open_lesson_text(&mut self, text: &str, link: &str) -> Result<Effects, Missing> {
        let Fragment { lesson, student, .. } = parse_fragment(link).unwrap_or_default();
        let fragment = Fragment { student, ..Fragment::default() };
        match read(text)? {
            Ok(own) => Ok(self.show_lesson(&lesson.unwrap_or_default(), Some(own), fragment, Origin::Inside)),
            Err(error) if self.options.embed || text.len() > own::BYTES => {
                Ok(self.ui.refuse(&refusal(error)))
            }
            Err(_) => (LESSON_EDITOR.get()?.edit)(self, LessonEdit::Open(text.to_owned())),
        }
    }
}
