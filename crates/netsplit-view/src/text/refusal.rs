//! The reason that a protocol gives for not carrying out an order.

use netsplit_sim::id::Step;
use netsplit_sim::run::Run;

/// The sentence with which a server refused the order of this step, without its full stop.
pub(crate) fn of_order(run: &dyn Run, step: Step) -> Option<String> {
    let note = run.notes(step).iter().find(|note| run.facts().is_refusal(note.rule))?;
    Some(run.about().sentence(note).trim_end_matches('.').to_owned())
}
