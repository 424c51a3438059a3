//! A violated property of a script. A script states no evidence, so these rules look for what is unusual in its run.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::describe::Violation;
use netsplit_sim::encode::Digest;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::{Case, listed};
use super::fields::listing;
use super::proof::Reach;
use super::scene::Scene;
use crate::tape::{Flight, MessageIndex};

/// The most earlier changes of fields in an explanation.
const MOST_CHANGES: usize = 3;
/// The most sentences of a script in the explanation of a sequence.
const MOST_SAID: usize = 4;
/// The most messages or steps that a rule replays to compare them.
const MOST_COMPARED: usize = 32;
/// A chain of messages is followed back so far. It has left a kind of message once so many in a row are of others.
const LONGEST_CHAIN: usize = 12;
const DETOUR: usize = 2;

impl Case {
    /// The scenes before a violation in the last step, whose own scene gets the fields that it has changed.
    pub(super) async fn script_violation(
        &mut self,
        violation: Violation,
        named: &BTreeSet<NodeId>,
        conclusion: &mut Scene,
    ) -> Result<Vec<Scene>, Stopped> {
        let end = self.end;
        if let Some(scenes) = self.in_own_words() {
            return Ok(scenes);
        }
        let mut changes = self.field_changes(violation, named).await?;
        if let Some(last) = changes.extract_if(.., |change| change.step == end).next() {
            *conclusion = self.changing(&last).await?;
        }
        let mut scenes = Vec::from_iter(self.growing_timer(end).await?);
        let overtaken = self.overtaken(end);
        // A delay by chance matters only if no older message is missing altogether.
        let by_chance = || self.latest_overtaken(conclusion.all_messages()).filter(|_| overtaken.is_none());
        let late = self.latest_overtaken(self.delayed().into_iter()).or_else(by_chance);
        // If the violation names the servers that disagree, the others are bystanders.
        let count = match named.len() {
            0 | 1 if late.is_some() => 1,
            0 | 1 => MOST_CHANGES,
            more => more.min(MOST_CHANGES),
        };
        for change in changes.iter().take(count) {
            scenes.push(self.changing(change).await?);
        }
        match late {
            Some(late) => {
                scenes.extend(self.late_arrival(late, changes.iter().take(count).map(|it| it.step)).await?);
            }
            None => scenes.extend(overtaken),
        }
        if let Some((trigger, first)) = self.start_of_kind(self.tape.decided_in(end)).await? {
            // A client's request needs no reason, and the last message has its own sentence.
            let is_last = self.tape.messages[first].handled_by(end) == Some(self.tape.decided_in(end));
            let is_news = self.tape.messages[trigger].is_between_servers() && !is_last;
            scenes.extend(is_news.then(|| self.reaction(trigger, first)));
        }
        let twice = self.second_answer(&scenes, conclusion, named).await?;
        scenes.extend(twice);
        if scenes.is_empty() {
            scenes.extend(self.unanswered());
        }
        let mut servers = self.servers_in(scenes.iter().chain([&*conclusion]));
        servers.extend(named);
        scenes.extend(self.forgetting(&servers).await?);
        Ok(scenes)
    }

    /// A sequence has few events, and its script says which matter. These are the last of them before the end.
    pub(super) fn in_own_words(&self) -> Option<Vec<Scene>> {
        self.run.extension().sequence.as_ref()?;
        let mut said = Vec::from_iter(self.noted(self.end));
        let is_new = |step: &Step| {
            let sentence = self.noted(*step).filter(|sentence| !said.contains(sentence));
            said.extend(sentence.clone());
            sentence.is_some()
        };
        let steps = (self.tape.first().0..self.end.0).rev().map(Step).filter(is_new);
        let scenes = Vec::from_iter(steps.take(MOST_SAID).map(|step| self.decision(step)));
        (scenes.len() > 1).then_some(scenes)
    }

    /// Where no field has changed, the property is probably about a client that waits.
    pub(super) fn unanswered(&self) -> Option<Scene> {
        let mut rows = self.run.history().iter();
        let row = rows.find(|row| row.invoked.step <= self.end && row.returned_by(self.end).is_none())?;
        let mut scene = self.in_brief(row);
        if let [only] = Vec::from_iter(scene.all_messages())[..] {
            scene.sentences.truncate(1);
            scene.sentences.extend(self.reactions(&[only]));
        }
        Some(scene)
    }

