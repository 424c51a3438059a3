//! Requests that contradict each other: a stale read, or any other inconsistency.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checkers::history::{self, History, Operation};
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::{Consistency, Reason, Witness};
use netsplit_checkers::words;
use netsplit_scenarios::assessment::{ClientHistory, Coverage, ValueCopy, missed_write};
use netsplit_scenarios::causes::{Failure, Request};
use netsplit_scenarios::pausing::pause;
use netsplit_scenarios::sequence::offers::has_handover;
use netsplit_sim::describe::Violation;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{OpRow, Outcome};
use netsplit_sim::id::{NodeId, Step};
use netsplit_words::say;

use super::Unexplained;
use super::case::{Case, listed};
use super::proof::Reach;
use super::requests::Served;
use super::scene::{Outline, Scene};
use crate::diagram::story::{Change, TextStyle};
use crate::format;
use crate::history::Account;
use crate::stage::stale_reads::latest_by_hand;
use crate::tape::{Flight, MessageIndex};

/// More than a search for a run has spent on the same history.
const BUDGET: Budget = Budget(Budget::USUAL.0.saturating_add(1_000_000));
/// The steps of the checker between two pauses.
const CHECKED_AT_ONCE: u64 = 500;
/// The most requests of a witness that are drawn.
const MOST_REQUESTS: usize = 4;
/// The latest stale read is among so many requests.
const SEARCHED: usize = 500;

impl Case {
    pub(super) fn latest_stale_read(&self) -> Option<&OpRow> {
        self.run.history().iter().rev().take(SEARCHED).find(|row| missed_write(&*self.run, row).is_some())
    }

    pub(super) async fn stale_read(&mut self, read: &OpRow, write: &OpRow) -> Result<Outline, Unexplained> {
        let (end, _) = read.returned_by(self.end).ok_or(Unexplained::Nothing)?;
        self.is_about(read, Failure::Stale);
        let guarantee = self.session_guarantee(read, write);
        let violation = self.run.violations().iter().copied().find(|(at, it)| {
            (write.invoked..=end).contains(at)
                && self.run.about().key_argument(&it.note) == Some(read.operation.key)
        });
        self.record_around(&[write], end.step).await?;
        let (client, old, new) = (read.client, self.result(read), self.value(write));
        let mut outline = Outline { key: Some(read.operation.key), ..Outline::default() };
        outline.title = say!("Why {client} read {value}", client, value = old);
        let mut conclusion = Scene { wrong: Some(read.invoked.step), ..Scene::at(end.step) };
        conclusion.say(say!("{client} reads after that write has finished.", client));
        outline.scenes.push(self.in_brief(write));
        if let Some((reading, writing)) = self.served(read).zip(self.served(write)) {
            let copies = self.copies(write).await?;
            let mut missed = self.missed_by(&reading, write, &copies);
            // Without a missing copy, a rule that the servers have broken may say why.
            if let Some((at, Violation { note, .. })) =
                violation.filter(|_| missed.is_empty() || write.operation.is_delete())
            {
                missed = self.conflicts(&note, at.step);
                missed.retain(|scene| scene.at > outline.scenes[0].at);
                missed.push(Scene { sentences: vec![self.sentence(&note)], ..self.decision(at.step) });
            }
            outline.is_partial = missed.is_empty();
            outline.scenes.extend(missed);
            let reigns = [&reading, &writing].map(|it| self.leads_since(it.server, it.answered));
            if let [Some(older), Some(elected)] = reigns
                && older < elected
            {
                outline.scenes.extend((elected >= self.tape.first()).then(|| self.election(elected)));
                conclusion.say(say!(
                    "There are two leaders: {server} still believes that it leads.",
                    server = reading.server
                ));
            }
            let [readers, writers] = [&reading, &writing].map(|it| self.servers_in([&it.scene]));
            conclusion.say(reading.how);
            if readers.is_disjoint(&writers) && readers.len() + writers.len() > 2 && reigns[0].is_none() {
                conclusion.say(say!("No server takes part in both requests.").to_owned());
            }
            conclusion.append(reading.scene);
        }
        conclusion.say(match write.operation.is_delete() {
            true => say!("So the read is stale: it returns {old}, which was deleted.", old),
            false => say!("So the read is stale: it returns {old} instead of {new}.", old, new),
        });
        conclusion.sentences.extend(guarantee);
        conclusion.marks.push((end.step, client, Change::Mark(TextStyle::Alarm.of(say!("stale")))));
        outline.scenes.push(conclusion);
        Ok(outline)
    }

