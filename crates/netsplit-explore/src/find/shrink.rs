//! Shrinks a finding by delta debugging (Zeller and Hildebrandt 2002): tries simpler runs, and keeps each one
//! that fails in the same way. In the result, no single fault can be removed.

use netsplit_sim::time::SimDuration;

use super::finding::Finding;
use super::judge::Judge;
use super::simpler::{Edit, Room};
use super::trial::Trial;

/// A finding that is being shrunk.
pub struct Shrink {
    best: Finding,
    room: Room,
    /// The simplifications of `best`, and the index of the one to try next.
    edits: Vec<Edit>,
    next: usize,
    /// Whether this pass over the edits has accepted any.
    has_improved: bool,
    candidate: Option<Trial>,
}

impl Shrink {
    pub(super) fn new(finding: Finding, fewest_servers: u16, timeout: SimDuration) -> Self {
        let room = Room { fewest_servers, timeout };
        Self {
            edits: Edit::all(&finding, room),
            best: finding,
            room,
            next: 0,
            has_improved: false,
            candidate: None,
        }
    }

    /// The simplest failing run so far.
    pub fn best(&self) -> &Finding {
        &self.best
    }

    /// Takes at most this many steps of one candidate. Returns whether shrinking is complete.
    pub fn advance(&mut self, steps: u32) -> bool {
        if self.candidate.is_none() {
            if self.next >= self.edits.len() && std::mem::take(&mut self.has_improved) {
                self.next = 0;
            }
            let Some(edit) = self.edits.get(self.next) else { return true };
            let judge = Judge::new(self.best.goal.clone(), None, true);
            // An edit may make the scenario invalid, as when a quorum exceeds the remaining servers.
            self.candidate =
                Trial::new(self.best.run, edit.applied_to(&self.best.record), judge, None, false).ok();
        }
        let finding = match self.candidate.as_mut().map(|trial| trial.advance(steps)) {
            Some(None) => return false,
            ended => ended.flatten().and_then(|outcome| outcome.finding),
        };
        self.candidate = None;
        match finding.filter(|finding| finding.goal == self.best.goal) {
            // The edit that now has this index is a new one.
            Some(finding) => {
                (self.edits, self.best, self.has_improved) = (Edit::all(&finding, self.room), finding, true);
            }
            None => self.next += 1,
        }
        false
    }

    /// Shrinks to the end.
    pub fn finish(mut self) -> Finding {
        while !self.advance(u32::MAX) {}
        self.best
    }
}
