//! Cleans files and pasted input, which Windows, spreadsheets, email and chat programs save with different line endings
//! and with invisible characters. The command line and the page each decode the bytes, as UTF-8 or marked UTF-16.

use std::borrow::Cow;

use netsplit_words::say;
use thiserror::Error;

/// A file is neither UTF-8 nor UTF-16 with a byte-order mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", say!("this is not text in UTF-8: save it as UTF-8 text, or in Excel as “CSV UTF-8”"))]
pub struct NotText;

/// Normalizes line endings to `\n` and removes byte-order marks, NUL and zero-width characters. No-break
/// spaces, which web pages insert into code, become spaces, except within double quotes, where they may be
/// part of a title.
pub fn clean(text: &str) -> Cow<'_, str> {
    if !text.contains(|letter| letter == '\r' || letter == '\u{a0}' || is_stray(letter)) {
        return Cow::Borrowed(text);
    }
    let mut cleaned = String::with_capacity(text.len());
    let (mut quoted, mut escaped) = (false, false);
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\r' if letters.peek() == Some(&'\n') => {}
            '\r' => cleaned.push('\n'),
            '\u{a0}' if !quoted => cleaned.push(' '),
            _ if is_stray(letter) => {}
            _ => cleaned.push(letter),
        }
        quoted ^= letter == '"' && !escaped;
        escaped = quoted && letter == '\\' && !escaped;
    }
    Cow::Owned(cleaned)
}

/// Whether a character is padding, a byte-order mark or a copy-and-paste artefact. Joiners are excluded,
/// because some writing systems need them.
fn is_stray(letter: char) -> bool {
    matches!(letter, '\0' | '\x1a' | '\u{feff}' | '\u{200b}' | '\u{2060}' | '\u{202a}'..='\u{202e}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_that_nobody_sees_go_unless_they_are_part_of_a_title() {
        for (text, cleaned) in [
            (
                "{\u{a0}\"title\":\u{a0}\"Raft\u{a0}: a \\\"b\\\"\u{a0}\"\u{a0}}",
                "{ \"title\": \"Raft\u{a0}: a \\\"b\\\"\u{a0}\" }",
            ),
            ("\u{202a}#s=\u{200b}1\u{2060}\u{feff}", "#s=1"),
            ("نمی\u{200c}خواهم", "نمی\u{200c}خواهم"),
        ] {
            assert_eq!(clean(text), cleaned);
        }
    }
}
