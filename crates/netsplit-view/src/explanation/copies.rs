//! Who has held a written value, and what has destroyed each copy.

use std::collections::BTreeSet;

use netsplit_scenarios::pausing::pause;
use netsplit_sim::describe::Window;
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
}

impl ValueCopy {
    pub(super) fn exists_at(&self, step: Step) -> bool {
        self.stored <= step && self.destroyed.is_none_or(|destroyed| destroyed > step)
    }
}

impl Case {
    /// The copies of a write up to the end. There are none if the protocol does not show what its servers hold.
    pub(super) async fn copies(&mut self, write: &OpRow) -> Result<Vec<ValueCopy>, Stopped> {
        let (mut copies, mut index) = (Vec::new(), None);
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
            let has_changed = self.look_for(&write.operation, &mut index, &mut now);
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
    fn look_for(&self, write: &Operation, index: &mut Option<u64>, copies: &mut Vec<ValueCopy>) -> bool {
        let (run, mut has_changed) = (&*self.run, false);
        let replicas =
            run.facts().shows_replicas().then(|| run.replicas().remove(&write.key).unwrap_or_default());
        // A crashed server may still have its copy on its disk.
        for server in run.topology().servers().filter(|server| run.status(*server) != Status::Crashed) {
            let copy = copies.iter_mut().find(|copy| copy.server == server && copy.destroyed.is_none());
            let (holds, is_final) = match &replicas {
                _ if copy.as_ref().is_some_and(|copy| copy.is_final) => continue,
                Some(replicas) => {
                    let mut held = replicas.get(&server).into_iter().flatten();
                    (held.any(|number| Value::Number(*number) == write.value), false)
                }
                None => self.look_in_log(server, write, index),
            };
            has_changed |= holds != copy.is_some();
            match copy {
                Some(copy) => (copy.destroyed, copy.is_final) = ((!holds).then_some(run.step()), is_final),
                None if holds => {
                    copies.push(ValueCopy { server, stored: run.step(), destroyed: None, is_final });
                }
                None => {}
            }
        }
        has_changed
    }

    /// Whether a server's log has a write, and knows it to be committed. `index` is where another log has it.
    fn look_in_log(&self, server: NodeId, write: &Operation, index: &mut Option<u64>) -> (bool, bool) {
        let view = self.run.node_in(server, Window { first: *index, width: index.map_or(END_OF_LOG, |_| 1) });
        let operations = self.run.state_facts().server(server, &view).operations;
        let Some((own, _)) = operations.iter().find(|(_, operation)| operation == write) else {
            return (false, false);
        };
        *index = Some(*own);
        (true, view.logs().any(|log| log.settled >= *own))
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
