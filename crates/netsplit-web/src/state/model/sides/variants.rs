//! The variants of a run that are offered for comparison. Each is tried first, so only those that can start are listed.

use netsplit_scenarios::edit::alternatives::{Alternative, alternatives};
use netsplit_sim::describe::{Param, ParamKind, ParamValue};

use crate::state::model::CompareWith;
use crate::state::parameter;
use crate::state::session::Session;

impl Session {
    /// Other values of a parameter: every other option, the opposite of a switch, or a lower and a higher number.
    pub fn other_values(&self, param: &Param) -> Vec<ParamValue> {
        let now = parameter::value(param, self.scenario());
        let is_offered = |value: &ParamValue| {
            *value != now && self.second(CompareWith::Param(param.name, value.clone())).is_ok()
        };
        candidates(param.kind, &now)
            .into_iter()
            .filter_map(|group| group.into_iter().find(is_offered))
            .collect()
    }

    /// Other protocols that can serve this run's clients on its servers.
    pub fn other_protocols(&self) -> Vec<Alternative> {
        let mut others = alternatives(self.scenario());
        others.retain(|other| self.second(CompareWith::Protocol(other.clone())).is_ok());
        others
    }
}

/// Groups of values, in order of preference; at most one of each group is offered.
fn candidates(kind: ParamKind, now: &ParamValue) -> Vec<Vec<ParamValue>> {
    let numbers = |numbers: &[u64]| numbers.iter().copied().map(ParamValue::Number).collect::<Vec<_>>();
    match (kind, now) {
        (ParamKind::Choice { options }, _) => {
            options.iter().map(|(name, _)| vec![ParamValue::Name((*name).to_owned())]).collect()
        }
        (_, ParamValue::Switch(on)) => vec![vec![ParamValue::Switch(!on)]],
        // Half or twice a small count is often impossible, unlike its neighbour.
        (ParamKind::Count { .. }, ParamValue::Number(count)) => vec![
            numbers(&[count / 2, count.saturating_sub(1)]),
            numbers(&[count.saturating_mul(2), count.saturating_add(1)]),
        ],
        (_, ParamValue::Number(nanos)) => vec![numbers(&[nanos / 2]), numbers(&[nanos.saturating_mul(2)])],
        (_, ParamValue::Name(_)) => Vec::new(),
    }
}
