//! Line coverage of a protocol script: the lines that the event at the cursor ran, and the moments at which
//! the selected line ran. Both are computed incrementally while paused, and only while the script is shown.

use std::cell::Cell;
use std::collections::BTreeSet;

use netsplit_scenarios::edit::code::{self, LineSearch};
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;

use super::{Effects, Model};
use crate::state::msg::Panel;
use crate::state::playback::Drive;
use crate::state::session::BranchId;

/// Number of events examined per UI message; this takes less than a millisecond.
const LITTLE: u32 = 6;

/// The line coverage computed so far.
#[derive(Default)]
pub(super) struct RanLines {
    /// The lines of an event, and the run and the step that it belongs to.
    lit: Option<((u64, Step), BTreeSet<usize>)>,
    line: Option<usize>,
    search: Option<(SearchedRun, LineSearch)>,
}

/// Identifies a run: its number, its branch, how far it is known, and the length of its fault schedule.
type SearchedRun = (u64, BranchId, Step, usize);

impl Model {
    /// The lines (1-based) that the event at the cursor ran, if known.
    pub fn lit_lines(&self) -> Option<&BTreeSet<usize>> {
        let here = (self.runs, self.sides.active.run().step());
        self.ran_lines
            .lit
            .as_ref()
            .filter(|(there, _)| *there == here && self.ui.draft.is_none())
            .map(|(_, lit)| lit)
    }

    /// The selected line and the moments at which it ran, as far as they are known.
    pub fn chosen_line(&self) -> Option<(usize, &[Moment])> {
        let (_, search) = self.ran_lines.search.as_ref()?;
        (self.shows_text() && self.ui.draft.is_none()).then(|| (search.line(), search.found()))
    }

    pub(super) fn choose_line(&mut self, line: usize) -> Effects {
        self.ran_lines.line = Some(line);
        Effects::default()
    }

    fn shows_text(&self) -> bool {
        self.ui.shown_beside() == Some(Panel::Code) && self.shown_panels().has(Panel::Code)
    }

    /// Continues the search. Returns whether work remains.
    pub(super) fn find_lines(&mut self, goes_on: &dyn Fn() -> bool) -> bool {
        if self.playback.drive != Drive::Rest || !self.shows_text() {
            return false;
        }
        let run = self.sides.active.run();
        let here = (self.runs, run.step());
        if self.ran_lines.lit.as_ref().is_none_or(|(there, _)| *there != here) {
            self.ran_lines.lit = Some((here, code::lines(run, run.step())));
            self.revision += 1;
        }
        let Some(line) = self.ran_lines.line else { return false };
        let searched =
            (self.runs, self.sides.active.branch().id, run.known().step, run.fault_schedule().len());
        let is_same = |(of, search): &(SearchedRun, LineSearch)| *of == searched && search.line() == line;
        if !self.ran_lines.search.as_ref().is_some_and(is_same) {
            self.ran_lines.search = Some((searched, LineSearch::new(run, line)));
            self.revision += 1;
        }
        let Some((_, search)) = &mut self.ran_lines.search else { return false };
        let before = search.found().len();
        let mut is_left = true;
        while is_left && goes_on() {
            is_left = search.go_on();
        }
        self.revision += u64::from(search.found().len() > before);
        is_left
    }

    /// Like `find_lines`, but with a budget too small to notice.
    pub(super) fn find_lines_a_little(&mut self) -> bool {
        let left = Cell::new(LITTLE);
        self.find_lines(&|| {
            left.set(left.get().saturating_sub(1));
            left.get() > 0
        })
    }
}
