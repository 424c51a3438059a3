//! What came of a line.

use std::collections::BTreeMap;

use netsplit_sim::collections::inserted;
use netsplit_sim::describe::{LogKind, Weight, shown_key};
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Status;
use netsplit_words::say;

use super::past::Commit;
use super::wording::joined;
use super::{Attempt, Player};
use crate::sequence::line::{Audience, Nodes};

/// A line repeats only so many of the sentences of a script.
const MOST_SAID: usize = 20;

/// How things stood before a line.
pub(super) struct Snapshot {
    pub(super) step: Step,
    leaders: Nodes,
    committed: usize,
}

/// A sentence, with the step that it is about.
type Dated = (Step, String);

impl Player<'_> {
    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot { step: self.run.step(), leaders: self.leaders(), committed: self.past.committed.len() }
    }

    /// Says what any line may change, in the order in which it has: stored data, leaders, commits and answers. Then
    /// come the violations. The line of a candidate has said already whether it leads.
    pub(super) fn tell_news(&mut self, before: &Snapshot, candidate: Option<NodeId>) {
        let mut news = std::mem::take(&mut self.news);
        news.extend(self.noteworthy_since(before.step));
        news.extend(self.changes_of_leaders(before, candidate));
        news.extend(self.commits(&self.past.committed[before.committed..]));
        let ended = self.run.history().iter().filter_map(|row| Some((row.returned.as_ref()?.0.step, row)));
        news.extend(
            ended.filter(|(step, _)| *step > before.step).map(|(step, row)| (step, self.answer(row))),
        );
        tiny_sort::stable::sort_by_key(&mut news, |(step, _)| *step);
        news.into_iter().for_each(|(_, sentence)| self.say(sentence));
        self.tell_violations(Some(before.step));
    }

    fn noteworthy_since(&self, since: Step) -> Vec<Dated> {
        let steps = (since.0 + 1..=self.run.step().0).map(Step);
        let notes = steps.flat_map(|step| self.run.notes(step).iter().map(move |note| (step, note)));
        let noteworthy = notes.filter(|(_, note)| self.plan.facts.noteworthy.contains(&note.rule));
        let most = if self.plan.code.is_some() { MOST_SAID } else { usize::MAX };
        let mut all =
            Vec::from_iter(noteworthy.clone().take(most).map(|(step, note)| (step, self.rule(note))));
        if let Some((step, _)) = noteworthy.clone().nth(most) {
            let count = noteworthy.count() - most;
            all.push((
                step,
                say!(
                    "{count, plural, one {# further sentence is} other {# further sentences are}} left out.",
                    count
                ),
            ));
        }
        all
    }

    fn changes_of_leaders(&self, before: &Snapshot, candidate: Option<NodeId>) -> Vec<Dated> {
        let change = |server: NodeId| {
            let (since, _) = self.run.roles(server).last().filter(|(since, _)| since.step > before.step)?;
            let name = self.name(server);
            let sentence = match self.leads(server) {
                true if Some(server) != candidate => {
                    say!("{name} leads {epoch}.", name, epoch = self.epoch_name(server))
                }
                false if before.leaders.contains(&server) => say!("{name} no longer leads.", name),
                _ => return None,
            };
            Some((since.step, sentence))
        };
        self.servers().filter(|id| self.run.status(*id) != Status::Crashed).filter_map(change).collect()
    }

    /// Where each entry is chosen by itself, a value without its index would seem to be the one chosen value.
    fn commits(&self, commits: &[Commit]) -> Vec<Dated> {
        let writes = Vec::from_iter(commits.iter().filter(|commit| !commit.operation.is_read()));
        if self.run.facts().log() == Some(LogKind::Slots) {
            let sentence = |Commit { index, operation, step }: &Commit| {
                (
                    *step,
                    say!("{value} is committed as entry {index}.", value = self.content(operation), index),
                )
            };
            return writes.into_iter().map(sentence).collect();
        }
        // Typed entries have no values that their author would know.
        let typed = self.plan.typed_logs().and_then(|typed| typed.logs.iter().map(Vec::len).max());
        if let Some((first, last)) = writes.first().zip(writes.last())
            && typed.is_some_and(|length| first.index <= length as u64)
        {
            return vec![(first.step, say!("The entries up to {index} are committed.", index = last.index))];
        }
        let sentence = say!(
            "{values} {count, plural, one {is} other {are}} committed.",
            count = writes.len(),
            values = joined(writes.iter().map(|commit| self.content(&commit.operation)), "")
        );
        Vec::from_iter(writes.first().map(|first| (first.step, sentence)))
    }

    /// A property that the paper promises is graver than a law on the way to it, and comes first.
    pub(super) fn tell_violations(&mut self, since: Option<Step>) {
        let properties = self.run.about().properties;
        let new = self.run.violations().iter().filter(|(at, _)| Some(at.step) > since);
        // The first property of a script is that it has no error, which its line says better.
        let new = new.filter(|(_, it)| it.property > 0 || self.plan.code.is_none());
        let mut found = Vec::from_iter(new.map(|(_, it)| (&properties[usize::from(it.property)], it.note)));
        tiny_sort::stable::sort_by_key(&mut found, |(property, _)| !property.headline);
        for (place, (property, note)) in found.into_iter().enumerate() {
            let sentence = say!(
                "This violates {property}: {reason}",
                property = property.name,
                reason = self.rule(&note)
            );
            if place == 0 { self.sum_up(sentence) } else { self.say(sentence) }
        }
    }

    /// Says what servers have turned down, and what a leader still puts off.
    pub(super) fn tell_objections(&mut self, since: Step) {
        self.tell_objections_of(since, |_| true);
    }

    pub(super) fn tell_objections_of(&mut self, since: Step, matters: impl Fn(NodeId) -> bool) {
        let facts = &self.plan.facts;
        let (delays, commits) = facts.consensus.map(|it| (it.delays, it.commits)).unwrap_or_default();
        let notes =
            Vec::from_iter(self.notes_since(since).filter(|(id, _)| matters(*id)).map(|(_, note)| note));
        let last = notes.iter().rfind(|note| delays.contains(&note.rule) || commits.contains(&note.rule));
        let objections = notes.iter().filter(|note| facts.objections.contains(&note.rule));
        for note in objections.chain(last.filter(|note| delays.contains(&note.rule))) {
            self.say(self.rule(note));
        }
    }

    /// Says the first notable thing that a server has done, or else the first thing.
    pub(super) fn tell_reaction(&mut self, server: NodeId, since: Step) {
        let own = self.notes_since(since).filter(|(node, _)| *node == server).map(|(_, note)| note);
        let first =
            own.min_by_key(|note| self.run.about().rules[usize::from(note.rule)].weight == Weight::Routine);
        self.said.extend(first.map(|note| self.rule(&note)));
    }

    pub(super) fn tell_obstacles(&mut self, subject: NodeId, audience: &Audience) {
        let reached = self.servers().filter(|id| audience.reaches(*id));
        let absent = Nodes::from_iter(reached.filter(|id| self.obstacle(subject, *id).is_some()));
        let (down, others): (Nodes, Nodes) =
            absent.into_iter().partition(|id| self.run.status(*id) == Status::Crashed);
        if !down.is_empty() {
            self.say(say!(
                "{servers} {count, plural, one {is} other {are}} down.",
                servers = self.list(&down),
                count = down.len()
            ));
        }
        if !others.is_empty() {
            self.say(say!(
                "{name} cannot reach {servers}.",
                name = self.name(subject),
                servers = self.list(&others)
            ));
        }
    }

    pub(super) fn tell_contents(&mut self, server: NodeId) -> Attempt {
        let contents = self.listed(&self.contents(server)?);
        self.say(say!("{name} has {contents}.", contents, name = self.name(server)));
        Ok(())
    }

    /// Does something, and then says what the running servers hold whose contents it has changed.
    pub(super) fn with_changes_told(&mut self, act: impl FnOnce(&mut Self) -> Attempt) -> Attempt {
        let running = Vec::from_iter(self.servers().filter(|id| self.run.status(*id) != Status::Crashed));
        let before = running.iter().map(|id| self.contents(*id)).collect::<Attempt<Vec<_>>>()?;
        act(self)?;
        let mut groups: Vec<(Vec<Operation>, Nodes)> = Vec::new();
        for (id, before) in running.into_iter().zip(before) {
            let now = self.contents(id)?;
            if now == before {
                continue;
            }
            match groups.iter_mut().find(|(contents, _)| *contents == now) {
                Some((_, servers)) => servers.extend([id]),
                None => groups.push((now, inserted([id]))),
            }
        }
        for (contents, servers) in groups {
            let sentence = say!(
                "{servers} now {count, plural, one {has} other {have}} {contents}.",
                servers = self.list(&servers),
                count = servers.len(),
                contents = self.listed(&contents)
            );
            self.gist.get_or_insert_with(|| sentence.clone());
            self.news.push((Step(self.run.step().0 + 1), sentence));
        }
        Ok(())
    }

    /// Says which servers have an entry of a leader's log.
    pub(super) fn tell_entry(&mut self, leader: NodeId, index: u64) {
        let Some(operation) = self.operation_at(leader, index).filter(|it| !it.is_read()) else { return };
        let holders = self.servers().filter(|id| self.operation_at(*id, index) == Some(operation)).collect();
        let holders = self.list(&holders);
        let value = self.content(&operation);
        let sentence = if !self.past.is_committed((index, operation)) {
            say!("{value} is on {holders}, and not committed.", value, holders)
        } else if self.entries_from(leader, index).first().is_some_and(|cell| !cell.settled) {
            say!(
                "{value} is on {holders}. It is committed, though {name} does not know that yet.",
                value,
                holders,
                name = self.name(leader)
            )
        } else {
            say!("{value} is on {holders}.", value, holders)
        };
        self.sum_up(sentence);
    }

    /// Says why no replica has a write that was just acknowledged.
    pub(super) fn tell_later_timestamp(&mut self, write: &Operation) {
        if !self.run.fault_schedule().iter().any(|entry| matches!(entry.what, Intervention::ClockOffset(..)))
        {
            return;
        }
        let held = self.holders_of(write.key);
        let held = Vec::from_iter(held.values().flatten().map(|value| Operation::write(write.key, *value)));
        if let Some(kept) = held.first().filter(|_| !held.contains(write) && !write.is_delete()) {
            self.sum_up(say!(
                "The replicas keep {kept}, because its timestamp is later than that of {value}.",
                kept = self.content(kept),
                value = self.content(write)
            ));
        }
    }

    /// What each replica has under a key. Taking it out of the map would link the code that rebalances a B-tree.
    fn holders_of(&self, key: u32) -> BTreeMap<NodeId, Vec<i64>> {
        self.run.replicas().get_mut(&key).map(std::mem::take).unwrap_or_default()
    }

    /// Says which replicas have what a write stores.
    pub(super) fn tell_replicas(&mut self, write: &Operation) {
        let held = self.holders_of(write.key);
        let has_it = |values: &[i64]| {
            values.iter().any(|value| write.is_delete() || write.value == Value::Number(*value))
        };
        let holders = held.iter().filter(|(_, values)| has_it(values)).map(|(id, _)| self.name(*id));
        let holders = joined(holders, "");
        self.sum_up(if write.is_delete() && held.values().all(Vec::is_empty) {
            say!("No running replica has {key} any more.", key = shown_key(write.key))
        } else if write.is_delete() {
            say!("{key} is still on {holders}.", holders, key = shown_key(write.key))
        } else if holders.is_empty() {
            say!("{value} is on no running replica.", value = self.content(write))
        } else {
            say!("{value} is on {holders}.", holders, value = self.content(write))
        });
        let beside = held.values().filter(|values| !write.is_delete() && has_it(values)).flatten();
        if let Some(other) = beside.copied().find(|value| write.value != Value::Number(*value)) {
            self.say(say!(
                "{value} stays too, because a write replaces only what its client has seen.",
                value = self.content(&Operation::write(write.key, other))
            ));
        }
    }
}
