//! Parses an answer sheet written by the page.

use std::collections::BTreeSet;

use netsplit_scenarios::input::links_in_text::{TextSegment, parts};
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};
use netsplit_words::say;

use super::{Submission, written};

/// The length of the digest with which a sheet ends.
pub(super) const DIGEST_DIGITS: usize = 16;

/// What precedes the digest of the lesson.
pub(super) const LESSON_DIGEST: &str = "lesson-digest=";

/// What an answer sheet says about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// The lesson that its links name.
    pub lesson: String,
    /// The student that its links name, which decides a personal seed.
    pub student: Option<String>,
    /// The name or id that was typed when it was saved. Older sheets have none.
    pub signature: Option<String>,
    /// The Markdown in its links, if the lesson is a teacher's own. Nothing is graded against it.
    pub(crate) lesson_text: Option<String>,
}

impl Sheet {
    /// Whether both sheets name the same student and the same lesson.
    pub(super) fn has_author_of(&self, other: &Self) -> bool {
        (&self.lesson, &self.student, &self.signature) == (&other.lesson, &other.student, &other.signature)
    }
}

/// A prediction on an answer sheet. The numbers count from one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Predicted {
    /// Its step.
    pub step: usize,
    /// Its paragraph.
    pub block: usize,
    /// The choice, in the order of the lesson's file.
    pub choice: usize,
    /// The key of its wording, in a lesson that the teacher may have edited since.
    pub key: Option<String>,
    /// The lesson that the links of its sheet name.
    pub lesson: Option<String>,
}

/// What earns marks on one sheet, with the version of the lesson that the sheet was made from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VersionedWork {
    /// The digest of that version.
    pub(crate) digest: String,
    pub(crate) links: Vec<String>,
    pub(crate) predictions: Vec<Predicted>,
    pub(crate) ticked_goals: usize,
}

fn linked(part: TextSegment) -> Option<(String, Fragment)> {
    let TextSegment::Link(link) = part else { return None };
    let fragment = parse_fragment(link.split_once('#')?.1).ok()?;
    Some((link, fragment))
}

/// Links that name a goal are solutions; the link to the run at the end is not.
pub(super) fn read(text: &str) -> Submission {
    let links: Vec<(String, Fragment)> = parts(text).into_iter().filter_map(linked).collect();
    let lesson = links.iter().find_map(|(_, fragment)| fragment.lesson.as_ref());
    let sheet = Sheet {
        lesson: lesson.map_or_else(String::new, |place| place.name.clone()),
        student: links.iter().find_map(|(_, fragment)| fragment.student.clone()),
        signature: in_backticks(text).find_map(|part| part.strip_prefix("name = ")).map(str::to_owned),
        lesson_text: links.iter().find_map(|(_, fragment)| fragment.clone().take_markdown()?.ok()),
    };
    let mut found = Submission {
        name: sheet.student.clone().or(sheet.signature.clone()).unwrap_or_default(),
        predictions: predictions(text),
        versions: versions(text),
        answers: written::read(text),
        ticked_goals: ticked_goals(text),
        sheet: Some(sheet),
        doubts: Vec::from_iter(damage(text)),
        ..Submission::default()
    };
    links.into_iter().filter(|(_, it)| it.goal.is_some()).for_each(|(link, _)| found.add_link(link));
    found
}

/// A sheet has its `lesson-digest=5340df70` above all work. One cell of a table may hold several sheets.
pub(super) fn versions(text: &str) -> Vec<VersionedWork> {
    let is_quoted = |at: usize| text[..at].rsplit_once('\n').is_some_and(|(_, line)| line.starts_with('>'));
    let found = text.match_indices(LESSON_DIGEST).map(|(at, _)| at);
    let starts = Vec::from_iter(found.filter(|at| text[..*at].ends_with('`') && !is_quoted(*at)));
    let ends = starts.iter().copied().skip(1).chain([text.len()]);
    let work = |sheet: &str| {
        let proofs = parts(sheet).into_iter().filter_map(linked).filter(|(_, it)| it.goal.is_some());
        VersionedWork {
            digest: sheet.chars().take_while(char::is_ascii_hexdigit).collect(),
            links: proofs.map(|(link, _)| link).collect(),
            predictions: predictions(sheet),
            ticked_goals: ticked_goals(sheet),
        }
    };
    starts.iter().zip(ends).map(|(start, end)| work(&text[start + LESSON_DIGEST.len()..end])).collect()
}

pub(super) fn has_digest(text: &str) -> bool {
    let is_digest = |word: &str| word.len() == DIGEST_DIGITS && word.bytes().all(|it| it.is_ascii_hexdigit());
    text.split(|it: char| it.is_whitespace() || "#<".contains(it)).any(is_digest)
}

/// Says why written answers may be missing.
pub(super) fn damage(text: &str) -> Option<String> {
    if !text.lines().any(|line| line.trim_start().starts_with("## ")) {
        Some(
            say!("the sheet has lost its layout, so written answers cannot be read; ask for it as a file")
                .to_owned(),
        )
    } else if !has_digest(text) {
        Some(say!("the end of the sheet is missing; ask for it as a file").to_owned())
    } else {
        None
    }
}

/// A sheet that was pasted twice ticks each goal twice.
pub(super) fn ticked_goals(text: &str) -> usize {
    let goals = text.split("- [x] ").skip(1).map(|rest| rest.split(['\n', '<']).next());
    BTreeSet::from_iter(goals).len()
}

pub(super) fn predictions(text: &str) -> Vec<Predicted> {
    let mut found: Vec<Predicted> = Vec::new();
    for part in in_backticks(text) {
        found.extend(predicted(part));
        if let Some((last, key)) = found.last_mut().zip(part.strip_prefix("wording=")) {
            last.key = Some(key.to_owned());
        }
    }
    let lesson = || parts(text).into_iter().filter_map(linked).find_map(|(_, it)| Some(it.lesson?.name));
    let lesson = found.first().and_then(|_| lesson());
    found.into_iter().map(|it| Predicted { lesson: lesson.clone(), ..it }).collect()
}

/// What follows each backtick, except in the student's free text, which is quoted.
fn in_backticks(text: &str) -> impl Iterator<Item = &str> {
    text.split("\n>").enumerate().flat_map(|(at, piece)| {
        let unquoted = if at == 0 { piece } else { piece.split_once('\n').map_or("", |(_, rest)| rest) };
        unquoted.split('`').skip(1)
    })
}

/// Parses `predict 2.1 = 3`: step 2, block 1, choice 3. A learning platform may have wrapped the line.
fn predicted(part: &str) -> Option<Predicted> {
    let ["predict", place, "=", choice] = Vec::from_iter(part.split_whitespace().take(5))[..] else {
        return None;
    };
    let (step, block) = place.split_once('.')?;
    Some(Predicted {
        step: step.parse().ok()?,
        block: block.parse().ok()?,
        choice: choice.parse().ok()?,
        key: None,
        lesson: None,
    })
}
