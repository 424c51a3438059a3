//! A class that is being graded on the page: its files, the teacher's corrections, and the marks so far.

mod copies;

use std::io;
use std::pin::Pin;
use std::rc::Rc;

use netsplit_grading::answers::{self, Question};
use netsplit_grading::class::{self, Roll};
use netsplit_grading::class_list::{ClassList, Origin};
use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::handed_in::{self, Corrections, Paper, Submission};
use netsplit_grading::total::{Assignment, Total};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::pausing;

use super::msg::ReadFile;
use crate::browser::frame::Again;
use copies::Subject;
pub use copies::TeachersCopy;

/// The state of the dialog. It outlives the dialog, so that a stray click loses no marks.
#[derive(Default)]
pub struct Class {
    pub(crate) files: Vec<ClassFile>,
    /// The class list, with the name of its file.
    pub(crate) list: Option<(String, ClassList)>,
    pub(crate) roll: Roll,
    /// What can be chosen.
    pub(crate) copies: Vec<TeachersCopy>,
    /// The teacher's choice. Without one, the students' links decide.
    chosen: Option<TeachersCopy>,
    /// What is graded, with the label of its copy.
    pub(crate) assignment: Option<(String, Rc<Assignment>)>,
    /// Why the teacher's copy cannot be used.
    pub(crate) problem: Option<String>,
    pub(crate) totals: Vec<Total>,
    /// Marks from before the teacher's last assignment of a sheet, which leaves most of them as they were.
    earlier: Vec<(Submission, Total)>,
    pub(crate) is_stopped: bool,
    /// The grading of the next student.
    next: Option<Pin<Box<dyn Future<Output = Total>>>>,
}

pub(crate) struct ClassFile {
    pub(crate) read: ReadFile,
    pub(crate) corrections: Corrections,
    pub(crate) paper: Paper,
}

impl ClassFile {
    fn new(read: ReadFile, corrections: Corrections) -> Self {
        let paper = match &read.text {
            Ok(text) if code::is_named_so(&read.name) => {
                Paper::of(Submission::of_script(&read.name, text.clone()))
            }
            Ok(text) => handed_in::read(text, &corrections),
            Err(error) => Paper::of(Submission::unreadable(&read.name, error.clone())),
        };
        Self { read, corrections, paper }
    }
}

impl Class {
    /// A class without files.
    pub fn new(copies: Vec<TeachersCopy>) -> Self {
        Self { copies, ..Self::default() }
    }

    /// Whether no file has been added.
    pub(crate) fn is_empty(&self) -> bool {
        self.files.is_empty() && self.list.is_none()
    }

    /// Replaces what can be chosen. The marks stay, unless there was nothing to grade against.
    pub(crate) fn offer(&mut self, copies: Vec<TeachersCopy>) {
        self.copies = copies;
        self.list_chosen();
        if self.assignment.is_none() {
            self.begin();
        }
    }

    /// Adds files. A lesson or an exercise is the teacher's if it comes alone, or is the version that the class had.
    pub fn add(&mut self, files: &[ReadFile]) {
        if let [ReadFile { name, text: Ok(text) }] = files
            && let Some(copy) = TeachersCopy::read(text, name)
        {
            return match copy {
                Ok(copy) => self.choose(Some(copy)),
                Err(problem) => self.problem = Some(format!("{name}: {problem}")),
            };
        }
        let mut copies = Vec::new();
        for file in files {
            match file.text.as_ref().ok().and_then(|text| TeachersCopy::read(text, &file.name)) {
                Some(Ok(copy)) => copies.push((file, copy)),
                _ => self.add_file(file),
            }
        }
        self.call_the_roll();
        for (file, copy) in copies {
            if self.files.is_empty() || copy.belongs_to(&Subject::of(&self.roll.students), &self.copies) {
                self.chosen = Some(copy);
                self.list_chosen();
            } else {
                self.add_file(file);
            }
        }
        self.begin();
    }

    fn add_file(&mut self, file: &ReadFile) {
        let file = ClassFile::new(file.clone(), Corrections::default());
        if let Some(list) = ClassList::of(&file.paper) {
            // Dropping the same list again keeps the teacher's decisions.
            if self.list.as_ref().is_none_or(|(_, known)| known.members != list.members) {
                self.list = Some((file.read.name, list));
            }
        } else if !self.files.iter().any(|known| known.read == file.read) {
            self.files.push(file);
        }
    }

