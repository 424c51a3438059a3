//! Something that a script has not done by its deadline: the last attempt, what became of it, and who is silent.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::describe::Violation;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::Case;
use super::scene::Scene;
use crate::format;
use crate::tape::{Flight, MessageIndex};

/// The most changes of fields that are told.
const MOST_CHANGES: usize = 2;

impl Case {
    /// The scenes before the deadline. If they show no change, `conclusion` gets what the property reads at each server.
    pub(super) async fn missed_deadline(
        &mut self,
        violation: Violation,
        named: &BTreeSet<NodeId>,
        culprit: Option<NodeId>,
        conclusion: &mut Scene,
    ) -> Result<Vec<Scene>, Stopped> {
        let mut changes = self.field_changes(violation, named).await?;
        let mut attempt = Vec::new();
        if let Some(waiter) = culprit.or(changes.first().map(|change| change.server)) {
            let changed = changes.iter().filter(|it| it.server == waiter).map(|it| it.step).max();
            attempt = self.last_attempt(waiter, changed).await?;
            // Beside a failed attempt, only the last change of that server matters, and that of one which is down.
            let mut seen = BTreeSet::new();
            let matters = |server| server == waiter || self.run.status_at(server, self.end).0 != Status::Up;
            changes.retain(|it| attempt.is_empty() || matters(it.server) && seen.insert(it.server));
        }
        let mut scenes = Vec::new();
        for change in changes.iter().take(MOST_CHANGES) {
            let mut scene = self.changing(change).await?;
            let (server, later) = (change.server, change.step..=self.end);
            let is_silent =
                self.tape.find(later, |it| it.from() == server && it.is_between_servers()).is_empty();
            // A server that keeps the news to itself may be why another has not got it.
            if is_silent
                && culprit.is_some_and(|it| it != server)
                && self.run.status_at(server, self.end).0 == Status::Up
            {
                scene.say(say!("{server} sends nothing after that.", server));
            }
            scenes.push(scene);
        }
        if attempt.iter().all(|scene| scene.missing.is_empty()) {
            attempt.extend(self.abandoned(named).await?);
        }
        scenes.append(&mut attempt);
        if scenes.is_empty() {
            scenes.extend(self.unanswered().or_else(|| self.last_message()));
        }
        let mut servers = self.servers_in(&scenes);
        servers.extend(named);
        let mut outages = self.forgetting(&servers).await?;
        if outages.is_empty() {
            // The server that is waited for may have sent nothing, and so is in no scene.
            outages = self.forgetting(&self.run.topology().servers().collect()).await?;
        }
        outages.iter_mut().for_each(|outage| self.after_restart(outage, named));
        servers.extend(self.servers_in(&outages));
        // With a deadline, it matters how long the server has taken to react.
        let last_fault = outages.iter().filter_map(|outage| outage.steps.last()).max().copied();
        let reaction = changes.first().filter(|it| Some(it.server) == culprit).zip(last_fault);
        if let (Some((change, fault)), Some(scene)) =
            (reaction.filter(|(it, fault)| it.step > *fault), scenes.first_mut())
        {
            let took = format::elapsed(self.tape.event(change.step).time.since(self.tape.event(fault).time));
            scene.sentences.extend(self.tape.event(fault).node.map(|server| {
                match self.run.status_at(server, fault).0 {
                    Status::Up => say!("That is {took} after {server} came back.", took, server),
                    _ => say!("That is {took} after {server} stopped.", took, server),
                }
            }));
        }
        scenes.append(&mut outages);
        for &node in named.iter().filter(|_| self.tape.first() == Step(0)) {
            if !self.tape.messages.iter().any(|it| it.to() == node && it.handled_by(self.end).is_some()) {
                conclusion.say(say!("No message has reached {node}.", node));
            }
        }
        self.go(self.end).await?;
        for server in servers.into_iter().filter(|_| changes.is_empty()) {
            let fields = self.run.checks().fields_read(violation.property, server).into_iter();
            let fields = Vec::from_iter(fields.map(|(name, value)| (name.to_owned(), value)));
            conclusion.marks.extend(self.field_box(self.end, server, &fields));
        }
        Ok(scenes)
    }

