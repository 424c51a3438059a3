//! Turns arrows into calls that can run. People also draw replies, subscriptions and the flow of data.

use netsplit_words::say;

use super::chart::{Arrow, Meaning};
use super::draft::{Draft, Link};
use super::guess::IDENTITY;
use super::reading::{Role, Subject};
use super::steps::reach;
use crate::Kind;

/// What becomes of an arrow.
#[derive(Clone, Copy)]
enum ArrowRole {
    Plain(Role),
    Because(Role, &'static str),
    Doubtful(Role, &'static str),
}

impl Draft {
    /// Reverses a diagram that leads from the databases to the users.
    pub(super) fn follow_requests(&mut self) {
        let present = self.present();
        let has = |kind: Kind, holds: &dyn Fn(usize) -> bool| {
            present.iter().any(|at| self.kind(*at) == kind && holds(*at))
        };
        let is_backward = has(Kind::Users, &|at| self.is_called(at))
            && !has(Kind::Users, &|at| self.calls(at))
            && has(Kind::Database, &|at| self.calls(at) && !self.is_called(at));
        self.decide(|draft, Link { arrow, is_given, .. }| {
            // Jobs do flow in the direction of the data.
            let is_job = draft.kind(arrow.from).is_asynchronous() || draft.kind(arrow.to).is_asynchronous();
            (is_backward && !is_given && !is_job).then(|| {
                ArrowRole::Doubtful(Role::Reversed, say!("the arrows lead from the data to the users"))
            })
        });
    }

    pub(super) fn direct_links(&mut self) {
        self.decide(|draft, link| {
            (!link.is_given).then(|| draft.of_broker(link.arrow).or_else(|| draft.of_others(link.arrow)))?
        });
        self.decide(|draft, Link { arrow, is_given, .. }| {
            let is_between =
                |at: usize| draft.kind(at) == Kind::Queue && draft.sources(at).any(|from| from == arrow.from);
            let is_shortcut =
                !is_given && draft.kind(arrow.to) == Kind::Worker && draft.sources(arrow.to).any(is_between);
            is_shortcut.then(|| ArrowRole::Doubtful(Role::Skipped, say!("its jobs go through the queue")))
        });
        self.decide(|draft, Link { arrow, is_given, .. }| {
            let publishes = draft.kind(arrow.from) == Kind::Service && draft.kind(arrow.to).is_broker();
            (publishes && arrow.is_dotted && !is_given)
                .then(|| ArrowRole::Doubtful(Role::Call, say!("it is dotted, but the request waits for it")))
        });
        self.decide(|draft, link| Some(ArrowRole::Doubtful(Role::Skipped, draft.obstacle(link.arrow)?)));
    }

    /// Judges all links before it changes any.
    fn decide(&mut self, fate: impl Fn(&Self, &Link) -> Option<ArrowRole>) {
        let fates = Vec::from_iter(self.links.iter().map(|link| fate(self, link)));
        for (link, fate) in std::mem::take(&mut self.links).into_iter().zip(fates) {
            self.apply(link, fate.unwrap_or(ArrowRole::Plain(Role::Call)));
        }
    }

    fn apply(&mut self, link: Link, fate: ArrowRole) {
        match (fate, link.drawn.map(Subject::Arrow)) {
            (ArrowRole::Because(_, reason), Some(subject)) => self.note(subject, reason),
            (ArrowRole::Doubtful(_, reason), Some(subject)) => self.doubt(subject, reason),
            _ => {}
        }
        let (ArrowRole::Plain(role) | ArrowRole::Because(role, _) | ArrowRole::Doubtful(role, _)) = fate;
        self.read_as(link, role);
    }

    /// The fate of an arrow between a broker and a service.
    fn of_broker(&self, Arrow { from, to, meaning, has_two_heads, .. }: Arrow) -> Option<ArrowRole> {
        let (service, broker) = if self.kind(to).is_broker() { (from, to) } else { (to, from) };
        if !self.kind(service).is_service() || !self.kind(broker).is_broker() {
            return None;
        }
        let consumes = if to == broker { Role::Reversed } else { Role::Call };
        let is_worker = self.kind(service) == Kind::Worker;
        let has_no_work = self.depends_on(service, broker);
        let has_producer = self.sources(broker).any(|other| !self.depends_on(other, broker));
        Some(match meaning {
            Meaning::ProducesAndConsumes => ArrowRole::Plain(Role::BothWays),
            _ if has_two_heads && is_worker && self.kind(broker) == Kind::Queue => ArrowRole::Plain(consumes),
            _ if has_two_heads => ArrowRole::Plain(Role::BothWays),
            _ if from == broker => ArrowRole::Plain(Role::Call),
            Meaning::Consumes | Meaning::Reads => ArrowRole::Because(consumes, say!("it consumes")),
            Meaning::Produces | Meaning::Writes => ArrowRole::Plain(Role::Call),
            _ if self.says(
                service,
                "scheduler cron beat producer publisher events source sensor device webhook",
            ) =>
            {
                ArrowRole::Plain(Role::Call)
            }
            _ if is_worker
                && (has_no_work
                    || !self.calls(broker) && !self.sources(service).any(|at| self.kind(at).is_broker())) =>
            {
                ArrowRole::Because(consumes, say!("it consumes"))
            }
            _ if !self.is_called(service) && has_producer => {
                ArrowRole::Doubtful(consumes, say!("nothing else gives it work, so it consumes"))
            }
            _ => ArrowRole::Plain(Role::Call),
        })
    }

    fn of_others(&self, Arrow { from, to, meaning, is_dotted, .. }: Arrow) -> Option<ArrowRole> {
        let is_reply = || self.targets(to).any(|at| at == from);
        let reply = ArrowRole::Because(Role::Skipped, say!("replies need no arrow"));
        let reversed = ArrowRole::Doubtful(Role::Reversed, say!("requests go against the flow of data"));
        Some(match (self.kind(from), self.kind(to)) {
            _ if from == to => ArrowRole::Because(Role::Skipped, say!("a request would never end")),
            (kind, _) if meaning == Meaning::Reports && kind != Kind::Users => {
                ArrowRole::Doubtful(Role::Skipped, say!("no request waits for it"))
            }
            (_, Kind::Users) if self.calls(to) => reply,
            (Kind::Service | Kind::Cdn | Kind::Database, Kind::Users)
                if self.sources(from).all(|at| self.is_store(at)) =>
            {
                reversed
            }
            (Kind::Database | Kind::View | Kind::Cache, Kind::Service | Kind::Worker) if is_reply() => reply,
            (Kind::Database | Kind::View, Kind::Service | Kind::Worker | Kind::Cdn) => reversed,
            (Kind::Cache, Kind::Service | Kind::Worker)
                if !self.is_called(from)
                    || meaning != Meaning::Misses
                        && !self.depends_on(to, from)
                        && self.sources(from).all(|at| self.kind(at).is_service()) =>
            {
                reversed
            }
            (Kind::Service, Kind::Service | Kind::Gateway)
                if self.says(from, IDENTITY) && !self.is_called(from) =>
            {
                reversed
            }
            (Kind::Cache, Kind::Database) if self.is_beside(from, to) => {
                ArrowRole::Because(Role::Skipped, say!("the service reads the database after a miss"))
            }
            (Kind::Balancer | Kind::Gateway | Kind::Limiter, Kind::Cache)
                if !self.calls(to)
                    && !self.says(from, "router")
                    && self.targets(from).any(|at| !self.is_store(at)) =>
            {
                ArrowRole::Doubtful(Role::Skipped, say!("only a service looks in a cache on the way"))
            }
            (_, Kind::Cache) => return None,
            (kind, _) if meaning == Meaning::Optional || kind.is_service() && self.says(to, "optional") => {
                let role = if kind.is_service() { Role::Optional } else { Role::Call };
                ArrowRole::Doubtful(role, say!("its label suggests that not every request needs it"))
            }
            _ if meaning == Meaning::Reads => ArrowRole::Plain(Role::Reads),
            _ if meaning == Meaning::Writes => ArrowRole::Plain(Role::Writes),
            (Kind::Service | Kind::Worker, Kind::Service | Kind::Database) if is_dotted && !is_reply() => {
                ArrowRole::Doubtful(Role::Call, say!("it is dotted, but the request waits for it"))
            }
            (Kind::Service, Kind::Worker) => ArrowRole::Doubtful(
                Role::Call,
                say!("the request waits for this worker, since no queue feeds it"),
            ),
            _ => return None,
        })
    }

    /// Whether the first caller of a cache also calls the database.
    fn is_beside(&self, cache: usize, database: usize) -> bool {
        self.sources(cache).next().is_some_and(|caller| self.targets(caller).any(|at| at == database))
    }

    /// Why a map can have no such call.
    fn obstacle(&self, Arrow { from, to, .. }: Arrow) -> Option<&'static str> {
        Some(match (self.kind(from), self.kind(to)) {
            (_, Kind::Users) => say!("users cannot be called"),
            (Kind::Database | Kind::View, _) => say!("this kind of part calls nothing"),
            (Kind::Log, Kind::View)
                if self.sources(to).find(|at| self.kind(*at) == Kind::Log) != Some(from) =>
            {
                say!("a view follows one log")
            }
            (Kind::Log, kind) if kind != Kind::View && !self.may_be_topic(from) => {
                say!("a log feeds only views")
            }
            _ => return None,
        })
    }

    /// Of the arrows in a cycle, a dotted one or else the last one is most likely the reply. A topic ends a cycle
    /// by itself.
    pub(super) fn break_cycles(&mut self) {
        let mut order =
            Vec::from_iter(self.links.iter().filter(|link| self.kind(link.arrow.from) != Kind::Topic));
        order.sort_by_key(|link| (!link.is_given, link.arrow.is_dotted));
        let (mut targets, mut closing) = (vec![Vec::new(); self.pieces.len()], Vec::new());
        for Arrow { from, to, .. } in order.into_iter().map(|link| link.arrow) {
            if reach(&targets, vec![to]).contains(&from) {
                closing.push((from, to));
            } else {
                targets[from].push(to);
            }
        }
        let fate = ArrowRole::Doubtful(Role::Skipped, say!("it closes a cycle, and replies need no arrow"));
        self.decide(|_, Link { arrow, .. }| closing.contains(&(arrow.from, arrow.to)).then_some(fate));
    }
}
