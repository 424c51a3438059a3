//! A single request, and its way to an answer.

use netsplit_scenarios::assessment::{ValueCopy, missed_write};
use netsplit_scenarios::causes::{Failure, wanted};
use netsplit_sim::describe::shown_key;
use netsplit_sim::history::{Function, OpRow, Outcome, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_words::say;

use super::Unexplained;
use super::case::{Case, listed};
use super::proof::Reach;
use super::scene::{Outline, Scene};
use crate::diagram::answers;
use crate::format;
use crate::tape::MessageIndex;
use crate::text::intervention_text;

/// What has become of an unanswered write is followed for so many steps.
const AFTERMATH: u64 = 50_000;

/// A request that has been answered.
pub(super) struct Served {
    /// Its messages, without a sentence.
    pub(super) scene: Scene,
    /// The server that has answered, and the step in which it did.
    pub(super) server: NodeId,
    pub(super) answered: Step,
    /// How that server has come by the answer.
    pub(super) how: String,
}

impl Case {
    pub(super) async fn request(&mut self, row: &OpRow) -> Result<Outline, Unexplained> {
        if let Some(missed) = missed_write(&*self.run, row).cloned() {
            return self.stale_read(row, &missed).await;
        }
        let ended = row.returned_by(self.end).map(|(moment, _)| moment.step);
        let (is_served, now) = (self.has_succeeded(row), self.run.now());
        let wanted = wanted(&*self.run, row);
        if !is_served {
            self.is_about(row, Failure::Unserved);
        }
        let aftermath = ended.map_or(self.end, |end| Step(end.0 + AFTERMATH).min(self.end));
        self.record_around(&[row], ended.filter(|_| is_served).unwrap_or(aftermath)).await?;
        let mut copies = self.uncommitted(row).await?;
        let server = self.served(row).map(|served| served.server);
        let is_abandoned = |first: &ValueCopy| Some(first.server) != server || first.destroyed.is_some();
        let is_retried = is_served && copies.first().is_some_and(is_abandoned);
        if is_retried {
            // The first entry may be discarded long after the answer.
            self.record_around(&[row], aftermath).await?;
            copies = self.uncommitted(row).await?;
        }
        let mut outline = match (self.served(row).filter(|_| is_served), copies.first()) {
            (Some(served), Some(first)) if is_retried => self.retried(row, *first, &copies, served).await?,
            (Some(served), _) => self.success(row, served),
            (None, _) => {
                let waited = ended.map_or(now, |end| self.tape.event(end).time).since(row.invoked.time);
                self.failure(row, &format::elapsed(waited), &copies).await?
            }
        };
        if matches!(self.failure, Some(Failure::Late(..))) && wanted < row.invoked.time {
            let (client, took) = (row.client, format::elapsed(row.invoked.time.since(wanted)));
            let sentence = say!(
                "{client} has wanted to do so for {took}, but was still waiting for an earlier answer.",
                client,
                took
            );
            outline.scenes[0].say(sentence);
            let took = format::elapsed(self.tape.event(self.end_of(row)).time.since(wanted));
            outline.title = say!("Why {client} waited {took}", client, took);
        }
        if self.failure.is_some() {
            let elections = self.without_leader(row).await?;
            outline.is_partial &= elections.is_empty();
            outline.scenes.retain(|scene| !self.repeats_loss(scene, &elections, row));
            outline.add_before_conclusion(elections);
        }
        outline.key = Some(row.operation.key);
        Ok(outline)
    }

    /// Whether a scene only says again that a link is cut, with a message that is not the request's own.
    fn repeats_loss(&self, scene: &Scene, others: &[Scene], row: &OpRow) -> bool {
        let is_told = |index: &MessageIndex| {
            let flight = &self.tape.messages[*index];
            let mut told = others.iter().flat_map(|other| &other.missing);
            flight.origin != row.invoked.step
                && told.any(|it| self.tape.messages[*it].id.link == flight.id.link)
        };
        scene.sentences.len() == 1 && !scene.missing.is_empty() && scene.missing.iter().all(is_told)
    }

    pub(super) fn has_succeeded(&self, row: &OpRow) -> bool {
        row.returned_by(self.end).is_some_and(|(_, outcome)| !outcome.is_failure(row.operation.function))
    }

    /// `None` unless a message has ended the request.
    pub(super) fn served(&self, row: &OpRow) -> Option<Served> {
        let (end, _) = row.returned_by(self.end)?;
        let answer = self.tape.messages[self.tape.event(end.step).handles?];
        let mut scene = Scene { requests: vec![row.clone()], ..Scene::at(end.step) };
        self.prove(&mut scene, end.step, Reach::of_request(row.invoked.step));
        if scene.all_messages().all(|index| self.tape.messages[index].from() != row.client) {
            let attempts = self.tape.attempts(&*self.run, row, answer.sent).into_iter();
            let arrived =
                attempts.filter_map(|it| Some((it.server == answer.from(), it.handled?, it.request)));
            scene.messages.extend(arrived.max().map(|(.., index)| index));
        }
        let how = self.how_answered(row, &scene, answer.from());
        Some(Served { scene, server: answer.from(), answered: answer.sent, how })
    }

    fn how_answered(&self, row: &OpRow, scene: &Scene, server: NodeId) -> String {
        let senders =
            |all: &[MessageIndex]| Vec::from_iter(all.iter().map(|it| self.tape.messages[*it].from()));
        if let Some(replies) = scene.rounds.iter().find(|round| round.node == row.client) {
            return say!("{servers} send their replies.", servers = listed(senders(&replies.answers)));
        }
        let last_arrival =
            |all: &[MessageIndex]| all.iter().map(|it| self.tape.messages[*it].handled_by(self.end)).max();
        let Some(round) = scene.rounds.iter().max_by_key(|it| (it.answers.len(), last_arrival(&it.answers)))
        else {
            let others =
                Vec::from_iter(self.servers_in([scene]).into_iter().filter(|other| *other != server));
            return match (others.is_empty(), row.operation.is_read()) {
                (true, true) => say!("{server} answers from its own copy.", server),
                (true, false) => say!("{server} answers without waiting for another server.", server),
                (false, _) => say!(
                    "{server} answers after it has heard from {others}.",
                    server,
                    others = listed(others)
                ),
            };
        };
        let (node, others, count) = (round.node, listed(senders(&round.answers)), round.answers.len());
        // Only some servers of a leaderless store hold a key, and its coordinator need not be among them.
        if self.is_leaderless() {
            return say!("{node} waits only for {others}, and then answers.", node, others);
        }
        let (count, all) = (count + 1, self.run.topology().servers);
        say!(
            "{node} waits for {others}. With itself, that is {count} of {all} servers.",
            node,
            others,
            count,
            all
        )
    }

    pub(super) fn end_of(&self, row: &OpRow) -> Step {
        row.returned_by(self.end).map_or(self.end, |(moment, _)| moment.step)
    }

    /// `c1 writes B.`
    pub(super) fn asks(&self, row: &OpRow) -> String {
        let (client, operation) = (row.client, &row.operation);
        match operation.function {
            Function::Read if answers::has_one_key(&*self.run) => say!("{client} reads.", client),
            Function::Read => say!("{client} reads {key}.", client, key = shown_key(operation.key)),
            Function::Write if operation.is_delete() => {
                say!("{client} deletes {key}.", client, key = shown_key(operation.key))
            }
            Function::Write => say!("{client} writes {value}.", client, value = self.value(row)),
            _ => say!("{client} requests {what}.", client, what = intervention_text::asked(operation)),
        }
    }

    /// What a write carries: `B`, or `y=4`.
    pub(super) fn value(&self, row: &OpRow) -> String {
        answers::label(&*self.run, &row.operation)
    }

    /// What a read has returned.
    pub(super) fn result(&self, row: &OpRow) -> String {
        answers::answer_by(&*self.run, row, self.end)
    }

    pub(super) fn gets(&self, row: &OpRow) -> String {
        match row.returned_by(self.end) {
            Some((_, Outcome::Ok(Value::Absent))) if row.operation.is_read() => {
                say!("{client} finds no value.", client = row.client)
            }
            _ => say!("{client} gets {answer}.", client = row.client, answer = self.result(row)),
        }
    }

    /// A whole request in one scene, as one of several.
    pub(super) fn in_brief(&self, row: &OpRow) -> Scene {
        if let Some(Served { mut scene, how, .. }) = self.served(row).filter(|_| self.has_succeeded(row)) {
            scene.sentences = vec![self.asks(row), how];
            scene.sentences.extend(row.operation.is_read().then(|| self.gets(row)));
            return scene;
        }
        let mut scene = self.asking(row);
        scene.messages.extend(self.failed_round(row, self.end_of(row)));
        scene.say(match row.returned_by(self.end) {
            Some((_, Outcome::Fail)) => say!("{client} is told that this has failed.", client = row.client),
            _ => {
                say!("{client} has no answer, so this may or may not have taken effect.", client = row.client)
            }
        });
        scene
    }

    fn success(&self, row: &OpRow, Served { mut scene, server, answered, how }: Served) -> Outline {
        let mut asking =
            Scene { requests: std::mem::take(&mut scene.requests), ..Scene::at(row.invoked.step) };
        asking.say(self.asks(row));
        let attempt = scene.messages.iter().copied().find(|it| self.tape.messages[*it].from() == row.client);
        // In some protocols every server answers, and not only the leader.
        let reigns = self.run.topology().servers().filter_map(|other| self.leads_since(other, answered));
        let election = self
            .leads_since(server, answered)
            .or_else(|| reigns.max())
            .filter(|elected| *elected > row.invoked.step);
        let mut delays =
            Vec::from_iter(self.lost_attempts(row).into_iter().chain(election.map(|it| self.election(it))));
        let title = if delays.is_empty() {
            asking.messages.extend(attempt.and_then(|attempt| scene.messages.take(&attempt)));
            say!("How {client} got the answer", client = row.client)
        } else {
            self.title_of_wait(row)
        };
        scene.sentences = vec![how, self.gets(row)];
        delays.insert(0, asking);
        delays.push(scene);
        Outline { title, scenes: delays, went_well: true, ..Outline::default() }
    }

    pub(super) fn title_of_wait(&self, row: &OpRow) -> String {
        let took = format::elapsed(self.tape.event(self.end_of(row)).time.since(row.invoked.time));
        say!("Why {client} waited {took}", client = row.client, took)
    }
}
