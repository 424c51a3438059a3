//! The written answers of a class, by question.

use std::io::{self, Write};

use netsplit_scenarios::lesson::content::{Block, plain};

use crate::gradebook::write;
use crate::handed_in::Submission;
use crate::total::Assignment;

/// A question, and what the class wrote.
pub struct Question<'a> {
    /// The title of its step.
    pub step: String,
    /// Its words; empty for answers whose question the lesson no longer had.
    pub ask: String,
    /// The students who have answered it, with their answers.
    pub answers: Vec<(&'a Submission, &'a str)>,
}

/// The lesson's questions in their order. Those that a sheet words differently follow.
pub fn by_question<'a>(assignment: &Assignment, students: &'a [Submission]) -> Vec<Question<'a>> {
    let Assignment::Lesson(key) = assignment else { return Vec::new() };
    let asked = key.lesson.blocks().filter_map(|(step, block)| match block {
        Block::Question(question) => {
            Some(Question::new(&key.lesson.steps[step].title, &plain(&question.ask)))
        }
        _ => None,
    });
    let mut questions = Vec::from_iter(asked);
    for student in students {
        for answer in &student.answers {
            let mut own = Question::new(&answer.step, &answer.question);
            own.answers.push((student, &answer.text));
            match questions.iter_mut().find(|it| it.letters().eq(own.letters())) {
                Some(known) => known.answers.append(&mut own.answers),
                None => questions.push(own),
            }
        }
    }
    questions
}

impl Question<'_> {
    /// Editors and mail programs change spaces and quotation marks.
    fn letters(&self) -> impl Iterator<Item = char> {
        self.step.chars().chain(self.ask.chars()).filter(|it| it.is_alphanumeric() || "<>=+".contains(*it))
    }

    fn new(step: &str, ask: &str) -> Self {
        Self { step: step.to_owned(), ask: ask.to_owned(), answers: Vec::new() }
    }
}

/// Writes CSV with one row for each answer.
pub fn write_csv(questions: &[Question<'_>], out: &mut dyn Write) -> io::Result<()> {
    write(&["step", "question", "student", "id", "email", "answer"], out)?;
    for Question { step, ask, answers } in questions {
        for (student, text) in answers {
            let ids = &student.known_as;
            write(&[step, ask, student.shown_name(), &ids.id, &ids.mail, text], out)?;
        }
    }
    Ok(())
}
