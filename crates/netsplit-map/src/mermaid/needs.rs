//! Do requests need this box or arrow at all? Where the shape of a chart suggests otherwise, the import keeps it and asks.

use netsplit_words::say;

use super::draft::{Draft, Origin};
use super::guess;
use super::reading::Subject;
use crate::{Choice, Kind};

impl Draft {
    /// A box that only feeds monitoring tools may be one itself, whatever product it is named after.
    pub(super) fn doubt_feeders(&mut self) {
        for at in self.guesses() {
            let is_bystander = |at: usize| self.pieces[at].origin == Origin::Bystander;
            if !is_bystander(at)
                && self.is_called(at)
                && self.calls(at)
                && self.targets(at).all(is_bystander)
                && (self.pieces[at].origin == Origin::Unknown
                    || guess::has_unknown_noun(&self.pieces[at].words))
            {
                self.doubt(
                    Subject::Box(at),
                    say!("it only feeds what serves no requests; do requests need it?"),
                );
                self.maybe_unneeded.push((at, Subject::Box(at)));
            }
        }
    }

    /// A dotted arrow beside a solid one is often an alternative to it. Then requests need neither of their ends.
    pub(super) fn doubt_alternatives(&mut self) {
        for link in self.links.clone() {
            let (from, to) = (link.arrow.from, link.arrow.to);
            let is_needed =
                link.choice == Choice::All && !self.is_optional(&link) && self.kind(to) != Kind::Cache;
            let Some(drawn) = link.drawn.filter(|_| link.arrow.is_dotted && is_needed && !link.is_given)
            else {
                continue;
            };
            let solid = || self.links.iter().map(|it| it.arrow).filter(|it| !it.is_dotted);
            let share_a_target =
                |other| self.targets(other).any(|next| self.targets(to).any(|it| it == next));
            let rivals = solid().filter(|it| it.from == from && it.to != to && share_a_target(it.to));
            let mut ends = Vec::from_iter(rivals.map(|it| it.to));
            ends.extend(solid().all(|it| it.to != to).then_some(to));
            if ends.is_empty()
                || solid().all(|it| it.from != from)
                || self.kind(from).choice() == Choice::AnyOf
            {
                continue;
            }
            let subject = Subject::Arrow(drawn);
            if !self.doubts.contains(&subject) {
                self.doubt(subject, say!("it is dotted; do requests need it?"));
            }
            self.maybe_unneeded.extend(ends.into_iter().map(|at| (at, subject)));
        }
    }
}
