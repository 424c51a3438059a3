//! An independent model judges typed logs and both questions. The real protocol replays every yes.

mod answers;
mod later;
mod model;
mod tables;

use std::collections::HashSet;

use netsplit_scenarios::sequence::LineStatus;
use netsplit_seeds::{few, is_full, one_in, scaled};

use self::answers::{check_voters, history, losses, typed};
use self::model::{Entry, Log, Size, Table, losable, reachable, reachable_with_deposed_leaders, sorted};
use crate::runs::availability::generated::Dice;

const SMALL: Size = Size { servers: 3, entries: 3, terms: 3 };

/// Checks the table's verdict, and returns whether it can occur.
fn check_verdict(table: &Table, possible: &HashSet<Table>) -> bool {
    let expected =
        if possible.contains(&sorted(table.clone())) { Ok(()) } else { Err(LineStatus::Impossible) };
    assert_eq!(history(table).map(drop), expected, "{}", typed(table));
    expected.is_ok()
}

/// Checks both questions about a table that can occur.
fn check_questions(table: &Table) {
    check_voters(table);
    let text = typed(table);
    let expected = losable(table, 3, 1);
    for (entry, is_lost) in losses(&text, &history(table).expect(&text), table) {
        assert_eq!(is_lost, expected.contains(&entry), "{text}: {entry:?}");
    }
}

#[test]
fn every_table_of_three_servers_entries_and_terms_has_the_models_answers() {
    let possible = reachable(SMALL, SMALL.with_spare(1, 2));
    let all = tables::all(SMALL);
    assert_eq!((all.len(), possible.len()), (11_480, 589));
    let dice = &mut Dice::new(0, 0);
    for table in one_in(5, all).map(|table| tables::shuffled(dice, table)) {
        if check_verdict(&table, &possible) {
            check_questions(&table);
        }
    }
}

#[test]
fn every_small_table_of_one_or_two_servers_has_the_models_answers() {
    for servers in [2, 1] {
        let size = Size { servers, ..SMALL };
        let possible = reachable(size, size.with_spare(1, 2));
        tables::all(size).iter().filter(|table| check_verdict(table, &possible)).for_each(check_questions);
    }
}

#[test]
fn more_spare_terms_and_entries_or_deposed_leaders_change_nothing_in_the_model() {
    let size = if is_full() { SMALL } else { Size { entries: 2, terms: 2, ..SMALL } };
    let possible = reachable(size, size.with_spare(1, 2));
    assert_eq!(possible, reachable(size, size.with_spare(2, 3)));
    for table in &possible {
        assert_eq!(losable(table, 3, 1), losable(table, 4, 2), "{}", typed(table));
    }
    let bounds = size.with_spare(1, 2);
    assert_eq!(reachable(bounds, bounds), reachable_with_deposed_leaders(bounds));
}

#[test]
fn random_tables_of_four_and_five_servers_have_the_models_verdict() {
    for servers in [4, 5] {
        let size = Size { servers, entries: if is_full() { 3 } else { 2 }, terms: 4 };
        // One spare term is too few for five servers. A third one or a spare entry adds no table.
        let possible = reachable(size, size.with_spare(0, 2));
        let sample: HashSet<Table> =
            (0..few(4_000)).map(|seed| tables::from_tree(&mut Dice::new(seed, 0), size)).collect();
        let reached = sample.iter().filter(|table| check_verdict(table, &possible)).count();
        println!("{size:?}: {reached} of {} can occur", sample.len());
        assert!(0 < reached && reached < sample.len());
    }
}

#[test]
fn random_tables_of_four_and_five_servers_have_the_models_answers_to_both_questions() {
    for seed in 0..few(200) {
        let dice = &mut Dice::new(seed, 0);
        let size = Size { servers: dice.pick(&[4, 5, 5]), entries: 3, terms: 5 };
        check_questions(&tables::from_history(dice, size));
    }
}

#[test]
fn entries_that_survive_the_next_election_may_be_lost_in_a_later_one() {
    let table = ["1 1 3", "1 4", "1 4", "2", ""].map(Log::parse).to_vec();
    let first = Entry { index: 1, term: 1 };
    assert!(!losable(&table, 1, 1).contains(&first) && losable(&table, 3, 1).contains(&first));
    check_questions(&table);

    let size = Size { servers: 5, entries: 3, terms: 5 };
    let sample = (0..scaled(5_000)).map(|seed| tables::from_tree(&mut Dice::new(seed, 0), size));
    let delayed = sample.filter(|table| losable(table, 1, 0) != losable(table, 2, 0));
    let delayed = Vec::from_iter(delayed.filter(|table| history(table).is_ok()));
    println!("{} tables have such an entry", delayed.len());
    delayed.iter().for_each(check_questions);
}

#[test]
fn large_tables_from_legal_histories_are_reached() {
    for seed in 0..few(2_000) {
        let table = tables::from_history(&mut Dice::new(seed, 0), Size { servers: 7, entries: 12, terms: 8 });
        assert_eq!(history(&table).err(), None, "{}", typed(&table));
    }
}

/// A SAT solver has shown that each of these can occur, but not unless a leader overwrites a log.
const OVERWRITTEN: [&str; 6] = [
    "1; 1; 2; 4; 4 4; 4 5",
    "1; 1; 2; 4; 4 4; 4 6",
    "3; 3; 4; 6; 6; 7 7; 7 8",
    // The carrier of an old entry ends with a part of its own log, so it is overwritten twice.
    "1; 1 1; 1 1; 1 4; 2; 6 6; 6 8",
    "3 4; 3 3; 7 8; 2; 3 3; 2; 7 7",
    "1 1; 3; 1 1; 5 5; 3; 1 7 7; 1 7 8",
];

#[test]
fn tables_that_need_an_overwritten_entry_are_reached() {
    for seed in 0..few(240) {
        let rows = OVERWRITTEN[seed as usize % OVERWRITTEN.len()].split(';');
        let table = tables::stretched(&mut Dice::new(seed, 0), rows.map(Log::parse).collect());
        assert_eq!(history(&table).err(), None, "{}", typed(&table));
    }
    // Each term without entries multiplies the cases, which must not use up the search's budget.
    let with_gaps = ["1 1 4 4", "1 1", "1 1 1 1", "1 1 1 1", "9 9 11 11", "9 9 9 9", "2 2"].map(Log::parse);
    assert_eq!(history(&with_gaps).err(), None);
}

#[test]
fn few_tables_of_five_servers_that_obey_log_matching_are_undecided() {
    let size = Size { servers: 5, entries: 12, terms: 8 };
    let (mut reached, mut impossible, mut undecided) = (0, 0, Vec::new());
    for seed in 0..few(10_000) {
        let table = tables::from_tree(&mut Dice::new(seed, 0), size);
        match history(&table) {
            Ok(_) => reached += 1,
            Err(LineStatus::Impossible) => impossible += 1,
            Err(_) => undecided.push(typed(&table)),
        }
    }
    println!("{reached} reached, {impossible} impossible, {} undecided: {undecided:#?}", undecided.len());
    assert!(50 * undecided.len() < reached + impossible && 4 * impossible > reached);
}
