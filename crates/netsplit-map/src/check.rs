//! Why a map cannot run.

use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use thiserror::Error;

use crate::redundancy::MOST_REPLICAS;
use crate::{
    Budget, Call, Choice, Kind, MOST_CHANGES, MOST_CLIENTS, MOST_SERVERS, Map, Part, Requests, Routes,
};

/// The most characters in a name.
pub(crate) const NAME: usize = 40;

/// An error in a map, with its place and its remedy.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}{text}", self.place())]
pub struct Problem {
    /// The name of the part that is wrong; `None` if it is the whole map.
    pub part: Option<String>,
    /// If one of that part's calls is wrong, the name that it calls.
    pub call: Option<String>,
    /// What is wrong.
    pub text: String,
}

impl Problem {
    pub(crate) fn of_map(text: impl Into<String>) -> Self {
        Self { part: None, call: None, text: text.into() }
    }

    pub(crate) fn of_part(name: &str, text: impl Into<String>) -> Self {
        Self { part: Some(name.chars().take(NAME).collect()), ..Self::of_map(text) }
    }

    pub(crate) fn of_call(name: &str, to: &str, text: impl Into<String>) -> Self {
        Self { call: Some(to.chars().take(NAME).collect()), ..Self::of_part(name, text) }
    }

    fn place(&self) -> String {
        match (&self.part, &self.call) {
            (Some(part), Some(call)) => format!("{part} → {call}: "),
            (Some(part), None) => format!("{part}: "),
            _ => String::new(),
        }
    }
}

impl Map {
    /// Finds the first reason why the map cannot run.
    pub fn check(&self) -> Result<(), Problem> {
        self.check_size()?;
        for (position, part) in self.parts.iter().enumerate() {
            self.check_name(position, part)?;
            self.check_part(part)?;
        }
        self.changes.iter().try_for_each(|change| self.check_change(change))?;
        self.check_attempts()?;
        self.check_routes()
    }

    /// What will run, but probably not as its author meant: the parts that no request reaches or leaves, and
    /// alternatives that have no effect.
    pub fn warnings(&self) -> Vec<Problem> {
        let warning = |part: &Part| match part.kind {
            Kind::Users | Kind::Balancer | Kind::Gateway | Kind::Limiter | Kind::Cdn
                if part.calls.is_empty() =>
            {
                Some(say!("it calls nothing, so its requests fail; connect it to a part"))
            }
            Kind::Queue if part.calls.is_empty() => {
                Some(say!("nothing takes its jobs; connect it to a worker"))
            }
            Kind::View if self.log_of(part).next().is_none() => {
                Some(say!("it stays empty; connect a log to it"))
            }
            Kind::Users => None,
            _ if self.callers(&part.name).next().is_none() => {
                Some(say!("nothing calls it; connect a part to it"))
            }
            Kind::Service | Kind::Worker => part.calls.iter().find_map(|call| self.idle_choice(part, call)),
            _ => None,
        };
        self.parts.iter().filter_map(|part| Some(Problem::of_part(&part.name, warning(part)?))).collect()
    }

