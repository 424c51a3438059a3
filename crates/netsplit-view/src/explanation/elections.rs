//! Why a request has found no leader: who keeps deposing it, and who refuses whom by which rule.

use std::collections::BTreeMap;

use netsplit_sim::describe::{Ask, Sentence, Subject, Target};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::{Case, listed};
use super::proof::Reach;
use super::scene::Scene;
use crate::tape::{Flight, MessageIndex};

/// The protocol is asked about so many of the latest candidacies.
const MOST_CANDIDACIES: usize = 12;

/// One attempt of a server to be elected.
struct Candidacy {
    server: NodeId,
    /// Its requests and their answers.
    messages: Vec<MessageIndex>,
    /// The step by which all of those have arrived.
    settled: Step,
}

/// A leader steps down because of an election.
#[derive(Clone, Copy)]
struct Deposition {
    leader: NodeId,
    step: Step,
    candidate: NodeId,
    /// When the candidate's timer ran out.
    stood: Step,
    /// Its request to the server that has told the leader, unless it has done so itself.
    relayed: Option<MessageIndex>,
}

impl Case {
    /// The scenes of the elections that have kept a request waiting.
    pub(super) async fn without_leader(&mut self, row: &OpRow) -> Result<Vec<Scene>, Stopped> {
        let Some(question) = self.run.facts().evidence().why_not_leader else { return Ok(Vec::new()) };
        let served = self.served(row).filter(|_| self.has_succeeded(row));
        // Once the leader that answers is there, no election matters.
        let end = served
            .map_or(self.end_of(row), |it| self.leads_since(it.server, it.answered).unwrap_or(it.answered));
        let invoked = row.invoked.step;
        let is_lasting = |server| self.leads_since(server, end).is_some_and(|since| since <= invoked);
        let has_lasting_leader = self.run.topology().servers().any(is_lasting);
        let worker = self.worker(row).or(self.tape.attempts(&*self.run, row, end).last().map(|it| it.server));
        if let Some(deposing) = self.deposing(invoked, end).filter(|_| !has_lasting_leader) {
            return Ok(vec![deposing]);
        }
        for candidacy in self.failed_candidacies(invoked, end) {
            let is_new =
                |server| self.leads_since(server, candidacy.settled).is_some_and(|since| since > invoked);
            // A candidate that has lost to a rival has kept nobody waiting.
            let has_rival = self.run.topology().servers().any(is_new);
            // Beside a leader that lasts, only the server that has the request may be in need of another.
            if (!has_lasting_leader || Some(candidacy.server) == worker)
                && !has_rival
                && let Some(scene) = self.refusals(&candidacy, question).await?
            {
                return Ok(vec![scene]);
            }
        }
        Ok(Vec::new())
    }

    /// The server whose election timer runs out in a step.
    pub(super) fn stands_in(&self, step: Step) -> Option<NodeId> {
        let (node, timer) = match self.tape.event(step).kind? {
            EventKind::Timer { node, timer, waits: false } => (node, timer),
            EventKind::Intervene { index, .. }
                if let Intervention::FireTimer(node, timer) =
                    self.run.fault_schedule()[index as usize].what =>
            {
                (node, timer)
            }
            _ => return None,
        };
        (!node.is_client() && timer == self.run.facts().sequences().consensus?.election).then_some(node)
    }

    /// The latest candidacies of a period that were over by its end without a win, the last first.
    fn failed_candidacies(&self, start: Step, end: Step) -> Vec<Candidacy> {
        let candidacies = (start.0..=end.0).rev().map(Step).filter_map(|step| {
            let server = self.stands_in(step)?;
            let messages = self.tape.find(step..=end, |it| it.origin == step);
            let mut settled = step;
            for flight in messages.iter().map(|index| &self.tape.messages[*index]) {
                settled = settled.max(flight.stop(end).map(|(_, step)| step).or(flight.handled_by(end))?);
            }
            let has_won = self.run.roles(server).iter().any(|(since, role)| {
                (step..=settled).contains(&since.step) && self.run.facts().is_leader(*role)
            });
            (!has_won).then_some(Candidacy { server, messages, settled })
        });
        candidacies.take(MOST_CANDIDACIES).collect()
    }

