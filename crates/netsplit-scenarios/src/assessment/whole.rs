//! Whether a run is correct. The check can be resumed, so that a page never blocks.

use std::collections::BTreeSet;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::verdict::Consistency;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;

use super::{ClientHistory, Writes};
use crate::document::Scenario;
use crate::registry::blind_spots::check_status;
use crate::registry::{judge, source};

/// The findings about the correctness of a run.
pub struct Assessment {
    /// The names of the violated properties, each once, in the order of the protocol's list.
    pub violated: Vec<&'static str>,
    /// One for each claim that has been checked so far.
    pub judgements: Vec<Judgement>,
    /// The acknowledged writes that are gone. A run that claims nothing about its clients has none.
    pub writes: Writes,
    claims: Vec<Consistency>,
    budget: Budget,
    clients: Option<ClientHistory>,
    search: Option<Box<dyn Search>>,
}

impl Assessment {
    /// Begins with the findings that need no search. Each claim has this budget.
    pub fn begin(run: &dyn Run, claims: Vec<Consistency>, budget: Budget) -> Self {
        let violated = BTreeSet::from_iter(run.violations().iter().map(|(_, violation)| violation.property));
        let name = |index: u16| Some(run.about().properties.get(usize::from(index))?.name);
        let checked = (!claims.is_empty()).then_some(run);
        Self {
            violated: violated.into_iter().filter_map(name).collect(),
            judgements: Vec::new(),
            writes: checked.map(Writes::of).unwrap_or_default(),
            clients: checked.and_then(ClientHistory::of),
            claims,
            budget,
            search: None,
        }
    }

    /// Takes about this many steps of a checker. Returns whether every claim has its judgement.
    pub fn advance(&mut self, steps: u64) -> bool {
        let Some(claim) = self.claims.get(self.judgements.len()) else { return true };
        let Some(clients) = &self.clients else {
            self.judgements.push(Judgement::Inconclusive(Doubt::Unfinished));
            return false;
        };
        if let Some(verdict) =
            self.search.get_or_insert_with(|| clients.begin(*claim, self.budget)).run(steps)
        {
            self.judgements.push(clients.judgement(&verdict));
            self.search = None;
        }
        false
    }
}

/// Whether a property has given up, so that a failure may have gone unnoticed. A liveness property gives up when the
/// faults leave it nothing to promise. The properties of a built-in store only add detail to the check of its history.
pub fn has_given_up(run: &dyn Run, scenario: &Scenario, property: u16) -> bool {
    !run.facts().is_liveness(property)
        && matches!(check_status(run, scenario, property), CheckStatus::NotChecked(_))
        && (source::param(scenario).is_some() || judge::shown_claim(scenario).is_none())
}

/// The name of the first property that [has given up](has_given_up).
pub fn unchecked_property(run: &dyn Run, scenario: &Scenario) -> Option<&'static str> {
    let mut properties = (0..).zip(run.about().properties);
    properties.find(|(index, _)| has_given_up(run, scenario, *index)).map(|(_, property)| property.name)
}
