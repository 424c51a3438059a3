//! Tracks violated properties. A violation is final, so each property is reported once.

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::note::Note;

/// The indices of the properties violated so far.
#[derive(Clone, Debug, Default, Footprint)]
pub(crate) struct Broken(Vec<u16>);

impl Broken {
    /// Returns a collector for violations in the step being checked.
    pub(crate) fn report<'a>(&'a mut self, found: &'a mut Vec<Violation>) -> Report<'a> {
        Report { broken: self, found }
    }
}

/// Collects the first violation of each property.
pub(crate) struct Report<'a> {
    broken: &'a mut Broken,
    found: &'a mut Vec<Violation>,
}

impl Report<'_> {
    pub(crate) fn violated(&mut self, property: u16, note: Note) {
        if !self.broken.0.contains(&property) {
            self.broken.0.push(property);
            self.found.push(Violation { property, note });
        }
    }
}
