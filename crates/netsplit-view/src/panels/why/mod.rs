//! "Why?" and "why not?": the available questions, and the explanation of an event. An explanation is the
//! causal chain back to a root and, for a timer, the messages that would have kept it from firing, with the
//! fate of each. The answer also lists the faults in the event's causal past.

mod asked;
mod faults;
mod missed;
mod queued;

use netsplit_sim::describe::Sentence;
use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_sim::sentence;
use netsplit_words::say;

use crate::format;
use crate::text::sentence;

pub use asked::{Offer, WhyAnswer, WhySubject, offered, told};

/// The explanation of an event.
#[derive(Clone, Debug, PartialEq)]
pub struct Why {
    /// The event itself, followed by each cause in turn, back to the root.
    pub chain: Vec<Cause>,
    /// Why the chain ends at its last event.
    pub root: &'static str,
}

/// One event of the chain.
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    /// The moment of the event, which its link seeks to.
    pub moment: Moment,
    /// `0.731 s`.
    pub time: String,
    /// What happened, in whole sentences.
    pub text: String,
    /// The sections of the paper that state the applied rules; empty if there are none.
    pub sections: Vec<&'static str>,
    /// How this event caused the previous one in the chain; empty for the event being explained.
    pub how: Sentence,
    /// For the latest timer of the chain, the messages that would have reset it, and what became of them.
    pub missed: Vec<Sentence>,
    /// How many causes between this one and the previous one are omitted to keep the chain short.
    pub left_out: usize,
}

/// A chain longer than this is shown without its middle.
const MOST: usize = 10;
/// How many events are shown at the root end of a long chain, including the root.
const ROOT: usize = 3;
/// Maximum number of causes to follow.
const FOLLOWED: usize = 5_000;

/// Explains an event; `None` if it is not known or was evicted.
pub fn why(run: &dyn Run, step: Step) -> Option<Why> {
    let events = followed(run, *run.event(step)?);
    let root = events.last().map_or("", |event| root(run, event));
    let mut chain = chain(run, &events);
    if let Some(timer) = events.iter().find(|event| missed::can_be_reset(run, event))
        && let Some(cause) = chain.iter_mut().find(|cause| cause.moment.step == timer.step)
    {
        cause.missed = missed::missed(run, timer);
    }
    Some(Why { chain: shortened(chain), root })
}

/// The event and its causes, as far as they are retained.
fn followed(run: &dyn Run, event: Event) -> Vec<Event> {
    let next = |event: &Event| event.cause.and_then(|step| run.event(step)).copied();
    std::iter::successors(Some(event), next).take(FOLLOWED).collect()
}

/// Describes each cause. Consecutive firings of the same timer are merged into one entry.
fn chain(run: &dyn Run, events: &[Event]) -> Vec<Cause> {
    let mut chain = Vec::new();
    let mut at = 0;
    while let Some(event) = events.get(at) {
        let again = events[at + 1..].iter().take_while(|cause| same_timer(event, cause)).count();
        let mut how =
            at.checked_sub(1).map_or_else(Sentence::default, |effect| how(run, event, &events[effect]));
        if again > 0 {
            how = repeated(how, again, &events[at + again]);
        }
        chain.push(cause(run, event, how));
        at += again + 1;
    }
    chain
}

fn same_timer(event: &Event, cause: &Event) -> bool {
    matches!(event.kind, EventKind::Timer { .. }) && event.kind == cause.kind
}

fn cause(run: &dyn Run, event: &Event, how: Sentence) -> Cause {
    let line = sentence::line(run, event);
    Cause {
        moment: Moment { step: event.step, time: event.time },
        time: line.time,
        text: line.text,
        sections: line.sections,
        how,
        missed: Vec::new(),
        left_out: 0,
    }
}

/// How an event led to its effect.
fn how(run: &dyn Run, event: &Event, effect: &Event) -> Sentence {
    match queued::since(run, effect) {
        Some(arrived) => way(run, event, &arrived).then(queued::wait(run, &arrived, effect)),
        None => way(run, event, effect),
    }
}

fn way(run: &dyn Run, event: &Event, effect: &Event) -> Sentence {
    let took = format::duration(effect.time.since(event.time));
    match effect.kind {
        EventKind::Deliver { message, kind, .. } => {
            let (from, to) = (message.link.from, message.link.to);
            let name = run.about().messages.get(usize::from(kind)).map_or(say!("message"), |kind| kind.name);
            sentence!(
                "{from} sends {name} #{number} to {to}, which takes {took}.",
                from,
                name,
                number = message.index,
                to,
                took
            )
        }
        EventKind::Durable { node } => {
            sentence!("{node} writes to its disk, which takes {took}.", node, took)
        }
        EventKind::Timer { node, timer, .. } => {
            let name = sentence::timer_name(run, timer);
            sentence!("{node} starts its {name}, which runs for {took}.", node, name, took)
        }
        EventKind::Request { .. } | EventKind::Intervene { .. } => Sentence::default(),
    }
}

fn repeated(how: Sentence, again: usize, first: &Event) -> Sentence {
    let times = format::grouped(again as u64);
    let since = Moment { step: first.step, time: first.time };
    let told = sentence!(
        "Before that, the timer expired {times, plural, one {# time} other {# times}} and was restarted each \
         time, first at {since}.",
        times,
        since
    );
    how.then(told)
}

/// Why the chain ends here.
fn root(run: &dyn Run, event: &Event) -> &'static str {
    match (event.kind, event.cause) {
        (EventKind::Intervene { .. }, _) => {
            say!("This was an external intervention: it is listed in the fault schedule.")
        }
        (EventKind::Request { .. }, _) => say!("This request comes from the client's workload."),
        (_, None | Some(Step(0))) => say!("This goes back to the start of the run."),
        (_, Some(step)) if run.event(step).is_none() => say!("What led to this is no longer stored."),
        _ => say!("The cause of this is further back."),
    }
}

/// Removes the middle of a long chain.
fn shortened(mut chain: Vec<Cause>) -> Vec<Cause> {
    let left_out = chain.len().saturating_sub(MOST);
    if left_out > 0 {
        let from = MOST - ROOT;
        chain.drain(from..from + left_out);
        chain[from].left_out = left_out;
    }
    chain
}
