//! Answers to "why not?" questions about Multi-Paxos. They take an outside observer's view and use more
//! information than any server has.

use netsplit_sim::describe::{Answer, Ask, Question, Sentence, Subject};
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{Link, NodeId, Step};
use netsplit_sim::note::node;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::sentence;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::about::{ABOUT, timer};
use super::message::kind;
use super::server::Role;
use super::state_machine::Request;
use super::{MultiPaxos, rules};
use crate::kit::past::{Past, quoted};
use crate::kit::questions::{about_row, last_row};

/// Why is this server not the leader, or why is there no leader?
pub(super) const LEADS: u8 = 0;
/// Why was a ballot rejected?
const REFUSED: u8 = 1;
/// Why is an entry not chosen?
const CHOSEN: u8 = 2;
/// What happened to a client's request?
const ANSWERED: u8 = 3;

/// The world at the cursor and the run's past.
struct Facts<'a> {
    world: &'a World<MultiPaxos>,
    past: Past<'a>,
}

/// The questions that apply at the cursor.
pub(super) fn questions(world: &World<MultiPaxos>, run: &dyn Run, about: Subject) -> Vec<Question> {
    let facts = Facts { world, past: Past { run } };
    let question = |subject, number, label| Question { ask: Ask { subject, number }, label };
    match about {
        Subject::System if facts.leader().is_none() => {
            vec![question(about, LEADS, say!("Why is there no leader?").to_owned())]
        }
        Subject::System => Vec::new(),
        Subject::Node(id) if !world.topology().contains(id) => Vec::new(),
        Subject::Node(id) if id.is_client() => {
            last_row(run, id).and_then(|row| about_row(run, row, ANSWERED)).into_iter().collect()
        }
        Subject::Node(id) => {
            let mut told = Vec::new();
            if !facts.leads(id) {
                told.push(question(about, LEADS, say!("Why is {id} not the leader?", id)));
            }
            if let Some(round) = facts.refused(id) {
                told.push(question(
                    about,
                    REFUSED,
                    say!("Why was ballot {round} of {id} refused?", round, id),
                ));
            }
            let open = world.disk(id).chosen.last_index() + 1;
            told.extend(questions(world, run, Subject::Entry(id, open)));
            told
        }
        Subject::Entry(id, index) if facts.is_open(id, index) => {
            vec![question(
                about,
                CHOSEN,
                say!("Why does {id} not know what is chosen for entry {index}?", id, index),
            )]
        }
        Subject::Entry(..) => Vec::new(),
        Subject::Operation(row) => about_row(run, row, ANSWERED).into_iter().collect(),
    }
}

/// The answer at the cursor.
pub(super) fn answer(world: &World<MultiPaxos>, run: &dyn Run, ask: Ask) -> Answer {
    let facts = Facts { world, past: Past { run } };
    let is_server = |id: NodeId| world.topology().contains(id) && !id.is_client();
    let sentences = match (ask.subject, ask.number) {
        (Subject::System, LEADS) => facts.nobody_leads(),
        (Subject::Node(id), LEADS) if is_server(id) => facts.does_not_lead(id),
        (Subject::Node(id), REFUSED) if is_server(id) => facts.was_refused(id),
        (Subject::Entry(id, index), CHOSEN) if is_server(id) => facts.not_chosen(id, index),
        (Subject::Operation(row), ANSWERED) => facts.became(row),
        _ => Vec::new(),
    };
    let sentences =
        if sentences.is_empty() { vec![sentence!("Nothing like that applies here.")] } else { sentences };
    Answer { sentences }
}

