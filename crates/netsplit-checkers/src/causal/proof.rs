//! Turns a contradiction into a proof: the operations involved, and why each precedes the next.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::clocks::{Cycle, EdgeCause, ForcedEdge};
use super::events::{EventId, Events, Source};
use super::saturate::Contradiction;
use crate::history::Row;
use crate::verdict::{Reason, Why};

/// Why an event immediately precedes another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Link {
    Session,
    Read,
    /// The forced edge with this index, which follows from edges with lower indices.
    Forced(usize),
}

#[derive(Clone, Copy, Debug)]
struct Step {
    first: EventId,
    then: EventId,
    link: Link,
}

/// Operations that contradict one another, with the reasons.
pub(crate) struct Proof<'a> {
    events: &'a Events,
    forced: &'a [ForcedEdge],
    forced_before: BTreeMap<EventId, Vec<usize>>,
    told: BTreeSet<(EventId, EventId)>,
    named: BTreeSet<EventId>,
    reasons: Vec<Reason>,
}

impl<'a> Proof<'a> {
    /// Returns the rows that suffice for the contradiction, in ascending order, and the reasons, best first.
    /// The `stuck` row is included even if it only confirms that another operation took effect.
    pub(crate) fn of(
        events: &'a Events,
        forced: &'a [ForcedEdge],
        contradiction: &Contradiction,
        stuck: Option<Row>,
    ) -> (Vec<Row>, Vec<Reason>) {
        let mut forced_before = BTreeMap::<EventId, Vec<usize>>::new();
        for (number, edge) in forced.iter().enumerate() {
            forced_before.entry(edge.then).or_default().push(number);
        }
        let (told, named) = (BTreeSet::new(), BTreeSet::new());
        let mut proof = Self { events, forced, forced_before, told, named, reasons: Vec::new() };
        proof.named.extend(events.all.iter().position(|event| Some(event.row) == stuck));
        proof.contradiction(contradiction);
        proof.finished()
    }

    /// Builds the proof for a read that returned a value older than `way[0]`. The read, which is the last
    /// event of `way`, should have seen that write because each event precedes the next in its session or was
    /// read by it.
    pub(crate) fn of_way(events: &'a Events, way: &[EventId]) -> (Vec<Row>, Vec<Reason>) {
        let (told, named) = (BTreeSet::new(), BTreeSet::new());
        let forced_before = BTreeMap::new();
        let mut proof = Self { events, forced: &[], forced_before, told, named, reasons: Vec::new() };
        let linked = |pair: &[EventId]| {
            let read = matches!(&events.all[pair[1]].source, Source::Writes(from) if from.contains(&pair[0]));
            Step { first: pair[0], then: pair[1], link: if read { Link::Read } else { Link::Session } }
        };
        let steps: Vec<Step> = way.windows(2).map(linked).collect();
        if let (Some(missed), Some(read)) = (way.first(), way.last()) {
            proof.missed(*read, *missed, &steps, 0);
        }
        proof.finished()
    }

    fn finished(self) -> (Vec<Row>, Vec<Reason>) {
        let named: Vec<EventId> = self.named.into_iter().collect();
        (self.events.with_context(&named), self.reasons)
    }

    fn contradiction(&mut self, contradiction: &Contradiction) {
        match contradiction {
            Contradiction::Nobody(read) => {
                self.name(*read);
                self.reasons.push(Reason::NobodyWrote { read: self.row(*read) });
            }
            Contradiction::Missed { read, missed } => {
                let all = self.forced.len();
                let newer = self.path(*missed, *read, all);
                self.missed(*read, *missed, &newer, all);
            }
            Contradiction::Cycle(circle) => self.circle(circle),
        }
    }

    /// Explains a cycle. One that contains a forced edge is clearer when reported as a write that the forcing
    /// read missed.
    fn circle(&mut self, Cycle(events): &Cycle) {
        let nexts = events.iter().cycle().skip(1);
        let steps: Vec<Step> =
            events.iter().zip(nexts).map(|(first, then)| self.step(*first, *then)).collect();
        let latest = |step: &Step| match step.link {
            Link::Forced(number) => Some(self.row(self.forced[number].read)),
            _ => None,
        };
        let at = (0..steps.len()).max_by_key(|at| latest(&steps[*at])).unwrap_or(0);
        let Link::Forced(number) = steps[at].link else {
            let start = steps.iter().position(|step| step.link != Link::Session).unwrap_or(0);
            let around: Vec<Step> = [&steps[start..], &steps[..start]].concat();
            return self.tell(&around);
        };
        let ForcedEdge { first, then, read, how } = self.forced[number];
        let around = self.path(then, first, self.forced.len());
        match how {
            EdgeCause::Hidden => {
                let newer = self.path(first, read, number);
                self.said_missed(read, first, &newer);
                self.tell(&around);
                self.tell_path(&newer);
            }
            EdgeCause::Replaced => self.missed(read, then, &around, number),
        }
    }

