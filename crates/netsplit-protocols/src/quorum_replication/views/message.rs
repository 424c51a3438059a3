//! The views of messages.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::{Field, MessageView, shown_key, shown_value};
use netsplit_sim::history::Value;
use netsplit_sim::protocol::Message as _;
use netsplit_words::{say, word};

use super::{field, in_a_diagram, shown_dot, shown_object, shown_set, shown_vector};
use crate::kit::shown::{briefly, read_label, value_label};
use crate::quorum_replication::message::{
    Action, Batch, Exchange, Manner, Message, Outcome, ReplicaWrite, Request, Tree,
};
use crate::quorum_replication::object::{Object, rank};

/// Builds the full view of a message.
pub(in crate::quorum_replication) fn view(message: &Message) -> MessageView {
    let (title, fields) = title_and_fields(message);
    MessageView { kind: message.kind(), title, fields }
}

/// The values that a message carries. A write to a stand-in also says whom it is meant for.
pub(in crate::quorum_replication) fn content(message: &Message) -> Option<String> {
    match message {
        Message::Write(write) | Message::BlockingRepair(write) => {
            Some(in_a_diagram(write.key, &write.object, write.hint))
        }
        Message::Repair(key, object) => Some(in_a_diagram(*key, object, None)),
        Message::Handoff(Batch { items, .. }) | Message::Exchange(Exchange { items, .. }) => {
            let values = Vec::from_iter(items.iter().map(|(key, object)| in_a_diagram(*key, object, None)));
            (!values.is_empty()).then(|| briefly(&values))
        }
        _ => None,
    }
}

/// The timestamp of the one version that a replica is asked to store.
pub(in crate::quorum_replication) fn timestamp(message: &Message) -> Option<LocalTime> {
    let object = match message {
        Message::Write(write) | Message::BlockingRepair(write) => &write.object,
        Message::Repair(_, object) => object,
        _ => return None,
    };
    rank(object).map(|(time, ..)| time)
}

/// What the stage draws on a message.
pub(in crate::quorum_replication) fn label(message: &Message) -> MessageLabel {
    let of_object = |object: &Object| {
        let value =
            if let [only] = object.versions() { Some(Value::Number(only.value.number)) } else { None };
        MessageLabel::Carries(shown_object(object), value)
    };
    match message {
        Message::Write(write) | Message::BlockingRepair(write) | Message::Relay { write, .. } => {
            of_object(&write.object)
        }
        Message::Reply(_, object) | Message::Repair(_, object) => of_object(object),
        Message::Request(_, manner) if manner.deletes => MessageLabel::Kind,
        Message::Request(request, _) => match request.action {
            Action::Get => read_label(),
            Action::Put(number) => value_label(Value::Number(number)),
        },
        Message::Answer(answer) => match &answer.result {
            Outcome::Done(object) => of_object(object),
            Outcome::NotDone => MessageLabel::No,
            Outcome::Unknown => MessageLabel::Kind,
        },
        Message::Ack(_) | Message::HandoffAck(_) => MessageLabel::Acknowledgement,
        Message::Ping | Message::Pong => MessageLabel::Background,
        _ => MessageLabel::Kind,
    }
}

