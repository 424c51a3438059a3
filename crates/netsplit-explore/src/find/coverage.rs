//! The parts of a script that a search has not run.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_words::say;

use super::search::Search;

/// The statements of a script's handlers, and the lines that have run.
#[derive(Clone, Debug)]
pub struct Coverage {
    statements: BTreeMap<String, BTreeSet<usize>>,
    lines_run: BTreeSet<usize>,
}

impl Coverage {
    pub(super) fn of(search: &Search) -> Self {
        Self { statements: search.statements.clone(), lines_run: BTreeSet::new() }
    }

    pub(super) fn add(&mut self, lines: BTreeSet<usize>) {
        self.lines_run.extend(lines);
    }

    /// The lines that have not run.
    pub fn lines_never_run(&self) -> BTreeSet<usize> {
        self.statements.values().flatten().copied().filter(|line| !self.lines_run.contains(line)).collect()
    }

    /// The functions that have not been entered.
    pub fn functions_never_run(&self) -> Vec<&str> {
        let is_idle = |lines: &BTreeSet<usize>| !lines.is_empty() && lines.is_disjoint(&self.lines_run);
        self.statements.iter().filter(|(_, lines)| is_idle(lines)).map(|(name, _)| name.as_str()).collect()
    }

    /// Names those functions, if there are any.
    pub(super) fn sentence(&self) -> Option<String> {
        let functions = self.functions_never_run().join(", ");
        (!functions.is_empty()).then(|| say!("Never ran: {functions}.", functions))
    }
}
