//! What a line has changed, in words. That is decided from the run, and from the states before and after the line.

use netsplit_checkers::history::Row;
use netsplit_scenarios::assessment::{Loss, WriteFate, Writes, missed_write};
use netsplit_scenarios::registry::judge;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::history::{OpRow, Operation, Outcome as Answer};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::note::Note;
use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

use super::outcome::without_section;
use super::state::{Card, Ending, Entry, State, Tile};
use super::{Outcome, Setback};
use crate::diagram::servers::is_script;
use crate::format;
use crate::stage::held_values::ValueColours;

/// How things stood before a line.
pub(super) struct Before {
    pub(super) state: State,
    step: Step,
    /// The writes that were lost, or had lost a conflict.
    pub(super) gone: Vec<Row>,
    /// Whether a script's property was false.
    is_broken: bool,
}

impl Before {
    pub(super) fn new(run: &dyn Run, state: State) -> Self {
        let gone = Writes::of(run).gone().map(|(row, _)| row).collect();
        Self { state, step: run.step(), gone, is_broken: broken_again(run).is_some() }
    }
}

/// A run reports only the first violation of a property.
fn broken_again(run: &dyn Run) -> Option<Note> {
    run.violations().first().and_then(|_| run.checks().script()?.broken_property())
}

pub(super) fn change_of_walls(before: &State, now: &State) -> Option<String> {
    let sentence =
        if now.cuts.is_empty() { say!("The wall is gone.") } else { say!("No message crosses the wall.") };
    (now.cuts != before.cuts).then(|| sentence.to_owned())
}

/// One line, by its effects.
pub(super) struct Change<'a> {
    pub(super) run: &'a dyn Run,
    pub(super) draft: &'a Draft,
    pub(super) before: &'a Before,
    pub(super) now: &'a State,
}

