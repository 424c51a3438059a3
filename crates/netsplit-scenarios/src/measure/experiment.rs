//! Whether what a run is meant to measure has happened. Figures for a change that was refused look reassuring.

use crate::registry::orders::is_already_so;
use netsplit_sim::intervention::NoEffect;
use netsplit_sim::order::{GivenOrder, OrderState};
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::faults::faults;

/// Of each kind of clause, only the first are given.
const LISTED: usize = 5;

/// A clause for each order that has not been carried out, each fault without effect or before the load, and each
/// property that gave up.
pub fn shortfalls(run: &dyn Run) -> Vec<String> {
    let mut all = undone(run);
    all.extend(before_load(run));
    for (index, property) in (0..).zip(run.about().properties) {
        if let CheckStatus::NotChecked(_) = run.check_status(index) {
            all.push(say!("“{title}” not checked", title = property.title));
        }
    }
    all
}

/// A clause for each order that has not been carried out, and each fault without effect.
pub fn undone(run: &dyn Run) -> Vec<String> {
    let mut all =
        Vec::from_iter(run.operator().orders().iter().filter_map(|order| of_order(run, order)).take(LISTED));
    all.extend(without_effect(run));
    all
}

/// A clause for each fault or repair up to the cursor that has changed nothing.
pub fn without_effect(run: &dyn Run) -> Vec<String> {
    let entries = run.fault_schedule().iter().enumerate().take(run.applied());
    let idle = entries.filter(|(_, entry)| entry.what.is_fault()).filter_map(|(index, entry)| {
        // A sweep may set links to what they are already.
        let why =
            run.outcome(index)?.refused.filter(|why| entry.at.0 > 0 || *why != NoEffect::NothingToChange)?;
        Some(if entry.what.starts_fault() {
            say!("the fault at {at} had no effect: {why}", at = entry.at, why)
        } else {
            say!("the entry of the fault schedule at {at} had no effect: {why}", at = entry.at, why)
        })
    });
    idle.take(LISTED).collect()
}

/// When the first load starts, if there is one.
pub(super) fn load_start(run: &dyn Run) -> Option<SimTime> {
    run.extension().load.iter().map(|users| users.start).min()
}

fn before_load(run: &dyn Run) -> Option<String> {
    let start = load_start(run)?;
    let first = faults(run).into_iter().find(|fault| !fault.is_permanent())?;
    (first.from < start).then(|| {
        say!("the fault at {at} began before the load, which starts at {start}", at = first.from, start)
    })
}

/// A clause about the first fault or order after the cursor.
pub fn cut_short(run: &dyn Run) -> Option<String> {
    let entries = run.fault_schedule()[run.applied()..]
        .iter()
        .filter(|it| it.what.starts_fault() || it.what.is_order());
    let strikes = run.extension().faults.iter().map(|rule| rule.at).filter(|at| *at > run.now());
    let next = entries.map(|entry| entry.at).chain(strikes).min();
    next.map(|at| say!("the measured time ends before the fault or order at {at}", at))
}

fn of_order(run: &dyn Run, order: &GivenOrder) -> Option<String> {
    let (at, reason) = (run.fault_schedule()[order.entry].at, order.state.reason(run.about()));
    let name = run.map().and_then(|map| map.graph().name(order.subject).map(|name| name.to_string()));
    let server = name.unwrap_or_else(|| order.subject.to_string());
    let clause = match order.state {
        OrderState::Done => return None,
        OrderState::Refused(note) if is_already_so(run.about(), note.rule) => return None,
        OrderState::Accepted | OrderState::Underway { .. } => {
            say!("the order about {server} at {at} is still open", server, at)
        }
        OrderState::NoEffect(_) => say!("the order about {server} at {at} had no effect", server, at),
        OrderState::Refused(_) => say!("the order about {server} at {at} was refused", server, at),
        OrderState::GivenUp(_) => say!("the order about {server} at {at} was given up", server, at),
        OrderState::Overwritten => say!("the order about {server} at {at} was overwritten", server, at),
    };
    Some(reason.map(|why| format!("{clause}: {why}")).unwrap_or(clause))
}
