//! The lines of a Raft sequence: their text, and how they are drawn at random.

use std::fmt::{self, Display, Formatter};

use super::network::{Audience, Envelope, Fault, ServerId, clause, list};
use super::raft::{Server, Term};
use super::raft_sequences::Raft;
use super::random::Random;

/// A line of a Raft sequence. A request without a value is a read.
pub(super) enum Line {
    Elected { server: ServerId, by: Option<Vec<ServerId>>, term: Option<Term> },
    Stands { server: ServerId, audience: Audience },
    Request { server: ServerId, value: Option<String>, audience: Audience },
    Replicates { server: ServerId, up_to: Option<String>, audience: Audience },
    Late(Envelope),
    Fault(Fault),
}

impl Display for Line {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Elected { server, by, term } => {
                let by = clause(" by ", by.as_deref().map(list));
                let term = clause(" in term ", term.map(|term| term.0));
                write!(f, "{server} is elected{by}{term}")
            }
            Self::Stands { server, audience } => write!(f, "{server} stands{audience}"),
            Self::Request { server, value: Some(value), audience } => {
                write!(f, "{server} writes {value}{audience}")
            }
            Self::Request { server, value: None, audience } => write!(f, "{server} reads{audience}"),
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
pub(super) fn random_line(raft: &Raft, random: &mut Random) -> Option<Line> {
    match random.below(100) {
        0..17 => election(raft, random),
        17..23 => candidacy(raft, random),
        23..55 => request(raft, random),
        55..73 => replication(raft, random),
        73..85 => raft.network.random_withheld(random).map(Line::Late),
        _ => raft.network.random_fault(random).map(Line::Fault),
    }
}

fn election(raft: &Raft, random: &mut Random) -> Option<Line> {
    let server = raft.network.random_server(random);
    let by = random.chance(60).then(|| random.subset(raft.network.others(server), 65));
    let earliest_term = raft.server(server).current_term.0.max(1);
    let term = random.chance(20).then(|| Term(random.between(earliest_term, raft.latest_term().0 + 2)));
    // §5.1 lets a candidate repeat its requests, but the manual has no line for that.
    let term = term.filter(|&term| !raft.server(server).is_candidate_in(term));
    by.as_ref().is_none_or(|voters| !voters.is_empty()).then_some(Line::Elected { server, by, term })
}

/// Figure 4 has no transition from leader to candidate, so leaders do not stand.
fn candidacy(raft: &Raft, random: &mut Random) -> Option<Line> {
    let server = random.pick(raft.servers.iter().filter(|server| !server.leads()))?.id;
    Some(Line::Stands { server, audience: raft.network.random_audience(random, server, 50) })
}

fn request(raft: &Raft, random: &mut Random) -> Option<Line> {
    let leader = likely_leader(raft, random)?;
    let value = random.chance(85).then(|| format!("V{}", raft.written.len() + 1));
    let audience = audience_for_entries(raft, random, leader, leader.log.len() + 1)?;
    Some(Line::Request { server: leader.id, value, audience })
}

fn replication(raft: &Raft, random: &mut Random) -> Option<Line> {
    let leader = likely_leader(raft, random)?;
    let values = leader.log.iter().filter_map(|entry| entry.value.clone());
    let up_to = random.pick(values).filter(|_| random.chance(40));
    let audience = audience_for_entries(raft, random, leader, leader.log.len())?;
    let has_hearers = audience.reaching.as_ref().is_none_or(|named| !named.is_empty());
    has_hearers.then_some(Line::Replicates { server: leader.id, up_to, audience })
}

/// An audience for a log of `length` entries. By rule 3, a second entry is not sent while the first is
/// unanswered, so a hearer that does not answer must have acknowledged all but the last.
fn audience_for_entries(
    raft: &Raft,
    random: &mut Random,
    leader: &Server,
    length: usize,
) -> Option<Audience> {
    let audience = raft.network.random_audience(random, leader.id, 30);
    // §5.3: a new leader assumes that followers have its older entries, and needs answers to learn otherwise.
    let inherited = leader.log.iter().filter(|entry| entry.term < leader.current_term).count();
    let needed = length.saturating_sub(1).max(inherited);
    let can_catch_up = |hearer| audience.answers(hearer) || leader.has_ack(hearer, needed);
    raft.network.hearers(leader.id, &audience).into_iter().all(can_catch_up).then_some(audience)
}

/// Usually a server that believes that it leads, and sometimes any server.
fn likely_leader<'a>(raft: &'a Raft, random: &mut Random) -> Option<&'a Server> {
    let takes_any = random.chance(3);
    random.pick(raft.servers.iter().filter(|server| takes_any || server.leads()))
}
