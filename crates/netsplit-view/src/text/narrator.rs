//! Paces the headline of a run that plays, so that it can be read.

use netsplit_sim::describe::Mark;
use netsplit_sim::event::{Event, EventKind};
use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::sentence::{self, Headline};

/// How much an event matters to a viewer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Notable,
    /// A commit, or the end of a request.
    Result,
    /// A fault, an election or a violation. It interrupts lesser sentences.
    TurningPoint,
}

/// At a high speed, only this many of the latest events are candidates.
const MOST_EVENTS: usize = 500;

/// Chooses the headlines of one run.
#[derive(Debug, Default)]
pub struct Narrator {
    shown: Option<Shown>,
}

#[derive(Debug)]
struct Shown {
    headline: Headline,
    importance: Importance,
    /// The cursor when the sentence appeared.
    since: (Step, SimTime),
}

impl Narrator {
    /// The headline at the cursor. Each stays for `hold`, and is followed by the most important event since.
    /// Without `hold`, as in a paused run, it is the latest event.
    pub fn headline(&mut self, run: &dyn Run, hold: Option<SimDuration>) -> Option<Headline> {
        let since = (run.step(), run.now());
        self.shown = match self.shown.take().filter(|shown| shown.since <= since).zip(hold) {
            Some((shown, hold)) => Some(shown.successor(run, hold).unwrap_or(shown)),
            None => sentence::headline(run).map(|headline| Shown {
                headline,
                importance: Importance::Notable,
                since,
            }),
        };
        self.shown.as_ref().map(|shown| shown.headline.clone())
    }

    /// Whether the latest headline is a turning point that has come up at the cursor.
    pub fn has_news(&self, run: &dyn Run) -> bool {
        let is_new = |shown: &Shown| shown.since == (run.step(), run.now());
        self.shown.as_ref().is_some_and(|shown| shown.importance == Importance::TurningPoint && is_new(shown))
    }
}

impl Shown {
    fn successor(&self, run: &dyn Run, hold: SimDuration) -> Option<Self> {
        let newer = run.past().rev().take(MOST_EVENTS).take_while(|event| event.step > self.since.0);
        let rated = newer.filter_map(|event| Some((importance(run, event)?, event)));
        let (importance, event) = rated.max_by_key(|(importance, event)| (*importance, event.step))?;
        let interrupts = importance == Importance::TurningPoint && importance > self.importance;
        (interrupts || run.now().since(self.since.1) >= hold).then(|| Self {
            headline: sentence::headline_of(run, event),
            importance,
            since: (run.step(), run.now()),
        })
    }
}

fn importance(run: &dyn Run, event: &Event) -> Option<Importance> {
    if matches!(event.kind, EventKind::Intervene { .. }) {
        return Some(Importance::TurningPoint);
    }
    let of_notes = sentence::notable_notes(run, event).map(|(_, rule)| match rule.mark {
        None => Importance::Notable,
        Some(Mark::Commit | Mark::Client) => Importance::Result,
        Some(Mark::Election | Mark::Fault | Mark::Violation) => Importance::TurningPoint,
    });
    of_notes.max()
}
