//! Who is working on a lesson. Several students may share a browser, and a personal lesson has no run without an id.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::fragment::Fragment;

use super::super::{Effects, Model};
use super::change::LessonChange;
use super::keeping::all_work;
use super::learning::Learning;
use super::returning::Awaited;
use super::work::Work;
use crate::browser::Storage;
use crate::state::msg::{Msg, Origin, Panel};

/// A student whose work on the open lesson is saved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedStudent {
    /// Empty for work that was begun without an id.
    pub id: String,
    /// The name on the answer sheet, or else the id.
    pub name: String,
}

impl SavedStudent {
    fn of(id: &str, work: &Work) -> Option<Self> {
        let name = Some(work.signature.trim()).filter(|name| !name.is_empty()).unwrap_or(id);
        (!name.is_empty() || !work.is_empty()).then(|| Self { id: id.to_owned(), name: name.to_owned() })
    }
}

/// What a lesson knows about its student, apart from an id in its link.
#[derive(Default)]
pub(super) struct Attendance {
    /// `None` until the browser's storage has been read.
    saved: Option<Vec<SavedStudent>>,
    identity: Identity,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Identity {
    /// The student has not said who they are, and has not gone on with the work that is shown.
    #[default]
    Assumed,
    Confirmed,
    /// The student has said that the work is someone else's.
    Denied,
}

impl Learning {
    /// The students who can go on with saved work.
    pub fn saved_students(&self) -> Vec<SavedStudent> {
        // A host keeps the work of one student, which is open already.
        let open = || Vec::from_iter(SavedStudent::of(self.student_id(), self.work.get()));
        self.attendance.saved.clone().unwrap_or_else(open)
    }

    /// Whether it shows unsigned work of an earlier visit, which may be another student's.
    pub fn shows_unclaimed_work(&self) -> bool {
        let is_anonymous = self.student().is_none() && self.attendance.identity == Identity::Assumed;
        is_anonymous && self.attendance.saved.iter().flatten().any(|saved| saved.name.is_empty())
    }

    pub(super) fn student_id(&self) -> &str {
        self.student().map_or("", Student::id)
    }

    pub(super) fn confirm_student(&mut self) {
        self.attendance.identity = Identity::Confirmed;
    }

    /// The student with this id, or else with this name.
    fn saved_student(&self, given: &str) -> Option<SavedStudent> {
        let saved = self.saved_students();
        // In a personal lesson, a name must not lead to the run that has no id.
        let has_name = |it: &&SavedStudent| !self.lesson().personal && it.name.eq_ignore_ascii_case(given);
        saved.iter().find(|it| it.id.eq_ignore_ascii_case(given)).or(saved.iter().find(has_name)).cloned()
    }

    fn students_in(&self, stored: &BTreeMap<String, Work>) -> Vec<SavedStudent> {
        let mut ids = BTreeSet::new();
        ids.extend(stored.keys().filter_map(|key| Some(key.split_once('/')?.1)));
        ids.into_iter().filter_map(|id| SavedStudent::of(id, &self.work_of(id, stored, false)?)).collect()
    }
}

impl Model {
    /// Whether the lesson waits to hear who is working on it. Until then, it takes no work and gives no point.
    pub fn asks_for_student(&self) -> bool {
        // A package has the id from its platform, and a preview has no student.
        let may_ask = !self.options.scorm && self.lesson_draft.is_none();
        let Some(learning) = self.lesson().filter(|_| may_ask) else { return false };
        let knows_names = learning.attendance.saved.iter().flatten().any(|saved| !saved.name.is_empty());
        match learning.attendance.identity {
            Identity::Assumed => learning.student().is_none() && (learning.lesson().personal || knows_names),
            Identity::Confirmed => false,
            Identity::Denied => true,
        }
    }

    /// Returns whether the lesson takes this command. A student who works on it has claimed the work that it shows.
    pub(super) fn admit(&mut self, change: &LessonChange) -> bool {
        let is_no_work = matches!(
            change,
            LessonChange::Open(_)
                | LessonChange::Student(_)
                | LessonChange::SomeoneElse
                | LessonChange::Close
                | LessonChange::Edit(_)
        );
        if is_no_work {
            return true;
        }
        if self.asks_for_student() {
            return false;
        }
        self.lesson.iter_mut().filter(|it| it.attendance.saved.is_some()).for_each(Learning::confirm_student);
        true
    }

    /// Looks up who has worked on the open lesson in this browser, once.
    pub(in crate::state::model) fn find_students(&mut self, storage: &dyn Storage) -> Effects {
        let is_due = |it: &&mut Learning| it.attendance.saved.is_none() && self.lesson_draft.is_none();
        let Some(learning) = self.lesson.as_mut().filter(is_due) else { return Effects::default() };
        learning.attendance.saved = Some(learning.students_in(&all_work(storage)));
        self.revision += 1;
        // The id of a link finds the same work as one that is typed. A link to a step or a run stays where it is.
        let id = learning.student_id().to_owned();
        let has_signed = learning.saved_student(&id).is_some_and(|it| it.id.is_empty() && !id.is_empty());
        let resumes = learning.awaited == Some(Awaited::Place);
        if !(has_signed && resumes) {
            return Effects::default();
        }
        // A direct call would link the code of lessons into the part that keeps work.
        self.update(Msg::Lesson(LessonChange::Student(id)))
    }

    pub(super) fn ask_for_student(&mut self) -> Effects {
        if let Some(learning) = &mut self.lesson {
            learning.attendance = Attendance { saved: None, identity: Identity::Denied };
        }
        self.ui.dialog = None;
        self.ui.open(Panel::Lesson);
        self.revision += 1;
        Effects::default()
    }

    /// Opens the lesson with the saved work of this id or name, or else for a new student.
    pub(super) fn go_on_as(&mut self, typed: &str) -> Effects {
        let Some(learning) = self.lesson() else { return Effects::default() };
        let typed = typed.trim();
        let known = learning.saved_student(typed);
        if known.is_none() && typed.is_empty() {
            return Effects::default();
        }
        // Without work or a student, only a link can have led to a later step.
        let is_linked = learning.student().is_none() && learning.work.get().is_empty() && learning.step() > 0;
        let LessonPlace { name, step } = learning.place();
        let place = LessonPlace { name, step: step.filter(|_| is_linked && known.is_none()) };
        let student = Some(known.map_or_else(|| typed.to_owned(), |it| it.id));
        let effects = self.open_lesson(&place, Fragment { student, ..Fragment::default() }, Origin::Inside);
        self.lesson.iter_mut().for_each(Learning::confirm_student);
        self.revision += 1;
        effects
    }
}
