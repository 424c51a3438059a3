//! A vector that is cheap to clone: full chunks are shared, and only the last one is ever copied.

use std::mem;
use std::rc::Rc;

use netsplit_sim::encode::{Encode, Encoder};
use netsplit_sim::footprint::{Footprint, RC_HEADER};

/// Items per chunk and chunks per block. A push to a shared vector copies at most this many of each.
const CHUNK: usize = 32;

type Chunk<T> = Rc<Vec<T>>;
type Block<T> = Rc<Vec<Chunk<T>>>;

/// A vector that grows and shrinks at its end. A clone costs three reference count increments regardless of
/// length, which keeps keyframes small in runs with long logs.
#[derive(Clone, Debug)]
pub(crate) struct CowVec<T> {
    /// Full blocks of full chunks.
    blocks: Rc<Vec<Block<T>>>,
    /// The remaining full chunks, too few for a block.
    chunks: Block<T>,
    /// The remaining items, too few for a chunk.
    last: Chunk<T>,
    /// The number of items before `last`. Most reads are of the last few items, and need no other pointer.
    full: usize,
}

impl<T> Default for CowVec<T> {
    fn default() -> Self {
        Self { blocks: Rc::default(), chunks: Rc::default(), last: Rc::default(), full: 0 }
    }
}

impl<T: Clone> CowVec<T> {
    /// Returns the number of items.
    pub(crate) fn len(&self) -> usize {
        self.full + self.last.len()
    }

    fn full_chunks(&self) -> usize {
        self.full / CHUNK
    }

    /// The full chunk with this number, whether or not it belongs to a full block.
    fn chunk(&self, number: usize) -> Option<&Chunk<T>> {
        let block = self.blocks.get(number / CHUNK).unwrap_or(&self.chunks);
        if number < self.full_chunks() { block.get(number % CHUNK) } else { None }
    }

    /// The item at `position`, from zero.
    pub(crate) fn get(&self, position: usize) -> Option<&T> {
        match position.checked_sub(self.full) {
            Some(position) => self.last.get(position),
            None => self.chunk(position / CHUNK)?.get(position % CHUNK),
        }
    }

    /// The last item.
    pub(crate) fn last(&self) -> Option<&T> {
        self.last.last().or_else(|| self.chunk(self.full_chunks().checked_sub(1)?)?.last())
    }

    /// Appends an item.
    pub(crate) fn push(&mut self, item: T) {
        Rc::make_mut(&mut self.last).push(item);
        if self.last.len() < CHUNK {
            return;
        }
        // A copied chunk grows by doubling, and so can have spare room.
        Rc::make_mut(&mut self.last).shrink_to_fit();
        let room = Rc::new(Vec::with_capacity(CHUNK));
        Rc::make_mut(&mut self.chunks).push(mem::replace(&mut self.last, room));
        self.full += CHUNK;
        if self.chunks.len() == CHUNK {
            Rc::make_mut(&mut self.blocks).push(mem::take(&mut self.chunks));
        }
    }

    /// Keeps the first `len` items.
    pub(crate) fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        let (chunk, block) = (len / CHUNK, len / CHUNK / CHUNK);
        if let Some(cut) = self.chunk(chunk) {
            self.last = Rc::clone(cut);
            if let Some(cut) = self.blocks.get(block) {
                self.chunks = Rc::clone(cut);
                Rc::make_mut(&mut self.blocks).truncate(block);
            }
            Rc::make_mut(&mut self.chunks).truncate(chunk % CHUNK);
            self.full = chunk * CHUNK;
        }
        Rc::make_mut(&mut self.last).truncate(len % CHUNK);
    }

    /// Removes at most the first `count` items, in whole blocks so that none is copied. Returns how many.
    pub(crate) fn drop_front(&mut self, count: usize) -> usize {
        let blocks = (count / CHUNK / CHUNK).min(self.blocks.len());
        if blocks > 0 {
            Rc::make_mut(&mut self.blocks).drain(..blocks);
        }
        let dropped = blocks * CHUNK * CHUNK;
        self.full -= dropped;
        dropped
    }

    /// Shares storage with `other` wherever the contents are equal. Two items that are the `same` must be
    /// preceded by the same items, as is true of running hashes.
    pub(crate) fn share_with(&mut self, other: &Self, same: impl Fn(&T, &T) -> bool) {
        let same_chunk = |ours: &Chunk<T>, theirs: &Chunk<T>| {
            !Rc::ptr_eq(ours, theirs) && ours.last().zip(theirs.last()).is_some_and(|(a, b)| same(a, b))
        };
        let same_block = |ours: &Block<T>, theirs: &Block<T>| {
            !Rc::ptr_eq(ours, theirs) && ours.last().zip(theirs.last()).is_some_and(|(a, b)| same_chunk(a, b))
        };
        for at in (0..self.blocks.len().min(other.blocks.len())).rev() {
            if Rc::ptr_eq(&self.blocks[at], &other.blocks[at]) {
                break;
            }
            if same_block(&self.blocks[at], &other.blocks[at]) {
                Rc::make_mut(&mut self.blocks)[at] = Rc::clone(&other.blocks[at]);
            }
        }
        for at in 0..self.chunks.len() {
            let theirs = other.chunk(self.blocks.len() * CHUNK + at);
            if let Some(theirs) = theirs.filter(|theirs| same_chunk(&self.chunks[at], theirs)) {
                Rc::make_mut(&mut self.chunks)[at] = Rc::clone(theirs);
            }
        }
        if same_chunk(&self.last, &other.last) {
            self.last = Rc::clone(&other.last);
        }
    }
}

