//! Gateways and balancers: what they check, and which requests each of their routes gets.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::chart::Meaning;
use super::draft::{Draft, Origin};
use super::guess::{FILES, IDENTITY};
use super::reading::{Role, Subject};
use crate::{Kind, Requests};

impl Draft {
    /// A gateway that checks each request, or keeps data, is a service with a gateway behind it.
    pub(super) fn split_guarded_gateways(&mut self) {
        for at in self.guesses() {
            let (guards, routes): (BTreeSet<_>, BTreeSet<_>) =
                self.targets(at).partition(|to| self.is_guard(at, *to));
            if self.kind(at) != Kind::Gateway || guards.is_empty() || routes.is_empty() {
                continue;
            }
            self.revise(at, Kind::Service);
            let names = Vec::from_iter(guards.iter().map(|guard| self.name(*guard))).join(", ");
            self.doubt(Subject::Box(at), &say!("each of its requests needs {names}", names));
            if routes.len() > 1 {
                self.add_gateway(at, &routes);
            }
        }
    }

    pub(super) fn is_guard(&self, gateway: usize, at: usize) -> bool {
        if self.kind(at) == Kind::Database {
            return !self.says(at, FILES) && self.depends_on(at, gateway);
        }
        (self.says(at, IDENTITY)
            || self.says(at, "middleware limiter ratelimit")
            || self.is_labelled(gateway, at, Meaning::Verifies))
            && self.targets(at).all(|to| self.is_store(to))
    }

    /// A box that passes requests on needs a service behind it.
    pub(super) fn revise_routers(&mut self) {
        for at in self.guesses() {
            let (subject, targets) = (Subject::Box(at), BTreeSet::from_iter(self.targets(at)));
            let services = targets
                .iter()
                .filter(|to| !self.is_store(**to) && !self.kind(**to).is_asynchronous())
                .count();
            match self.kind(at) {
                Kind::Balancer | Kind::Gateway if targets.iter().all(|to| self.is_store(*to)) => {
                    self.revise(at, Kind::Service);
                    if targets.is_empty() {
                        self.doubt(subject, say!("nothing is drawn behind it, so it answers by itself"));
                    }
                }
                // The router of a web framework.
                Kind::Gateway if self.says(at, "router") && services < targets.len() => {
                    self.revise(at, Kind::Service);
                }
                Kind::Limiter | Kind::Cdn if targets.is_empty() => {
                    self.revise(at, Kind::Service);
                    self.note(subject, say!("nothing is drawn behind it, so it answers by itself"));
                }
                _ => {}
            }
        }
    }

    /// A CDN would ask all its origins for each miss.
    pub(super) fn add_gateways(&mut self) {
        for at in self.present() {
            let targets = BTreeSet::from_iter(self.targets(at));
            if matches!(self.kind(at), Kind::Cdn | Kind::Limiter)
                && targets.len() > 1
                && self.pieces[at].origin != Origin::Saved
            {
                self.add_gateway(at, &targets);
            }
        }
    }

    fn add_gateway(&mut self, caller: usize, routes: &BTreeSet<usize>) {
        let gateway = self.add_piece_of(caller, "routes", Kind::Gateway);
        self.move_links(caller, gateway, routes);
        self.link(caller, gateway);
        self.note(
            Subject::Box(caller),
            &say!("{name} was added to choose among its arrows", name = self.name(gateway)),
        );
    }

    /// Where one route only reads and another only writes, each gets its own kind of request.
    pub(super) fn separate_reads_from_writes(&mut self) {
        for at in self.present() {
            let sides = Vec::from_iter(self.targets(at).filter_map(|to| Some((to, self.side(to)?))));
            let has = |on| sides.iter().any(|(_, side)| *side == on);
            if !(self.kind(at).chooses_one() && has(Requests::Reads) && has(Requests::Writes)) {
                continue;
            }
            for link in &mut self.links {
                if link.arrow.from == at
                    && !link.is_given
                    && link.on == Requests::All
                    && let Some(&(_, side)) = sides.iter().find(|(to, _)| *to == link.arrow.to)
                {
                    let role = if side == Requests::Reads { Role::Reads } else { Role::Writes };
                    link.on = side;
                    self.roles.extend(link.drawn.map(|drawn| (drawn, role)));
                }
            }
        }
    }

    /// The only kind of request that a service takes, by its name or else by its arrows to databases.
    fn side(&self, at: usize) -> Option<Requests> {
        let to_databases = self
            .links
            .iter()
            .filter(|link| link.arrow.from == at && self.kind(link.arrow.to) == Kind::Database);
        match (self.says(at, "get read query"), self.says(at, "create write command")) {
            _ if !self.kind(at).is_service() => None,
            (true, false) => Some(Requests::Reads),
            (false, true) => Some(Requests::Writes),
            _ => to_databases
                .map(|link| link.on)
                .reduce(|one, other| if one == other { one } else { Requests::All })
                .filter(|on| *on != Requests::All),
        }
    }
}
