//! Does a request need all of a box's arrows, one of them, or any? Most charts leave that open, so the import makes a
//! guess and asks.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::draft::{Draft, Link, Origin};
use super::guess::{FRONTENDS, IDENTITY};
use super::reading::{Role, Subject};
use crate::{Choice, Kind};

/// Words of parts that stand in for each other.
const SITES: &str =
    "region zone az datacenter dc east west blue green canary primary secondary standby backup";

/// The arrows of one box that may be alternatives, and how they are read.
pub(super) struct Question {
    pub(super) targets: BTreeSet<usize>,
    pub(super) choice: Choice,
    /// Whether the chart allows other readings too.
    is_open: bool,
}

impl Question {
    fn open(targets: BTreeSet<usize>, choice: Choice) -> Option<Self> {
        (targets.len() > 1).then_some(Self { targets, choice, is_open: true })
    }

    fn settled(targets: BTreeSet<usize>, choice: Choice) -> Option<Self> {
        Self::open(targets, choice).map(|question| Self { is_open: false, ..question })
    }
}

impl Draft {
    pub(super) fn ask_about_calls(&mut self) {
        for at in self.present() {
            let question = match self.kind(at) {
                _ if self.pieces[at].origin == Origin::Saved => None,
                // The reader has answered by choosing its kind.
                Kind::Balancer | Kind::Gateway if self.is_guess(at) => self.of_router(at),
                Kind::Service | Kind::Worker => self.of_service(at),
                _ => None,
            };
            let Some(mut question) = question else { continue };
            match self.corrections.get(&Subject::Calls(at)).and_then(|chosen| Choice::ALL.get(*chosen)) {
                Some(answer) => question.choice = *answer,
                None if question.is_open => {
                    self.doubt(Subject::Calls(at), say!("does a request need all, one, or any of them?"));
                }
                None => {}
            }
            self.divide(at, &question);
            self.questions.insert(at, question);
        }
    }

    fn of_router(&self, at: usize) -> Option<Question> {
        let is_route = |to: &usize| self.kind(at) == Kind::Balancer || !self.is_guard(at, *to);
        let all = BTreeSet::from_iter(self.targets(at).filter(is_route));
        if all == self.targets_where(at, &|link| link.arrow.share.is_some()) {
            return Question::settled(all, Choice::OneOf);
        }
        let behind = BTreeSet::from_iter(all.iter().map(|to| BTreeSet::from_iter(self.targets(*to))));
        let names = BTreeSet::from_iter(all.iter().map(|to| self.pieces[*to].words.first()));
        let are_twins = behind.len() == 1 && behind.iter().any(|targets| !targets.is_empty());
        if self.are_sites(&all) || are_twins && names.len() == 1 || self.with_fallback(at) == all {
            return Question::open(all, Choice::AnyOf);
        }
        let may_be_needed = |to: &usize| self.is_store(*to) || self.says(*to, IDENTITY) || !self.calls(*to);
        let is_open = all
            != self.targets_where(at, &|link| link.arrow.label.is_some() && !link.arrow.is_dotted)
            && (self.kind(at) == Kind::Balancer || are_twins || names.len() < all.len());
        if is_open || all.iter().any(may_be_needed) {
            Question::open(all, Choice::OneOf)
        } else {
            Question::settled(all, Choice::OneOf)
        }
    }

    fn of_service(&self, at: usize) -> Option<Question> {
        let awaited = |holds: &dyn Fn(usize) -> bool| {
            self.targets_where(at, &|link| {
                link.choice == Choice::All && !self.is_optional(link) && holds(link.arrow.to)
            })
        };
        let services = awaited(&|to| !self.is_store(to) && !self.kind(to).is_asynchronous());
        let of_services = match () {
            () if self.are_sites(&services) => Choice::AnyOf,
            () if self.is_front(at, &services) => Choice::OneOf,
            () => Choice::All,
        };
        let shared = self.targets_where(at, &|link| link.arrow.share.is_some());
        let providers = awaited(&|to| self.pieces[to].part.charges && !self.calls(to));
        let others = awaited(&|to| !self.kind(to).is_asynchronous());
        Question::settled(shared, Choice::OneOf)
            .or_else(|| Question::open(self.with_fallback(at), Choice::AnyOf))
            .or_else(|| Question::open(providers, Choice::OneOf))
            .or_else(|| Question::open(services, of_services))
            .or_else(|| Question::open(others, Choice::All))
    }

