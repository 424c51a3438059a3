//! Matches a student's work with the questions of the open lesson, which may have been edited since.

use std::collections::BTreeMap;

use netsplit_scenarios::lesson::naming::{key_of, keys};
use netsplit_scenarios::lesson::own;
use netsplit_scenarios::lesson::own::OwnLesson;
use netsplit_scenarios::lesson::solution::{CheckRequest, check_against, right_choice_at};
use netsplit_scenarios::lesson::student::Student;
use netsplit_scenarios::lesson::{Lesson, find};
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::pausing::finish;
use netsplit_sim::time::SimTime;

use super::change::Spot;
use super::learning::Learning;
use super::work::{Attempts, Proof, Work};

/// What stored work calls a lesson and its questions. None of it depends on the reader's language.
pub(crate) struct Keys {
    /// Titles without Latin letters give all lessons the same name, so this covers the title too.
    pub(crate) lesson: String,
    /// Changes with the tasks of a teacher's lesson, and with what describes them, but not with its prose.
    version: Option<String>,
    /// Changes with every edit.
    pub(super) edition: String,
    questions: BTreeMap<Spot, String>,
}

impl Keys {
    pub(super) fn of(lesson: &Lesson, own: Option<&OwnLesson>) -> Self {
        let ours = find(&lesson.name).ok();
        let english = ours.and_then(|item| item.english().ok());
        let text = own.map(|own| own.fragment().to_string()).unwrap_or_default();
        let questions = keys(english.as_ref().unwrap_or(lesson));
        let mut parts = vec![&*lesson.digest, &lesson.summary, &lesson.topic];
        parts.extend(lesson.steps.iter().map(|step| &*step.title));
        parts.extend(questions.iter().map(|(.., key)| &**key));
        let version = own.map(|_| key_of(&parts));
        // Collecting would link a sort.
        let mut by_spot = BTreeMap::new();
        by_spot.extend(questions.into_iter().map(|(step, block, key)| (Spot { step, block }, key)));
        Self {
            lesson: own.map_or_else(|| lesson.name.clone(), |_| ["own-", &key_of(&[&lesson.title])].concat()),
            version,
            edition: key_of(&[ours.map_or(&text, |item| item.document())]),
            questions: by_spot,
        }
    }

    pub(crate) fn at(&self, spot: Spot) -> &str {
        self.questions.get(&spot).map_or("", String::as_str)
    }

    /// Whether a question or a prediction of the lesson has this key.
    pub(super) fn has(&self, key: &str) -> bool {
        self.all().any(|it| it == key)
    }

    /// The keys of the questions and predictions, in their order.
    pub(super) fn all(&self) -> impl Iterator<Item = &str> {
        self.questions.values().map(String::as_str)
    }
}

/// An answer to a prediction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Predicted {
    /// The choice.
    pub choice: usize,
    /// The choice that came true, once the run has revealed it.
    pub right: Option<usize>,
}

impl Learning {
    pub(super) fn storage_key(&self) -> String {
        self.storage_key_of(self.student_id())
    }

    pub(super) fn storage_key_of(&self, student: &str) -> String {
        let version = self.keys.version.as_ref().map(|it| [".", it].concat()).unwrap_or_default();
        [&*self.keys.lesson, &version, "/", student].concat()
    }

    /// Decides the order of this student's choices, in every version of the lesson.
    fn shuffling_key(&self) -> String {
        let title = &self.lesson().title;
        let is_ambiguous = self.own.is_some() && !own::is_whole_in_name(title);
        let suffix = if is_ambiguous { ["-", &key_of(&[title])].concat() } else { String::new() };
        [&*self.keys.lesson, &suffix, "/", self.student_id()].concat()
    }

    fn attempts(&self, spot: Spot) -> Option<&Attempts> {
        self.work.get().predictions.get(self.keys.at(spot))
    }

    pub(super) fn attempts_mut(&mut self, spot: Spot) -> &mut Attempts {
        self.work.edit().predictions.entry(self.keys.at(spot).to_owned()).or_default()
    }

    /// The prediction on screen at this spot.
    pub fn predicted(&self, spot: Spot) -> Option<Predicted> {
        let attempts = self.attempts(spot)?;
        Some(Predicted { choice: attempts.choice?, right: attempts.right.filter(|_| attempts.is_revealed) })
    }

    /// The attempt that counts, which is the first that was played.
    pub fn counted(&self, spot: Spot) -> Option<Predicted> {
        let (attempts, choices) = (self.attempts(spot)?, self.predict(spot)?.choices.len());
        Some(Predicted { choice: attempts.counted().filter(|it| *it < choices)?, right: attempts.right })
    }

    /// The choices of a prediction in their order on screen, which is the same at each visit of a student.
    pub fn order_of_choices(&self, spot: Spot) -> Vec<usize> {
        let mut order = Vec::from_iter(0..self.predict(spot).map_or(0, |predict| predict.choices.len()));
        if self.own.as_ref().is_none_or(|own| own.shuffles) {
            order.sort_by_key(|choice| {
                key_of(&[&self.shuffling_key(), self.keys.at(spot), &choice.to_string()])
            });
        }
        order
    }

