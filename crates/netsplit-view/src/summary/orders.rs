//! The orders that have not been carried out.

use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::caveats::LISTED;
use super::{Finding, Status};
use crate::text::intervention_text;

/// Every order is open for a moment. That is worth a caveat only after this long, or at the end of the run.
const OVERDUE: SimDuration = SimDuration::from_secs(1);

pub(super) fn not_done(run: &dyn Run) -> Vec<Finding> {
    let is_young = |order: &GivenOrder| run.now() < (order.since.time + OVERDUE).min(run.until());
    let mut orders = run
        .operator()
        .orders()
        .iter()
        .filter(|it| it.state != OrderState::Done && !(it.state.is_open() && is_young(it)));
    let mut findings = Vec::from_iter(orders.by_ref().take(LISTED).map(|order| finding(run, order)));
    if let count @ 1.. = orders.count() {
        let title = say!("Further orders that are not done: {count}", count);
        findings.push(Finding::new("no-effect", Status::NotChecked, &title, ""));
    }
    findings
}

fn finding(run: &dyn Run, order: &GivenOrder) -> Finding {
    let told = intervention_text::told(&run.fault_schedule()[order.entry].what, run, false);
    let (at, what) = (order.since.time, told.trim_end_matches('.'));
    let because =
        |why: &str| format!("{what}. {}", order.state.reason(run.about()).as_deref().unwrap_or(why));
    let (title, detail) = match order.state {
        OrderState::NoEffect(why) => (say!("No effect at {at}", at), say!("“{what}”, but {why}", what, why)),
        OrderState::Refused(_) => (say!("Order refused at {at}", at), because("")),
        OrderState::GivenUp(_) => (
            say!("Order given up at {at}", at),
            because(say!("Its server crashed, or was no longer in charge")),
        ),
        OrderState::Overwritten => {
            (say!("Order overwritten at {at}", at), because(say!("It was replaced before it was complete")))
        }
        _ => (say!("Order open since {at}", at), what.to_owned()),
    };
    let name = if order.state.is_open() { "order-open" } else { "no-effect" };
    Finding { moment: Some(order.since), ..Finding::new(name, Status::NotChecked, &title, &detail) }
}
