//! An operator's orders: which there are, and when a server refuses one.
//!
//! An order names the server that it is about, and reaches the leader. The leader starts on it a nanosecond later,
//! so that the orders of one instant form one change.

use netsplit_sim::describe::Order;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::note::{Note, node};
use netsplit_sim::time::SimDuration;

use super::about::timer;
use super::choices::Reconfiguration;
use super::leadership::Leadership;
use super::members::Members;
use super::membership::members;
use super::quorum::ServerSet;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};
use super::types::{LogIndex, Round};

/// Positions in [`ORDERS`].
pub(super) mod order {
    use netsplit_sim::id::OrderName;
    crate::kit::tables::positions!(OrderName(u16);
        ADD_LEARNER ADD_VOTER PROMOTE DEMOTE REMOVE LEAVE_JOINT MAKE_LEADER HAND_OVER SNAPSHOT);
}

pub(super) const ORDERS: &[Order] = &[
    Order {
        name: "add learner",
        meaning: "Adds a spare, which gets the log but no vote (dissertation §4.2.1).",
    },
    Order {
        name: "add voter",
        meaning: "Gives a spare or a learner a vote at once, even if it is down or far behind.",
    },
    Order {
        name: "promote",
        meaning: "Gives a learner a vote, if it catches up within an election timeout.",
    },
    Order { name: "demote", meaning: "Turns a voter into a learner." },
    Order {
        name: "remove",
        meaning: "Removes a member, which may be down or the leader (dissertation §4.2.2).",
    },
    Order {
        name: "leave joint",
        meaning: "Ends the joint configuration, if reconfiguration is explicit. It may name any server.",
    },
    Order { name: "make leader", meaning: "Transfers leadership to this voter (dissertation §3.10)." },
    Order {
        name: "hand over",
        meaning: "Transfers leadership from this leader to the voter that is furthest ahead.",
    },
    Order { name: "take snapshot", meaning: "Makes this server take a snapshot now (§7)." },
];

/// The delay of work that gets an event of its own.
pub(super) const AT_ONCE: SimDuration = SimDuration(1);

/// An order that a leader has accepted.
#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) struct Task {
    pub(super) goal: Goal,
    /// The round in which the leader started on it, and its last index then.
    pub(super) started: Option<(Round, LogIndex)>,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
pub(super) enum Goal {
    /// Append this configuration, once the learners that it promotes have caught up.
    Change { wanted: Members, promoted: ServerSet },
    /// Hand over to this server.
    Transfer(NodeId),
    /// Wait for the election that TimeoutNow starts at this server.
    AwaitElection(NodeId),
}

/// The rule by which an order is refused. Its sentence may name the order's subject.
pub(super) type Refusal = u16;

pub(super) fn require(holds: bool, refusal: Refusal) -> Result<(), Refusal> {
    if holds { Ok(()) } else { Err(refusal) }
}

impl Server {
    /// Accepts an order, or notes why it does not.
    pub(super) fn take_order(&mut self, subject: NodeId, order: OrderName, ctx: &mut Context<'_>) {
        let note = match self.accept(subject, order, ctx) {
            Ok(()) => Note::new(rules::ACCEPT_ORDER, [node(ctx.me), node(subject)]),
            Err(refusal) => Note::new(refusal, [node(subject)]),
        };
        ctx.note(note);
    }

    fn accept(&mut self, subject: NodeId, order: OrderName, ctx: &mut Context<'_>) -> Result<(), Refusal> {
        if order == order::SNAPSHOT {
            require(self.applied_since_snapshot(ctx) > 0, rules::REFUSE_ORDER_NOTHING_APPLIED)?;
            ctx.set_timer(timer::SNAPSHOT, AT_ONCE);
            return Ok(());
        }
        require(order != order::HAND_OVER || self.is_leader(), rules::REFUSE_ORDER_NOT_LEADER)?;
        self.check_connections(ctx);
        let is_settled = !self.has_uncommitted_configuration(ctx);
        let Role::Leader(leadership) = &mut self.role else { return Err(rules::REFUSE_ORDER_NO_LEADER) };
        let goal = match (order, leadership.task()) {
            (order::HAND_OVER, None) => Goal::Transfer(successor(leadership, ctx)?),
            (order::MAKE_LEADER, None) => {
                require(subject != ctx.me, rules::REFUSE_ORDER_LEADS)?;
                require(members(ctx).voters.contains(subject), rules::REFUSE_ORDER_NOT_VOTER)?;
                Goal::Transfer(subject)
            }
            (order::HAND_OVER | order::MAKE_LEADER, Some(_)) => return Err(rules::REFUSE_ORDER_BUSY),
            // Dissertation §4.1: changes must not overlap.
            _ if !is_settled => return Err(rules::REFUSE_ORDER_UNCOMMITTED),
            (order::LEAVE_JOINT, _) if !members(ctx).is_joint() => {
                return Err(rules::REFUSE_ORDER_NOT_JOINT);
            }
            (order::LEAVE_JOINT, None) if ctx.config.reconfiguration == Reconfiguration::Explicit => {
                Goal::Change { wanted: members(ctx).without_outgoing(), promoted: ServerSet::default() }
            }
            _ if members(ctx).is_joint() => return Err(rules::REFUSE_ORDER_JOINT),
            (order::PROMOTE, _) if !members(ctx).learners.contains(subject) => {
                return Err(rules::REFUSE_ORDER_NOT_LEARNER);
            }
            (_, None) => change(leadership, members(ctx), ServerSet::default(), subject, order, ctx)?,
            (_, Some(Task { goal: Goal::Change { wanted, promoted }, started: None })) => {
                change(leadership, wanted, promoted, subject, order, ctx)?
            }
            (_, Some(_)) => return Err(rules::REFUSE_ORDER_BUSY),
        };
        leadership.duties_mut().task = Some(Task { goal, started: None });
        ctx.set_timer(timer::ORDER, AT_ONCE);
        Ok(())
    }

