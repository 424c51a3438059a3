//! Labels: from Mermaid's markup to plain text, and back.

use crate::check::NAME;

/// The lines of a label, without tags, icons, emphasis and entities.
pub(super) fn lines(label: &str) -> Vec<String> {
    let mut plain = String::new();
    // No name comes from further in, and the searches below are then short.
    let label: String = label.chars().take(1_000).collect();
    let label = label.replace("\\n", "\n").replace("**", "").replace('`', "");
    let mut rest = label.as_str();
    while let Some(first) = rest.chars().next() {
        let (letter, after) =
            tag(rest).or_else(|| entity(rest)).unwrap_or((first, &rest[first.len_utf8()..]));
        plain.push(if letter.is_control() && letter != '\n' { ' ' } else { letter });
        rest = after;
    }
    let line = |line: &str| {
        let is_text = |word: &&str| !word.contains(":fa-") && !word.chars().all(is_picture);
        line.split_whitespace().filter(is_text).collect::<Vec<_>>().join(" ")
    };
    plain.lines().map(line).filter(|line| !line.is_empty()).collect()
}

/// The first line of a label, without a remark that only begins in it.
pub(super) fn head(label: &str) -> Option<String> {
    let mut lines = lines(label).into_iter();
    let first = lines.next()?;
    let open = first.rfind('(').filter(|at| !first[*at..].contains(')')).unwrap_or(first.len());
    let head = first[..open].trim_end_matches([' ', ',']);
    Some(if head.is_empty() || lines.next().is_none() { first.clone() } else { head.to_owned() })
}

/// Emoji and other symbols, with their joiners and variation selectors.
fn is_picture(letter: char) -> bool {
    matches!(letter, '\u{200d}' | '\u{2300}'..='\u{2bff}' | '\u{fe0f}' | '\u{fffd}' | '\u{1f000}'..='\u{1faff}')
}

/// What an HTML tag at the start of a text stands for, and the rest.
fn tag(text: &str) -> Option<(char, &str)> {
    let (name, rest) = text.strip_prefix('<')?.split_once('>')?;
    let name = name.trim_start_matches('/').to_ascii_lowercase();
    let letter = if name.starts_with("br") { '\n' } else { ' ' };
    name.starts_with(|first: char| first.is_ascii_alphabetic()).then_some((letter, rest))
}

/// The character of `#35;`, `#quot;` or `&amp;` at the start of a text, and the rest.
fn entity(text: &str) -> Option<(char, &str)> {
    let (name, rest) = text.strip_prefix(['#', '&'])?.split_once(';')?;
    let letter = match name.trim_start_matches('#') {
        "quot" => '"',
        "apos" => '\'',
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "nbsp" => ' ',
        number => char::from_u32(number.parse().ok()?)?,
    };
    Some((letter, rest))
}

/// Writes a name so that, in quotes, neither Mermaid nor Markdown nor HTML gives it a meaning.
pub(super) fn escape(name: &str) -> String {
    let mut escaped = String::new();
    for (at, letter) in name.char_indices() {
        let is_inside = at > 0 && at + 1 < name.len();
        if letter.is_alphanumeric() || (is_inside && matches!(letter, ' ' | '-' | ',' | '/')) {
            escaped.push(letter);
        } else {
            escaped.push_str(&format!("#{};", u32::from(letter)));
        }
    }
    escaped
}

/// A name of the allowed length that is not taken yet.
pub(super) fn unique(wanted: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let clipped = |length: usize| wanted.chars().take(length).collect::<String>().trim_end().to_owned();
    let (mut name, mut number) = (clipped(NAME), 1);
    while is_taken(&name) {
        number += 1;
        name = format!("{} {number}", clipped(NAME - 6));
    }
    name
}

/// The text of a title in YAML.
pub(super) fn title(written: &str) -> String {
    let written = written.trim();
    let text = serde_json::from_str::<String>(written)
        .unwrap_or_else(|_| written.trim_matches(['"', '\'']).to_owned());
    text.replace(char::is_control, " ").chars().take(80).collect()
}