    fn idle_choice(&self, part: &Part, call: &Call) -> Option<&'static str> {
        let is_rival =
            |it: &&Call| it.choice == call.choice && !self.part(&it.to).is_some_and(Part::is_cache_aside);
        if call.share.is_some() && call.choice != Choice::OneOf {
            Some(say!("a share counts only among alternatives; set `choice` to `one_of`"))
        } else if call.choice != Choice::All && part.calls.iter().filter(is_rival).count() < 2 {
            Some(say!("a call has no alternative; give the same `choice` to a second call, not to a cache"))
        } else {
            None
        }
    }

    /// The positions of the logs that feed a view.
    pub fn log_of<'a>(&'a self, view: &'a Part) -> impl Iterator<Item = usize> + 'a {
        self.callers(&view.name).filter(|at| self.parts[*at].kind == Kind::Log)
    }

    fn check_size(&self) -> Result<(), Problem> {
        let topology = self.topology();
        let (servers, most) = (usize::from(topology.servers), MOST_SERVERS);
        Err(Problem::of_map(if self.parts.iter().all(|part| part.kind == Kind::Users) {
            say!("a map needs a part besides its users; add a service").to_owned()
        } else if servers > most {
            say!("the parts have {servers} instances in all; reduce them to {most}", servers, most)
        } else if usize::from(topology.clients) > MOST_CLIENTS {
            say!("at most {most} parts may be users; remove some", most = MOST_CLIENTS)
        } else if self.changes.len() > MOST_CHANGES {
            say!("settings can change {most} times in a run; edit the map at its start", most = MOST_CHANGES)
        } else {
            return Ok(());
        }))
    }

    fn check_name(&self, position: usize, part: &Part) -> Result<(), Problem> {
        let name = &part.name;
        if name.trim().is_empty() || name.chars().count() > NAME || name.contains(char::is_control) {
            return Err(Problem::of_part(
                name,
                say!("a name has 1 to {most} characters on one line", most = NAME),
            ));
        }
        if self.position(name) != Some(position) {
            return Err(Problem::of_part(name, say!("two parts have this name; rename one")));
        }
        Ok(())
    }

    fn check_part(&self, part: &Part) -> Result<(), Problem> {
        let wrong = |text: String| Problem::of_part(&part.name, text);
        part_ranges(part).map_err(wrong)?;
        let mut callers = self.callers(&part.name).map(|at| &self.parts[at]);
        if part.autoscale.is_some() && !callers.all(|caller| caller.kind.balances()) {
            return Err(wrong(
                say!("autoscaling needs a load balancer in front; call it only through one").into(),
            ));
        }
        if self.log_of(part).count() > 1 {
            return Err(wrong(say!("a view follows one log; remove the other connection").into()));
        }
        for (index, call) in part.calls.iter().enumerate() {
            let wrong = |text: String| Problem::of_call(&part.name, &call.to, text);
            let Some(target) = self.part(&call.to) else {
                return Err(wrong(say!("no part has this name; add it, or correct the call").into()));
            };
            if part.calls[..index].iter().any(|other| other.to == call.to) {
                return Err(wrong(say!("this call is there twice; remove one").into()));
            }
            refusal(part, call, target).map_or(Ok(()), |text| Err(wrong(text.to_owned())))?;
            call_ranges(call).map_err(wrong)?;
        }
        Ok(())
    }

    fn check_change(&self, change: &Part) -> Result<(), Problem> {
        if !self.part(&change.name).is_some_and(|part| part.can_change_to(change)) {
            let text =
                say!("a change must keep the part's name, kind, servers and calls; edit the part itself");
            return Err(Problem::of_part(&change.name, text));
        }
        self.check_part(change)
    }

    /// Each route is measured for each users part, which takes memory.
    fn check_routes(&self) -> Result<(), Problem> {
        const MOST: usize = 300;
        if Routes::of(self).ends.len() * usize::from(self.topology().clients) > MOST {
            return Err(Problem::of_map(say!(
                "the routes times the parts that are users may be {most}; merge some users",
                most = MOST
            )));
        }
        Ok(())
    }
}

impl Part {
    /// Whether a running system can switch to these settings: they need the same servers, links and routes.
    pub fn can_change_to(&self, other: &Self) -> bool {
        let frame = |part: &Self| (part.kind, part.instances, part.shards, part.replicas, part.replication);
        let keeps_keys = self.kind != Kind::Database || self.sharding == other.sharding;
        self.kind != Kind::Users
            && self.name == other.name
            && frame(self) == frame(other)
            && (self.managed, self.discovery) == (other.managed, other.discovery)
            && keeps_keys
            && self
                .calls
                .iter()
                .map(|call| (&call.to, call.share, call.choice))
                .eq(other.calls.iter().map(|call| (&call.to, call.share, call.choice)))
    }
}

/// Why one part cannot call another.
fn refusal(caller: &Part, call: &Call, target: &Part) -> Option<&'static str> {
    Some(match (caller.kind, target.kind) {
        (_, Kind::Users) => say!("users cannot be called; reverse the connection"),
        (Kind::Database | Kind::View, _) => {
            say!("this kind of part calls nothing; let a service make the call")
        }
        (Kind::Log, Kind::View) => return None,
        (Kind::Log, _) => say!("a log feeds only views; use a queue to feed this part"),
        (kind, Kind::Database) if kind.chooses_one() || kind.is_broker() => {
            say!("a database needs a client; put a service in between")
        }
        _ if target.is_cache_aside() && !caller.kind.is_service() => {
            say!("this cache has nothing to read from; first connect it to a part")
        }
        (_, kind) if kind.is_asynchronous() && call.on == Requests::Reads => {
            say!("this part takes only writes; change `on`")
        }
        (_, Kind::View) if call.on == Requests::Writes => say!("a view answers only reads; change `on`"),
        _ => return None,
    })
}

