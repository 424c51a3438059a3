//! Tracks what is known of each property. A violation is final, so each property is reported once.

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::note::Note;
use netsplit_sim::property::CheckStatus;
use netsplit_words::told;

/// The findings so far, by the indices of the properties.
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    violated: Vec<u16>,
    /// One bit for each property that could have been violated.
    tested: u32,
    /// The properties that gave up, each with its first reason.
    skipped: Vec<(u16, &'static str)>,
}

impl Footprint for Findings {
    fn heap(&self, _: Option<&Self>) -> usize {
        self.violated.heap(None) + self.skipped.capacity() * size_of::<(u16, &str)>()
    }
}

impl Findings {
    /// Returns a collector for the step being checked.
    pub(crate) fn report<'a>(&'a mut self, found: &'a mut Vec<Violation>) -> Report<'a> {
        Report { findings: self, found }
    }

    pub(crate) fn is_violated(&self, property: u16) -> bool {
        self.violated.contains(&property)
    }

    pub(crate) fn status(&self, property: u16) -> CheckStatus {
        match self.skipped.iter().find(|(skipped, _)| *skipped == property) {
            Some((_, reason)) => CheckStatus::NotChecked(told(reason).to_owned()),
            None if self.tested.unbounded_shr(property.into()) & 1 == 1 => CheckStatus::Checked,
            None => CheckStatus::Untested,
        }
    }
}

/// Collects the findings of one step.
pub(crate) struct Report<'a> {
    findings: &'a mut Findings,
    found: &'a mut Vec<Violation>,
}

impl Report<'_> {
    /// Records that this step could have violated a property. Until then, the property gets no tick.
    pub(crate) fn tested(&mut self, property: u16) {
        self.findings.tested |= 1 << property;
    }

    /// Records that this step may have violated a property, and why the check cannot tell.
    pub(crate) fn not_checked(&mut self, property: u16, reason: &'static str) {
        if self.findings.skipped.iter().all(|(skipped, _)| *skipped != property) {
            self.findings.skipped.push((property, reason));
        }
    }

    pub(crate) fn violated(&mut self, property: u16, note: Note) {
        if !self.findings.is_violated(property) {
            self.findings.violated.push(property);
            self.found.push(Violation { property, note });
        }
    }
}