    /// Starts on the accepted order. An election timeout later, gives up on a successor or learner that it still
    /// waits for (dissertation §3.10, §4.2.1).
    pub(super) fn on_order_timer(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let Some(Task { goal, started }) = leadership.task() else { return };
        match (goal, started) {
            (_, None) => {
                let started = Some((Round(leadership.round.0 + 1), ctx.disk().log.last_index()));
                leadership.duties_mut().task = Some(Task { goal, started });
                let config = ctx.config;
                let patience = if ctx.config.etcd_timers {
                    config.election_timeout_min
                } else {
                    config.election_timeout_max
                };
                ctx.set_timer(timer::ORDER, patience);
                match goal {
                    Goal::Change { wanted, .. } => self.start_change(wanted, ctx),
                    Goal::Transfer(to) | Goal::AwaitElection(to) => self.start_transfer(to, ctx),
                }
            }
            (Goal::Change { .. }, Some(_)) => self.abort_promotion(ctx),
            (Goal::Transfer(to) | Goal::AwaitElection(to), Some(_)) => {
                ctx.note(Note::new(rules::ABANDON_ORDER_TRANSFER, [node(ctx.me), node(to)]));
                leadership.duties_mut().task = None;
            }
        }
    }

    /// Goes on with the order, now that a log has made progress.
    pub(super) fn continue_task(&mut self, ctx: &mut Context<'_>) {
        let Role::Leader(leadership) = &self.role else { return };
        let Some(Task { goal, started: Some(_) }) = leadership.task() else { return };
        match goal {
            Goal::Change { wanted, .. } => self.change_when_ready(wanted, ctx),
            Goal::Transfer(to) => self.transfer_when_ready(to, ctx),
            Goal::AwaitElection(_) => {}
        }
    }
}

/// The voter with the longest log, and among those the one that has answered last.
fn successor(leadership: &Leadership, ctx: &Context<'_>) -> Result<NodeId, Refusal> {
    let others = members(ctx).voters.iter().filter(|id| *id != ctx.me);
    let best = others.max_by_key(|id| (leadership.of(*id).match_index, leadership.of(*id).round));
    best.ok_or(rules::REFUSE_ORDER_LAST_VOTER)
}

/// Adds one order to a change.
fn change(
    leadership: &Leadership,
    members: Members,
    mut promoted: ServerSet,
    subject: NodeId,
    order: OrderName,
    ctx: &Context<'_>,
) -> Result<Goal, Refusal> {
    let (mut wanted, is_strict) = (members, ctx.config.strict_reconfiguration);
    let (is_voter, is_learner) = (wanted.voters.contains(subject), wanted.learners.contains(subject));
    match order {
        order::ADD_LEARNER => require(!is_voter && !is_learner, rules::REFUSE_ORDER_MEMBER),
        order::ADD_VOTER => require(!is_voter, rules::REFUSE_ORDER_MEMBER),
        order::PROMOTE => require(is_learner, rules::REFUSE_ORDER_NOT_LEARNER),
        order::DEMOTE => require(is_voter, rules::REFUSE_ORDER_NOT_VOTER),
        _ => require(is_voter || is_learner, rules::REFUSE_ORDER_NOT_MEMBER),
    }?;
    for (set, includes) in [
        (&mut wanted.voters, matches!(order, order::ADD_VOTER | order::PROMOTE)),
        (&mut wanted.learners, matches!(order, order::ADD_LEARNER | order::DEMOTE)),
        (&mut promoted, order == order::PROMOTE && !is_strict),
    ] {
        if includes { set.insert(subject) } else { set.remove(subject) }
    }
    require(!wanted.voters.is_empty(), rules::REFUSE_ORDER_LAST_VOTER)?;
    if is_strict {
        leadership.check_health(members, subject, order, ctx)?;
    }
    Ok(Goal::Change { wanted, promoted })
}
