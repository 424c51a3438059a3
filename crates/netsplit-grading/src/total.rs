//! One student's points for a lesson or an exercise.

use std::collections::BTreeMap;

use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::lesson::solution::CheckRequest;
use netsplit_scenarios::lesson::student::Student;
use netsplit_words::say;

use crate::attempts::{self, Attempt};
use crate::handed_in::{Ids, Submission, fragment_of};
use crate::marks::{self, Mark};
use crate::predictions::AnswerKey;
use crate::version;

/// The teacher's copy of what is graded.
pub enum Assignment {
    /// A lesson.
    Lesson(Box<AnswerKey>),
    /// An exercise, with the seed of its searches if the teacher has given one.
    Exercise(Box<Exercise>, Option<u64>),
}

/// A row of the gradebook.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Total {
    /// The student's name.
    pub name: String,
    /// The student's ids.
    pub known_as: Ids,
    /// Set if it is unclear who this is.
    pub(crate) is_unidentified: bool,
    /// At most [`Assignment::most_points`]; `None` if the work belongs to another version of the lesson.
    pub points: Option<usize>,
    /// The number of correct predictions; `None` if none were handed in.
    pub right_predictions: Option<usize>,
    /// The runs behind the points.
    pub runs: Vec<GradedRun>,
    /// Why points are missing, and what the teacher should check.
    pub notes: Vec<String>,
}

/// A run that the teacher can open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GradedRun {
    /// Its goal, or what it shows.
    pub label: String,
    /// Whether it earned a point.
    pub counts: bool,
    /// Only the fragment, since a student's link must not choose the site that the teacher visits.
    pub fragment: String,
}

impl Assignment {
    /// Its title.
    pub fn title(&self) -> &str {
        match self {
            Self::Lesson(key) => &key.lesson.title,
            Self::Exercise(exercise, _) => exercise.title(),
        }
    }

    /// What full marks are.
    pub fn most_points(&self) -> usize {
        match self {
            Self::Lesson(key) => key.lesson.most_points(),
            Self::Exercise(..) => 1,
        }
    }

    /// The number of its predictions.
    pub fn predictions(&self) -> usize {
        match self {
            Self::Lesson(key) => key.lesson.predictions().count(),
            Self::Exercise(..) => 0,
        }
    }

    /// Names the students whose work belongs to another version, if there are any.
    pub fn warning(&self, students: &[Submission]) -> Option<String> {
        match self {
            Self::Lesson(key) => version::warning(students, &key.lesson),
            Self::Exercise(..) => None,
        }
    }

    /// Grades a student. Whatever is wrong with the submission becomes a note.
    pub async fn total(&self, student: &Submission) -> Total {
        let mut total = Total {
            name: student.shown_name().to_owned(),
            known_as: student.known_as.clone(),
            is_unidentified: student.is_unidentified,
            notes: [&student.doubts[..], &student.likenesses].concat(),
            ..Total::default()
        };
        match self {
            Self::Lesson(key) => total.add_lesson(key, student).await,
            Self::Exercise(exercise, seed) => total.add_exercise(exercise, *seed, student).await,
        }
        total.notes.dedup();
        total
    }
}

impl Total {
    async fn add_lesson(&mut self, key: &AnswerKey, student: &Submission) {
        let lesson = &key.lesson;
        if let Some(refusal) = version::refusal(student, lesson) {
            return self.notes.push(refusal);
        }
        let (of_this_version, note) = version::without_others(student, lesson).unzip();
        let student = of_this_version.as_ref().unwrap_or(student);
        self.notes.extend(note);
        if !student.has_answers() {
            self.points = Some(0);
            return self.notes.push(student.why_missing());
        }
        let other = student.lesson().filter(|name| *name != lesson.name);
        self.notes.extend(other.iter().map(|name| say!("this work names another lesson, {name}", name)));
        if student.ticked_goals > student.links.len() {
            self.notes.push(
                say!("the sheet ticks a goal whose link is missing; ask for the sheet as a file").to_owned(),
            );
        }
        self.notes.extend(note_on_seed(student).filter(|_| lesson.personal));
        let mut all = Vec::new();
        for link in &student.links {
            all.extend(marks::tried(&CheckRequest::default(), Some(lesson), student, link).await);
        }
        self.notes.extend(all.iter().filter_map(|mark| Some(mark.result.as_ref().err()?.to_string())));
        let best = marks::best_of(all);
        best.iter().for_each(|mark| self.add_mark(mark));
        if let goals @ [_, ..] = &marks::omitted(lesson, &best)[..] {
            self.notes.push(say!("goals that were not handed in: {goals}", goals = goals.join(", ")));
        }
        let (met, made) =
            (best.iter().filter(|mark| mark.counts()).count(), self.add_predictions(key, student).await);
        // Without goals and predictions, any work on the lesson earns the point, but not work on another.
        let points = if met + made == 0 && student.lesson().as_ref() != Some(&lesson.name) {
            0
        } else {
            lesson.points(met, made)
        };
        self.points = Some(points);
        if points > 0 && met + made == 0 {
            self.notes
                .push(say!("the point is only for handing in; written answers may be blank").to_owned());
        }
    }

