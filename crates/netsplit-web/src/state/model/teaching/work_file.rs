//! Unfinished work as a file, from which a student can go on after the browser has deleted it.

use netsplit_parts::Missing;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::link::Position;
use netsplit_scenarios::link::fragment::Fragment;
use netsplit_words::say;
use serde_json::Value;

use super::super::{Effects, Model};
use super::learning::Learning;
use super::stored_work::StoredWork;
use super::work::Work;
use crate::state::msg::Origin;

/// A file with the work on one lesson or exercise, and the link that opens it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkFile {
    /// The name to save it under.
    pub name: String,
    /// Its JSON.
    pub text: String,
}

/// Work from a file, until it is known whose it is and what the browser still has.
pub(super) struct Imported {
    lesson: String,
    work: Work,
}

/// Whether a text is meant to be such a file.
pub(crate) fn is_work_file(text: &str) -> bool {
    text.contains("\"lessons\"")
        && serde_json::from_str::<Value>(text)
            .is_ok_and(|json| json["work"].is_u64() && json["link"].is_string())
}

impl Learning {
    /// The link to the lesson for this student. Without a step, it opens where the student has stopped.
    pub(crate) fn link(&self, step: Option<u16>) -> String {
        let lesson = Some(LessonPlace { name: self.lesson().name.clone(), step });
        let student = self.student().map(|student| student.id().to_owned());
        let mut fragment = Fragment { lesson, student, ..Fragment::default() };
        self.own.iter().for_each(|own| own.attach_to(&mut fragment));
        fragment.to_string()
    }
}

impl Model {
    /// The file of the lesson or the exercise that is open.
    pub fn work_file(&self) -> Option<WorkFile> {
        let (name, stored, link) = match self.lesson() {
            Some(learning) => {
                let stored = StoredWork::new([(learning.storage_key(), learning.work.get().clone())]);
                (&*learning.lesson().name, stored, learning.link(None))
            }
            // The link to a run has the code and its exercise.
            None => {
                (self.sides.exercise()?.title(), StoredWork::new([]), self.fragment(&Position::default()))
            }
        };
        let name = ["netsplit-", &name.replace(|it: char| !it.is_alphanumeric(), "-"), "-work.json"].concat();
        Some(WorkFile { name, text: stored.with_link(link).to_json() })
    }

    /// Opens the lesson or the exercise of such a file.
    pub(crate) fn open_work_file(&mut self, text: &str) -> Result<Effects, Missing> {
        let Ok(StoredWork { link: Some(link), lessons, .. }) = StoredWork::from_json(text) else {
            return Ok(self.ui.refuse(say!("this file of saved work is damaged, or needs a newer version")));
        };
        let effects = self.open(&link, Origin::Inside)?;
        if let Some(learning) = &mut self.lesson
            && let Some(work) = learning.work_in(&lessons, false)
        {
            // The work fits only the run that the file's link names.
            if learning.lesson().personal {
                learning.confirm_student();
            }
            self.keeping.imported = Some(Imported { lesson: learning.keys.lesson.clone(), work });
        }
        Ok(effects)
    }

    /// Adds what the file has and the open work lacks. Work in the browser may be newer, so it stays as it is.
    pub(in crate::state::model) fn take_in_file(&mut self) -> Effects {
        if self.asks_for_student() {
            return Effects::default();
        }
        let Some((Imported { lesson, work }, learning)) =
            self.keeping.imported.take().zip(self.lesson.as_mut())
        else {
            return Effects::default();
        };
        if learning.keys.lesson != lesson {
            return Effects::default();
        }
        let place = if learning.work.get().is_empty() { work.place } else { learning.work.get().place };
        learning.work.edit().fill_from(work);
        learning.show_proofs();
        learning.confirm_student();
        self.show_place(place.into(), Origin::Host).and(self.refresh())
    }
}
