//! Settings that apply to many links at once: regions, the system model, and changes to groups of links.

use std::rc::Rc;

use crate::conditions::Condition;
use crate::conditions::regions::Regions;
use crate::conditions::system_model::SystemModel;
use crate::id::{Link, Topology};
use crate::network::{LinkChange, LinkModel};
use crate::setup::Setup;

use super::LinkState;

/// The conditions that currently apply to links.
#[derive(Clone, Default)]
pub(super) struct LinkConditions {
    regions: Regions,
    pub(super) model: SystemModel,
    /// Changes that apply to a single message kind, in the order they were made.
    kinds: Vec<LinkChange>,
}

impl LinkConditions {
    /// Recomputes every link's original model from a condition. Links that were changed keep their changes.
    pub(super) fn set(&mut self, condition: &Condition, setup: &Setup, states: &mut [LinkState]) {
        match condition {
            Condition::Regions(regions) => self.regions = regions.clone(),
            Condition::Model(model) => self.model = *model,
            Condition::Capacity(_) | Condition::Retries(_) => return,
        }
        let set_up = LinkState::all(setup.topology(), setup);
        for ((link, state), set_up) in every_link(setup.topology()).zip(states).zip(set_up) {
            let mut original = LinkModel::clone(&set_up.original);
            original.delay = self.regions.delay(link).unwrap_or(original.delay);
            self.model.shape(&mut original);
            let before = std::mem::replace(&mut state.original, Rc::new(original));
            if state.model == before {
                state.model = Rc::clone(&state.original);
            }
        }
    }

    /// Returns whether anything changed.
    pub(super) fn change(
        &mut self,
        change: &LinkChange,
        topology: Topology,
        states: &mut [LinkState],
    ) -> bool {
        let kinds = self.kinds.len();
        let is_of_a_kind = change.kind().is_some();
        if change.restores() {
            self.kinds.retain(|other| change.group.is_some() && other.group != change.group);
        } else if is_of_a_kind {
            self.kinds.push(change.clone());
        }
        let mut changed = kinds != self.kinds.len();
        for (_, state) in
            every_link(topology).zip(states).filter(|(link, _)| !is_of_a_kind && change.covers(*link))
        {
            let model = if change.restores() {
                Rc::clone(&state.original)
            } else {
                Rc::new(change.applied_to(&state.model))
            };
            changed |= model != state.model;
            state.model = model;
        }
        changed
    }

    /// A link's model for this message kind.
    pub(super) fn for_kind(&self, kind: u8, link: Rc<LinkModel>) -> Rc<LinkModel> {
        let own = self.kinds.iter().filter(|change| change.kind() == Some(kind));
        own.fold(link, |link, change| Rc::new(change.applied_to(&link)))
    }
}

/// All links, in the same order as their states.
pub(super) fn every_link(topology: Topology) -> impl Iterator<Item = Link> {
    topology.everyone().flat_map(move |from| topology.everyone().map(move |to| Link { from, to }))
}
