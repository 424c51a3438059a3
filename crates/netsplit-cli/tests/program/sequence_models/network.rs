//! What the models share: crashes, cuts, withheld messages, and who hears and answers a line.

use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

use super::random::Random;
use super::{Rejection, require};

/// A server's position, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ServerId(pub usize);

impl Display for ServerId {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0 + 1)
    }
}

/// A list of servers as a sequence spells it.
pub(super) fn list(servers: &[ServerId]) -> String {
    if servers.is_empty() {
        return "nobody".to_owned();
    }
    Vec::from_iter(servers.iter().map(ServerId::to_string)).join(", ")
}

/// An optional part of a line.
pub(super) fn clause(prefix: &str, content: Option<impl Display>) -> String {
    content.map(|content| format!("{prefix}{content}")).unwrap_or_default()
}

/// The `reaching` and `answered by` clauses of a line. An absent clause excludes nobody.
#[derive(Clone, Default)]
pub(super) struct Audience {
    pub reaching: Option<Vec<ServerId>>,
    pub answered_by: Option<Vec<ServerId>>,
}

impl Audience {
    pub(super) fn hears(&self, server: ServerId) -> bool {
        self.reaching.as_ref().is_none_or(|named| named.contains(&server))
    }

    pub(super) fn answers(&self, server: ServerId) -> bool {
        self.answered_by.as_ref().is_none_or(|named| named.contains(&server))
    }

    pub(super) fn named(&self) -> impl Iterator<Item = ServerId> {
        self.reaching.iter().chain(&self.answered_by).flatten().copied()
    }
}

impl Display for Audience {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if let Some(servers) = &self.reaching {
            write!(f, ", reaching {}", list(servers))?;
        }
        match self.answered_by.as_deref() {
            None => Ok(()),
            Some([]) => write!(f, ", unanswered"),
            Some(servers) => write!(f, ", answered by {}", list(servers)),
        }
    }
}

/// A line that begins or ends a failure.
pub(super) enum Fault {
    Crash(ServerId),
    Restart(ServerId),
    Cut(Vec<ServerId>, Vec<ServerId>),
    Heal,
}

impl Display for Fault {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Crash(server) => write!(f, "{server} crashes"),
            Self::Restart(server) => write!(f, "{server} restarts"),
            Self::Cut(left, right) => write!(f, "cut {} | {}", list(left), list(right)),
            Self::Heal => write!(f, "heal"),
        }
    }
}

/// How a line refers to a message. It is displayed as the line that delivers the message late.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Envelope {
    pub kind: &'static str,
    pub from: ServerId,
    pub to: ServerId,
}

impl Envelope {
    pub(super) fn answer(self, kind: &'static str) -> Self {
        Self { kind, from: self.to, to: self.from }
    }
}

impl Display for Envelope {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{} from {} reaches {}", self.kind, self.from, self.to)
    }
}

/// The links between the servers, which carry messages of type `M`.
#[derive(Clone)]
pub(super) struct Network<M> {
    size: usize,
    crashed: BTreeSet<ServerId>,
    cut_links: BTreeSet<(ServerId, ServerId)>,
    /// Oldest first. These messages survive crashes and cuts.
    withheld: Vec<(Envelope, M)>,
}

impl<M> Network<M> {
    pub(super) fn new(size: usize) -> Self {
        Self { size, crashed: BTreeSet::new(), cut_links: BTreeSet::new(), withheld: Vec::new() }
    }

    pub(super) fn others(&self, server: ServerId) -> impl Iterator<Item = ServerId> + use<M> {
        (0..self.size).map(ServerId).filter(move |&other| other != server)
    }

    pub(super) fn is_crashed(&self, server: ServerId) -> bool {
        self.crashed.contains(&server)
    }

    pub(super) fn reaches(&self, from: ServerId, to: ServerId) -> bool {
        !self.crashed.contains(&to) && !self.cut_links.contains(&(from, to))
    }

    pub(super) fn hearers(&self, from: ServerId, audience: &Audience) -> Vec<ServerId> {
        self.others(from).filter(|&to| audience.hears(to) && self.reaches(from, to)).collect()
    }

