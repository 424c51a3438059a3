//! The small queries and edits of a draft that all its passes use.

use std::collections::BTreeSet;

use super::chart::{Arrow, Meaning};
use super::draft::{Draft, Link, Origin};
use super::guess;
use super::reading::{Role, Subject};
use crate::{Choice, Kind, Requests};

impl Draft {
    pub(super) fn kind(&self, at: usize) -> Kind {
        self.pieces[at].part.kind
    }

    pub(super) fn name(&self, at: usize) -> String {
        self.pieces[at].part.name.clone()
    }

    /// Whether a box has one of these words.
    pub(super) fn says(&self, at: usize, list: &str) -> bool {
        self.pieces[at].words.has(list)
    }

    /// Whether a box's kind may be revised.
    pub(super) fn is_guess(&self, at: usize) -> bool {
        !matches!(self.pieces[at].origin, Origin::Chosen | Origin::Saved)
    }

    pub(super) fn present(&self) -> Vec<usize> {
        (0..self.pieces.len()).filter(|at| !self.pieces[*at].is_gone).collect()
    }

    pub(super) fn guesses(&self) -> Vec<usize> {
        self.present().into_iter().filter(|at| self.is_guess(*at)).collect()
    }

    pub(super) fn targets(&self, from: usize) -> impl Iterator<Item = usize> + '_ {
        self.links
            .iter()
            .filter(move |link| link.arrow.from == from && link.arrow.to != from)
            .map(|link| link.arrow.to)
    }

    pub(super) fn sources(&self, to: usize) -> impl Iterator<Item = usize> + '_ {
        self.links
            .iter()
            .filter(move |link| link.arrow.to == to && link.arrow.from != to)
            .map(|link| link.arrow.from)
    }

    pub(super) fn calls(&self, from: usize) -> bool {
        self.targets(from).next().is_some()
    }

    pub(super) fn is_called(&self, to: usize) -> bool {
        self.sources(to).next().is_some()
    }

    pub(super) fn is_labelled(&self, from: usize, to: usize, meaning: Meaning) -> bool {
        self.links
            .iter()
            .any(|Link { arrow, .. }| (arrow.from, arrow.to, arrow.meaning) == (from, to, meaning))
    }

    /// Whether no arrow leads to `to` but from `from`.
    pub(super) fn depends_on(&self, to: usize, from: usize) -> bool {
        self.sources(to).all(|source| source == from)
    }

    /// These parts, and all that arrows lead to from them.
    pub(super) fn reach(&self, starts: impl IntoIterator<Item = usize>) -> BTreeSet<usize> {
        let mut targets = vec![Vec::new(); self.pieces.len()];
        self.links.iter().for_each(|link| targets[link.arrow.from].push(link.arrow.to));
        reach(&targets, starts.into_iter().collect())
    }

    pub(super) fn note(&mut self, subject: Subject, text: &str) {
        let notes = self.notes.entry(subject).or_default();
        if !notes.iter().any(|note| note == text) {
            notes.push(text.to_owned());
        }
    }

    pub(super) fn doubt(&mut self, subject: Subject, text: &str) {
        self.note(subject, text);
        self.doubts.insert(subject);
    }

    /// Gives a part another kind.
    pub(super) fn revise(&mut self, at: usize, kind: Kind) {
        let piece = &mut self.pieces[at];
        let drawn = (!piece.part.is_size_assumed()).then(|| piece.part.copies()).filter(|copies| *copies > 1);
        piece.part = guess::part(&piece.part.name, kind, &piece.words);
        if let Some(copies) = drawn {
            piece.part.set_copies(copies);
            piece.part.assume_size(false);
        }
    }

    pub(super) fn link(&mut self, from: usize, to: usize) {
        let arrow = Arrow { from, to, ..Arrow::default() };
        self.links.push(Link {
            arrow,
            drawn: None,
            on: Requests::All,
            choice: Choice::All,
            is_given: true,
            saved: None,
        });
    }

    /// Adds what a link becomes in this role.
    pub(super) fn read_as(&mut self, link: Link, role: Role) {
        self.roles.extend(link.drawn.filter(|_| role != Role::Call).map(|drawn| (drawn, role)));
        let reversed =
            Link { arrow: Arrow { from: link.arrow.to, to: link.arrow.from, ..link.arrow }, ..link.clone() };
        match role {
            Role::Call | Role::Within | Role::Optional => self.links.push(link),
            Role::Reads => self.links.push(Link { on: Requests::Reads, ..link }),
            Role::Writes => self.links.push(Link { on: Requests::Writes, ..link }),
            Role::OneOf => self.links.push(Link { choice: Choice::OneOf, ..link }),
            Role::AnyOf => self.links.push(Link { choice: Choice::AnyOf, ..link }),
            Role::Reversed => self.links.push(reversed),
            Role::BothWays => self.links.extend([link, reversed]),
            Role::Skipped => {}
        }
    }

    /// Lets another part make the calls to some targets.
    pub(super) fn move_links(&mut self, old: usize, new: usize, targets: &BTreeSet<usize>) {
        for Link { arrow, .. } in &mut self.links {
            if arrow.from == old && targets.contains(&arrow.to) {
                arrow.from = new;
            }
        }
    }

    /// Removes some links, whose arrows get this role.
    pub(super) fn remove_links(&mut self, role: Role, is_meant: impl Fn(&Arrow) -> bool) {
        let removed = self.links.extract_if(.., |link| is_meant(&link.arrow));
        self.roles.extend(removed.filter_map(|link| Some((link.drawn?, role))));
    }

    /// Leaves a box out, unless the map would then have nothing but users.
    pub(super) fn leave_out(&mut self, at: usize) {
        if self.present().into_iter().any(|other| other != at && self.kind(other) != Kind::Users) {
            self.pieces[at].is_gone = true;
            self.remove_links(Role::Skipped, |arrow| arrow.from == at || arrow.to == at);
        }
    }

    /// Gives the arrows of one part to another, which replaces it.
    pub(super) fn merge(&mut self, gone: usize, kept: usize) {
        (self.pieces[gone].is_gone, self.pieces[gone].merged_into) = (true, Some(kept));
        let moved = |at: usize| if at == gone { kept } else { at };
        for Link { arrow, .. } in &mut self.links {
            (arrow.from, arrow.to) = (moved(arrow.from), moved(arrow.to));
        }
        self.remove_links(Role::Within, |arrow| (arrow.from, arrow.to) == (kept, kept));
    }
}

/// The positions in `next`, and all that can be reached from them.
pub(super) fn reach(targets: &[Vec<usize>], mut next: Vec<usize>) -> BTreeSet<usize> {
    let mut seen = vec![false; targets.len()];
    while let Some(at) = next.pop() {
        if !std::mem::replace(&mut seen[at], true) {
            next.extend(&targets[at]);
        }
    }
    (0..seen.len()).filter(|at| seen[*at]).collect()
}
