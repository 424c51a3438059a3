//! Timers that matter: one that runs out because a message is lost, and one that is set for longer each time.

use netsplit_sim::event::EventKind;
use netsplit_sim::id::Step;
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::Case;
use super::scene::Scene;
use crate::diagram::story::{Change, TextStyle};
use crate::format;

/// So many of a timer's latest rounds are compared.
const MOST_ROUNDS: usize = 16;
/// Random timeouts grow by chance, but hardly so often in a row, and by this factor.
const LEAST_ROUNDS: usize = 4;
const LEAST_FACTOR: u64 = 4;

impl Case {
    /// Begins a scene with the timer that has set it off, if its server has missed a message while it ran.
    pub(super) fn add_timeout(&self, scene: &mut Scene) {
        let step = self.tape.event(scene.at).origin;
        let event = self.tape.event(step);
        let Some(EventKind::Timer { node, .. }) = event.kind else { return };
        let missed =
            self.tape.find(event.cause.unwrap_or_default()..=step, |it| it.to() == node && it.is_blocked());
        if let Some(timeout) =
            self.trigger(step).filter(|it| !missed.is_empty() && !scene.sentences.contains(it))
        {
            scene.sentences.insert(0, timeout);
            scene.marks.push((step, node, Change::Mark(TextStyle::Note.of(say!("timeout")))));
        }
    }

    /// The earlier rounds of the timer that runs out in a step, if each was longer than the one before.
    pub(super) async fn growing_timer(&mut self, step: Step) -> Result<Option<Scene>, Stopped> {
        let kind = self.tape.event(step).kind;
        let Some(EventKind::Timer { node, timer, .. }) = kind else { return Ok(None) };
        let Some(name) = self.run.about().timers.get(usize::from(timer.0)).map(|it| it.name) else {
            return Ok(None);
        };
        let earlier =
            (self.tape.first().0..step.0).rev().map(Step).filter(|it| self.tape.event(*it).kind == kind);
        let mut rounds = Vec::new();
        for step in Vec::from_iter(earlier.take(MOST_ROUNDS)).into_iter().rev() {
            self.go(step).await?;
            let set = self.run.timers(node).into_iter().find(|it| it.timer == timer);
            let length = set.map(|it| it.due_at.since(it.set_at));
            if length <= rounds.last().map(|(_, before)| *before) {
                rounds.clear();
            }
            rounds.extend(length.map(|length| (step, length)));
        }
        let [first, second, .., last] = rounds[..] else { return Ok(None) };
        if rounds.len() < LEAST_ROUNDS || last.1.0 / LEAST_FACTOR < first.1.0 {
            return Ok(None);
        }
        let mut scene = Scene::at(last.0);
        for (step, length) in [first, second, last] {
            let words = format!("{name} {}", format::elapsed(length));
            scene.marks.push((step, node, Change::Mark(TextStyle::Note.of(words))));
        }
        scene.say(say!(
            "{node} sets the timer “{name}” for longer each time: from {first} to {last} in {count} rounds.",
            node,
            name,
            first = format::elapsed(first.1),
            last = format::elapsed(last.1),
            count = rounds.len()
        ));
        Ok(Some(scene))
    }
}
