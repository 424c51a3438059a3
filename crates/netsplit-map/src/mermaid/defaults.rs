//! Chooses the settings that a diagram does not give, so that its map is healthy and its redundancy works.

use std::collections::BTreeMap;

use netsplit_sim::time::SimDuration;

use crate::{Call, Choice, Kind, Map, Part, Requests, Routes, Trail};

/// A cache that is down must leave time for the database.
const CACHE_TIMEOUT: SimDuration = SimDuration::from_millis(50);
/// The seconds that a call adds on the links and disks of a new map.
const HOP: f64 = 0.004;
/// Capacities are at least this many times the mean demand.
const HEADROOM: f64 = 3.0;

/// The positions of the parts, and of the calls within parts, whose settings no comment gives.
#[derive(Default)]
pub(super) struct Open {
    pub(super) parts: Vec<usize>,
    pub(super) calls: Vec<(usize, usize)>,
}

/// What one request to a part causes, if it takes every call that is not a choice.
#[derive(Clone)]
struct Demand {
    /// Its mean latency, while the parts that it can do without are down.
    seconds: f64,
    /// By part, the mean and the highest number of requests.
    visits: Vec<(f64, f64)>,
}

impl Demand {
    fn timeout_seconds(&self) -> u64 {
        1 + (5.0 * self.seconds).min(600.0) as u64
    }

    /// Leaves the caller time to go on.
    fn short_timeout(&self) -> SimDuration {
        SimDuration::from_millis(100 * (2 + (50.0 * self.seconds).min(6_000.0) as u64))
    }
}

/// Whether a request can still succeed after the call at this index has failed.
fn goes_on_without(part: &Part, index: usize) -> bool {
    let is_any = |call: &Call| call.choice == Choice::AnyOf;
    part.calls[index].optional || is_any(&part.calls[index]) && part.calls[index + 1..].iter().any(is_any)
}

/// The map must have passed its check.
pub(super) fn choose(map: &mut Map, open: &Open) {
    let (routes, mut known) = (Routes::of(map), BTreeMap::new());
    let demands =
        Vec::from_iter((0..map.parts.len()).map(|at| demand(map, at, Trail::default(), &mut known)));
    let users = Vec::from_iter((0..map.parts.len()).filter(|at| map.parts[*at].kind == Kind::Users));
    for &at in &open.parts {
        let rate: f64 =
            users.iter().map(|from| HEADROOM * routes.usual_rate(*from) * demands[*from].visits[at].0).sum();
        // In front of a gateway, the requests of one dead route must not take the workers of all others.
        let has_routes = map.reach(at).iter().any(|to| map.parts[*to].kind == Kind::Gateway);
        let held = if has_routes { demands[at].timeout_seconds() as f64 } else { demands[at].seconds };
        let part = &mut map.parts[at];
        part.enable_failover();
        let workers = (rate * held / f64::from(part.instances)).min(8_000.0) as u32;
        if part.kind.settings().contains(&"workers") && workers > part.workers {
            part.workers = workers.next_power_of_two();
            part.assumed.push("workers".to_owned());
        } else if part.kind == Kind::Limiter && Some(rate as u32) > part.rate {
            part.rate = Some((rate.min(1e6) as u32).next_multiple_of(100));
            part.assumed.push("rate".to_owned());
        }
    }
    for &(at, index) in &open.calls {
        let Some(position) = map.position(&map.parts[at].calls[index].to) else { continue };
        let (target, part) = (map.parts[position].clone(), &mut map.parts[at]);
        let (has_choice, before) =
            (part.kind == Kind::Users && part.calls.len() > 1, part.calls[index].clone());
        let is_brief = goes_on_without(part, index);
        let call = &mut part.calls[index];
        if call.on == Requests::All
            && !part.kind.is_asynchronous()
            && !target.kind.is_asynchronous()
            && target.kind != Kind::View
        {
            // Such as a rate limiter in front of a queue, which would refuse every read.
            call.on = match [true, false].map(|is_read| routes.serves(position, is_read)) {
                [true, false] => Requests::Reads,
                [false, true] => Requests::Writes,
                _ => Requests::All,
            };
        }
        call.share = call.share.or(has_choice.then_some(1));
        call.eject = part.kind.is_service()
            && !target.is_cache_aside()
            && (target.instances > 1 || target.read_replicas);
        call.idempotency_key =
            target.charges && users.iter().any(|from| demands[*from].visits[position].1 > 1.0);
        if target.is_cache_aside() {
            call.timeout = CACHE_TIMEOUT;
        } else if is_brief {
            call.timeout = demands[position].short_timeout();
        } else if !part.kind.is_asynchronous() {
            call.timeout = SimDuration::from_secs(demands[position].timeout_seconds());
        }
        let chosen =
            part.kind.call_settings().iter().filter(|setting| call.get(setting) != before.get(setting));
        part.assumed.extend(chosen.map(|setting| format!("{}.{setting}", target.name)));
    }
}

fn demand(map: &Map, at: usize, trail: Trail, known: &mut BTreeMap<(usize, Trail), Demand>) -> Demand {
    if let Some(demand) = known.get(&(at, trail)) {
        return demand.clone();
    }
    let part = &map.parts[at];
    let (mut waiting, mut visits) = (0.0, vec![(0.0, 0.0); map.parts.len()]);
    let combined = |one: f64, other: f64| if part.kind.chooses_one() { one.max(other) } else { one + other };
    let share = if part.kind.chooses_one() { 1.0 / part.calls.len() as f64 } else { 1.0 };
    for (index, (_, target)) in map.calls(at).enumerate() {
        let Some(trail) = map.trail_after(trail, at, target) else { continue };
        let below = demand(map, target, trail, known);
        let seconds =
            if goes_on_without(part, index) { below.short_timeout().0 as f64 / 1e9 } else { below.seconds };
        waiting = combined(waiting, seconds + HOP);
        for (own, (mean, most)) in visits.iter_mut().zip(below.visits) {
            *own = (own.0 + share * mean, combined(own.1, most));
        }
    }
    visits[at] = (visits[at].0 + 1.0, visits[at].1 + 1.0);
    let working = if part.kind.settings().contains(&"workers") { part.time.0 as f64 / 1e9 } else { 0.0 };
    let demand =
        Demand { seconds: if part.kind.is_asynchronous() { 0.0 } else { working + waiting }, visits };
    known.insert((at, trail), demand.clone());
    demand
}
