//! Corrects the kinds that the arrows contradict: arrows decide before words.

use std::collections::BTreeSet;

use netsplit_words::say;

use super::chart::Meaning;
use super::draft::{Draft, Origin};
use super::guess::{self, FILES, FRONTENDS, IDENTITY};
use super::reading::Subject;
use crate::Kind;

impl Draft {
    /// Leaves out monitoring and notes, unless requests have to pass through them.
    pub(super) fn drop_bystanders(&mut self) {
        for at in self.present() {
            let is_bystander = |at: usize| self.pieces[at].origin == Origin::Bystander;
            if !is_bystander(at) {
                if self.is_caption(at) {
                    self.doubt(Subject::Box(at), say!("it looks like a note on a store"));
                    self.leave_out(at);
                }
                continue;
            }
            let leads_on = self.targets(at).any(|to| {
                !is_bystander(to) && self.pieces[to].origin != Origin::Unknown && self.depends_on(to, at)
            });
            if self.is_called(at)
                && leads_on
                && !self.says(at, guess::DEAD_LETTERS)
                && !self.says(at, guess::TOOLS)
            {
                self.doubt(Subject::Box(at), say!("it may serve no requests, but other parts depend on it"));
            } else {
                let has_work = self.targets(at).any(|to| !is_bystander(to));
                let remark = if has_work && !self.says(at, guess::TOOLS) { Self::doubt } else { Self::note };
                remark(self, Subject::Box(at), say!("it serves no requests of users"));
                self.leave_out(at);
            }
        }
    }

    fn is_caption(&self, at: usize) -> bool {
        let is_plain =
            self.pieces[at].origin == Origin::Unknown && !guess::is_replica(&self.pieces[at].words);
        let is_used_store = |from: usize| match self.kind(from) {
            Kind::Database => self.is_called(from) && !self.is_labelled(from, at, Meaning::Produces),
            Kind::Cache => self.sources(from).any(|it| self.kind(it).is_service()),
            _ => false,
        };
        let is_reply =
            |to: usize| self.sources(at).any(|store| self.sources(store).any(|caller| caller == to));
        is_plain
            && !self.says(at, FRONTENDS)
            && self.is_called(at)
            && self.targets(at).all(is_reply)
            && self.sources(at).all(is_used_store)
    }

    /// By the arrows as they are drawn.
    pub(super) fn revise_ends(&mut self) {
        for at in self.guesses() {
            let is_unknown = self.pieces[at].origin == Origin::Unknown;
            match self.kind(at) {
                Kind::Users if self.is_on_the_way(at) => {
                    self.revise(at, Kind::Service);
                    self.doubt(Subject::Box(at), say!("named like users, but a part calls it"));
                }
                Kind::Service if (is_unknown || self.says(at, "frontend")) && self.is_entry(at) => {
                    self.revise(at, Kind::Users);
                    let remark = if self.says(at, FRONTENDS) { Self::note } else { Self::doubt };
                    remark(self, Subject::Box(at), say!("nothing calls it, so requests begin here"));
                }
                Kind::Service | Kind::Database if let Some(kind) = self.copied_kind(at) => {
                    self.revise(at, kind);
                }
                Kind::Database | Kind::Cache if self.uses_stores(at) => {
                    self.revise(at, Kind::Service);
                    self.doubt(Subject::Box(at), say!("named like a store, but it calls others"));
                }
                Kind::Queue if self.serves_requests(at) => {
                    self.revise(at, Kind::Service);
                    self.doubt(Subject::Box(at), say!("named like a queue, but it serves requests"));
                }
                Kind::Cache if self.feeds_workers(at) => {
                    self.revise(at, Kind::Queue);
                    self.doubt(Subject::Box(at), say!("named like a cache, but workers take jobs from it"));
                }
                _ if self.pieces[at].origin == Origin::Hinted => {
                    self.doubt(Subject::Box(at), say!("only a remark in its label says so"));
                }
                _ => {}
            }
        }
    }

    /// The kind of the store that an arrow leads from to this replica.
    fn copied_kind(&self, at: usize) -> Option<Kind> {
        let is_replica =
            guess::is_replica(&self.pieces[at].words) && !self.says(at, "db database service api");
        let has = |kind: &Kind| self.sources(at).any(|from| self.kind(from) == *kind);
        [Kind::Database, Kind::Cache]
            .into_iter()
            .find(has)
            .filter(|kind| is_replica && (*kind == Kind::Database || self.sources(at).count() == 1))
    }

    fn serves_requests(&self, at: usize) -> bool {
        let has_users = self.sources(at).any(|from| self.kind(from) == Kind::Users);
        self.says(at, "api web service") && (has_users || self.targets(at).any(|to| self.is_store(to)))
    }

    fn uses_stores(&self, at: usize) -> bool {
        let is_fed = self.is_called(at) && self.sources(at).all(|from| self.kind(from).is_broker());
        let may_work = is_fed || self.pieces[at].origin == Origin::Hinted || self.says(at, "service api");
        may_work && self.targets(at).any(|to| self.is_store(to) && !guess::is_replica(&self.pieces[to].words))
    }