    /// The session guarantee that a stale read breaks too, if any.
    fn session_guarantee(&self, read: &OpRow, write: &OpRow) -> Option<String> {
        let client = Some(read.client).filter(|client| self.run.extension().users(*client).is_none())?;
        if write.client == client {
            return Some(say!("{client} has made that write, so this also breaks read-your-writes.", client));
        }
        let has_seen = |row: &OpRow| {
            (row.client, row.operation.key, row.operation.is_read()) == (client, read.operation.key, true)
                && matches!(row.returned_by(read.invoked.step), Some((_, Outcome::Ok(it))) if it == write.operation.value)
        };
        let has_seen = self.run.history().iter().any(has_seen);
        has_seen.then(|| {
            say!("{client} had already read the newer value, so this also breaks monotonic reads.", client)
        })
    }

    /// Why the servers that have taken part in a read did not have a write.
    fn missed_by(&self, read: &Served, write: &OpRow, copies: &[ValueCopy]) -> Vec<Scene> {
        let value = self.value(write);
        let mut asked = BTreeMap::<NodeId, Step>::new();
        let sent = read.scene.all_messages().map(|index| &self.tape.messages[index]);
        for message in sent.filter(|message| !message.from().is_client()) {
            asked
                .entry(message.from())
                .and_modify(|step| *step = message.sent.max(*step))
                .or_insert(message.sent);
        }
        let (mut scenes, mut unreached) = (Vec::new(), BTreeMap::new());
        for (server, by) in asked {
            match copies.iter().rfind(|copy| copy.server == server && copy.stored <= by) {
                Some(copy) if let Some(step) = copy.destroyed.filter(|step| *step <= by) => {
                    scenes.push(self.destruction(server, step, &value));
                }
                // A server that restarts without its disk has no entry left, not even a committed one.
                Some(copy) if let Some(step) = self.disk_loss(server, copy.stored..=by) => {
                    scenes.push(self.destruction(server, step, &value));
                }
                Some(copy) if self.run.facts().log().is_some() => {
                    let mut scene = Scene::at(copy.stored);
                    self.prove(&mut scene, copy.stored, Reach::TRIGGER);
                    scene.say(say!(
                        "{server} has {value} in its log, but has not applied it yet.",
                        server,
                        value
                    ));
                    scenes.push(scene);
                }
                Some(copy) if self.syncs_after(server, copy.stored).is_some_and(|synced| synced > by) => {
                    scenes.extend(self.outages(&[server].into(), write.invoked.step..=copy.stored));
                    let mut scene = Scene::at(copy.stored);
                    self.prove(&mut scene, copy.stored, Reach::TRIGGER);
                    scene.say(say!(
                        "{value} reaches {server}, but is not on its disk in time for the read.",
                        value,
                        server
                    ));
                    scenes.push(scene);
                }
                Some(_) => {}
                None => drop(unreached.insert(server, by)),
            }
        }
        scenes.extend(self.never_stored(write, &unreached, copies));
        let written = write.returned_by(self.end).map_or(write.invoked.step, |(moment, _)| moment.step);
        // What has become of the write follows it, but a fault alone keeps its time.
        for scene in scenes.iter_mut().filter(|it| it.named.is_empty() || !it.messages.is_empty()) {
            scene.at = scene.at.max(written).min(read.answered);
        }
        scenes
    }

    /// The step in which a server's disk next finishes a sync.
    pub(super) fn syncs_after(&self, server: NodeId, step: Step) -> Option<Step> {
        let is_sync = |step: &Step| matches!(self.tape.event(*step).kind, Some(EventKind::Durable { node, .. }) if node == server);
        (step.0..=self.end.0).map(Step).find(is_sync)
    }