    /// The oldest message that the one which a step handles has overtaken on the way to its receiver.
    fn overtaken(&self, step: Step) -> Option<Scene> {
        let trigger = &self.tape.messages[self.tape.event(step).handles?];
        let is_overtaken = |it: &Flight| {
            (it.to(), it.kind) == (trigger.to(), trigger.kind)
                && !it.is_blocked()
                && it.handled_by(step).is_none()
        };
        let earlier = self.tape.find(self.tape.first()..=Step(trigger.sent.0.checked_sub(1)?), is_overtaken);
        self.missing(earlier.get(..1)?, step..=step, None)
    }

    /// The messages that the fault schedule has delayed.
    fn delayed(&self) -> Vec<MessageIndex> {
        let delayed = self.run.fault_schedule().iter().filter_map(|scheduled| match scheduled.what {
            Intervention::Retime(id, at) if at > scheduled.at => Some(id),
            _ => None,
        });
        let delayed = BTreeSet::from_iter(delayed);
        self.tape.find(self.tape.first()..=self.end, |it| delayed.contains(&it.id))
    }

    /// The last of these messages to arrive after later ones of its link.
    fn latest_overtaken(&self, messages: impl Iterator<Item = MessageIndex>) -> Option<MessageIndex> {
        let late = messages.filter(|index| !self.overtakers(*index).is_empty());
        late.max_by_key(|index| self.tape.messages[*index].handled_by(self.end))
    }

    /// The later messages of the same link and kind that arrived before this one did.
    fn overtakers(&self, index: MessageIndex) -> Vec<MessageIndex> {
        let late = &self.tape.messages[index];
        let Some(arrived) = late.handled_by(self.end) else { return Vec::new() };
        self.tape.find(late.sent..=arrived, |it| {
            (it.id.link, it.kind) == (late.id.link, late.kind)
                && it.sent > late.sent
                && it.handled_by(arrived).is_some()
        })
    }

    /// When a delayed message was sent, whether an equal one has followed it, and what it has changed at last.
    /// `told` has the steps that have a scene already.
    async fn late_arrival(
        &mut self,
        index: MessageIndex,
        mut told: impl Iterator<Item = Step>,
    ) -> Result<Vec<Scene>, Stopped> {
        let (late, count) = (self.tape.messages[index], self.overtakers(index).len());
        let (what, from, to) = (self.quoted(late.kind), late.from(), late.to());
        let mut sending = Scene { messages: [index].into(), missing: [index].into(), ..Scene::at(late.sent) };
        sending.say(say!(
            "{count, plural, one {# later message overtakes} other {# later messages overtake}} {what} from {from}.",
            count,
            what,
            from
        ));
        let content = self.content(index).await?;
        let later = self.tape.find(late.sent..=self.end, |it| {
            (it.id.link, it.kind) == (late.id.link, late.kind) && it.sent > late.sent
        });
        for other in later.into_iter().take(MOST_COMPARED) {
            if self.content(other).await? == content {
                sending.messages.insert(other);
                sending.say(say!("{from} sends the same content again.", from));
                break;
            }
        }
        let arrived =
            late.handled_by(self.end).filter(|step| *step < self.end && !told.any(|it| it == *step));
        let Some(arrived) = arrived.filter(|_| !to.is_client()) else { return Ok(vec![sending]) };
        let mut arrival = Scene { steps: [arrived].into(), ..Scene::at(arrived) };
        arrival.say(say!("The old {what} reaches {to}.", what, to));
        let fields = self.fields_set(arrived, to).await?;
        arrival
            .sentences
            .extend(listing(&fields).map(|fields| say!("{node} now has {fields}.", node = to, fields)));
        arrival.marks.extend(self.field_box(arrived, to, &fields));
        Ok(vec![sending, arrival])
    }

    /// All that a message carries, to compare it with another.
    pub(super) async fn content(&mut self, index: MessageIndex) -> Result<Option<Digest>, Stopped> {
        let flight = self.tape.messages[index];
        self.go(flight.sent).await?;
        Ok(self.run.state_facts().content(MessageId { copy: 0, ..flight.id }))
    }

