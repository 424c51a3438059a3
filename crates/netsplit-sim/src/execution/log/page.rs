//! A page of the log: the reports of consecutive steps.

use std::ops::Range;

use crate::event::{Event, Sent, StepReport};
use crate::id::Step;
use crate::note::Note;

/// A page ends at every step that is a multiple of this.
pub(super) const PAGE: u64 = 1_024;

/// The reports of consecutive steps, starting at `first`. The boot has its own page, without an event.
///
/// The notes and messages of all steps are stored in one array each; the rows of the step at position `k` end
/// at `ends[k]`.
#[derive(Clone, Debug)]
pub(super) struct Page {
    first: u64,
    events: Vec<Event>,
    ends: Vec<Ends>,
    notes: Vec<Note>,
    sent: Vec<Sent>,
    changed: Vec<Sent>,
}

/// The cumulative numbers of notes and messages up to a step.
#[derive(Clone, Copy, Debug, Default)]
struct Ends {
    notes: u32,
    sent: u32,
    changed: u32,
}

/// The number of the page that this step belongs to.
pub(super) fn number(step: Step) -> usize {
    (step.0.saturating_sub(1) / PAGE) as usize
}

impl Page {
    /// An empty page that starts at this step, with capacity based on what the page `like` has used.
    pub(super) fn starting(first: Step, like: Option<&Self>) -> Self {
        let room = |used: fn(&Self) -> usize| like.map_or(0, |page| used(page) + used(page) / 8);
        Self {
            first: first.0,
            events: Vec::with_capacity(PAGE as usize),
            ends: Vec::with_capacity(PAGE as usize),
            notes: Vec::with_capacity(room(|page| page.notes.len())),
            sent: Vec::with_capacity(room(|page| page.sent.len())),
            changed: Vec::with_capacity(room(|page| page.changed.len())),
        }
    }

    /// Clears the page for reuse, starting at this step.
    pub(super) fn begun_anew(mut self, first: Step) -> Self {
        self.truncate(Step(self.first.saturating_sub(1)));
        self.first = first.0;
        self
    }

    /// Appends the next step.
    pub(super) fn push(&mut self, report: &StepReport) {
        self.events.extend(report.event);
        add(&mut self.notes, &report.notes);
        add(&mut self.sent, &report.sent);
        add(&mut self.changed, &report.changed);
        self.ends.push(Ends {
            notes: self.notes.len() as u32,
            sent: self.sent.len() as u32,
            changed: self.changed.len() as u32,
        });
    }

    /// The step that would be pushed next.
    pub(super) fn next(&self) -> Step {
        Step(self.first + self.ends.len() as u64)
    }

    /// The page number.
    pub(super) fn number(&self) -> usize {
        number(Step(self.first))
    }

    /// Whether the next step belongs to another page.
    pub(super) fn is_full(&self) -> bool {
        self.next().0 > self.first && number(self.next()) > self.number()
    }

    pub(super) fn holds(&self, step: Step) -> bool {
        (self.first..self.next().0).contains(&step.0)
    }

    /// Discards everything after `step`.
    pub(super) fn truncate(&mut self, step: Step) {
        let len = (step.0 + 1).saturating_sub(self.first) as usize;
        self.events.truncate(len);
        self.ends.truncate(len);
        let end = self.ends.last().copied().unwrap_or_default();
        self.notes.truncate(end.notes as usize);
        self.sent.truncate(end.sent as usize);
        self.changed.truncate(end.changed as usize);
    }

    fn position(&self, step: Step) -> usize {
        step.0.wrapping_sub(self.first) as usize
    }

    pub(super) fn first(&self) -> Step {
        Step(self.first)
    }

    pub(super) fn events(&self) -> &[Event] {
        &self.events
    }

    pub(super) fn events_before(&self, step: Step) -> &[Event] {
        &self.events[..self.events.len().min(step.0.saturating_sub(self.first) as usize)]
    }

    pub(super) fn event(&self, step: Step) -> Option<&Event> {
        self.events.get(self.position(step))
    }

    pub(super) fn notes(&self, step: Step) -> &[Note] {
        &self.notes[self.range(step, |ends| ends.notes)]
    }

    pub(super) fn sent(&self, step: Step) -> &[Sent] {
        &self.sent[self.range(step, |ends| ends.sent)]
    }

    pub(super) fn changed(&self, step: Step) -> &[Sent] {
        &self.changed[self.range(step, |ends| ends.changed)]
    }

    /// The range of a step's rows in their array; empty if the step is not on this page.
    fn range(&self, step: Step, end: fn(&Ends) -> u32) -> Range<usize> {
        let position = self.position(step);
        let Some(own) = self.ends.get(position) else { return 0..0 };
        let start = position.checked_sub(1).map_or(0, |before| end(&self.ends[before]));
        start as usize..end(own) as usize
    }

    /// Bytes in memory.
    pub(super) fn bytes(&self) -> usize {
        let steps = self.events.capacity() * size_of::<Event>() + self.ends.capacity() * size_of::<Ends>();
        let messages = (self.sent.capacity() + self.changed.capacity()) * size_of::<Sent>();
        size_of::<Self>() + steps + self.notes.capacity() * size_of::<Note>() + messages
    }
}

/// Pushes rows one by one: a step has only one or two, and in a browser a slice copy is a call out of the module.
fn add<T: Copy>(rows: &mut Vec<T>, told: &[T]) {
    for row in told {
        rows.push(*row);
    }
}
