//! What was found broken: broken is final, so each property is reported once.

use netsplit_sim::describe::Violation;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::note::Note;

/// The properties found broken so far, by position.
#[derive(Clone, Debug, Default, Footprint)]
pub(crate) struct Broken(Vec<u16>);

impl Broken {
    /// Takes reports for the step that was just looked at.
    pub(crate) fn report<'a>(&'a mut self, found: &'a mut Vec<Violation>) -> Report<'a> {
        Report { broken: self, found }
    }
}

/// Collects violations, each property's first only.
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