    /// Whether a part calls these users with something other than a reply or a notification.
    fn is_on_the_way(&self, at: usize) -> bool {
        let reached = self.reach([at]);
        let mut callers =
            self.sources(at).filter(|from| self.kind(*from) != Kind::Users && !reached.contains(from));
        callers.any(|from| self.kind(from).balances() || self.calls(at) && self.is_called(from))
    }

    fn is_entry(&self, at: usize) -> bool {
        let is_front_door =
            |to: usize| self.kind(to).balances() || self.kind(to) == Kind::Cdn || self.says(to, FRONTENDS);
        let has_data = self.targets(at).any(|to| {
            self.is_store(to) && !(self.says(to, FILES) && self.says(at, FRONTENDS))
                || self.kind(to).is_broker()
        });
        let gets_only_replies = self.sources(at).all(|from| self.targets(at).any(|to| to == from));
        let has_users =
            self.present().into_iter().any(|other| self.kind(other) == Kind::Users && self.calls(other));
        let looks_like_it = self.says(at, FRONTENDS)
            || !self.is_called(at)
                && (self.pieces[at].is_round || has_users || self.targets(at).all(is_front_door));
        let is_served =
            self.sources(at).any(|from| self.kind(from) == Kind::Users || self.kind(from).balances());
        self.calls(at)
            && gets_only_replies
            && looks_like_it
            && !has_data
            && !is_served
            && !self.says(at, guess::BACKGROUND)
            && !self.says(at, IDENTITY)
    }

    fn feeds_workers(&self, cache: usize) -> bool {
        let has_broker =
            |at: usize| self.sources(at).chain(self.targets(at)).any(|other| self.kind(other).is_broker());
        let is_idle = |at: usize| {
            self.kind(at) == Kind::Worker
                && !has_broker(at)
                && (self.depends_on(at, cache) || self.says(at, "celery sidekiq"))
        };
        self.targets(cache).chain(self.sources(cache)).any(is_idle)
    }

    pub(super) fn is_store(&self, at: usize) -> bool {
        self.kind(at) == Kind::Database || self.kind(at) == Kind::Cache && !self.calls(at)
    }

    /// The crash of a cache fails no request, but that of the only place for the data does.
    pub(super) fn revise_caches(&mut self) {
        for at in self.guesses() {
            let has_nothing_else =
                |caller: usize| self.targets(caller).all(|to| to == at || self.kind(to).is_broker());
            let is_only_store =
                self.is_store(at) && self.is_called(at) && self.sources(at).all(has_nothing_else);
            if self.kind(at) == Kind::Cache && is_only_store && !self.says(at, "cache") {
                self.revise(at, Kind::Database);
                self.doubt(Subject::Box(at), say!("named like a cache, but its callers have no other store"));
            }
        }
    }

    /// At the end of a path, no arrow shows what a box is, or whether a request can do without it.
    pub(super) fn doubt_ends(&mut self) {
        for at in self.guesses() {
            let is_awaited = self.links.iter().any(|link| {
                link.arrow.to == at && self.kind(link.arrow.from).is_service() && !self.is_optional(link)
            });
            if self.calls(at) || !is_awaited {
                continue;
            }
            let is_asked = self.questions.values().any(|question| question.targets.contains(&at));
            let is_only_store = self
                .sources(at)
                .any(|from| self.targets(from).all(|to| to == at || self.kind(to).is_broker()));
            if self.kind(at) == Kind::Cache
                && (is_only_store || !self.says(at, "cache caching") || self.says(at, "session queue"))
            {
                self.doubt(Subject::Box(at), say!("requests do without a cache, but not without a database"));
            } else if self.pieces[at].origin == Origin::Unknown && !is_asked {
                self.doubt(Subject::Box(at), say!("nothing says what it is, and requests wait for it"));
            }
        }
    }

    /// By who consumes.
    pub(super) fn revise_brokers(&mut self) {
        for at in self.guesses() {
            let (subject, consumers) = (Subject::Box(at), BTreeSet::from_iter(self.targets(at)));
            match self.kind(at) {
                Kind::Log if self.calls(at) && self.may_be_topic(at) => self.revise(at, Kind::Topic),
                Kind::Queue | Kind::Topic if consumers.is_empty() && self.says(at, "cache") => {
                    self.revise(at, Kind::Cache);
                }
                Kind::Queue | Kind::Topic if consumers.is_empty() => {
                    // A queue would fill up.
                    self.revise(at, Kind::Topic);
                    self.doubt(subject, say!("no consumer is drawn, so its events go nowhere"));
                }
                Kind::Queue if self.reach(consumers.iter().copied()).contains(&at) => {
                    self.revise(at, Kind::Topic);
                    self.doubt(subject, say!("its consumers also publish to it"));
                }
                Kind::Queue if consumers.len() > 1 => {
                    if consumers.iter().any(|to| self.kind(*to) != Kind::Worker) {
                        self.revise(at, Kind::Topic);
                    }
                    self.doubt(subject, say!("a queue gives each job to one consumer, a topic to all"));
                }
                _ => {}
            }
        }
    }

    pub(super) fn may_be_topic(&self, log: usize) -> bool {
        self.is_guess(log) && self.targets(log).all(|at| self.kind(at) != Kind::View)
    }
}
