//! The results of earlier calls of the properties, by a digest of what each call could see.
//!
//! Most events change nothing that a property reads, and the runs of a search pass through the same few states again
//! and again. Like the exhaustive search, this trusts digests of 64 bits.

use std::collections::BTreeSet;

use netsplit_sim::encode::Digest;

use crate::data::Data;
use crate::property::Finding;

const SLOTS: u64 = 8_192;
/// A larger memory is not kept, so that the table stays within some megabytes.
const LARGEST_MEMORY: usize = 400;

/// What a call has done.
#[derive(Clone)]
pub(super) enum Outcome {
    Found(Finding),
    /// `remember` has changed the memory to this.
    Remembered(Data),
}

impl Outcome {
    /// A computed text is stored for a limited time, so the call that makes it must be repeated.
    fn can_be_kept(&self) -> bool {
        match self {
            Self::Found(finding) => !matches!(finding, Finding::FailsWithText(_) | Finding::NotChecked(_)),
            Self::Remembered(memory) => memory.size() <= LARGEST_MEMORY,
        }
    }
}

/// A direct-mapped cache: a new result replaces the one in its slot.
#[derive(Default)]
pub(super) struct Memo(Vec<Option<(Digest, Outcome)>>);

impl Memo {
    pub(super) fn get(&self, key: Digest) -> Option<Outcome> {
        let (stored, result) = self.0.get((key.0 % SLOTS) as usize)?.as_ref()?;
        (*stored == key).then(|| result.clone())
    }

    pub(super) fn insert(&mut self, key: Digest, result: &Outcome) {
        if result.can_be_kept() {
            self.0.resize(SLOTS as usize, None);
            self.0[(key.0 % SLOTS) as usize] = Some((key, result.clone()));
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
