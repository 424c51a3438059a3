//! What a script's server has tried in vain: the messages that it has sent of its own accord, and what became of them.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::{Case, listed};
use super::fields::listing;
use super::scene::Scene;
use crate::format;
use crate::tape::{Flight, MessageIndex};

/// A message that is sent so often is being repeated.
const REPEATED: usize = 3;
/// The most receivers of an attempt that are drawn, and the most of its messages. One that has more is still at work.
const MOST_RECEIVERS: usize = 3;
const MOST_MESSAGES: usize = 9;

/// The messages that a server has sent in one step of its own accord.
struct Attempt {
    step: Step,
    /// The first of the last few steps in which it has sent this kind of message.
    since: Step,
    fan: Vec<MessageIndex>,
    /// The fan, and all that it has set off.
    messages: Vec<MessageIndex>,
    /// How often the server has sent this kind of message, and whether it still does.
    count: usize,
    is_repeated: bool,
}

impl Case {
    /// The last thing that a server has started in vain, or else what another keeps sending to it without effect.
    /// `changed` is the last step that has changed what the property reads there.
    pub(super) async fn last_attempt(
        &mut self,
        waiter: NodeId,
        changed: Option<Step>,
    ) -> Result<Vec<Scene>, Stopped> {
        let routine = self.run.facts().sequences().routine;
        let is_initiative = |it: &Flight| {
            let trigger = self.tape.event(it.decided).handles.map(|index| &self.tape.messages[index]);
            it.is_between_servers()
                && it.from() != it.to()
                && !routine.contains(&it.kind)
                && trigger.is_none_or(|trigger| trigger.from().is_client())
        };
        let period = self.tape.first()..=self.end;
        let own = self.tape.find(period.clone(), |it| is_initiative(it) && it.from() == waiter);
        let others =
            self.tape.find(period, |it| is_initiative(it) && it.to() == waiter && Some(it.sent) > changed);
        for (messages, is_own) in [(own, true), (others, false)] {
            let Some(attempt) = self.attempt(&messages) else { continue };
            let lacks_answer = attempt.messages.iter().any(|index| self.is_lost_to(*index, waiter));
            let is_futile = match attempt.is_repeated {
                true => !self.is_heartbeat(&attempt),
                false => is_own && (lacks_answer || changed == Some(attempt.step)),
            };
            if is_futile {
                return self.told_attempt(attempt).await;
            }
        }
        Ok(Vec::new())
    }

    fn is_lost_to(&self, index: MessageIndex, node: NodeId) -> bool {
        self.tape.messages[index].is_blocked() && self.tape.messages[index].to() == node
    }

    /// Whether nobody reacts to an attempt, and its sender keeps getting the same from others.
    fn is_heartbeat(&self, attempt: &Attempt) -> bool {
        let Some(own) = attempt.fan.first().map(|index| &self.tape.messages[*index]) else { return false };
        let heard =
            self.tape.find(attempt.since..=self.end, |it| (it.to(), it.kind) == (own.from(), own.kind));
        attempt.messages == attempt.fan && heard.len() >= REPEATED - 1
    }

    /// These messages, and all that they have set off. The search stops once they are too many.
    fn with_effects(&self, fan: &[MessageIndex]) -> Vec<MessageIndex> {
        let (mut messages, mut next) = (fan.to_vec(), 0);
        while let Some(index) = messages.get(next).filter(|_| messages.len() <= MOST_MESSAGES) {
            messages.extend(self.set_off_by(*index));
            next += 1;
        }
        messages
    }

    /// The last of these sendings whose messages have all arrived or are lost.
    fn attempt(&self, messages: &[MessageIndex]) -> Option<Attempt> {
        let last = &self.tape.messages[*messages.last()?];
        let mut fans = BTreeMap::<Step, Vec<MessageIndex>>::new();
        for index in messages {
            let flight = &self.tape.messages[*index];
            if (flight.from(), flight.kind, flight.id.copy) == (last.from(), last.kind, 0) {
                fans.entry(flight.sent).or_default().push(*index);
            }
        }
        let times = Vec::from_iter(fans.keys().map(|step| self.tape.event(*step).time));
        let longest_gap = times.windows(2).map(|two| two[1].since(two[0])).max().unwrap_or_default();
        let silence = self.tape.event(self.end).time.since(*times.last()?);
        let is_repeated = fans.len() >= REPEATED && silence <= longest_gap + longest_gap;
        let count = fans.len();
        let since = fans.keys().rev().take(REPEATED).next_back().copied()?;
        fans.into_iter().rev().take(REPEATED).find_map(|(step, mut fan)| {
            // Of several messages to one receiver, that which has led to a loss has failed.
            fan.sort_by_key(|it| {
                !self.with_effects(&[*it]).iter().any(|it| self.is_lost_to(*it, last.from()))
            });
            let mut receivers = BTreeSet::new();
            fan.retain(|index| receivers.insert(self.tape.messages[*index].to()));
            fan.truncate(MOST_RECEIVERS);
            let messages = self.with_effects(&fan);
            let is_settled = |index: &MessageIndex| {
                let flight = &self.tape.messages[*index];
                flight.is_blocked() || flight.handled_by(self.end).is_some()
            };
            let is_over = messages.len() <= MOST_MESSAGES && messages.iter().all(is_settled);
            is_over.then_some(Attempt { step, since, fan, messages, count, is_repeated })
        })
    }

