//! A student's work on a lesson, and how the changes of two tabs are combined.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::versions::Outline;

/// What one student has done in one lesson. Predictions and answers go by the keys of their wording. Entries that
/// today's lesson has no question for are kept, since its edit may be undone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    /// The name or id for the answer sheet.
    pub(crate) signature: String,
    /// The step and the beat that were shown last.
    pub(crate) place: (usize, usize),
    pub(crate) predictions: BTreeMap<String, Attempts>,
    pub(crate) answers: BTreeMap<String, String>,
    /// By the name of the goal.
    pub(crate) proofs: BTreeMap<String, Proof>,
    /// By the key of their beat: runs that the student has changed for an open goal, or as the text suggests.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) runs: BTreeMap<String, Proof>,
    /// Set for a teacher's own lesson, except in a package.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) outline: Option<Outline>,
    /// One more than that of the work on another version from which this was last copied.
    pub(super) generation: u32,
}

/// The attempts at a prediction. Choices count from zero, in the order of the lesson's file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Attempts {
    /// The choice on screen.
    pub(crate) choice: Option<usize>,
    /// The choice with which the run was first played. It never changes.
    pub(crate) first: Option<usize>,
    /// The choice that came true, in this edition of the lesson.
    pub(crate) right: Option<usize>,
    pub(crate) edition: String,
    pub(crate) is_revealed: bool,
}

/// The run that met a goal, or another run of the student, in this edition of the lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Proof {
    pub(crate) edition: String,
    pub(crate) nanos: u64,
    /// Empty if a learning platform had no room for it.
    pub(crate) link: String,
}

impl Attempts {
    /// The choice that goes on the answer sheet.
    pub(crate) fn counted(&self) -> Option<usize> {
        self.first.or(self.choice)
    }
}

impl Work {
    /// Whether the student has done nothing but read.
    pub(crate) fn is_empty(&self) -> bool {
        self.predictions.is_empty() && self.answers.is_empty() && self.proofs.is_empty()
    }

    /// Adds what only the other work has.
    pub(super) fn fill_from(&mut self, other: Self) {
        if self.signature.is_empty() {
            self.signature = other.signature;
        }
        self.answers.retain(|_, text| !text.is_empty());
        add_missing(&mut self.predictions, other.predictions, &|_| true);
        add_missing(&mut self.answers, other.answers, &|_| true);
        add_missing(&mut self.proofs, other.proofs, &|_| true);
        add_missing(&mut self.runs, other.runs, &|_| true);
    }

    /// Forgets everything but the name and the first attempts.
    pub(super) fn start_again(&mut self) {
        self.answers.clear();
        self.proofs.clear();
        self.runs.clear();
        for attempts in self.predictions.values_mut() {
            (attempts.choice, attempts.is_revealed) = (None, false);
        }
    }
}

/// This tab's copy of some work.
#[derive(Clone, Debug, Default)]
pub(crate) struct WorkingCopy {
    work: Work,
    /// What storage had when it was last read or written.
    base: Work,
    /// Counts the changes that were made in this tab.
    edits: u64,
}

impl WorkingCopy {
    pub(crate) fn get(&self) -> &Work {
        &self.work
    }

    pub(super) fn edit(&mut self) -> &mut Work {
        self.edits += 1;
        &mut self.work
    }

    pub(crate) fn edits(&self) -> u64 {
        self.edits
    }

    /// Records the lesson that the work is done on. That is no edit.
    pub(super) fn set_outline(&mut self, outline: Option<Outline>) {
        self.work.outline = outline;
    }

    /// A three-way merge: whatever this tab has not changed becomes as it is stored.
    pub(super) fn merge(&mut self, stored: Work) {
        let (ours, base) = (&mut self.work, &self.base);
        if ours.signature == base.signature {
            ours.signature.clone_from(&stored.signature);
        }
        if ours.place == base.place {
            ours.place = stored.place;
        }
        ours.generation = ours.generation.max(stored.generation);
        ours.outline = ours.outline.take().or_else(|| stored.outline.clone());
        merge(&mut ours.predictions, &base.predictions, &stored.predictions);
        merge(&mut ours.answers, &base.answers, &stored.answers);
        merge(&mut ours.proofs, &base.proofs, &stored.proofs);
        merge(&mut ours.runs, &base.runs, &stored.runs);
        for (key, attempts) in &mut ours.predictions {
            attempts.first = stored.predictions.get(key).and_then(|it| it.first).or(attempts.first);
        }
        self.base = stored;
    }

    /// Says which work the next merge has in common with this copy.
    pub(super) fn rebase(&mut self, base: Work) {
        self.base = base;
    }

    /// Records that storage has accepted the work.
    pub(super) fn confirm(&mut self) {
        self.base = self.work.clone();
    }
}

fn merge<T: Clone + PartialEq>(
    ours: &mut BTreeMap<String, T>,
    base: &BTreeMap<String, T>,
    stored: &BTreeMap<String, T>,
) {
    for key in base.keys().chain(stored.keys()) {
        if ours.get(key) == base.get(key) {
            match stored.get(key) {
                Some(value) => ours.insert(key.clone(), value.clone()),
                None => ours.remove(key),
            };
        }
    }
}

/// Adds the entries that `ours` lacks, if their keys are asked for.
pub(super) fn add_missing<T>(
    ours: &mut BTreeMap<String, T>,
    other: BTreeMap<String, T>,
    is_asked: &dyn Fn(&str) -> bool,
) {
    for (key, value) in other {
        if is_asked(&key) && !ours.contains_key(&key) {
            ours.insert(key, value);
        }
    }
}
