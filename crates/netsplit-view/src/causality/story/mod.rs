//! Tells a failing run in a few sentences: each fault, what preceded it, and what it led to.
//!
//! This file chooses the events. `story/fault.rs` describes the faults, and `story/action.rs` the other events.
//! `story/changes.rs` finds the causes of a violated property, `story/deliveries.rs` the messages behind them, and
//! `story/losses.rs` what restarts have erased.

mod action;
mod changes;
mod deliveries;
mod fault;
mod losses;

use std::collections::BTreeMap;

use netsplit_sim::event::Event;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

pub(crate) use changes::Changes;
use fault::Fault;
pub(crate) use losses::Losses;

/// Events around the faults are added up to this many lines.
const MOST_LINES: usize = 10;
/// The most faults in a story that gives causes. A subtle bug needs many, and each of them matters.
const MOST_FAULTS: usize = 30;

/// One line of a story.
#[derive(Clone, Debug, PartialEq)]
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
    finished(run, &faults, fault_lines(&faults, MOST_LINES))
}

/// The story with the changes that led to the violation at the cursor.
pub(crate) fn story_of_property(run: &dyn Run, losses: &Losses, changes: &Changes) -> Vec<StoryLine> {
    story_with(run, losses, changes.told(run))
}

/// The story with these steps, in which the operations of a proof began or ended.
pub(crate) fn story_of_operations(
    run: &dyn Run,
    losses: &Losses,
    steps: impl Iterator<Item = Step>,
) -> Vec<StoryLine> {
    let events = steps.filter_map(|step| run.event(step));
    story_with(
        run,
        losses,
        events.filter_map(|event| Some((event, action::told(run, event)?))).take(MOST_LINES).collect(),
    )
}

fn story_with(run: &dyn Run, losses: &Losses, causes: Vec<(&Event, String)>) -> Vec<StoryLine> {
    let faults = Fault::all(run);
    let mut lines = fault_lines(&faults, MOST_FAULTS);
    let losses = losses.sentences.iter().filter_map(|(step, text)| Some((run.event(*step)?, text.clone())));
    for (event, text) in losses.take(MOST_LINES).chain(causes) {
        // A timer that is fired early shares a line with what it does.
        let fault =
            event.cause.map(|step| Moment { step, time: event.time }).and_then(|cause| lines.remove(&cause));
        let text = Vec::from_iter(fault.into_iter().chain([text])).join(" ");
        lines.entry(Moment { step: event.step, time: event.time }).or_insert(text);
    }
    // A late message is often the cause itself.
    for event in faults.iter().filter_map(Fault::arrival).take(MOST_LINES) {
        if let Some((arrival, reaction)) = action::arrival(run, event).zip(action::reaction(run, event)) {
            lines
                .entry(Moment { step: event.step, time: event.time })
                .or_insert(format!("{arrival} {reaction}"));
        }
    }
    finished(run, &faults, lines)
}

/// Adds the events around the faults, as far as there is room.
fn finished(run: &dyn Run, faults: &[Fault<'_>], mut lines: BTreeMap<Moment, String>) -> Vec<StoryLine> {
    let arrivals = Vec::from_iter(faults.iter().filter_map(Fault::arrival));
    // In order of importance, since a run with many faults leaves room for few of them.
    let events = ending(run)
        .into_iter()
        .chain(arrivals.iter().copied())
        .chain(faults.iter().filter_map(Fault::prelude))
        .chain(faults.iter().filter_map(Fault::reaction))
        .chain(faults.iter().filter_map(Fault::consequence));
    for event in events {
        if lines.len() >= MOST_LINES || faults.is_empty() {
            break;
        }
        let arrival = action::arrival(run, event).filter(|_| arrivals.contains(&event));
        let sentences = Vec::from_iter(arrival.into_iter().chain(action::told(run, event)));
        if !sentences.is_empty() {
            lines.entry(Moment { step: event.step, time: event.time }).or_insert(sentences.join(" "));
        }
    }
    lines
        .into_iter()
        .map(|(moment, text)| StoryLine { moment, text: crate::stage::graph::named(run, text) })
        .collect()
}

/// One line for each fault. If there are too many, the last line counts the rest.
fn fault_lines(faults: &[Fault<'_>], most: usize) -> BTreeMap<Moment, String> {
    let shown = if faults.len() > most { most - 1 } else { faults.len() };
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
    let leads = run.facts().is_leader(*role);
    run.event(since.step).filter(|_| leads && run.status(server) == Status::Up)
}
