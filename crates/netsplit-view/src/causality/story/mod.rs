//! Tells a failing run in a few sentences: each fault, what preceded it, and what it led to.
//!
//! This file chooses the events. `story/fault.rs` describes the faults, and `story/action.rs` the other events.

mod action;
mod fault;

use std::collections::BTreeMap;

use netsplit_sim::describe::Tone;
use netsplit_sim::event::Event;
use netsplit_sim::history::Moment;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use fault::Fault;

/// The most lines in a story.
const MOST_LINES: usize = 10;

/// One line of a story.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct StoryLine {
    /// The event or intervention that it describes.
    pub moment: Moment,
    /// One or more sentences, without the time.
    pub text: String,
}

/// The story of the run up to its cursor, in time order; empty if there was no fault. It does not state the
/// failure itself.
pub fn story(run: &dyn Run) -> Vec<StoryLine> {
    let faults = Fault::all(run);
    if faults.is_empty() {
        return Vec::new();
    }
    let mut lines = fault_lines(&faults);
    let arrivals = Vec::from_iter(faults.iter().filter_map(Fault::arrival));
    // In order of importance, since a run with many faults leaves room for few of them.
    let events = ending(run)
        .into_iter()
        .chain(arrivals.iter().copied())
        .chain(faults.iter().filter_map(Fault::prelude))
        .chain(faults.iter().filter_map(Fault::reaction))
        .chain(faults.iter().filter_map(Fault::consequence));
    for event in events {
        if lines.len() >= MOST_LINES {
            break;
        }
        let arrival = action::arrival(run, event).filter(|_| arrivals.contains(&event));
        let sentences = Vec::from_iter(arrival.into_iter().chain(action::told(run, event)));
        if !sentences.is_empty() {
            lines.insert(Moment { step: event.step, time: event.time }, sentences.join(" "));
        }
    }
    lines
        .into_iter()
        .map(|(moment, text)| StoryLine { moment, text: crate::stage::graph::named(run, text) })
        .collect()
}

/// One line for each fault. If there are too many, the last line counts the rest.
fn fault_lines(faults: &[Fault<'_>]) -> BTreeMap<Moment, String> {
    let shown = if faults.len() > MOST_LINES { MOST_LINES - 1 } else { faults.len() };
    let (shown, rest) = faults.split_at(shown);
    let rest = rest.first().map(|next| (next.begin, say!("{count} more faults follow.", count = rest.len())));
    shown.iter().map(|fault| (fault.begin, fault.told())).chain(rest).collect()
}

/// The events that made the final state. Most failures are a disagreement, so these are the last milestones of two
/// different nodes, and the elections of up to two leaders.
fn ending(run: &dyn Run) -> Vec<&Event> {
    let mut milestones = run.past().rev().filter(|event| action::is_milestone(run, event));
    let last = milestones.next();
    let other = last.and_then(|last| milestones.find(|event| event.kind.node() != last.kind.node()));
    let elections = run.topology().servers().filter_map(|server| election(run, server)).take(2);
    last.into_iter().chain(elections).chain(other).collect()
}

/// The event that made this server a leader, if it is running and leads at the cursor.
fn election(run: &dyn Run, server: NodeId) -> Option<&Event> {
    let (since, role) = run.roles(server).iter().rfind(|(since, _)| since.step <= run.step())?;
    let leads = run.about().roles.get(usize::from(*role))?.tone == Tone::Lead;
    run.event(since.step).filter(|_| leads && run.status(server) == Status::Up)
}
