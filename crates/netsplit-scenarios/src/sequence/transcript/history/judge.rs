//! Puts a typed history to the checkers.
//!
//! They know nothing of a `?`, and ignore a compare-and-set that has failed. Both are reads here, whose values are tried
//! in turn.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_checkers::causal::{Causality, Variant};
use netsplit_checkers::history::{self, History, Key, Outcome, Process, Request, Time, Value};
use netsplit_checkers::model::Model as Object;
use netsplit_checkers::search::{Budget, Search, begin_linearizable};
use netsplit_checkers::sequential::SequentialSearch;
use netsplit_checkers::session::Sessions;
use netsplit_checkers::verdict::{Stopped, Verdict, Witness};
use netsplit_words::say;

use super::{Action, Answer, Model, NIL, Operation, OperationId, TypedHistory, wording};

/// The checkers run in slices of so many steps.
const SLICE: u64 = 500;
/// The slices for each verdict, and for each `?`. Every check takes at least one.
const SLICES: u32 = 2_000;

/// What a model says about a history.
#[derive(Clone)]
pub(super) enum Judgement {
    /// It holds, for these operations in this order. A failed compare-and-set has the value that it may have found.
    Holds(Vec<history::Operation>, Vec<OperationId>),
    Violated(Witness),
    /// It would hold if these operations could fail for no reason, or without the results of these reads.
    CannotFail {
        failed: Vec<OperationId>,
        reads: Vec<OperationId>,
    },
    Unknown(Stopped),
    /// There is no real time without bars.
    NoTimes,
}

impl Judgement {
    pub(super) fn holds(&self) -> Option<bool> {
        match self {
            Self::Holds(..) => Some(true),
            Self::Violated(_) | Self::CannotFail { .. } => Some(false),
            Self::Unknown(_) | Self::NoTimes => None,
        }
    }
}

/// Adds the findings and the answers.
pub(super) fn judge(typed: &mut TypedHistory) {
    let mut judge = Judge::new(typed);
    let judgements = judge.judge_all();
    let asked = (0..typed.operations.len()).filter(|id| typed.operations[*id].action == Action::Asks);
    let values = Vec::from_iter(asked.map(|read| (read, judge.values_of(read, &judgements))));
    let answer = |(read, values)| Answer { sentence: wording::values(typed, read, &values), read, values };
    typed.answers = values.into_iter().map(answer).collect();
    if let [_, .., last] = &mut typed.answers[..] {
        last.sentence
            .extend([" ", say!("Each “?” is judged alone, so not every combination need be possible.")]);
    }
    typed.findings = wording::findings(typed, &judgements);
}

struct Judge<'a> {
    typed: &'a TypedHistory,
    object: Object,
    /// The reads whose values are not known have none.
    operations: Vec<history::Operation>,
    /// Each compare-and-set that has failed, with the values that it may have found.
    failed: Vec<(OperationId, Vec<Value>)>,
    slices: u32,
}

impl<'a> Judge<'a> {
    fn new(typed: &'a TypedHistory) -> Self {
        let object = if typed.has_appends() { Object::KeyValue } else { Object::CasRegister };
        let mut judge = Self { typed, object, operations: Vec::new(), failed: Vec::new(), slices: 0 };
        for (id, operation) in typed.operations.iter().enumerate() {
            judge.operations.push(judge.converted(id, operation));
            if let Action::CompareAndSet { expected, has_failed: true, .. } = &operation.action {
                let others =
                    judge.written_values(&operation.key).into_iter().filter(|value| value != expected);
                judge.failed.push((id, others.map(|value| judge.value(&value)).collect()));
            }
        }
        judge
    }

