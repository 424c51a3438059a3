//! Servers, values, rules and answers, in the author's names.

use netsplit_sim::describe::{shown_key, shown_value};
use netsplit_sim::history::{OpRow, Operation, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::note::Note;
use netsplit_words::say;

use super::Player;
use super::claims::returned;
use crate::sequence::line::Nodes;

/// `A, B and C`.
pub(in crate::sequence) fn joined(parts: impl Iterator<Item = String>, if_none: &str) -> String {
    match &Vec::from_iter(parts)[..] {
        [] => if_none.to_owned(),
        [only] => only.clone(),
        [first @ .., last] => say!("{first} and {last}", last, first = first.join(", ")),
    }
}

impl Player<'_> {
    pub(super) fn name(&self, id: NodeId) -> String {
        self.plan.names.node(id)
    }

    pub(super) fn list(&self, nodes: &Nodes) -> String {
        joined(nodes.iter().map(|id| self.name(*id)), say!("nobody"))
    }

    /// The term or the ballot that a server is in: `term 3`, or `ballot 3/S1`.
    pub(super) fn epoch_name(&self, server: NodeId) -> String {
        self.name_of_epoch(self.epoch(server), self.owner(server))
    }

    pub(super) fn name_of_epoch(&self, number: u64, owner: Option<NodeId>) -> String {
        let name = say!(
            "{epoch, select, ballot {ballot} term {term} other {{epoch}}} {number}",
            epoch = self.plan.facts.consensus.map_or("", |facts| facts.epoch),
            number
        );
        match owner {
            Some(owner) => format!("{name}/{}", self.name(owner)),
            None => name,
        }
    }

    /// `A, B and C`, or `nothing`.
    pub(super) fn listed(&self, writes: &[Operation]) -> String {
        joined(writes.iter().map(|write| self.content(write)), say!("nothing"))
    }

    /// What a write stores, with its key unless a word alone says enough.
    pub(super) fn content(&self, write: &Operation) -> String {
        let value = shown_value(write.value);
        if self.plan.names.keys.len() == 1 && value.starts_with(char::is_alphabetic) {
            return value;
        }
        format!("{}={value}", shown_key(write.key))
    }

    /// A rule's sentence with its section.
    pub(super) fn rule(&self, note: &Note) -> String {
        let about = self.run.about();
        let sentence = about.sentence(note);
        match about.rules[usize::from(note.rule)].section {
            "" => sentence,
            section => format!("{} ({section}).", sentence.trim_end_matches('.')),
        }
    }

    /// How a request stands.
    pub(super) fn answer(&self, row: &OpRow) -> String {
        let client = self.plan.names.clients.get(usize::from(row.client.index()));
        let named = client.is_some();
        let client = client.map_or("", String::as_str);
        let values = returned(row);
        let outcome = match &row.returned {
            _ if values.is_some() => "ok",
            None => "open",
            Some((_, Outcome::Fail)) => "refused",
            Some(_) => "unknown",
        };
        match row.operation {
            read if read.is_read() => say!(
                "{named, select, true {{client}'s} other {The}} read {outcome, select, \
                 ok {returns {values}} open {has no answer} refused {is refused} \
                 other {is given up, with its outcome unknown}}.",
                named,
                client,
                outcome,
                values = self.listed(&values.unwrap_or_default())
            ),
            delete if delete.is_delete() => say!(
                "{named, select, true {{client}'s} other {The}} delete {outcome, select, \
                 ok {is acknowledged} open {has no answer} refused {is refused} \
                 other {is given up, with its outcome unknown}}.",
                named,
                client,
                outcome
            ),
            write => say!(
                "{named, select, true {{client}'s} other {The}} write of {value} {outcome, select, \
                 ok {is acknowledged} open {has no answer} refused {is refused} \
                 other {is given up, with its outcome unknown}}.",
                named,
                client,
                outcome,
                value = self.content(&write)
            ),
        }
    }
}
