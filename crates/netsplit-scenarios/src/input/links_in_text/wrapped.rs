//! Rejoins links that an email wrapped across several lines.

use super::{link_in, mended};
use crate::document::limits;
use crate::link::codec;
use crate::link::link_repair::{ends_sentence, has_meaning, is_around};
use crate::{gallery, lesson};

/// Maximum number of lines for the items after a payload, which are short.
const LINES: usize = 8;

/// Minimum length at which a line may have been wrapped.
const FULL: usize = 60;

/// Joins a word with its continuation on the following lines, and returns it with the remaining text; `None`
/// if it was not wrapped.
pub(super) fn rest_of<'a>(word: &str, after: &'a str) -> Option<(String, &'a str)> {
    let mut broken = Broken { whole: word.to_owned(), after, last: 0, widest: 0 };
    broken.take_payload();
    for _ in 0..LINES {
        let next = Next::of(broken.after).filter(|next| next.is_on_new_line);
        let Some(next) = next.filter(|next| broken.is_full(next) || goes_on(&broken.whole, next)) else {
            break;
        };
        broken.take(&next);
    }
    (broken.whole != word).then_some((broken.whole, broken.after))
}

/// A link being reassembled.
struct Broken<'a> {
    whole: String,
    after: &'a str,
    /// The lengths of the last line and the longest line. The first line is excluded, as it may start with other words.
    last: usize,
    widest: usize,
}

impl<'a> Broken<'a> {
    fn take(&mut self, next: &Next<'a>) {
        self.whole.push_str(next.word);
        self.after = next.after;
        self.last = next.word.len();
        self.widest = self.widest.max(self.last);
    }

    /// Whether the last line is as long as the wrapped lines before it, which means that it was wrapped too.
    fn is_full(&self, next: &Next<'_>) -> bool {
        self.widest > 0 && self.last == self.widest && self.whole.len() > 3 * self.widest && next.is_alone
    }

    /// Reassembles a payload. Its checksum marks the end and confirms that it is complete.
    fn take_payload(&mut self) {
        let is_payload =
            |name: &str, value: &str| name == "s" || name == "draft" || name == "vs" && !value.contains('/');
        let Some(begun) = value_of_last(&self.whole, is_payload) else { return };
        let mut payload = Payload::default();
        payload.push(&begun);
        let mut broken = Self { whole: self.whole.clone(), ..*self };
        while !payload.is_closed() && broken.whole.len() < limits::FRAGMENT_BYTES {
            let Some(next) = Next::of(broken.after) else { return };
            payload.push(next.word);
            broken.take(&next);
        }
        if codec::is_whole(&payload.text) {
            *self = broken;
        }
    }
}

/// The next word, and how it is separated from the previous one.
struct Next<'a> {
    word: &'a str,
    after: &'a str,
    is_on_new_line: bool,
    is_alone: bool,
}

impl<'a> Next<'a> {
    /// Skips whitespace and email quote markers. `None` if another link or no word follows.
    fn of(text: &'a str) -> Option<Self> {
        let from = text.trim_start_matches(|letter: char| letter.is_whitespace() || ">|".contains(letter));
        let gap = &text[..text.len() - from.len()];
        let (word, after) = from.split_at(from.find(is_around).unwrap_or(from.len()));
        // An empty line ends a paragraph, and every link in it.
        let follows =
            gap.starts_with(char::is_whitespace) && gap.matches('\n').count() < 2 && !word.is_empty();
        (follows && !word.contains('#') && !word.contains("://")).then(|| Self {
            word,
            after,
            is_on_new_line: gap.contains('\n'),
            is_alone: after.trim_start_matches([' ', '\t']).chars().next().is_none_or(|next| next == '\n'),
        })
    }
}

/// The part of a payload read so far: `<codec>.<bytes>.<8 digits>`.
#[derive(Default)]
struct Payload {
    text: String,
    dots: usize,
    since_dot: usize,
}

impl Payload {
    fn push(&mut self, part: &str) {
        for letter in part.chars() {
            if self.is_closed() {
                return;
            }
            (self.dots, self.since_dot) =
                if letter == '.' { (self.dots + 1, 0) } else { (self.dots, self.since_dot + 1) };
            self.text.push(letter);
        }
    }

    fn is_closed(&self) -> bool {
        self.dots > 2 || self.dots == 2 && self.since_dot == 8
    }
}

/// The value of the last item so far, if `is_wanted` accepts it.
fn value_of_last(word: &str, is_wanted: impl Fn(&str, &str) -> bool) -> Option<String> {
    let fragment = mended(&link_in(word)?.1);
    let (name, value) = fragment.rsplit(['#', '&']).next()?.split_once('=')?;
    is_wanted(name, value).then(|| value.to_owned())
}

/// Whether the next word continues this link: either the link stops where no link can end, or the two parts
/// form a valid item only when joined.
fn goes_on(whole: &str, next: &Next<'_>) -> bool {
    let word = next.word.trim_end_matches(ends_sentence);
    let more = word.split('&').skip(1).any(has_meaning);
    if whole.ends_with(['&', '=', '%', '@', '/', '-', '#']) || word.starts_with(['&', '=', '@']) || more {
        return true;
    }
    let Some((_, link)) = link_in(whole) else { return false };
    let fragment = mended(&link);
    let item = fragment.rsplit(['#', '&']).next().unwrap_or_default();
    let Some((name, value)) = item.split_once('=') else { return has_meaning(&[item, word].concat()) };
    let joined = [value, word].concat();
    let is_now = |is_one: fn(&str) -> bool| !is_one(value) && is_one(&joined);
    match name {
        "scenario" | "vs" => {
            is_now(|path| gallery::find(path.split('@').next().unwrap_or_default()).is_some())
        }
        "lesson" => is_now(|place| lesson::find(place.split('/').next().unwrap_or_default()).is_ok()),
        "goal" => is_now(is_goal),
        "h" => joined.len() == HEX && joined.bytes().all(|digit| digit.is_ascii_hexdigit()),
        "seed" | "t" | "step" => {
            next.is_alone && whole.len() >= FULL && word.bytes().all(|digit| digit.is_ascii_digit())
        }
        _ => false,
    }
}

fn is_goal(name: &str) -> bool {
    lesson::all().iter().filter_map(|item| item.english().ok()).any(|lesson| lesson.goal(name).is_ok())
}

/// Number of hex digits in a fingerprint.
const HEX: usize = 48;
