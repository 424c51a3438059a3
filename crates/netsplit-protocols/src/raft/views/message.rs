//! The view of a message.

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::{Field, MessageView, shown_value};
use netsplit_sim::protocol::Message as _;
use netsplit_words::{say, word};

use super::{field, shown_index, shown_node, shown_operation};
use crate::kit::shown::{briefly, entry_in_a_diagram, operation_label, value_label};
use crate::raft::entry::{Entry, Payload};
use crate::raft::message::{
    Answer, AppendEntries, AppendEntriesReply, AppendResult, Chunk, ClientReply, Message, RequestVote,
};
use crate::raft::types::Term;

/// Title and fields of a message.
pub(in crate::raft) fn view(message: &Message) -> MessageView {
    let (title, fields) = title_and_fields(message);
    MessageView { kind: message.kind(), title, fields }
}

/// What a diagram says of a message: its entries, or its term where that decides.
pub(in crate::raft) fn content(message: &Message) -> Option<String> {
    let name = |entry: &Entry| match &entry.payload {
        Payload::Command(command) => entry_in_a_diagram(Some(&command.operation)),
        Payload::Noop => entry_in_a_diagram(None),
    };
    match message {
        Message::Proposal(_, command) => Some(entry_in_a_diagram(Some(&command.operation))),
        Message::AppendEntries(append) if !append.entries.is_empty() => {
            Some(briefly(&Vec::from_iter(append.entries.as_slice().iter().map(name))))
        }
        Message::RequestVote(request) => Some(format!("t={}", request.term)),
        Message::AppendEntriesReply(AppendEntriesReply { term, result: AppendResult::StaleTerm, .. }) => {
            Some(format!("✗ t={term}"))
        }
        _ => None,
    }
}

/// What the stage draws on a message.
pub(in crate::raft) fn label(message: &Message) -> MessageLabel {
    match message {
        Message::RequestVoteReply(reply) => MessageLabel::answer(reply.vote_granted),
        Message::PreVoteReply(reply) => MessageLabel::answer(reply.vote_granted),
        Message::AppendEntries(append) => {
            match append.entries.as_slice().last().map(|entry| &entry.payload) {
                None => MessageLabel::Background,
                Some(Payload::Command(command)) => operation_label(&command.operation),
                Some(Payload::Noop) => MessageLabel::Kind,
            }
        }
        Message::AppendEntriesReply(reply) => match reply.result {
            AppendResult::Matched(_) => MessageLabel::Acknowledgement,
            AppendResult::Mismatched { .. } | AppendResult::StaleTerm => MessageLabel::No,
        },
        Message::ClientRequest(command) | Message::Proposal(_, command) => {
            operation_label(&command.operation)
        }
        Message::ClientReply(reply) => match reply.answer {
            Answer::Done(value) => value_label(value),
            Answer::NotExpected | Answer::NotLeader(_) => MessageLabel::No,
        },
        Message::InstallSnapshot(_, Chunk { length: 0, .. }) => MessageLabel::Background,
        _ => MessageLabel::Kind,
    }
}

fn chunk_title(term: Term, Chunk { snapshot, offset, length, .. }: &Chunk) -> String {
    if *length == 0 {
        return say!("heartbeat, term {term}", term);
    }
    say!(
        "InstallSnapshot up to index {index}: bytes {offset} to {end} of {bytes}",
        index = snapshot.index,
        offset,
        end = offset + length,
        bytes = snapshot.bytes
    )
}

