//! The results of earlier calls of handlers and properties, by a digest of what each call could see.
//!
//! Most events change nothing that a property reads, and the runs of a search pass through the same few states again
//! and again. Like the exhaustive search, this trusts digests of 64 bits.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::draws::Timeout;
use crate::functions::LONGEST;
use netsplit_sim::encode::Digest;

use crate::data::Data;
use crate::property::Finding;
use crate::turn::Effect;

const SLOTS: u64 = 4_096;
/// A call that leaves more data is not kept, so that the table stays within some megabytes.
const LARGEST: usize = 400;

const MOST_EFFECTS: usize = 16;

/// What a call has done.
#[derive(Clone)]
pub(super) enum Outcome {
    Found(Finding),
    /// `remember` has changed the memory to this.
    Remembered(Data),
    Handled(Rc<Handled>),
}

/// What a handler has done.
pub(crate) struct Handled {
    /// `None` if it is unchanged.
    pub(super) state: Option<Data>,
    pub(crate) effects: Vec<Effect>,
    pub(crate) timeouts: Vec<Timeout>,
}

impl Handled {
    fn can_be_kept(&self) -> bool {
        let mut sizes = self.effects.iter().map(|effect| match effect {
            Effect::Send { body, .. } => body.size(),
            // Its values may refer to a computed text.
            Effect::Say { .. } => usize::MAX,
            _ => 0,
        });
        let is_valid = |it: &Timeout| *it.millis.start() >= 1 && *it.millis.end() <= LONGEST;
        self.effects.len() <= MOST_EFFECTS
            && self.timeouts.iter().all(is_valid)
            && sizes.all(|size| size <= LARGEST)
            && self.state.as_ref().is_none_or(|state| state.size() <= LARGEST)
    }
}

impl Outcome {
    /// A computed text is stored for a limited time, so the call that makes it must be repeated.
    fn can_be_kept(&self) -> bool {
        match self {
            Self::Found(finding) => {
                !matches!(finding, Finding::FailsWithText(_) | Finding::NotChecked(_) | Finding::NotYet(_))
            }
            Self::Remembered(memory) => memory.size() <= LARGEST,
            Self::Handled(handled) => handled.can_be_kept(),
        }
    }
}

/// A direct-mapped cache: a new result replaces the one in its slot. Each result has the work of its call, so that a
/// budget is spent at the same point whatever earlier runs have left here.
#[derive(Default)]
pub(super) struct Memo(Vec<Option<(Digest, Outcome, u64)>>);

impl Memo {
    pub(super) fn get(&self, key: Digest) -> Option<(Outcome, u64)> {
        let (stored, result, work) = self.0.get((key.0 % SLOTS) as usize)?.as_ref()?;
        (*stored == key).then(|| (result.clone(), *work))
    }

    pub(super) fn insert(&mut self, key: Digest, result: &Outcome, work: u64) {
        if result.can_be_kept() {
            self.0.resize(SLOTS as usize, None);
            self.0[(key.0 % SLOTS) as usize] = Some((key, result.clone(), work));
        }
    }
}

/// The digest of some fields of a value. It is computed again only when the value has been replaced.
#[derive(Default)]
pub(super) struct Watched(Option<(Data, Digest)>);

impl Watched {
    /// `None` stands for all fields.
    pub(super) fn digest(&mut self, value: &Data, fields: Option<&BTreeSet<String>>) -> Digest {
        match &self.0 {
            Some((before, digest)) if before.is(value) => *digest,
            _ => self.0.insert((value.clone(), value.digest_of(fields))).1,
        }
    }
}
