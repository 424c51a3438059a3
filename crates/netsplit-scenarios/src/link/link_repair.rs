//! Repairs fragments that other programs have mangled.
//!
//! HTML writes `&` as `&amp;`, redirect services escape the whole link, forms and chats escape parts of it,
//! and link detectors include a trailing full stop or bracket.

use std::borrow::Cow;

use super::percent;

/// The recognized item names in a fragment.
pub(crate) const ITEMS: [&str; 18] = [
    "scenario", "s", "src", "seed", "t", "step", "h", "vs", "lesson", "beat", "goal", "student", "ask",
    "draft", "exercise", "markdown", "sites", "sequence",
];

/// Items whose value may itself contain an escaped `&`.
const FREE: [&str; 2] = ["src=", "student="];

/// Maximum number of escaping layers to undo.
const LAYERS: usize = 3;

/// Whether a fragment may need [`restored`]. Almost none does, so that code can stay out of the initial download.
pub(crate) fn may_be_changed(fragment: &str) -> bool {
    fragment.contains(['%', ';', '\\']) || !fragment.ends_with(|last: char| last.is_ascii_alphanumeric())
}

/// Restores a fragment to its original form.
pub(crate) fn restored(fragment: &str) -> String {
    let fragment = without_entities(fragment);
    let mut items = Vec::new();
    split(fragment.trim().trim_end_matches(is_around), LAYERS, &mut items);
    items.join("&")
}

/// Splits at each `&`, including escaped ones.
fn split(text: &str, layers: usize, items: &mut Vec<String>) {
    for item in with_plain_separators(text).split('&') {
        match hidden_items(item).filter(|_| layers > 0) {
            Some(plain) => split(&plain, layers - 1, items),
            None => items.push(item.to_owned()),
        }
    }
}

/// Treats `%26seed=7` as a separate item: inside a value, the `=` would be escaped as well.
fn with_plain_separators(text: &str) -> String {
    let mut parts = text.split("%26");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        plain.push_str(if behind_name(part).is_some_and(|rest| rest.starts_with('=')) { "&" } else { "%26" });
        plain.push_str(part);
    }
    plain
}

/// Unescapes an item that was escaped as a whole, or together with the items after it.
fn hidden_items(item: &str) -> Option<String> {
    let is_free = FREE.iter().any(|name| item.starts_with(name));
    let mut plain = item.to_owned();
    for _ in 0..LAYERS {
        let next = without_entities(&percent::decode(&plain)).into_owned();
        if next == plain || is_free {
            break;
        }
        plain = next;
        if !item.contains('=') && has_meaning(&plain) || plain.split('&').skip(1).any(has_meaning) {
            return Some(plain);
        }
    }
    None
}

/// Whether `text` starts with a recognized item. Its `=` may be escaped.
pub(crate) fn has_meaning(text: &str) -> bool {
    const EQUALS: [&str; 5] = ["=", "%3D", "%3d", "%253D", "%253d"];
    behind_name(text).is_some_and(|rest| EQUALS.iter().any(|equals| rest.starts_with(equals)))
}

/// The text after the item name, if `text` starts with one.
pub(crate) fn behind_name(text: &str) -> Option<&str> {
    let end = text.find(|letter: char| !letter.is_ascii_lowercase()).unwrap_or(text.len());
    let (name, rest) = text.split_at(end);
    ITEMS.contains(&name).then_some(rest)
}

/// Whether a character can surround a link but never appears unescaped inside one.
pub(crate) fn is_around(letter: char) -> bool {
    letter.is_whitespace() || "()[]{}<>\"'`*|\\“”„‘’‚«»‹›…".contains(letter)
}

/// Whether a character can end a sentence. Current links escape such a character at their end.
pub(crate) fn ends_sentence(letter: char) -> bool {
    ".,;:!?".contains(letter)
}

/// Whether a character can surround a link or end a sentence.
pub(crate) fn is_punctuation(letter: char) -> bool {
    is_around(letter) || ends_sentence(letter)
}

/// Decodes HTML entities (`&amp;`, `&#38;`) and JSON escapes (`\u0026`), even if they were applied twice.
pub(crate) fn without_entities(text: &str) -> Cow<'_, str> {
    let mut plain = Cow::Borrowed(text);
    for _ in 0..LAYERS {
        match once_without_entities(&plain) {
            Some(plainer) => plain = Cow::Owned(plainer),
            None => break,
        }
    }
    plain
}

/// Decodes one layer of entities; `None` if there are none.
fn once_without_entities(text: &str) -> Option<String> {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(['&', '\\']) {
        let (before, from) = rest.split_at(at);
        plain.push_str(before);
        let (letter, length) = entity(from).unwrap_or((from.chars().next(), 1));
        plain.extend(letter);
        rest = &from[length..];
    }
    plain.push_str(rest);
    (plain != text).then_some(plain)
}

/// Parses an entity at the start of `text`, returning its character, if any, and its length.
fn entity(text: &str) -> Option<(Option<char>, usize)> {
    if let Some(escaped) = text.strip_prefix('\\') {
        let code = escaped.strip_prefix('u').and_then(|code| code.get(..4));
        return match code.and_then(|code| u32::from_str_radix(code, 16).ok()) {
            Some(code) => Some((char::from_u32(code), 6)),
            // Markdown and JSON escape their special characters with a backslash.
            None => escaped.starts_with(['/', '_', '-', '&', '#', '=']).then_some((None, 1)),
        };
    }
    let end = text.bytes().take(10).position(|byte| byte == b';')?;
    let name = text.get(1..end)?;
    let letter = match name.strip_prefix('#') {
        Some(code) => char::from_u32(match code.strip_prefix(['x', 'X']) {
            Some(code) => u32::from_str_radix(code, 16).ok()?,
            None => code.parse().ok()?,
        })?,
        None => NAMED.iter().find(|(known, _)| *known == name)?.1,
    };
    Some((Some(letter), end + 1))
}

/// Named HTML entities for the characters that occur in and around links.
const NAMED: [(&str, char); 16] = [
    ("amp", '&'),
    ("AMP", '&'),
    ("lt", '<'),
    ("gt", '>'),
    ("quot", '"'),
    ("apos", '\''),
    ("nbsp", ' '),
    ("num", '#'),
    ("equals", '='),
    ("percnt", '%'),
    ("sol", '/'),
    ("colon", ':'),
    ("period", '.'),
    ("commat", '@'),
    ("lowbar", '_'),
    ("quest", '?'),
];
