//! Is a box one machine, several, or managed? One question covers all boxes whose labels do not say.

use netsplit_words::say;

use super::draft::{Draft, Origin};
use super::guess::{self, MANAGED};
use super::reading::{Machines, Subject};
use crate::{Kind, Part};

impl Draft {
    pub(super) fn ask_about_machines(&mut self) {
        for at in self.present() {
            if let Some(whole) = self.pieces[at].belongs_to {
                let (whole, part) = (self.pieces[whole].part.clone(), &mut self.pieces[at].part);
                part.set_copies(whole.copies());
                part.managed = whole.managed;
                part.assume_size(whole.is_size_assumed());
            } else if self.kind(at) != Kind::Users && self.pieces[at].origin != Origin::Saved {
                self.count_machines(at);
            }
        }
        if self.answer(Subject::Uncounted).is_none() {
            self.doubt(Subject::Uncounted, say!("is each one machine, several, or managed?"));
        }
    }

    /// The guess that a reader can confirm is one machine.
    pub(super) fn answer(&self, subject: Subject) -> Option<Machines> {
        Some(*Machines::ALL.get(*self.corrections.get(&subject)?).unwrap_or(&Machines::One))
    }

    fn count_machines(&mut self, at: usize) {
        self.use_count_of_subgraph(at);
        let part = &self.pieces[at].part;
        let mut answer = self.answer(Subject::Machines(at));
        if answer.is_none() && part.is_size_assumed() {
            if self.is_provided(at) {
                answer = Some(Machines::Managed);
            } else if part.copies() == 1 {
                self.uncounted.push(at);
                answer = self.answer(Subject::Uncounted);
            }
        }
        let piece = &mut self.pieces[at];
        if let Some(answer) = answer {
            give(&mut piece.part, answer);
            if answer == Machines::Several && piece.part.copies() == 1 {
                self.doubt(Subject::Box(at), say!("this kind of part is one machine, or managed"));
            }
        } else if let Some(count) = piece.words.any_count().filter(|count| *count > piece.part.servers()) {
            self.doubt(Subject::Box(at), &say!("the number {count} in its label was not used", count));
        }
    }

    /// With several parts in a subgraph, its number may be that of the hosts that they share.
    fn use_count_of_subgraph(&mut self, at: usize) {
        let Some(parent) = self.pieces[at].parent.filter(|_| self.pieces[at].part.is_size_assumed()) else {
            return;
        };
        let Some(count) = guess::copies(&self.pieces[parent].words, self.kind(at)) else { return };
        if self.present().into_iter().all(|other| other == at || self.pieces[other].parent != Some(parent)) {
            self.pieces[at].part.set_copies(count);
            self.pieces[at].part.assume_size(false);
        } else {
            let name = self.name(parent);
            self.note(
                Subject::Uncounted,
                &say!("the number {count} of the subgraph {name} was not used", count, name),
            );
        }
    }

    /// Whether a box is a provider's product, and not a program that uses or imitates one.
    fn is_provided(&self, at: usize) -> bool {
        let is_own =
            self.kind(at).is_service() && (self.calls(at) || self.says(at, "service worker handler server"));
        self.says(at, if is_own { "managed lambda" } else { MANAGED })
            && !self.says(at, "self minio nginx haproxy")
    }
}

fn give(part: &mut Part, machines: Machines) {
    part.managed = machines == Machines::Managed;
    part.set_copies(match machines {
        Machines::Several if part.copies() == 1 => guess::several(part),
        Machines::Several | Machines::Managed => part.copies(),
        Machines::One => 1,
    });
    part.assume_size(false);
}
