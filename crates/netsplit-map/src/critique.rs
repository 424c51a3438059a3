//! What a reviewer would remark on without running the map.

use netsplit_words::say;

use crate::{Call, Field, Input, Kind, Map, Part};

/// The settings that the figures of a review depend on most.
const DECISIVE: [&str; 10] = [
    "instances",
    "replicas",
    "workers",
    "time",
    "rate",
    "ttl",
    "health_check",
    "failover",
    "visibility",
    "timeout",
];

impl Map {
    /// Why requests fail while one server of the part at `position` is down, although it seems dispensable.
    pub fn weakness(&self, position: usize) -> Option<String> {
        let (part, name) = (&self.parts[position], &self.parts[position].name);
        if part.replicas > 1 && !part.is_cluster() && part.failover.is_none() {
            return Some(say!("No replica of {name} takes over; set its failover.", name));
        }
        if part.shards > 1 && part.replicas == 1 {
            return Some(say!("Each shard of {name} has one copy; add replicas.", name));
        }
        if part.charges && part.instances > 1 && self.gets_keys(position) {
            return Some(say!(
                "Each instance of {name} keeps its own idempotency keys, so no other can take its orders.",
                name
            ));
        }
        self.callers(name).find_map(|at| {
            let (call, _) = self.calls(at).find(|(_, target)| *target == position)?;
            self.weak_call(&self.parts[at], call, part)
        })
    }

    fn gets_keys(&self, position: usize) -> bool {
        let mut calls = (0..self.parts.len()).flat_map(|at| self.calls(at));
        calls.any(|(call, target)| call.idempotency_key && self.reach(target).contains(&position))
    }

    fn weak_call(&self, from: &Part, call: &Call, to: &Part) -> Option<String> {
        let (caller, name) = (&from.name, &to.name);
        let has_spare = to.instances > 1 || to.read_replicas && to.replicas > 1;
        let avoids_the_dead = call.eject && has_spare && !to.is_cache_aside()
            || from.kind.is_broker()
            || from.kind.balances() && from.health_check.is_some();
        let goes_on = to.is_cache_aside() || call.optional || has_spare && call.retries > 0;
        let mut above = self.parts.iter().filter(|part| !part.kind.is_broker()).flat_map(|part| &part.calls);
        if avoids_the_dead {
            None
        } else if goes_on && above.any(|outer| outer.to == *caller && outer.timeout <= call.timeout) {
            Some(say!(
                "{caller} waits for {name} until its own caller has given up; shorten that timeout.",
                caller,
                name
            ))
        } else if has_spare && !goes_on && to.kind.balances() && !from.kind.is_service() {
            Some(say!("{caller} keeps calling a dead instance of {name}; let it retry.", caller, name))
        } else {
            (has_spare && !goes_on).then(|| say!("{caller} keeps calling a dead instance of {name}; put a load balancer in between, or let a service avoid dead instances.", caller, name))
        }
    }

    /// By part, the decisive settings that have their defaults, and those that an import has chosen: `workers 16`.
    pub fn assumptions(&self) -> Vec<(&str, Vec<String>)> {
        let all = self.parts.iter().map(|part| (part.name.as_str(), assumptions(part)));
        all.filter(|(_, settings)| !settings.is_empty()).collect()
    }
}

fn assumptions(part: &Part) -> Vec<String> {
    let calls = part.calls.iter().map(|call| Call::new(&call.to)).collect();
    let defaults = Part { calls, ..Part::new(&part.name, part.kind) }.all_fields();
    let matters = |field: &Field| match field.path().as_str() {
        "failover" => part.replicas > 1 && !part.is_cluster(),
        "workers" | "time" => !part.is_cluster(),
        path => DECISIVE.contains(&path),
    };
    let is_assumed =
        |field: &Field| part.assumed.contains(&field.name()) || matters(field) && defaults.contains(field);
    let mut all =
        Vec::from_iter(part.all_fields().into_iter().filter(is_assumed).map(|field| match field.input() {
            Input::Text(value) => format!("{} {value}", field.name()),
            Input::Switch(_) | Input::Choice(..) => field.name(),
        }));
    if part.kind == Kind::Gateway
        && part.calls.len() > 1
        && part.calls.iter().all(|call| call.share.is_none())
    {
        all.push(say!("equal shares of the traffic").to_owned());
    }
    all
}