impl Facts<'_> {
    fn leads(&self, id: NodeId) -> bool {
        matches!(self.world.server(id), Some(server) if matches!(server.role, Role::Leader(_)))
    }

    /// The leader with the highest ballot. Other servers may also consider themselves leaders.
    fn leader(&self) -> Option<NodeId> {
        let leaders = self.world.topology().servers().filter(|id| self.leads(*id));
        leaders.max_by_key(|id| self.world.disk(*id).promised)
    }

    fn nobody_leads(&self) -> Vec<Sentence> {
        let servers = self.world.topology().servers();
        let up = servers.filter(|id| self.past.run.status(*id) == Status::Up);
        // The server that has made the most progress gives the most informative answer.
        match up.max_by_key(|id| self.world.disk(*id).promised.proposer == *id) {
            Some(id) => self.does_not_lead(id),
            None => vec![sentence!("No server is up.")],
        }
    }

    fn does_not_lead(&self, id: NodeId) -> Vec<Sentence> {
        let Some(server) = self.world.server(id) else { return vec![self.past.outage(id)] };
        let needed = self.world.config_of(id).phase_1_quorum();
        match &server.role {
            Role::Leader(_) => vec![sentence!("{id} leads.", id)],
            Role::Proposer(campaign) => {
                let (ballot, count) = (self.world.disk(id).promised, campaign.promises.count());
                let told = sentence!(
                    "{id} is asking for promises for ballot {ballot}: it has {count} and needs {needed}.",
                    id,
                    ballot = ballot.to_string(),
                    count,
                    needed
                );
                let began = self.past.last_note(id, &[rules::PREPARE]).map_or(Step(0), |(at, _)| at.step);
                let missing =
                    self.world.topology().servers().filter(|other| !campaign.promises.contains(*other));
                let fates = missing.filter_map(|other| self.became_of_prepare(id, other, began));
                std::iter::once(told.of("§2.2, phase 1")).chain(fates).collect()
            }
            Role::Acceptor => match server.leader {
                Some(leader) => {
                    vec![sentence!("{id} is hearing from the leader, {leader}.", id, leader).of("§2.4")]
                }
                None => self.waits(id).into_iter().collect(),
            },
        }
    }

    /// `n2 knows of no leader, and asks for promises in 84 ms.`
    fn waits(&self, id: NodeId) -> Option<Sentence> {
        let timer = self.past.run.timers(id).into_iter().find(|timer| timer.timer == timer::ELECTION)?;
        let left = timer.due_at.since(self.past.run.now());
        Some(sentence!("{id} knows of no leader and will ask for promises in {left}.", id, left).of("§2.4"))
    }

    fn became_of_prepare(&self, proposer: NodeId, acceptor: NodeId, since: Step) -> Option<Sentence> {
        let refused = |note: &netsplit_sim::note::Note| {
            note.rule == rules::REFUSE_PREPARE && note.args[..2] == [node(acceptor), node(proposer)]
        };
        if let Some((moment, note)) = self.past.last(refused).filter(|(moment, _)| moment.step >= since) {
            return Some(quoted(&ABOUT, moment, &note));
        }
        let journey = self.past.sent(Link::new(proposer, acceptor), &[kind::PREPARE], since).pop()?;
        let back = self.past.sent(Link::new(acceptor, proposer), &[kind::PROMISE], journey.sent.step).pop();
        Some(match back {
            Some(promise) => self.past.journey_from(&promise, acceptor),
            None => self.past.journey_to(&journey, acceptor),
        })
    }

    /// This server's latest rejected round, unless it has become leader since.
    fn refused(&self, id: NodeId) -> Option<u64> {
        let (moment, _) = self.refusal(id)?;
        let led = self.past.last_note(id, &[rules::LEAD]).is_some_and(|(led, _)| led.step > moment.step);
        let began = self.past.last(|note| note.rule == rules::PREPARE && note.args[0] == node(id));
        began.filter(|(began, _)| !led && began.step < moment.step).map(|(_, note)| note.args[1])
    }

    fn refusal(&self, id: NodeId) -> Option<(netsplit_sim::history::Moment, netsplit_sim::note::Note)> {
        self.past.last(|note| note.rule == rules::REFUSE_PREPARE && note.args[1] == node(id))
    }

    fn was_refused(&self, id: NodeId) -> Vec<Sentence> {
        let Some((moment, refusal)) = self.refusal(id) else { return Vec::new() };
        let (acceptor, promised_to, round) = (refusal.args[0], refusal.args[2], refusal.args[3]);
        let mut told = vec![quoted(&ABOUT, moment, &refusal)];
        // An acceptor that is itself a proposer promised its own ballot when it started that ballot.
        let given = self.past.last(|note| match note.rule {
            rules::PROMISE => note.args[..3] == [acceptor, promised_to, round],
            rules::PREPARE => acceptor == promised_to && note.args[..2] == [acceptor, round],
            _ => false,
        });
        told.extend(given.map(|(moment, note)| quoted(&ABOUT, moment, &note)));
        let rule = sentence!(
            "A promise is binding forever: otherwise a value could be chosen without the proposer of the higher \
             ballot learning of it."
        );
        told.push(rule.of("§2.2, phase 1"));
        told
    }

    /// Returns whether a server does not know the chosen value of an entry for which some server has a value.
    fn is_open(&self, id: NodeId, index: u64) -> bool {
        let somebody_has = |other: NodeId| {
            let disk = self.world.disk(other);
            disk.chosen.last_index() >= index || disk.accepted.contains_key(&index)
        };
        let topology = self.world.topology();
        let is_server = topology.contains(id) && !id.is_client();
        is_server && index > self.world.disk(id).chosen.last_index() && topology.servers().any(somebody_has)
    }

    fn not_chosen(&self, id: NodeId, index: u64) -> Vec<Sentence> {
        let servers = || self.world.topology().servers();
        if let Some(other) = servers().find(|other| self.world.disk(*other).chosen.last_index() >= index) {
            let told = sentence!(
                "It is chosen, and {other} knows it. {id} will learn it from the leader.",
                other,
                id
            );
            let leader = self.leader().filter(|leader| *leader != id);
            let obstacles = leader.map(|leader| self.past.obstacles(leader, &[id])).unwrap_or_default();
            return std::iter::once(told.of("§2.3")).chain(obstacles).collect();
        }
        let held = servers().filter_map(|id| self.world.durable(id).accepted.get(&index));
        let Some(ballot) = held.map(|proposal| proposal.ballot).max() else {
            return vec![
                sentence!("No server has accepted a value for entry {index} yet.", index).of("§2.2, phase 2"),
            ];
        };
        let has = |id: &NodeId| {
            self.world.durable(*id).accepted.get(&index).is_some_and(|proposal| proposal.ballot == ballot)
        };
        let (by, missing): (Vec<_>, Vec<_>) = servers().partition(has);
        let needed = self.world.config_of(id).phase_2_quorum();
        let told = sentence!(
            "{by} accepted the same value for entry {index} in ballot {ballot}; {needed} servers are needed.",
            by,
            index,
            ballot = ballot.to_string(),
            needed
        );
        let mut told = vec![told.of("§2.3")];
        match self.leader() {
            Some(leader) => told.extend(self.past.obstacles(leader, &missing)),
            None => {
                told.push(sentence!("Only a leader proposes, and there is no leader.").of("§2.4"));
                told.extend(self.nobody_leads());
            }
        }
        told
    }

    fn became(&self, row: u32) -> Vec<Sentence> {
        let run = self.past.run;
        let Some(row) = run.history().get(row as usize) else { return Vec::new() };
        let mut told = Vec::new();
        match row.returned_by(run.step()) {
            None => {
                let to = self.world.topology().servers().filter_map(|server| {
                    self.past.sent(Link::new(row.client, server), &[kind::CLIENT_REQUEST], row.invoked.step).pop()
                });
                let last = to.max_by_key(|journey| journey.sent);
                told.extend(last.map(|journey| self.past.journey_to(&journey, journey.id.link.to)));
            }
            Some((moment, Outcome::Info)) => told.push(sentence!(
                "{client} timed out at {moment} without learning the outcome of the request. It may have taken \
                 effect, or may still do so.",
                client = row.client,
                moment
            )),
            Some((moment, _)) => return vec![sentence!("It was answered at {moment}.", moment)],
        }
        told.extend(
            self.stands(|request| request.client == row.client && request.operation == row.operation),
        );
        told
    }

    /// Describes a request's status in the logs.
    fn stands(&self, is_it: impl Fn(&Request) -> bool) -> Vec<Sentence> {
        for id in self.world.topology().servers() {
            let disk = self.world.disk(id);
            let is_chosen =
                |index: &u64| disk.chosen.get(*index).and_then(Option::as_ref).is_some_and(&is_it);
            if let Some(index) = (1..=disk.chosen.last_index()).rev().find(is_chosen) {
                return vec![sentence!(
                    "{id} knows that it is chosen as entry {index}: it has taken effect.",
                    id,
                    index
                )];
            }
        }
        let accepted = self.world.topology().servers().find_map(|id| {
            let mut held = self.world.disk(id).accepted.iter();
            held.find(|(_, proposal)| proposal.command.as_ref().is_some_and(&is_it))
                .map(|(index, _)| (id, *index))
        });
        match accepted {
            Some((id, index)) => self.not_chosen(id, index),
            None => vec![sentence!("No server has accepted a proposal for it.")],
        }
    }
}
