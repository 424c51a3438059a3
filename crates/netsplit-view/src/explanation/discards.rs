//! A log entry that was never committed: how far it came, and what replaced it.

use std::collections::BTreeSet;
use std::ops::Range;

use netsplit_scenarios::assessment::ValueCopy;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::Step;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Stopped;
use netsplit_words::say;

use super::case::{Case, listed};
use super::proof::Reach;
use super::requests::Served;
use super::scene::{Outline, Scene};
use crate::diagram::story::{Aspect, Cell, Change};
use crate::tape::Flight;

impl Case {
    /// The copies of a write's first log entry, in the order of their storing. There are none if it may be committed.
    pub(super) async fn uncommitted(&mut self, write: &OpRow) -> Result<Vec<ValueCopy>, Stopped> {
        if write.operation.is_read() || self.run.facts().log().is_none() {
            return Ok(Vec::new());
        }
        let copies = self.copies(write).await?;
        Ok(if copies.iter().any(|copy| copy.is_final || copy.is_compacted) { Vec::new() } else { copies })
    }

    /// A write that has succeeded through another entry than its first.
    pub(super) async fn retried(
        &mut self,
        write: &OpRow,
        first: ValueCopy,
        copies: &[ValueCopy],
        served: Served,
    ) -> Result<Outline, Stopped> {
        let Served { scene: mut retry, server, answered, how } = served;
        let (client, value, old) = (write.client, self.value(write), first.server);
        let mut asking =
            Scene { requests: std::mem::take(&mut retry.requests), ..Scene::at(write.invoked.step) };
        asking.say(self.asks(write));
        let attempts = self.tape.chain(write, answered, |it| it.from() == client);
        let is_taken = |flight: &Flight| flight.to() == old && flight.handled_by(first.stored).is_some();
        asking.messages.extend(attempts.iter().copied().rfind(|index| is_taken(&self.tape.messages[*index])));
        let resent = attempts.iter().map(|index| &self.tape.messages[*index]).rfind(|it| it.to() == server);
        let resent = resent.map(|it| it.sent).filter(|sent| *sent > first.stored);
        // The first round is over once the request, or the end of its entry, has reached another server.
        let until = resent.into_iter().chain(first.destroyed).fold(answered, Step::min);
        let mut round = self.obstacle(write, old, Step(until.0.saturating_sub(1))).await?;
        self.tell_copies(&value, copies, &mut asking, &mut round);
        let mut scenes = Vec::from_iter([Some(asking), round].into_iter().flatten());
        let elected = self.leads_since(server, answered).filter(|it| *it >= self.tape.first());
        scenes.extend(elected.map(|it| self.new_leader(write, it)));
        retry.sentences.extend(
            resent.map(|_| say!("{client} sends {value} again, to {server}.", client, value, server)),
        );
        retry.sentences.extend([how, self.gets(write)]);
        scenes.push(retry);
        let mut title = self.title_of_wait(write);
        if let Some((why, mut end)) = self.discard(write, first) {
            title = why;
            end.say(say!("The write takes effect through the entry of {server}.", server));
            scenes.push(end);
        }
        scenes.sort_by_key(|scene| scene.at);
        Ok(Outline { title, scenes, went_well: true, ..Outline::default() })
    }

    /// Says who has appended an entry, and who has got it if those are too few.
    pub(super) fn tell_copies(
        &self,
        value: &str,
        copies: &[ValueCopy],
        asking: &mut Scene,
        round: &mut Option<Scene>,
    ) {
        let Some(first) = copies.first() else { return };
        asking.steps.insert(first.stored);
        asking.say(say!("{server} appends {value} to its log.", server = first.server, value));
        let holders = BTreeSet::from_iter(copies.iter().map(|copy| copy.server));
        if !self.run.state_facts().side(&holders).able {
            let round = round.get_or_insert_with(|| Scene::at(first.stored));
            round.say(say!(
                "The entry is only on {servers}: too few to commit it.",
                servers = listed(holders)
            ));
        }
    }

    /// The election of the leader whose message has replaced an entry.
    pub(super) fn replacing_leader(&self, write: &OpRow, copy: ValueCopy) -> Option<Scene> {
        Some(self.new_leader(write, self.replacing_election(copy)?))
    }

    fn replacing_election(&self, copy: ValueCopy) -> Option<Step> {
        let message = &self.tape.messages[self.tape.event(copy.destroyed?).handles?];
        self.leads_since(message.from(), message.sent).filter(|it| *it >= self.tape.first())
    }

    /// What is said of the last heal among these steps.
    fn heal(&self, steps: Range<Step>) -> Vec<String> {
        let heals = self.interventions(|what| matches!(what, Intervention::RemoveWall(_)));
        heals
            .into_iter()
            .rfind(|heal| steps.contains(&heal.at))
            .map(|heal| heal.sentences)
            .unwrap_or_default()
    }

    /// An election without the silence that has led to it, which the failed round shows.
    fn new_leader(&self, write: &OpRow, elected: Step) -> Scene {
        let mut scene = Scene::at(elected);
        self.prove(&mut scene, elected, Reach::DECISION);
        scene.sentences.extend(self.heal(write.invoked.step..elected));
        scene.sentences.extend(self.noted(elected).or_else(|| self.new_role(elected)));
        scene
    }

    /// The end of a copy, after the heal that has led to it, and the title for that.
    pub(super) fn discard(&self, write: &OpRow, copy: ValueCopy) -> Option<(String, Scene)> {
        let (server, step, value) = (copy.server, copy.destroyed?, self.value(write));
        let mut end = self.destruction(server, step, &value);
        // A heal that precedes the election is told with it.
        let since = self.replacing_election(copy).into_iter().fold(write.invoked.step, Step::max);
        end.sentences.splice(..0, self.heal(since..step));
        end.sentences.pop();
        if self.leads_since(server, copy.stored).is_some() && self.leads_since(server, step).is_none() {
            end.say(say!("{server} is no longer the leader.", server));
        }
        // If another leader has got the request too, the write may live on in a second entry.
        let resent = self.tape.chain(write, self.end, |it| {
            let leads = |arrived| self.leads_since(it.to(), arrived).is_some();
            it.from() == write.client && it.to() != server && it.handled_by(self.end).is_some_and(leads)
        });
        let title = if resent.is_empty() && !self.has_succeeded(write) {
            end.say(say!("{value} was never committed, so {server} discards it.", value, server));
            say!("Why {value} was discarded", value)
        } else {
            end.say(say!(
                "{server} discards its entry for {value}, which was never committed.",
                server,
                value
            ));
            say!("Why {server} discarded its entry for {value}", server, value)
        };
        let entry = Cell { label: value, ..Cell::default() };
        end.marks.push((step, server, Change::Shows(Aspect::Discarded, vec![entry])));
        Some((title, end))
    }
}
