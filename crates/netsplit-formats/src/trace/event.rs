//! Serialises one event as a line.

use netsplit_sim::event::{Arrival, Event, EventKind, Fate, Loss, Sent};
use netsplit_sim::history::{Function, Operation, Value};
use netsplit_sim::id::{NodeId, TimerName};
use netsplit_sim::run::Run;
use serde::Serialize;

use super::state::FieldChange;
use crate::walk::place;
use crate::{Tell, to_json};

/// Fields are written in this order, so that a reader sees the step first.
#[derive(Serialize)]
struct EventLine<'a> {
    step: u64,
    time: u64,
    #[serde(flatten)]
    kind: Kind,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cause: Option<u64>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sent: Vec<SentMessage>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    altered: Vec<SentMessage>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    changed: &'a [FieldChange],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    violated: Vec<&'static str>,
    sentence: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sections: Vec<&'static str>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
enum Kind {
    Deliver {
        message: String,
        r#type: &'static str,
        arrival: &'static str,
    },
    Durable,
    Timer {
        timer: String,
        waits: bool,
    },
    Request {
        operation: RequestedOperation,
        waits: bool,
    },
    Intervene {
        index: u64,
        #[serde(skip_serializing_if = "Option::is_none")]
        refused: Option<String>,
    },
}

#[derive(Serialize)]
struct RequestedOperation {
    f: &'static str,
    key: u64,
    /// Present for compare-and-set only; `null` expects an absent value.
    #[serde(skip_serializing_if = "Option::is_none")]
    expected: Option<Option<i64>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    replicas: Option<u64>,
    value: Option<i64>,
}

#[derive(Serialize)]
pub(super) struct SentMessage {
    message: String,
    r#type: &'static str,
    arrives: u64,
    fate: &'static str,
}

/// The line for the event that the run has just reached, given the fields that the event changed.
pub(super) fn line(run: &dyn Run, event: &Event, changed: &[FieldChange], tell: Tell) -> String {
    let messages = |messages: &[Sent]| messages.iter().map(|sent| sent_message(run, sent)).collect();
    to_json(&EventLine {
        step: event.step.0,
        time: event.time.0,
        kind: kind(run, event),
        node: place(run, event).map(|node| node.to_string()),
        cause: event.cause.map(|cause| cause.0),
        sent: messages(run.sent(event.step)),
        altered: messages(run.changed(event.step)),
        changed,
        violated: violated(run, event),
        sentence: tell(run, event),
        sections: sections(run, event),
    })
}

fn kind(run: &dyn Run, event: &Event) -> Kind {
    match event.kind {
        EventKind::Deliver { message, kind, arrival } => Kind::Deliver {
            message: message.to_string(),
            r#type: type_name(run, kind),
            arrival: arrival_name(arrival),
        },
        EventKind::Durable { .. } => Kind::Durable,
        EventKind::Timer { node, timer, waits } => Kind::Timer { timer: timer_name(run, node, timer), waits },
        EventKind::Request { operation, waits, .. } => {
            Kind::Request { operation: requested(&operation), waits }
        }
        EventKind::Intervene { index, refused } => {
            Kind::Intervene { index: u64::from(index), refused: refused.map(|reason| reason.to_string()) }
        }
    }
}

fn type_name(run: &dyn Run, kind: u8) -> &'static str {
    run.about().messages.get(usize::from(kind)).map_or("message", |kind| kind.name)
}

fn arrival_name(arrival: Arrival) -> &'static str {
    match arrival {
        Arrival::Handled => "handled",
        Arrival::Waits => "waits",
        Arrival::NobodyThere => "nobody-there",
        Arrival::Queued => "queued",
        Arrival::QueueFull => "queue-full",
    }
}

/// Server timers are named by the protocol; client timers are numbered.
fn timer_name(run: &dyn Run, node: NodeId, timer: TimerName) -> String {
    let described = run.about().timers.get(usize::from(timer.0)).filter(|_| !node.is_client());
    described.map_or_else(|| format!("timer {}", timer.0), |kind| kind.name.to_owned())
}

fn requested(operation: &Operation) -> RequestedOperation {
    let f = match operation.function {
        Function::Read => "read",
        Function::Write => "write",
        Function::Cas => "cas",
        Function::Add => "add",
        Function::Remove => "remove",
    };
    RequestedOperation {
        f,
        key: u64::from(operation.key),
        expected: (operation.function == Function::Cas).then(|| number(operation.expected)),
        replicas: operation.replicas.map(u64::from),
        value: number(operation.value),
    }
}

fn number(value: Value) -> Option<i64> {
    match value {
        Value::Absent => None,
        Value::Number(number) => Some(number),
    }
}

pub(super) fn sent_message(run: &dyn Run, sent: &Sent) -> SentMessage {
    SentMessage {
        message: sent.id.to_string(),
        r#type: type_name(run, sent.kind),
        arrives: sent.deliver_at.0,
        fate: fate_name(sent.fate),
    }
}

fn fate_name(fate: Fate) -> &'static str {
    match fate {
        Fate::Deliver => "deliver",
        Fate::Held => "held",
        Fate::Lost(Loss::Random) => "lost-at-random",
        Fate::Lost(Loss::Cut) => "lost-at-a-cut",
        Fate::Lost(Loss::Dropped) => "dropped",
    }
}

fn violated(run: &dyn Run, event: &Event) -> Vec<&'static str> {
    let here = run.violations().iter().filter(|(moment, _)| moment.step == event.step);
    here.filter_map(|(_, found)| run.about().properties.get(usize::from(found.property)))
        .map(|property| property.name)
        .collect()
}

fn sections(run: &dyn Run, event: &Event) -> Vec<&'static str> {
    let rules = run.notes(event.step).iter().filter_map(|note| run.about().rules.get(usize::from(note.rule)));
    let mut sections: Vec<_> = rules.map(|rule| rule.section).filter(|section| !section.is_empty()).collect();
    sections.dedup();
    sections
}
