//! The answers that a decision has counted. An event's cause leads only to the last of them.

use netsplit_scenarios::edit::code;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;

use super::{Flight, MessageIndex, Tape};

/// The answers of a round are among so many of the latest messages.
const SEARCHED: usize = 4_000;

impl Tape {
    /// The server that has answered a request, and those whose answers it has counted in its last round. So neither the
    /// votes of an election nor the first phase of a write count.
    pub(crate) fn responders(&self, run: &dyn Run, row: &OpRow) -> Option<(NodeId, Vec<NodeId>)> {
        let reply = &self.messages[self.event(row.returned.as_ref()?.0.step).handles?];
        let server = reply.from();
        let counted = |step| {
            let general = || self.fan_in(run, server, step, Some(row.invoked.step));
            let all = self.stated_answers(run, server, step).unwrap_or_else(general);
            all.into_iter().map(|index| &self.messages[index])
        };
        let answers = [reply.sent, reply.decided].into_iter().flat_map(counted);
        let answers = Vec::from_iter(answers.filter(|it| run.facts().sequences().answers.contains(&it.kind)));
        let last_kind = answers.iter().max_by_key(|it| it.handled_by(reply.sent)).map(|it| it.kind);
        Some((server, answers.iter().filter(|it| Some(it.kind) == last_kind).map(|it| it.from()).collect()))
    }

    /// The answers that the protocol says a decision has counted, the earliest last.
    pub(crate) fn stated_answers(
        &self,
        run: &dyn Run,
        node: NodeId,
        step: Step,
    ) -> Option<Vec<MessageIndex>> {
        let quorums = run.facts().evidence().quorums;
        let (clue, decision) = self
            .notes_in(step..=step)
            .iter()
            .find_map(|(_, note)| Some((quorums.iter().find(|clue| clue.of == note.rule)?, note)))?;
        let since =
            run.roles(node).iter().map(|(since, _)| since.step).rfind(|it| *it < step).unwrap_or_default();
        let counted = self.notes_in(since..=step).iter().filter(|(_, note)| clue.links(note, decision));
        let answer = |at: Step| match self.event(at) {
            event if event.node == Some(node) => event.handles,
            event => self.sent_in(at..=step).find(|index| {
                let sent = &self.messages[*index];
                (Some(sent.from()), sent.to(), sent.origin) == (event.node, node, event.origin)
            }),
        };
        let answers = counted.filter_map(|(at, _)| answer(*at)).chain(self.event(step).handles);
        let has_arrived = |index: &MessageIndex| {
            let answer = &self.messages[*index];
            answer.is_between_servers() && answer.handled_by(step).is_some()
        };
        Some(Vec::from_iter(answers.filter(has_arrived)).into_iter().rev().collect())
    }

    /// The general rule: the messages of the same origin that a node had received by a step, if they are answers or of
    /// the kind that has triggered the step. `request` is the invocation that the step works for.
    pub(crate) fn fan_in(
        &self,
        run: &dyn Run,
        node: NodeId,
        step: Step,
        request: Option<Step>,
    ) -> Vec<MessageIndex> {
        let event = self.event(step);
        let trigger = event.handles.map(|index| &self.messages[index]);
        let origin = trigger.map_or(event.origin, |trigger| trigger.origin);
        let asked = event.handles.and_then(|it| self.question(it)).map(|it| self.messages[it].sent);
        // A server may ask again when its timer expires. In a script, that cannot be told from a heartbeat.
        let is_retry = |flight: &Flight| {
            let origin = self.event(flight.origin);
            matches!(origin.kind, Some(EventKind::Timer { .. }))
                && !code::is_script(run)
                && origin.node == Some(node)
                && request.is_some_and(|invoked| flight.origin > invoked)
        };
        let counts = |index: &MessageIndex| {
            let flight = &self.messages[*index];
            let Some(arrived) = flight.handled_by(step) else { return false };
            if flight.to() != node
                || flight.from() == node
                || flight.from().is_client()
                || self.is_rejection(run, flight)
            {
                return false;
            }
            // The client of a leader, like one that sends its request on, has only been redirected by earlier answers.
            let is_redirected =
                || run.facts().sequences().consensus.is_some() || !self.sent_in(arrived..=arrived).is_empty();
            if node.is_client() && arrived < step && is_redirected() {
                return false;
            }
            let is_like_trigger = trigger.is_some_and(|trigger| trigger.kind == flight.kind);
            // An answer that arrives after the next round has begun was not waited for.
            let is_in_time = asked.is_none_or(|asked| arrived <= self.decided_in(asked));
            let is_answer = !node.is_client() && is_in_time && self.question(*index).is_some();
            match request {
                Some(invoked) if flight.origin == invoked => is_like_trigger || is_answer,
                Some(_) => is_like_trigger && (flight.origin == origin || is_retry(flight)),
                None if trigger.is_none() => flight.origin == origin && is_answer,
                None => flight.origin == origin && is_like_trigger && Some(arrived) > asked,
            }
        };
        let sent = self.sent_in(request.unwrap_or(origin)..=step);
        let recent = sent.start.max(sent.end.saturating_sub(SEARCHED))..sent.end;
        let mut answers = Vec::from_iter(recent.filter(counts));
        // The request's own answers go before those of retries, and the trigger goes before all.
        tiny_sort::stable::sort_by_key(&mut answers, |it| {
            (Some(*it) == event.handles, Some(self.messages[*it].origin) == request)
        });
        answers
    }

    fn is_rejection(&self, run: &dyn Run, answer: &Flight) -> bool {
        let (rejections, step) = (run.facts().evidence().rejections, answer.decided);
        self.notes_in(step..=step).iter().any(|(_, note)| rejections.contains(&note.rule))
    }
}
