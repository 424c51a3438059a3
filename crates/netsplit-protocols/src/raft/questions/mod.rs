//! Answers to "why not?" questions about Raft: why a server did not win, why an entry is not committed, which
//! servers are missing, and what happened to a request.

mod backlog;
mod catch_up;
mod commitment;
mod configuration;
mod election;
mod facts;
mod quorum;
mod request;
mod vote;

use netsplit_sim::describe::{Answer, Ask, Question, Subject};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::sentence;
use netsplit_words::say;

use super::types::LogIndex;
use crate::kit::questions::{about_row, last_row};

pub(super) use backlog::reached_limit;
pub(super) use facts::Facts;

/// Why is this server not the leader, or why is there no leader?
pub(super) const LEADS: u8 = 0;
/// Which servers are missing for a majority?
const QUORUM: u8 = 1;
/// Why is an entry not committed?
const COMMITTED: u8 = 2;
/// What happened to a client's request?
const ANSWERED: u8 = 3;
/// Why has this server not caught up?
const CAUGHT_UP: u8 = 4;

/// The questions that apply at the cursor.
pub(super) fn questions(facts: &Facts<'_>, about: Subject) -> Vec<Question> {
    if !exists(about, facts.world.topology()) {
        return Vec::new();
    }
    match about {
        Subject::System => about_system(facts),
        Subject::Node(id) if id.is_client() => {
            last_row(facts.run, id).and_then(|row| about_row(facts.run, row, ANSWERED)).into_iter().collect()
        }
        Subject::Node(id) => about_server(facts, id),
        Subject::Entry(id, index) => about_entry(facts, id, LogIndex(index)).into_iter().collect(),
        Subject::Operation(row) => about_row(facts.run, row, ANSWERED).into_iter().collect(),
    }
}

/// Answers a question at the cursor.
pub(super) fn answer(facts: &Facts<'_>, ask: Ask) -> Answer {
    let sentences = match (ask.subject, ask.number) {
        (subject, _) if !exists(subject, facts.world.topology()) => Vec::new(),
        (Subject::System, LEADS) => election::nobody_leads(facts),
        (Subject::System, QUORUM) => quorum::missing_anywhere(facts),
        (Subject::Node(id), LEADS) if !id.is_client() => election::does_not_lead(facts, id),
        (Subject::Node(id), QUORUM) if !id.is_client() => quorum::missing(facts, id),
        (Subject::Entry(id, index), COMMITTED) if index > 0 => {
            commitment::not_committed(facts, id, LogIndex(index))
        }
        (Subject::Node(id), CAUGHT_UP) if !id.is_client() => catch_up::behind(facts, id),
        (Subject::Operation(row), ANSWERED) => request::became(facts, row),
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
    let usual = if facts.leader().is_some() { vec![quorum] } else { vec![nobody, quorum] };
    let behind = facts.world.topology().servers().filter_map(|id| about_catching_up(facts, id));
    about_change(facts).into_iter().chain(behind.take(1)).chain(usual).collect()
}

fn about_change(facts: &Facts<'_>) -> Option<Question> {
    let id = facts.leader().unwrap_or(facts.observer.foremost());
    let index = configuration::uncommitted(facts, id)?;
    Some(question(
        Subject::Entry(id, index.0),
        COMMITTED,
        say!("Why is the membership change not committed?").to_owned(),
    ))
}

fn about_catching_up(facts: &Facts<'_>, id: NodeId) -> Option<Question> {
    catch_up::upload(facts, id)
        .map(|_| question(Subject::Node(id), CAUGHT_UP, say!("Why has {id} not caught up?", id)))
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
    let change = about_change(facts);
    let indexes = [committed.next()].into_iter().chain((last > committed.next()).then_some(last));
    let entries = indexes.filter_map(|index| about_entry(facts, id, index));
    let others = entries.filter(|entry| change.as_ref().is_none_or(|change| change.ask != entry.ask));
    change.iter().cloned().chain(about_catching_up(facts, id)).chain([first]).chain(others).collect()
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
