//! Outage and recovery of a service map. Measured together, healthy routes would hide one that is down.

use std::collections::BTreeSet;

use super::{Measurements, Outage, Recovery, Selection};

impl Measurements {
    pub(super) fn worst_outage(&self, selection: &Selection, fault: Option<usize>) -> Option<Outage> {
        self.by_route(selection).filter_map(|route| self.outage(&route, fault)).max_by_key(|it| it.length)
    }

    pub(super) fn worst_recovery(&self, selection: &Selection, fault: usize) -> Recovery {
        Recovery::worst(self.by_route(selection).map(|route| self.recovery(&route, fault)))
    }

    /// The selected requests of each route; without routes, all of them.
    fn by_route(&self, selection: &Selection) -> impl Iterator<Item = Selection> {
        let groups = self.telemetry.open_gaps().map(|(group, _)| group).filter(|group| selection.has(*group));
        let mut routes = BTreeSet::from_iter(groups.map(|group| group.route));
        if routes.is_empty() {
            routes.insert(selection.route);
        }
        routes.into_iter().map(|route| selection.clone().on_route(route))
    }
}
