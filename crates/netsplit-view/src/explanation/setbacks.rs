//! A request that has failed, told along its own messages: what became of each attempt, and what its server waited for.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::assessment::ValueCopy;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::stepping::lack_of_own_commit;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::{Case, listed};
use super::proof::Reach;
use super::scene::{Outline, Scene};
use crate::tape::{Attempt, Flight, Hindrance, MessageIndex};

/// The most arrows of a round that has failed.
const MOST_OF_ROUND: usize = 10;
/// The most redirects that are told, the latest.
const MOST_REDIRECTS: usize = 2;

impl Case {
    /// `copies` are those of its log entry, if that is not committed.
    pub(super) async fn failure(
        &mut self,
        row: &OpRow,
        waited: &str,
        copies: &[ValueCopy],
    ) -> Result<Outline, Stopped> {
        let (client, end) = (row.client, self.end_of(row));
        let mut asking = self.asking(row);
        let taken = self.taken_attempt(row);
        let reply = taken.and_then(|attempt| attempt.reply);
        let mut obstacle = match taken {
            Some(_) if reply.is_some_and(|reply| !self.has_given_up(reply)) => None,
            Some(attempt) => {
                let by = reply.map_or(end, |reply| self.tape.messages[reply].sent);
                self.obstacle(row, self.tape.holder(&*self.run, row, attempt.server, by), by).await?
            }
            None => None,
        };
        // A leader that has a majority is not held up by the messages that it loses.
        let reason = self.lack_of_own_commit(row, taken).await?;
        obstacle = reason.or(obstacle);
        let lost = self.lost_attempts_in_turn(row, taken);
        let others = if !lost.is_empty() && taken.is_none() {
            self.other_servers(row, end).await?
        } else {
            Vec::new()
        };
        let discarded = copies.first().filter(|first| first.destroyed.is_some());
        if discarded.is_some() {
            self.tell_copies(&self.value(row), copies, &mut asking, &mut obstacle);
        } else if let Some((first, scene)) = copies.first().zip(obstacle.as_mut())
            && self.run.status_at(first.server, end).0 == Status::Up
            && scene.missing.iter().any(|it| self.tape.messages[*it].from() == first.server)
        {
            scene.say(say!(
                "{server} has {value} in its log, but has not committed it.",
                server = first.server,
                value = self.value(row)
            ));
        }
        let lost_reply = reply.and_then(|reply| self.lost_reply(row, reply));
        let mut scenes =
            Vec::from_iter(obstacle.into_iter().chain(lost).chain(lost_reply).chain(self.slow_disks(row)));
        if scenes.is_empty() {
            scenes.extend(self.reason_to_wait(row, taken).await?);
        }
        let mut redirects = self.redirects(row);
        // A server that knows no leader may be unable to hear of one.
        if let Some(last) = redirects.first_mut().filter(|_| scenes.is_empty() && taken.is_none())
            && let Some(server) = self.tape.event(last.at).node
        {
            last.sentences.extend(self.reach_of(server, last.at).await?);
            self.go(end).await?;
        }
        scenes.append(&mut redirects);
        // What has only made a request slow need not be what has made it fail.
        let is_partial = scenes.is_empty() && row.returned_by(self.end).is_some();
        scenes.extend(self.slowness(row).filter(|_| scenes.iter().all(|it| it.missing.is_empty())));
        // A request that is simply on its way has not failed.
        let is_held_up = |scene: &Scene| {
            !scene.named.is_empty() || scene.stopped.iter().any(|it| it.hindrance != Hindrance::Delay)
        };
        // One redirect is the usual way to the leader.
        let attempts = self.attempts(row);
        let is_turned_away = taken.is_none() && attempts.iter().all(|it| it.handled.is_some())
            || attempts.iter().filter(|it| self.is_redirected(row, it)).count() > 1;
        let is_on_its_way = scenes.iter().any(|it| !it.stopped.is_empty()) && !scenes.iter().any(is_held_up);
        if row.returned_by(self.end).is_none() && is_on_its_way && !is_turned_away {
            self.failure = None;
        }
        let election = self.late_election(row).filter(|_| discarded.is_none());
        let new_leader = election.as_ref().and_then(|scene| self.tape.event(scene.at).node);
        let has_missed_leader = new_leader
            .is_some_and(|leader| self.within_reach(client, end).contains(&leader))
            && taken.is_none()
            && row.returned_by(self.end).is_some();
        scenes.extend(election);
        scenes.insert(0, asking);
        let mut ending = Scene::at(end);
        let answer = self.tape.event(end).handles.filter(|_| row.returned_by(self.end).is_some());
        if let Some(answer) = answer {
            ending.messages.insert(answer);
            ending.sentences.extend(self.noted(self.tape.messages[answer].decided));
        }
        let (mut title, result) = match row.returned_by(self.end) {
            None => (
                say!("Why {client} is still waiting", client),
                say!("{client} has had no answer for {waited}.", client, waited),
            ),
            Some((_, Outcome::Fail)) => {
                (say!("Why {client} was refused", client), say!("{client} is refused.", client))
            }
            Some(_) if answer.is_some() => (
                say!("Why {client} got no result", client),
                say!("{client} is told only that the outcome is unknown.", client),
            ),
            Some(_) => (
                say!("Why {client} got no answer", client),
                say!("{client} gives up after {waited}.", client, waited),
            ),
        };
        ending.sentences.extend(others.into_iter().chain(self.lack_of_leader(end)));
        ending.sentences.extend(
            has_missed_leader.then(|| say!("{client} does not find the new leader in time.", client)),
        );
        ending.say(result);
        scenes.push(ending);
        if let Some((first, (why, discard))) =
            discarded.and_then(|first| Some((*first, self.discard(row, *first)?)))
        {
            title = why;
            scenes.extend(self.replacing_leader(row, first).into_iter().chain([discard]));
        }
        Ok(Outline { title, scenes, is_partial, ..Outline::default() })
    }