    /// Reports that `read` returned a value older than `missed`, which precedes it along the path `newer`.
    fn missed(&mut self, read: EventId, missed: EventId, newer: &[Step], limit: usize) {
        self.said_missed(read, missed, newer);
        if let Source::Writes(sources) = &self.events.all[read].source {
            for source in sources {
                let older = self.path(*source, missed, limit);
                self.tell(&older);
            }
        }
        self.tell_path(newer);
    }

    fn said_missed(&mut self, read: EventId, missed: EventId, newer: &[Step]) {
        let why = match &self.merged(newer)[..] {
            [step] => self.why(step),
            _ => Why::Causally,
        };
        self.name(read);
        self.name(missed);
        self.reasons.push(Reason::Missed { read: self.row(read), missed: self.row(missed), why });
    }

    /// Reports a path, unless it is a single step that has already been reported.
    fn tell_path(&mut self, steps: &[Step]) {
        if self.merged(steps).len() > 1 || steps.iter().any(|step| matches!(step.link, Link::Forced(_))) {
            self.tell(steps);
        }
    }

    /// Reports each step and justifies each forced edge.
    fn tell(&mut self, steps: &[Step]) {
        let steps = self.merged(steps);
        for step in &steps {
            self.name(step.first);
            self.name(step.then);
            if self.told.insert((step.first, step.then)) {
                let (first, then) = (self.row(step.first), self.row(step.then));
                self.reasons.push(Reason::Precedes { first, then, why: self.why(step) });
            }
        }
        for step in &steps {
            if let Link::Forced(number) = step.link {
                self.forced(number);
            }
        }
    }

    fn forced(&mut self, number: usize) {
        let ForcedEdge { first, then, read, how } = self.forced[number];
        self.name(read);
        match how {
            EdgeCause::Hidden => {
                let path = self.path(first, read, number);
                self.tell_path(&path);
            }
            EdgeCause::Replaced => {
                if let Source::Writes(sources) = &self.events.all[read].source {
                    for source in sources {
                        let path = self.path(*source, then, number);
                        self.tell_path(&path);
                    }
                }
            }
        }
    }

    /// Merges consecutive steps within one session.
    fn merged(&self, steps: &[Step]) -> Vec<Step> {
        let mut merged = Vec::<Step>::new();
        for step in steps {
            match merged.last_mut() {
                Some(last) if last.link == Link::Session && step.link == Link::Session => {
                    last.then = step.then;
                }
                _ => merged.push(*step),
            }
        }
        merged
    }

    fn why(&self, step: &Step) -> Why {
        match step.link {
            Link::Session => Why::SameProcess,
            Link::Read => Why::ReadFrom,
            Link::Forced(number) => match self.forced[number].how {
                EdgeCause::Hidden => Why::Hidden { read: self.row(self.forced[number].read) },
                EdgeCause::Replaced => Why::ReplacedBy,
            },
        }
    }

    fn row(&self, event: EventId) -> Row {
        self.events.all[event].row
    }

    /// Adds an event to the proof.
    fn name(&mut self, event: EventId) {
        self.named.insert(event);
    }

    /// The edge from an event to its immediate successor.
    fn step(&self, first: EventId, then: EventId) -> Step {
        let link = if self.events.all[then].previous == Some(first) {
            Link::Session
        } else if matches!(&self.events.all[then].source, Source::Writes(sources) if sources.contains(&first))
        {
            Link::Read
        } else {
            let numbers = self.forced_before.get(&then).into_iter().flatten();
            let number = numbers.copied().find(|number| self.forced[*number].first == first);
            Link::Forced(number.expect("adjacent events on a path are linked"))
        };
        Step { first, then, link }
    }

    /// A shortest path along session order, reads-from and the forced edges with indices below `limit`.
    fn path(&self, first: EventId, then: EventId, limit: usize) -> Vec<Step> {
        let mut next = vec![None; self.events.all.len()];
        let mut queue = VecDeque::from([then]);
        while let Some(event) = queue.pop_front() {
            if event == first {
                break;
            }
            let forced = self.forced_before.get(&event).into_iter().flatten();
            let forced = forced.filter(|number| **number < limit).map(|number| self.forced[*number].first);
            for earlier in self.events.before(event).chain(forced) {
                if earlier != then && next[earlier].is_none() {
                    next[earlier] = Some(event);
                    queue.push_back(earlier);
                }
            }
        }
        let mut path = Vec::new();
        let mut event = first;
        while let Some(later) = next[event].filter(|_| event != then) {
            path.push(self.step(event, later));
            event = later;
        }
        path
    }
}