    /// A cache beside a service is no alternative to anything.
    fn targets_where(&self, at: usize, holds: &dyn Fn(&Link) -> bool) -> BTreeSet<usize> {
        let links = self.links.iter().filter(|link| link.arrow.from == at && holds(link));
        links
            .map(|link| link.arrow.to)
            .filter(|to| self.kind(*to) != Kind::Cache || self.calls(*to))
            .collect()
    }

    pub(super) fn is_optional(&self, link: &Link) -> bool {
        link.drawn.and_then(|drawn| self.roles.get(&drawn)) == Some(&Role::Optional)
    }

    fn are_sites(&self, targets: &BTreeSet<usize>) -> bool {
        targets.iter().all(|to| self.says(*to, SITES) && !self.is_store(*to))
    }

    /// Whether an arrow's label makes it a second choice: "fallback", or "if Twilio is down".
    fn is_fallback(&self, link: &Link) -> bool {
        let is_said = |label: usize| {
            let words = &self.labels[label];
            let others = self.targets(link.arrow.from).filter(|to| *to != link.arrow.to);
            words.has("fallback standby secondary")
                || words.has("if")
                    && others.filter_map(|to| self.pieces[to].words.first()).any(|it| words.has(it))
        };
        link.arrow.label.is_some_and(is_said)
    }

    /// The second choices of a box, and the part of their kind that is drawn before them, or else after them.
    fn with_fallback(&self, at: usize) -> BTreeSet<usize> {
        let mut all = self.targets_where(at, &|link| self.is_fallback(link));
        let Some(&second) = all.first() else { return all };
        let is_first = |to: &usize| self.kind(*to) == self.kind(second) && !all.contains(to);
        let before = self.targets(at).take_while(|to| *to != second).filter(is_first).last();
        let first = before.or_else(|| self.targets(at).find(is_first));
        all.extend(first);
        all
    }

    /// Whether a service is the front of an application whose pages or modules are these.
    fn is_front(&self, at: usize, targets: &BTreeSet<usize>) -> bool {
        let is_first_tier = self.sources(at).all(|from| {
            !self.kind(from).is_broker() && (!self.kind(from).is_service() || self.says(from, FRONTENDS))
        });
        let modules = targets.iter().filter(|to| self.targets(**to).any(|store| self.is_store(store)));
        let has_modules = self.says(at, "api backend server bff routes") && modules.count() > 1;
        self.is_guess(at)
            && self.kind(at) == Kind::Service
            && is_first_tier
            && self.targets(at).all(|to| targets.contains(&to))
            && (has_modules || self.says(at, FRONTENDS) && !self.says(at, "bff"))
    }

    fn divide(&mut self, at: usize, Question { targets, choice, .. }: &Question) {
        let (kind, role) = match choice {
            Choice::All => (Kind::Service, Role::Call),
            Choice::OneOf => (Kind::Gateway, Role::OneOf),
            Choice::AnyOf => (Kind::Balancer, Role::AnyOf),
        };
        if self.kind(at).balances() || *choice == Choice::OneOf && self.is_front(at, targets) {
            return self.revise(at, kind);
        }
        let is_meant =
            |link: &Link| link.arrow.from == at && targets.contains(&link.arrow.to) && !link.is_given;
        let mut links = self.links.clone();
        links.sort_by_cached_key(|link| is_meant(link) && self.is_fallback(link));
        for link in links.iter_mut().filter(|link| is_meant(link)) {
            link.choice = *choice;
            if role != Role::Call || self.is_optional(link) {
                self.roles.extend(link.drawn.map(|drawn| (drawn, role)));
            }
        }
        self.links = links;
    }
}
