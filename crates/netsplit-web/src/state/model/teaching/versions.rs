//! Work is stored under its lesson's title. After a teacher has corrected the title, the work is recognised by its
//! questions and goals.

use std::collections::BTreeMap;

use netsplit_scenarios::lesson::own;
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::link::fragment::parse_fragment;

use super::learning::Learning;
use super::work::Work;

impl Learning {
    /// This student's work on this lesson, out of stored work by lesson and student.
    pub(super) fn work_in(&self, stored: &BTreeMap<String, Work>) -> Option<Work> {
        stored.get(&self.storage_key()).cloned().or_else(|| self.work_under_another_title(stored))
    }

    fn work_under_another_title(&self, stored: &BTreeMap<String, Work>) -> Option<Work> {
        self.own.as_ref()?;
        let student = self.student().map_or("", Student::id);
        let is_candidate = |key: &str| {
            key.split_once('/').is_some_and(|(lesson, id)| own::is_named_so(lesson) && id == student)
        };
        let (work, (questions, _)) = stored
            .iter()
            .filter(|(key, _)| is_candidate(key))
            .map(|(_, work)| (work, self.matches_in(work)))
            // Lessons that began as copies of each other can share a question or two.
            .filter(|(work, (questions, goals))| {
                2 * (questions + goals) > work.predictions.len() + work.answers.len() + work.proofs.len()
            })
            .max_by_key(|(_, matches)| *matches)?;
        // A goal's name is weak evidence. Its proof is checked again, but nothing else can be.
        Some(if questions > 0 {
            work.clone()
        } else {
            Work { proofs: work.proofs.clone(), ..Work::default() }
        })
    }

    /// How many of the questions and of the goals in some work this lesson has.
    fn matches_in(&self, work: &Work) -> (usize, usize) {
        let questions = work.predictions.keys().chain(work.answers.keys()).filter(|key| self.keys.has(key));
        let goals = work.proofs.keys().filter(|goal| self.lesson().goal(goal).is_ok());
        (questions.count(), goals.count())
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
