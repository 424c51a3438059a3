//! The behaviour of Byzantine servers. They can omit messages, equivocate and fabricate data, but cannot
//! forge the signature of another server or a client.

use std::rc::Rc;

use netsplit_sim::history::{Function, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};

use super::config::Behaviour;
use super::message::Message;
use super::new_view::{NewView, ViewChange};
use super::proposal::{Certificate, Proposal, Request};
use super::rules;
use super::server::{Context, Role, Server};
use super::state_machine::Answer;
use super::types::View;
use crate::quorum::ServerSet;

/// Returns whether a server is in the second half, which receives different messages from the first.
fn is_in_second_half(id: NodeId) -> bool {
    id.index() % 2 == 1
}

/// Returns whether a server with this behaviour sends such a message to `to` only as a lie. An equivocating
/// server votes for whatever a peer has accepted, so none of its votes is honest.
pub(super) fn is_lie(behaviour: Behaviour, to: NodeId, message: &Message) -> bool {
    match (behaviour, message) {
        (Behaviour::Equivocates, Message::PrePrepare(_) | Message::Prepare(_) | Message::Commit(_))
        | (Behaviour::LiesToClients, Message::Reply(_)) => true,
        (Behaviour::Equivocates, Message::ViewChange(_)) => is_in_second_half(to),
        (Behaviour::Equivocates, Message::NewView(new_view)) => {
            is_in_second_half(to) && !new_view.proposals.is_empty()
        }
        _ => false,
    }
}

impl Server {
    /// Returns whether this server is a liar and has handled the message in its own way.
    pub(super) fn lies(&mut self, from: NodeId, message: &Message, ctx: &mut Context<'_>) -> bool {
        match (ctx.config.behaviour, message) {
            (Behaviour::Honest | Behaviour::LiesToClients, _) => return false,
            (Behaviour::Silent, _) => {}
            (Behaviour::Equivocates, Message::Request(request)) => self.tell_one_half(*request, ctx),
            (Behaviour::Equivocates, Message::Prepare(proposal)) => self.agree_with(from, proposal, ctx),
            // The liar takes part in view changes because it wants to become primary again.
            (Behaviour::Equivocates, Message::ViewChange(_) | Message::NewView(_)) => return false,
            (Behaviour::Equivocates, _) => {}
        }
        true
    }

    /// As primary, proposes one request to the first half and the next request to the second half, with the
    /// same sequence number.
    fn tell_one_half(&mut self, request: Request, ctx: &mut Context<'_>) {
        let disk = ctx.disk();
        let in_this_view = self.told.iter().filter(|proposal| proposal.view == disk.view);
        let is_known = in_this_view.clone().any(|proposal| proposal.request == Some(request));
        if self.role != Role::Primary || is_known {
            return;
        }
        let place = in_this_view.count();
        let mut number = disk.last_number().next();
        number.0 += place as u64 / 2;
        let proposal = Proposal { view: disk.view, number, request: Some(request) };
        self.told.push(proposal);
        ctx.note(Note::new(rules::EQUIVOCATE, [node(ctx.me), node(request.client), number.0, disk.view.0]));
        for peer in ctx.peers().filter(|peer| is_in_second_half(*peer) == (place % 2 == 1)) {
            Self::send(peer, Message::PrePrepare(proposal), ctx);
        }
    }

    /// Agrees with each server privately. A server that has accepted its half's request is then also sent the
    /// other request.
    fn agree_with(&mut self, from: NodeId, proposal: &Proposal, ctx: &mut Context<'_>) {
        let heard = &mut self.votes.entry(*proposal).or_default().prepares;
        if heard.contains(from) {
            return;
        }
        heard.insert(from);
        Self::send(from, Message::Prepare(*proposal), ctx);
        Self::send(from, Message::Commit(*proposal), ctx);
        let is_other = |other: &&Proposal| {
            (other.view, other.number) == (proposal.view, proposal.number)
                && other.request != proposal.request
        };
        if self.told.contains(proposal)
            && let Some(other) = self.told.iter().find(is_other)
        {
            Self::send(from, Message::PrePrepare(*other), ctx);
        }
    }

    /// The message to send to this peer: unchanged, unless this server equivocates and the peer is in the second half.
    pub(super) fn told_to(peer: NodeId, message: &Message, ctx: &Context<'_>) -> Message {
        if ctx.config.behaviour != Behaviour::Equivocates || !is_in_second_half(peer) {
            return message.clone();
        }
        match message {
            Message::ViewChange(change) => Message::ViewChange(with_a_false_claim(change, ctx.me)),
            Message::NewView(new_view) => Message::NewView(with_null_requests(new_view)),
            _ => message.clone(),
        }
    }

    /// The response to send to a client: the true one, or the lie that the key is absent or that nothing changed.
    pub(super) fn told_to_client(request: &Request, answer: Answer, ctx: &mut Context<'_>) -> Answer {
        if ctx.config.behaviour != Behaviour::LiesToClients {
            return answer;
        }
        ctx.note(Note::new(rules::LIE_TO_CLIENT, [node(ctx.me), node(request.client)]));
        match request.operation.function {
            Function::Read => Answer::Done(Value::Absent),
            _ => Answer::NotExpected,
        }
    }
}

/// Claims, with only the liar's signature, that the first sequence number after the checkpoint holds the null request.
fn with_a_false_claim(change: &ViewChange, liar: NodeId) -> ViewChange {
    let view = View(change.view.0 - 1);
    let proposal = Proposal { view, number: change.checkpoint.number().next(), request: None };
    let claim = Certificate { proposal, signers: ServerSet::from_iter([liar]) };
    ViewChange { prepared: Rc::new([claim]), ..change.clone() }
}

/// Starts the view with every previously prepared request replaced by the null request.
fn with_null_requests(new_view: &NewView) -> NewView {
    let nothing = |proposal: &Proposal| Proposal { request: None, ..*proposal };
    NewView { proposals: new_view.proposals.iter().map(nothing).collect(), ..new_view.clone() }
}
