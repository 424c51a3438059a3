//! Checks that every request ends, and after a bounded number of attempts.

use std::collections::BTreeMap;

use netsplit_words::say;

use crate::{Call, Kind, MOST_SERVERS, Map, Problem, Trail};

/// The most attempts that one request of a user may cause.
const ATTEMPTS: u64 = 10_000;
/// Limits on the count itself, which only a maze of topics reaches.
const STATES: usize = 20_000;
const DEPTH: usize = 3 * MOST_SERVERS;

/// A request at a part.
type State = (usize, Trail);

struct Counter<'a> {
    map: &'a Map,
    path: Vec<State>,
    known: BTreeMap<State, u64>,
}

impl Map {
    pub(crate) fn check_attempts(&self) -> Result<(), Problem> {
        let mut counter = Counter { map: self, path: Vec::new(), known: BTreeMap::new() };
        (0..self.parts.len()).try_for_each(|at| counter.attempts((at, Trail::default())).map(drop))
    }

    /// The trail of a request after a call between two parts; `None` if that call is not made.
    pub fn trail_after(&self, trail: Trail, from: usize, to: usize) -> Option<Trail> {
        if self.parts[to].kind != Kind::Topic {
            return Some(trail);
        }
        // A topic that feeds another is in the trail already.
        let is_publisher = !matches!(self.parts[from].kind, Kind::Users | Kind::Topic);
        trail.published(is_publisher.then(|| self.first_server(from)), self.first_server(to))
    }
}

impl Counter<'_> {
    /// The most attempts that a request causes, itself included.
    fn attempts(&mut self, state @ (at, trail): State) -> Result<u64, Problem> {
        if let Some(attempts) = self.known.get(&state) {
            return Ok(*attempts);
        }
        let (map, part) = (self.map, &self.map.parts[at]);
        if self.known.len() > STATES || self.path.len() > DEPTH {
            return Err(Problem::of_part(
                &part.name,
                say!("events reach it along too many chains of topics; remove some subscriptions"),
            ));
        }
        let versions = || map.changes.iter().filter(|change| change.name == part.name).chain([part]);
        self.path.push(state);
        let mut attempts = 1;
        for (index, (call, target)) in map.calls(at).enumerate() {
            let Some(trail) = map.trail_after(trail, at, target) else { continue };
            if self.path.contains(&(target, trail)) {
                let text = say!("this call closes a cycle, so a request would never end; remove it");
                return Err(Problem::of_call(&part.name, &call.to, text));
            }
            let each = versions().map(|version| most_attempts(&version.calls[index])).max().unwrap_or(1);
            let below = each * self.attempts((target, trail))?;
            attempts = if part.kind.chooses_one() { attempts.max(1 + below) } else { attempts + below };
        }
        self.path.pop();
        if attempts > ATTEMPTS {
            let text = say!(
                "one request can cause more than {most} attempts; use fewer retries or a smaller fan-out",
                most = ATTEMPTS
            );
            return Err(Problem::of_part(&part.name, text));
        }
        self.known.insert(state, attempts);
        Ok(attempts)
    }
}

fn most_attempts(call: &Call) -> u64 {
    u64::from(call.fan_out) * (1 + u64::from(call.retries) + u64::from(call.hedge.is_some()))
}
