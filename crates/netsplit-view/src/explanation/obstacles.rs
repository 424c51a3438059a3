//! What was in the way: messages that did not arrive, faults, and deliberate flaws.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use netsplit_scenarios::causes::Failure;
use netsplit_sim::event::EventKind;
use netsplit_sim::fault::{self, Fault, FaultKind};
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::StoppedMessage;
use super::case::{Case, listed};
use super::proof::Reach;
use super::scene::Scene;
use crate::diagram::story::{Change, TextStyle};
use crate::diagram::wording;
use crate::format;
use crate::tape::{Flight, Hindrance, MessageIndex};
use crate::text::{intervention_text, sentence};

/// A scene has arrows to so many servers that a message did not reach.
const MOST_RECEIVERS: usize = 4;
/// An explanation tells so many faults of one sort, the latest.
const MOST_FAULTS: usize = 3;

impl Case {
    /// The scene of messages that had not arrived by a step. It draws the first to each receiver, and counts its
    /// repeats in `period`. `what` is what they carry, if the name of their kind does not say it.
    pub(super) fn missing(
        &self,
        messages: &[MessageIndex],
        period: RangeInclusive<Step>,
        what: Option<&str>,
    ) -> Option<Scene> {
        let (faults, by) = (fault::scheduled(&*self.run), *period.end());
        let mut scene = Scene::default();
        // For each sentence: what it is about, its receivers and its step.
        let mut sentences: Vec<(Obstruction, Vec<NodeId>, Step)> = Vec::new();
        for &index in messages {
            let flight = &self.tape.messages[index];
            let is_repeat = |other: &MessageIndex| self.tape.messages[*other].to() == flight.to();
            let stoppers = self.stoppers(&faults, flight, by);
            let cause = stoppers.iter().copied().find(|entry| !self.harmless.contains(entry));
            let is_harmless = cause.is_none() && !stoppers.is_empty();
            let Some(hindrance) = flight.hindrance(by) else { continue };
            if is_harmless || scene.missing.len() == MOST_RECEIVERS || scene.missing.iter().any(is_repeat) {
                continue;
            }
            // That a server is down says why it does not answer, but not what it has lost.
            let is_unserved = matches!(self.failure, Some(Failure::Unserved(_)));
            let is_told = |entry: &usize| is_unserved || !loses_data(&self.run.fault_schedule()[*entry].what);
            scene.named.extend(cause.filter(is_told));
            let is_alike =
                |it: &Flight| (it.id.link, it.kind) == (flight.id.link, flight.kind) && it.is_blocked_by(by);
            let repeats = self.tape.find(period.clone(), is_alike).len();
            scene.repeats.extend((repeats > 1 && flight.is_blocked_by(by)).then_some((index, repeats)));
            scene.messages.insert(index);
            scene.missing.insert(index);
            scene.stopped.push(StoppedMessage { id: flight.id, hindrance });
            let obstruction = Obstruction {
                hindrance,
                crashes_later: hindrance == Hindrance::Crash
                    && self.run.status_at(flight.to(), flight.sent).0 != Status::Crashed,
                wall: cause.filter(|_| hindrance == Hindrance::Wall).map(|entry| self.wall_name(entry)),
                from: flight.from(),
                what: what.map_or_else(|| self.called(flight), str::to_owned),
                is_of_client: !flight.is_between_servers(),
            };
            let at = flight.stop(by).map_or(flight.sent, |(_, step)| step);
            scene.at = scene.at.max(at);
            match sentences.iter_mut().find(|(other, ..)| *other == obstruction) {
                Some((_, receivers, _)) => receivers.push(flight.to()),
                None => sentences.push((obstruction, vec![flight.to()], at)),
            }
        }
        tiny_sort::stable::sort_by_key(&mut sentences, |(.., at)| *at);
        sentences.iter().for_each(|(obstruction, receivers, _)| scene.say(obstruction.sentence(receivers)));
        Some(scene).filter(|scene| !scene.missing.is_empty())
    }