    pub(super) fn attempts(&self, row: &OpRow) -> Vec<Attempt> {
        self.tape.attempts(&*self.run, row, self.end_of(row))
    }

    pub(super) fn has_reached_nobody(&self, row: &OpRow) -> bool {
        self.attempts(row).iter().all(|attempt| attempt.handled.is_none())
    }

    /// Whether a server has only sent the client on, or has told it to wait.
    fn is_redirected(&self, row: &OpRow, attempt: &Attempt) -> bool {
        let reply = attempt.reply.filter(|reply| self.tape.question(*reply).is_some());
        let Some(heard) = reply.and_then(|reply| self.tape.messages[reply].handled_by(self.end_of(row)))
        else {
            return false;
        };
        let goes_on =
            self.run.facts().sequences().consensus.is_some() || !self.tape.sent_in(heard..=heard).is_empty();
        goes_on && row.returned_by(heard).is_none()
    }

    /// The attempt that a server has worked on. One that has been answered goes first, and then one that has led to a round.
    fn taken_attempt(&self, row: &OpRow) -> Option<Attempt> {
        let round = self.tape.round(row, self.end_of(row));
        let first_sender = round.first().map(|index| self.tape.messages[*index].from());
        let mut taken = self.attempts(row);
        taken.retain(|attempt| attempt.handled.is_some() && !self.is_redirected(row, attempt));
        let answered = taken.iter().find(|attempt| attempt.reply.is_some());
        answered
            .or(taken.iter().find(|attempt| Some(attempt.server) == first_sender))
            .or(taken.last())
            .copied()
    }

    /// The server that works on a request, unless none has taken it.
    pub(super) fn worker(&self, row: &OpRow) -> Option<NodeId> {
        self.taken_attempt(row).map(|attempt| attempt.server)
    }

    /// The scene in which a request reaches that server.
    pub(super) fn asking(&self, row: &OpRow) -> Scene {
        let mut scene = Scene { requests: vec![row.clone()], ..Scene::at(row.invoked.step) };
        scene.say(self.asks(row));
        scene.messages.extend(self.taken_attempt(row).map(|attempt| attempt.request));
        scene
    }

    pub(super) fn failed_round(&self, row: &OpRow, by: Step) -> Vec<MessageIndex> {
        let mut round = self.tape.round(row, by);
        round.truncate(MOST_OF_ROUND);
        round
    }

    /// The attempts of a client that were lost on their way.
    pub(super) fn lost_attempts(&self, row: &OpRow) -> Option<Scene> {
        let end = self.end_of(row);
        let requests = self.attempts(row).into_iter().map(|attempt| attempt.request);
        let lost = Vec::from_iter(requests.filter(|index| self.tape.messages[*index].is_blocked_by(end)));
        self.missing(&lost, row.invoked.step..=end, None)
    }