impl Change<'_> {
    fn name(&self, id: NodeId) -> String {
        let names =
            self.run.names().filter(|names| !id.is_client() || usize::from(id.index()) < names.clients.len());
        names.map_or_else(|| say!("The client").to_owned(), |names| names.node(id))
    }

    fn cards(&self) -> impl Iterator<Item = (NodeId, &Card, &Card)> {
        let pairs = self.before.state.cards.iter().zip(&self.now.cards);
        self.run.topology().servers().zip(pairs).map(|(id, (before, now))| (id, before, now))
    }

    /// The names of the servers for which something is so, and their number.
    fn those(&self, is_meant: &dyn Fn(NodeId, &Card, &Card) -> bool) -> Option<(String, usize)> {
        let meant = self.cards().filter(|(id, before, now)| is_meant(*id, before, now));
        let names = Vec::from_iter(meant.map(|(id, ..)| self.name(id)));
        (!names.is_empty()).then(|| (format::joined(&names), names.len()))
    }

    fn value(&self, row: &OpRow) -> String {
        Tile::of_request(self.run, row, &ValueColours::default()).map(|tile| tile.label).unwrap_or_default()
    }

    pub(super) fn violation(&self) -> Option<Outcome> {
        let sentence = |note: &Note| match without_section(&self.run.about().sentence(note)) {
            claim if self.run.facts().is_unmet_claim(note.rule) => {
                say!("This is now false: “{claim}”", claim)
            }
            sentence => sentence,
        };
        let new = self.run.violations().iter().filter(|(at, _)| at.step > self.before.step);
        let new = new.map(|(_, it)| (&self.run.about().properties[usize::from(it.property)], it.note));
        if let Some((property, note)) = new.min_by_key(|(property, _)| !property.headline) {
            return Some(Outcome::alarm(sentence(&note), Subject::Property(property.name.to_owned())));
        }
        let text = sentence(&broken_again(self.run).filter(|_| !self.before.is_broken)?);
        Some(Outcome::alarm(text.clone(), Subject::State(text)))
    }

    pub(super) fn loss(&self) -> Option<Outcome> {
        let writes = Writes::of(self.run);
        let (row, fate) =
            writes.lost().chain(writes.gone()).find(|(row, _)| !self.before.gone.contains(row))?;
        let write = &self.run.history()[row];
        let value = self.value(write);
        let text = match (fate, self.those(&|_, _, card| card.writes.contains(&write.operation))) {
            (WriteFate::LostConflict(winner), _) => say!(
                "The write of {value} was done, but it has lost a conflict with {winner}.",
                value,
                winner = self.value(&self.run.history()[winner])
            ),
            (WriteFate::Lost(Loss::Abandoned), Some((servers, _))) => say!(
                "The write of {value} was done, but the others go on without it. It is only on {servers}.",
                value,
                servers
            ),
            _ => say!("The write of {value} was done, but now it is lost.", value),
        };
        Some(Outcome::alarm(text, Subject::Request(write.invoked.step)))
    }

    pub(super) fn own_request(&self) -> Option<Outcome> {
        let row = self.run.history().last().filter(|row| row.invoked.step > self.before.step)?;
        let (name, value) = (self.name(row.client), self.value(row));
        let why = Subject::Request(row.invoked.step);
        let is_inconsistent =
            self.now.results.iter().any(|it| (it.client, it.ending) == (row.client, Ending::Inconsistent));
        let ending = if is_inconsistent { Ending::Inconsistent } else { Ending::of(self.run, row) };
        let inconsistency = || {
            judge::headline(&self.draft.played().record.scenario).map_or(why.clone(), Subject::Inconsistency)
        };
        let mut outcome = match ending {
            Ending::Done if row.operation.is_delete() => {
                Outcome::plain(say!("The delete is done.").to_owned())
            }
            Ending::Done | Ending::Lost => Outcome::plain(say!("{name} wrote {value}.", name, value)),
            Ending::Read => Outcome::plain(say!("{name} read {value}.", name, value)),
            Ending::Stale => {
                let missed = missed_write(self.run, row)?;
                let (writer, newer) = (self.name(missed.client), self.value(missed));
                let text = match self.run.names() {
                    Some(names)
                        if usize::from(missed.client.index()) < names.clients.len()
                            && !missed.operation.is_delete() =>
                    {
                        say!(
                            "{name} read {value}, but {writer} had written {newer}.",
                            name,
                            value,
                            writer,
                            newer
                        )
                    }
                    _ => say!("{name} read {value}, which is stale.", name, value),
                };
                Outcome::alarm(text, why)
            }
            Ending::Older => Outcome::alarm(
                say!("{name} read {value}, after a newer value had been read.", name, value),
                inconsistency(),
            ),
            Ending::Inconsistent => Outcome::alarm(
                say!("{name} read {value}, which a single copy could not have returned.", name, value),
                inconsistency(),
            ),
            Ending::Waits => Outcome::plain(say!("{name} waits for an answer.", name)),
            Ending::Refused => Outcome::alarm(say!("{name} was refused.", name), why),
            Ending::NoAnswer => Outcome::alarm(say!("{name} got no answer.", name), why),
        };
        let is_served =
            matches!(row.returned_by(self.run.step()), Some((_, Answer::Ok(_) | Answer::Many(_))));
        if let Some(setback) = (!is_served).then(|| Setback::of(self.draft, self.run, row)).flatten() {
            outcome.blame(setback.sentence(self.run), setback);
        }
        let more = match ending {
            // What the cards have is not of a write that was refused, even if it is the same value.
            Ending::Refused => None,
            Ending::Stale if let Some(sentence) = self.caught_up_since(row) => Some(sentence),
            _ if row.operation.is_read() => {
                self.overlap().or_else(|| self.failed_write(row)).or_else(|| self.written_back())
            }
            _ => self.siblings(row).or_else(|| self.copies(row)),
        };
        more.into_iter().for_each(|sentence| outcome.add(&sentence));
        Some(outcome)
    }

    /// The system runs on after a stale read, so the cards may no longer show where its value came from.
    fn caught_up_since(&self, read: &OpRow) -> Option<String> {
        let missed = missed_write(self.run, read)?.operation;
        let (servers, count) = self.those(&|_, before, now| now.has(&missed) && !before.has(&missed))?;
        Some(say!("{servers} {count, plural, one {has} other {have}} caught up since.", servers, count))
    }

    /// Why a write has not replaced the value before it.
    fn siblings(&self, write: &OpRow) -> Option<String> {
        let is_sibling = |other: &&Operation| other.key == write.operation.key && **other != write.operation;
        let holders = self.now.cards.iter().filter(|card| card.writes.contains(&write.operation));
        let other = holders.flat_map(|card| &card.writes).find(is_sibling)?;
        let value = Tile::of_operation(self.run, other, &ValueColours::default()).label;
        Some(say!("{value} stays too, because a write replaces only what its client has seen.", value))
    }

    /// Where a write has got to.
    fn copies(&self, write: &OpRow) -> Option<String> {
        let tile = Tile::of_request(self.run, write, &ValueColours::default())
            .filter(|_| !write.operation.is_delete())?;
        let entry = |card: &Card| card.log.iter().rfind(|it| it.operation == Some(write.operation)).cloned();
        let (servers, count) = self.those(&|_, _, card| card.has(&write.operation))?;
        let is_open = self.now.cards.iter().filter_map(entry).any(|entry| entry.tile.is_open);
        Some(if is_open {
            say!("{value} is not committed.", value = tile.label)
        } else if self.now.cards.iter().any(|card| entry(card).is_some()) {
            say!("{value} is committed, and is on {servers}.", value = tile.label, servers)
        } else if count < self.now.cards.len() {
            say!(
                "Only {servers} {count, plural, one {has} other {have}} {value}.",
                servers,
                count,
                value = tile.label
            )
        } else {
            say!(
                "{count, plural, =1 {{servers} has} =2 {Both servers have} other {All servers have}} {value}.",
                count,
                servers,
                value = tile.label
            )
        })
    }

    /// A read is easily taken for stale if the last write has not been done. A switch can change that unnoticed.
    fn failed_write(&self, read: &OpRow) -> Option<String> {
        let is_rival = |row: &&OpRow| !row.operation.is_read() && row.operation.key == read.operation.key;
        let write = self
            .run
            .history()
            .iter()
            .rfind(is_rival)
            .filter(|_| Ending::of(self.run, read) == Ending::Read)?;
        let value = Some(self.value(write)).filter(|value| *value != self.value(read))?;
        match Ending::of(self.run, write) {
            Ending::Refused => Some(say!("The write of {value} was refused.", value)),
            Ending::NoAnswer | Ending::Waits => Some(say!("The write of {value} has had no answer.", value)),
            _ => None,
        }
    }

    /// The copies that a read has brought up to date. In a log, a read is no news.
    fn written_back(&self) -> Option<String> {
        self.catching_up().filter(|_| self.run.facts().log().is_none())
    }

    /// Why a read that asks only some servers has seen the last write.
    fn overlap(&self) -> Option<String> {
        let [write, read] = &self.now.answered[..] else { return None };
        let is_partial = |servers: usize| servers < self.now.cards.len();
        let has_choice = self.now.cards.iter().any(|card| card.values != self.now.cards[0].values);
        let (servers, count) =
            self.those(&|id, _, _| write.servers.contains(&id) && read.servers.contains(&id))?;
        (has_choice && is_partial(write.servers.len()) && read.servers.len() > 1)
            .then(|| say!("{servers} {count, plural, one {is} other {are}} in both groups.", servers, count))
    }

    /// Why a candidate has lost, if a voter has said so.
    pub(super) fn refused_vote(&self) -> Option<String> {
        let has_lost = self.cards().any(|(_, before, now)| now.is_candidate && before.epoch != now.epoch);
        let mut notes =
            (self.before.step.0 + 1..=self.run.step().0).flat_map(|step| self.run.notes(Step(step)));
        let refusal =
            notes.find(|note| has_lost && self.run.facts().sequences().objections.contains(&note.rule))?;
        Some(self.run.about().sentence(refusal))
    }

    /// A request of an earlier line that has ended in this one.
    pub(super) fn earlier_request(&self) -> Option<String> {
        let has_ended = |row: &&OpRow| {
            row.invoked.step <= self.before.step
                && row.returned_by(self.before.step).is_none()
                && matches!(Ending::of(self.run, row), Ending::Done)
        };
        let row = self.run.history().iter().rfind(has_ended)?;
        Some(say!("The write of {value} is done.", value = self.value(row)))
    }

    pub(super) fn fault(&self) -> Option<String> {
        let of_servers =
            |status| self.those(&|_, before, now| now.status == status && before.status != status);
        Some(if let Some((servers, count)) = of_servers(Status::Crashed) {
            say!("{servers} {count, plural, one {is} other {are}} down.", servers, count)
        } else if let Some((servers, count)) = of_servers(Status::Paused) {
            say!("{servers} {count, plural, one {is} other {are}} paused.", servers, count)
        } else if let Some((servers, count)) = of_servers(Status::Up) {
            say!("{servers} {count, plural, one {is} other {are}} back.", servers, count)
        } else {
            return change_of_walls(&self.before.state, self.now);
        })
    }

    /// Who has begun to lead, and who has ceased to.
    pub(super) fn leadership(&self) -> Vec<String> {
        let mut news = Vec::new();
        let has_taken_over =
            |before: &Card, now: &Card| now.is_leader && (!before.is_leader || before.epoch != now.epoch);
        let new_leader = self.those(&|_, before, now| has_taken_over(before, now));
        let old_leader = self.those(&|_, before, now| now.is_leader && !has_taken_over(before, now));
        match (new_leader, old_leader) {
            (Some((name, _)), old) if !is_script(self.run) && self.run.facts().log().is_some() => {
                news.push(say!("{name} is elected.", name));
                news.extend(old.map(|(name, _)| say!("{name} still believes that it leads.", name)));
            }
            // Without terms, nothing says which of two leaders is the later.
            (Some((one, _)), Some((other, _))) => {
                news.push(say!("{one} and {other} both believe that they lead.", one, other));
            }
            _ => {}
        }
        let steps_down =
            |before: &Card, now: &Card| before.is_leader && !now.is_leader && now.status == Status::Up;
        let deposed = self.those(&|_, before, now| steps_down(before, now));
        news.extend(deposed.map(|(name, _)| say!("{name} steps down.", name)));
        news
    }

    /// What else a line without a request has changed.
    pub(super) fn side_effects(&self) -> Vec<String> {
        let mut news = Vec::new();
        if self.own_request().is_none() {
            news.extend(self.catching_up());
            let stands = self.those(&|_, before, now| now.is_candidate && before.epoch != now.epoch);
            news.extend(stands.map(|(servers, count)| {
                say!(
                    "{servers} {count, plural, one {stands} other {stand}} for election in vain.",
                    servers,
                    count
                )
            }));
        }
        news
    }

    /// The writes that a server has taken out of its log.
    pub(super) fn discards(&self) -> Option<String> {
        self.cards().find_map(|(id, before, now)| self.discard(id, before, now))
    }

    fn discard(&self, server: NodeId, before: &Card, now: &Card) -> Option<String> {
        let is_gone = |old: &&Entry| {
            old.tile.is_open
                && now.log.first().is_none_or(|first| first.index <= old.index)
                && now.log.iter().all(|new| (new.index, new.operation) != (old.index, old.operation))
        };
        let writes = before.log.iter().filter(|entry| entry.operation.is_some_and(|it| !it.is_read()));
        let gone = Vec::from_iter(writes.filter(is_gone).map(|entry| entry.tile.label.clone()));
        (!gone.is_empty()).then(|| {
            say!("{name} discards {values}.", name = self.name(server), values = format::joined(&gone))
        })
    }

    fn catching_up(&self) -> Option<String> {
        let has_news = |before: &Card, now: &Card| {
            let has_write = |it: &Entry| {
                it.operation.is_some() && before.log.iter().all(|old| old.operation != it.operation)
            };
            now.status == Status::Up && (now.values != before.values || now.log.iter().any(has_write))
        };
        let (servers, count) = self.those(&|_, before, now| has_news(before, now))?;
        let (_, _, first) = self.cards().find(|(_, before, now)| has_news(before, now))?;
        let is_same =
            self.cards().all(|(_, before, now)| !has_news(before, now) || now.values == first.values);
        Some(match &first.values[..] {
            [only] if is_same && !only.label.is_empty() => {
                say!(
                    "{servers} now {count, plural, one {has} other {have}} {contents}.",
                    servers,
                    count,
                    contents = only.label
                )
            }
            _ => say!("{servers} {count, plural, one {catches} other {catch}} up.", servers, count),
        })
    }
}
