//! The routes of a map. A route ends at a part that a gateway or users choose, with no further gateway behind it.
//!
//! A request gets its route when it arrives, so that it counts for that route even if no gateway ever sees it.

use std::collections::BTreeMap;

use crate::{Choice, Kind, Map, Part};

/// All the traffic of a part.
const WHOLE: u64 = 1 << 40;

/// How the traffic of a map divides.
#[derive(Clone, Debug)]
pub struct Routes {
    /// The position of the part at which each route ends. Empty in a map without gateways and shares.
    pub ends: Vec<usize>,
    /// For writes and then for reads, by part.
    traffic: [Vec<Traffic>; 2],
}

/// What becomes of one kind of request at a part.
#[derive(Clone, Debug, Default)]
struct Traffic {
    is_served: bool,
    /// For each call, the traffic that takes it, by the end of its route.
    calls: Vec<BTreeMap<usize, u64>>,
}

impl Routes {
    /// The routes of a map whose only cycles lead through topics.
    pub fn of(map: &Map) -> Self {
        let traffic = [false, true].map(|is_read| {
            let mut known = vec![None; map.parts.len()];
            Vec::from_iter((0..map.parts.len()).map(|at| traffic(map, at, is_read, &mut known).clone()))
        });
        let mut ends = Vec::new();
        let has_shares = |part: &Part| part.calls.iter().any(|call| call.share.is_some());
        if map.parts.iter().any(|it| it.kind == Kind::Gateway || it.kind == Kind::Users && has_shares(it)) {
            let of_users = traffic
                .iter()
                .flat_map(|all| all.iter().zip(&map.parts))
                .filter(|(_, part)| part.kind == Kind::Users);
            ends.extend(of_users.flat_map(|(traffic, _)| &traffic.calls).flat_map(BTreeMap::keys));
        }
        ends.sort_unstable();
        ends.dedup();
        Self { ends, traffic }
    }

    /// Whether reads, or else writes, can be answered from the part at `position`.
    pub fn serves(&self, position: usize, is_read: bool) -> bool {
        self.traffic[usize::from(is_read)][position].is_served
    }

    /// The requests a second that new users send: enough to see each of their routes.
    pub fn usual_rate(&self, position: usize) -> f64 {
        let calls = || self.traffic.iter().flat_map(|all| &all[position].calls);
        let routes = self.ends.iter().filter(|end| calls().any(|call| call.contains_key(end))).count();
        10.0 * routes.max(2) as f64
    }

    /// For each call of a part, whether a request on this route may take it. A call without any gateway behind it
    /// serves every route.
    pub fn allowed(&self, position: usize, is_read: bool, route: Option<u8>) -> Vec<bool> {
        let [own, all] = [route, None].map(|route| self.weights(position, is_read, route));
        own.zip(all).map(|(own, all)| own > 0 || all == 0).collect()
    }

    /// For each call of a part, the traffic that takes it: that of one route, or of all.
    pub fn weights(
        &self,
        position: usize,
        is_read: bool,
        route: Option<u8>,
    ) -> impl Iterator<Item = u64> + Clone {
        let end = route.map(|route| self.ends[usize::from(route)]);
        self.traffic[usize::from(is_read)][position].calls.iter().map(move |call| match end {
            Some(end) => call.get(&end).copied().unwrap_or(0),
            None => call.values().sum(),
        })
    }
}

fn traffic<'a>(map: &Map, at: usize, is_read: bool, known: &'a mut [Option<Traffic>]) -> &'a Traffic {
    let found = known[at].take().unwrap_or_else(|| divided(map, at, is_read, known));
    known[at].insert(found)
}

fn divided(map: &Map, at: usize, is_read: bool, known: &mut [Option<Traffic>]) -> Traffic {
    let part = &map.parts[at];
    if part.kind.is_asynchronous() {
        return Traffic { is_served: !is_read, calls: Vec::new() };
    }
    let mut is_served =
        part.kind.is_service() || part.is_cache_aside() || matches!(part.kind, Kind::Database | Kind::View);
    let (mut calls, mut has_first_choice) = (Vec::new(), false);
    for (call, target) in map.calls(at) {
        let (below, mut ends) = (traffic(map, target, is_read, known), BTreeMap::<usize, u64>::new());
        if below.is_served && call.carries(is_read, map.parts[target].kind) {
            is_served = true;
            below.calls.iter().flatten().for_each(|(end, weight)| *ends.entry(*end).or_default() += weight);
            if ends.is_empty() && matches!(part.kind, Kind::Gateway | Kind::Users) {
                ends.insert(target, WHOLE);
            }
            // A fallback serves the routes of the first choice.
            if call.choice == Choice::AnyOf && std::mem::replace(&mut has_first_choice, true) {
                ends.clear();
            }
        }
        calls.push((u64::from(call.share.unwrap_or(1)), ends));
    }
    let shares: u64 = calls.iter().filter(|(_, ends)| !ends.is_empty()).map(|(share, _)| share).sum();
    for (share, ends) in &mut calls {
        ends.values_mut().for_each(|weight| *weight = (*weight * *share / shares).max(1));
    }
    Traffic { is_served, calls: calls.into_iter().map(|(_, ends)| ends).collect() }
}