    /// The same in up to two scenes, so that a redirect or an election between the attempts keeps its place.
    fn lost_attempts_in_turn(&self, row: &OpRow, taken: Option<Attempt>) -> Vec<Scene> {
        let (end, attempts) = (self.end_of(row), self.attempts(row));
        let flight = |index: &MessageIndex| &self.tape.messages[*index];
        let lost =
            Vec::from_iter(attempts.iter().map(|it| it.request).filter(|it| flight(it).is_blocked_by(end)));
        let Some(first) = lost.first().map(|it| flight(it).sent) else { return Vec::new() };
        let news = attempts.iter().filter_map(|it| it.handled).chain(self.late_election(row).map(|it| it.at));
        let turn = news.filter(|step| *step > first).min().unwrap_or(end);
        let is_early = |index: &MessageIndex| {
            lost.iter().map(flight).any(|other| other.to() == flight(index).to() && other.sent <= turn)
        };
        let (early, late): (Vec<_>, Vec<_>) = lost.iter().copied().partition(is_early);
        let mut scenes = Vec::from_iter(
            [early, late].iter().filter_map(|part| self.missing(part, row.invoked.step..=end, None)),
        );
        if let Some(scene) =
            scenes.first_mut().filter(|_| taken.is_some_and(|it| flight(&it.request).sent < first))
        {
            scene.sentences.insert(0, say!("{client} tries again.", client = row.client));
        }
        scenes
    }

    /// What the servers that have not taken a request have told its client.
    fn redirects(&self, row: &OpRow) -> Vec<Scene> {
        let mut scenes: Vec<Scene> = Vec::new();
        for attempt in self.attempts(row).iter().rev().filter(|attempt| self.is_redirected(row, attempt)) {
            let Some((step, reply)) = attempt.handled.zip(attempt.reply) else { continue };
            let sentences = Vec::from_iter(self.noted(step));
            if scenes.len() < MOST_REDIRECTS && scenes.iter().all(|later| later.sentences != sentences) {
                scenes.push(Scene {
                    sentences,
                    messages: [attempt.request, reply].into(),
                    ..Scene::at(step)
                });
            }
        }
        scenes
    }

    /// Whether a reply says that its server has not carried the request out.
    fn has_given_up(&self, reply: MessageIndex) -> bool {
        let step = self.tape.messages[reply].decided;
        let is_objection = |rule| self.run.facts().sequences().objections.contains(rule);
        self.tape.messages[reply].handled_by(self.end).is_some_and(|heard| self.has_failed_in(heard))
            || matches!(self.tape.event(step).kind, Some(EventKind::Timer { .. }))
            || self.tape.notes_in(step..=step).iter().any(|(_, note)| is_objection(&note.rule))
    }

    /// How a server has come by its reply, and why the client did not get that in time.
    fn lost_reply(&self, row: &OpRow, reply: MessageIndex) -> Option<Scene> {
        let flight = &self.tape.messages[reply];
        let loss = self.missing(&[reply], flight.sent..=self.end_of(row), None)?;
        let mut scene = Scene::at(flight.sent);
        let is_commit = self.run.facts().log().is_some()
            && !row.operation.is_read()
            && self.tape.question(reply).is_none();
        if !self.has_given_up(reply) {
            self.prove(&mut scene, flight.sent, Reach::of_request(row.invoked.step));
        }
        let server = flight.from();
        scene.say(match self.noted(flight.decided) {
            _ if is_commit => {
                say!("{value} is committed, and {server} answers.", value = self.value(row), server)
            }
            Some(sentence) => sentence,
            None => say!("{server} answers.", server),
        });
        scene.append(Scene { repeats: BTreeMap::new(), ..loss });
        Some(scene)
    }

