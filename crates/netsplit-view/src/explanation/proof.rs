//! The way to a decision, with its whole quorum. An event's cause leads only to the last answer.

use std::collections::BTreeMap;

use netsplit_scenarios::edit::code;
use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};

use super::case::Case;
use super::scene::{Round, Scene};
use super::tape::{Flight, MessageIndex};

/// The answers of a round are among so many of the latest messages.
const SEARCHED: usize = 4_000;

/// How far back a proof goes.
#[derive(Clone, Copy)]
pub(super) struct Reach {
    /// The most messages in a row.
    pub(super) hops: usize,
    /// The invocation of the request that it is about. It shows nothing earlier.
    pub(super) request: Option<Step>,
}

impl Reach {
    /// The message that a step handles.
    pub(super) const TRIGGER: Self = Self { hops: 1, request: None };
    /// A round, and the message that has begun it.
    pub(super) const DECISION: Self = Self { hops: 3, request: None };

    pub(super) const fn of_request(invoked: Step) -> Self {
        Self { hops: 12, request: Some(invoked) }
    }
}

impl Case {
    /// Adds what has led to a step. Returns the earliest step that it has added.
    pub(super) fn prove(&self, scene: &mut Scene, mut step: Step, reach: Reach) -> Step {
        let mut hops = 0;
        loop {
            scene.steps.insert(step);
            let event = self.tape.event(step);
            let is_stated = event.node.is_some_and(|node| self.add_rounds(scene, node, step, reach));
            let earlier = match (event.handles, event.kind) {
                (Some(trigger), _) => {
                    let question = self.tape.question(trigger);
                    let question =
                        question.filter(|it| scene.rounds.iter().any(|r| r.questions.contains(it)));
                    let first = &self.tape.messages[question.unwrap_or(trigger)];
                    let is_foreign = reach.request.is_some_and(|invoked| first.origin != invoked);
                    if is_foreign && (first.from().is_client() || Some(first.sent) < reach.request) {
                        return step;
                    }
                    if scene.all_messages().all(|known| known != trigger) {
                        scene.messages.insert(trigger);
                    }
                    hops += 1 + usize::from(question.is_some());
                    if first.from().is_client() {
                        return step;
                    }
                    first.sent
                }
                (None, Some(EventKind::Durable { .. })) if let Some(cause) = event.cause => cause,
                _ => return step,
            };
            // Before a log's round lie the rounds of other entries.
            let is_other_round = is_stated && !self.is_start_of_request(earlier, reach);
            if hops >= reach.hops || is_other_round || earlier < self.tape.first() {
                scene.steps.insert(earlier);
                return earlier;
            }
            step = earlier;
        }
    }

    fn is_start_of_request(&self, step: Step, reach: Reach) -> bool {
        let handled = self.tape.event(self.tape.decided_in(step)).handles.map(|it| &self.tape.messages[it]);
        handled.is_some_and(|it| reach.request.map_or(it.from().is_client(), |invoked| it.origin == invoked))
    }

    /// Adds the rounds that a node has completed by a step. Returns whether the protocol has stated one.
    fn add_rounds(&self, scene: &mut Scene, node: NodeId, step: Step, reach: Reach) -> bool {
        let stated = self.stated_answers(node, step);
        let is_stated = stated.is_some();
        let answers = match stated {
            Some(answers) => answers,
            None if reach.hops > 1 => self.fan_in(node, step, reach),
            None => Vec::new(),
        };
        // A later answer of a server takes the place of its earlier one.
        let mut by_kind = BTreeMap::<u8, BTreeMap<NodeId, MessageIndex>>::new();
        for index in answers {
            let answer = &self.tape.messages[index];
            by_kind.entry(answer.kind).or_default().insert(answer.from(), index);
        }
        by_kind.retain(|kind, _| scene.rounds.iter().all(|round| (round.node, round.kind) != (node, *kind)));
        for (kind, answers) in by_kind {
            let answers = Vec::from_iter(answers.into_values());
            let questions = answers.iter().filter_map(|answer| self.tape.question(*answer));
            let questions = Vec::from_iter(questions.filter(|_| !node.is_client()));
            if answers.len() > 1 || !questions.is_empty() {
                scene.rounds.push(Round { node, at: step, kind, answers, questions });
            }
        }
        is_stated
    }

