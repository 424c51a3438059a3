//! A set of order numbers that stays small and cheap to clone with millions of them.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;

/// The words of one block.
const WORDS: usize = 64;
const BLOCK: i64 = 64 * WORDS as i64;

/// A bitmap in blocks. Loads number their orders consecutively, so clones share all but the last blocks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Encode)]
pub(super) struct OrderSet(BTreeMap<i64, Rc<Vec<u64>>>);

impl OrderSet {
    /// Returns whether the order is new.
    pub(super) fn insert(&mut self, order: i64) -> bool {
        let is_new = !self.contains(order);
        let (block, word, bit) = place(order);
        Rc::make_mut(self.0.entry(block).or_insert_with(|| Rc::new(vec![0; WORDS])))[word] |= bit;
        is_new
    }

    pub(super) fn contains(&self, order: i64) -> bool {
        let (block, word, bit) = place(order);
        self.0.get(&block).is_some_and(|words| words[word] & bit != 0)
    }
}

fn place(order: i64) -> (i64, usize, u64) {
    let within = order.rem_euclid(BLOCK) as usize;
    (order.div_euclid(BLOCK), within / 64, 1 << (within % 64))
}

impl Footprint for OrderSet {
    fn heap(&self, other: Option<&Self>) -> usize {
        let block = |(number, words): (&i64, &Rc<Vec<u64>>)| {
            2 * size_of::<(i64, Rc<Vec<u64>>)>() + words.heap(other.and_then(|other| other.0.get(number)))
        };
        self.0.iter().map(block).sum()
    }
}
