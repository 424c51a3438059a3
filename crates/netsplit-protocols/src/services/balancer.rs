//! A load balancer or a gateway: its strategies and health checks.

use netsplit_map::{Kind, Strategy};
use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::note::{Note, node};
use netsplit_sim::random::below;
use netsplit_sim::time::SimTime;

use super::about::{HEALTHY, UNHEALTHY};
use super::autoscaler::Autoscaler;
use super::breaker::State;
use super::config::Config;
use super::instance::Instance;
use super::message::{Message, Request};
use super::routing::{applies, hash_of, owner, sticky_order};
use super::{Context, purpose};

/// The health checks in a row that an instance may miss before it is taken out of rotation.
const MISSES: u8 = 2;

/// What a balancer knows about the instances behind it. Other parts have an empty one.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub(super) struct Balancer {
    /// In the order of their addresses.
    backends: Vec<Backend>,
    /// By edge.
    pub(super) autoscalers: Vec<Autoscaler>,
    turn: u32,
}

#[derive(Clone, Copy, Debug, Encode, Footprint)]
struct Backend {
    id: NodeId,
    edge: u8,
    /// Its position among the instances of its part.
    number: u16,
    in_flight: u32,
    /// That number at the last refresh.
    reported: u32,
    /// The health checks that it has not answered, including one that may be in flight.
    unanswered: u8,
}

impl Backend {
    fn is_healthy(&self) -> bool {
        self.unanswered <= MISSES
    }
}

impl Balancer {
    pub(super) fn new(part: u16, config: &Config) -> Self {
        let targets = &config.wiring(part).targets;
        let mut backends = Vec::new();
        for (edge, target) in (0..).zip(targets) {
            let backend = |(number, id): (u16, &NodeId)| Backend {
                id: *id,
                edge,
                number,
                in_flight: 0,
                reported: 0,
                unanswered: 0,
            };
            backends.extend((0..).zip(&config.wiring(*target).nodes).map(backend));
        }
        backends.sort_unstable_by_key(|backend| backend.id);
        Self { backends, autoscalers: vec![Autoscaler::default(); targets.len()], turn: 0 }
    }

    fn backend(&mut self, id: NodeId) -> Option<&mut Backend> {
        let position = self.backends.binary_search_by_key(&id, |backend| backend.id).ok()?;
        self.backends.get_mut(position)
    }

    pub(super) fn on_sent(&mut self, to: NodeId, edge: u8, now: SimTime) {
        let Some(backend) = self.backend(to) else { return };
        backend.in_flight += 1;
        self.autoscalers[usize::from(edge)].count(1, now);
    }

    pub(super) fn on_ended(&mut self, to: NodeId, edge: u8, now: SimTime) {
        let Some(backend) = self.backend(to) else { return };
        backend.in_flight -= 1;
        self.autoscalers[usize::from(edge)].count(-1, now);
    }

    pub(super) fn refresh_loads(&mut self) {
        self.backends.iter_mut().for_each(|backend| backend.reported = backend.in_flight);
    }
}

impl Instance {
    /// The instances that it sends requests to if they are healthy.
    fn backends_in_use<'a>(&'a self, config: &'a Config) -> impl Iterator<Item = &'a Backend> {
        self.balancer
            .backends
            .iter()
            .filter(|backend| backend.number < self.instances_in_use(backend.edge, config))
    }

    /// The number of instances that get requests.
    pub(super) fn in_rotation(&self, config: &Config) -> usize {
        let is_checked = self.settings(config).health_check.is_some();
        self.backends_in_use(config).filter(|backend| !is_checked || backend.is_healthy()).count()
    }