    /// The same for one message that is stopped for good.
    pub(super) fn stopping(&self, index: MessageIndex, what: Option<&str>) -> Option<Scene> {
        let flight = &self.tape.messages[index];
        let at = flight.stop(self.end).map_or(flight.sent, |(_, step)| step);
        self.missing(&[index], flight.sent..=at, what)
            .map(|scene| Scene { repeats: BTreeMap::new(), ..scene })
    }

    /// `the request`, `the answer`, or the name of its kind.
    pub(super) fn called(&self, flight: &Flight) -> String {
        match flight.id.link {
            link if link.from.is_client() => say!("the request").to_owned(),
            link if link.to.is_client() => say!("the answer").to_owned(),
            _ => self.quoted(flight.kind),
        }
    }

    /// The entries of the fault schedule that have each kept a message from its receiver by a step.
    fn stoppers(&self, faults: &[Fault<'_>], flight: &Flight, by: Step) -> Vec<usize> {
        let Some((hindrance, step)) = flight.stop(by) else { return Vec::new() };
        let schedule = self.run.fault_schedule();
        if matches!(hindrance, Hindrance::Loss | Hindrance::Withheld) {
            let is_stopper = |entry: &usize| {
                matches!(schedule[*entry].what, Intervention::Drop(id) | Intervention::Retime(id, _) if id == flight.id)
                    && self.applied_in(*entry) == Some(step)
            };
            return (0..schedule.len()).filter(is_stopper).collect();
        }
        let has_happened = |entry| self.applied_in(entry).is_some_and(|it| it <= step);
        let stops = |fault: &&Fault<'_>| {
            let is_in_the_way = match (hindrance, &schedule[fault.start.entry].what) {
                (Hindrance::Wall, Intervention::SetWall(_, links)) => links.contains(&flight.id.link),
                (Hindrance::Crash, Intervention::Crash(id, _))
                | (Hindrance::Pause, Intervention::Pause(id)) => *id == flight.to(),
                (Hindrance::Unsent, Intervention::Crash(id, _)) => *id == flight.from(),
                _ => false,
            };
            is_in_the_way
                && has_happened(fault.start.entry)
                && !fault.end.is_some_and(|end| has_happened(end.entry))
        };
        faults.iter().filter(stops).map(|fault| fault.start.entry).collect()
    }

    /// The step in which a server has lost its disk during a period, if it has.
    pub(super) fn disk_loss(&self, server: NodeId, period: RangeInclusive<Step>) -> Option<Step> {
        let losses = (0..).zip(self.run.fault_schedule());
        let losses = losses.filter(|(_, it)| it.what == Intervention::Crash(server, CrashKind::LoseDisk));
        losses.filter_map(|(entry, _)| self.applied_in(entry)).find(|step| period.contains(step))
    }

    /// The name of a kind of message, as its arrows have it.
    pub(super) fn quoted(&self, kind: u8) -> String {
        say!("“{name}”", name = wording::name(&*self.run, kind))
    }