    /// Why each of these servers had not stored a write by its step.
    pub(super) fn never_stored(
        &self,
        write: &OpRow,
        servers: &BTreeMap<NodeId, Step>,
        copies: &[ValueCopy],
    ) -> Vec<Scene> {
        let (value, mut scenes) = (self.value(write), Vec::new());
        let (mut own, mut later, mut unexplained) = (Vec::new(), Vec::new(), Vec::new());
        let written = self.served(write).map_or(write.invoked.step, |it| it.answered);
        for (&server, &by) in servers {
            let is_to_it = |flight: &Flight| flight.to() == server && flight.is_between_servers();
            let own_messages = self.tape.chain(write, by, |flight| flight.to() == server);
            let last = own_messages.into_iter().rfind(|index| self.tape.question(*index).is_none());
            let is_of_holder =
                |it: &Flight| copies.iter().any(|copy| copy.server == it.from() && copy.exists_at(it.sent));
            let of_holders =
                self.tape.find(written..=by, |it| is_to_it(it) && is_of_holder(it) && it.is_blocked_by(by));
            match last.map(|index| (index, self.tape.messages[index].handled_by(by))) {
                Some((index, None)) if is_to_it(&self.tape.messages[index]) => own.push(index),
                _ if let Some(first) = of_holders.first() => later.push(*first),
                Some((_, Some(step))) if self.run.facts().shows_replicas() && self.noted(step).is_some() => {
                    let mut scene = Scene::at(step);
                    self.prove(&mut scene, step, Reach::TRIGGER);
                    scene.sentences.extend(self.noted(step));
                    scenes.push(scene);
                }
                // Its arrow would contradict the words.
                Some((_, Some(_))) if !self.run.facts().shows_replicas() => {}
                _ => unexplained.push(server),
            }
        }
        // A server that only coordinates has had the write too, and says so.
        scenes.retain(|_| own.is_empty() && later.is_empty());
        let period = write.invoked.step..=servers.values().copied().max().unwrap_or(self.end);
        let carries_value =
            |index: &MessageIndex| copies.iter().any(|it| it.stored <= self.tape.messages[*index].sent);
        scenes.extend(self.missing(&own, period.clone(), own.iter().all(carries_value).then_some(&value)));
        if let Some(mut scene) = self.missing(&later, period, None) {
            let servers = listed(later.iter().map(|index| self.tape.messages[*index].to()));
            scene.say(say!("{value} does not reach {servers}.", value, servers));
            scenes.push(scene);
        }
        if scenes.is_empty() && !unexplained.is_empty() && !copies.is_empty() {
            let mut scene =
                self.outages(&unexplained.iter().copied().collect(), write.invoked.step..=written).pop();
            let scene = scene.get_or_insert_with(|| Scene::at(written));
            scene.say(say!("{value} has not reached {servers} yet.", value, servers = listed(unexplained)));
            scenes.push(std::mem::take(scene));
        }
        scenes
    }

