//! Who has held a written value, and what has destroyed each copy.

use std::collections::BTreeSet;

use netsplit_scenarios::assessment::{Copies, ValueCopy};
use netsplit_scenarios::pausing::pause;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::{Case, REPLAYED_AT_ONCE};
use super::proof::Reach;
use super::scene::Scene;

/// Listing what the servers hold is slow. So after this many steps of a write, it is done only now and then, and the
/// steps in between are replayed one by one if something has changed.
const CLOSELY_FOLLOWED: u64 = 400;

impl Case {
    /// The copies of a write up to the end. There are none if the protocol does not show what its servers hold.
    pub(super) async fn copies(&mut self, write: &OpRow) -> Result<Vec<ValueCopy>, Stopped> {
        let mut copies = Copies::of(write.operation);
        if !self.run.facts().shows_replicas() && self.run.facts().log().is_none() {
            return Ok(copies.all);
        }
        let mut step = write.invoked.step;
        let mut closely_until = step.0 + CLOSELY_FOLLOWED;
        while step < self.end {
            let stride = if step.0 < closely_until { 1 } else { 8 * u64::from(REPLAYED_AT_ONCE) };
            let next = Step(step.0 + stride).min(self.end);
            self.go(next).await?;
            let mut now = copies.clone();
            let has_changed = now.follow(&*self.run);
            if has_changed && next.0 > step.0 + 1 {
                closely_until = next.0;
                continue;
            }
            (copies, step) = (now, next);
            pause().await;
        }
        Ok(copies.all)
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
