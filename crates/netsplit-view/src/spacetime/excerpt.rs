//! The tape of a window. It has the earlier messages that reach into the window, and knows how the last ones end.

use netsplit_sim::event::{Event, EventKind, Fate, Sent};
use netsplit_sim::id::Step;
use netsplit_sim::journey::Ending;
use netsplit_sim::time::SimTime;

use super::{MOST_EVENTS, VisibleRun};
use crate::causality::events_by_time;
use crate::tape::Tape;

/// A message that was sent more steps than this before the window is drawn only if it arrives there.
const LOOK_BACK: u64 = 2_000;

/// `from` is the time at which the window begins.
pub(super) fn record(shown: VisibleRun<'_>, from: SimTime) -> Tape {
    let VisibleRun { run, end, horizon, .. } = shown;
    let applied = (0..run.fault_schedule().len()).map_while(|index| run.outcome(index));
    let interventions = Vec::from_iter(applied.map(|it| it.moment.step).take_while(|it| *it <= horizon.step));
    let mut tape = Tape::starting_at(first_step(shown, from, &interventions));
    while tape.next() < end {
        tape.add(run, &[]);
    }
    for step in interventions.into_iter().filter(|step| *step >= end) {
        tape.look_ahead(run, step);
    }
    for index in 0..tape.messages.len() {
        let journey = *tape.journey(index);
        if journey.ending == Ending::UnderWay {
            let then = events_by_time::events(
                run,
                events_by_time::first_at(run, journey.arrives).0..=horizon.step.0,
            );
            let delivers = |event: &&Event| matches!(event.kind, EventKind::Deliver { message, .. } if message == journey.id);
            let arrival = then.take_while(|event| event.time == journey.arrives).find(delivers);
            arrival.into_iter().for_each(|event| tape.look_ahead(run, event.step));
        }
    }
    tape
}

/// The earliest step that has sent a message which may be seen in the window.
fn first_step(shown: VisibleRun<'_>, from: SimTime, interventions: &[Step]) -> Step {
    let VisibleRun { run, first, .. } = shown;
    let earliest = Step(first.0.saturating_sub(LOOK_BACK));
    let reaches_in = |row: &Sent| row.fate == Fate::Held || row.deliver_at >= from;
    let changed = interventions.iter().filter(|step| **step >= earliest).flat_map(|step| run.changed(*step));
    let delayed = Vec::from_iter(changed.filter(|row| reaches_in(row)).map(|row| row.id));
    let matters =
        |step: &Step| run.sent(*step).iter().any(|row| reaches_in(row) || delayed.contains(&row.id));
    let deliveries = shown.kept().filter(|event| matches!(event.kind, EventKind::Deliver { .. }));
    let sendings = deliveries.filter_map(|event| event.cause).filter(|sent| sent.0 + MOST_EVENTS >= first.0);
    sendings.chain((earliest.0..first.0).map(Step).find(matters)).fold(first, Step::min)
}
