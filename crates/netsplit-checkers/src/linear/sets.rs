//! Bit sets that record which operations have taken effect in a configuration.

/// The number of words in each set.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    slots: usize,
    unanswered: usize,
}

impl Layout {
    /// The layout for the given numbers of slots and unanswered operations.
    pub(super) fn new(slots: usize, unanswered: usize) -> Self {
        Self { slots: slots.div_ceil(64), unanswered: unanswered.div_ceil(64) }
    }

    /// The number of words in a configuration.
    pub(super) fn words(&self) -> usize {
        1 + 3 * self.slots + self.unanswered
    }

    /// The number of leading words that must be equal for two configurations to be comparable.
    pub(super) fn equal(&self) -> usize {
        1 + self.slots
    }

    fn obliged(&self) -> usize {
        self.equal()
    }

    fn used_slots(&self) -> usize {
        self.obliged() + self.slots
    }

    fn used_unanswered(&self) -> usize {
        self.used_slots() + self.slots
    }
}

/// How the sets record an operation that takes effect.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Trace {
    /// A read: only its obligation is cleared.
    Nothing,
    /// The operation is used up, although it might have been needed later.
    Used,
    /// The operation was valid here, and may or may not be valid later.
    Done,
}

/// A configuration: its position (stage and state), the slots whose operation is done, and three sets for
/// which smaller is better: obliged slots, used-up slots, and used-up unanswered operations. Reads that have
/// taken effect and freed operations are in none of the sets.
pub(super) struct Sets {
    layout: Layout,
    words: Vec<u64>,
}

const DONE: usize = 1;

impl Sets {
    /// Wraps words that have this layout.
    pub(super) fn new(layout: &Layout, words: Vec<u64>) -> Self {
        Self { layout: *layout, words }
    }

    /// The words.
    pub(super) fn words(&self) -> &[u64] {
        &self.words
    }

    /// Sets the position.
    pub(crate) fn stand_at(&mut self, place: u64) {
        self.words[0] = place;
    }

    /// Whether the operation in a slot must still take effect before it ends.
    pub(crate) fn obliged(&self, slot: usize) -> bool {
        bit(&self.words[self.layout.obliged()..], slot)
    }

    /// Whether the operation in a slot has taken effect. Reads are not recorded.
    pub(super) fn happened(&self, slot: usize) -> bool {
        bit(&self.words[DONE..], slot) || bit(&self.words[self.layout.used_slots()..], slot)
    }

    /// Whether an unanswered operation has taken effect.
    pub(super) fn used(&self, place: usize) -> bool {
        bit(&self.words[self.layout.used_unanswered()..], place)
    }

    /// Records the call of the operation in a slot.
    pub(crate) fn oblige(&mut self, slot: usize) {
        set(&mut self.words[self.layout.obliged()..], slot);
    }

    /// Frees the operation in a slot: it may still take effect, but no longer has to.
    pub(super) fn free(&mut self, slot: usize) {
        clear(&mut self.words[self.layout.obliged()..], slot);
    }

    /// Records that the operation in a slot takes effect.
    pub(super) fn happen(&mut self, slot: usize, trace: Trace) {
        self.free(slot);
        match trace {
            Trace::Nothing => {}
            Trace::Used => set(&mut self.words[self.layout.used_slots()..], slot),
            Trace::Done => set(&mut self.words[DONE..], slot),
        }
    }

    /// Records that an unanswered operation takes effect.
    pub(crate) fn use_up(&mut self, place: usize) {
        set(&mut self.words[self.layout.used_unanswered()..], place);
    }

    /// Clears a slot whose operation has returned.
    pub(super) fn leave(&mut self, slot: usize) {
        self.free(slot);
        clear(&mut self.words[DONE..], slot);
        clear(&mut self.words[self.layout.used_slots()..], slot);
    }
}

fn bit(words: &[u64], at: usize) -> bool {
    words[at / 64] >> (at % 64) & 1 == 1
}

fn set(words: &mut [u64], at: usize) {
    words[at / 64] |= 1 << (at % 64);
}

fn clear(words: &mut [u64], at: usize) {
    words[at / 64] &= !(1 << (at % 64));
}