    /// The protocol's answer why a candidate has not won, if a server has refused it.
    async fn refusals(&mut self, candidacy: &Candidacy, question: u8) -> Result<Option<Scene>, Stopped> {
        let Candidacy { server, ref messages, settled } = *candidacy;
        self.go(settled).await?;
        // Refusals do not matter to a candidate that reaches too few servers anyway.
        let flights = messages.iter().map(|index| &self.tape.messages[*index]);
        let reached = flights.filter(|it| !it.is_blocked()).map(Flight::to).chain([server]);
        if !self.run.state_facts().side(&reached.collect()).able {
            return Ok(None);
        }
        let answer = self.run.answer(Ask { subject: Subject::Node(server), number: question });
        let mut scene = Scene { messages: messages.iter().copied().collect(), ..Scene::at(settled) };
        let mut by_rule = BTreeMap::<u16, (String, Vec<NodeId>)>::new();
        for sentence in &answer.sentences {
            match self.quoted_refusal(sentence, messages) {
                Some((voter, rule, text)) => by_rule.entry(rule).or_insert((text, Vec::new())).1.push(voter),
                // What has become of a message is told with its arrow.
                None if sentence.parts.iter().all(|it| matches!(it.target, None | Some(Target::Node(_)))) => {
                    scene.say(sentence.text());
                }
                None => {}
            }
        }
        if by_rule.is_empty() {
            return Ok(None);
        }
        for (text, voters) in by_rule.into_values() {
            scene.say(text);
            if let [_, others @ ..] = &voters[..]
                && !others.is_empty()
            {
                let (count, others) = (others.len(), listed(others.iter().copied()));
                scene.say(say!(
                    "{others} {count, plural, one {refuses} other {refuse}} for the same reason.",
                    others,
                    count
                ));
            }
        }
        let lost = Vec::from_iter(messages.iter().copied().filter(|it| self.tape.messages[*it].is_blocked()));
        self.missing(&lost, settled..=settled, None).into_iter().for_each(|loss| scene.append(loss));
        Ok(Some(scene))
    }

    /// The voter, the rule and the words, if a sentence quotes what a voter has made of one of these requests.
    fn quoted_refusal(&self, sentence: &Sentence, round: &[MessageIndex]) -> Option<(NodeId, u16, String)> {
        let quote = sentence.parts.last()?;
        let Some(Target::Moment(moment)) = quote.target else { return None };
        let request = self.tape.event(moment.step).handles.filter(|it| round.contains(it))?;
        let (_, note) = self.tape.notes_in(moment.step..=moment.step).last()?;
        Some((self.tape.messages[request].to(), note.rule, quote.text.clone()))
    }

    /// The leaders up to a step that were deposed by a server which they could not reach, in order.
    fn depositions(&self, end: Step) -> Vec<Deposition> {
        let mut all = Vec::new();
        for leader in self.run.topology().servers() {
            let changes = self.run.roles(leader).array_windows();
            let ends = changes
                .filter(|[(_, role), _]| self.run.facts().is_leader(*role))
                .map(|[_, (since, _)]| since.step);
            all.extend(ends.filter(|step| *step <= end).filter_map(|step| self.deposition(leader, step)));
        }
        all.sort_by_key(|it| it.step);
        all
    }

    /// The leader learns of the election from the candidate, or from a server that the candidate has asked.
    fn deposition(&self, leader: NodeId, step: Step) -> Option<Deposition> {
        let news = &self.tape.messages[self.tape.event(step).handles?];
        let kind = self.run.facts().sequences().consensus?.vote_request;
        let request = self.tape.sent_in(self.tape.first()..=news.sent).rfind(|index| {
            let it = &self.tape.messages[*index];
            it.kind == kind
                && (it.from() == news.from() || it.to() == news.from() && it.handled_by(news.sent).is_some())
        })?;
        let flight = &self.tape.messages[request];
        let is_unreachable = !self.run.cutting(Link::new(leader, flight.from()), step).is_empty();
        let relayed = (flight.from() != news.from()).then_some(request);
        (is_unreachable && self.stands_in(flight.origin) == Some(flight.from())).then_some(Deposition {
            leader,
            step,
            candidate: flight.from(),
            stood: flight.origin,
            relayed,
        })
    }

    /// A server that has heard nothing from a leader that was alive, and has deposed it.
    fn deposing(&self, invoked: Step, end: Step) -> Option<Scene> {
        let all = self.depositions(end);
        let was_replaced = |step: Step| {
            let mut leaders = self.run.topology().servers().filter_map(|it| self.leads_since(it, invoked));
            step < invoked && leaders.any(|since| since > step)
        };
        let &Deposition { leader, step, candidate, stood, relayed } =
            all.last().filter(|it| !was_replaced(it.step))?;
        let mut scene = self.silence(stood)?;

        let is_cut = |from, to| !self.run.cutting(Link::new(from, to), stood).is_empty();
        let is_running = |it: &NodeId| *it != candidate && self.run.status_at(*it, stood).0 == Status::Up;
        let others = Vec::from_iter(self.run.topology().servers().filter(is_running));
        if others.iter().all(|other| is_cut(*other, candidate)) && !is_cut(candidate, leader) {
            scene.say(say!("{candidate} can send, but not receive.", candidate));
        }
        let mut deposing = Scene::at(step);
        self.prove(&mut deposing, step, Reach::TRIGGER);
        deposing.messages.extend(relayed);
        deposing.say(say!("{candidate} hears no leader, and starts an election.", candidate));
        deposing.say(match relayed.map(|it| self.tape.messages[it].to()) {
            Some(other) => {
                say!("The leader, {leader}, learns of it through {other}, and steps down.", leader, other)
            }
            None => say!("That makes the leader, {leader}, step down.", leader),
        });
        if let count @ 2.. = all.len() {
            deposing.say(say!("So far, {count} leaders have been deposed in this way.", count));
        }
        scene.append(deposing);
        Some(scene)
    }
}
