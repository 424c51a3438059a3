//! The way to a decision, with its whole quorum. An event's cause leads only to the last answer.

use std::collections::BTreeMap;

use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};

use super::case::Case;
use super::scene::{Round, Scene};
use crate::tape::MessageIndex;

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
        let stated = self.tape.stated_answers(&*self.run, node, step);
        let is_stated = stated.is_some();
        let answers = match stated {
            Some(answers) => answers,
            None if reach.hops > 1 => self.tape.fan_in(&*self.run, node, step, reach.request),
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
}
