//! Answers to "why not?" questions about PBFT: which servers are missing from a quorum, why the primary does
//! not change, and what happened to a request. They take an outside observer's view and use more information
//! than any server has.

mod certificate;
mod primary;
mod request;

use netsplit_sim::describe::{Answer, Ask, Question, Subject};
use netsplit_sim::id::{NodeId, Topology};
use netsplit_sim::run::Run;
use netsplit_sim::sentence;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::Pbft;
use super::config::Behaviour;
use super::types::SequenceNumber;
use crate::kit::past::Past;
use crate::kit::questions::{about_row, last_row};

/// What is missing for a certificate?
const COMMITTED: u8 = 0;
/// Why does the primary not change?
const PRIMARY: u8 = 1;
/// What happened to a client's request?
const ANSWERED: u8 = 2;

/// The input for an answer: the state of all servers and the run's past.
#[derive(Clone, Copy)]
struct Facts<'a> {
    world: &'a World<Pbft>,
    run: &'a dyn Run,
}

impl Facts<'_> {
    fn lies(&self, id: NodeId) -> bool {
        self.world.config_of(id).behaviour != Behaviour::Honest
    }

    fn past(&self) -> Past<'_> {
        Past { run: self.run }
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        self.world.topology().servers()
    }
}

/// The questions that apply at the cursor.
pub(super) fn questions(world: &World<Pbft>, run: &dyn Run, about: Subject) -> Vec<Question> {
    let facts = Facts { world, run };
    let question = match about {
        _ if !exists(about, world.topology()) => None,
        Subject::System => primary::is_doubted(facts).then(|| {
            let label = say!("Why does the primary not change?").to_owned();
            Question { ask: Ask { subject: about, number: PRIMARY }, label }
        }),
        Subject::Node(id) if id.is_client() => {
            last_row(run, id).and_then(|row| about_row(run, row, ANSWERED))
        }
        Subject::Node(id) => {
            certificate::first_open(facts, id).and_then(|number| about_number(facts, id, number))
        }
        Subject::Entry(id, number) => about_number(facts, id, SequenceNumber(number)),
        Subject::Operation(row) => about_row(run, row, ANSWERED),
    };
    question.into_iter().collect()
}

/// The answer at the cursor.
pub(super) fn answer(world: &World<Pbft>, run: &dyn Run, ask: Ask) -> Answer {
    let facts = Facts { world, run };
    let sentences = match (ask.subject, ask.number) {
        (subject, _) if !exists(subject, world.topology()) => Vec::new(),
        (Subject::System, PRIMARY) => primary::stays(facts),
        (Subject::Entry(id, number), COMMITTED) => certificate::missing(facts, id, SequenceNumber(number)),
        (Subject::Operation(row), ANSWERED) => request::became(facts, row),
        _ => Vec::new(),
    };
    let nothing = || vec![sentence!("Nothing like that applies here.")];
    Answer { sentences: if sentences.is_empty() { nothing() } else { sentences } }
}

fn exists(subject: Subject, topology: Topology) -> bool {
    match subject {
        Subject::System | Subject::Operation(_) => true,
        Subject::Node(id) => topology.contains(id),
        Subject::Entry(id, _) => topology.contains(id) && !id.is_client(),
    }
}

fn about_number(facts: Facts<'_>, id: NodeId, number: SequenceNumber) -> Option<Question> {
    let is_open = certificate::is_open(facts, id, number);
    let label = || say!("Why has {id} not committed number {number}?", id, number);
    let ask = Ask { subject: Subject::Entry(id, number.0), number: COMMITTED };
    is_open.then(|| Question { ask, label: label() })
}