    /// Why a server's timer has expired: the messages that would have reset it, or the fault of their sender.
    pub(super) fn silence(&self, timeout: Step) -> Option<Scene> {
        let event = self.tape.event(self.tape.decided_in(timeout));
        let Some(EventKind::Timer { node, timer, .. }) = event.kind else { return None };
        let reset_by =
            self.run.about().timers.get(usize::from(timer.0)).filter(|_| !node.is_client())?.reset_by;
        let is_awaited = |flight: &Flight| flight.to() == node && reset_by.contains(&flight.kind);
        let is_of_leader = |flight: &Flight| self.leads_since(flight.from(), flight.sent).is_some();
        let awaited = self.tape.find(self.tape.first()..=timeout, |it| is_awaited(it) && is_of_leader(it));
        let heard =
            awaited.iter().rposition(|index| self.tape.messages[*index].handled_by(timeout).is_some());
        let unheard = &awaited[heard.map_or(0, |place| place + 1)..];
        let lost = Vec::from_iter(
            unheard.iter().copied().filter(|index| self.tape.messages[*index].is_blocked_by(timeout)),
        );
        // A server that hears nothing may have missed several leaders, of which the last one matters.
        let reign = |index: &MessageIndex| {
            self.leads_since(self.tape.messages[*index].from(), self.tape.messages[*index].sent)
        };
        let of_last = lost.iter().filter(|index| Some(reign(index)) == lost.last().map(reign));
        // An arrow that leaves after a wall has risen is drawn against that wall.
        let is_open = |it: &Flight| self.run.cutting(it.id.link, it.sent).is_empty();
        if let Some(first) = of_last.min_by_key(|index| is_open(&self.tape.messages[**index])) {
            return self.missing(&[*first], self.tape.messages[*first].sent..=timeout, None);
        }
        let leader = self.tape.messages[*awaited.last()?].from();
        self.outages(&BTreeSet::from([leader]), timeout..=timeout).pop().or_else(|| {
            let last = *awaited
                .last()
                .filter(|_| unheard.is_empty() && self.leads_since(leader, timeout).is_some())?;
            let Flight { sent, kind, .. } = self.tape.messages[last];
            let took = format::elapsed(event.time.since(self.tape.event(sent).time));
            let sentence = say!(
                "After this {what}, {leader} sends none to {node} for {took}.",
                what = self.quoted(kind),
                leader,
                node,
                took
            );
            Some(Scene { sentences: vec![sentence], messages: [last].into(), ..Scene::at(sent) })
        })
    }

    /// The election that has made a server the leader in this step, after the silence that has led to it.
    pub(super) fn election(&self, elected: Step) -> Scene {
        let mut scene = Scene::at(elected);
        let start = self.prove(&mut scene, elected, Reach::DECISION);
        scene.sentences.extend(self.noted(elected).or_else(|| self.new_role(elected)));
        let Some(mut before) = self.silence(self.tape.event(start).origin) else { return scene };
        before.append(scene);
        before
    }

    pub(super) fn new_role(&self, step: Step) -> Option<String> {
        let node = self.tape.event(step).node?;
        let (_, role) = self.role_at(node, step).filter(|(since, _)| *since == step)?;
        Some(say!("{node} becomes {role}.", node, role = self.run.about().roles[usize::from(role)].name))
    }

    /// The step of an entry of the fault schedule, if it has had an effect by the end.
    pub(super) fn applied_in(&self, entry: usize) -> Option<Step> {
        let applied = self.run.outcome(entry).filter(|applied| applied.refused.is_none());
        applied.map(|applied| applied.moment.step).filter(|step| *step <= self.end)
    }

    /// The crashes and pauses of these servers that reach into a period.
    pub(super) fn outages(&self, servers: &BTreeSet<NodeId>, period: RangeInclusive<Step>) -> Vec<Scene> {
        let scenes = fault::scheduled(&*self.run).into_iter().filter_map(|fault| {
            let (FaultKind::Crash(server) | FaultKind::Pause(server)) = fault.kind else { return None };
            let start = self.applied_in(fault.start.entry).filter(|start| start <= period.end())?;
            let end = fault.end.and_then(|end| Some((end.entry, self.applied_in(end.entry)?)));
            let is_over = end.is_some_and(|(_, end)| end < *period.start());
            if !servers.contains(&server) || is_over || self.harmless.contains(&fault.start.entry) {
                return None;
            }
            let mut scene = Scene { named: vec![fault.start.entry], ..Scene::at(start) };
            scene.sentences.extend(intervention_text::told_at(&*self.run, fault.start.entry));
            scene.steps.insert(start);
            if let Some((entry, end)) = end.filter(|(_, end)| end <= period.end()) {
                scene.sentences.extend(self.told_end(fault.start.entry, entry));
                scene.steps.insert(end);
            }
            Some(scene)
        });
        latest(scenes.collect())
    }

