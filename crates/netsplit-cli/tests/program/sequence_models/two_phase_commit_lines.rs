//! The lines of `two-phase-commit`, and how they are drawn.

use std::fmt::{self, Display, Formatter};

use super::network::ServerId;
use super::random::Random;
use super::two_phase_commit::{COORDINATOR, TwoPhaseCommit};

pub(super) enum Action {
    WillVoteNo,
    Prepares,
    Commits,
    /// The coordinator's `aborts`.
    Aborts,
    /// A participant's `aborts`.
    AbortsAlone,
    Asks(ServerId),
}

impl Display for Action {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::WillVoteNo => write!(f, "will vote no"),
            Self::Prepares => write!(f, "prepares"),
            Self::Commits => write!(f, "commits"),
            Self::Aborts | Self::AbortsAlone => write!(f, "aborts"),
            Self::Asks(other) => write!(f, "asks {other}"),
        }
    }
}

pub(super) fn random_action(model: &TwoPhaseCommit, random: &mut Random) -> Option<(ServerId, Action)> {
    let participant = random.pick(model.participants())?;
    // The manual does not say what happens if a participant asks itself.
    let other = random.pick((0..model.servers.len()).map(ServerId).filter(|&id| id != participant))?;
    let (subject, action) = match random.below(100) {
        0..28 => (COORDINATOR, Action::Prepares),
        28..48 => (COORDINATOR, Action::Commits),
        48..54 => (COORDINATOR, Action::Aborts),
        54..61 => (participant, Action::WillVoteNo),
        61..66 => (participant, Action::AbortsAlone),
        66..97 => (participant, Action::Asks(other)),
        97..99 => (participant, random.pick([Action::Prepares, Action::Commits])?),
        _ => (COORDINATOR, random.pick([Action::WillVoteNo, Action::Asks(participant)])?),
    };
    let is_unwanted = model.aims_to_commit && prevents_commit(model, subject, &action);
    (!is_unwanted).then_some((subject, action))
}

fn prevents_commit(model: &TwoPhaseCommit, subject: ServerId, action: &Action) -> bool {
    match *action {
        Action::Prepares | Action::Commits => false,
        Action::WillVoteNo | Action::Aborts | Action::AbortsAlone => model.is_working(subject),
        Action::Asks(other) => other != COORDINATOR && model.is_working(other),
    }
}

/// The probes say which state each server is in, so this says which it is not in.
pub(super) fn random_expectation(model: &TwoPhaseCommit, random: &mut Random) -> Option<String> {
    let (id, server) = random.pick(model.servers.iter().enumerate())?;
    let state = random.pick(["working", "prepared", "committed", "aborted"])?;
    (state != server.state()).then(|| format!("expect {} is not {state}", ServerId(id)))
}
