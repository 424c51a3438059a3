//! Keeps a student's work in the browser's storage or with the host of an embedded page, and says when that fails.

use std::collections::BTreeMap;

use netsplit_scenarios::gallery::course_plan::Kind;
use netsplit_words::say;

use super::super::{Effects, FrameStorage, Model, storing};
use super::learning::Learning;
use super::not_kept::NotKept;
use super::stored_work::{StoredWork, Unreadable};
use super::work::{Work, WorkingCopy};
use super::work_file::Imported;
use crate::browser::Storage;
use crate::parts::WORK;
use crate::state::course_progress;
use crate::state::msg::{Msg, Origin};

/// The characters that SCORM 1.2 grants a package, less one that its start page needs to send them again. Some
/// platforms take more, and others cut the rest off.
const SCORM_ROOM: usize = 4_095;

/// Stands before [`Learning::storage_key`] in the browser's storage.
const ITEM: &str = "netsplit-work ";

/// What is known about the place that keeps the work.
#[derive(Default)]
pub(crate) struct Keeping {
    /// What the host of an embedded page has said last about keeping the work.
    outcome: Option<Result<(), NotKept>>,
    /// Whether the host has ever kept the work. The work then stays out of the browser, which others may use too.
    has_host_kept: bool,
    /// Set if a newer page has stored the work.
    is_newer: bool,
    /// Says what the host has no room for.
    left_out: Option<String>,
    /// The lessons that are not open, so that their work outlives them even without storage.
    closed: Vec<(String, WorkingCopy)>,
    pub(super) imported: Option<Imported>,
}

impl Keeping {
    fn take(&mut self, key: &str) -> WorkingCopy {
        let place = self.closed.iter().position(|(known, _)| known == key);
        place.map(|place| self.closed.remove(place).1).unwrap_or_default()
    }
}

impl Model {
    /// Opens or closes a lesson.
    pub(super) fn replace_lesson(&mut self, lesson: Option<Learning>) {
        self.keeping.closed.extend(self.lesson.take().map(|open| (open.storage_key(), open.work)));
        self.lesson = lesson.map(|mut learning| {
            learning.work = self.keeping.take(&learning.storage_key());
            learning.show_proofs();
            learning
        });
    }

    /// Gives the work on a teacher's lesson its outline, once. A host's work on other versions is taken over then.
    pub(in crate::state::model) fn recognise_lesson(&mut self) {
        let is_with_host = !self.keeps_in_browser();
        let is_new = |it: &&mut Learning| it.own.is_some() && it.work.get().outline.is_none();
        let Some(learning) = self.lesson.as_mut().filter(is_new).filter(|_| !self.options.scorm) else {
            return;
        };
        learning.work.set_outline(learning.outline());
        let mut closed = BTreeMap::new();
        closed.extend(self.keeping.closed.iter().map(|(key, copy)| (key.clone(), copy.get().clone())));
        if let Some(work) = learning.work_in(&closed, false).filter(|_| is_with_host) {
            learning.merge(work);
            self.revision += 1;
        }
    }

    /// Whether work goes into the browser's storage. An embedded page leaves it to a host that keeps it.
    pub(crate) fn keeps_in_browser(&self) -> bool {
        let has_declined = matches!(self.keeping.outcome, Some(Err(NotKept::Unanswered | NotKept::Refused)));
        !self.options.embed || (has_declined && !self.keeping.has_host_kept && !self.options.scorm)
    }

    /// Why the student should take the work along before leaving, if there is a reason.
    pub fn warning_about_work(&self) -> Option<&str> {
        match self.keeping.outcome {
            _ if self.lesson_draft.is_some() => None,
            _ if self.keeping.is_newer => {
                Some(say!("A newer version of this page stored your work, so this one cannot keep it."))
            }
            _ if self.keeps_in_browser() && self.storing.has_failed => Some(storing::refusal()),
            _ if self.keeps_in_browser() => (self.storing.lifetime.frame == Some(FrameStorage::Fleeting))
                .then(|| say!("This browser does not keep your work while Netsplit is inside another site.")),
            Some(Err(reason)) => Some(reason.in_a_course()),
            Some(Ok(())) | None => self.keeping.left_out.as_deref(),
        }
    }