    /// Chooses an edge and an instance; `None` if no call applies to the request. A gateway stays with `edge`.
    pub(super) fn balance(
        &mut self,
        edge: u8,
        request: &Request,
        previous: Option<NodeId>,
        ctx: &mut Context<'_>,
    ) -> Option<(u8, NodeId)> {
        let (config, settings, now) = (ctx.config, self.settings(ctx.config), self.agenda.now());
        let call = |backend: &Backend| &settings.calls[usize::from(backend.edge)];
        // Of a cache, the instance that owns the key. Idempotency keys are dealt with below.
        let owns = |backend: &Backend| {
            let (part, target) = self.target(backend.edge, config);
            target.charges
                || owner(config, part, target, request, call(backend)).is_none_or(|it| it == backend.number)
        };
        let takes = |backend: &&Backend| {
            let target = self.target(backend.edge, config).1;
            (settings.kind == Kind::Balancer || backend.edge == edge)
                && applies(call(backend), target, &request.operation)
                && (target.discovery || owns(backend))
        };
        let mut choices: Vec<Backend> = self.backends_in_use(config).filter(takes).copied().collect();
        if choices.is_empty() {
            return None;
        }
        let sticky =
            |backend: &Backend| sticky_order(self.target(backend.edge, config).1, request, call(backend));
        if let Some(hash) = choices.iter().find_map(sticky) {
            let chosen = choices[below(hash, choices.len() as u64) as usize];
            return Some((chosen.edge, chosen.id));
        }
        let is_closed = |backend: &Backend| {
            let circuit = &self.calls.edges[usize::from(backend.edge)].circuit;
            !matches!(circuit.state(call(backend).breaker, now), State::Open(_))
        };
        prefer(&mut choices, |backend| settings.health_check.is_none() || backend.is_healthy());
        prefer(&mut choices, is_closed);
        prefer(&mut choices, |backend| Some(backend.id) != previous);
        prefer(&mut choices, owns);
        if request.route.is_some() {
            let serves = config.routes.allowed(self.part.into(), request.operation.is_read(), request.route);
            prefer(&mut choices, |backend| serves[usize::from(backend.edge)]);
        }

        let load = |at: &usize| {
            if settings.stale.is_some() { choices[*at].reported } else { choices[*at].in_flight }
        };
        let (count, mut draw) = (choices.len(), ctx.draw(purpose::ROUTE));
        let random = draw.below(count as u64) as usize;
        let chosen = match settings.strategy {
            Strategy::Random => random,
            Strategy::RoundRobin => {
                self.balancer.turn = self.balancer.turn.wrapping_add(1);
                self.balancer.turn as usize % count
            }
            // From a random start, so that ties do not all go to the first instance.
            Strategy::LeastBusy => (random..count).chain(0..random).min_by_key(load)?,
            Strategy::BestOfTwo => {
                let other = (random + 1 + draw.below((count as u64 - 1).max(1)) as usize) % count;
                [random, other].into_iter().min_by_key(load)?
            }
            Strategy::Hash => below(hash_of(request.operation.key.into()), count as u64) as usize,
        };
        Some((choices[chosen].edge, choices[chosen].id))
    }

    pub(super) fn check_health(&mut self, ctx: &mut Context<'_>) {
        for backend in &mut self.balancer.backends {
            if backend.unanswered == MISSES {
                ctx.note(Note::new(UNHEALTHY, [node(ctx.me), node(backend.id)]));
            }
            backend.unanswered = backend.unanswered.saturating_add(1);
            ctx.send(backend.id, Message::Probe);
        }
    }

    pub(super) fn on_alive(&mut self, from: NodeId, ctx: &mut Context<'_>) {
        for edge in &mut self.calls.edges {
            edge.ejected.remove(&from);
            edge.unanswered.remove(&from);
        }
        let Some(backend) = self.balancer.backend(from) else { return };
        if !backend.is_healthy() {
            ctx.note(Note::new(HEALTHY, [node(ctx.me), node(from)]));
        }
        backend.unanswered = 0;
    }
}

/// Keeps only the good choices, unless there is none: a balancer that finds every instance bad still tries one.
fn prefer(choices: &mut Vec<Backend>, is_good: impl Fn(&Backend) -> bool) {
    if choices.iter().any(&is_good) {
        choices.retain(is_good);
    }
}
