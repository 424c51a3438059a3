//! The computed strings that notes refer to, such as a script's error messages and printed lines.
//!
//! A note has a fixed size, so it holds a string's hash. The hash depends only on the string, so a replayed
//! event produces the same note and stores its string again.

use std::cell::RefCell;
use std::collections::BTreeMap;

use twox_hash::XxHash64;

/// Longer strings are cut off after this many characters.
const LENGTH: usize = 300;
/// The number of strings in one generation. Two generations of each kind are stored.
const GENERATION: usize = 10_000;

/// Each kind has its own table, so that a flood of printed lines cannot evict the explanation of a violation.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    Explanation,
    LogLine,
}

#[derive(Default)]
struct Table {
    young: BTreeMap<u64, String>,
    old: BTreeMap<u64, String>,
}

thread_local! {
    static TABLES: RefCell<[Table; 2]> = RefCell::default();
}

pub(super) fn store(text: &str, kind: Kind) -> u64 {
    let end = text.char_indices().nth(LENGTH).map(|(end, _)| end);
    let text = end.map_or_else(|| text.to_owned(), |end| [&text[..end], "…"].concat());
    let hash = XxHash64::oneshot(0, text.as_bytes());
    TABLES.with_borrow_mut(|tables| {
        let table = &mut tables[kind as usize];
        if table.young.len() == GENERATION {
            table.old = std::mem::take(&mut table.young);
        }
        table.young.insert(hash, text);
    });
    hash
}

pub(super) fn find(hash: u64) -> Option<String> {
    TABLES.with_borrow(|tables| {
        tables.iter().find_map(|table| table.young.get(&hash).or_else(|| table.old.get(&hash)).cloned())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_log_lines_evict_the_oldest_of_them_but_no_explanation() {
        let (explanation, first) = (store("why", Kind::Explanation), store("first", Kind::LogLine));
        let lines: Vec<u64> =
            (0..2 * GENERATION).map(|line| store(&line.to_string(), Kind::LogLine)).collect();
        assert_eq!((find(explanation).as_deref(), find(first)), (Some("why"), None));
        assert_eq!(find(lines[GENERATION]), Some(GENERATION.to_string()));
    }
}
