//! etcd's strict reconfiguration check (`mayAddMember`, `mayRemoveMember` and `isLearnerReady` in
//! etcdserver/server.go): no change of members may endanger the quorum.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::{NodeId, OrderName};
use netsplit_sim::time::SimDuration;

use super::leadership::Leadership;
use super::members::Members;
use super::orders::{Refusal, order, require};
use super::quorum::ServerSet;
use super::rules;
use super::server::Context;
use super::server::{Role, Server};

/// `HealthInterval`: a connection counts once it is this old.
const HEALTH_INTERVAL: SimDuration = SimDuration::from_secs(5);
/// `ConnReadTimeout`: a connection is closed after this much silence.
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(5);

/// A leader's open connections.
pub(super) type Connections = Vec<Connection>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Connection {
    to: NodeId,
    /// `None` if it is older than this term.
    opened_at: Option<LocalTime>,
    heard_at: LocalTime,
}

impl Server {
    /// Closes the connections to followers that have crashed or fallen silent.
    pub(super) fn check_connections(&mut self, ctx: &Context<'_>) {
        if !ctx.config.strict_reconfiguration {
            return;
        }
        let (followers, now) = (self.followers(ctx), ctx.now());
        let Role::Leader(leadership) = &mut self.role else { return };
        let at_election =
            || followers.iter().map(|to| Connection { to, opened_at: None, heard_at: now }).collect();
        leadership.duties_mut().connections.get_or_insert_with(at_election).retain(|connection| {
            followers.contains(connection.to)
                && !ctx.refuses_connections(connection.to)
                && now.since(connection.heard_at) < READ_TIMEOUT
        });
    }
}

impl Leadership {
    pub(super) fn hear_from(&mut self, follower: NodeId, ctx: &Context<'_>) {
        if ctx.config.strict_reconfiguration
            && let Some(connections) = &mut self.duties_mut().connections
        {
            let now = ctx.now();
            match connections.iter_mut().find(|it| it.to == follower) {
                Some(connection) => connection.heard_at = now,
                None => connections.push(Connection { to: follower, opened_at: Some(now), heard_at: now }),
            }
        }
    }

    /// The leader, and the followers that have been connected for this long.
    fn connected_for(&self, time: SimDuration, ctx: &Context<'_>) -> ServerSet {
        let all = self.duties().and_then(|duties| duties.connections.as_ref()).into_iter().flatten();
        let old = all.filter(|it| it.opened_at.is_none_or(|at| ctx.now().since(at) >= time));
        old.map(|it| it.to).chain([ctx.me]).collect()
    }

    /// Whether this order may change these members.
    pub(super) fn check_health(
        &self,
        members: Members,
        subject: NodeId,
        order: OrderName,
        ctx: &Context<'_>,
    ) -> Result<(), Refusal> {
        let connected = self.connected_for(SimDuration::ZERO, ctx);
        let healthy = self.connected_for(HEALTH_INTERVAL, ctx).intersection(members.voters);
        match order {
            order::ADD_LEARNER if !members.learners.is_empty() => Err(rules::REFUSE_ORDER_SECOND_LEARNER),
            // Since 3.5.30 and 3.6.11. A single member could otherwise never get a second one.
            order::ADD_LEARNER | order::ADD_VOTER if ctx.config.add_with_quorum => {
                let voters = members.voters.count();
                require(voters == 1 || 2 * healthy.count() > voters + 1, rules::REFUSE_ORDER_NO_LARGER_QUORUM)
            }
            order::ADD_LEARNER | order::ADD_VOTER => {
                require(healthy == members.voters, rules::REFUSE_ORDER_UNHEALTHY)
            }
            order::PROMOTE => {
                let [own, learners] = [ctx.me, subject].map(|id| self.of(id).match_index.0);
                require(10 * learners >= 9 * own, rules::REFUSE_ORDER_BEHIND)
            }
            _ if !members.voters.contains(subject) => Ok(()),
            // etcd accepts this, but needs the old majority to commit it.
            _ if !connected.contains(subject) => {
                require(members.quorum().is_met_by(connected), rules::REFUSE_ORDER_QUORUM)
            }
            _ => require(healthy.count() > 1 + (members.voters.count() - 1) / 2, rules::REFUSE_ORDER_QUORUM),
        }
    }
}