    /// The answers that the protocol says a decision has counted, the earliest last.
    fn stated_answers(&self, node: NodeId, step: Step) -> Option<Vec<MessageIndex>> {
        let quorums = self.run.facts().evidence().quorums;
        let (clue, decision) = self
            .tape
            .notes_in(step..=step)
            .iter()
            .find_map(|(_, note)| Some((quorums.iter().find(|clue| clue.of == note.rule)?, note)))?;
        let since = self.role_at(node, Step(step.0.saturating_sub(1))).map_or(Step(0), |(since, _)| since);
        let counted = self.tape.notes_in(since..=step).iter().filter(|(_, note)| clue.links(note, decision));
        let answer = |at: Step| match self.tape.event(at) {
            event if event.node == Some(node) => event.handles,
            event => self.tape.sent_in(at..=step).find(|index| {
                let sent = &self.tape.messages[*index];
                (Some(sent.from()), sent.to(), sent.origin) == (event.node, node, event.origin)
            }),
        };
        let answers = counted.filter_map(|(at, _)| answer(*at)).chain(self.tape.event(step).handles);
        let has_arrived = |index: &MessageIndex| {
            let answer = &self.tape.messages[*index];
            answer.is_between_servers() && answer.handled_by(step).is_some()
        };
        Some(Vec::from_iter(answers.filter(has_arrived)).into_iter().rev().collect())
    }

    /// The general rule: the messages of the same origin that a node had received by a step, if they are answers or of
    /// the kind that has triggered the step.
    fn fan_in(&self, node: NodeId, step: Step, reach: Reach) -> Vec<MessageIndex> {
        let event = self.tape.event(step);
        let trigger = event.handles.map(|index| &self.tape.messages[index]);
        let origin = trigger.map_or(event.origin, |trigger| trigger.origin);
        let asked = event.handles.and_then(|it| self.tape.question(it)).map(|it| self.tape.messages[it].sent);
        // A server may ask again when its timer expires. In a script, that cannot be told from a heartbeat.
        let is_retry = |flight: &Flight| {
            let origin = self.tape.event(flight.origin);
            matches!(origin.kind, Some(EventKind::Timer { .. }))
                && !code::is_script(&*self.run)
                && origin.node == Some(node)
                && reach.request.is_some_and(|invoked| flight.origin > invoked)
        };
        let counts = |index: &MessageIndex| {
            let flight = &self.tape.messages[*index];
            let Some(arrived) = flight.handled_by(step) else { return false };
            if flight.to() != node
                || flight.from() == node
                || flight.from().is_client()
                || self.is_rejection(flight)
            {
                return false;
            }
            // The client of a leader, like one that sends its request on, has only been redirected by earlier answers.
            let is_redirected = || {
                self.run.facts().sequences().consensus.is_some()
                    || !self.tape.sent_in(arrived..=arrived).is_empty()
            };
            if node.is_client() && arrived < step && is_redirected() {
                return false;
            }
            let is_like_trigger = trigger.is_some_and(|trigger| trigger.kind == flight.kind);
            // An answer that arrives after the next round has begun was not waited for.
            let is_in_time = asked.is_none_or(|asked| arrived <= self.tape.decided_in(asked));
            let is_answer = !node.is_client() && is_in_time && self.tape.question(*index).is_some();
            match reach.request {
                Some(invoked) if flight.origin == invoked => is_like_trigger || is_answer,
                Some(_) => is_like_trigger && (flight.origin == origin || is_retry(flight)),
                None if trigger.is_none() => flight.origin == origin && is_answer,
                None => flight.origin == origin && is_like_trigger && Some(arrived) > asked,
            }
        };
        let sent = self.tape.sent_in(reach.request.unwrap_or(origin)..=step);
        let recent = sent.start.max(sent.end.saturating_sub(SEARCHED))..sent.end;
        let mut answers = Vec::from_iter(recent.filter(counts));
        // The request's own answers go before those of retries, and the trigger goes before all.
        answers.sort_by_key(|it| {
            (Some(*it) == event.handles, Some(self.tape.messages[*it].origin) == reach.request)
        });
        answers
    }

    fn is_rejection(&self, answer: &Flight) -> bool {
        let (rejections, step) = (self.run.facts().evidence().rejections, answer.decided);
        self.tape.notes_in(step..=step).iter().any(|(_, note)| rejections.contains(&note.rule))
    }
}
