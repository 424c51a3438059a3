//! Turns a path through the states into steps that a run can take.

use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::transitions::{Draws, Input, Output, Reaction};

use super::bounds::Bounds;
use super::system::{Move, Successor, System};
use crate::find::steps::{Choice, Label, MessageName};

type Steps = Vec<(Label, Choice)>;

/// The steps of a path, and the draws that it needs. `path` has the number of its first state, and then the position of
/// each state among the successors of the one before.
pub(super) fn steps(system: &mut System, bounds: Bounds, path: &[u32]) -> (Steps, Vec<(NodeId, Draws)>) {
    let mut schedule = Schedule { steps: vec![(0, Choice::Boot)], in_flight: Vec::new(), draws: Vec::new() };
    let first = path.first().copied().unwrap_or_default().into();
    (0..)
        .zip(&system.cache.boot(first).0)
        .for_each(|(index, boot)| schedule.route(0, NodeId::server(index), boot));
    let mut state = system.boot(bounds, first);
    for position in path.iter().skip(1) {
        // If the path cannot be followed, its replay meets no goal, and the result says so.
        let next = state.and_then(|state| system.successors(&state).into_iter().nth(*position as usize));
        let Some((label, next)) = next.and_then(|next| Some((schedule.take(&next)?, next))) else { break };
        schedule.route(label, next.server, &next.reaction);
        state = Some(next.state);
    }
    (schedule.steps, schedule.draws)
}

struct Schedule {
    steps: Steps,
    /// Each message with the number of its content, or with the serial number of its request.
    in_flight: Vec<(MessageName, u32)>,
    draws: Vec<(NodeId, Draws)>,
}

impl Schedule {
    fn push(&mut self, choice: Choice) -> Label {
        let label = self.steps.len() as Label;
        self.steps.push((label, choice));
        label
    }

    fn take(&mut self, next: &Successor) -> Option<Label> {
        let step = next.step;
        let (from, number) = match next.input {
            Input::Timer(timer) => return Some(self.push(Choice::Fire(next.server, timer))),
            Input::Restart => return Some(self.push(Choice::Restart(next.server))),
            Input::Message(from, number) | Input::Request(from, number, _) => (from, number),
        };
        let link = Link::new(from, next.server);
        if let (Move::Request { .. }, Input::Request(client, _, operation)) = (step, next.input) {
            let sent_by = self.push(Choice::Request { client, operation, via: next.server });
            self.in_flight.push((MessageName { sent_by, link, nth: 0 }, number));
        }
        let leaves_copy =
            matches!(step, Move::Deliver { leaves_copy: true, .. } | Move::Request { leaves_copy: true, .. });
        let position =
            self.in_flight.iter().position(|(name, other)| (name.link, *other) == (link, number))?;
        let (message, _) =
            if leaves_copy { self.in_flight[position] } else { self.in_flight.remove(position) };
        Some(self.push(Choice::Deliver { message, leaves_copy }))
    }

    fn route(&mut self, label: Label, from: NodeId, reaction: &Reaction) {
        self.draws.push((from, reaction.draws.clone()));
        let names = MessageName::all(label, reaction.outputs.iter().map(|(to, _)| Link::new(from, *to)));
        for (message, (to, output)) in names.into_iter().zip(&reaction.outputs) {
            let arrival = Choice::Deliver { message, leaves_copy: false };
            match *output {
                Output::Message(content) => self.in_flight.push((message, content)),
                Output::Answer(..) => {
                    self.push(arrival);
                }
                Output::Redirect(serial, server) => {
                    let sent_by = self.push(arrival);
                    self.in_flight
                        .push((MessageName { sent_by, link: Link::new(*to, server), nth: 0 }, serial));
                }
            }
        }
    }
}