    /// Whether that warning is news to a student who has begun to work.
    pub(crate) fn is_warning_urgent(&self) -> bool {
        !matches!(self.keeping.outcome, Some(Err(NotKept::Preview | NotKept::Review)))
    }

    /// Whether the student has done something in a lesson that nothing has tried to keep yet.
    pub(crate) fn has_work_only_here(&self) -> bool {
        WORK.get().is_err() && self.lesson().is_some_and(|learning| !learning.work.get().is_empty())
    }

    /// Merges the open lesson's work with what is stored, and stores the result. Does nothing unless the work has
    /// changed here, or `has_changed` says that another tab wrote something.
    pub(in crate::state::model) fn keep_lesson(
        &mut self,
        storage: &dyn Storage,
        has_changed: bool,
    ) -> Effects {
        let Some(learning) = self.lesson.as_mut().filter(|_| self.lesson_draft.is_none()) else {
            return Effects::default();
        };
        let is_edited = learning.stored_edits != Some(learning.work.edits());
        if !is_edited && !has_changed {
            return Effects::default();
        }
        let key = learning.storage_key();
        let item = [ITEM, &key].concat();
        let stored = storage.get(&item).map(|json| StoredWork::from_json(&json));
        self.keeping.is_newer = matches!(stored, Some(Err(Unreadable::Newer)));
        let lessons = match stored {
            Some(Ok(stored)) if learning.stored_edits.is_some() => stored.lessons,
            // When the lesson opens, the work on its other versions counts too.
            _ => all_work(storage),
        };
        if let Some(work) = learning.work_in(&lessons, false) {
            learning.merge(work);
        }
        let json = StoredWork::new([(key, learning.work.get().clone())]).to_json();
        let is_stored = !self.keeping.is_newer && storage.set(&item, &json);
        if is_stored {
            learning.work.confirm();
        }
        (learning.stored_edits, learning.has_unread_work) = (Some(learning.work.edits()), false);
        let is_finished = is_edited && learning.next().is_none();
        let is_marked =
            !is_finished || course_progress::finish(storage, Kind::Lesson, &learning.lesson().name);
        // The lesson's panel has the warning.
        self.storing.has_failed = !(is_stored && is_marked);
        let refreshed = self.refresh();
        // Arriving is an edit, and may finish the lesson.
        let arrived = self.follow_work().map(|effects| effects.and(self.keep_lesson(storage, false)));
        refreshed.and(arrived.unwrap_or_default())
    }

    /// Records whether the host keeps what is reported to it.
    pub fn hear_of_keeping(&mut self, outcome: Result<(), NotKept>) {
        if outcome == Err(NotKept::Unanswered) && self.keeping.outcome.is_some() {
            return;
        }
        // A late answer must not get the host the work that was read in the meantime.
        if self.reads_work_of_tabs() && self.holds_work() {
            return;
        }
        self.keeping.outcome = Some(outcome);
        self.keeping.has_host_kept |= outcome.is_ok();
        self.revision += 1;
    }

    /// Whether the work comes from a storage that also has what was done outside the host's pages.
    fn reads_work_of_tabs(&self) -> bool {
        self.keeps_in_browser() && self.storing.lifetime.frame == Some(FrameStorage::SharedWithTabs)
    }

    fn holds_work(&self) -> bool {
        let mut copies =
            self.keeping.closed.iter().map(|(_, copy)| copy).chain(self.lesson().map(|it| &it.work));
        !self.solutions.is_empty() || copies.any(|it| !it.get().is_empty() || !it.get().signature.is_empty())
    }

    /// Takes in the work that the host has kept. If `resumes`, also returns to where the student was.
    pub(crate) fn restore_work(&mut self, packed: &str, resumes: bool) -> Effects {
        let stored = StoredWork::unpack(packed);
        self.keeping.is_newer = matches!(stored, Err(Unreadable::Newer));
        if let Err(Unreadable::Damaged) = stored {
            self.ui.warn(
                say!("The work that the course kept for you is damaged, and was not opened.").to_owned(),
            );
        }
        let Ok(StoredWork { lessons, code, solution, .. }) = stored else { return Effects::default() };
        // One that has passed during this visit is newer.
        self.solutions.splice(..0, solution);
        let mut effects = code
            .filter(|_| resumes && self.sides.exercise().is_some())
            .map(|code| self.update(Msg::Code(code)));
        let open = self.lesson.as_ref().map(Learning::storage_key);
        if let Some(learning) = &mut self.lesson
            && let Some(work) = learning.work_in(&lessons, self.options.scorm)
        {
            let place = work.place;
            learning.merge(work);
            effects =
                if resumes { Some(self.show_place(place.into(), Origin::Host)) } else { self.follow_work() };
        }
        for (key, work) in lessons.into_iter().filter(|(key, _)| open.as_ref() != Some(key)) {
            let mut copy = self.keeping.take(&key);
            copy.merge(work);
            self.keeping.closed.push((key, copy));
        }
        self.revision += 1;
        self.follow_up(effects.unwrap_or_default())
    }