    /// Rule 3: a line is impossible if a server that it names is out of reach.
    pub(super) fn require_reach(&self, from: ServerId, audience: &Audience) -> Result<(), Rejection> {
        require(audience.named().all(|to| self.reaches(from, to)))
    }

    pub(super) fn restart(&mut self, server: ServerId) {
        self.crashed.remove(&server);
    }

    pub(super) fn apply(&mut self, fault: &Fault) {
        match fault {
            Fault::Crash(server) => _ = self.crashed.insert(*server),
            Fault::Restart(server) => self.restart(*server),
            Fault::Cut(left, right) => {
                for &one in left {
                    self.cut_links.extend(right.iter().flat_map(|&other| [(one, other), (other, one)]));
                }
            }
            Fault::Heal => self.cut_links.clear(),
        }
    }

    /// Returns the message if it arrives now. One that the line excludes is withheld, unless a cut loses it.
    pub(super) fn send(&mut self, envelope: Envelope, message: M, is_included: bool) -> Option<M> {
        if is_included {
            return self.reaches(envelope.from, envelope.to).then_some(message);
        }
        if !self.cut_links.contains(&(envelope.from, envelope.to)) {
            self.withheld.push((envelope, message));
        }
        None
    }

    pub(super) fn oldest(&self, envelope: Envelope) -> Option<&M> {
        self.withheld.iter().find(|(it, _)| *it == envelope).map(|(_, message)| message)
    }

    /// Takes the oldest withheld message with this envelope.
    pub(super) fn release(&mut self, envelope: Envelope) -> Result<M, Rejection> {
        require(self.reaches(envelope.from, envelope.to))?;
        let oldest = self.withheld.iter().position(|(it, _)| *it == envelope);
        Ok(self.withheld.remove(oldest.expect("lines name only withheld messages")).1)
    }

    /// All withheld messages, oldest first.
    pub(super) fn withheld(&self) -> &[(Envelope, M)] {
        &self.withheld
    }

    /// Takes the message at this position of [`Network::withheld`].
    pub(super) fn release_at(&mut self, position: usize) -> Result<(Envelope, M), Rejection> {
        let (envelope, _) = self.withheld[position];
        require(self.reaches(envelope.from, envelope.to))?;
        Ok(self.withheld.remove(position))
    }

    pub(super) fn random_server(&self, random: &mut Random) -> ServerId {
        ServerId(random.below(self.size))
    }

    /// One of the most recently withheld messages, which are the likeliest to matter.
    pub(super) fn random_withheld(&self, random: &mut Random) -> Option<Envelope> {
        random.pick(self.withheld.iter().rev().take(6).map(|(envelope, _)| *envelope))
    }

    /// An audience that withholds answers with a chance of `withholding_percent`.
    pub(super) fn random_audience(
        &self,
        random: &mut Random,
        from: ServerId,
        withholding_percent: usize,
    ) -> Audience {
        let reaching = random.chance(60).then(|| random.subset(self.others(from), 50));
        let hearers = reaching.clone().unwrap_or_else(|| self.others(from).collect());
        let answered_by = random.chance(withholding_percent).then(|| random.subset(hearers, 35));
        Audience { reaching, answered_by }
    }

    /// A fault, unless the one that was drawn makes no sense in this state.
    pub(super) fn random_fault(&self, random: &mut Random) -> Option<Fault> {
        let server = self.random_server(random);
        match random.below(10) {
            0..3 => (!self.crashed.contains(&server)).then_some(Fault::Crash(server)),
            3..6 => random.pick(&self.crashed).copied().map(Fault::Restart),
            6..8 => self.random_cut(random),
            _ => (!self.cut_links.is_empty()).then_some(Fault::Heal),
        }
    }

    fn random_cut(&self, random: &mut Random) -> Option<Fault> {
        let involved = random.subset((0..self.size).map(ServerId), 85);
        let (left, right): (Vec<_>, Vec<_>) = involved.into_iter().partition(|_| random.chance(50));
        (!left.is_empty() && !right.is_empty()).then_some(Fault::Cut(left, right))
    }
}