    /// The end of a fault, by its entries. An excerpt has no scale of time, so this says how long a pause has lasted.
    pub(super) fn told_end(&self, start: usize, end: usize) -> Option<String> {
        let schedule = self.run.fault_schedule();
        let took = format::elapsed(schedule[end].at.since(schedule[start].at));
        match schedule[end].what {
            Intervention::Resume(server) => Some(say!("{server} resumes {took} later.", server, took)),
            Intervention::RemoveWall(_) => {
                Some(say!("{wall} is removed.", wall = format::capital(&self.wall_name(start))))
            }
            _ => intervention_text::told_at(&*self.run, end),
        }
    }

    /// The interventions up to the end that pass a test.
    pub(super) fn interventions(&self, test: impl Fn(&Intervention) -> bool) -> Vec<Scene> {
        let entries = self.run.fault_schedule().iter().enumerate();
        let entries = entries.filter(|(entry, it)| test(&it.what) && !self.harmless.contains(entry));
        let scenes = entries.filter_map(|(entry, _)| {
            let mut scene = Scene::at(self.applied_in(entry)?);
            scene.say(intervention_text::told_at(&*self.run, entry)?);
            Some(scene)
        });
        latest(scenes.collect())
    }

    /// Begins each scene with what the fault schedule has done to its messages.
    pub(super) fn tell_all_tampering(&self, scenes: &mut [Scene]) {
        let mut drawn = BTreeSet::new();
        scenes.iter_mut().for_each(|scene| self.tell_tampering(scene, &mut drawn));
    }

    /// The same for one scene, except for the messages that are `drawn` in another.
    pub(super) fn tell_tampering(&self, scene: &mut Scene, drawn: &mut BTreeSet<MessageIndex>) {
        let own = Vec::from_iter(scene.all_messages().filter(|index| drawn.insert(*index)));
        let told = self.run.fault_schedule().iter().enumerate().filter_map(|(entry, scheduled)| {
            let id = scheduled
                .what
                .message()
                .filter(|_| self.applied_in(entry).is_some() && !self.harmless.contains(&entry))?;
            let flight =
                own.iter().map(|index| &self.tape.messages[*index]).find(|flight| match scheduled.what {
                    Intervention::Duplicate(_) => {
                        flight.id.copy > 0 && MessageId { copy: 0, ..flight.id } == id
                    }
                    _ => flight.id == id,
                })?;
            let (what, from, to) = (self.quoted(flight.kind), flight.from(), flight.to());
            let sentence = match scheduled.what {
                Intervention::Duplicate(_) => {
                    Some(say!("{what} from {from} reaches {to} twice.", what, from, to))
                }
                Intervention::Retime(_, at) if !flight.is_blocked() => Some(match at > flight.due {
                    true => say!("{what} from {from} to {to} is delayed.", what, from, to),
                    false => say!("{what} from {from} to {to} arrives early.", what, from, to),
                }),
                Intervention::Tamper(_, how) => {
                    let how = sentence::tamper_name(&*self.run, how);
                    Some(say!("{what} from {from} to {to} is tampered with: {how}.", what, from, to, how))
                }
                _ => None,
            };
            Some((entry, sentence?))
        });
        let (entries, mut told): (Vec<_>, Vec<_>) = latest(told.collect()).into_iter().unzip();
        // A sequence delays a message in two steps.
        told.dedup();
        told.retain(|sentence| !scene.sentences.contains(sentence));
        scene.named.extend(entries);
        scene.sentences.splice(..0, told);
        // One arrow alone does not show that a message arrives twice.
        for copy in own.iter().map(|index| &self.tape.messages[*index]).filter(|it| it.id.copy > 0) {
            let original = MessageId { copy: 0, ..copy.id };
            scene.messages.extend(self.tape.find(copy.sent..=copy.sent, |it| it.id == original));
        }
    }