    pub(super) async fn inconsistency(&mut self, claim: Consistency) -> Result<Outline, Unexplained> {
        let forbids_stale_reads = matches!(claim, Consistency::Linearizable(_) | Consistency::Regular(_));
        // As in the verdict of a lab, the visitor's own stale read goes first.
        if let Some((read, _)) = self.run.extension().pacing.and_then(|_| latest_by_hand(&*self.run))
            && forbids_stale_reads
        {
            return self.request(&read.clone()).await;
        }
        let (history, witness) = &self.witness(claim).await.ok_or(Unexplained::Nothing)?;
        let history = Arc::clone(history);
        let all = Coverage::of(&*self.run).rows;
        let stuck = all[witness.stuck].clone();
        let missed = missed_write(&*self.run, &stuck);
        if missed.is_none() || !forbids_stale_reads {
            self.failure = Some(Failure::Inconsistent(claim, Request::of(&*self.run, &stuck)));
        }
        // A read is called stale only if it has that mark everywhere.
        if let Some(write) = missed {
            let proven = match witness.reasons.first() {
                Some(Reason::Missed { read, missed, .. }) if *read == witness.stuck => Some(&all[*missed]),
                _ => None,
            };
            let is_finished =
                |row: &&OpRow| !row.operation.is_read() && row.returned_by(stuck.invoked.step).is_some();
            let proven = proven.filter(|row| is_finished(row) && self.has_succeeded(row));
            if let Some(write) = proven.or(forbids_stale_reads.then_some(write)) {
                return self.stale_read(&stuck, &write.clone()).await;
            }
        }
        let mut rows = Vec::from_iter(
            witness.rows.iter().filter(|row| **row != witness.stuck).map(|row| all[*row].clone()),
        );
        let is_cut = rows.len() >= MOST_REQUESTS;
        rows.drain(..rows.len().saturating_sub(MOST_REQUESTS - 1));
        // A proof leaves out a refused write, even if that is where the value came from.
        let source = words::failed_write_seen_by(&history, witness.stuck).map(|row| all[row].clone());
        rows.extend(source.filter(|source| !rows.contains(source)));
        let account = Account::of_run(&*self.run, history);
        let reason = words::proof(&account, &account.history, witness).into_iter().next();
        let verdict = say!("This breaks {model}.", model = words::noun(claim));
        let sentences = reason.map(|reason| format::capital(&reason) + ".").into_iter().chain([verdict]);
        self.contradiction(&rows, &stuck, sentences.collect(), is_cut).await
    }

    /// A history, and the proof that it breaks a model. That is the first proof, but a reader asks about the last tap.
    async fn witness(&self, claim: Consistency) -> Option<(Arc<History>, Witness)> {
        let mut clients = ClientHistory::of(&*self.run)?;
        let is_played = self.run.extension().sequence.as_ref().is_some_and(|it| has_handover(&it.text));
        let mut found = None;
        loop {
            let mut search = clients.begin(claim, BUDGET);
            let verdict = loop {
                match search.run(CHECKED_AT_ONCE) {
                    Some(verdict) => break verdict,
                    None => pause().await,
                }
            };
            let Some(witness) = verdict.witness() else { return found };
            found = Some((Arc::clone(&clients.history), witness.clone()));
            // A read that has failed constrains nothing.
            let mut operations = clients.history.operations().to_vec();
            match &mut operations[witness.stuck] {
                Operation { request: history::Request::Read, returned: Some((_, outcome)), .. }
                    if is_played =>
                {
                    *outcome = history::Outcome::Fail;
                }
                _ => return found,
            }
            clients = clients.with(Arc::new(History::new(operations).ok()?));
        }
    }

    /// Requests after which another one cannot have had its answer.
    async fn contradiction(
        &mut self,
        earlier: &[OpRow],
        stuck: &OpRow,
        reasons: Vec<String>,
        is_partial: bool,
    ) -> Result<Outline, Unexplained> {
        let end = stuck.returned_by(self.end).map_or(self.end, |(moment, _)| moment.step);
        self.record_around(&Vec::from_iter(earlier.iter().chain([stuck])), end).await?;
        let client = stuck.client;
        let title = match stuck.operation.is_read() {
            true => say!("Why {client} read {value}", client, value = self.result(stuck)),
            false => say!("Why the answer to {client} is wrong", client),
        };
        let scenes =
            earlier.iter().filter(|row| row.invoked.step <= end).map(|row| self.in_brief(row)).collect();
        let mut outline =
            Outline { title, scenes, key: Some(stuck.operation.key), is_partial, ..Outline::default() };
        let is_other_write = |row: &&OpRow| {
            !row.operation.is_read()
                && stuck.returned_by(end).is_some_and(|it| it.1 != Outcome::Ok(row.operation.value))
        };
        if let Some((write, reading)) = earlier.iter().rfind(is_other_write).zip(self.served(stuck)) {
            let copies = self.copies(write).await?;
            outline.scenes.extend(self.missed_by(&reading, write, &copies).into_iter().take(1));
        }
        let mut conclusion = Scene { wrong: Some(stuck.invoked.step), at: end, ..self.in_brief(stuck) };
        conclusion.sentences.extend(reasons);
        outline.scenes.push(conclusion);
        Ok(outline)
    }
}
