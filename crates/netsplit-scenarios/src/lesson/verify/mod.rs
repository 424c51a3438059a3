//! The checks that every lesson gets, ours and a teacher's own.
//!
//! | what must hold | file |
//! |---|---|
//! | steps open, and the moments, participants and parameters that they name exist | `references.rs` |
//! | the numbers of timers, alterations and replicas are in range | `numbers.rs` |
//! | exactly one choice comes true, the same for every student; a goal is met by its solution, and not by the untouched run | `claims.rs` |
//! | each figure plays | `figures.rs`. Whether it keeps its buttons is checked in `netsplit-view`, which draws it |
//! | no fence is meant as a figure without being one | `../sequences.rs` |
//! | the text has no LaTeX and no unread control, which is only a warning | `markup.rs` |
//! | no block has a wrong label, which is only a warning | `../markdown/mislabelled.rs` |

mod claims;
mod figures;
mod markup;
mod numbers;
mod references;

use std::rc::Rc;

use super::markdown::MarkdownError;
use super::own::{MARKDOWN, OwnLesson};

/// The problems that keep a lesson from being shown. Its own protocols must be loaded.
pub fn errors(own: &OwnLesson) -> Vec<MarkdownError> {
    references::errors(own)
}

/// The other problems of a lesson without [`errors`], one check at a time. All protocols must be loaded.
pub fn checks(own: Rc<OwnLesson>) -> impl Iterator<Item = Option<MarkdownError>> {
    let links = references::broken_links(&own).into_iter().map(Some);
    let numbers = Vec::from_iter((0..own.lesson.steps.len()).flat_map(|step| numbers::problems(&own, step)));
    let figures = Vec::from_iter(own.lesson.figures().into_iter().cloned());
    // The parser has loaded, since it has read this lesson.
    let mistyped = MARKDOWN.get().map(|parser| (parser.mistyped_figures)(own.text())).unwrap_or_default();
    links
        .chain(numbers.into_iter().chain(mistyped).map(Some))
        .chain(figures.into_iter().map(|figure| figures::problem(&figure)))
        .chain((0..own.lesson.blocks().count()).map(move |block| claims::problem(&own.lesson, block)))
}

/// What the author probably did not mean, although the lesson works.
pub fn warnings(own: &OwnLesson) -> Vec<MarkdownError> {
    // The parser has loaded, since it has read this lesson.
    let labels = MARKDOWN.get().into_iter().flat_map(|parser| (parser.label_warnings)(own.text()));
    labels.chain(markup::warnings(own)).collect()
}

/// All problems.
pub fn problems(own: &OwnLesson) -> Vec<MarkdownError> {
    match errors(own) {
        errors if errors.is_empty() => checks(Rc::new(own.clone())).flatten().collect(),
        errors => errors,
    }
}