impl<T: Clone + Encode> Encode for CowVec<T> {
    fn encode(&self, out: &mut Encoder) {
        (self.len() as u64).encode(out);
        (0..).map_while(|position| self.get(position)).for_each(|item| item.encode(out));
    }
}

impl<T: Footprint> Footprint for CowVec<T> {
    fn heap(&self, other: Option<&Self>) -> usize {
        // A block that has filled up still shares the chunks that it had in `other`, so blocks are paired by number.
        let beside = |number: usize| other.map(|other| other.blocks.get(number).unwrap_or(&other.chunks));
        let mut bytes =
            self.chunks.heap(beside(self.blocks.len())) + self.last.heap(other.map(|other| &other.last));
        if other.is_none_or(|other| !Rc::ptr_eq(&self.blocks, &other.blocks)) {
            bytes += RC_HEADER + size_of::<Vec<Block<T>>>() + self.blocks.capacity() * size_of::<Block<T>>();
            bytes += self
                .blocks
                .iter()
                .enumerate()
                .map(|(number, block)| block.heap(beside(number)))
                .sum::<usize>();
        }
        bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn items(vec: &CowVec<u32>) -> Vec<u32> {
        (0..vec.len()).filter_map(|position| vec.get(position).copied()).collect()
    }

    #[test]
    fn chunks_that_move_into_a_full_block_are_not_counted_again() {
        let mut before = CowVec::default();
        (1..CHUNK * CHUNK).for_each(|item| before.push(item as u64));
        let mut after = before.clone();
        after.push(0);
        assert!(after.heap(Some(&before)) < after.heap(None) / 4);
    }

    #[test]
    fn vectors_that_are_equal_so_far_share_that_and_stay_as_they_were() {
        let mut left = CowVec::default();
        (0..5_000).for_each(|item| left.push(item));
        let mut right = CowVec::default();
        (0..4_000).for_each(|item| right.push(item));
        (0..900).for_each(|item| right.push(10_000 + item));
        let (kept, alone) = (items(&right), right.heap(Some(&left)));
        right.share_with(&left, |a, b| a == b);
        assert_eq!(items(&right), kept);
        let beside = right.heap(Some(&left));
        assert!((900 * 4..3_000 * 4).contains(&beside), "{beside} of {alone} bytes are its own");
    }

    #[test]
    fn equal_vectors_share_their_ends_too_until_one_grows() {
        let (mut left, mut right) = (CowVec::default(), CowVec::default());
        for item in 0..CHUNK as u32 + 5 {
            left.push(item);
            right.push(item);
        }
        right.share_with(&left, |a, b| a == b);
        assert_eq!(right.last.heap(Some(&left.last)), 0);
        right.push(99);
        assert_eq!((left.last(), right.last()), (Some(&36), Some(&99)));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(netsplit_seeds::cases(256)))]

        /// Positive numbers push that many items; others truncate to a fraction of the length.
        #[test]
        fn it_behaves_like_a_plain_vector_and_its_clones_stay_as_they_were(
            steps in prop::collection::vec(-100i32..700, 1..30),
        ) {
            let (mut vec, mut plain) = (CowVec::default(), Vec::new());
            for step in steps {
                let (clone, kept) = (vec.clone(), plain.clone());
                if step > 0 {
                    (0..step as u32).for_each(|item| { vec.push(item); plain.push(item); });
                } else {
                    let len = plain.len() * (100 + step) as usize / 100;
                    vec.truncate(len);
                    plain.truncate(len);
                }
                prop_assert_eq!(items(&vec), plain.clone());
                prop_assert_eq!(vec.last(), plain.last());
                prop_assert_eq!(vec.get(plain.len()), None);
                prop_assert_eq!(items(&clone), kept);
            }
        }
    }
}
