//! Parses an answer sheet written by the page.

use netsplit_scenarios::input::links_in_text::{TextSegment, parts};
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};

use super::{Paper, Predicted, Submission};

/// Whether the text is an answer sheet. A comment above a table looks like a sheet's heading, so a sheet must also
/// have a prediction, or a link that is laid out as the page does it.
pub(super) fn is_one(text: &str) -> bool {
    let has_prediction = || text.split('`').any(|part| predicted(part, None).is_some());
    let is_sheet_link = |pair: &[TextSegment]| match pair {
        [TextSegment::Words(above), TextSegment::Link(_)] => ends_in_caption(above),
        _ => false,
    };
    text.trim_start().starts_with("# ") && (has_prediction() || parts(text).windows(2).any(is_sheet_link))
}

/// Whether the text before a link ends with a met goal or a section heading, and then `<` on a new line.
fn ends_in_caption(words: &str) -> bool {
    let mut lines = words.lines().rev().map(str::trim).filter(|line| !line.is_empty());
    lines.next().is_some_and(|line| line.starts_with('<'))
        && lines.next().is_some_and(|line| line.starts_with("- [x] ") || line.starts_with("## "))
}

/// Links that name a goal are solutions; the link to the run at the end is not.
pub(super) fn read(text: &str) -> Paper {
    let links: Vec<(String, Fragment)> = parts(text).into_iter().filter_map(linked).collect();
    let student = links.iter().find_map(|(_, fragment)| fragment.student.clone());
    let lesson = links.iter().find_map(|(_, fragment)| fragment.lesson.as_ref());
    let proofs = links.iter().filter(|(_, fragment)| fragment.goal.is_some()).map(|(link, _)| link.clone());
    let proofs: Vec<String> = proofs.collect();
    let predictions: Vec<Predicted> =
        text.split('`').filter_map(|part| predicted(part, student.as_ref())).collect();
    let lesson = lesson.map_or_else(String::new, |place| place.name.clone());
    // A lesson may have only predictions.
    let has_goals = !proofs.is_empty() || predictions.is_empty();
    let name = student.unwrap_or_default();
    let student = has_goals.then(|| Submission { name, links: proofs, ..Submission::default() });
    Paper { lesson, students: student.into_iter().collect(), predictions }
}

fn linked(part: TextSegment) -> Option<(String, Fragment)> {
    let TextSegment::Link(link) = part else { return None };
    let fragment = parse_fragment(link.split_once('#')?.1).ok()?;
    Some((link, fragment))
}

/// Parses `predict 2.1 = 3`: step 2, block 1, choice 3.
fn predicted(part: &str, student: Option<&String>) -> Option<Predicted> {
    let (place, choice) = part.strip_prefix("predict ")?.split_once(" = ")?;
    let (step, block) = place.split_once('.')?;
    Some(Predicted {
        student: student.cloned(),
        step: step.parse().ok()?,
        block: block.parse().ok()?,
        choice: choice.parse().ok()?,
    })
}