    /// Why a leader that reaches a majority cannot answer a read.
    async fn lack_of_own_commit(
        &mut self,
        row: &OpRow,
        taken: Option<Attempt>,
    ) -> Result<Option<Scene>, Stopped> {
        let end = self.end_of(row);
        let Some(attempt) = taken.filter(|it| it.reply.is_none() && row.operation.is_read()) else {
            return Ok(None);
        };
        let server = self.tape.holder(&*self.run, row, attempt.server, end);
        let is_cut_off = self.reach_of(server, end).await?.is_some() || self.run.status(server) != Status::Up;
        let Some(elected) = self.leads_since(server, end).filter(|_| !is_cut_off) else { return Ok(None) };
        let reason = lack_of_own_commit(&*self.run, server);
        let earlier_election =
            (elected < row.invoked.step).then(|| say!("{server} has become leader.", server));
        Ok(reason.map(|reason| Scene {
            sentences: earlier_election.into_iter().chain([reason]).collect(),
            ..Scene::at(end)
        }))
    }

    /// The protocol's own reason for not serving a request that nothing has stopped.
    async fn reason_to_wait(
        &mut self,
        row: &OpRow,
        taken: Option<Attempt>,
    ) -> Result<Option<Scene>, Stopped> {
        let end = self.end_of(row);
        self.go(end).await?;
        let unanswered = taken.filter(|attempt| attempt.reply.is_none());
        let reason = self.run.state_facts().reached_limit().map(|sentence| (end, sentence));
        let objection = || {
            let (step, note) = self.tape.objection(&*self.run, row, end).filter(|_| unanswered.is_some())?;
            Some((step, self.sentence(&note)))
        };
        Ok(reason
            .or_else(objection)
            .map(|(step, sentence)| Scene { sentences: vec![sentence], ..Scene::at(step) }))
    }

    /// The last election during a request.
    fn late_election(&self, row: &OpRow) -> Option<Scene> {
        let end = self.end_of(row);
        let elections = self.run.topology().servers().filter_map(|server| self.leads_since(server, end));
        let elected =
            elections.max().filter(|step| *step > row.invoked.step && !code::is_script(&*self.run))?;
        let sentences = Vec::from_iter(self.new_role(elected));
        Some(Scene { sentences, steps: [elected].into(), ..Scene::at(elected) })
    }

    /// What has kept a server from serving a request by a step: the messages that it has lost, and whom it can reach.
    pub(super) async fn obstacle(
        &mut self,
        row: &OpRow,
        worker: NodeId,
        end: Step,
    ) -> Result<Option<Scene>, Stopped> {
        let round = self.failed_round(row, end);
        let mut lost =
            Vec::from_iter(round.iter().copied().filter(|it| self.tape.messages[*it].is_blocked_by(end)));
        let stopped = self.outages(&BTreeSet::from([worker]), row.invoked.step..=end).pop();
        let reach = if stopped.is_none() { self.reach_of(worker, end).await? } else { None };
        // A leader sends a new entry only once the one before it is acknowledged.
        let is_indirect = lost.is_empty() && reach.is_some();
        if is_indirect {
            lost = self.last_losses(worker, end);
        }
        let first = lost.iter().map(|it| self.tape.messages[*it].sent).fold(row.invoked.step, Step::min);
        // What does not reach a server that has stopped is no further news.
        lost.retain(|index| stopped.is_none() || self.tape.messages[*index].to() != worker);
        let mut scene = self.missing(&lost, first..=end, None).unwrap_or_else(|| Scene::at(row.invoked.step));
        scene.messages.extend(round);
        scene.at = scene.at.max(row.invoked.step);
        match stopped {
            Some(mut stopped) => {
                if self.run.status_at(worker, end).0 == Status::Crashed {
                    stopped.say(say!(
                        "{server} has taken the request, but has not answered it.",
                        server = worker
                    ));
                }
                if stopped.at < scene.at {
                    std::mem::swap(&mut scene, &mut stopped);
                }
                scene.append(stopped);
            }
            None if scene.missing.is_empty() && !self.harmless.is_empty() => {}
            None => {
                scene.sentences.extend(reach);
                if is_indirect && self.is_leaderless() && !scene.missing.is_empty() {
                    scene.say(say!(
                        "{server} takes a server that does not answer to be down.",
                        server = worker
                    ));
                }
                // A server that gives up says for itself how many answers it has.
                let is_waiting = !scene.missing.is_empty() && end == self.end_of(row);
                scene.sentences.extend(self.last_count(row, worker, end).filter(|_| is_waiting));
            }
        }
        Ok(Some(scene).filter(|scene| !scene.sentences.is_empty()))
    }

