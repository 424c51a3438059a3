//! The routes and the clients for which a threshold must hold by themselves.

use netsplit_scenarios::measure::Summary;

use super::Requirement;

/// A group is judged by its own value if so many of its requests may be beyond the limit.
const ENOUGH: f64 = 20.0;
/// The fewest requests whose mean is believed.
const ENOUGH_FOR_MEAN: u64 = 100;

/// Some of the requests of a [scope](super::Scope), with those of all seeds pooled.
pub(crate) struct Group<'a> {
    /// Such as `writes of c2 during fault 1`.
    pub(crate) title: String,
    pub(crate) requests: &'a Summary,
}

impl Requirement {
    /// A group's value, if that breaks the limit beyond doubt. In a small group, a few bad requests can be chance, so
    /// they count only together with the others of their scope.
    pub(super) fn breach_in(&self, requests: &Summary) -> Option<f64> {
        let value =
            self.measure.strict_of_summary(requests).filter(|value| self.is_upper && !self.allows(*value))?;
        let is_certain = match self.measure.excess(requests, self.limit) {
            Some((beyond, share)) => {
                let allowed = share * requests.ended() as f64;
                allowed >= ENOUGH || beyond as f64 > allowed + 3.0 * allowed.sqrt() + 1.0
            }
            None => self.measure.is_latency() && requests.ended() >= ENOUGH_FOR_MEAN,
        };
        is_certain.then_some(value)
    }
}
