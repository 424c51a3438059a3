//! The view model of a message.

use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::describe::{Field, MessageView, shown_value};
use netsplit_sim::protocol::Message as _;
use netsplit_words::{say, word};

use super::{field, shown_nodes, shown_request};
use crate::kit::shown::{operation_label, value_label};
use crate::pbft::message::{Message, Reply};
use crate::pbft::new_view::{NewView, ViewChange};
use crate::pbft::proposal::Proposal;
use crate::pbft::state_machine::Answer;

/// Title and fields of a message.
pub(in crate::pbft) fn view(message: &Message) -> MessageView {
    let (title, fields) = match message {
        Message::Request(request) => {
            let field = field(
                "timestamp",
                request.timestamp.0,
                word!("The client's request number; unchanged when the request is resent."),
            );
            (say!("client request: {operation}", operation = shown_request(Some(request))), vec![field])
        }
        Message::PrePrepare(proposal) => (title("PRE-PREPARE", proposal), Vec::new()),
        Message::Prepare(proposal) => (title("PREPARE", proposal), Vec::new()),
        Message::Commit(proposal) => (title("COMMIT", proposal), Vec::new()),
        Message::Reply(reply) => (reply_title(reply), Vec::new()),
        Message::Checkpoint(state) => {
            (say!("CHECKPOINT: the state after number {number}", number = state.last_executed()), Vec::new())
        }
        Message::ViewChange(change) => {
            (say!("VIEW-CHANGE: asks for view {view}", view = change.view), change_fields(change))
        }
        Message::NewView(new_view) => {
            (say!("NEW-VIEW: view {view} starts", view = new_view.view), new_view_fields(new_view))
        }
        Message::Status(status) => {
            let (number, view) = (status.last_executed, status.view);
            (say!("STATUS: has executed number {number}, is in view {view}", number, view), Vec::new())
        }
        Message::StateTransfer(transfer) => {
            let (number, count) = (transfer.checkpoint.number(), transfer.committed.len());
            let title = say!(
                "STATE: after number {number}, and {count, plural, one {one more request} other {# more requests}}",
                number,
                count
            );
            (title, Vec::new())
        }
    };
    MessageView { kind: message.kind(), title, fields }
}

/// The request in a message, for a diagram. Two clients may ask for the same, so it has its client.
pub(in crate::pbft) fn content(message: &Message) -> Option<String> {
    match message {
        Message::Request(request) => Some(shown_request(Some(request))),
        Message::PrePrepare(proposal) | Message::Prepare(proposal) | Message::Commit(proposal) => {
            Some(shown_request(proposal.request.as_ref()))
        }
        _ => None,
    }
}

/// What the stage draws on a message.
pub(in crate::pbft) fn label(message: &Message) -> MessageLabel {
    match message {
        Message::Request(request)
        | Message::PrePrepare(Proposal { request: Some(request), .. })
        | Message::Prepare(Proposal { request: Some(request), .. })
        | Message::Commit(Proposal { request: Some(request), .. }) => operation_label(&request.operation),
        Message::Reply(Reply { answer: Answer::Done(value), .. }) => value_label(*value),
        Message::Reply(Reply { answer: Answer::NotExpected, .. }) => MessageLabel::No,
        Message::Status(_) => MessageLabel::Background,
        _ => MessageLabel::Kind,
    }
}

/// `PREPARE, view 0: number 3 is x = D (c1)`.
fn title(name: &str, proposal: &Proposal) -> String {
    let Proposal { view, number, request } = proposal;
    let request = shown_request(request.as_ref());
    say!("{name}, view {view}: number {number} is {request}", name, view, number, request)
}

fn reply_title(reply: &Reply) -> String {
    match reply.answer {
        Answer::Done(value) => say!("answer: {value}", value = shown_value(value)),
        Answer::NotExpected => say!("answer: not the expected value").to_owned(),
    }
}

fn change_fields(change: &ViewChange) -> Vec<Field> {
    let prepared: Vec<String> = change
        .prepared
        .iter()
        .map(|certificate| {
            let Proposal { view, number, request } = certificate.proposal;
            let signers = shown_nodes(certificate.signers.iter());
            let request = shown_request(request.as_ref());
            say!("{number} is {request}, view {view}, signed by {signers}", number, request, view, signers)
        })
        .collect();
    vec![
        field(
            "checkpoint",
            change.checkpoint.number(),
            word!("The last number up to which a quorum has the same state."),
        ),
        field("prepared", prepared.join("; "), word!("What it has prepared since then, with the signers.")),
    ]
}

fn new_view_fields(new_view: &NewView) -> Vec<Field> {
    let asked = shown_nodes(new_view.view_changes.iter().map(|(server, _)| *server));
    let again: Vec<String> = new_view
        .proposals
        .iter()
        .map(|proposal| {
            let (number, request) = (proposal.number, shown_request(proposal.request.as_ref()));
            say!("{number} is {request}", number, request)
        })
        .collect();
    vec![
        field("asked_by", asked, word!("The servers that requested this view, with their messages.")),
        field(
            "proposals",
            again.join("; "),
            word!("Requests proposed again because one of those servers prepared them."),
        ),
    ]
}
