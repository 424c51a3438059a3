//! Percent-escapes in fragments.

use std::borrow::Cow;

/// Decodes one layer of escaping. Malformed input is returned unchanged.
pub fn decode(text: &str) -> Cow<'_, str> {
    if !text.contains('%') {
        return Cow::Borrowed(text);
    }
    unescape(text.as_bytes())
        .and_then(|bytes| String::from_utf8(bytes).ok())
        .map_or(Cow::Borrowed(text), Cow::Owned)
}

fn unescape(mut text: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    while let Some((&first, rest)) = text.split_first() {
        if first == b'%' {
            let (high, low) = (hex(*rest.first()?)?, hex(*rest.get(1)?)?);
            bytes.push(high << 4 | low);
            text = &rest[2..];
        } else {
            bytes.push(first);
            text = rest;
        }
    }
    Some(bytes)
}

fn hex(digit: u8) -> Option<u8> {
    char::from(digit).to_digit(16).map(|value| value as u8)
}

/// Escapes characters that would end an item or are not allowed in a fragment. Trailing punctuation is
/// escaped too, because link detectors would drop it.
pub fn encode(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for (at, byte) in text.bytes().enumerate() {
        let is_last = at + 1 == text.len();
        if byte.is_ascii_alphanumeric() || b"-_~/@".contains(&byte) || b".:!,;?".contains(&byte) && !is_last {
            escaped.push(char::from(byte));
        } else {
            escaped.push_str(&format!("%{byte:02X}"));
        }
    }
    escaped
}
