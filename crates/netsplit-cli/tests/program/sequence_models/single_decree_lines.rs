//! The lines of `paxos`, and how they are drawn.

use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

use super::network::{Audience, ServerId, clause};
use super::random::Random;
use super::scripted::Line;
use super::single_decree::{Ballot, SingleDecree};

const VALUES: [&str; 2] = ["X", "Y"];

pub(super) enum Action {
    /// Without a ballot, the server takes its next one.
    Prepares(Option<Ballot>),
    Proposes(&'static str),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Prepares(ballot) => write!(f, "prepares{}", clause(" ", ballot.map(|it| it.0))),
            Self::Proposes(value) => write!(f, "proposes {value}"),
        }
    }
}

/// Mostly, a server proposes only with enough promises, so that sequences get to competing values.
pub(super) fn random_action(model: &SingleDecree, random: &mut Random) -> Option<(ServerId, Action)> {
    let all = (0..model.servers.len()).map(ServerId);
    let anyone = random.pick(all.clone())?;
    let proposal = Action::Proposes(random.pick(VALUES)?);
    match random.below(100) {
        0..42 => Some((random.pick(all.filter(|&id| model.has_majority_of_promises(id)))?, proposal)),
        42..52 => Some((random.pick(all.filter(|id| model.servers[id.0].ballot.is_some()))?, proposal)),
        52..53 => Some((anyone, proposal)),
        53..70 => Some((anyone, Action::Prepares(None))),
        70..82 => {
            let (&ballot, &owner) = random.pick(&model.owners)?;
            Some((owner, Action::Prepares(Some(ballot))))
        }
        _ => Some((anyone, Action::Prepares(Some(random_ballot(model, random))))),
    }
}

fn highest_ballot(model: &SingleDecree) -> usize {
    model.owners.keys().last().map_or(0, |ballot| ballot.0)
}

/// A ballot near the highest so far, which another server may have used.
fn random_ballot(model: &SingleDecree, random: &mut Random) -> Ballot {
    let highest = highest_ballot(model);
    Ballot(random.between(highest.saturating_sub(2).max(1), highest + 4))
}

/// Until two acceptors hold different values, those that hold none prepare among themselves and propose alone.
/// Only then does it matter which of the reported proposals is the highest.
pub(super) fn line_towards_rivals(model: &SingleDecree, random: &mut Random) -> Option<Line<Action>> {
    let accepted = |id: ServerId| model.servers[id.0].accepted.map(|proposal| proposal.value);
    let acceptors = (0..model.acceptor_count()).map(ServerId);
    let value = VALUES.into_iter().find(|&value| acceptors.clone().all(|id| accepted(id) != Some(value)))?;
    let empty = Vec::from_iter(acceptors.filter(|&id| accepted(id).is_none()));
    if !model.aims_at_rivals || empty.len() * 2 <= model.acceptor_count() || random.chance(10) {
        return None;
    }
    let (subject, action, reaching) = match empty.iter().find(|&&id| model.can_propose(id, value)) {
        Some(&subject) => (subject, Action::Proposes(value), Vec::new()),
        None => {
            let subject = *random.pick(&empty)?;
            let others = empty.into_iter().filter(|&id| id != subject).collect();
            (subject, Action::Prepares(Some(Ballot(highest_ballot(model) + 1))), others)
        }
    };
    Some(Line::Action(subject, action, Audience { reaching: Some(reaching), answered_by: None }))
}

/// What is chosen, and what the last two proposers cannot propose. That shows how they count promises.
pub(super) fn probes(model: &SingleDecree) -> Vec<String> {
    let mut lines = vec![format!("expect {} is chosen", model.chosen().unwrap_or("nothing"))];
    for id in BTreeSet::from_iter(model.owners.values().rev().take(2).copied()) {
        let forbidden = VALUES.into_iter().find(|&value| !model.can_propose(id, value));
        lines.extend(forbidden.map(|value| format!("impossible: {id} proposes {value}")));
    }
    lines
}

/// The probes say what is chosen, so this says what is not.
pub(super) fn random_expectation(model: &SingleDecree, random: &mut Random) -> Option<String> {
    let value = random.pick(VALUES).filter(|&value| model.chosen() != Some(value))?;
    Some(format!("expect {value} is not chosen"))
}