    fn add_mark(&mut self, mark: &Mark) {
        let Ok((_, checked)) = &mark.result else { return };
        let goal = &checked.goal;
        self.add_run(goal, mark.counts(), &mark.link);
        if !checked.differences.is_empty() {
            self.notes.push(say!(
                "{goal} does not count: {reasons}",
                goal,
                reasons = checked.differences.join("; ")
            ));
        } else if !mark.counts() {
            self.notes.push(say!("{goal} is not met", goal));
        }
    }

    /// Returns how many of the lesson's predictions were made.
    async fn add_predictions(&mut self, key: &AnswerKey, student: &Submission) -> usize {
        let said = student.fragments().find_map(|fragment| fragment.student);
        let owner = student.owner_of_seed(said.as_deref()).and_then(Student::new);
        let mut is_right = BTreeMap::new();
        for predicted in &student.predictions {
            // Every lesson has a prediction 1.2, but a key belongs to one wording.
            if predicted.key.is_none()
                && predicted.lesson.as_ref().is_some_and(|name| *name != key.lesson.name)
            {
                continue;
            }
            match key.right_choice(predicted, owner.as_ref()).await {
                // Handing in each choice once gains nothing.
                Ok(Some(right)) => {
                    *is_right.entry(key.spot_of(predicted)).or_insert(true) &= right == predicted.choice;
                }
                Ok(None) => self
                    .notes
                    .push(say!("a prediction was not graded, since the lesson has changed").to_owned()),
                Err(error) => self.notes.push(error.to_string()),
            }
        }
        let (made, all) = (is_right.len(), key.lesson.predictions().count());
        let has_sheet = made > 0 || student.sheet.is_some();
        self.right_predictions = has_sheet.then(|| is_right.values().filter(|it| **it).count());
        if made < all && (has_sheet || key.lesson.goals().next().is_none()) {
            self.notes.push(say!("{made} of {all} predictions were graded", made, all));
        }
        made
    }

    async fn add_exercise(&mut self, exercise: &Exercise, seed: Option<u64>, student: &Submission) {
        let Attempt { grade, origin, .. } = attempts::best(exercise, student, seed).await;
        self.points = Some(grade.has_passed.into());
        if !student.links.is_empty() {
            self.add_run(say!("solution"), grade.has_passed, origin);
        }
        if let Some(fragment) = attempts::failing_run(&grade) {
            self.add_run(say!("failing run"), false, &fragment);
        }
        self.notes.extend((!grade.has_passed).then_some(grade.reason));
    }

    fn add_run(&mut self, label: &str, counts: bool, link: &str) {
        let run = |fragment: String| GradedRun { label: label.to_owned(), counts, fragment };
        self.runs.extend(fragment_of(link).map(|it| run(it.to_string())));
    }
}

/// In a personal lesson, says if the runs are not known to be the student's own.
fn note_on_seed(student: &Submission) -> Option<String> {
    match student.fragments().next()?.student.as_deref() {
        None => Some(say!("no student id was entered, so this is the run that everybody has").to_owned()),
        Some(id) if student.has_unlisted_seed || student.owner_of_seed(Some(id)) != Some(id) => {
            Some(say!("the runs are those of “{id}”, which is not known as this student’s id", id))
        }
        Some(_) => None,
    }
}
