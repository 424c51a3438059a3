//! The view of a message.

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::{Field, MessageView, notation, shown_key, shown_value};
use netsplit_sim::history::Value;
use netsplit_sim::protocol::Message as _;
use netsplit_words::{say, word};

use super::{field, server, shown_operation, shown_reading, shown_version};
use crate::kit::shown::{briefly, operation_label, read_label, value_label};
use crate::register::message::{Answer, ClientReply, Message, Refusal, Request, VersionInfo};
use crate::register::state::{Reading, State};
use crate::register::types::{OpId, View};

/// Title and fields of a message.
pub(in crate::register) fn view(message: &Message) -> MessageView {
    let (title, fields) = match message {
        Message::Query(id, key) => (say!("query: what is {key}?", key = shown_key(*key)), vec![served(*id)]),
        Message::QueryReply(id, state) => (
            say!("query reply: {reading}", reading = shown_reading(state)),
            vec![served(*id), version(state)],
        ),
        Message::Store(id, key, state) => (
            say!("store {key} = {reading}", key = shown_key(*key), reading = shown_reading(state)),
            vec![served(*id), version(state)],
        ),
        Message::StoreReply(id) => (say!("store reply: it is stored").to_owned(), vec![served(*id)]),
        Message::Replicate(key, state) => (
            say!("replicate {key} = {reading}", key = shown_key(*key), reading = shown_reading(state)),
            vec![version(state)],
        ),
        Message::Compare(digest) => {
            let told = field("digest", digest, word!("A fingerprint of the sender's whole store."));
            ("compare: do our stores match?".to_owned(), vec![told])
        }
        Message::Exchange(exchange) => {
            let keys = keys(exchange.store.len());
            let title = if exchange.wants_reply {
                say!("exchange: {keys}, what do you have?", keys)
            } else {
                say!("exchange: {keys}, in return", keys)
            };
            (title, Vec::new())
        }
        Message::Heartbeat(current, members) => {
            let members: Vec<String> = members.iter().map(|id| format!("{id:#}")).collect();
            let told = field(
                "members",
                members.join(" "),
                word!("The servers the primary waits for on every write."),
            );
            (
                say!("heartbeat from the primary of view {current}", current = current.0),
                vec![in_view(*current), told],
            )
        }
        Message::HeartbeatReply(current) => {
            (say!("heartbeat reply: view {current}", current = current.0), vec![in_view(*current)])
        }
        Message::Transfer(current, all) => (
            say!("transfer: all {keys} of view {current}", keys = keys(all.store.len()), current = current.0),
            vec![in_view(*current)],
        ),
        Message::TransferReply(current) => {
            (say!("transfer reply: store adopted").to_owned(), vec![in_view(*current)])
        }
        Message::Forward(request) => (
            say!(
                "forward: {client} requests {operation}",
                client = request.id.client,
                operation = shown_operation(&request.operation)
            ),
            request_fields(request),
        ),
        Message::ClientRequest(request) => (
            say!("client request: {operation}", operation = shown_operation(&request.operation)),
            request_fields(request),
        ),
        Message::ClientReply(reply) => (reply_title(reply), reply_fields(reply)),
        Message::Behind(current, last) => {
            let last = say!("view {view}, write {number}", view = last.view.0, number = last.number);
            let told = field("last", last, word!("The last write that the sender has."));
            (say!("behind: I may have missed writes").to_owned(), vec![in_view(*current), told])
        }
    };
    MessageView { kind: message.kind(), title, fields }
}

/// What a message stores, for a diagram.
pub(in crate::register) fn content(message: &Message) -> Option<String> {
    let name = |(key, state): (&u32, &State)| notation::keyed(*key, shown_reading(state));
    match message {
        Message::QueryReply(_, state) | Message::Store(_, _, state) if let Some(tag) = server::tag(state) => {
            Some([shown_reading(state), tag].join(" "))
        }
        Message::Store(_, key, state) | Message::Replicate(key, state) => Some(name((key, state))),
        Message::Exchange(exchange) if !exchange.store.is_empty() => {
            Some(briefly(&Vec::from_iter(exchange.store.iter().map(name))))
        }
        _ => None,
    }
}

