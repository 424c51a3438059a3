//! The parts into which the requests of some runs are divided for a requirement.

use netsplit_scenarios::measure::SHORTEST_FAULT;
use netsplit_scenarios::measure::aggregate::Aggregate;
use netsplit_view::metrics::answers::Operations;

/// Some requests for which a requirement must hold by themselves, so that no others can dilute their trouble.
pub(crate) struct Scope<'a> {
    pub(crate) operations: Operations,
    /// The part of the run, such as `during fault 2`; `None` for all of it.
    pub(crate) period: Option<String>,
    pub(crate) runs: Vec<&'a Aggregate>,
}

impl Scope<'_> {
    pub(super) fn has_requests(&self) -> bool {
        self.runs.iter().any(|it| it.pooled.asked() > 0)
    }

    /// Whether it may well fall between two requests.
    pub(super) fn is_brief(&self) -> bool {
        self.period.is_some() && self.runs.iter().all(|it| it.pooled.span.0 < it.runs() * SHORTEST_FAULT.0)
    }

    /// `writes during fault 2`; `None` for all requests of the whole run.
    pub(super) fn title(&self) -> Option<String> {
        let kind = (self.operations != Operations::All).then(|| self.operations.title().to_lowercase());
        kind.into_iter().chain(self.period.clone()).reduce(|kind, period| format!("{kind} {period}"))
    }
}
