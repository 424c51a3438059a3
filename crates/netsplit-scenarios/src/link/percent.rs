//! Percent-escapes in fragments.

use std::borrow::Cow;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// What is escaped at the end of an item, where link detectors would drop punctuation.
const AT_THE_END: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'~').remove(b'/').remove(b'@');
/// What would end an item, or is not allowed in a fragment.
const INSIDE: &AsciiSet =
    &AT_THE_END.remove(b'.').remove(b':').remove(b'!').remove(b',').remove(b';').remove(b'?');

/// Decodes one layer of escaping. If the result is not text, returns the input.
pub fn decode(text: &str) -> Cow<'_, str> {
    percent_decode_str(text).decode_utf8().unwrap_or(Cow::Borrowed(text))
}

/// Escapes a text as an item of a fragment.
pub fn encode(text: &str) -> String {
    let (start, last) = text.split_at(text.char_indices().next_back().map_or(0, |(at, _)| at));
    utf8_percent_encode(start, INSIDE).chain(utf8_percent_encode(last, AT_THE_END)).collect()
}
