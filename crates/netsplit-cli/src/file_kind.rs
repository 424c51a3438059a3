//! What a file seems to be, and what reads it if it was given to a command that does not.

use std::path::Path;

use netsplit_formats::content::Content;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::input::is_sequence_file;

use crate::fences;

const MARKDOWN_ENDINGS: [&str; 5] = ["md", "markdown", "mdx", "qmd", "rmd"];

/// Whether a file has the name of a Markdown document.
pub(crate) fn is_markdown(path: &Path) -> bool {
    path.extension()
        .is_some_and(|ending| MARKDOWN_ENDINGS.iter().any(|known| ending.eq_ignore_ascii_case(known)))
}

/// A sentence about the file, unless its kind is unknown.
pub(crate) fn described(name: &str, text: &str) -> Option<&'static str> {
    let content = Content::of(text);
    let has_figures = || !fences::find(Path::new(name), text).fences.is_empty();
    Some(match content {
        _ if is_sequence_file(name, text) => {
            "It is a sequence: pass it to `netsplit run` or `netsplit picture`."
        }
        _ if code::is_named_so(name) => "It is a script: pass it to `netsplit run`.",
        Content::Document => "It seems to be a scenario: pass it to `netsplit run`.",
        Content::Flowchart | Content::Map => {
            "It is a service map: pass it to `netsplit run` or `netsplit review`."
        }
        Content::History => "It seems to be a history of client operations: pass it to `netsplit check`.",
        Content::Lesson => "It is a lesson: open it on the page, or pass it to check-lesson.",
        Content::Picture => "It is a picture, which `netsplit run` opens only if it has the link to its run.",
        _ if has_figures() => {
            "It is a document with figures: pass it to `netsplit check-figures` or `netsplit picture`."
        }
        Content::Other if text.lines().any(|line| line.starts_with("fn ")) => {
            "It seems to be a script: give it a name that ends in .rhai, and pass it to `netsplit run`."
        }
        _ => return content.why_not(),
    })
}
