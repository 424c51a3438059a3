//! Numbers values so that equal ones get the same number.

use std::collections::BTreeMap;
use std::ops::Index;

use netsplit_sim::encode::{Digest, Encode};

/// The bytes of an entry apart from its data.
const OVERHEAD: u64 = 400;
/// How many times larger a script's data is in memory than on the wire.
const EXPANSION: u64 = 12;

pub(super) struct Table<T> {
    values: Vec<T>,
    numbers: BTreeMap<Digest, Vec<u32>>,
    pub(super) bytes: u64,
}

impl<T: Encode + PartialEq> Table<T> {
    pub(super) fn new() -> Self {
        Self { values: Vec::new(), numbers: BTreeMap::new(), bytes: 0 }
    }

    /// `size` gives the size of a new value's data on the wire.
    pub(super) fn intern(&mut self, value: T, size: fn(&T) -> usize) -> u32 {
        let alike = self.numbers.entry(value.digest()).or_default();
        if let Some(number) = alike.iter().find(|number| self.values[**number as usize] == value) {
            return *number;
        }
        let number = self.values.len() as u32;
        self.bytes += OVERHEAD + EXPANSION * size(&value) as u64;
        alike.push(number);
        self.values.push(value);
        number
    }
}

impl<T> Index<u32> for Table<T> {
    type Output = T;

    fn index(&self, number: u32) -> &T {
        &self.values[number as usize]
    }
}
