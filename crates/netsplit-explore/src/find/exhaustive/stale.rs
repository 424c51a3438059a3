//! Discards messages that can have no effect any more, such as the votes that a majority did not need. Most
//! states differ only in those.
//!
//! A message that its recipient would ignore now is assumed to be stale. The assumption is checked in every state
//! that the recipient is later seen to reach, and with every state of the properties that is seen beside it. If
//! it fails, messages of that name are kept from then on, and the search starts over.

use std::collections::BTreeSet;

use netsplit_sim::transitions::{Checked, Input, LocalState, ObserverState};
use rustc_hash::FxHashMap;

use super::cache::Cache;

#[derive(Default)]
pub(super) struct Stale {
    /// The names of the messages that are never discarded.
    kept: BTreeSet<u8>,
    states: FxHashMap<LocalState, Known>,
    entries: u64,
    is_refuted: bool,
}

/// What has been seen of one state of a server.
#[derive(Default)]
struct Known {
    successors: BTreeSet<LocalState>,
    observers: BTreeSet<ObserverState>,
    /// The messages that were discarded in this state or before it, with their names.
    discarded: BTreeSet<(u8, Input)>,
}

impl Stale {
    pub(super) fn discards(&mut self, cache: &mut Cache, recipient: LocalState, input: Input) -> bool {
        let (Input::Message(_, content), Some(_)) = (input, cache.ignores(recipient, input)) else {
            return false;
        };
        let name = cache.protocol.name(content);
        self.assume(cache, recipient, (name, input));
        !self.kept.contains(&name)
    }

    pub(super) fn add_successor(&mut self, cache: &mut Cache, before: LocalState, after: LocalState) {
        let known = self.states.entry(before).or_default();
        if known.successors.insert(after) {
            self.entries += 1;
            known.discarded.clone().into_iter().for_each(|message| self.assume(cache, after, message));
        }
    }

    pub(super) fn add_observer(&mut self, cache: &mut Cache, state: LocalState, observer: ObserverState) {
        let known = self.states.entry(state).or_default();
        if known.observers.insert(observer) {
            self.entries += 1;
            for (name, input) in &known.discarded {
                self.is_refuted |= has_effect(cache, state, *input, [&observer]) && self.kept.insert(*name);
            }
        }
    }

    fn assume(&mut self, cache: &mut Cache, first: LocalState, (name, input): (u8, Input)) {
        let (mut next, mut later) = (Some(first), Vec::new());
        while let Some(state) = next.filter(|_| !self.kept.contains(&name)) {
            let known = self.states.entry(state).or_default();
            if known.discarded.insert((name, input)) {
                self.entries += 1;
                self.is_refuted |=
                    has_effect(cache, state, input, &known.observers) && self.kept.insert(name);
                later.extend(&known.successors);
            }
            next = later.pop();
        }
    }

    /// Whether an assumption has failed since the last call.
    pub(super) fn take_refutation(&mut self) -> bool {
        std::mem::take(&mut self.is_refuted)
    }

    pub(super) fn bytes(&self) -> u64 {
        400 * self.states.len() as u64 + 50 * self.entries
    }
}

fn has_effect<'a>(
    cache: &mut Cache,
    state: LocalState,
    input: Input,
    observers: impl IntoIterator<Item = &'a ObserverState>,
) -> bool {
    cache
        .ignores(state, input)
        .is_none_or(|step| observers.into_iter().any(|it| cache.check(*it, step) != Checked::Holds(*it)))
}
