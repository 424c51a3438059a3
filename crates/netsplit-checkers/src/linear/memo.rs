//! Memoizes visited configurations in bounded memory, so that the search tries each only once (Lowe 2017).

/// The visited configurations. The leading words of a configuration are compared for equality, and the rest
/// are bit sets. A configuration with equal leading words and supersets of a visited one can reach nothing
/// new, so it counts as visited.
pub(crate) struct Memo {
    /// The number of leading words that must be equal.
    equal: usize,
    /// The number of words per configuration.
    width: usize,
    /// The configurations, stored contiguously.
    words: Vec<u64>,
    /// For each configuration, the next one in the same bucket.
    next: Vec<u32>,
    /// For each bucket, its latest configuration.
    heads: Vec<u32>,
    /// The maximum number of words to store.
    most: usize,
}

/// How a visited configuration compares with a new one.
enum Compared {
    /// The visited configuration subsumes the new one.
    Covers,
    /// The new configuration subsumes the visited one, which can be discarded.
    Covered,
    Neither,
}

const NONE: u32 = u32::MAX;

impl Memo {
    /// Creates an empty memo for configurations of `width` words.
    pub(super) fn new(equal: usize, width: usize, most: usize) -> Self {
        Self { equal, width, words: Vec::new(), next: Vec::new(), heads: vec![NONE; 64], most }
    }

    /// Returns whether a configuration is new, and stores it if so. Once the memo is full, nothing more is
    /// stored, which costs time but never affects the result.
    pub(super) fn is_new(&mut self, configuration: &[u64]) -> bool {
        let bucket = self.bucket(configuration);
        let (mut before, mut at) = (NONE, self.heads[bucket]);
        while at != NONE {
            let next = self.next[at as usize];
            match self.compare(at as usize, configuration) {
                Compared::Covers => return false,
                Compared::Covered if before == NONE => self.heads[bucket] = next,
                Compared::Covered => self.next[before as usize] = next,
                Compared::Neither => before = at,
            }
            at = next;
        }
        if self.words.len() + self.width <= self.most {
            self.keep(configuration);
        }
        true
    }

    fn keep(&mut self, configuration: &[u64]) {
        if self.next.len() >= self.heads.len() {
            self.grow();
        }
        let bucket = self.bucket(configuration);
        self.words.extend_from_slice(configuration);
        self.next.push(self.heads[bucket]);
        self.heads[bucket] = (self.next.len() - 1) as u32;
    }

    fn compare(&self, at: usize, configuration: &[u64]) -> Compared {
        let tried = &self.words[at * self.width..][..self.width];
        if tried[..self.equal] != configuration[..self.equal] {
            return Compared::Neither;
        }
        let mut sets = tried[self.equal..].iter().zip(&configuration[self.equal..]);
        if sets.clone().all(|(tried, now)| tried & !now == 0) {
            Compared::Covers
        } else if sets.all(|(tried, now)| now & !tried == 0) {
            Compared::Covered
        } else {
            Compared::Neither
        }
    }

    /// A platform-independent hash with one multiplication per word.
    fn bucket(&self, configuration: &[u64]) -> usize {
        let mix = |hash: u64, word: &u64| (hash.rotate_left(5) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let hash = configuration[..self.equal].iter().fold(0, mix);
        (hash >> 32) as usize & (self.heads.len() - 1)
    }

    fn grow(&mut self) {
        self.heads = vec![NONE; self.heads.len() * 4];
        for at in 0..self.next.len() {
            let bucket = self.bucket(&self.words[at * self.width..]);
            self.next[at] = self.heads[bucket];
            self.heads[bucket] = at as u32;
        }
    }
}
