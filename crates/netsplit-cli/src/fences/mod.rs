//! Finds the figures of a Markdown document, and says where it cannot tell.
//!
//! A file does not say whether it is for Pandoc, MyST, MkDocs or MDX, and a parser of one dialect misses the fences in
//! the containers of the others. So this module reads the containers of all of them. A fence in the language `netsplit`
//! is then one of three things: a figure, an example that is quoted in code or in a comment, or an error. None is
//! passed over, because a missed fence keeps its answers in an exam.
//!
//! `tests/dialects/` compares this with the real parsers, and `tests/figure_forms.toml` with `embed.js`.

mod blocks;
mod comments;
mod containers;
mod html;
mod line;
mod opening;
mod options;
mod strays;
mod templates;

use std::ops::Range;
use std::path::Path;

pub(crate) use comments::without_comments;

/// A sequence in a file.
#[derive(Default)]
pub(crate) struct Fence {
    /// The number of lines above its text.
    pub(crate) offset: usize,
    pub(crate) text: String,
    /// The positions of its lines in the file, with those that open and close it.
    pub(crate) lines: Range<usize>,
    /// What puts a paragraph into its list item or quote.
    pub(crate) prefix: String,
    pub(crate) label: Label,
}

/// The id and the caption that the document gives a figure.
#[derive(Default)]
pub(crate) struct Label {
    pub(crate) id: Option<String>,
    /// Markdown, on one line.
    pub(crate) caption: Option<String>,
    /// The marker of the MyST directive whose options they are.
    pub(crate) directive_marker: Option<String>,
}

/// Something that the author must know about a line.
pub(crate) struct Remark {
    /// The number of its line, from one.
    pub(crate) line: usize,
    pub(crate) text: &'static str,
    /// Whether it is about a figure that is not among the fences, which is an error.
    pub(crate) is_unchecked: bool,
}

/// The fences of a text and the remarks on it, in order.
#[derive(Default)]
pub(crate) struct Figures {
    pub(crate) fences: Vec<Fence>,
    pub(crate) remarks: Vec<Remark>,
    /// The numbers of the lines of each block that holds no Markdown.
    code: Vec<Range<usize>>,
}

impl Figures {
    /// Those of a text that is one sequence.
    pub(crate) fn of_sequence(text: String) -> Self {
        Self { fences: vec![Fence { text, ..Fence::default() }], ..Self::default() }
    }

    /// Whether the text has a figure, even one that cannot be reached.
    pub(crate) fn has_any(&self) -> bool {
        !self.fences.is_empty() || self.remarks.iter().any(|remark| remark.is_unchecked)
    }
}

/// The figures in the decoded text of this file.
pub(crate) fn find(file: &Path, markdown: &str) -> Figures {
    let is_mdx = file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("mdx"));
    let lines = Vec::from_iter(markdown.lines().zip(1..).map(|(text, number)| line::Line::new(text, number)));
    blocks::figures(&lines, is_mdx)
}

/// Text as Markdown. Numeric references mean the same in every dialect, which backslashes do not.
pub(crate) fn escaped(text: &str) -> String {
    let letter = |letter: char| match letter {
        _ if letter.is_control() => " ".to_owned(),
        _ if letter.is_ascii_punctuation() && !",.;:?='-()/".contains(letter) => {
            format!("&#{};", u32::from(letter))
        }
        _ => letter.to_string(),
    };
    text.chars().map(letter).collect()
}

/// Markdown that stays a paragraph at the start of a line, even if it begins like a list item or a heading.
pub(crate) fn as_paragraph(markdown: &str) -> String {
    let begins_block = containers::begins_block(line::Line::new(markdown, 1));
    let mut letters = markdown.chars();
    match letters.next().filter(|first| begins_block && *first != '<') {
        Some(first) => format!("&#{};{}", u32::from(first), letters.as_str()),
        None => markdown.to_owned(),
    }
}