    pub(crate) fn choose(&mut self, copy: Option<TeachersCopy>) {
        self.chosen = copy;
        self.list_chosen();
        self.begin();
    }

    fn list_chosen(&mut self) {
        let Some(chosen) = self.chosen.clone() else { return };
        match self.copies.iter_mut().find(|copy| copy.label == chosen.label) {
            Some(listed) => *listed = chosen,
            None => self.copies.insert(0, chosen),
        }
    }

    /// Reads a file again.
    pub fn correct(&mut self, file: usize, corrections: Corrections) {
        // Its rows may get other numbers.
        self.list.iter_mut().for_each(|(_, list)| list.assigned.retain(|(origin, _), _| *origin != file));
        if let Some(file) = self.files.get_mut(file) {
            *file = ClassFile::new(file.read.clone(), corrections);
        }
        self.begin();
    }

    /// Gives work that matches nobody to a member of the class list, or takes that back.
    pub fn assign(&mut self, work: Origin, member: Option<usize>) {
        let Some((_, list)) = &mut self.list else { return };
        match member {
            Some(member) => list.assigned.insert(work, member),
            None => list.assigned.remove(&work),
        };
        self.earlier.extend(self.roll.students.drain(..).zip(self.totals.drain(..)));
        self.call_the_roll();
    }

    fn call_the_roll(&mut self) {
        let files = Vec::from_iter(self.files.iter().map(|it| (&*it.read.name, &it.paper)));
        self.roll = class::roll(&files, self.list.as_ref().map(|(_, list)| list));
        (self.totals, self.next, self.is_stopped) = Default::default();
    }

    fn begin(&mut self) {
        self.call_the_roll();
        (self.earlier, self.assignment, self.problem) = Default::default();
        match self.labelled_assignment() {
            Ok(assignment) => self.assignment = assignment,
            Err(problem) => self.problem = Some(problem),
        }
    }

    fn labelled_assignment(&self) -> Result<Option<(String, Rc<Assignment>)>, String> {
        let copy = match &self.chosen {
            Some(chosen) => Some(chosen),
            None => TeachersCopy::usual(&self.copies, &Subject::of(&self.roll.students))?,
        };
        copy.map(|copy| Ok((copy.label.clone(), Rc::new(copy.assignment()?)))).transpose()
    }

    /// Does one piece of the grading. Returns whether there is more.
    pub fn advance(&mut self) -> Again {
        let waiting = self.roll.students.get(self.totals.len()).filter(|_| !self.is_stopped);
        let Some((student, (_, assignment))) = waiting.zip(self.assignment.as_ref()) else {
            return Again::No;
        };
        if let Some((_, total)) = self.earlier.iter().find(|(graded, _)| graded == student) {
            self.totals.push(total.clone());
            return Again::Yes;
        }
        let next = self.next.get_or_insert_with(|| {
            let (assignment, student) = (Rc::clone(assignment), student.clone());
            Box::pin(async move { assignment.total(&student).await })
        });
        if let Some(total) = pausing::advance(next.as_mut()) {
            self.totals.push(total);
            self.next = None;
        }
        Again::Yes
    }

    /// The number of students who have marks so far. A sheet of another lesson or version gets a row, but none.
    pub fn graded(&self) -> usize {
        self.totals.iter().filter(|total| total.points.is_some()).count()
    }

    /// The written answers.
    pub fn questions(&self) -> Vec<Question<'_>> {
        self.assignment.iter().flat_map(|(_, it)| answers::by_question(it, &self.roll.students)).collect()
    }

    /// The written answers as a file.
    pub fn answers_csv(&self) -> io::Result<String> {
        let mut out = Vec::new();
        answers::write_csv(&self.questions(), &mut out)?;
        String::from_utf8(out).map_err(io::Error::other)
    }

    /// The marks so far.
    pub fn csv(&self, gradebook: Gradebook) -> io::Result<String> {
        let mut out = Vec::new();
        if let Some((_, assignment)) = &self.assignment {
            gradebook.write_header(assignment, &mut out)?;
            self.totals.iter().try_for_each(|total| gradebook.write_row(assignment, total, &mut out))?;
        }
        String::from_utf8(out).map_err(io::Error::other)
    }
}