    async fn told_attempt(&mut self, attempt: Attempt) -> Result<Vec<Scene>, Stopped> {
        let Attempt { step, fan, messages, count, is_repeated, since } = attempt;
        let flights = Vec::from_iter(fan.iter().map(|index| self.tape.messages[*index]));
        let Some(first) = flights.first() else { return Ok(Vec::new()) };
        let (from, what, to) =
            (first.from(), self.quoted(first.kind), listed(flights.iter().map(Flight::to)));
        let mut scene = Scene { messages: messages.iter().copied().collect(), ..Scene::at(step) };
        scene.say(match is_repeated {
            true => say!("{from} keeps sending {what}, {count} times so far.", from, what, count),
            false => say!("{from} sends {what} to {to}.", from, what, to),
        });
        scene.sentences.extend(self.reactions(&fan));
        let lost =
            Vec::from_iter(messages.into_iter().filter(|index| self.tape.messages[*index].is_blocked()));
        let arrival = flights.iter().find_map(|flight| Some((flight.handled_by(self.end)?, flight.to())));
        match (self.missing(&lost, step..=self.end, None), arrival) {
            (Some(loss), _) => scene.append(loss),
            // Where nothing is lost, the reason lies in the state of the receiver.
            (None, Some((arrived, node))) => {
                let fields = listing(&self.fields_after(arrived, node).await?);
                scene.sentences.extend(fields.map(|fields| say!("{node} has {fields}.", node, fields)));
            }
            (None, None) => {}
        }
        let repeats = self.tape.find(step..=self.end, |it| {
            (it.from(), it.kind) == (from, first.kind)
                && it.sent > step
                && self.tape.event(it.decided).handles.is_none()
        });
        if !is_repeated && repeats.is_empty() {
            let rest = format::elapsed(self.tape.event(self.end).time.since(self.tape.event(step).time));
            scene.say(say!("{from} does not try again in the next {rest}.", from, rest));
        }
        let rival = self.rival(&flights, since).filter(|_| is_repeated);
        Ok(self.growing_timer(first.decided).await?.into_iter().chain([scene]).chain(rival).collect())
    }

    /// Another server that has lately sent the same kind of message to one of the same receivers, more than once.
    fn rival(&self, fan: &[Flight], since: Step) -> Option<Scene> {
        let own = fan.first()?;
        let others = self.tape.find(since..=self.end, |it| {
            it.kind == own.kind
                && ![own.from(), it.to()].contains(&it.from())
                && it.handled_by(self.end).is_some()
                && fan.iter().any(|flight| flight.to() == it.to())
        });
        let flight = |index: &MessageIndex| &self.tape.messages[*index];
        let index = others.iter().find(|it| flight(it).sent > own.sent).or(others.last())?;
        let Flight { id, sent, .. } = *flight(index);
        others.iter().find(|it| flight(it).id.link == id.link && flight(it).sent != sent)?;
        let mut scene = Scene { messages: [*index].into(), ..Scene::at(sent) };
        scene.say(say!(
            "{from} keeps sending {what} too.",
            from = id.link.from,
            what = self.quoted(own.kind)
        ));
        Some(scene)
    }

    /// The messages that the receiver of this one has sent when it handled it.
    fn set_off_by(&self, index: MessageIndex) -> Vec<MessageIndex> {
        let Some(arrived) = self.tape.messages[index].handled_by(self.end) else { return Vec::new() };
        self.tape.find(arrived..=self.end, |it| it.decided == arrived && it.id.copy == 0)
    }

    /// Which receivers of these messages have answered, and which have sent nothing.
    pub(super) fn reactions(&self, fan: &[MessageIndex]) -> Vec<String> {
        let mut by_answer = BTreeMap::<Option<u8>, BTreeSet<NodeId>>::new();
        for index in fan {
            let flight = &self.tape.messages[*index];
            let sent = self.set_off_by(*index);
            let answer = sent.iter().map(|it| &self.tape.messages[*it]).find(|it| it.to() == flight.from());
            if answer.is_some() || sent.is_empty() && flight.handled_by(self.end).is_some() {
                by_answer.entry(answer.map(|it| it.kind)).or_default().insert(flight.to());
            }
        }
        let told = by_answer.into_iter().map(|(answer, nodes)| {
            let (count, nodes) = (nodes.len(), listed(nodes));
            match answer.map(|kind| self.quoted(kind)) {
                Some(what) => say!("{nodes} {count, plural, one {answers} other {answer}} {what}.", nodes, count, what),
                None => say!(
                    "{nodes} {count, plural, one {receives it and sends} other {receive it and send}} nothing.",
                    nodes,
                    count
                ),
            }
        });
        told.collect()
    }
}