    /// A message that has never arrived, although its sender has stopped sending it. One that a server has sent of its own
    /// accord goes first, and then one to a named server.
    async fn abandoned(&mut self, named: &BTreeSet<NodeId>) -> Result<Option<Scene>, Stopped> {
        let routine = self.run.facts().sequences().routine;
        let is_lost =
            |it: &&Flight| it.is_blocked() && it.is_between_servers() && !routine.contains(&it.kind);
        let lossy =
            BTreeSet::from_iter(self.tape.messages.iter().filter(is_lost).map(|it| (it.id.link, it.kind)));
        let mut by_content = BTreeMap::<_, Vec<MessageIndex>>::new();
        for index in self.tape.find(self.tape.first()..=self.end, |it| lossy.contains(&(it.id.link, it.kind)))
        {
            let content = self.content(index).await?.map(|digest| digest.0);
            by_content.entry((self.tape.messages[index].id.link, content)).or_default().push(index);
        }
        let time = |index: &MessageIndex| self.tape.event(self.tape.messages[*index].sent).time;
        let rest = |index: &MessageIndex| self.tape.event(self.end).time.since(time(index));
        let abandoned = by_content.values().filter_map(|copies| {
            let last = copies.last()?;
            let longest_gap = copies.array_windows().map(|[one, next]| time(next).since(time(one))).max();
            let is_given_up = longest_gap.is_none_or(|gap| rest(last) > gap + gap);
            let never_arrives = copies.iter().all(|it| self.tape.messages[*it].is_blocked());
            (never_arrives && is_given_up).then_some((*last, copies.len()))
        });
        let Some((last, count)) = abandoned.min_by_key(|(last, count)| {
            let flight = &self.tape.messages[*last];
            (*count == 1, self.tape.question(*last).is_some(), !named.contains(&flight.to()), flight.sent)
        }) else {
            return Ok(None);
        };
        let (flight, rest) = (self.tape.messages[last], format::elapsed(rest(&last)));
        self.go(flight.sent).await?;
        let (from, to, what) = (flight.from(), flight.to(), say!("“{name}”", name = self.label(last, None)));
        let Some(mut scene) = self.stopping(last, Some(&what)) else {
            return Ok(None);
        };
        if count > 1 {
            scene.repeats.insert(last, count);
            scene.say(say!("{from} has sent it {count} times, and it has never arrived.", from, count));
        }
        scene.say(say!("{from} does not send it to {to} again in the next {rest}.", from, to, rest));
        Ok(Some(scene))
    }

    /// The last message of a run that has fallen silent.
    fn last_message(&self) -> Option<Scene> {
        let index = self.tape.messages.iter().rposition(Flight::is_between_servers)?;
        let flight = &self.tape.messages[index];
        let arrived = flight.handled_by(self.end)?;
        let mut scene = Scene { messages: [index].into(), steps: [arrived].into(), ..Scene::at(arrived) };
        let rest = format::elapsed(self.tape.event(self.end).time.since(self.tape.event(arrived).time));
        scene.sentences.extend(self.trigger(arrived));
        scene.sentences.extend(self.noted(arrived));
        scene.say(say!("After that, no server sends another a message for {rest}.", rest));
        Some(scene)
    }

    /// Continues an outage with the first message of the restarted server to a named one, or with its silence.
    fn after_restart(&self, outage: &mut Scene, named: &BTreeSet<NodeId>) {
        let Some((server, _, restart)) = self.restart_in(outage) else { return };
        let sent = self.tape.find(restart..=self.end, |it| it.from() == server && it.to() != server);
        if sent.is_empty() {
            outage.say(say!("{server} sends nothing after that.", server));
        }
        outage
            .messages
            .extend(sent.into_iter().find(|index| named.contains(&self.tape.messages[*index].to())));
    }
}
