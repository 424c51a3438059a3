//! The lines that deliver a withheld message of a script, and which message they mean.

use std::fmt::{self, Display, Formatter};

use super::network::{Envelope, ServerId, clause};
use super::random::Random;
use super::{Rejection, unspecified_if};

/// What a line can say about a message.
pub(super) trait Payload: Clone {
    fn kind(&self) -> &'static str;

    /// The words and numbers that the manual says the message carries.
    fn words(&self) -> Vec<String> {
        Vec::new()
    }

    /// The words and numbers that an implementation is free to add.
    fn optional_words(&self) -> Vec<String> {
        Vec::new()
    }

    /// Whether an implementation may send more messages of this kind than the model. They must have no effect.
    fn may_have_extras(&self) -> bool {
        false
    }
}

/// A message, with the number of the line that has caused it.
#[derive(Clone)]
pub(super) struct Sent<M> {
    pub line: usize,
    pub message: M,
}

/// A line such as `S1 receives promise 2 from S3`. An absent part fits every message.
pub(super) struct Receipt {
    pub to: ServerId,
    kind: Option<&'static str>,
    word: Option<String>,
    from: Option<ServerId>,
    /// Whether the line is spelled `promise from S3 reaches S1`, if its parts allow that.
    prefers_reaches: bool,
    pub is_answered: bool,
}

impl Display for Receipt {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Self { to, kind, word, from, .. } = self;
        if let (Some(kind), None, Some(from), true) = (*kind, word, *from, self.prefers_reaches) {
            Envelope { kind, from, to: *to }.fmt(f)?;
        } else {
            write!(f, "{to} receives{}{}", clause(" ", *kind), clause(" ", word.as_ref()))?;
            f.write_str(&clause(" from ", *from))?;
        }
        f.write_str(if self.is_answered { "" } else { ", unanswered" })
    }
}

impl Receipt {
    /// A line that fits this message, and perhaps an older one too.
    pub(super) fn random(random: &mut Random, envelope: Envelope, message: &impl Payload) -> Self {
        let word = random.pick(message.words()).filter(|_| random.chance(50));
        Self {
            to: envelope.to,
            kind: (word.is_none() || random.chance(70)).then_some(envelope.kind),
            word,
            from: (message.may_have_extras() || random.chance(65)).then_some(envelope.from),
            prefers_reaches: random.chance(50),
            is_answered: random.chance(80),
        }
    }

    /// The position of the oldest message that fits.
    pub(super) fn select<M: Payload>(&self, withheld: &[(Envelope, Sent<M>)]) -> Result<usize, Rejection> {
        let mut candidates = withheld.iter().enumerate().filter(|(_, (envelope, sent))| {
            let message = &sent.message;
            self.fits(*envelope, &[message.words(), message.optional_words()].concat())
        });
        let (position, (envelope, oldest)) = candidates.next().expect("lines name only withheld messages");
        unspecified_if(!self.fits(*envelope, &oldest.message.words()))?;
        // The manual does not say which of the messages that one line has caused is the oldest.
        unspecified_if(candidates.any(|(_, (_, other))| other.line == oldest.line))?;
        Ok(position)
    }

    fn fits(&self, envelope: Envelope, words: &[String]) -> bool {
        envelope.to == self.to
            && self.kind.is_none_or(|kind| kind == envelope.kind)
            && self.from.is_none_or(|from| from == envelope.from)
            && self.word.as_ref().is_none_or(|word| words.contains(word))
    }
}