fn title_and_fields(message: &Message) -> (String, Vec<Field>) {
    let with_term = |of: &Term, title: String| (title, vec![term(*of)]);
    match message {
        Message::RequestVote(request) => {
            (say!("RequestVote, term {term}", term = request.term), request_fields(request))
        }
        Message::PreVote(request) => {
            (say!("PreVote, proposed term {term}", term = request.term), request_fields(request))
        }
        Message::RequestVoteReply(reply) => vote(say!("vote"), reply.vote_granted, reply.term),
        Message::PreVoteReply(reply) => vote(say!("pre-vote"), reply.vote_granted, reply.term),
        Message::AppendEntries(append) => (append_title(append), append_fields(append)),
        Message::AppendEntriesReply(reply) => (reply_title(reply), reply_fields(reply)),
        Message::ClientRequest(command) => {
            let session = field("process", command.process.0, word!("The client's session."));
            let serial = field(
                "serial",
                command.serial.0,
                word!("The command's number in the session; a retry reuses it."),
            );
            (
                say!("client request: {operation}", operation = shown_operation(&command.operation)),
                vec![session, serial],
            )
        }
        Message::ClientReply(reply) => (client_reply_title(reply), Vec::new()),
        Message::InstallSnapshot(term, chunk) => with_term(term, chunk_title(*term, chunk)),
        Message::InstallSnapshotReply(term, receipt) => with_term(
            term,
            say!("InstallSnapshot reply: {received} bytes so far", received = receipt.received),
        ),
        Message::TimeoutNow(term) => with_term(term, say!("TimeoutNow: start an election").to_owned()),
        Message::SuccessorRequestVote(term, _) => {
            with_term(term, say!("RequestVote at the leader's request, term {term}", term))
        }
        Message::ReadIndex(term, _) => {
            with_term(term, say!("ReadIndex: how far is the log committed?").to_owned())
        }
        Message::ReadIndexReply(term, _, index) => {
            with_term(term, say!("ReadIndex reply: apply up to index {index}", index))
        }
        Message::Proposal(term, command) => with_term(
            term,
            say!("forwarded request: {operation}", operation = shown_operation(&command.operation)),
        ),
    }
}

fn term(term: Term) -> Field {
    field("term", term, word!("The sender's current term; a server with a lower term adopts it."))
}

fn request_fields(request: &RequestVote) -> Vec<Field> {
    vec![
        term(request.term),
        field(
            "last_log_index",
            shown_index(request.last_log_index),
            word!("The candidate's last log index; a voter with a more up-to-date log refuses."),
        ),
        field("last_log_term", request.last_log_term, word!("The term of the candidate's last entry.")),
    ]
}

fn vote(what: &str, granted: bool, of: Term) -> (String, Vec<Field>) {
    let title = if granted {
        say!("{what} granted, term {of}", what, of)
    } else {
        say!("{what} refused, term {of}", what, of)
    };
    (title, vec![term(of)])
}

fn append_title(append: &AppendEntries) -> String {
    let after = append.prev_log_index;
    match append.entries.len() {
        0 => say!("heartbeat, term {term}", term = append.term),
        1 => say!("AppendEntries, term {term}: 1 entry after index {after}", term = append.term, after),
        count => say!(
            "AppendEntries, term {term}: {count} entries after index {after}",
            term = append.term,
            count,
            after
        ),
    }
}

fn append_fields(append: &AppendEntries) -> Vec<Field> {
    vec![
        term(append.term),
        field(
            "prev_log_index",
            shown_index(append.prev_log_index),
            word!("Index of the entry before the new ones; a follower without that entry rejects them."),
        ),
        field("prev_log_term", append.prev_log_term, word!("The term of that entry.")),
        field("leader_commit", shown_index(append.leader_commit), word!("The leader's commit index.")),
    ]
}

fn reply_title(reply: &AppendEntriesReply) -> String {
    match reply.result {
        AppendResult::Matched(index) => say!("AppendEntries reply: logs match up to index {index}", index),
        AppendResult::Mismatched { prev_log_index, .. } => {
            say!("AppendEntries reply: no such entry at index {prev_log_index}", prev_log_index)
        }
        AppendResult::StaleTerm => say!("AppendEntries reply: now in term {term}", term = reply.term),
    }
}

fn reply_fields(reply: &AppendEntriesReply) -> Vec<Field> {
    let mut fields = vec![
        term(reply.term),
        field(
            "round",
            reply.round.0,
            word!("The leader's broadcast that this answers; proves that it was leader at the time."),
        ),
    ];
    if let AppendResult::Mismatched { conflict_term, conflict_index, .. } = reply.result {
        let conflict = conflict_term.map_or_else(|| say!("none").to_owned(), |term| term.to_string());
        fields.push(field("conflict_term", conflict, word!("The term of the follower's conflicting entry.")));
        fields.push(field("conflict_index", conflict_index, word!("The first index it has for that term.")));
    }
    fields
}

fn client_reply_title(reply: &ClientReply) -> String {
    match reply.answer {
        Answer::Done(value) => say!("answer: {value}", value = shown_value(value)),
        Answer::NotExpected => say!("answer: not the expected value").to_owned(),
        Answer::NotLeader(leader) => say!("not the leader; try {node}", node = shown_node(leader)),
    }
}
