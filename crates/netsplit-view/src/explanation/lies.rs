//! Who has lied, and what each of the others was told.

use std::collections::BTreeSet;

use netsplit_scenarios::edit::code;
use netsplit_sim::id::Step;
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::Case;
use super::scene::Scene;
use crate::tape::Flight;

/// The most lies of an explanation, and the most receivers of each.
const MOST_LIES: usize = 2;
const MOST_RECEIVERS: usize = 3;

impl Case {
    /// The lies that have reached a node of these scenes: the first about their requests, or else the last.
    pub(super) async fn lies(&mut self, scenes: &[Scene]) -> Result<Vec<Scene>, Stopped> {
        let last = scenes.last().map_or(self.end, |scene| scene.at);
        let requests = Vec::from_iter(scenes.iter().flat_map(|scene| &scene.requests));
        let mut nodes = self.servers_in(scenes);
        nodes.extend(requests.iter().map(|row| row.client));
        let told = self.tape.find(self.tape.first()..=last, |it| {
            let is_relevant = requests.is_empty() || requests.iter().any(|row| row.invoked.step == it.origin);
            is_relevant && nodes.contains(&it.to()) && it.handled_by(last).is_some() && self.is_lie(it)
        });
        let steps = BTreeSet::from_iter(told.iter().map(|index| self.tape.messages[*index].decided));
        let mut lies = Vec::new();
        let skipped = if requests.is_empty() { steps.len().saturating_sub(1) } else { 0 };
        for step in steps.into_iter().skip(skipped).take(MOST_LIES) {
            let mut scene = Scene::at(step);
            let own = told.iter().filter(|index| self.tape.messages[**index].decided == step);
            for &index in Vec::from_iter(own.take(MOST_RECEIVERS)) {
                let flight = self.tape.messages[index];
                let (from, to) = (flight.from(), flight.to());
                scene.say(
                    self.stated_lie(step)
                        .unwrap_or_else(|| say!("{from} does not follow the protocol.", from)),
                );
                self.noted(step)
                    .filter(|_| code::is_script(&*self.run))
                    .into_iter()
                    .for_each(|it| scene.say(it));
                self.go(flight.sent).await?;
                let what = say!("“{name}”", name = self.label(index, None));
                scene.say(say!("{from} sends {what} to {to}.", from, what, to));
                scene.messages.insert(index);
            }
            lies.push(scene);
        }
        Ok(lies)
    }

    /// A script states no rules, so whatever its liar finds worth a sentence counts.
    fn is_lie(&self, flight: &Flight) -> bool {
        let role = self.role_at(flight.from(), flight.sent);
        role.is_some_and(|(_, role)| self.run.facts().is_liar(role))
            && (self.stated_lie(flight.decided).is_some()
                || code::is_script(&*self.run) && self.noted(flight.decided).is_some())
    }

    fn stated_lie(&self, step: Step) -> Option<String> {
        let lies = self.run.facts().evidence().lies;
        let (_, note) = self.tape.notes_in(step..=step).iter().find(|(_, note)| lies.contains(&note.rule))?;
        Some(self.sentence(note))
    }
}