/// A whole-number setting: its path, its value if it is set, its minimum and its maximum.
pub(crate) type Count = (&'static str, Option<u32>, u32, u32);

/// The JSON Schema takes its ranges from here and from [`call_counts`].
pub(crate) fn part_counts(part: &Part) -> Vec<Count> {
    let servers = MOST_SERVERS as u32;
    vec![
        ("instances", Some(part.instances.into()), 1, servers),
        ("running", part.running.map(u32::from), 1, part.instances.into()),
        ("shards", Some(part.shards.into()), 1, servers),
        ("replicas", Some(part.replicas.into()), 1, MOST_REPLICAS.into()),
        ("workers", Some(part.workers), 1, 10_000),
        ("queue", Some(part.queue), 0, 10_000),
        ("slow.one_in", part.slow.map(|slow| slow.one_in), 1, 1_000_000),
        ("autoscale.target", part.autoscale.map(|autoscale| autoscale.target), 1, 100),
        ("rate", part.rate, 1, 1_000_000),
        ("burst", Some(part.burst), 1, 1_000_000),
        ("concurrency", part.concurrency, 1, 10_000),
        ("size", Some(part.size), 1, 100_000),
        ("deliveries", Some(part.deliveries), 1, 100),
        ("snapshot", part.snapshot, 1, 1_000_000),
        ("at", part.at.map(|[x, y]| x.max(y).into()), 0, 1_000),
    ]
}

fn part_ranges(part: &Part) -> Result<(), String> {
    counts(&part_counts(part))?;
    intervals(&[
        ("health_check", part.health_check),
        ("stale", part.stale),
        ("lag", Some(part.lag)),
        ("failover", part.failover),
        ("visibility", Some(part.visibility)),
        ("autoscale.every", part.autoscale.map(|autoscale| autoscale.every)),
    ])?;
    if part.replicas > 1 && part.failover.is_some_and(|failover| failover.0 < 2 * part.lag.0) {
        return Err(say!("`failover` must be at least twice `lag`, or a healthy primary looks silent").into());
    }
    Ok(())
}

pub(crate) fn call_counts(call: &Call) -> Vec<Count> {
    let percent = if let Some(Budget::Percent(percent)) = call.budget { Some(percent) } else { None };
    vec![
        ("share", call.share, 1, 10_000),
        ("retries", Some(call.retries), 0, 20),
        ("budget.percent", percent, 0, 1_000),
        ("pool", call.pool, 1, 10_000),
        ("fan_out", Some(call.fan_out), 1, 100),
        ("breaker.failures", call.breaker.map(|breaker| breaker.failures), 1, 100),
        ("breaker.window", call.breaker.map(|breaker| breaker.window), 1, 1_000),
        ("breaker.probes", call.breaker.map(|breaker| breaker.probes), 1, 1_000),
    ]
}

fn call_ranges(call: &Call) -> Result<(), String> {
    counts(&call_counts(call))?;
    intervals(&[("timeout", Some(call.timeout))])
}

fn counts(settings: &[Count]) -> Result<(), String> {
    settings.iter().try_for_each(|&(name, value, min, max)| match value {
        Some(value) if !(min..=max).contains(&value) => {
            Err(say!("`{name}` must be from {min} to {max}, not {value}", name, min, max, value))
        }
        _ => Ok(()),
    })
}

/// Checks times after which something repeats, and which would otherwise let a run stand still.
fn intervals(settings: &[(&str, Option<SimDuration>)]) -> Result<(), String> {
    match settings.iter().find(|(_, value)| value.is_some_and(|value| value < SimDuration::from_millis(1))) {
        Some((name, _)) => Err(say!("`{name}` must be at least 1 ms", name)),
        None => Ok(()),
    }
}