    /// How many answers the coordinator of a leaderless store has, in the words of its last count.
    fn last_count(&self, row: &OpRow, server: NodeId, by: Step) -> Option<String> {
        let answers = self.tape.chain(row, by, |it| it.to() == server && it.is_between_servers());
        let answers =
            answers.into_iter().filter(|it| self.is_leaderless() && self.tape.question(*it).is_some());
        let last = answers.filter_map(|it| self.tape.messages[it].handled_by(by)).max()?;
        self.tape.notes_in(last..=last).first().map(|(_, note)| self.sentence(note))
    }

    pub(super) fn is_leaderless(&self) -> bool {
        self.run.facts().has_leaders() && !self.run.facts().has_cluster_leader()
    }

    /// The servers whose disks have not finished syncing a request by its end.
    fn slow_disks(&self, row: &OpRow) -> Option<Scene> {
        let end = self.end_of(row);
        let is_slow = |server: NodeId, step: Step| {
            let mut changes = self.run.fault_schedule().iter().enumerate().rev();
            let last = changes.find_map(|(entry, it)| match &it.what {
                Intervention::SetDisk(id, delay) if *id == server && self.applied_in(entry)? <= step => {
                    Some(delay.is_some() && !self.harmless.contains(&entry))
                }
                _ => None,
            });
            last == Some(true) && self.run.status_at(server, end).0 == Status::Up
        };
        let late = (row.invoked.step.0..=self.end.0).map(Step).filter_map(|step| {
            let (event, written) = (self.tape.event(step), self.tape.decided_in(step));
            let server = event
                .node
                .filter(|it| !it.is_client() && event.origin == row.invoked.step && written < end)?;
            let is_late = match event.kind? {
                EventKind::Durable { .. } => step > end,
                // The tape may end before the sync does.
                _ => {
                    !row.operation.is_read()
                        && is_slow(server, step)
                        && self.syncs_after(server, step).is_none()
                }
            };
            is_late.then_some((server, written))
        });
        let late = BTreeMap::from_iter(late);
        let mut scene = Scene::at(*late.values().max()?);
        scene.messages.extend(self.failed_round(row, end));
        let (count, servers) = (late.len(), listed(late.into_keys()));
        scene.say(say!(
            "{servers} {count, plural, one {waits for its disk, which syncs} other {wait for their disks, which sync}} too late.",
            servers,
            count
        ));
        Some(scene)
    }

    /// The last message of a request that was merely late when it ended.
    fn slowness(&self, row: &OpRow) -> Option<Scene> {
        let end = self.end_of(row);
        let by = Step(end.0 - u64::from(row.returned_by(end).is_some()));
        let mut open = self.tape.chain(row, by, |it| it.hindrance(end).is_some() && !it.is_blocked_by(end));
        // A repetition adds nothing if the message has arrived before.
        let handled = self.tape.chain(row, end, |it| it.handled_by(end).is_some());
        let way =
            |index: &MessageIndex| (self.tape.messages[*index].id.link, self.tape.messages[*index].kind);
        let arrived = BTreeSet::from_iter(handled.iter().map(way));
        open.retain(|index| !arrived.contains(&way(index)));
        let last = open.last().map(|index| self.tape.messages[*index].sent);
        open.retain(|index| Some(self.tape.messages[*index].sent) == last);
        self.missing(&open, row.invoked.step..=end, None)
    }

    /// The last message on each of a server's links by a step, if that was lost. Those that it has sent go first.
    fn last_losses(&self, server: NodeId, by: Step) -> Vec<MessageIndex> {
        let is_decided =
            |it: &Flight| it.is_between_servers() && (it.is_blocked_by(by) || it.handled_by(by).is_some());
        let own = self
            .tape
            .find(self.tape.first()..=by, |it| is_decided(it) && [it.from(), it.to()].contains(&server));
        let last =
            BTreeMap::from_iter(own.into_iter().map(|index| (self.tape.messages[index].id.link, index)));
        let lost = last.into_values().filter(|index| self.tape.messages[*index].is_blocked_by(by));
        let (sent, mut missed): (Vec<_>, Vec<_>) =
            lost.partition(|index| self.tape.messages[*index].from() == server);
        missed.sort_unstable();
        if sent.is_empty() { Vec::from_iter(missed.pop()) } else { sent }
    }
}
