//! Answers to "why not?" questions about Raft: why a server did not win, why an entry is not committed, which
//! servers are missing, and what happened to a request.

mod commitment;
mod election;
mod facts;
mod quorum;
mod request;
mod vote;

use netsplit_sim::describe::{Answer, Ask, Question, Subject};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_sim::sentence;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::Raft;
use super::types::LogIndex;
use crate::kit::past::Past;
use crate::kit::questions::{about_row, last_row};

use facts::Facts;

/// Why is this server not the leader, or why is there no leader?
const LEADS: u8 = 0;
/// Which servers are missing for a majority?
const QUORUM: u8 = 1;
/// Why is an entry not committed?
const COMMITTED: u8 = 2;
/// What happened to a client's request?
const ANSWERED: u8 = 3;

/// The questions that apply at the cursor.
pub(super) fn questions(world: &World<Raft>, run: &dyn Run, about: Subject) -> Vec<Question> {
    let facts = Facts { world, past: Past { run } };
    if !exists(about, world.topology()) {
        return Vec::new();
    }
    match about {
        Subject::System => about_system(&facts),
        Subject::Node(id) if id.is_client() => {
            last_row(run, id).and_then(|row| about_row(run, row, ANSWERED)).into_iter().collect()
        }
        Subject::Node(id) => about_server(&facts, id),
        Subject::Entry(id, index) => about_entry(&facts, id, LogIndex(index)).into_iter().collect(),
        Subject::Operation(row) => about_row(run, row, ANSWERED).into_iter().collect(),
    }
}

/// Answers a question at the cursor.
pub(super) fn answer(world: &World<Raft>, run: &dyn Run, ask: Ask) -> Answer {
    let facts = Facts { world, past: Past { run } };
    let sentences = match (ask.subject, ask.number) {
        (subject, _) if !exists(subject, world.topology()) => Vec::new(),
        (Subject::System, LEADS) => election::nobody_leads(&facts),
        (Subject::System, QUORUM) => quorum::missing_anywhere(&facts),
        (Subject::Node(id), LEADS) if !id.is_client() => election::does_not_lead(&facts, id),
        (Subject::Node(id), QUORUM) if !id.is_client() => quorum::missing(&facts, id),
        (Subject::Entry(id, index), COMMITTED) if index > 0 => {
            commitment::not_committed(&facts, id, LogIndex(index))
        }
        (Subject::Operation(row), ANSWERED) => request::became(&facts, row),
        _ => Vec::new(),
    };
    let sentences =
        if sentences.is_empty() { vec![sentence!("Nothing like that applies here.")] } else { sentences };
    Answer { sentences }
}

fn exists(subject: Subject, topology: Topology) -> bool {
    match subject {
        Subject::System | Subject::Operation(_) => true,
        Subject::Node(id) => topology.contains(id),
        Subject::Entry(id, _) => topology.contains(id) && !id.is_client(),
    }
}

fn question(subject: Subject, number: u8, label: String) -> Question {
    Question { ask: Ask { subject, number }, label }
}

fn about_system(facts: &Facts<'_>) -> Vec<Question> {
    let quorum =
        question(Subject::System, QUORUM, say!("Which servers are missing for a majority?").to_owned());
    let nobody = question(Subject::System, LEADS, say!("Why is there no leader?").to_owned());
    if facts.leader().is_some() { vec![quorum] } else { vec![nobody, quorum] }
}

/// Questions about a server's leadership, and about the first and last of its entries that it does not know
/// to be committed.
fn about_server(facts: &Facts<'_>, id: NodeId) -> Vec<Question> {
    let subject = Subject::Node(id);
    let first = if facts.leads(id).is_some() {
        question(subject, QUORUM, say!("Which servers does {id} lack for a majority?", id))
    } else {
        question(subject, LEADS, say!("Why is {id} not the leader?", id))
    };
    let committed = facts.commit_index(id);
    let last = facts.world.disk(id).log.last_index();
    let mut questions = vec![first];
    questions.extend(about_entry(facts, id, committed.next()));
    questions.extend((last > committed.next()).then(|| about_entry(facts, id, last)).flatten());
    questions
}

fn about_entry(facts: &Facts<'_>, id: NodeId, index: LogIndex) -> Option<Question> {
    let is_open = index > facts.commit_index(id) && index <= facts.world.disk(id).log.last_index();
    if !is_open {
        return None;
    }
    let label = match (commitment::is_known_elsewhere(facts, id, index), facts.world.server(id)) {
        // The server lost its commit index in the crash, which says nothing about the entry.
        (true, None) => return None,
        (true, Some(_)) => say!("Why does {id} not know that entry {index} is committed?", id, index),
        (false, _) => say!("Why is entry {index} on {id} not committed?", index, id),
    };
    Some(question(Subject::Entry(id, index.0), COMMITTED, label))
}
