//! The state of an object and how operations change it, implemented as simply as possible.

use netsplit_words::say;

use std::collections::{BTreeSet, VecDeque};

use super::Model;
use crate::history::{Request, Value};

/// The state of an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// A register, with or without compare-and-set.
    Register(Value),
    /// One key of a key-value store.
    Text(String),
    /// A counter.
    Counter(i64),
    /// A set.
    Set(BTreeSet<i64>),
    /// A queue, front first.
    Queue(VecDeque<Value>),
    /// A mutex: whether it is held.
    Mutex(bool),
}

impl State {
    /// The initial state of a model.
    pub fn initial(model: Model) -> Self {
        match model {
            Model::Register | Model::Siblings | Model::CasRegister => Self::Register(Value::Absent),
            Model::KeyValue => Self::Text(String::new()),
            Model::Counter => Self::Counter(0),
            Model::Set => Self::Set(BTreeSet::new()),
            Model::Queue => Self::Queue(VecDeque::new()),
            Model::Mutex => Self::Mutex(false),
        }
    }

    /// The state after an operation, or `None` if the operation cannot return this response in this state. If
    /// `answer` is `None`, any response is allowed, as for an operation that never returned.
    pub fn after(&self, request: &Request, answer: Option<&Value>) -> Option<Self> {
        match self {
            Self::Register(value) => register(value, request, answer),
            Self::Text(text) => key_value(text, request, answer),
            Self::Counter(sum) => counter(*sum, request, answer),
            Self::Set(elements) => set(elements, request, answer),
            Self::Queue(queue) => take_or_put(queue, request, answer),
            Self::Mutex(held) => mutex(*held, request),
        }
    }

    /// The value that an operation returns in this state, if any.
    pub fn answer(&self, request: &Request) -> Option<Value> {
        match (self, request) {
            (Self::Register(value), Request::Read) => Some(value.clone()),
            (Self::Text(text), Request::Read) => Some(Value::Text(text.as_str().into())),
            (Self::Counter(sum), Request::Read) => Some(Value::Number(*sum)),
            (Self::Set(elements), Request::Read) => Some(Value::Many(elements.iter().copied().collect())),
            (Self::Queue(queue), Request::Dequeue) => Some(queue.front().cloned().unwrap_or_default()),
            _ => None,
        }
    }

    /// Formats the state.
    pub fn show(&self) -> String {
        self.show_by(&show)
    }

    /// Formats the state, using `name` to format values.
    pub(crate) fn show_by(&self, name: &dyn Fn(&Value) -> String) -> String {
        match self {
            Self::Register(value) => name(value),
            Self::Text(text) => format!("\"{text}\""),
            Self::Counter(sum) => sum.to_string(),
            Self::Set(elements) => braced(elements.iter().map(i64::to_string)),
            Self::Queue(queue) if queue.is_empty() => say!("empty").to_owned(),
            Self::Queue(queue) => queue.iter().map(name).collect::<Vec<_>>().join(", "),
            Self::Mutex(held) => if *held { say!("held") } else { say!("free") }.to_owned(),
        }
    }
}

/// Formats a value.
pub(crate) fn show(value: &Value) -> String {
    match value {
        Value::Absent => say!("nothing").to_owned(),
        Value::Number(number) => number.to_string(),
        Value::Text(text) => format!("\"{text}\""),
        Value::Many(numbers) => braced(numbers.iter().map(i64::to_string)),
    }
}

fn braced(items: impl Iterator<Item = String>) -> String {
    format!("{{{}}}", items.collect::<Vec<_>>().join(", "))
}

/// A register holds one value, so a read that returned siblings never fits.
fn register(value: &Value, request: &Request, answer: Option<&Value>) -> Option<State> {
    let next = match request {
        Request::Read => {
            let fits = answer.is_none_or(|seen| seen == value && !matches!(seen, Value::Many(_)));
            fits.then_some(value)
        }
        Request::Write(new) => Some(new),
        Request::Cas { expected, new } => (expected == value).then_some(new),
        _ => None,
    };
    next.cloned().map(State::Register)
}

fn key_value(text: &str, request: &Request, answer: Option<&Value>) -> Option<State> {
    let next = match request {
        Request::Read => {
            answer.is_none_or(|seen| text_of(seen).as_deref() == Some(text)).then(|| text.to_owned())
        }
        Request::Write(new) => text_of(new),
        Request::Append(more) => Some(format!("{text}{more}")),
        _ => None,
    };
    next.map(State::Text)
}

/// A value as a key-value store holds it: a missing key is the empty string. Returns `None` for siblings.
pub(crate) fn text_of(value: &Value) -> Option<String> {
    match value {
        Value::Absent => Some(String::new()),
        Value::Number(number) => Some(number.to_string()),
        Value::Text(text) => Some(text.to_string()),
        Value::Many(_) => None,
    }
}

fn counter(sum: i64, request: &Request, answer: Option<&Value>) -> Option<State> {
    let next = match request {
        Request::Read => answer.is_none_or(|seen| sum_of(seen) == Some(sum)).then_some(sum),
        // Sums beyond 64 bits wrap on both sides of the comparison, so no history makes the checker panic.
        Request::Add(number) => Some(sum.wrapping_add(*number)),
        _ => None,
    };
    next.map(State::Counter)
}

/// An untouched counter reads as 0, even if the store reports it as absent.
fn sum_of(value: &Value) -> Option<i64> {
    match value {
        Value::Absent => Some(0),
        Value::Number(number) => Some(*number),
        _ => None,
    }
}

fn set(elements: &BTreeSet<i64>, request: &Request, answer: Option<&Value>) -> Option<State> {
    let mut next = elements.clone();
    match request {
        Request::Read => {
            if answer.is_some_and(|seen| elements_of(seen).as_ref() != Some(elements)) {
                return None;
            }
        }
        Request::Add(element) => drop(next.insert(*element)),
        Request::Remove(element) => drop(next.remove(element)),
        _ => return None,
    }
    Some(State::Set(next))
}

/// A one-element set may be represented by its element, and an empty set by the absent value.
fn elements_of(value: &Value) -> Option<BTreeSet<i64>> {
    match value {
        Value::Absent => Some(BTreeSet::new()),
        Value::Number(number) => Some(BTreeSet::from([*number])),
        Value::Many(numbers) => Some(numbers.iter().copied().collect()),
        Value::Text(_) => None,
    }
}

fn take_or_put(queue: &VecDeque<Value>, request: &Request, answer: Option<&Value>) -> Option<State> {
    let mut next = queue.clone();
    match request {
        Request::Enqueue(value) => next.push_back(value.clone()),
        Request::Dequeue => {
            let front = next.pop_front().unwrap_or(Value::Absent);
            if answer.is_some_and(|seen| *seen != front) {
                return None;
            }
        }
        _ => return None,
    }
    Some(State::Queue(next))
}

fn mutex(held: bool, request: &Request) -> Option<State> {
    match request {
        Request::Acquire if !held => Some(State::Mutex(true)),
        Request::Release if held => Some(State::Mutex(false)),
        _ => None,
    }
}
