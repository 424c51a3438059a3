//! The line that opens a fence, and what it says about the fence's content.

use netsplit_scenarios::sequence::fence::{self, LANGUAGE};

use super::line::Line;
use super::{Label, escaped};

/// The MyST directives whose argument is the language of their content.
const CODE_DIRECTIVES: [&str; 4] = ["code", "code-block", "code-cell", "sourcecode"];
/// The other directives whose content is not Markdown. Extensions add many that do hold Markdown, so any other does.
const LITERAL_DIRECTIVES: &str = "csv-table doctest eval-rst graphviz literalinclude markdown math md mermaid \
                                  parsed-literal raw testcode testoutput toctree verbatim";
/// The languages in which Docusaurus and mdBook's admonitions hold Markdown.
const MARKDOWN_LANGUAGES: [&str; 2] = ["mdx-code-block", "admonish"];

/// What a fence holds.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Holds {
    Sequence,
    /// Its language is nearly ours.
    MistypedSequence,
    Markdown,
    Code,
}

pub(super) struct Opening<'a> {
    /// Its backticks, tildes or colons.
    pub(super) marker: &'a str,
    /// What follows them.
    info: &'a str,
}

impl<'a> Opening<'a> {
    pub(super) fn of(line: Line<'a>) -> Option<Self> {
        let words = line.words();
        let sign = words.chars().next().filter(|sign| "`~:".contains(*sign))?;
        let (marker, info) = words.split_at(words.len() - words.trim_start_matches(sign).len());
        let opening = Self { marker, info: info.trim() };
        let is_fence = match sign {
            // Only Pandoc's attributes may have backticks. Otherwise, they end a span of code.
            '`' => !info.contains('`') || opening.info.starts_with('{') && info.ends_with('}'),
            // Markdown between colons is read like that around them.
            ':' => opening.directive().is_some() && opening.holds() != Holds::Markdown,
            _ => true,
        };
        (marker.len() >= 3 && is_fence).then_some(opening)
    }

    /// Whether a line would close the fence, if it is not indented too far.
    pub(super) fn is_closed_by(&self, line: Line<'_>) -> bool {
        let words = line.words();
        words.starts_with(self.marker) && words.chars().all(|sign| self.marker.starts_with(sign))
    }

    /// The name in `{note}`, in lower case.
    pub(super) fn directive(&self) -> Option<String> {
        let (name, _) = self.info.strip_prefix('{')?.split_once('}')?;
        let is_name = name.starts_with(char::is_alphabetic) && !name.contains([' ', ',', '=']);
        is_name.then(|| name.to_lowercase())
    }

    pub(super) fn holds(&self) -> Holds {
        let languages = self.languages();
        let holds_markdown = match self.directive() {
            Some(name) => !self.is_code_directive() && !LITERAL_DIRECTIVES.split(' ').any(|it| it == name),
            None => languages.first().is_some_and(|first| MARKDOWN_LANGUAGES.contains(&first.as_str())),
        };
        if languages.iter().any(|language| language == LANGUAGE) {
            Holds::Sequence
        } else if languages.iter().any(|language| fence::is_meant(language)) {
            Holds::MistypedSequence
        } else if holds_markdown {
            Holds::Markdown
        } else {
            Holds::Code
        }
    }

    /// Whether the author meant a figure.
    pub(super) fn is_meant_as_figure(&self) -> bool {
        matches!(self.holds(), Holds::Sequence | Holds::MistypedSequence)
    }

    /// Whether site generators give the fence the class by which `embed.js` knows it.
    pub(super) fn is_usual(&self) -> bool {
        let info = self.info.to_lowercase();
        info == LANGUAGE || info.contains(".netsplit") || self.is_code_directive()
    }

    /// The label in `{#vote .netsplit caption="An election"}` or `netsplit title="An election"`.
    pub(super) fn label(&self) -> Label {
        let words = self.words();
        let value = |key: &str| words.iter().find_map(|word| word.strip_prefix(key)).map(str::to_owned);
        let caption = ["caption=", "fig-cap=", "lst-cap="].into_iter().find_map(value);
        Label {
            id: value("#").or_else(|| value("id=")),
            caption: caption.or_else(|| value("title=").as_deref().map(escaped)),
            directive_marker: None,
        }
    }

    fn is_code_directive(&self) -> bool {
        self.directive().is_some_and(|name| CODE_DIRECTIVES.contains(&name.as_str()))
    }

    /// The language and the classes, in lower case.
    fn languages(&self) -> Vec<String> {
        let words = self.words();
        let language = words.get(usize::from(self.is_code_directive())).map(String::as_str);
        let classes = words.iter().filter_map(|word| word.strip_prefix('.').or(word.strip_prefix("class=")));
        let language = language.filter(|word| !word.starts_with(['#', '.']) && !word.contains('='));
        language.into_iter().chain(classes).map(str::to_lowercase).collect()
    }

    /// The words of the info string, without braces and the quotes around values.
    fn words(&self) -> Vec<String> {
        let mut words = Vec::new();
        let mut word = String::new();
        let mut quote = None;
        let mut letters = self.info.chars();
        while let Some(letter) = letters.next() {
            match (quote, letter) {
                (Some(_), '\\') if letters.as_str().starts_with(['"', '\'', '\\']) => {
                    word.extend(letters.next());
                }
                (Some(opening), _) if letter == opening => quote = None,
                (None, '"' | '\'') if word.ends_with('=') => quote = Some(letter),
                (None, ' ' | '\t' | '{' | '}' | ',') => words.push(std::mem::take(&mut word)),
                _ => word.push(letter),
            }
        }
        words.push(word);
        words.retain(|word| !word.is_empty());
        words
    }
}

/// Whether the opening of a figure stands anywhere in a line of prose, as it does in the cell of a table.
pub(super) fn is_in_prose(prose: &str) -> bool {
    prose.split('|').any(|cell| {
        let start = ["```", "~~~", ":::"].into_iter().filter_map(|marker| cell.find(marker)).min();
        let opening = start.and_then(|start| Opening::of(Line::new(&cell[start..], 1)));
        // A sentence about fences goes on after the language.
        let is_sentence =
            |opening: &Opening<'_>| opening.info.contains(' ') && !opening.info.contains(['{', '=']);
        opening.is_some_and(|opening| opening.is_meant_as_figure() && !is_sentence(&opening))
    })
}

/// Whether a line asks Sphinx for a figure whose text is reStructuredText or in another file.
pub(super) fn is_for_sphinx(line: Line<'_>) -> bool {
    let words = Vec::from_iter(line.words().split_whitespace());
    matches!(words[..], ["..", _, LANGUAGE] | [":language:" | "language:", LANGUAGE])
}