    /// Takes in what another tab or device has changed between two packed states, except where this page has too.
    pub(crate) fn merge_work(&mut self, base: &str, changed: &str) -> Effects {
        let (base, changed) = (StoredWork::unpack(base).unwrap_or_default(), StoredWork::unpack(changed));
        self.keeping.is_newer |= matches!(changed, Err(Unreadable::Newer));
        let Ok(StoredWork { lessons, code, solution, .. }) = changed else { return Effects::default() };
        if self
            .solution()
            .is_none_or(|ours| base.solution.as_ref() == Some(ours) && solution != base.solution)
        {
            self.solutions.extend(solution);
        }
        if let Some(learning) = &mut self.lesson
            && let Some(work) = learning.work_in(&lessons, self.options.scorm)
        {
            learning.work.rebase(learning.work_in(&base.lessons, self.options.scorm).unwrap_or_default());
            learning.merge(work);
        }
        let ours = self.sides.exercise().zip(self.code_in_editor());
        let unchanged =
            ours.filter(|(exercise, ours)| base.code.as_deref().unwrap_or(exercise.skeleton()) == ours);
        let code = code.filter(|code| unchanged.is_some_and(|(_, ours)| ours != *code));
        let effects = code.map(|code| self.update(Msg::Code(code)));
        self.revision += 1;
        self.follow_up(effects.unwrap_or_default())
    }

    /// The work for the host to keep; `None` if it should stay with what it has.
    pub(crate) fn pack_work(&mut self) -> Option<String> {
        if self.reads_work_of_tabs() {
            return None;
        }
        self.recognise_lesson();
        let open = self.lesson.iter().map(|it| (it.storage_key(), it.work.get().clone()));
        let packed = if self.options.scorm {
            let draft = self.sides.exercise().and(self.code_in_editor());
            StoredWork::new(open).with_exercise(draft, self.solution()).pack(SCORM_ROOM)
        } else {
            // Other hosts keep the fragment, which has the draft.
            let closed = self.keeping.closed.iter().map(|(key, copy)| (key.clone(), copy.get().clone()));
            let solution = self.solution().or(self.solutions.last());
            StoredWork::new(closed.chain(open)).with_exercise(None, solution).pack(usize::MAX)
        };
        self.keeping.left_out = match &packed {
            None => Some(
                say!("The course has no room for so much work, so your latest changes are not kept.")
                    .to_owned(),
            ),
            Some((_, keys)) => self.lesson().and_then(|learning| learning.steps_with(keys)).map(|steps| {
                say!(
                    "The course keeps your score, but has no room for your text or link in step {steps}.",
                    steps
                )
            }),
        };
        self.revision += 1;
        let solution_alone =
            || StoredWork::new([]).with_exercise(None, Some(self.solution()?)).pack(SCORM_ROOM);
        packed.or_else(solution_alone).map(|(text, _)| text).filter(|_| !self.keeping.is_newer)
    }
}

impl Learning {
    /// Whether anybody has work on this lesson in the browser. It does not read the work.
    pub(super) fn has_work_in(&self, storage: &dyn Storage) -> bool {
        storage.keys().iter().any(|item| item.starts_with(&[ITEM, &self.keys.lesson].concat()))
    }
}

/// The work on all lessons in this browser.
pub(super) fn all_work(storage: &dyn Storage) -> BTreeMap<String, Work> {
    let items = storage.keys().into_iter().filter(|item| item.starts_with(ITEM));
    let readable = items.filter_map(|item| StoredWork::from_json(&storage.get(&item)?).ok());
    let mut all = BTreeMap::new();
    readable.for_each(|stored| all.extend(stored.lessons));
    all
}
