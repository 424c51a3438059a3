//! Complete sentences whose arguments link to the things that they name.

use std::fmt::Display;

use netsplit_words::{template, told};

use super::{Phrase, Sentence, Target};
use crate::history::Moment;
use crate::id::NodeId;

/// Builds a sentence in the reader's language, like `netsplit_words::say!`, but its arguments can link to the
/// things that they name: participants, moments, and single-phrase sentences such as a message's name.
#[macro_export]
macro_rules! sentence {
    ($text:literal $(,)?) => {{
        const { $crate::describe::takes_nothing($text) };
        $crate::describe::Sentence::told($text, &[])
    }};
    ($text:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        const { $crate::describe::names_what_it_gets($text, &[$(stringify!($name)),+]) };
        $crate::describe::Sentence::told(
            $text,
            &[$((stringify!($name), &$crate::describe::argument!($name $(= $value)?))),+],
        )
    }};
}

/// A value that can be an argument of a sentence.
pub trait Named {
    /// The value's phrases, with their targets.
    fn parts(&self) -> Vec<Phrase>;
}

fn part(text: String, target: Option<Target>) -> Vec<Phrase> {
    vec![Phrase { text, target }]
}

impl Named for NodeId {
    fn parts(&self) -> Vec<Phrase> {
        part(format!("{self:#}"), Some(Target::Node(*self)))
    }
}

impl Named for Moment {
    fn parts(&self) -> Vec<Phrase> {
        part(self.time.to_string(), Some(Target::Moment(*self)))
    }
}

/// Formats a list of names: `n1, n3 and n4`.
impl Named for [NodeId] {
    fn parts(&self) -> Vec<Phrase> {
        let (last, before) = match self {
            [] => return Vec::new(),
            [one] => return one.parts(),
            [before @ .., last] => (last, before),
        };
        let mut first = Sentence::default();
        for (place, id) in before.iter().enumerate() {
            if place > 0 {
                first.parts.extend(", ".parts());
            }
            first.parts.extend(id.parts());
        }
        sentence!("{first} and {last}", first, last = *last).parts
    }
}

impl Named for Vec<NodeId> {
    fn parts(&self) -> Vec<Phrase> {
        self.as_slice().parts()
    }
}

impl Named for Sentence {
    fn parts(&self) -> Vec<Phrase> {
        self.parts.clone()
    }
}

impl<T: Named + ?Sized> Named for &T {
    fn parts(&self) -> Vec<Phrase> {
        (**self).parts()
    }
}

macro_rules! named_by_display {
    ($($plain:ty),+) => {
        $(impl Named for $plain {
            fn parts(&self) -> Vec<Phrase> {
                part(self.to_string(), None)
            }
        })+
    };
}

named_by_display!(str, String, u8, u16, u32, u64, usize, i64, crate::time::SimTime, crate::time::SimDuration);

impl Sentence {
    /// The implementation of [`sentence!`](crate::sentence).
    pub fn told(english: &'static str, arguments: &[(&str, &dyn Named)]) -> Self {
        let parts: Vec<_> = arguments.iter().map(|(_, named)| named.parts()).collect();
        let texts: Vec<String> =
            parts.iter().map(|parts| parts.iter().map(|part| part.text.as_str()).collect()).collect();
        let shown: Vec<(&str, &dyn Display)> =
            arguments.iter().zip(&texts).map(|((name, _), text)| (*name, text as &dyn Display)).collect();
        let mut sentence = Self::default();
        template::fill(told(english), &shown, &mut |piece| match piece.argument {
            Some(position) => sentence.parts.extend(parts[position].iter().cloned()),
            None => sentence.parts.extend(piece.text.parts()),
        });
        sentence
    }

    /// Appends another sentence, separated by a space unless either is empty.
    #[must_use]
    pub fn then(mut self, next: Self) -> Self {
        if !self.parts.is_empty() && !next.parts.is_empty() {
            self.parts.extend(" ".parts());
        }
        self.parts.extend(next.parts);
        self
    }

    /// Sets the section of the paper that the sentence refers to.
    #[must_use]
    pub fn of(self, section: &'static str) -> Self {
        Self { section, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_keep_what_they_point_to() {
        let ids = [1, 3, 4].map(NodeId::server);
        let told =
            sentence!("The disks of {ids} have {n} entries.", ids = ids.as_slice(), n = 2_u32).of("§5.3");
        assert_eq!(told.text(), "The disks of n2, n4 and n5 have 2 entries.");
        let targets: Vec<_> = told.parts.iter().filter_map(|part| part.target).collect();
        assert_eq!((targets, told.section), (ids.map(Target::Node).to_vec(), "§5.3"));
    }
}
