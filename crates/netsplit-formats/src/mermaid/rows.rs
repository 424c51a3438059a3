//! Converts each event to diagram rows.

use netsplit_sim::describe::Weight;
use netsplit_sim::event::{Arrival, Event, EventKind, Fate, Loss, Sent};
use netsplit_sim::id::MessageId;
use netsplit_sim::journey::Ending;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::endings::Endings;
use super::escape::escape;
use super::over_all;
use crate::Tell;
use crate::walk::{Walk, place};

/// The rows of one event.
pub(super) struct EventRows {
    pub(super) time: SimTime,
    pub(super) rows: Vec<String>,
    /// Whether the event is purely routine.
    pub(super) is_quiet: bool,
    /// Whether a wall was active immediately before the event.
    pub(super) wall_before: bool,
    /// Whether a wall is active immediately after the event.
    pub(super) wall_after: bool,
}

/// Builds rows and tracks whether a wall is active.
pub(super) struct Rows<'a> {
    endings: &'a Endings,
    tell: Tell,
    walled: bool,
}

impl<'a> Rows<'a> {
    pub(super) fn new(endings: &'a Endings, tell: Tell) -> Self {
        Self { endings, tell, walled: false }
    }

    /// The rows of the event that the walk has just reached.
    pub(super) fn of(&mut self, walk: &mut Walk, event: &Event) -> EventRows {
        let wall_after = !walk.run().walls().is_empty();
        let wall_before = std::mem::replace(&mut self.walled, wall_after);
        let mut rows: Vec<String> = self.arrival(walk, event).into_iter().collect();
        let note = self.note(walk.run(), event);
        let is_quiet = note.is_none() && wall_before == wall_after;
        rows.extend(note);
        rows.extend(lost_under_way(walk, event));
        rows.extend(self.sent(walk, event));
        EventRows { time: event.time, rows, is_quiet, wall_before, wall_after }
    }

    fn arrival(&self, walk: &mut Walk, event: &Event) -> Option<String> {
        let EventKind::Deliver { message, arrival, .. } = event.kind else { return None };
        let posted = walk.posted(message)?;
        let mut text = posted.title.clone();
        if self.endings.crosses(posted.by, message, event.step) {
            text += &format!(" (sent at {})", posted.at);
        }
        if matches!(arrival, Arrival::Waits | Arrival::Queued) {
            let text = format!("{text} from {:#} waits", message.link.from);
            return Some(note_over(&message.link.to.to_string(), &text));
        }
        walk.forget(message);
        Some(match arrival {
            Arrival::NobodyThere => arrow(message, "-x", &format!("{text}, nobody there")),
            Arrival::QueueFull => arrow(message, "-x", &format!("{text}, queue full")),
            Arrival::Handled | Arrival::Waits | Arrival::Queued => arrow(message, "->>", &text),
        })
    }

    /// A note for an intervention, a property violation or an event that the protocol marks as notable.
    fn note(&self, run: &dyn Run, event: &Event) -> Option<String> {
        let rules = run.notes(event.step).iter();
        let mut rules = rules.filter_map(|note| run.about().rules.get(usize::from(note.rule)));
        let notable = rules.any(|rule| rule.weight == Weight::Notable);
        if !notable && !matches!(event.kind, EventKind::Intervene { .. }) {
            return None;
        }
        let who = place(run, event).map_or_else(|| over_all(run), |id| id.to_string());
        Some(note_over(&who, &format!("{}: {}", event.time, (self.tell)(run, event))))
    }

    fn sent(&self, walk: &Walk, event: &Event) -> Vec<String> {
        let mut rows = Vec::new();
        let mut apart: Vec<(String, Vec<MessageId>)> = Vec::new();
        for sent in walk.run().sent(event.step) {
            let title = walk.posted(sent.id).map_or_else(String::new, |posted| posted.title.clone());
            match self.endings.of(sent.id) {
                Some(Ending::Arrived(at, Arrival::Handled | Arrival::NobodyThere | Arrival::QueueFull))
                    if self.endings.crosses(event.step, sent.id, at.step) =>
                {
                    match apart.iter_mut().find(|(known, _)| *known == title) {
                        Some((_, ids)) => ids.push(sent.id),
                        None => apart.push((title, vec![sent.id])),
                    }
                }
                Some(Ending::Lost(loss, at)) if at.step == event.step => rows.push(lost(sent, &title, loss)),
                Some(Ending::UnderWay | Ending::Held(_)) => {
                    rows.push(arrow(sent.id, "-)", &format!("{title}, still in flight")));
                }
                // It is drawn with the event that ends it.
                Some(Ending::Arrived(..) | Ending::Lost(..)) | None => {}
            }
        }
        rows.extend(apart.iter().map(|(title, ids)| sent_note(title, ids)));
        rows
    }
}

/// Rows for the in-flight messages that this event's intervention dropped.
fn lost_under_way(walk: &Walk, event: &Event) -> Vec<String> {
    let mut rows = Vec::new();
    for message in walk.run().changed(event.step) {
        if let (Fate::Lost(loss), Some(posted)) = (message.fate, walk.posted(message.id)) {
            rows.push(lost(message, &format!("{} (sent at {})", posted.title, posted.at), loss));
        }
    }
    rows
}

fn lost(sent: &Sent, title: &str, loss: Loss) -> String {
    let why = match loss {
        Loss::Random => "lost by the network",
        Loss::Cut => "lost at the wall",
        Loss::Dropped => "dropped",
    };
    arrow(sent.id, "-x", &format!("{title}, {why}"))
}

fn sent_note(title: &str, ids: &[MessageId]) -> String {
    let to: Vec<String> = ids.iter().map(|id| format!("{:#}", id.link.to)).collect();
    note_over(&ids[0].link.from.to_string(), &format!("sends {title} to {}", to.join(", ")))
}

fn arrow(id: MessageId, arrow: &str, text: &str) -> String {
    format!("{}{arrow}{}: {}", id.link.from, id.link.to, escape(text))
}

pub(super) fn note_over(who: &str, text: &str) -> String {
    format!("Note over {who}: {}", escape(text))
}
