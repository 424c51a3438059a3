//! Compares the program with independent models of Raft, Multi-Paxos, quorums, single-decree Paxos and
//! two-phase commit, on random sequences.
//!
//! A language model wrote this module from the Raft paper, "Paxos Made Simple", the manual
//! (`docs/sequences.md`, `docs/systems/`, `docs/protocols/multi-paxos.md`) and its design note, without seeing the
//! implementation. If a test fails, decide from those texts which side is wrong: a model that is changed to
//! match the program checks nothing. One rule of Multi-Paxos was added after the first comparison, together with
//! its sentence in the manual: a promise can pass on a chosen entry.
//!
//! The models of single-decree Paxos and two-phase commit, and the tests in `definitions`, were written in the
//! same way from the manual's description of these systems (`docs/systems/paxos.md`,
//! `docs/systems/two-phase-commit.md`, `docs/systems/script.md` and the chapters beside them). One rule was
//! added to them and to the manual after the first comparison: the server in a line such as `P2 asks C` need
//! not be in reach.
//!
//! The relays of ordered broadcasts, a coordinator's own aborts, the skipping of used ballots, and what a follower
//! has or has lost were modelled from the books by an author who knew the implementation.

mod comparison;
mod definitions;
mod network;
mod paxos;
mod paxos_elections;
mod paxos_lines;
mod paxos_outcomes;
mod paxos_sequences;
mod quorums;
mod raft;
mod raft_lines;
mod raft_sequences;
mod random;
mod receipt;
mod scripted;
mod single_decree;
mod single_decree_lines;
mod two_phase_commit;
mod two_phase_commit_lines;

use std::fmt::Display;

use serde_json::Value;

use self::random::Random;
use self::scripted::Scripted;

/// In a predicted state, this stands for a value that the manual leaves open.
const ANY: &str = "*";

/// The label of a read in a reported log.
const READ_LABEL: &str = "?x";

/// Why a model does not play a line.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rejection {
    /// The protocol forbids the line, or a server that the line names is out of reach.
    Impossible,
    /// The paper allows the line, but the manual says that the implementation would not do it.
    NotPlayed,
    /// The paper and the manual allow several outcomes, so the line is left out of the sequence.
    Unspecified,
}

fn require(condition: bool) -> Result<(), Rejection> {
    if condition { Ok(()) } else { Err(Rejection::Impossible) }
}

fn unspecified_if(condition: bool) -> Result<(), Rejection> {
    if condition { Err(Rejection::Unspecified) } else { Ok(()) }
}

/// A system that generates lines and predicts their effects.
trait Model: Clone {
    /// The percentage of sequences that may end as not played although the model has predicted a result.
    const UNPREDICTED_PERCENT: usize = 2;

    type Line: Display;

    fn new(random: &mut Random) -> Self;

    /// The lines that name the system and set its parameters.
    fn header(&self) -> String;

    /// A line that may be impossible, or `None` if the draw must be repeated.
    fn random_line(&self, random: &mut Random) -> Option<Self::Line>;

    /// An `expect` line that holds in this state, if there is anything to expect.
    fn random_expectation(&self, random: &mut Random) -> Option<String>;

    /// An `expect` line that must follow a line that was just played, because later lines could hide an error.
    fn expectation_after(&self, _line: &Self::Line) -> Option<String> {
        None
    }

    /// Lines that check the state after every line and change nothing. They do not count towards the length.
    fn probes(&self) -> Vec<String> {
        Vec::new()
    }

    /// Plays a line. After an error, the state must be discarded.
    fn play(&mut self, line: &Self::Line) -> Result<(), Rejection>;

    /// The part of the state that is compared with the program's.
    fn predicted_state(&self) -> Value;

    /// The counterpart of [`Model::predicted_state`] in the output of `run --json`.
    fn reported_state(report: &Value) -> Value;
}

fn elements(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().expect("the report has this array").iter()
}

#[test]
fn raft_sequences_agree_with_a_model_of_the_paper() {
    comparison::check::<raft_sequences::Raft>("raft");
}

#[test]
fn multi_paxos_sequences_agree_with_a_model_of_the_paper() {
    comparison::check::<paxos_sequences::Paxos>("multi-paxos");
}

#[test]
fn quorum_reads_agree_with_a_model_of_the_manual() {
    comparison::check::<quorums::Quorums>("quorums");
}

#[test]
fn single_decree_paxos_sequences_agree_with_a_model_of_the_paper() {
    comparison::check::<Scripted<single_decree::SingleDecree>>("paxos");
}

#[test]
fn two_phase_commit_sequences_agree_with_a_model_of_the_book() {
    comparison::check::<Scripted<two_phase_commit::TwoPhaseCommit>>("two-phase-commit");
}
