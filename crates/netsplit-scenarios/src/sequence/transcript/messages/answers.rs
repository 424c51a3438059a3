//! Answers questions about happened-before, times and cuts.

use netsplit_words::say;

use super::inquiry::{Claim, Inquiry};
use super::orders::ORDERS;
use super::{Cut, EventId, EventKind, Execution, Fate};
use crate::sequence::transcript::outline::listed;
use crate::sequence::{LineResult, LineStatus};

impl Execution {
    /// Writes the answer into a line's result.
    pub(super) fn answer(&mut self, inquiry: &Inquiry, result: &mut LineResult) {
        result.sentences = match inquiry {
            Inquiry::Is(claim, is_asked) => {
                let (is_true, reason) = self.judge(claim, result.number);
                vec![[if is_true == *is_asked { say!("Yes.") } else { say!("No.") }, " ", &reason].concat()]
            }
            Inquiry::Expect(claim, is_expected) => {
                let (is_true, reason) = self.judge(claim, result.number);
                if is_true != *is_expected {
                    result.verdict = LineStatus::NotMet;
                }
                vec![reason]
            }
            Inquiry::Orders => {
                let verdicts = ORDERS.iter().map(|(_, order)| self.judge_order(*order).1);
                verdicts.chain(self.remarks_on_orders()).collect()
            }
            Inquiry::ConcurrentWith(event) => vec![self.all_concurrent_with(*event)],
        };
    }

    /// Whether a claim is true, and why.
    fn judge(&mut self, claim: &Claim, line: usize) -> (bool, String) {
        match claim {
            Claim::Before(first, second) => {
                (self.is_before(*first, *second), self.relation_of(*first, *second))
            }
            Claim::Concurrent(first, second) => {
                (self.are_concurrent(*first, *second), self.relation_of(*first, *second))
            }
            Claim::At(id, time) => {
                let (event, name) = (&self.events[*id], self.name(*id));
                match time[..] {
                    [lamport] => (
                        event.lamport == lamport,
                        say!("The Lamport time of {name} is {time}.", name, time = event.lamport),
                    ),
                    _ => (
                        event.vector == *time,
                        say!("The vector time of {name} is {time}.", name, time = event.vector_time()),
                    ),
                }
            }
            Claim::Consistent(frontier) => self.judge_cut(frontier, line),
            Claim::Violated(order) => self.judge_order(*order),
        }
    }

    /// Whether two different events are not ordered by happened-before.
    pub fn are_concurrent(&self, one: EventId, other: EventId) -> bool {
        one != other && !self.is_before(one, other) && !self.is_before(other, one)
    }

    fn all_concurrent_with(&self, event: EventId) -> String {
        let others = (0..self.events.len()).filter(|other| self.are_concurrent(event, *other));
        match listed(others.map(|other| self.name(other))) {
            others if others.is_empty() => {
                say!("No event is concurrent with {name}.", name = self.name(event))
            }
            others => say!("Concurrent with {name}: {others}.", name = self.name(event), others),
        }
    }

    fn relation_of(&self, one: EventId, other: EventId) -> String {
        if one == other {
            return say!("That is the same event.").to_owned();
        }
        if self.are_concurrent(one, other) {
            return say!(
                "{one} and {other} are concurrent: neither {one_time} nor {other_time} is the smaller vector.",
                one = self.name(one),
                other = self.name(other),
                one_time = self.events[one].vector_time(),
                other_time = self.events[other].vector_time()
            );
        }
        let (first, second) = (one.min(other), one.max(other));
        let chain = Vec::from_iter(self.chain(first, second).into_iter().map(|event| self.name(event)));
        say!(
            "{first} happened before {second}: {chain}.",
            first = self.name(first),
            second = self.name(second),
            chain = chain.join(" → ")
        )
    }

    /// The way from an event to a later one, by the ends of its messages. A process first learns of another's event
    /// by receiving a message, so the way leads back through those receives.
    fn chain(&self, first: EventId, last: EventId) -> Vec<EventId> {
        let mut chain = vec![last];
        let mut process = self.events[last].process;
        while process != self.events[first].process {
            let learns = |(id, event): (EventId, &super::Event)| match event.kind {
                EventKind::Receive(send) if event.process == process && self.is_before(first, id) => {
                    Some([id, send])
                }
                _ => None,
            };
            let Some([receive, send]) = self.events.iter().enumerate().find_map(learns) else { break };
            chain.extend([receive, send]);
            process = self.events[send].process;
        }
        chain.push(first);
        chain.dedup();
        chain.reverse();
        chain
    }

    /// A cut is consistent if it has the send of each receive that it has (Chandy and Lamport 1985).
    fn judge_cut(&mut self, frontier: &[u32], line: usize) -> (bool, String) {
        let is_inside = |id: EventId| self.events[id].position() <= frontier[self.events[id].process];
        let crossing = |is_sent_inside: bool| {
            Vec::from_iter((0..self.messages.len()).filter(|index| {
                let message = &self.messages[*index];
                let is_received_inside = match message.fate {
                    Fate::Received(receive) => is_inside(receive),
                    Fate::InTransit => false,
                    Fate::Kept | Fate::Lost | Fate::Missed | Fate::Blocked => return false,
                };
                is_inside(message.send) == is_sent_inside && is_received_inside != is_sent_inside
            }))
        };
        let (from_future, in_transit) = (crossing(false), crossing(true));
        let names = |messages: &[usize]| listed(messages.iter().map(|index| self.message_name(*index)));
        let reason = match (&from_future[..], &in_transit[..]) {
            ([], []) => say!("The cut is consistent, and no message crosses it.").to_owned(),
            ([], _) => say!("The cut is consistent. In transit: {messages}.", messages = names(&in_transit)),
            _ => say!(
                "The cut is not consistent. Received before it, but sent after it: {messages}.",
                messages = names(&from_future)
            ),
        };
        let is_consistent = from_future.is_empty();
        if self.cuts.iter().all(|cut| cut.frontier != frontier) {
            self.cuts.push(Cut { line, frontier: frontier.to_vec(), from_future });
        }
        (is_consistent, reason)
    }

    /// `m1 from A to B`.
    fn message_name(&self, index: usize) -> String {
        let message = &self.messages[index];
        let label = Some(self.label(message.send)).filter(|label| !label.is_empty());
        say!(
            "{label} from {from} to {to}",
            label = label.unwrap_or(say!("the message")),
            from = self.processes[self.events[message.send].process],
            to = self.processes[message.to]
        )
    }
}