    /// In the chain of messages that leads to a step: the first of the kind that the step handles, after the message
    /// that has set it off. If a timer has only repeated a message, the chain goes on from its first sending.
    async fn start_of_kind(&mut self, step: Step) -> Result<Option<(MessageIndex, MessageIndex)>, Stopped> {
        let Some(mut first) = self.tape.event(step).handles else { return Ok(None) };
        let kind = self.tape.messages[first].kind;
        let trigger =
            |case: &Self, index: MessageIndex| case.tape.event(case.tape.messages[index].decided).handles;
        for _ in 0..LONGEST_CHAIN {
            let chain = std::iter::successors(trigger(self, first), |index| trigger(self, *index));
            let earlier = chain.take(DETOUR).find(|index| self.tape.messages[*index].kind == kind);
            first = match (earlier, trigger(self, first)) {
                (Some(earlier), _) => earlier,
                (None, Some(trigger)) => return Ok(Some((trigger, first))),
                (None, None) => match self.first_sending(first).await? {
                    Some(original) => original,
                    None => break,
                },
            };
        }
        Ok(None)
    }

    /// The latest equal message on the same link that was a reaction to another.
    async fn first_sending(&mut self, repeat: MessageIndex) -> Result<Option<MessageIndex>, Stopped> {
        let flight = self.tape.messages[repeat];
        let earlier = self.tape.find(self.tape.first()..=flight.sent, |it| {
            (it.id.link, it.kind) == (flight.id.link, flight.kind)
                && self.tape.event(it.decided).handles.is_some()
        });
        let Some(&original) = earlier.last() else { return Ok(None) };
        Ok((self.content(original).await? == self.content(repeat).await?).then_some(original))
    }

    /// A server receives one message, and sends another.
    fn reaction(&self, trigger: MessageIndex, sent: MessageIndex) -> Scene {
        let (heard, flight) = (&self.tape.messages[trigger], &self.tape.messages[sent]);
        let mut scene = Scene { messages: [sent].into(), ..Scene::at(flight.decided) };
        self.prove(&mut scene, flight.decided, Reach::TRIGGER);
        scene.sentences.extend(self.noted(heard.decided));
        scene.sentences.extend(self.trigger(flight.decided));
        let (from, what, to) = (flight.from(), self.quoted(flight.kind), flight.to());
        scene.say(say!("{from} sends {what} to {to}.", from, what, to));
        scene
    }

    /// A server whose answers two of the named servers have counted, and what has undone its first answer.
    async fn second_answer(
        &mut self,
        scenes: &[Scene],
        conclusion: &mut Scene,
        named: &BTreeSet<NodeId>,
    ) -> Result<Option<Scene>, Stopped> {
        let rounds = scenes.iter().chain([&*conclusion]).flat_map(|scene| &scene.rounds);
        let mut answers = BTreeMap::<_, BTreeMap<NodeId, Step>>::new();
        for answer in rounds.flat_map(|round| &round.answers).map(|index| &self.tape.messages[*index]) {
            if named.contains(&answer.to()) {
                answers.entry((answer.from(), answer.kind)).or_default().insert(answer.to(), answer.decided);
            }
        }
        let Some(((server, kind), to)) = answers.into_iter().find(|(_, to)| to.len() == 2) else {
            return Ok(None);
        };
        let (what, servers) = (self.quoted(kind), listed(to.keys().copied()));
        conclusion
            .sentences
            .insert(0, say!("{server} has sent {what} to both {servers}.", server, what, servers));
        let (Some(&first), Some(&second)) = (to.values().min(), to.values().max()) else { return Ok(None) };
        let set_again = self.fields_set(second, server).await?;
        let mut set = self.fields_after(first, server).await?;
        set.retain(|(name, _)| set_again.iter().any(|(other, _)| other == name));
        conclusion.marks.extend(self.field_box(first, server, &set));
        conclusion.marks.extend(self.field_box(second, server, &set_again));
        let between =
            (first.0 + 1..second.0).map(Step).filter(|step| self.tape.event(*step).node == Some(server));
        for step in Vec::from_iter(between.take(MOST_COMPARED)) {
            let changed = self.fields_set(step, server).await?;
            let undone = changed.iter().find_map(|new| Some((set.iter().find(|old| old.0 == new.0)?, new)));
            // What a restart loses is told with the restart.
            let Some((((field, old), new), trigger)) = undone.zip(self.trigger(step)) else { continue };
            let mut scene = Scene { sentences: vec![trigger], ..Scene::at(step) };
            self.prove(&mut scene, step, Reach::TRIGGER);
            scene.marks.extend(self.field_box(step, server, std::slice::from_ref(new)));
            scene.say(say!("{server} changes {field} from {old} to {new}.", server, field, old, new = new.1));
            return Ok(Some(scene));
        }
        Ok(None)
    }
}
