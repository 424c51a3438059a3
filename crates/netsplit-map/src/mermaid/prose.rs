//! Boxes that are no machines: notes, and the diamonds of decisions.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::chart::{Arrow, Node};
use super::draft::{Draft, Link, Origin};
use super::label;
use super::reading::{Role, Subject};
use crate::Kind;

/// A label with this many lowercase words may be a sentence.
const SENTENCE: usize = 5;
/// The most arrows that replace one decision. A chain of larger ones would multiply them without bound.
const BRANCHES: usize = 30;

/// What a box looks like, whatever its words are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Name,
    Sentence,
    Diamond,
    Question,
}

impl Form {
    pub(super) fn of(node: &Node<'_>) -> Self {
        let text = label::lines(node.label.unwrap_or_default()).join(" ");
        let is_diamond = ["{", "diam", "diamond", "decision", "question"].contains(&node.shape);
        let is_plain = |word: &&str| word.starts_with(char::is_lowercase);
        if text.ends_with(['?', '？']) || is_diamond && text.contains('?') {
            Self::Question
        } else if is_diamond {
            Self::Diamond
        } else if node.shape != "[(" && text.split(' ').filter(is_plain).count() >= SENTENCE {
            Self::Sentence
        } else {
            Self::Name
        }
    }
}

impl Draft {
    /// A note is a sentence that only dotted lines attach to the diagram.
    pub(super) fn drop_notes(&mut self) {
        for at in self.guesses() {
            let mut arrows =
                self.links.iter().map(|link| link.arrow).filter(|it| it.from == at || it.to == at);
            let is_aside =
                !self.is_called(at) || !self.calls(at) && self.pieces[at].origin == Origin::Unknown;
            if self.pieces[at].form == Form::Sentence && is_aside && arrows.all(|arrow| arrow.is_dotted) {
                self.doubt(Subject::Box(at), say!("it looks like a note"));
                self.leave_out(at);
            }
        }
    }

    /// The box before a decision takes one of its branches. People also draw balancers as diamonds.
    pub(super) fn dissolve_decisions(&mut self) {
        for at in self.guesses() {
            let (sources, branches) = (BTreeSet::from_iter(self.sources(at)), self.targets(at).count());
            let is_decision = match self.pieces[at].form {
                Form::Question => true,
                Form::Diamond => branches > 1 && self.pieces[at].origin == Origin::Unknown,
                Form::Name | Form::Sentence => false,
            };
            if !is_decision {
                continue;
            }
            if !(1..=BRANCHES).contains(&(sources.len() * branches)) {
                self.doubt(Subject::Box(at), say!("it may be a decision, and no machine"));
                continue;
            }
            let is_clear = self.pieces[at].form == Form::Question
                && sources
                    .iter()
                    .all(|from| self.kind(*from).is_service() || self.kind(*from) == Kind::Gateway)
                && self
                    .targets(at)
                    .all(|to| self.pieces[to].origin == Origin::Guessed && self.kind(to).is_service());
            let remark = if is_clear { Self::note } else { Self::doubt };
            remark(self, Subject::Box(at), say!("a decision: the box before it takes one of its arrows"));
            self.bypass(at, &sources);
        }
    }

    fn bypass(&mut self, decision: usize, sources: &BTreeSet<usize>) {
        self.pieces[decision].is_gone = true;
        self.remove_links(Role::Within, |arrow| arrow.to == decision);
        for link in Vec::from_iter(self.links.extract_if(.., |link| link.arrow.from == decision)) {
            let role = if link.is_given { Role::Call } else { Role::OneOf };
            for &from in sources {
                self.read_as(Link { arrow: Arrow { from, ..link.arrow }, ..link.clone() }, role);
            }
        }
    }
}
