//! Finds links embedded in text: in a sentence, a line-wrapped email, HTML, Markdown, or another link.
//!
//! ```
//! use netsplit_scenarios::input::links_in_text::first_link;
//!
//! let mail = "> See [this](https://example.org/#scenario=raft/minority-\n> leader@1&amp;seed=7).";
//! let link = first_link(mail);
//! assert_eq!(link.as_deref(), Some("https://example.org/#scenario=raft/minority-leader@1&seed=7"));
//! ```

use std::borrow::Cow;

use super::text;
use crate::link::link_repair::{
    behind_name, ends_sentence, has_meaning, is_around, restored, without_entities,
};
use crate::link::percent;

mod wrapped;

/// A part of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextSegment {
    /// A link to a run, in its original form. The part before the `#` may be missing.
    Link(String),
    /// The text between links.
    Words(String),
}

/// The first link in `text`. The markup of an embedded run also counts as a link.
pub fn first_link(text: &str) -> Option<String> {
    of_element(text).or_else(|| {
        parts(text).into_iter().find_map(|part| match part {
            TextSegment::Link(link) => Some(link),
            TextSegment::Words(_) => None,
        })
    })
}

/// Builds a link from the attributes of `<netsplit-lab scenario="raft/playground" seed="7">`.
fn of_element(text: &str) -> Option<String> {
    let (_, element) = text.split_once("<netsplit-lab")?;
    let attributes = element.split_once('>')?.0.split_whitespace().filter(|attribute| has_meaning(attribute));
    let items: Vec<String> = attributes.map(|item| without_entities(item).replace('"', "")).collect();
    (!items.is_empty()).then(|| ["#", &items.join("&")].concat())
}

/// Splits text into links and the text between them.
pub fn parts(text: &str) -> Vec<TextSegment> {
    let text = text::clean(text);
    if let Some(link) = only_link(text.trim()) {
        return vec![TextSegment::Link(link)];
    }
    let text = from_quoted_printable(&text);
    let text = without_entities(&text);
    let (mut parts, mut words, mut rest) = (Vec::new(), String::new(), &*text);
    while !rest.is_empty() {
        let (between, from) = rest.split_at(rest.find(|letter| !is_around(letter)).unwrap_or(rest.len()));
        words.push_str(between);
        let (word, after) = from.split_at(end_of_word(from));
        rest = after;
        let Some((before, link)) = link_in(word) else {
            words.push_str(word);
            continue;
        };
        words.push_str(before);
        if !words.is_empty() {
            parts.push(TextSegment::Words(std::mem::take(&mut words)));
        }
        let link = match wrapped::rest_of(word, after) {
            Some((whole, after)) => {
                rest = after;
                link_in(&whole).map_or(link, |(_, link)| link)
            }
            None => link,
        };
        parts.push(TextSegment::Link(mended(&link).trim_end_matches(ends_sentence).to_owned()));
    }
    if !words.is_empty() {
        parts.push(TextSegment::Words(words));
    }
    parts
}

/// Handles text that consists of a single link. All of its characters then belong to the link.
fn only_link(text: &str) -> Option<String> {
    let is_one = !text.contains(char::is_whitespace) && text.matches('#').count() == 1;
    let begins = text.starts_with("http") || text.starts_with('#');
    (is_one && begins && link_in(text).is_some()).then(|| mended(text))
}

/// A word ends at the first character that never appears in a link, or where the next link starts.
fn end_of_word(text: &str) -> usize {
    let end = text.find(is_around).unwrap_or(text.len());
    let next = [",http", ";http", ",#", ";#"].iter().filter_map(|next| text[..end].find(next)).min();
    next.map_or(end, |at| at + 1)
}

/// Splits a word into a prefix and the link that it contains.
fn link_in(word: &str) -> Option<(&str, String)> {
    let bare = ["scenario=", "lesson=", "s=z", "s=j"];
    if bare.iter().any(|item| word.strip_prefix(item).is_some_and(|value| !value.is_empty())) {
        return Some(("", ["#", word].concat()));
    }
    plain_link(word).or_else(|| inside_another(word).map(|link| ("", link)))
}

fn plain_link(word: &str) -> Option<(&str, String)> {
    let hash = word.match_indices('#').map(|(at, _)| at).find(|at| has_meaning(&word[at + 1..]))?;
    let (before, fragment) = word.split_at(hash);
    let start = before.rfind("http").or(before.rfind([',', ';', '=']).map(|at| at + 1)).unwrap_or(0);
    Some((&word[..start], [&before[start..], fragment].concat()))
}

/// Extracts a link that is escaped inside a redirecting link, or one in which only the `#` is escaped.
fn inside_another(word: &str) -> Option<String> {
    let is_plain = |at: &usize| behind_name(&word[at + 3..]).is_some_and(|rest| rest.starts_with('='));
    if let Some(at) = word.match_indices("%23").map(|(at, _)| at).find(is_plain) {
        return plain_link(&[&word[..at], "#", &word[at + 3..]].concat()).map(|(_, link)| link);
    }
    word.split(['?', '&']).filter(|part| part.contains('%')).find_map(|part| {
        let once = percent::decode(part);
        let twice = percent::decode(&once);
        [&once, &twice].into_iter().find_map(|plain| plain_link(plain).map(|(_, link)| link))
    })
}

/// The link with its fragment restored to the original form.
fn mended(link: &str) -> String {
    match link.split_once('#') {
        Some((address, fragment)) => [address, "#", &restored(fragment)].concat(),
        None => link.to_owned(),
    }
}

/// Decodes quoted-printable email source, which writes `=` as `=3D` and ends wrapped lines with `=`.
fn from_quoted_printable(text: &str) -> Cow<'_, str> {
    let whole = text.replace("=\n", "");
    let is_source =
        ["#scenario=3D", "#s=3D", "#lesson=3D", "#src=3D"].iter().any(|item| whole.contains(item));
    if is_source { Cow::Owned(whole.replace("=3D", "=")) } else { Cow::Borrowed(text) }
}