fn title_and_fields(message: &Message) -> (String, Vec<Field>) {
    match message {
        Message::Write(write) | Message::Relay { write, .. } => {
            (write_title(write), object_fields(&write.object))
        }
        Message::Ack(_) => (say!("write ack: stored").to_owned(), Vec::new()),
        Message::Read(_, key) => (say!("read {key}", key = shown_key(*key)), Vec::new()),
        Message::Reply(_, object) => {
            (say!("read reply: {object}", object = shown_object(object)), object_fields(object))
        }
        Message::Request(request, manner) => {
            let title = request_title(request, *manner);
            match manner.level.filter(|_| request.replicas.is_none()) {
                Some(level) => (format!("{title} ({})", level.name()), Vec::new()),
                None => (title, request_fields(request)),
            }
        }
        Message::Answer(answer) => (answer_title(&answer.result), Vec::new()),
        Message::Repair(key, object) | Message::BlockingRepair(ReplicaWrite { key, object, .. }) => (
            say!("read repair: {key} = {object}", key = shown_key(*key), object = shown_object(object)),
            object_fields(object),
        ),
        Message::Handoff(batch) => (batch_title("handoff", batch), items_fields(&batch.items)),
        Message::HandoffAck(batch) => (batch_title("handoff ack", batch), Vec::new()),
        Message::Ping => ("ping: are you back?".to_owned(), Vec::new()),
        Message::Pong => (say!("pong: here").to_owned(), Vec::new()),
        Message::Gossip(ring) => (say!("ring: members {set}", set = shown_set(ring.members())), Vec::new()),
        Message::GossipAck(_) => (say!("ring ack: known").to_owned(), Vec::new()),
        Message::Tree(tree) => (tree_title(tree), Vec::new()),
        Message::Exchange(exchange) => (exchange_title(exchange), items_fields(&exchange.items)),
        Message::Poll(barrier) if barrier.streams => {
            (say!("ring change: are your keys copied?").to_owned(), Vec::new())
        }
        Message::Poll(_) => {
            (say!("ring change: do all your operations use this ring?").to_owned(), Vec::new())
        }
        Message::Ready(_) => (say!("ring change: ready").to_owned(), Vec::new()),
    }
}

fn write_title(write: &ReplicaWrite) -> String {
    let what =
        say!("write {key} = {object}", key = shown_key(write.key), object = shown_object(&write.object));
    write.hint.map_or(what.clone(), |home| say!("{what}, for {home}", what, home))
}

fn object_fields(object: &Object) -> Vec<Field> {
    let names: Vec<String> = object.versions().iter().map(|version| shown_dot(version.dot)).collect();
    vec![
        field(
            "names",
            names.join(" "),
            word!("The name of each version: the server that named it and a sequence number."),
        ),
        field(
            "context",
            shown_vector(&object.context()),
            word!("What a client has seen once it has read this."),
        ),
    ]
}

fn request_title(request: &Request, manner: Manner) -> String {
    let key = shown_key(request.key);
    match request.action {
        _ if manner.deletes => say!("client request: delete {key}", key),
        Action::Get => say!("client request: read {key}", key),
        Action::Put(number) => {
            say!("client request: {key} = {value}", key, value = shown_value(Value::Number(number)))
        }
    }
}

fn request_fields(request: &Request) -> Vec<Field> {
    let replicas = request.replicas.map_or(say!("as configured").to_owned(), |replicas| replicas.to_string());
    vec![
        field("replicas", replicas, word!("How many replicas must answer: R for a read, W for a write.")),
        field(
            "context",
            shown_vector(&request.context),
            word!("The client's read context for the key (§4.4)."),
        ),
    ]
}

fn answer_title(result: &Outcome) -> String {
    match result {
        Outcome::Done(object) => say!("client reply: {object}", object = shown_object(object)),
        Outcome::NotDone => say!("client reply: nothing was done").to_owned(),
        Outcome::Unknown => say!("client reply: timed out, outcome unknown").to_owned(),
    }
}

fn batch_title(kind: &str, batch: &Batch) -> String {
    let why = if batch.moved { say!("moved to a new home") } else { say!("held for the receiver") };
    say!("{kind}: keys {why}: {items}", kind, why, items = batch.items.len())
}

fn items_fields(items: &[(u32, Object)]) -> Vec<Field> {
    let shown: Vec<String> = items
        .iter()
        .take(8)
        .map(|(key, object)| format!("{} = {}", shown_key(*key), shown_object(object)))
        .collect();
    vec![field("objects", shown.join(", "), word!("The first few."))]
}

fn tree_title(tree: &Tree) -> String {
    match tree.level {
        0 => "Merkle tree: the root".to_owned(),
        level => say!("Merkle tree: hashes at level {level}: {nodes}", level, nodes = tree.nodes.len()),
    }
}

fn exchange_title(exchange: &Exchange) -> String {
    let items = exchange.items.len();
    if exchange.ask {
        say!("exchange: objects in differing ranges: {items}; requests the receiver's objects", items)
    } else {
        say!("exchange: objects in differing ranges: {items}", items)
    }
}
