//! The tags that a site generator expands before it reads the Markdown: Liquid's `{% tab %}`, and Hugo's `{{< tab >}}`.

use std::ops::Range;

use netsplit_scenarios::sequence::fence::LANGUAGE;

use super::html;
use super::line::Line;

/// What encloses a tag. The last is for the attributes that kramdown gives the block above them.
const BRACKETS: [(&str, &str); 4] = [("{{<", ">}}"), ("{{%", "%}}"), ("{%", "%}"), ("{:", "}")];
/// The tags that make a code block.
const HIGHLIGHTERS: [&str; 3] = ["highlight", "codeblock", "code"];
/// The tags that leave the indentation of their content alone.
const VERBATIM: [&str; 2] = ["raw", "comment"];

pub(super) struct Tag<'a> {
    /// The text between its brackets.
    inside: &'a str,
    /// Its length with them.
    pub(super) length: usize,
}

impl<'a> Tag<'a> {
    /// The tag with which a text begins.
    pub(super) fn at_start_of(text: &'a str) -> Option<Self> {
        let (opening, closing) = BRACKETS.into_iter().find(|(opening, _)| text.starts_with(opening))?;
        let (inside, rest) = text[opening.len()..].split_once(closing)?;
        Some(Self { inside: inside.trim_matches('-').trim(), length: text.len() - rest.len() })
    }

    pub(super) fn name(&self) -> &'a str {
        self.inside.split_whitespace().next().unwrap_or_default()
    }

    /// The name of the tag that it closes, as `endtab` and `/tab` do.
    pub(super) fn closes(&self) -> Option<&'a str> {
        self.name().strip_prefix("end").or(self.inside.strip_prefix('/').map(str::trim))
    }

    fn is_figure(&self) -> bool {
        let inside = self.inside.to_lowercase();
        let mut words = inside.split([' ', '\t', '"', '\'', '=', ':']);
        if HIGHLIGHTERS.contains(&self.name()) {
            words.any(|word| word == LANGUAGE)
        } else {
            words.any(|word| word.strip_prefix('.').is_some_and(html::is_class_of_figure))
        }
    }
}

/// The tags of a text, each with its position.
pub(super) fn tags(text: &str) -> impl Iterator<Item = (usize, Tag<'_>)> {
    text.match_indices('{').filter_map(|(start, _)| Some((start, Tag::at_start_of(&text[start..])?)))
}

/// Whether a tag in this prose makes a code block that `embed.js` turns into a figure.
pub(super) fn has_figure(prose: &str) -> bool {
    tags(prose).any(|(_, tag)| tag.is_figure())
}

/// The numbers of the lines between each tag and the one that closes it. Its template may remove their indentation.
pub(super) fn contents(document: &[Line<'_>]) -> Vec<Range<usize>> {
    let mut open: Vec<(String, usize)> = Vec::new();
    let mut contents = Vec::new();
    for line in document {
        for (_, tag) in tags(&html::prose(line.words())) {
            let Some(closed) = tag.closes() else {
                open.push((tag.name().to_owned(), line.number));
                continue;
            };
            if let Some(position) = open.iter().rposition(|(name, _)| name == closed) {
                contents.extend((!VERBATIM.contains(&closed)).then_some(open[position].1..line.number));
                open.truncate(position);
            }
        }
    }
    contents
}
