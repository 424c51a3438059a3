//! Service discovery: how users and instances learn which servers of a part are alive. Balancers have their own
//! health checks.

use netsplit_sim::clock::LocalTime;
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::Draw;
use netsplit_sim::time::SimDuration;

use super::Context;
use super::config::Config;
use super::instance::Instance;
use super::message::Message;

/// How long an answer to a health check counts, like the time to live of a DNS record.
pub(super) const TIME_TO_LIVE: SimDuration = SimDuration::from_secs(1);

/// How long a user waits for its preferred server once another has answered. Without this, the fastest would get
/// all the load.
pub(super) const HEAD_START: SimDuration = SimDuration::from_millis(20);

/// What one user knows about a part. Users are idle between requests, so they ask only when they need to know.
#[derive(Clone, Debug, PartialEq, Eq, Encode, Footprint)]
pub(super) struct Lookup {
    asked: i64,
    alive: Vec<NodeId>,
}

impl Lookup {
    pub(super) fn new(now: LocalTime) -> Self {
        Self { asked: now.0, alive: Vec::new() }
    }

    pub(super) fn add(&mut self, id: NodeId) {
        if !self.alive.contains(&id) {
            self.alive.push(id);
        }
    }

    pub(super) fn is_fresh(&self, now: LocalTime) -> bool {
        now.0.abs_diff(self.asked) <= TIME_TO_LIVE.0
    }

    /// The preferred server, or else another that has answered.
    pub(super) fn choose(&self, preferred: NodeId, draw: &mut Draw) -> Option<NodeId> {
        if self.alive.is_empty() {
            None
        } else if self.alive.contains(&preferred) {
            Some(preferred)
        } else {
            Some(self.alive[draw.below(self.alive.len() as u64) as usize])
        }
    }
}

impl Instance {
    /// The edges along which it checks the servers, each with those servers.
    pub(super) fn discovered<'a>(
        &self,
        config: &'a Config,
    ) -> impl Iterator<Item = (u8, &'a [NodeId])> + use<'a> {
        let kind = config.part(self.part).kind;
        (0..)
            .zip(&config.wiring(self.part).targets)
            .filter(move |(_, to)| !kind.balances() && !kind.is_broker() && config.part(**to).is_discovered())
            .map(|(edge, to)| (edge, &config.wiring(*to).nodes[..]))
    }

    /// Avoids the servers that have not answered the last check, and checks all again.
    pub(super) fn discover(&mut self, ctx: &mut Context<'_>) {
        for (edge, servers) in self.discovered(ctx.config) {
            let (now, edge) = (self.agenda.now(), self.calls.edge(edge));
            for id in servers {
                if !edge.unanswered.insert(*id) {
                    edge.ejected.insert(*id, now);
                }
                ctx.send(*id, Message::Probe);
            }
        }
    }
}
