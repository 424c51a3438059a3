//! The events that this page sends to its host. Verbs use xAPI names, so that a host can forward them.

use serde_json::{Value, json};

use super::progress::Task;

/// A user action or its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// The user interacted with the run for the first time.
    Attempted,
    /// The user applied an intervention.
    Interacted,
    /// The user made a prediction.
    Answered,
    /// The user saw a rule violated.
    Experienced,
    /// The user met every goal.
    Completed,
}

impl Verb {
    const fn name(self) -> &'static str {
        match self {
            Self::Attempted => "attempted",
            Self::Interacted => "interacted",
            Self::Answered => "answered",
            Self::Experienced => "experienced",
            Self::Completed => "completed",
        }
    }
}

/// An event for the host.
#[derive(Clone, Debug, PartialEq)]
pub enum HostEvent {
    /// The page is ready; carries its state.
    Ready(Value),
    /// A user action or its result, with a description and the state of the run.
    Event {
        /// The kind of event.
        verb: Verb,
        /// A one-sentence description.
        text: String,
        /// The state of the run.
        state: Value,
    },
    /// A goal was met. Opening the link shows the proof.
    Goal {
        /// The goal's lesson.
        lesson: String,
        /// The goal's name.
        goal: String,
        /// The goal's description.
        text: String,
        /// The fragment that proves the goal was met.
        link: String,
        /// The number of goals met, and the total.
        met: (u32, u32),
    },
    /// An error, with a one-sentence message.
    Error(String),
    /// The response to a command.
    Answer {
        /// The id of the command.
        id: Value,
        /// The type of the command.
        of: String,
        /// The result, or why the command failed.
        outcome: Result<Value, String>,
    },
    /// The preferred height of the page, in pixels.
    Resize(u32),
    /// Requests the last reported state from the host.
    AskState,
    /// The user's progress, and the fragment that restores it.
    Report {
        /// The number of goals met, and the total.
        met: (u32, u32),
        /// The fragment that opens this moment.
        fragment: String,
        /// The lesson or exercise that is open.
        task: Option<Task>,
        /// The answers and proofs, packed.
        work: Option<String>,
    },
    /// Confirms that the state was reported, as the host requested in the message with this id.
    Flushed(Value),
    /// A key press that this page does not use, for a host that turns pages or slides by keyboard.
    Key(Key),
}

/// A key press, with the fields of the browser's event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key {
    /// The key value: `ArrowRight`.
    pub key: String,
    /// The physical key.
    pub code: String,
    /// The legacy key code, for older scripts.
    pub key_code: u32,
    /// Whether Shift was held.
    pub shift: bool,
}

impl HostEvent {
    /// The messages to send. `number` distinguishes the messages of one page. Some events produce two
    /// messages, one for each message set.
    pub fn messages(&self, number: u32) -> Vec<Value> {
        match self {
            Self::Ready(state) => vec![own("ready", json!({ "state": state }))],
            Self::Event { verb, text, state } => vec![
                own("event", json!({ "verb": verb.name(), "text": text, "state": state })),
                splice(
                    "sendEvent",
                    number,
                    json!({ "name": verb.name(), "data": { "verb": verb.name(), "text": text } }),
                ),
            ],
            Self::Goal { lesson, goal, text, link, met } => vec![own(
                "goal",
                json!({ "lesson": lesson, "goal": goal, "text": text, "link": link, "met": met.0, "of": met.1 }),
            )],
            Self::Error(text) => vec![own("error", json!({ "text": text }))],
            Self::Answer { id, of, outcome } => vec![answer(id, of, outcome)],
            Self::Resize(height) => {
                let message =
                    json!({ "subject": "lti.frameResize", "message_id": name(number), "height": height });
                vec![message]
            }
            Self::AskState => vec![splice("getState", number, json!({}))],
            Self::Report { met, fragment, task, work } => {
                let task = task.as_ref().map(|task| {
                    joined(json!({ "task": task.key, "points": task.points }), task.details.clone())
                });
                let parts = task.into_iter().chain(work.as_ref().map(|work| json!({ "work": work })));
                vec![report(number, *met, parts.fold(json!({ "fragment": fragment }), joined))]
            }
            Self::Flushed(message_id) => vec![
                json!({ "subject": "SPLICE.flushState.response", "message_id": message_id, "success": true }),
            ],
            Self::Key(key) => vec![key.message()],
        }
    }
}

impl Key {
    pub(super) fn message(&self) -> Value {
        let Self { key, code, key_code, shift } = self;
        own("key", json!({ "key": key, "code": code, "keyCode": key_code, "shiftKey": shift }))
    }
}

fn own(kind: &str, rest: Value) -> Value {
    joined(json!({ "netsplit": 1, "type": kind }), rest)
}

fn splice(subject: &str, number: u32, rest: Value) -> Value {
    let subject = ["SPLICE.", subject].concat();
    joined(json!({ "subject": subject, "message_id": name(number) }), rest)
}

fn name(number: u32) -> String {
    ["netsplit-", &number.to_string()].concat()
}

fn answer(id: &Value, of: &str, outcome: &Result<Value, String>) -> Value {
    let head = json!({ "id": id, "of": of, "ok": outcome.is_ok() });
    let rest = match outcome {
        Ok(rest) => rest.clone(),
        Err(reason) => json!({ "error": reason }),
    };
    own("answer", joined(head, rest))
}

/// SPLICE expects a score in each report, and hosts treat a missing score as zero. A user who has used a run
/// without goals therefore gets the full score.
fn report(number: u32, (met, of): (u32, u32), state: Value) -> Value {
    let score = if of == 0 { 1.0 } else { f64::from(met) / f64::from(of) };
    let state = joined(json!({ "netsplit": 1, "met": met, "of": of }), state);
    splice("reportScoreAndState", number, json!({ "score": score, "state": state }))
}

fn joined(mut head: Value, rest: Value) -> Value {
    if let (Value::Object(head), Value::Object(rest)) = (&mut head, rest) {
        head.extend(rest);
    }
    head
}