/// What the stage draws on a message.
pub(in crate::register) fn label(message: &Message) -> MessageLabel {
    match message {
        Message::QueryReply(_, state) | Message::Store(_, _, state) | Message::Replicate(_, state) => {
            let value = if let Reading::One(value) = state.reading() { Some(value) } else { None };
            MessageLabel::Carries(shown_reading(state), value)
        }
        Message::ClientRequest(request) if request.operation.is_read() => read_label(),
        Message::Forward(request) | Message::ClientRequest(request) => operation_label(&request.operation),
        Message::ClientReply(reply) => match reply.answer {
            // Without a version, the value may be a count, which has no letter.
            Answer::Done(value) if reply.seen != VersionInfo::Nothing => value_label(value),
            Answer::Refused(_) => MessageLabel::No,
            _ => MessageLabel::Kind,
        },
        Message::StoreReply(_) => MessageLabel::Acknowledgement,
        Message::Heartbeat(..) | Message::HeartbeatReply(_) | Message::Compare(_) => MessageLabel::Background,
        _ => MessageLabel::Kind,
    }
}

fn keys(count: usize) -> String {
    say!("{count, plural, one {# key} other {# keys}}", count)
}

fn served(id: OpId) -> Field {
    field(
        "for",
        say!("{client}, operation {number}", client = id.client, number = id.serial.0),
        word!("The operation this belongs to."),
    )
}

fn version(state: &State) -> Field {
    field(
        "version",
        shown_version(state),
        word!("The value's version: the higher one wins; siblings are both kept."),
    )
}

fn in_view(view: View) -> Field {
    field("view", view.0, word!("The number of the primary's view; a higher one wins."))
}

fn request_fields(request: &Request) -> Vec<Field> {
    let mut fields = vec![field("serial", request.id.serial.0, word!("The client's operation number."))];
    if let Some(replicas) = request.operation.replicas {
        fields.push(field("replicas", replicas, word!("How many replicas have to answer.")));
    }
    if !request.context.is_empty() {
        let seen = request.context.entries().iter();
        let seen: Vec<String> = seen.map(|dot| format!("{:#}:{}", dot.actor.node, dot.counter)).collect();
        fields.push(field(
            "context",
            seen.join(" "),
            word!("The versions the client has seen; its write replaces them."),
        ));
    }
    fields
}

fn reply_title(reply: &ClientReply) -> String {
    match &reply.answer {
        Answer::Done(value) => say!("answer: {value}", value = shown_value(*value)),
        Answer::Many(numbers) => {
            let values = numbers.iter().map(|number| shown_value(Value::Number(*number)));
            say!("answer: {join}", join = values.collect::<Vec<_>>().join(" | "))
        }
        Answer::Refused(Refusal::TooFew) => say!("refused: too few replicas replied").to_owned(),
        Answer::Refused(Refusal::NotSupported) => say!("refused: not possible for this key").to_owned(),
        Answer::Refused(Refusal::NotExpected) => say!("refused: not the expected value").to_owned(),
        Answer::Refused(Refusal::OutOfTime) => say!("failed: timed out").to_owned(),
        Answer::Unknown => say!("unknown: it may have taken effect, or still may").to_owned(),
    }
}

fn reply_fields(reply: &ClientReply) -> Vec<Field> {
    let serial = field("serial", reply.id.serial.0, word!("The client's operation number."));
    match &reply.seen {
        VersionInfo::Tag(tag) => {
            vec![serial, field("tag", tag, word!("The tag of what was read or written."))]
        }
        VersionInfo::Nothing | VersionInfo::Context(_) => vec![serial],
    }
}
