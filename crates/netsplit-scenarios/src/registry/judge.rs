//! Converts what a run's clients observed into a history for the checkers, and selects the model to check against.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checkers::history::{History, Key, Operation, Outcome, Process, Request, Time, Value};
use netsplit_checkers::model::Model;
use netsplit_checkers::session::{Session, Sessions};
use netsplit_checkers::verdict::Consistency;
use netsplit_sim::describe::Replicas;
use netsplit_sim::history::{self, Function, Moment, OpRow};
use netsplit_sim::id::{NodeId, ProcessId, Step};
use netsplit_sim::run::Run;

use crate::document::Scenario;
use crate::registry;
use crate::registry::claims::choice;
use crate::registry::source;

/// The operations invoked up to the cursor, as known after step `by`: operations that return later are
/// pending. Row `i` is `run.history()[i]`, times are in nanoseconds, and processes and keys keep their
/// numbers.
///
/// Returns `None` if the run has evicted its oldest operations ([`Memory::operations_forgotten`]), because
/// the rest cannot be checked without them.
///
/// [`Memory::operations_forgotten`]: netsplit_sim::run::Memory::operations_forgotten
pub fn history(run: &dyn Run, by: Step) -> Option<History> {
    if run.memory().operations_forgotten > 0 {
        return None;
    }
    let invoked = run.history().partition_point(|row| row.invoked.step <= by);
    let operations = run.history()[..invoked].iter().map(|row| operation(row, by)).collect();
    Some(History::new(operations).expect("the kernel runs one operation at a time per client"))
}

/// The first part of a history that is too long to be retained, and the moment at which it ends. `None` if
/// [`history()`] has the whole.
pub fn early_history(run: &dyn Run) -> Option<(History, Moment)> {
    let (complete, rows) = run.early_history()?;
    let rows = &rows[..rows.partition_point(|row| row.invoked.step <= run.step())];
    let end = complete.min(Moment { step: run.step(), time: run.now() });
    let operations = rows.iter().map(|row| operation(row, end.step)).collect();
    Some((History::new(operations).expect("the kernel runs one operation at a time per process"), end))
}

/// Maps each process to its client. A client that gives up on an operation continues as a new process, but
/// retains its session state. The users of a load share no session, so each of their processes is its own.
pub fn sessions(run: &dyn Run) -> Sessions {
    let beside = processes_beside_clients(run);
    let client = |row: &OpRow| {
        let is_user = run.extension().users(row.client).is_some() || beside.contains(&row.process);
        let own = is_user.then(|| u32::from(run.topology().clients) + row.process.0);
        (Process(row.process.0), Session(own.unwrap_or(u32::from(row.client.index()))))
    };
    // `collect` would first copy and sort one pair per operation.
    let mut sessions = BTreeMap::new();
    sessions.extend(run.early_history().map_or(run.history(), |(_, rows)| rows).iter().map(client));
    Sessions(sessions)
}

/// In a paced run, the processes that have sent a request while their client was busy. They share no session with it.
pub fn processes_beside_clients(run: &dyn Run) -> Vec<ProcessId> {
    let (mut beside, mut latest) = (Vec::new(), vec![None::<&OpRow>; usize::from(run.topology().clients)]);
    let rows = if run.extension().pacing.is_some() { run.history() } else { &[] };
    for row in rows.iter().filter(|row| run.extension().users(row.client).is_none()) {
        match &mut latest[usize::from(row.client.index())] {
            Some(own) if own.returned_by(row.invoked.step).is_none() => beside.push(row.process),
            own => *own = Some(row),
        }
    }
    beside
}

/// The model of the object that a scenario's protocol stores under each key, given the scenario's parameters.
pub fn model(scenario: &Scenario) -> Option<Model> {
    let protocol = registry::find(&scenario.protocol)?;
    let settings = (protocol.about)().settings(&scenario.params, &scenario.flaws).ok()?;
    Some((protocol.model)(&settings))
}

/// The primary consistency claim about a scenario's client history. A service map makes none: its caches and
/// queues are no register, and its properties are the verdict.
pub fn headline(scenario: &Scenario) -> Option<Consistency> {
    model(scenario).filter(|_| !scenario.has_map()).map(Consistency::headline)
}

/// The claim that the stage shows: the consistency model that a script names, or else the [`headline`].
pub fn shown_claim(scenario: &Scenario) -> Option<Consistency> {
    let named = || Consistency::named(source::constant(scenario, "CONSISTENCY")?.first()?, model(scenario)?);
    // No pair of levels promises more.
    let of_levels =
        || model(scenario).filter(|_| choice(scenario, "preset") == "cassandra").map(Consistency::Regular);
    named().or_else(of_levels).or_else(|| headline(scenario))
}

/// The operations that a run's protocol supports with the scenario's parameters.
pub fn supported(run: &dyn Run, scenario: &Scenario) -> Vec<Function> {
    let model = model(scenario);
    let request = |function| request(&history::Operation { function, ..history::Operation::read(0) });
    let offered = run.about().functions.iter().copied();
    offered.filter(|function| model.is_none_or(|model| model.has(&request(*function)))).collect()
}

/// The keys whose values differ between the replicas responsible for them.
pub fn differing(replicas: &Replicas) -> Vec<u32> {
    let differs = |held: &BTreeMap<NodeId, Vec<i64>>| {
        let mut values = held.values();
        values.next().is_some_and(|first| values.any(|other| other != first))
    };
    replicas.iter().filter(|(_, held)| differs(held)).map(|(key, _)| *key).collect()
}

/// One operation of a [`history()`], as known after step `by`.
pub fn operation(row: &OpRow, by: Step) -> Operation {
    let asked = &row.operation;
    let returned = row.returned_by(by);
    Operation {
        process: Process(row.process.0),
        key: Key(asked.key),
        request: request(asked),
        called: Time(row.invoked.time.0),
        returned: returned.map(|(moment, outcome)| (Time(moment.time.0), ended(asked, outcome))),
    }
}

fn request(asked: &history::Operation) -> Request {
    let number = match asked.value {
        history::Value::Number(number) => number,
        history::Value::Absent => 0,
    };
    match asked.function {
        Function::Read => Request::Read,
        Function::Write => Request::Write(value(asked.value)),
        Function::Cas => Request::Cas { expected: value(asked.expected), new: value(asked.value) },
        Function::Add => Request::Add(number),
        Function::Remove => Request::Remove(number),
    }
}

/// Converts an outcome. Only reads carry a value; whatever a store returns for a write is ignored.
fn ended(asked: &history::Operation, outcome: history::Outcome) -> Outcome {
    let reads = asked.function == Function::Read;
    match outcome {
        history::Outcome::Ok(seen) => Outcome::Ok(reads.then(|| value(seen))),
        history::Outcome::Many(seen) => Outcome::Ok(reads.then(|| Value::Many(Arc::from(&*seen)))),
        history::Outcome::Fail => Outcome::Fail,
        history::Outcome::Info => Outcome::Info,
    }
}

fn value(value: history::Value) -> Value {
    match value {
        history::Value::Absent => Value::Absent,
        history::Value::Number(number) => Value::Number(number),
    }
}