    fn initial(&self) -> &'a str {
        self.typed.initial.as_deref().unwrap_or(NIL)
    }

    /// The checkers' keys start empty, so the initial value stands for that.
    fn value(&self, word: &str) -> Value {
        if word == self.initial() { Value::Absent } else { Value::Text(word.into()) }
    }

    fn converted(&self, id: OperationId, operation: &Operation) -> history::Operation {
        let (request, result) = match &operation.action {
            Action::Write(value) => (Request::Write(self.value(value)), None),
            Action::Append(text) => (Request::Append(as_text(text).into()), None),
            Action::Read(value) => (Request::Read, Some(self.value(value))),
            Action::CompareAndSet { expected, new, has_failed: false } => {
                (Request::Cas { expected: self.value(expected), new: self.value(new) }, None)
            }
            Action::Asks | Action::Waits | Action::CompareAndSet { .. } => (Request::Read, None),
        };
        let key = self.typed.operations.iter().position(|other| other.key == operation.key).unwrap_or(id);
        let (called, returned) = self.typed.period(id);
        history::Operation {
            process: Process(operation.client as u32),
            key: Key(key as u32),
            request,
            called,
            returned: returned.map(|time| (time, Outcome::Ok(result))),
        }
    }

    /// A model holds if a stronger one does, also where its own checker has no verdict.
    fn judge_all(&mut self) -> [Judgement; 3] {
        let mut stronger = Judgement::NoTimes;
        Model::ALL.map(|model| {
            if stronger.holds() != Some(true) {
                self.slices = SLICES;
                stronger = self.check(model, 0);
                if let Judgement::CannotFail { reads, .. } = &mut stronger {
                    *reads = self.reads_against_failing(model);
                }
            }
            stronger.clone()
        })
    }

    /// The reads that remain if each is dropped without which the history still violates the model.
    fn reads_against_failing(&mut self, model: Model) -> Vec<OperationId> {
        let whole = self.operations.clone();
        let mut needed = Vec::new();
        for (id, operation) in self.typed.operations.iter().enumerate() {
            if matches!(operation.action, Action::Read(_)) {
                self.operations[id].returned.iter_mut().for_each(|(_, outcome)| *outcome = Outcome::Ok(None));
                if self.check(model, 0).holds() != Some(false) {
                    self.operations[id] = whole[id].clone();
                    needed.push(id);
                }
            }
        }
        self.operations = whole;
        needed
    }

    /// Checks the history, and then each value for the failed operations from this one on.
    fn check(&mut self, model: Model, next: usize) -> Judgement {
        let judgement = self.run_checker(model);
        let Some((id, values)) = self.failed.get(next).filter(|_| judgement.holds() == Some(true)).cloned()
        else {
            return judgement;
        };
        let failed = self.failed.iter().map(|(id, _)| *id).collect();
        let mut otherwise = Judgement::CannotFail { failed, reads: Vec::new() };
        for value in values {
            match self.check_with(id, value, model, next + 1) {
                holds @ Judgement::Holds(..) => return holds,
                unknown @ Judgement::Unknown(_) => otherwise = unknown,
                _ => {}
            }
        }
        otherwise
    }

    /// The same, if a read returns this value.
    fn check_with(&mut self, read: OperationId, value: Value, model: Model, next: usize) -> Judgement {
        let unknown = self.operations[read].clone();
        self.operations[read]
            .returned
            .iter_mut()
            .for_each(|(_, outcome)| *outcome = Outcome::Ok(Some(value.clone())));
        let judgement = self.check(model, next);
        self.operations[read] = unknown;
        judgement
    }

    fn run_checker(&mut self, model: Model) -> Judgement {
        if model == Model::Linearizable && !self.typed.has_bars() {
            return Judgement::NoTimes;
        }
        let history = History::new(self.operations.clone()).ok().filter(|_| self.slices > 0);
        let Some(history) = history else { return Judgement::Unknown(Stopped::Budget) };
        let budget = Budget(SLICE * u64::from(self.slices));
        let mut search: Box<dyn Search> = match model {
            Model::Linearizable => begin_linearizable(self.object, &history, budget),
            Model::Sequential => Box::new(SequentialSearch::new(self.object, Arc::new(history), budget)),
            Model::Causal => {
                Box::new(Causality::new(Variant::Memory, Arc::new(history), Sessions::default(), budget))
            }
        };
        loop {
            self.slices = self.slices.saturating_sub(1);
            match search.run(SLICE) {
                Some(Verdict::Ok(order)) => return Judgement::Holds(self.operations.clone(), order.0),
                Some(Verdict::Violation(witness)) => return Judgement::Violated(witness),
                Some(Verdict::Unknown(spent)) => return Judgement::Unknown(spent.stopped),
                None => {}
            }
        }
    }

    /// The values with which the history is consistent under each model, whatever any other `?` returns.
    fn values_of(&mut self, read: OperationId, judgements: &[Judgement; 3]) -> [Option<Vec<String>>; 3] {
        self.slices = SLICES;
        let key = &self.typed.operations[read].key;
        let candidates =
            if self.typed.has_appends() { self.strings(key) } else { Some(self.written_values(key)) };
        let mut stronger = Vec::new();
        Model::ALL.map(|model| {
            let whole = judgements[model as usize].holds()?;
            // Causal consistency lets a client see strings that these candidates do not include.
            if model == Model::Causal && self.typed.has_appends() {
                return None;
            }
            let mut values = Vec::new();
            for candidate in candidates.as_ref()?.iter().filter(|_| whole) {
                if stronger.contains(candidate)
                    || self.check_with(read, self.value(candidate), model, 0).holds()?
                {
                    values.push(candidate.clone());
                }
            }
            stronger.clone_from(&values);
            Some(values)
        })
    }

    /// The initial value of a register and all that are written to it, with numbers in their order.
    fn written_values(&self, key: &str) -> Vec<String> {
        let mut values = Vec::new();
        for operation in self.typed.operations.iter().filter(|operation| operation.key == key) {
            if let Action::Write(value) | Action::CompareAndSet { new: value, has_failed: false, .. } =
                &operation.action
            {
                values.push(value.clone());
            }
        }
        self.in_order(values)
    }

    fn in_order(&self, mut values: Vec<String>) -> Vec<String> {
        values.push(self.initial().to_owned());
        let rank = |value: &String| (value != NIL, value.parse::<i64>().ok(), value.len(), value.clone());
        tiny_sort::stable::sort_by_key(&mut values, rank);
        values.dedup();
        values
    }

    /// The strings that a key holds in some interleaving of the clients' changes; `None` if there are too many to try.
    fn strings(&self, key: &str) -> Option<Vec<String>> {
        let changes = |client: usize| {
            let own = self.typed.operations.iter().filter(|it| it.client == client && it.key == key);
            Vec::from_iter(
                own.map(|it| &it.action).filter(|it| matches!(it, Action::Write(_) | Action::Append(_))),
            )
        };
        let changes = Vec::from_iter((0..self.typed.clients.len()).map(changes));
        let mut open = vec![(vec![0; changes.len()], String::new())];
        let mut seen = BTreeSet::new();
        while let Some((done, text)) = open.pop() {
            for (client, own) in changes.iter().enumerate() {
                let after = match own.get(done[client]) {
                    Some(Action::Append(more)) => [&text, as_text(more)].concat(),
                    Some(Action::Write(value)) => as_text(value).to_owned(),
                    _ => continue,
                };
                let mut done = done.clone();
                done[client] += 1;
                if seen.insert((done.clone(), after.clone())) {
                    open.push((done, after));
                }
            }
            if seen.len() > SLICES as usize {
                return None;
            }
        }
        Some(self.in_order(seen.into_iter().map(|(_, text)| text).filter(|text| !text.is_empty()).collect()))
    }
}

fn as_text(value: &str) -> &str {
    if value == NIL { "" } else { value }
}

impl TypedHistory {
    /// When an operation is called and when it returns. A column lasts for three units, so bars that share one overlap.
    /// Where one “|” ends a bar and begins the next, that is in the middle. Without bars, all clients start together.
    pub fn period(&self, id: OperationId) -> (Time, Option<Time>) {
        let operation = &self.operations[id];
        let Some(bar) = operation.bar else {
            let place =
                self.operations[..id].iter().filter(|other| other.client == operation.client).count() as u64;
            return (Time(2 * place), Some(Time(2 * place + 1)));
        };
        let own = |other: Option<usize>| {
            self.operations.get(other?).filter(|it| it.client == operation.client)?.bar
        };
        let continues = own(id.checked_sub(1)).is_some_and(|previous| previous.to == Some(bar.from));
        let is_continued = own(Some(id + 1)).is_some_and(|next| Some(next.from) == bar.to);
        let time = |column: u64, offset: u64| Time(3 * column + offset);
        (time(bar.from, u64::from(continues)), bar.to.map(|to| time(to, 2 - u64::from(is_continued))))
    }
}
