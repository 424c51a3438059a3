//! Adds the parts that a diagram implies and does not draw, and leaves out those that take no part in it.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::chart::Meaning;
use super::draft::{Draft, Link, Origin};
use super::guess::{BACKGROUND, FRONTENDS};
use super::reading::Subject;
use crate::Kind;

impl Draft {
    /// An arrow from a database to a worker or a broker is an outbox, or change data capture.
    pub(super) fn add_change_feeds(&mut self) {
        for store in self.present() {
            let is_fed = |at: &usize| {
                let relays =
                    self.kind(*at) == Kind::Worker || self.targets(*at).any(|to| self.kind(to).is_broker());
                let is_triggered =
                    self.kind(*at).is_service() && self.is_labelled(store, *at, Meaning::Produces);
                self.kind(*at).is_broker() || (relays || is_triggered) && self.depends_on(*at, store)
            };
            let fed = BTreeSet::from_iter(
                self.targets(store).filter(|_| self.kind(store) == Kind::Database).filter(is_fed),
            );
            if fed.is_empty() {
                continue;
            }
            // Users may upload to it directly, but only a service can publish.
            self.add_service(store);
            let behind = self.reach(fed.iter().copied());
            let tables = self.sources(store).filter(|at| self.kind(*at) == Kind::Database).chain([store]);
            let writers = tables.flat_map(|table| self.sources(table));
            let writers = BTreeSet::from_iter(writers.filter(|at| {
                self.kind(*at).is_service() && (!behind.contains(at) || self.depends_on(store, *at))
            }));
            if writers.is_empty() {
                continue;
            }
            let feed = self.add_piece_of(store, "changes", Kind::Topic);
            self.move_links(store, feed, &fed);
            writers.into_iter().for_each(|writer| self.link(writer, feed));
            self.doubt(
                Subject::Box(store),
                &say!("its writers also publish to {name}, which was added", name = self.name(feed)),
            );
        }
    }

    pub(super) fn add_users(&mut self) {
        let mut entries = self.present();
        let is_exported =
            self.remarks.is_empty() && self.pieces.iter().all(|piece| piece.origin == Origin::Saved);
        if is_exported || entries.iter().any(|at| self.kind(*at) == Kind::Users && self.calls(*at)) {
            return;
        }
        entries.retain(|at| self.kind(*at) != Kind::Users);
        let is_unasked = |at: usize| self.sources(at).all(|from| self.kind(from) == Kind::Topic);
        let is_foreground = |at: usize| self.kind(at) != Kind::Worker && !self.kind(at).is_broker();
        let preferences: [&dyn Fn(usize) -> bool; 6] = [
            &is_unasked,
            &|at| self.calls(at),
            &|at| !self.is_store(at),
            &|at| !self.is_called(at),
            &is_foreground,
            &|at| !self.kind(at).is_service(),
        ];
        for is_better in preferences {
            if entries.iter().any(|at| is_better(*at)) {
                entries.retain(|at| is_better(*at));
            }
        }
        let users = self.add(Kind::Users.title(), Kind::Users);
        for entry in entries {
            self.link(users, entry);
            let remark = if self.says(entry, BACKGROUND) { Self::doubt } else { Self::note };
            remark(self, Subject::Box(entry), say!("users were added that call it"));
        }
    }

    /// A producer or a second entrance gets users too, if parts would otherwise stay idle.
    pub(super) fn add_other_users(&mut self) {
        let reached = self.reached();
        let is_entry = |at: &usize| {
            let is_caller = matches!(self.kind(*at), Kind::Service | Kind::Cdn) || self.kind(*at).balances();
            let is_unasked = self
                .sources(*at)
                .all(|from| self.kind(from) == Kind::Topic && self.targets(*at).any(|to| to == from));
            let is_needed = self
                .targets(*at)
                .any(|to| !reached.contains(&to) && (!self.is_store(to) || !self.says(*at, BACKGROUND)));
            let is_client = self.says(*at, FRONTENDS) && self.calls(*at)
                || !self.says(*at, BACKGROUND)
                    && self.targets(*at).any(|to| self.kind(to).balances() || self.kind(to) == Kind::Service);
            is_caller && is_unasked && (is_needed || is_client)
        };
        for entry in Vec::from_iter(self.guesses().into_iter().filter(is_entry)) {
            if self.reached().contains(&entry) {
                continue;
            }
            let users = self.add(&format!("users of {}", self.name(entry)), Kind::Users);
            self.link(users, entry);
            self.doubt(Subject::Box(entry), say!("users were added that call it"));
        }
    }

    fn reached(&self) -> BTreeSet<usize> {
        self.reach(self.present().into_iter().filter(|at| self.kind(*at) == Kind::Users && self.calls(*at)))
    }

    /// Puts a service in front of each database or cache whose caller cannot use it directly.
    pub(super) fn add_services(&mut self) {
        self.present().into_iter().for_each(|store| self.add_service(store));
    }

    fn add_service(&mut self, store: usize) {
        let needs_service = |caller: &usize| match self.kind(*caller) {
            Kind::Service | Kind::Worker => false,
            kind if kind.chooses_one() || kind.is_broker() => true,
            _ => self.kind(store) == Kind::Cache,
        };
        let callers = Vec::from_iter(self.sources(store).filter(needs_service));
        if callers.is_empty() || !self.is_store(store) {
            return;
        }
        let service = self.add_piece_of(store, "API", Kind::Service);
        for Link { arrow, .. } in &mut self.links {
            if arrow.to == store && callers.contains(&arrow.from) {
                arrow.to = service;
            }
        }
        self.link(service, store);
        self.doubt(Subject::Box(store), &say!("{name} was added in front of it", name = self.name(service)));
    }

    /// What no request reaches stays only if it is connected and looks like a part. Otherwise it is a note.
    pub(super) fn drop_idle(&mut self) {
        let reached = self.reached();
        for at in self.present().into_iter().filter(|at| !reached.contains(at)) {
            let is_note =
                self.pieces[at].origin == Origin::Unknown && self.targets(at).all(|to| self.is_store(to));
            if self.pieces[at].origin != Origin::Saved {
                self.doubt(Subject::Box(at), say!("no request reaches it"));
            }
            if self.is_guess(at) && !self.is_called(at) && (is_note || !self.calls(at)) {
                self.leave_out(at);
            }
        }
    }
}
