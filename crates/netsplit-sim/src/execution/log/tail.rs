//! A list that grows throughout a run and retains only its latest rows.

use std::rc::Rc;

use crate::time::SimTime;

/// The number of rows needed to estimate their arrival rate.
const ENOUGH_FOR_A_RATE: usize = 4_096;

/// The latest rows of a list, shared between clones until one of them is modified.
#[derive(Clone, Debug)]
pub(super) struct Tail<T> {
    pub(super) rows: Rc<Vec<T>>,
    /// The number of earlier rows that were evicted.
    pub(super) forgotten: u64,
    most: usize,
    /// When the run ends.
    until: SimTime,
}

impl<T: Clone> Tail<T> {
    pub(super) fn new(most: usize, until: SimTime) -> Self {
        Self { rows: Rc::default(), forgotten: 0, most, until }
    }

    /// Appends a row at time `now`.
    ///
    /// Once there are many rows, capacity is reserved for the whole run at the current rate. WebAssembly
    /// memory never shrinks, and each incremental reallocation would leave a hole of the old size, wasting
    /// several times the memory needed.
    pub(super) fn push(&mut self, row: T, now: SimTime) {
        let rows = Rc::make_mut(&mut self.rows);
        if rows.len() == self.most {
            rows.drain(..self.most / 8);
            self.forgotten += self.most as u64 / 8;
        }
        let len = rows.len();
        if len == rows.capacity() && len >= ENOUGH_FOR_A_RATE {
            let at_the_end = (len as u64).saturating_mul(self.until.0.max(now.0)) / now.0.max(1);
            let room = at_the_end.saturating_add(at_the_end / 8).min(self.most as u64) as usize;
            rows.reserve_exact(room.saturating_sub(len));
        }
        rows.push(row);
    }

    pub(super) fn retain(&mut self, wanted: impl Fn(&T) -> bool) {
        Rc::make_mut(&mut self.rows).retain(wanted);
    }

    pub(super) fn bytes(&self) -> usize {
        self.rows.capacity() * size_of::<T>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The capacities above the first few thousand that a tail passes through when it receives `rows` rows,
    /// one per millisecond.
    fn capacities(most: usize, until_ms: u64, rows: u64) -> Vec<usize> {
        let mut tail = Tail::new(most, SimTime::from_millis(until_ms));
        let mut capacities = Vec::new();
        for row in 0..rows {
            tail.push(row, SimTime::from_millis(row));
            capacities.push(tail.rows.capacity());
        }
        capacities.retain(|capacity| *capacity > ENOUGH_FOR_A_RATE);
        capacities.dedup();
        capacities
    }

    #[test]
    fn rows_that_come_steadily_get_their_room_once_with_an_eighth_to_spare() {
        assert_eq!(capacities(131_072, 80_000, 80_000), [90_000]);
    }

    #[test]
    fn there_is_never_more_room_than_for_the_most_that_are_kept() {
        assert_eq!(capacities(10_000, 7_200_000, 30_000), [10_000]);
    }

    #[test]
    fn rows_of_the_very_first_instant_have_no_rate_and_get_room_all_the_same() {
        let mut tail = Tail::new(10_000, SimTime::ZERO);
        (0..12_000).for_each(|row| tail.push(row, SimTime::ZERO));
        assert_eq!(tail.forgotten + tail.rows.len() as u64, 12_000);
    }
}
