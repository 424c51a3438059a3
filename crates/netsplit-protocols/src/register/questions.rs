//! Answers to "why not?" questions about the register: why a request has no response, why it was rejected,
//! and what happened to it.

use netsplit_sim::describe::{Answer, Ask, Question, Sentence, Subject};
use netsplit_sim::history::{Function, OpRow, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::sentence;
use netsplit_sim::world::World;
use netsplit_words::say;

use super::Register;
use super::config::Design;
use super::coordination::{Coordination, Phase};
use super::primary_backup::{Job, Primary, ReplicaRole};
use super::types::{OpId, Serial};
use super::views::shown_operation;
use crate::kit::questions::last_row;
use crate::quorum::ServerSet;

/// What happened to a client's request?
const BECAME: u8 = 0;

/// The questions that apply at the cursor.
pub(super) fn questions(world: &World<Register>, run: &dyn Run, about: Subject) -> Vec<Question> {
    let row = match about {
        Subject::Operation(row) => Some(row),
        Subject::Node(id) if id.is_client() && world.topology().contains(id) => last_row(run, id),
        Subject::System | Subject::Node(_) | Subject::Entry(..) => None,
    };
    row.and_then(|row| question(run, row)).into_iter().collect()
}

fn question(run: &dyn Run, row: u32) -> Option<Question> {
    let asked = run.history().get(row as usize)?;
    let operation = shown_operation(&asked.operation);
    let what = say!("{client}'s “{operation}”", client = asked.client, operation);
    let label = match asked.returned_by(run.step()) {
        None => say!("Why is {what} unanswered?", what),
        Some((_, Outcome::Fail)) => say!("Why was {what} refused?", what),
        Some((_, Outcome::Info)) => say!("What happened to {what}?", what),
        Some((_, Outcome::Ok(_) | Outcome::Many(_))) => return None,
    };
    Some(Question { ask: Ask { subject: Subject::Operation(row), number: BECAME }, label })
}

/// Answers a question at the cursor.
pub(super) fn answer(world: &World<Register>, run: &dyn Run, ask: Ask) -> Answer {
    let sentences = match (ask.subject, ask.number) {
        (Subject::Operation(row), BECAME) => became(world, run, row),
        _ => Vec::new(),
    };
    if sentences.is_empty() {
        return Answer { sentences: vec![sentence!("Nothing like that applies here.")] };
    }
    Answer { sentences }
}

fn became(world: &World<Register>, run: &dyn Run, row: u32) -> Vec<Sentence> {
    let Some(asked) = run.history().get(row as usize) else { return Vec::new() };
    let earlier = run.history()[..=row as usize].iter().filter(|other| other.client == asked.client);
    let id = OpId { client: asked.client, serial: Serial(earlier.count() as u32) };
    let mut told = vec![ended(run, asked)];
    told.extend(received(run, asked));
    let at_work = |server: NodeId| at_work(world, server, id);
    told.extend(world.topology().servers().filter_map(at_work));
    if world.config().design == Design::Cp && asked.operation.function == Function::Write {
        told.push(stored(world, asked, id));
    }
    told
}

fn ended(run: &dyn Run, asked: &OpRow) -> Sentence {
    let client = asked.client;
    match asked.returned_by(run.step()) {
        None => {
            let (at, waits) = (asked.invoked, run.now().since(asked.invoked.time));
            sentence!("{client} sent the request at {at} and has waited {waits}.", client, at, waits)
        }
        Some((at, Outcome::Fail)) => {
            sentence!("{client} was refused at {at}: an error is also an answer.", client, at)
        }
        Some((at, Outcome::Info)) => sentence!(
            "{client} has known since {at} that the outcome is uncertain: the request may have taken \
             effect, or may still do so.",
            client,
            at
        ),
        Some((at, _)) => sentence!("{client} was answered at {at}.", client, at),
    }
}

fn received(run: &dyn Run, asked: &OpRow) -> Option<Sentence> {
    let told = sentence!("No running server has received the request.");
    asked.received_by(run.step()).is_none().then_some(told)
}

/// Describes a server's progress on an operation, if it is working on it.
fn at_work(world: &World<Register>, id: NodeId, operation: OpId) -> Option<Sentence> {
    let server = world.server(id)?;
    if let Some(position) = server.coordinates(operation) {
        return Some(coordinates(world, id, &server.coordinations[position]));
    }
    match &server.replica_role {
        Some(ReplicaRole::Primary(primary)) => serves(id, primary, operation),
        _ => None,
    }
}

fn coordinates(world: &World<Register>, id: NodeId, coordination: &Coordination) -> Sentence {
    let answered = coordination.answered();
    let missing: Vec<NodeId> = ServerSet::first(world.topology().servers).without(answered).iter().collect();
    let (count, needs) = (answered.count(), coordination.needs);
    let told = match coordination.phase {
        Phase::Query(..) => sentence!(
            "{id} has queried all replicas; it has {count} of the {needs} replies that it needs, and none from \
             {missing}.",
            id,
            count,
            needs,
            missing
        ),
        Phase::Store(..) => sentence!(
            "{id} has asked all replicas to store it; it has {count} of the {needs} replies that it needs, and \
             none from {missing}.",
            id,
            count,
            needs,
            missing
        ),
    };
    told.of("§3")
}

fn serves(id: NodeId, primary: &Primary, operation: OpId) -> Option<Sentence> {
    let is_it = |job: &Job| matches!(job, Job::Serve(request) if request.id == operation);
    if let Some(running) = primary.running.as_ref().filter(|running| is_it(&running.job)) {
        let missing: Vec<NodeId> = running.missing().iter().collect();
        return Some(sentence!(
            "{id} is waiting for all backups and has no reply from {missing}.",
            id,
            missing
        ));
    }
    let before = primary.queue.iter().position(is_it)? + 1;
    Some(sentence!("{id} handles one job at a time, with {before} ahead of this one.", id, before))
}

/// Reports which replicas hold the written value.
fn stored(world: &World<Register>, asked: &OpRow, id: OpId) -> Sentence {
    let holds = |server: &NodeId| {
        let state = world.disk(*server).state(asked.operation.key, world.config().kind);
        state.tag().is_some_and(|tag| tag.writer == Some(id))
    };
    let holders: Vec<NodeId> = world.topology().servers().filter(holds).collect();
    if holders.is_empty() {
        return sentence!("No replica holds its value now.").of("§3");
    }
    sentence!(
        "Its value is now held by {holders}: a read that finds it there writes it back to a majority.",
        holders
    )
    .of("§3")
}
