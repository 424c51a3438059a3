//! The limits on what one line of a script can cause, and the order of its channels.

use std::collections::BTreeMap;

use netsplit_sim::event::{EventKind, Fate, Sent};
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_words::say;

use super::{Attempt, Player};
use crate::sequence::code::{MOST_HOPS, MOST_MESSAGES};

/// The work of all of a script's functions in a sequence, which is about a second's.
const MOST_WORK: u64 = 100_000_000;

/// How far the messages of a line have come.
#[derive(Default)]
pub(super) struct Spread {
    /// For each message, how many have led to it, itself included.
    hops: BTreeMap<MessageId, usize>,
    /// The same for the last message that each server has handled. Its answers may leave in a later step.
    handled: BTreeMap<NodeId, usize>,
}

impl Player<'_> {
    /// Notes the messages of the latest step, and returns whether they would go too far.
    pub(super) fn follow(&mut self, spread: &mut Spread) -> Attempt<bool> {
        let step = self.run.step();
        if let Some(EventKind::Deliver { message, .. }) = self.run.event(step).map(|event| event.kind) {
            spread.handled.insert(message.link.to, spread.hops.get(&message).copied().unwrap_or(1));
        }
        let mut is_too_far = false;
        for sent in self.run.sent(step) {
            let hops = spread.handled.get(&sent.id.link.from).map_or(1, |hops| hops + 1);
            spread.hops.insert(sent.id, hops);
            is_too_far |= hops > MOST_HOPS;
        }
        if spread.hops.len() > MOST_MESSAGES && !self.is_system() {
            return self.overrun(say!(
                "This line sends more than {most} messages; perhaps each one triggers several more.",
                most = MOST_MESSAGES
            ));
        }
        if is_too_far {
            self.sum_up(say!(
                "The messages do not end, so they are withheld after {most} hops.",
                most = MOST_HOPS
            ));
        }
        Ok(is_too_far)
    }

    /// Called before each line and each event, since either can run the script.
    pub(super) fn check_work(&mut self) -> Attempt {
        let work = self.run.checks().script().map_or(0, |script| script.work() - self.past.earlier_work);
        if work <= MOST_WORK || self.is_system() {
            return Ok(());
        }
        self.overrun(
            say!("The script has used up the work of one sequence; look for a long loop in a function.")
                .to_owned(),
        )
    }

    /// The script of a built-in system always ends, so it needs no limits besides those of every sequence.
    pub(super) fn is_system(&self) -> bool {
        self.plan.code.as_ref().is_some_and(|code| code.is_system)
    }

    pub(super) fn has_ordered_channels(&self) -> bool {
        self.plan.facts.script.is_some_and(|script| script.has_ordered_channels)
    }

    /// Whether a message would overtake one that is withheld on its ordered channel. This also says so.
    pub(super) fn must_wait(&mut self, sent: &Sent) -> bool {
        let link = sent.id.link;
        let must_wait = self.has_ordered_channels()
            && !link.from.is_client()
            && self.past.withheld.iter().any(|it| it.id.link == link);
        if must_wait {
            let sentence = say!(
                "“{kind}” from {from} to {to} waits behind an earlier message.",
                kind = self.run.about().messages[usize::from(sent.kind)].name,
                from = self.name(link.from),
                to = self.name(link.to)
            );
            self.news.push((Step(self.run.step().0 + 1), sentence));
        }
        must_wait
    }

    /// Withholds those messages of the latest step that must wait.
    pub(super) fn keep_order(&mut self) -> Attempt {
        if !self.has_ordered_channels() {
            return Ok(());
        }
        for sent in self.run.sent(self.run.step()).to_vec() {
            if sent.fate == Fate::Deliver && self.must_wait(&sent) {
                self.withhold(sent)?;
            }
        }
        Ok(())
    }
}
