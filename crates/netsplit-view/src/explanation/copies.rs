//! Who has held a written value, and what has destroyed each copy.

use std::collections::BTreeSet;

use netsplit_scenarios::pausing::pause;
use netsplit_sim::describe::state_facts::EntryKind;
use netsplit_sim::describe::{LogKind, Window};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{OpRow, Operation, Value};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::{Case, REPLAYED_AT_ONCE};
use super::proof::Reach;
use super::scene::Scene;

/// Listing what the servers hold is slow. So after this many steps of a write, it is done only now and then, and the
/// steps in between are replayed one by one if something has changed.
const CLOSELY_FOLLOWED: u64 = 400;
/// A new entry is among so many at the end of a log.
const END_OF_LOG: u64 = 16;

/// A value at one server.
#[derive(Clone, Copy)]
pub(super) struct ValueCopy {
    pub(super) server: NodeId,
    pub(super) stored: Step,
    pub(super) destroyed: Option<Step>,
    /// Whether it is a log entry that its server knows to be committed. A snapshot may replace it, but keeps it.
    pub(super) is_final: bool,
    /// Whether a snapshot has taken its place, which does not show whether it was committed.
    pub(super) is_compacted: bool,
}

/// Where the first log that had a write has it.
#[derive(Clone, Copy)]
struct Place {
    index: u64,
    epoch: u64,
}

/// What a server has of a write.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Holding {
    Nothing,
    Open,
    Final,
    Snapshot,
}

impl ValueCopy {
    pub(super) fn exists_at(&self, step: Step) -> bool {
        self.stored <= step && self.destroyed.is_none_or(|destroyed| destroyed > step)
    }
}

impl Case {
    /// The copies of a write up to the end. There are none if the protocol does not show what its servers hold.
    pub(super) async fn copies(&mut self, write: &OpRow) -> Result<Vec<ValueCopy>, Stopped> {
        let (mut copies, mut place) = (Vec::new(), None);
        if !self.run.facts().shows_replicas() && self.run.facts().log().is_none() {
            return Ok(copies);
        }
        let mut step = write.invoked.step;
        let mut closely_until = step.0 + CLOSELY_FOLLOWED;
        while step < self.end {
            let stride = if step.0 < closely_until { 1 } else { 8 * u64::from(REPLAYED_AT_ONCE) };
            let next = Step(step.0 + stride).min(self.end);
            self.go(next).await?;
            let mut now = copies.clone();
            let has_changed = self.look_for(&write.operation, &mut place, &mut now);
            if has_changed && next.0 > step.0 + 1 {
                closely_until = next.0;
                continue;
            }
            (copies, step) = (now, next);
            pause().await;
        }
        Ok(copies)
    }

    /// Brings the copies up to the cursor. Returns whether one has come or gone.
    fn look_for(&self, write: &Operation, place: &mut Option<Place>, copies: &mut Vec<ValueCopy>) -> bool {
        let (run, mut has_changed) = (&*self.run, false);
        let replicas =
            run.facts().shows_replicas().then(|| run.replicas().remove(&write.key).unwrap_or_default());
        // A crashed server may still have its copy on its disk.
        for server in run.topology().servers().filter(|server| run.status(*server) != Status::Crashed) {
            let copy = copies.iter_mut().find(|copy| copy.server == server && copy.destroyed.is_none());
            let holding = match &replicas {
                _ if copy.as_ref().is_some_and(|copy| copy.is_final) => continue,
                Some(replicas) => {
                    let mut held = replicas.get(&server).into_iter().flatten();
                    if held.any(|it| Value::Number(*it) == write.value) {
                        Holding::Open
                    } else {
                        Holding::Nothing
                    }
                }
                None => self.look_in_log(server, write, place),
            };
            let holds = matches!(holding, Holding::Open | Holding::Final);
            has_changed |= holds != copy.is_some();
            let now = |stored| ValueCopy {
                server,
                stored,
                destroyed: (!holds).then_some(run.step()),
                is_final: holding == Holding::Final,
                is_compacted: holding == Holding::Snapshot,
            };
            match copy {
                Some(copy) => *copy = now(copy.stored),
                None if holds => copies.push(now(run.step())),
                None => {}
            }
        }
        has_changed
    }

    /// What a server's log has of a write's first entry.
    fn look_in_log(&self, server: NodeId, write: &Operation, place: &mut Option<Place>) -> Holding {
        let window = Window { first: place.map(|it| it.index), width: place.map_or(END_OF_LOG, |_| 1) };
        let view = self.run.node_in(server, window);
        let facts = self.run.state_facts().server(server, &view);
        let Some(log) = view.logs().next() else { return Holding::Nothing };
        let cell = |index: u64| log.entries.iter().find(|cell| cell.index == index);
        let own = facts.operations.iter().find(|(_, operation)| operation == write);
        let Some(entry) = own.and_then(|(index, _)| cell(*index)) else {
            let is_compacted = |Place { index, .. }| {
                facts.entries.contains(&(index, EntryKind::Snapshot))
                    || index <= log.settled && cell(index).is_none()
            };
            return if place.is_some_and(is_compacted) { Holding::Snapshot } else { Holding::Nothing };
        };
        let first = place.get_or_insert(Place { index: entry.index, epoch: entry.epoch });
        // A retry may put the same write at the same index. In a slot, that is still the same proposal.
        if entry.epoch != first.epoch && self.run.facts().log() == Some(LogKind::Matching) {
            return Holding::Nothing;
        }
        if log.settled >= entry.index { Holding::Final } else { Holding::Open }
    }

    /// What has destroyed a copy in this step.
    pub(super) fn destruction(&self, server: NodeId, step: Step, value: &str) -> Scene {
        let mut scene = Scene::at(step);
        if matches!(self.tape.event(step).kind, Some(EventKind::Intervene { .. })) {
            self.outages(&BTreeSet::from([server]), step..=step).into_iter().for_each(|it| scene.append(it));
        } else {
            self.prove(&mut scene, step, Reach::TRIGGER);
            let trigger = self.tape.event(step).handles.map(|index| &self.tape.messages[index]);
            let heard = trigger.map(|it| say!("{server} hears from {other}.", server, other = it.from()));
            // The notes of a log speak of indices, where a reader sees values.
            scene.sentences.extend(self.noted(step).filter(|_| self.run.facts().log().is_none()).or(heard));
        }
        scene.say(say!("{server} no longer has {value}.", server, value));
        scene
    }
}
