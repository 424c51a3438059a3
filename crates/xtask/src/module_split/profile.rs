//! Which functions ran before all of the page was there, and which of their points were reached.
//!
//! Each line names a function, after how many points it has and which of them were reached:
//! `12 0-3,5 netsplit_web::main`.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::RangeInclusive;

use anyhow::{Context, Result};

use super::module::Module;
use super::points;

const HEADER: &str = "# What ran before all of the page was there: points, those reached, function.\n";

/// A function, as far as a profile can tell it from others: its name and how many points it has.
type Key = (String, usize);

/// What ran. Functions that share name and number of points are one: usually twins.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Profile {
    reached: BTreeMap<Key, Vec<bool>>,
}

impl Profile {
    /// Adds what an instrumented module noted: a byte for each point, in the order of the functions.
    pub(crate) fn add_hits(&mut self, module: &[u8], hits: &[u8]) -> Result<()> {
        let module = Module::read(module)?;
        let mut rest = hits;
        for (function, body) in (module.imported()..).zip(&module.bodies) {
            let points = points::count(body);
            let (own, others) = rest.split_at_checked(points).context("the notes end too early")?;
            rest = others;
            if own[0] != 0 {
                self.join(module.name(function), own.iter().map(|hit| *hit != 0));
            }
        }
        Ok(())
    }

    /// Adds what was reached in a function.
    fn join(&mut self, name: &str, reached: impl ExactSizeIterator<Item = bool>) {
        let key = (name.to_owned(), reached.len());
        let known = self.reached.entry(key).or_insert_with(|| vec![false; reached.len()]);
        for (known, now) in known.iter_mut().zip(reached) {
            *known |= now;
        }
    }

    /// Which points of a function were reached. One that depends on where things lie in memory counts as reached all over,
    /// since it goes another way with each size of window and speed of machine.
    pub(crate) fn reached(&self, name: &str, points: usize) -> Vec<bool> {
        if depends_on_addresses(name) {
            return vec![true; points];
        }
        self.reached.get(&(name.to_owned(), points)).cloned().unwrap_or_else(|| vec![false; points])
    }

    pub(crate) fn read(text: &str) -> Result<Self> {
        let lines = text.lines().filter(|line| !line.starts_with('#'));
        let reached = lines.map(|line| read_line(line).with_context(|| format!("cannot read `{line}`")));
        Ok(Self { reached: reached.collect::<Result<_>>()? })
    }

    pub(crate) fn written(&self) -> String {
        let mut text = HEADER.to_owned();
        for ((name, points), reached) in &self.reached {
            // Writing to a String cannot fail.
            let _ = writeln!(text, "{points} {} {name}", ranges(reached));
        }
        text
    }
}

/// The allocator, and the search for a slot in a hash table: in a module, the keys of its hash are addresses.
fn depends_on_addresses(name: &str) -> bool {
    let searches = name.starts_with("<hashbrown::raw::") && name.contains(">::find");
    searches || name.contains("talc::") || name.contains("__rust_")
}

fn read_line(line: &str) -> Result<(Key, Vec<bool>)> {
    let mut words = line.splitn(3, ' ');
    let mut word = || words.next().context("a line is points, those reached, name");
    let points = word()?.parse().context("the number of points")?;
    let mut reached = vec![false; points];
    for range in word()?.split(',') {
        let range = read_range(range)?;
        reached.get_mut(range).context("a point beyond the last one")?.fill(true);
    }
    Ok(((word()?.to_owned(), points), reached))
}

fn read_range(text: &str) -> Result<RangeInclusive<usize>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    Ok(first.parse()?..=last.parse()?)
}

/// `0-3,5`: the places that hold.
fn ranges(reached: &[bool]) -> String {
    let mut ranges: Vec<RangeInclusive<usize>> = Vec::new();
    for place in (0..reached.len()).filter(|place| reached[*place]) {
        match ranges.last_mut() {
            Some(range) if range.end() + 1 == place => *range = *range.start()..=place,
            _ => ranges.push(place..=place),
        }
    }
    let words = ranges.iter().map(|range| match (range.start(), range.end()) {
        (first, last) if first == last => first.to_string(),
        (first, last) => format!("{first}-{last}"),
    });
    words.collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::Profile;

    fn profile(lines: &str) -> Profile {
        Profile::read(lines).unwrap()
    }

    #[test]
    fn what_is_written_is_read_again() {
        let mut seen = Profile::default();
        seen.join("a::b", [true, true, true, false, true].into_iter());
        seen.join("<c as d>::e f", [true].into_iter());
        assert_eq!(profile(&seen.written()), seen);
        assert!(seen.written().contains("\n5 0-2,4 a::b\n"));
    }

    #[test]
    fn a_function_that_nobody_saw_is_late() {
        assert_eq!(profile("2 0 a::b").reached("a::c", 2), [false, false]);
    }

    #[test]
    fn the_allocator_is_first_all_over_whether_it_ran_or_not() {
        assert_eq!(profile("3 0 __rustc::__rust_realloc").reached("__rustc::__rust_realloc", 3), [true; 3]);
        assert_eq!(profile("3 0 a::b").reached("__rustc::__rust_realloc", 3), [true; 3]);
    }

    #[test]
    fn a_hash_table_may_collide_where_it_never_did() {
        let name = "<hashbrown::raw::RawTableInner>::find_insert_index";
        assert_eq!(profile(&format!("3 0 {name}")).reached(name, 3), [true; 3]);
    }

    #[test]
    fn another_function_of_the_same_name_has_not_run_but_for_the_allocator() {
        assert_eq!(profile("2 0 a::b").reached("a::b", 3), [false; 3]);
        assert_eq!(profile("2 0 talc::a").reached("talc::a", 3), [true; 3]);
    }

    #[test]
    fn twins_are_one() {
        let mut seen = Profile::default();
        seen.join("a", [true, false, true].into_iter());
        seen.join("a", [true, true, false].into_iter());
        assert_eq!(seen.reached("a", 3), [true; 3]);
    }

    #[test]
    fn a_line_that_is_no_profile_is_refused() {
        for line in ["x 0 a", "2 0-2 a", "2 0", ""] {
            assert!(Profile::read(&format!("1 0 b\n{line}\n")).is_err(), "{line}");
        }
    }
}
