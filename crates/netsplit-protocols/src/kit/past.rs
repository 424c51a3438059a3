//! Queries on a run's past from an outside observer's point of view: which nodes could reach each other, and
//! what happened to messages. Answers to questions are built from these.

use netsplit_sim::describe::{About, Sentence};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::journey::Journey;
use netsplit_sim::note::{Note, node};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::sentence;

/// Maximum number of steps to search backwards for a message or a note.
const LOOKED_BACK: u64 = 20_000;

/// A run up to its cursor.
#[derive(Clone, Copy)]
pub(crate) struct Past<'a> {
    pub(crate) run: &'a dyn Run,
}

/// Why two servers cannot communicate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Obstacle {
    /// The peer is down.
    Crashed,
    /// The peer is paused.
    Paused,
    /// Messages do not reach the peer.
    Unreachable,
    /// The peer's replies do not arrive.
    Unheard,
}

impl Past<'_> {
    /// Returns whether a server can send to another and receive a reply.
    pub(crate) fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.obstacle(from, to).is_none()
    }

    fn obstacle(&self, from: NodeId, to: NodeId) -> Option<Obstacle> {
        match self.run.status(to) {
            Status::Crashed => Some(Obstacle::Crashed),
            Status::Paused => Some(Obstacle::Paused),
            Status::Up if self.run.is_cut(Link::new(from, to)) => Some(Obstacle::Unreachable),
            Status::Up if self.run.is_cut(Link::new(to, from)) => Some(Obstacle::Unheard),
            Status::Up => None,
        }
    }

    /// Explains in a few sentences why a server cannot communicate with these peers.
    pub(crate) fn obstacles(&self, from: NodeId, to: &[NodeId]) -> Vec<Sentence> {
        let kinds = [Obstacle::Crashed, Obstacle::Paused, Obstacle::Unreachable, Obstacle::Unheard];
        let told = |kind: Obstacle| {
            let those: Vec<NodeId> =
                to.iter().copied().filter(|id| self.obstacle(from, *id) == Some(kind)).collect();
            match kind {
                _ if those.is_empty() => Vec::new(),
                Obstacle::Crashed | Obstacle::Paused => those.iter().map(|id| self.outage(*id)).collect(),
                Obstacle::Unreachable => vec![self.cut_off(from, &those)],
                Obstacle::Unheard => vec![self.unheard(from, &those)],
            }
        };
        kinds.into_iter().flat_map(told).collect()
    }

    /// `n2 has been crashed since 1.284 s.`; empty for a running server.
    pub(crate) fn outage(&self, id: NodeId) -> Sentence {
        let (status, since) = self.run.status_at(id, self.run.step());
        match status {
            Status::Crashed => sentence!("{id} crashed at {since} and is still down.", id, since),
            Status::Paused => sentence!("{id} has been paused since {since}.", id, since),
            Status::Up => Sentence::default(),
        }
    }

    fn cut_off(&self, from: NodeId, those: &[NodeId]) -> Sentence {
        let wall = Sentence::cut(self.run, Link::new(from, those[0]), self.run.step());
        sentence!("No message from {from} reaches {those}: {wall} is in the way.", from, those, wall)
    }

    fn unheard(&self, from: NodeId, those: &[NodeId]) -> Sentence {
        let wall = Sentence::cut(self.run, Link::new(those[0], from), self.run.step());
        sentence!("{from} reaches {those}, but {wall} blocks the replies.", from, those, wall)
    }

    /// The journeys of messages of the given kinds on a link, starting at step `since`.
    pub(crate) fn sent(&self, link: Link, kinds: &[u8], since: Step) -> Vec<Journey> {
        let since = Step(since.0.max(self.run.step().0.saturating_sub(LOOKED_BACK)));
        self.run.journeys(since, |sent| sent.id.link == link && kinds.contains(&sent.kind))
    }

    /// Describes a message to a server and its fate: `heartbeat #31 to n4 was lost at the wall at 1.284 s.`
    pub(crate) fn journey_to(&self, journey: &Journey, to: NodeId) -> Sentence {
        let message = Sentence::default().journey(self.run, journey);
        Sentence::fate(self.run, journey, sentence!("{message} to {to}", message, to))
    }

    /// Describes a message from a server and its fate.
    pub(crate) fn journey_from(&self, journey: &Journey, from: NodeId) -> Sentence {
        let message = Sentence::default().journey(self.run, journey);
        Sentence::fate(self.run, journey, sentence!("{message} from {from}", message, from))
    }

    /// A participant's latest note for any of these rules, and its moment.
    pub(crate) fn last_note(&self, id: NodeId, rules: &[u16]) -> Option<(Moment, Note)> {
        self.last(|note| rules.contains(&note.rule) && note.args[0] == node(id))
    }

    /// The latest matching note, and its moment.
    pub(crate) fn last(&self, wanted: impl Fn(&Note) -> bool) -> Option<(Moment, Note)> {
        let step = self.run.step().0;
        let back = (step.saturating_sub(LOOKED_BACK)..=step).rev().map(Step);
        back.into_iter().find_map(|step| {
            let note = self.run.notes(step).iter().rev().find(|note| wanted(note))?;
            Some((self.run.moment(step), *note))
        })
    }
}

/// The sentence for an applied rule, linked to the moment when it was applied.
pub(crate) fn quoted(about: &'static About, moment: Moment, note: &Note) -> Sentence {
    let about = about.spoken();
    let told = Sentence::default().event(about.sentence(note), moment);
    sentence!("{moment}: {told}", moment, told).of(about.rules[usize::from(note.rule)].section)
}
