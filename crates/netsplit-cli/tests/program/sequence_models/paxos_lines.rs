//! The lines of a Multi-Paxos sequence: their text, and how they are drawn at random.

use std::fmt::{self, Display, Formatter};

use super::network::{Audience, Envelope, Fault, ServerId, clause, list};
use super::paxos::{Command, Server};
use super::paxos_sequences::Paxos;
use super::random::Random;

pub(super) enum Line {
    Elected { server: ServerId, by: Option<Vec<ServerId>>, round: Option<usize> },
    Stands { server: ServerId, audience: Audience },
    Request { server: ServerId, command: Command, audience: Audience },
    Replicates { server: ServerId, up_to: Option<String>, audience: Audience },
    Late(Envelope),
    Fault(Fault),
}

impl Display for Line {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Elected { server, by, round } => {
                let by = clause(" by ", by.as_deref().map(list));
                let ballot = clause(" in ballot ", *round);
                write!(f, "{server} is elected{by}{ballot}")
            }
            Self::Stands { server, audience } => write!(f, "{server} stands{audience}"),
            Self::Request { server, command, audience } => match command.value() {
                Some(value) => write!(f, "{server} writes {value}{audience}"),
                None => write!(f, "{server} reads{audience}"),
            },
            Self::Replicates { server, up_to, audience } => {
                let up_to = clause(" ", up_to.as_ref());
                let to = clause(" to ", audience.reaching.as_deref().map(list));
                let answers = Audience { reaching: None, ..audience.clone() };
                write!(f, "{server} replicates{up_to}{to}{answers}")
            }
            Self::Late(envelope) => envelope.fmt(f),
            Self::Fault(fault) => fault.fmt(f),
        }
    }
}

/// A line, unless the one that was drawn makes no sense in this state.
pub(super) fn random_line(paxos: &Paxos, random: &mut Random) -> Option<Line> {
    match random.below(100) {
        0..17 => election(paxos, random),
        17..22 => candidacy(paxos, random),
        22..57 => request(paxos, random),
        57..69 => replication(paxos, random),
        69..87 => paxos.network.random_withheld(random).map(Line::Late),
        _ => paxos.network.random_fault(random).map(Line::Fault),
    }
}

fn election(paxos: &Paxos, random: &mut Random) -> Option<Line> {
    let server = paxos.network.random_server(random);
    let by = random.chance(70).then(|| random.subset(paxos.network.others(server), 60));
    let earliest_round = paxos.server(server).round().saturating_sub(1).max(1);
    let latest_round = paxos.highest_ballot().map_or(0, |ballot| ballot.round);
    let round = random.chance(25).then(|| random.between(earliest_round, latest_round + 2));
    by.as_ref().is_none_or(|voters| !voters.is_empty()).then_some(Line::Elected { server, by, round })
}

/// The manual does not say what `stands` means for a leader, so leaders do not stand.
fn candidacy(paxos: &Paxos, random: &mut Random) -> Option<Line> {
    let server = random.pick(paxos.servers.iter().filter(|server| !server.leads()))?.id;
    Some(Line::Stands { server, audience: paxos.network.random_audience(random, server, 50) })
}

fn request(paxos: &Paxos, random: &mut Random) -> Option<Line> {
    let leader = likely_leader(paxos, random)?;
    let number = paxos.outcomes.requests.len() + 1;
    let command =
        if random.chance(75) { Command::Write(format!("V{number}")) } else { Command::Read(number) };
    let audience = audience_for_entries(paxos, random, leader, leader.log.len() + 1)?;
    Some(Line::Request { server: leader.id, command, audience })
}

fn replication(paxos: &Paxos, random: &mut Random) -> Option<Line> {
    let leader = likely_leader(paxos, random)?;
    let values = leader.log.values().filter_map(|proposal| proposal.command.value());
    let up_to = random.pick(values).filter(|_| random.chance(40)).map(str::to_owned);
    let audience = audience_for_entries(paxos, random, leader, leader.log.len())?;
    let has_hearers = audience.reaching.as_ref().is_none_or(|named| !named.is_empty());
    has_hearers.then_some(Line::Replicates { server: leader.id, up_to, audience })
}

/// An audience for a log of `length` entries. A leader may need answers to find out what a hearer lacks, so
/// a hearer that does not answer must have acknowledged all entries but the last.
fn audience_for_entries(
    paxos: &Paxos,
    random: &mut Random,
    leader: &Server,
    length: usize,
) -> Option<Audience> {
    let audience = paxos.network.random_audience(random, leader.id, 30);
    let can_catch_up =
        |hearer| audience.answers(hearer) || (1..length).all(|index| leader.has_acceptance(hearer, index));
    paxos.network.hearers(leader.id, &audience).into_iter().all(can_catch_up).then_some(audience)
}

/// Usually a server that believes that it leads, and sometimes any server.
fn likely_leader<'a>(paxos: &'a Paxos, random: &mut Random) -> Option<&'a Server> {
    let takes_any = random.chance(3);
    random.pick(paxos.servers.iter().filter(|server| takes_any || server.leads()))
}