    /// Where this deliberate flaw has acted on the servers of these scenes. A flaw that acts all the time matters most
    /// where it is drawn, and where a crash follows.
    pub(super) fn flaw(&self, name: &str, scenes: &[Scene]) -> Option<Scene> {
        let (_, rule) = self.run.facts().evidence().flaws.iter().find(|(flaw, _)| *flaw == name)?;
        let servers = self.servers_in(scenes);
        let mut drawn = BTreeSet::from_iter(scenes.iter().flat_map(|scene| &scene.steps).copied());
        drawn.extend(scenes.iter().flat_map(Scene::all_messages).map(|index| self.tape.messages[index].sent));
        let last = scenes.last()?.at;
        let culprit = self.tape.event(last).node;
        let restarted = BTreeMap::from_iter(servers.iter().map(|it| (*it, self.run.status_at(*it, last))));
        let notes = self.tape.notes_in(self.tape.first()..=last).iter().filter(|(_, it)| it.rule == *rule);
        // One step may bend the rule for several entries, of which the violation names one.
        let violation = self.violation.as_ref();
        let is_violated = |value: &&u64| **value != 0 && violation.is_some_and(|it| it.args.contains(value));
        let (step, note) = notes.max_by_key(|(step, note)| {
            let node = self.tape.event(*step).node;
            let status = node.and_then(|node| restarted.get(&node));
            let crashes =
                status.is_some_and(|(status, since)| since.step > *step && *status != Status::Paused);
            let shared = note.args.iter().filter(is_violated).count();
            (drawn.contains(step), crashes, node == culprit, status.is_some(), *step, shared)
        })?;
        let mut scene = Scene::at(*step);
        self.prove(&mut scene, *step, Reach::TRIGGER);
        scene.say(self.sentence(note));
        let mark = Change::Mark(TextStyle::Alarm.of(say!("flaw")));
        scene.marks.extend(self.tape.event(*step).node.map(|node| (*step, node, mark)));
        Some(scene)
    }
}

fn loses_data(what: &Intervention) -> bool {
    matches!(what, Intervention::Crash(_, kind) if *kind != CrashKind::KeepWritten)
}

pub(super) fn latest<T>(mut all: Vec<T>) -> Vec<T> {
    all.split_off(all.len().saturating_sub(MOST_FAULTS))
}

/// Why messages of one sender and one kind have not been handled.
#[derive(PartialEq)]
struct Obstruction {
    hindrance: Hindrance,
    /// Whether the receivers were still up when the messages were sent.
    crashes_later: bool,
    wall: Option<String>,
    from: NodeId,
    what: String,
    /// Otherwise `what` is a name or a value, whose first letter must stay as it is.
    is_of_client: bool,
}

impl Obstruction {
    fn sentence(&self, receivers: &[NodeId]) -> String {
        let (from, what) = (self.from, &self.what);
        let (to, count) = (listed(receivers.iter().copied()), receivers.len());
        let subject = if self.is_of_client { format::capital(what) } else { what.clone() };
        match self.hindrance {
            Hindrance::Wall => {
                let wall = format::capital(self.wall.as_deref().unwrap_or(say!("the wall")));
                say!("{wall} stops {what} on its way from {from} to {to}.", wall, what, from, to)
            }
            Hindrance::Crash if self.crashes_later => say!(
                "{to} {count, plural, one {goes} other {go}} down before {what} from {from} arrives.",
                to,
                count,
                what,
                from
            ),
            Hindrance::Crash => {
                say!(
                    "{to} {count, plural, one {is} other {are}} down, so {what} from {from} is lost.",
                    to,
                    count,
                    what,
                    from
                )
            }
            Hindrance::Unsent => say!("{from} does not finish sending {what} to {to}.", from, what, to),
            Hindrance::Withheld => say!("{what} from {from} does not reach {to}.", what = subject, from, to),
            Hindrance::Loss => {
                say!("The network loses {what} on its way from {from} to {to}.", what, from, to)
            }
            Hindrance::Overload => say!("A full queue at {to} drops {what} from {from}.", to, what, from),
            Hindrance::Pause => {
                say!("{what} from {from} waits at the paused {to}.", what = subject, from, to)
            }
            Hindrance::Queue => {
                say!("{what} from {from} is still in the queue of {to}.", what = subject, from, to)
            }
            Hindrance::Delay => {
                say!("{what} is still on its way from {from} to {to}.", what = subject, from, to)
            }
        }
    }
}
