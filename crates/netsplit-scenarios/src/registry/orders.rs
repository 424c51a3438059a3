//! What the refusal of an operator's order means for an experiment.

use netsplit_sim::describe::About;

/// Whether an order was refused only because its aim holds, so that the refusal cannot matter.
pub(crate) fn is_already_so(about: &About, refusal: u16) -> bool {
    about.rules.get(usize::from(refusal)).is_some_and(|rule| rule.name == "refuse-order-leads")
}
