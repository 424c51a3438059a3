//! The recovery of a service map. Measured together, healthy routes would hide one that is down.

use std::collections::BTreeSet;

use super::{Measurements, Recovery, Selection};

impl Measurements {
    pub(super) fn worst_recovery(&self, selection: &Selection, fault: usize) -> Recovery {
        Recovery::worst(self.by_route(selection).map(|route| self.recovery(&route, fault)))
    }

    /// The selected requests of each route; without routes, all of them.
    fn by_route(&self, selection: &Selection) -> impl Iterator<Item = Selection> {
        let mut routes = BTreeSet::from_iter(self.streams(selection).map(|stream| stream.group.route));
        if routes.is_empty() {
            routes.insert(selection.route);
        }
        routes.into_iter().map(|route| selection.clone().on_route(route))
    }
}