    /// The answer given at this spot.
    pub fn answer(&self, spot: Spot) -> &str {
        self.work.get().answers.get(self.keys.at(spot)).map_or("", String::as_str)
    }

    /// The answers to questions that have been reworded or removed.
    pub(crate) fn outdated_answers(&self) -> impl Iterator<Item = &str> {
        let answers = self.work.get().answers.iter().filter(|(_, text)| !text.is_empty());
        answers.filter(|(key, _)| !self.keys.has(key)).map(|(_, text)| &**text)
    }

    /// The name or id for the answer sheet.
    pub fn signature(&self) -> &str {
        let typed = self.work.get().signature.trim();
        self.student().filter(|_| typed.is_empty()).map_or(typed, Student::id)
    }

    /// The student's points, and the most there are.
    pub fn points(&self) -> (usize, usize) {
        let made = self.keys.questions.keys().filter(|spot| self.counted(**spot).is_some()).count();
        (self.lesson().points(self.goals.count_met(), made), self.lesson().most_points())
    }

    /// The numbers of the steps that have these questions or goals, if any has.
    pub(super) fn steps_with(&self, keys: &[String]) -> Option<String> {
        let questions = self.keys.questions.iter().map(|(spot, key)| (spot.step, key));
        let all = questions.chain(self.lesson().goals().map(|(step, goal)| (step, &goal.name)));
        let found = Vec::from_iter(all.filter(|(_, key)| keys.contains(key)).map(|(step, _)| step + 1));
        let steps = (1..=self.lesson().steps.len()).filter(|step| found.contains(step));
        steps.map(|step| step.to_string()).reduce(|list, step| [list, step].join(", "))
    }

    pub(super) fn merge(&mut self, stored: Work) {
        let (before, place) = (self.work.get().clone(), stored.place);
        self.work.merge(stored);
        if self.awaited.is_some() || *self.work.get() != before {
            self.arrived = Some(place.into());
        }
        if self.work.get().proofs != before.proofs {
            self.show_proofs();
        }
    }

    pub(super) fn prove(&mut self, goal: &str, at: SimTime, link: String) {
        let proof = Proof { edition: self.keys.edition.clone(), nanos: at.0, link };
        self.work.edit().proofs.insert(goal.to_owned(), proof);
        if let Some(place) = self.place_of_goal(goal) {
            self.work.edit().runs.remove(&place.key());
        }
        self.goals.set_met(self.proofs());
    }

    /// Called when the proofs have come from elsewhere.
    pub(super) fn show_proofs(&mut self) {
        self.goals.set_met(self.proofs());
        self.goals.forget_run();
        self.has_checked_proofs = false;
    }

    fn proofs(&self) -> Vec<Option<(SimTime, String)>> {
        let of = |goal: &str| self.work.get().proofs.get(goal).filter(|it| it.edition == self.keys.edition);
        self.lesson()
            .goals()
            .map(|(_, goal)| of(&goal.name).map(|it| (SimTime(it.nanos), it.link.clone())))
            .collect()
    }

    /// Records which choice comes true in each prediction that has been played, whether or not the student watches it
    /// to the end. An edit of the lesson may change that choice.
    fn settle_predictions(&mut self) {
        let is_due = |it: &Attempts| it.first.or(it.right).is_some() && it.edition != self.keys.edition;
        let spots = self.keys.questions.keys().copied();
        for spot in Vec::from_iter(spots.filter(|spot| self.attempts(*spot).is_some_and(is_due))) {
            // A run that does not open was reported when it was played.
            let right = finish(right_choice_at(self.lesson(), (spot.step, spot.block), self.student()))
                .ok()
                .flatten();
            let edition = self.keys.edition.clone();
            let attempts = self.attempts_mut(spot);
            (attempts.right, attempts.edition) = (right, edition);
        }
    }

    /// Checks the work that has not been checked against this edition. Returns whether anything changed.
    pub(super) fn check_work(&mut self) -> bool {
        let edits = self.work.edits();
        self.settle_predictions();
        if !std::mem::replace(&mut self.has_checked_proofs, true) {
            for (goal, proof) in self.work.get().proofs.clone() {
                if proof.edition != self.keys.edition
                    && let Some(at) = self.when_met(&goal, &proof.link)
                {
                    self.prove(&goal, at, self.with_own_name(proof.link));
                    self.arrived = Some(self.bookmark());
                }
            }
        }
        self.work.edits() != edits
    }

    /// Judges a link as the teacher's grading will.
    fn when_met(&self, goal: &str, link: &str) -> Option<SimTime> {
        let asked =
            CheckRequest { lesson: None, goal: Some(goal.to_owned()), student: self.student().cloned() };
        let report = finish(check_against(self.lesson(), &parse_fragment(link).ok()?, &asked)).ok()?;
        Some(report.goals.first().filter(|goal| goal.counts())?.met?.time)
    }
}
