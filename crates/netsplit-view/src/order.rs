//! Sorting and collecting for a few dozen items. The standard sorts compile to four kilobytes of WebAssembly
//! per type, and so does collecting into a set, which sorts first.

use std::collections::BTreeSet;

/// Insertion sort: stable, and fast for nearly sorted input.
pub(crate) fn sort<T>(items: &mut [T], before: impl Fn(&T, &T) -> bool) {
    for end in 1..items.len() {
        let mut place = end;
        while place > 0 && before(&items[place], &items[place - 1]) {
            items.swap(place, place - 1);
            place -= 1;
        }
    }
}

/// Collects the items into a set.
pub(crate) fn set_of<T: Ord>(items: impl IntoIterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    for item in items {
        set.insert(item);
    }
    set
}
