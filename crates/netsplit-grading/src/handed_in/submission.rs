//! What one student has handed in.

use netsplit_scenarios::document::error::LinkError;
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};
use netsplit_words::say;

use super::identity::Identity;
use super::{Ids, Predicted, Sheet, VersionedWork, WrittenAnswer, shortened};

/// One student's submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The name given in the file; empty if there is none.
    pub name: String,
    /// What a gradebook knows the student by.
    pub known_as: Ids,
    /// The student's links, without duplicates.
    pub links: Vec<String>,
    /// The predictions of an answer sheet, which may have been pasted into a form.
    pub predictions: Vec<Predicted>,
    /// The written answers of such a sheet.
    pub answers: Vec<WrittenAnswer>,
    /// Set if the file is an answer sheet.
    pub sheet: Option<Sheet>,
    /// The work on each of the student's sheets that names a version of its lesson. Older sheets name none.
    pub(crate) versions: Vec<VersionedWork>,
    /// The name in the class list. The one above stays, since a personal seed may come from it.
    pub(crate) listed_name: Option<String>,
    /// Set if it is unclear whose this is, so that an import could give it to the wrong student.
    pub(crate) is_unidentified: bool,
    /// Set if the class list does not have the id in a sheet's links for this student.
    pub(crate) has_unlisted_seed: bool,
    /// Set if a cell of this row has an answer sheet.
    pub(super) has_pasted_sheet: bool,
    /// The students that the links of further sheets name, if those were merged into this one.
    pub(super) further_students: Vec<Option<String>>,
    /// How many goals the sheet says were met.
    pub(crate) ticked_goals: usize,
    /// Set if the file is a script.
    pub(crate) script: Option<String>,
    /// Set if the file cannot be read.
    pub(crate) error: Option<String>,
    /// What the teacher should check about who this is.
    pub(crate) doubts: Vec<String>,
    /// What this work has in common with that of others.
    pub(crate) likenesses: Vec<String>,
    pub(super) identity: Identity,
    /// The row of the table, if the file is one.
    pub(crate) cells: Vec<String>,
    /// All identifiers in the file other than the name.
    pub(crate) ids: Vec<String>,
    /// The submitted text, if there is no link.
    pub(super) words: String,
}

/// Parses a link, or its part after the `#`.
pub fn fragment_of(link: &str) -> Result<Fragment, LinkError> {
    parse_fragment(link.split_once('#').map_or(link, |(_, fragment)| fragment))
}

impl Submission {
    /// A link without a name.
    pub fn of_link(link: String) -> Self {
        Self { links: vec![link], ..Self::default() }
    }

    /// A script, which goes by the name of its file.
    pub fn of_script(file: &str, text: String) -> Self {
        Self { name: file.to_owned(), script: Some(text), ..Self::default() }
    }

    /// A file that cannot be read. It gets a row, so that its student is not overlooked.
    pub fn unreadable(file: &str, error: String) -> Self {
        Self { name: file.to_owned(), error: Some(error), ..Self::default() }
    }

    /// The name for the teacher.
    pub fn shown_name(&self) -> &str {
        self.listed_name.as_ref().unwrap_or(&self.name)
    }

    /// The names of some students, for a sentence; `None` if there are none.
    pub(crate) fn quoted_names<'a>(students: impl Iterator<Item = &'a Self>) -> Option<String> {
        let names = Vec::from_iter(students.map(|student| format!("“{}”", student.shown_name())));
        (!names.is_empty()).then(|| names.join(", "))
    }

    pub(crate) fn has_answers(&self) -> bool {
        !self.links.is_empty() || !self.predictions.is_empty() || self.sheet.is_some()
    }

    /// The links that can be parsed.
    pub fn fragments(&self) -> impl Iterator<Item = Fragment> {
        self.links.iter().filter_map(|link| fragment_of(link).ok())
    }

    /// The name of the lesson that the sheet or the first link is about.
    pub fn lesson(&self) -> Option<String> {
        let of_sheet = self.sheet.as_ref().map(|sheet| sheet.lesson.clone()).filter(|name| !name.is_empty());
        of_sheet.or_else(|| self.fragments().find_map(|fragment| Some(fragment.lesson?.name)))
    }

    pub(crate) fn packed_exercise(&self) -> Option<String> {
        self.fragments().flat_map(|fragment| fragment.unknown).find(|(item, _)| item == "exercise")?.1
    }

    /// Says what was submitted instead of a link.
    pub fn why_missing(&self) -> String {
        match &self.error {
            Some(error) => error.clone(),
            None if self.words.is_empty() => say!("nothing was submitted").to_owned(),
            None => say!("there is no link to a run in “{words}”", words = shortened(&self.words, 80)),
        }
    }

    /// The student whose seed a run must use: the one that its link names, if the file lists that id for this
    /// student, and otherwise the student's name. This prevents submitting another student's run.
    pub(crate) fn owner_of_seed<'a>(&'a self, said: Option<&'a str>) -> Option<&'a str> {
        if self.further_students.iter().any(|student| student.as_deref() == said) {
            return said;
        }
        if let Some(sheet) = &self.sheet {
            return sheet.student.as_deref();
        }
        // A sheet without an id counts in a table as it does in a file of its own.
        if said.is_none() && self.has_pasted_sheet {
            return None;
        }
        let is_theirs = |id: &String| {
            let user = id.split('@').next().unwrap_or_default();
            [id, user].iter().any(|id| id.eq_ignore_ascii_case(said.unwrap_or_default()))
        };
        if self.name.is_empty() || self.ids.iter().any(is_theirs) { said } else { Some(&self.name) }
    }

    pub(crate) fn add_link(&mut self, link: String) {
        // Markup often contains a link twice, the second time shortened for display.
        let is_known = |known: &String| known.starts_with(link.trim_end_matches(['…', '.']));
        if !self.links.iter().any(is_known) {
            self.links.push(link);
        }
    }

    /// Merges another submission by the same student.
    pub(crate) fn add(&mut self, other: Self) {
        other.links.into_iter().for_each(|link| self.add_link(link));
        extend_without_duplicates(&mut self.predictions, other.predictions);
        extend_without_duplicates(&mut self.answers, other.answers);
        extend_without_duplicates(&mut self.versions, other.versions);
        match (&self.sheet, other.sheet) {
            (Some(sheet), Some(further)) if sheet.student != further.student => {
                self.further_students.push(further.student);
            }
            _ => {}
        }
        if self.words.is_empty() {
            self.words = other.words;
        }
    }

    /// If the submission has no name, takes the student's name from a link.
    pub(super) fn named(mut self) -> Self {
        if self.name.is_empty() {
            let student = self.fragments().find_map(|fragment| fragment.student);
            self.name = student.unwrap_or_default();
        }
        self
    }
}

fn extend_without_duplicates<T: PartialEq>(known: &mut Vec<T>, more: Vec<T>) {
    for item in more {
        if !known.contains(&item) {
            known.push(item);
        }
    }
}
