//! A place in a lesson, as a link names it.

use std::fmt;

/// A lesson and one of its steps, as written in links: `first-cut/3`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonPlace {
    /// The lesson's name.
    pub name: String,
    /// The 1-based step number.
    pub step: Option<u16>,
}

impl fmt::Display for LessonPlace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.step {
            Some(step) => write!(f, "{}/{step}", self.name),
            None => f.write_str(&self.name),
        }
    }
}

impl LessonPlace {
    /// Parses `quorums` or `quorums/3`.
    pub fn parse(text: &str) -> Option<Self> {
        let (name, step) = match text.split_once('/') {
            Some((name, step)) => (name, Some(step.parse().ok().filter(|step| *step > 0)?)),
            None => (text, None),
        };
        let fine = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
        (!name.is_empty() && name.bytes().all(fine)).then(|| Self { name: name.to_owned(), step })
    }
}
