//! The tables that the tests ask about.

use super::model::{Log, Size, Table, electable};
use crate::runs::availability::generated::Dice;

/// A number from 0 to `most`.
fn up_to(dice: &mut Dice, most: u32) -> u32 {
    dice.pick(&Vec::from_iter(0..=most))
}

/// Every sorted table, including those with decreasing terms or without Log Matching.
pub(super) fn all(size: Size) -> Vec<Table> {
    let mut logs = vec![Log::EMPTY];
    for _ in 0..size.entries {
        let longer = logs.iter().flat_map(|log| (1..=size.terms).map(|term| log.appended(term)));
        logs = longer.chain([Log::EMPTY]).collect();
    }
    let with_next_row = |table: &Table| {
        let rows = logs.iter().filter(|log| table.last() <= Some(log));
        Vec::from_iter(rows.map(|&log| [&table[..], &[log]].concat()))
    };
    (0..size.servers).fold(vec![Table::new()], |tables, _| tables.iter().flat_map(with_next_row).collect())
}

/// The same rows in a random order.
pub(super) fn shuffled(dice: &mut Dice, mut table: Table) -> Table {
    for row in 1..table.len() {
        table.swap(row, up_to(dice, row as u32) as usize);
    }
    table
}

/// The table in another order, with later terms, and each entry repeated. If it can occur, so can the result.
pub(super) fn stretched(dice: &mut Dice, table: Table) -> Table {
    let (gap_after, gap, copies) = (up_to(dice, 8).into(), up_to(dice, 3), dice.pick(&[1, 2, 4]));
    let later = |term: u64| if term > gap_after { term + u64::from(gap) } else { term };
    let stretch = |log: Log| {
        let terms = log.entries().flat_map(|entry| vec![later(entry.term); copies]);
        terms.fold(Log::EMPTY, Log::appended)
    };
    shuffled(dice, table.into_iter().map(stretch).collect())
}

/// The end of a legal history: each leader writes up to three entries, and sends prefixes to some servers.
pub(super) fn from_history(dice: &mut Dice, size: Size) -> Table {
    let mut table = vec![Log::EMPTY; size.servers];
    let deafness = dice.pick(&[1, 2, 4]);
    for term in 1..=size.terms {
        let leader = dice.pick(&electable(&table));
        let writes = up_to(dice, 3).min(size.entries - table[leader].len());
        let own = (0..writes).fold(table[leader], |log, _| log.appended(term));
        table[leader] = own;
        for log in &mut table {
            if up_to(dice, deafness) == 0 {
                let length = up_to(dice, own.len());
                *log = log.after_receiving(dice.pick(&[own, own.prefix(length)]));
            }
        }
    }
    table
}

/// Random paths in a tree, in which each term adds up to three entries after any earlier entry. Such logs
/// obey Log Matching and need one leader for each term, so only the elections can make them impossible.
pub(super) fn from_tree(dice: &mut Dice, size: Size) -> Table {
    let mut paths = vec![Log::EMPTY];
    let mut ends = Vec::new();
    for term in 1..=size.terms {
        let mut log = dice.pick(&paths);
        for _ in 0..dice.pick(&[1, 2, 3]).min(size.entries - log.len()) {
            log = log.appended(term);
            paths.push(log);
        }
        ends.push(log);
    }
    // Most rows end where different terms ended, since such rows leave the fewest voters.
    let mut ends = shuffled(dice, ends);
    let row = |_| ends.pop().filter(|_| up_to(dice, 5) > 0).unwrap_or_else(|| dice.pick(&paths));
    (0..size.servers).map(row).collect()
}
