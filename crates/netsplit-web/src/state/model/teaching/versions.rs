//! Each version of a teacher's lesson has its own stored work, so nothing that a student does in one deletes work in
//! another. A version takes over a copy of the work on the one before. Lessons have no ids, so their texts decide
//! whether two are versions of one lesson.

use std::collections::BTreeMap;

use netsplit_scenarios::lesson::naming::key_of;
use netsplit_scenarios::lesson::own;
use netsplit_scenarios::link::fragment::parse_fragment;
use serde::{Deserialize, Serialize};

use super::learning::Learning;
use super::work::{Work, add_missing};

/// Beside a new title, one paragraph in this many may have changed.
const PARAGRAPHS_PER_CORRECTION: usize = 8;

/// What stored work knows of the lesson that it was done on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Outline {
    title: String,
    /// The key of its scenarios, questions and goals together.
    tasks: String,
    /// The key of each paragraph, without the title.
    paragraphs: Vec<String>,
}

impl Outline {
    fn is_same_lesson(&self, other: &Self) -> bool {
        let shared = self.paragraphs.iter().filter(|it| other.paragraphs.contains(it)).count();
        let (ours, theirs) = (self.paragraphs.len(), other.paragraphs.len());
        if self.title == other.title {
            return self.tasks == other.tasks || 2 * shared > ours.min(theirs);
        }
        let most = ours.max(theirs);
        // “Week 4” follows “Week 3”, however much of it was copied.
        let is_next = self.has_number_beyond(other) && other.has_number_beyond(self);
        self.tasks == other.tasks && most - shared <= most / PARAGRAPHS_PER_CORRECTION && !is_next
    }

    fn has_number_beyond(&self, other: &Self) -> bool {
        numbers(&self.title).any(|ours| numbers(&other.title).all(|theirs| theirs != ours))
    }
}

fn numbers(title: &str) -> impl Iterator<Item = &str> {
    title.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty())
}

impl Learning {
    /// `None` for a lesson of ours, whose name is its id.
    pub(super) fn outline(&self) -> Option<Outline> {
        let text = self.own.as_ref()?.for_students();
        let lines = Vec::from_iter(text.lines().map(str::trim).filter(|line| !line.starts_with("title")));
        let scenarios = lines.iter().copied().filter(|line| line.starts_with("scenario"));
        let goals = self.lesson().goals().map(|(_, goal)| &*goal.name);
        Some(Outline {
            title: self.lesson().title.clone(),
            tasks: key_of(&Vec::from_iter(scenarios.chain(self.keys.all()).chain(goals))),
            paragraphs: lines.split(|line| line.is_empty()).filter(|it| !it.is_empty()).map(key_of).collect(),
        })
    }

    /// This student's work on this lesson, out of stored work by lesson and student. In a package, all of that was
    /// done in the same activity of a course.
    pub(super) fn work_in(&self, stored: &BTreeMap<String, Work>, is_package: bool) -> Option<Work> {
        self.work_of(self.student_id(), stored, is_package)
    }

    /// The work on this lesson of the student with this id.
    pub(super) fn work_of(
        &self,
        student: &str,
        stored: &BTreeMap<String, Work>,
        is_package: bool,
    ) -> Option<Work> {
        let ours = stored.get(&self.storage_key_of(student));
        let later = self.latest_other_version(student, stored, is_package);
        let Some(other) = later.filter(|it| ours.is_none_or(|ours| it.generation > ours.generation)) else {
            return ours.cloned();
        };
        let generation = other.generation.saturating_add(1);
        let Some(mut work) = ours.cloned() else { return Some(Work { generation, outline: None, ..other }) };
        // The teacher has undone an edit, and the student has gone on in between.
        add_missing(&mut work.predictions, other.predictions, &|key| self.keys.has(key));
        add_missing(&mut work.answers, other.answers, &|key| self.keys.has(key));
        add_missing(&mut work.proofs, other.proofs, &|goal| self.lesson().goal(goal).is_ok());
        Some(Work { generation, ..work })
    }

    fn latest_other_version(
        &self,
        student: &str,
        stored: &BTreeMap<String, Work>,
        is_package: bool,
    ) -> Option<Work> {
        let (outline, own_key) = (self.outline()?, self.storage_key_of(student));
        let versions = stored.iter().filter(|(key, _)| **key != own_key).filter_map(|(key, work)| {
            let (lesson, _) = key.split_once('/').filter(|it| own::is_named_so(it.0) && it.1 == student)?;
            let has_title = lesson.starts_with(&self.keys.lesson);
            let work = match &work.outline {
                Some(other) => outline.is_same_lesson(other).then(|| work.clone()),
                None if has_title => Some(work.clone()),
                None => self.recognised(work, is_package),
            };
            Some((has_title, work?))
        });
        versions.max_by_key(|(has_title, work)| (work.generation, *has_title)).map(|(_, work)| work)
    }

    /// Work under another title that has no outline: a package has no room for one, and earlier releases stored none.
    fn recognised(&self, work: &Work, is_package: bool) -> Option<Work> {
        let asked = work.predictions.keys().chain(work.answers.keys());
        let questions = asked.filter(|key| self.keys.has(key)).count();
        let goals = work.proofs.keys().filter(|goal| self.lesson().goal(goal).is_ok()).count();
        // Lessons that began as copies of each other can share a question or two.
        let is_most =
            2 * (questions + goals) > work.predictions.len() + work.answers.len() + work.proofs.len();
        if is_most && questions == 0 {
            // A goal's name is weak evidence. Its proof is checked again, but nothing else can be.
            return Some(Work { proofs: work.proofs.clone(), ..Work::default() });
        }
        (is_most && (is_package || questions + goals > 1)).then(|| work.clone())
    }

    /// The link of a proof, naming the lesson as it is called today, which is what grading looks for.
    pub(super) fn with_own_name(&self, link: String) -> String {
        let Ok(mut fragment) = parse_fragment(&link) else { return link };
        let name = &self.lesson().name;
        let Some(place) = fragment.lesson.as_mut().filter(|place| place.name != *name) else { return link };
        place.name.clone_from(name);
        fragment.to_string()
    }
}
