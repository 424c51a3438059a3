//! The moment that a fault is aimed at, and the interventions that fit it.

use netsplit_sim::event::Fate;
use netsplit_sim::id::{MessageId, NodeId, Topology};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::network::{LinkChange, LinkGroup};
use netsplit_sim::random::Draw;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::action::Target;
use super::observe::{leaders, visible_timers};
use super::random::Choose;

/// The moment that a fault is aimed at.
pub(super) struct Aim<'a> {
    pub(super) run: &'a dyn Run,
    pub(super) actor: NodeId,
    pub(super) peer: Option<NodeId>,
    pub(super) start: SimTime,
    pub(super) end: SimTime,
}

pub(super) type Fault = Vec<(SimTime, Intervention)>;

impl Aim<'_> {
    pub(super) fn server(&self, target: Target, draw: &mut Draw) -> NodeId {
        let wanted = match target {
            Target::Actor => [Some(self.actor), self.peer],
            Target::Peer => [self.peer, Some(self.actor)],
            Target::Leader => [draw.any(&Vec::from_iter(leaders(self.run))), None],
            Target::Any => [None, None],
        };
        let wanted = wanted.into_iter().flatten().find(|id| !id.is_client());
        wanted.unwrap_or_else(|| any_server(self.run.topology(), draw))
    }

    pub(super) fn during(&self, begin: Intervention, end: Intervention) -> Fault {
        vec![(self.start, begin), (self.end, end)]
    }

    pub(super) fn slow(&self, group: Option<LinkGroup>, delay: Delay) -> Fault {
        let change = |delay| {
            Intervention::ChangeLinks(Box::new(LinkChange {
                group: group.clone(),
                delay,
                ..LinkChange::default()
            }))
        };
        self.during(change(Some(delay)), change(None))
    }

    pub(super) fn fire_timer(&self, server: NodeId, draw: &mut Draw) -> Fault {
        let timer = draw.any(&visible_timers(self.run, server));
        Vec::from_iter(timer.map(|timer| (self.start, Intervention::FireTimer(server, timer.timer))))
    }

    /// This server and either all others or a random part of them.
    pub(super) fn servers_with(&self, server: NodeId, draw: &mut Draw) -> Vec<NodeId> {
        let all = draw.one_in(3);
        self.run.topology().servers().filter(|id| *id == server || all || draw.one_in(2)).collect()
    }

    /// A delay in whole milliseconds, up to the duration of the fault.
    pub(super) fn delay(&self, draw: &mut Draw) -> Delay {
        Delay::Constant(SimDuration::from_millis(
            draw.between(0, self.end.since(self.start).0 / 1_000_000) + 1,
        ))
    }

    /// Acts at once on the messages that were just sent: on all of them, or on a random part.
    pub(super) fn on_messages(&self, draw: &mut Draw, act: impl Fn(MessageId) -> Vec<Intervention>) -> Fault {
        let all = draw.one_in(3);
        let chosen = self.messages().into_iter().filter(|_| all || draw.one_in(2));
        chosen.flat_map(act).map(|what| (self.run.now(), what)).collect()
    }

    /// The messages that the actor has just put on the network.
    pub(super) fn messages(&self) -> Vec<MessageId> {
        let sent = self
            .run
            .sent(self.run.step())
            .iter()
            .filter(|sent| sent.fate == Fate::Deliver)
            .map(|sent| sent.id);
        sent.filter(|id| id.copy == 0 && id.link.from == self.actor && id.link.to != self.actor).collect()
    }
}

fn any_server(topology: Topology, draw: &mut Draw) -> NodeId {
    NodeId::server(draw.below(u64::from(topology.servers)) as u16)
}
