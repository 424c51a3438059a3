//! The random plan of one run. Each run gets a few types of fault and a few tactics of its own, since a run with
//! all of them at once reaches few states (swarm testing: Groce et al., ISSTA 2012).

use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::random::Draw;
use netsplit_sim::time::{SimDuration, SimTime};

use super::action::{Action, Target};
use super::aim::Fault;
use super::goal::Goal;
use super::judge::{RECOVERY, time_of};
use super::random::{Choose, keyed};
use super::search::Search;

/// The shortest duration of a fault, which is less than any message takes.
pub(super) const INSTANT: SimDuration = SimDuration::from_micros(100);
/// The time after [`RECOVERY`] in which late requests are answered and properties are checked once more.
pub(super) const LAST_LOOK: SimDuration = SimDuration::from_millis(1_100);
/// The checks of an exercise may wait by themselves, and then have a shorter deadline than they allow.
const SHORTEST_RECOVERY: SimDuration = SimDuration::from_secs(3);
/// No fault begins later, however long the scenario is.
const LATEST_START: SimTime = SimTime::from_millis(20_000);

pub(super) struct Plan {
    /// The seed of the run itself.
    pub(super) seed: u64,
    pub(super) servers: u16,
    /// Faults begin no earlier than this.
    pub(super) from: SimTime,
    /// All faults have ended by this time, except for crashes in a model without restarts.
    pub(super) to: SimTime,
    pub(super) until: SimTime,
    pub(super) judges_liveness: bool,
    /// When every client reads once, after the recovery.
    pub(super) probes_at: Option<SimTime>,
    /// The faults that the model allows, which the tactics can combine.
    pub(super) allowed: FaultTypes,
    /// How many servers may crash for good.
    pub(super) most_crashed: usize,
    /// How many times as many requests the clients send as in the scenario.
    pub(super) load: u32,
    pub(super) tactics: Vec<Tactic>,
    /// A fault at given times, which waits for no cue.
    pub(super) fixed: Fault,
    /// The source of all later choices.
    pub(super) draw: Draw,
}

/// A rule of the form "when a server does one of these things, inject this fault".
pub(super) struct Tactic {
    pub(super) action: Action,
    pub(super) target: Target,
    /// Selects the cues that the tactic reacts to.
    pub(super) key: u64,
    /// It reacts to one cue in this many.
    pub(super) selectivity: u64,
    /// It reacts to the n-th occurrence of a cue with probability `eagerness / 4n`, and so prefers rare events.
    pub(super) eagerness: u64,
    /// How many more faults it may inject.
    pub(super) budget: u32,
    /// The longest time between the cue and the fault.
    pub(super) lag: SimDuration,
    /// The typical duration of a fault.
    pub(super) duration: SimDuration,
    /// The time after a fault in which it ignores cues.
    pub(super) rest: SimDuration,
    pub(super) rests_until: SimTime,
}

impl Plan {
    pub(super) fn of(search: &Search, number: u64) -> Self {
        let mut draw = keyed(search.seed, number);
        let (scenario, goal) = (&search.base.scenario, &search.goal);
        let timeouts = |count: u64| SimDuration(search.timeout.0 * count);
        let is_first = number == 0;
        // Runs that wait for recovery are several times as long as the others.
        let for_liveness = search.faults_for_liveness.as_ref();
        let for_liveness =
            for_liveness.filter(|_| is_first || goal.is_liveness(&search.liveness) || draw.one_in(4));
        let allowed = for_liveness.unwrap_or(&search.faults).clone();

        // With servers that stay down, an order can leave a cluster without a majority through no fault of its own.
        let all_return = allowed.contains(&FaultType::Restart) && !allowed.contains(&FaultType::Halt);
        let gives_orders = !is_first
            && search.tolerance.expects_orders
            && (all_return || !goal.is_liveness(&search.liveness));
        // Each leader in turn is cut off with an unfinished order. Any further fault would break that chain.
        let is_succession = gives_orders && allowed.contains(&FaultType::Wall) && draw.one_in(4);

        let end = scenario.until.min(LATEST_START);
        let latest = if draw.one_in(16) { end.0 } else { timeouts(6).0.min(end.0) };
        let from = SimTime(if is_succession || draw.one_in(3) { 0 } else { draw.below(latest) });
        let longest = if draw.one_in(16) { RECOVERY + timeouts(16) } else { timeouts(8) };
        let window = if is_succession { longest } else { draw.log_uniform(timeouts(1), longest) };
        let to = if is_first { end } else { from + window };
        let probes = matches!(goal, Goal::NoProgress | Goal::LostWrite);
        let tail = if probes {
            // A slow protocol also takes longer to answer.
            search.recovery + LAST_LOOK + SimDuration((search.recovery.0 - RECOVERY.0) / 2)
        } else if is_first && for_liveness.is_some() {
            RECOVERY + LAST_LOOK
        } else if for_liveness.is_some() {
            time_to_recover(search, to)
        } else {
            timeouts(draw.between(1, 4)) + search.retry_wait
        };
        let wanted = if let Goal::Expectation(expectation) = goal { time_of(expectation) } else { None };

        let servers = if is_first || draw.one_in(3) { scenario.nodes } else { search.fewest_servers };
        // The users of a map ask only the parts that they call, and keep their own load.
        let actions = Action::all(&allowed, !scenario.clients.is_empty() && !scenario.has_map());
        let count = if is_first { 0 } else { draw.pick([1, 2, 2, 3, 3, 4, 5, 6]) };
        let drawn =
            (0..count).filter_map(|_| Tactic::drawn(&actions, search.timeout, (from, window), &mut draw));
        let mut tactics = Vec::from_iter(drawn);
        if gives_orders {
            let (has_walls, has_clients) = (allowed.contains(&FaultType::Wall), !scenario.clients.is_empty());
            for (action, is_possible) in [
                (Action::Order, true),
                (Action::InterruptedOrder, has_walls),
                (Action::OrderToNewLeader, has_walls),
                (Action::LoseAnswers, has_walls && has_clients),
                (Action::CrossCheck, has_clients),
            ] {
                if is_possible && draw.one_in(2) {
                    tactics.extend(
                        Tactic::drawn(&[action], search.timeout, (from, window), &mut draw)
                            .map(Tactic::watchful),
                    );
                }
            }
        }
        if !is_first && allowed.contains(&FaultType::Delay) && draw.one_in(2) {
            tactics.push(Tactic::once(
                Action::SlowNetwork,
                draw.log_uniform(SimDuration(search.timeout.0 / 8), timeouts(2)),
            ));
        }
        if is_succession {
            let tactic =
                Tactic::drawn(&[Action::OrderToNewLeader], search.timeout, (from, window), &mut draw);
            let duration = draw.log_uniform(timeouts(1), timeouts(4));
            tactics = Vec::from_iter(tactic.map(|it| Tactic {
                duration,
                rest: SimDuration::ZERO,
                ..it.watchful()
            }));
        }
        Self {
            seed: if is_first { scenario.seed } else { draw.below(1_000_000) },
            tactics,
            fixed: Vec::new(),
            until: (if is_first { to.max(SimTime::ZERO + tail) } else { to + tail })
                .max(wanted.unwrap_or_default()),
            to: if is_first { SimTime::ZERO } else { to },
            load: 1,
            judges_liveness: for_liveness.is_some(),
            most_crashed: most_crashed(search, servers),
            servers,
            from,
            probes_at: probes.then(|| if is_first { SimTime::ZERO } else { to } + search.recovery),
            allowed,
            draw,
        }
    }

    /// A few long walls and crashes at random times, on the scenario's own servers.
    pub(super) fn random(search: &Search, number: u64) -> Self {
        let Self { mut draw, allowed, judges_liveness, seed, .. } = Self::of(search, number);
        let timeouts = |count: u64| SimDuration(search.timeout.0 * count);
        let actions = [
            (Action::Wall, FaultType::Wall),
            (Action::Wall, FaultType::Wall),
            (Action::Wall, FaultType::Wall),
            (Action::Crash(CrashKind::KeepWritten), FaultType::Crash),
            (Action::Crash(CrashKind::LoseUnsynced), FaultType::PowerLoss),
        ];
        let actions =
            Vec::from_iter(actions.into_iter().filter(|(_, it)| allowed.contains(it)).map(|(it, _)| it));
        let tactics = (0..draw.between(2, 5)).filter_map(|_| {
            let fault = Tactic::once(draw.any(&actions)?, timeouts(draw.between(1, 4)));
            Some(Tactic { lag: timeouts(1), rests_until: SimTime(draw.below(timeouts(7).0)), ..fault })
        });
        let (servers, to) = (search.base.scenario.nodes, SimTime::ZERO + timeouts(10));
        Self {
            tactics: tactics.collect(),
            fixed: Vec::new(),
            from: SimTime::ZERO,
            until: to + if judges_liveness { time_to_recover(search, to) } else { timeouts(3) },
            probes_at: None,
            load: 1,
            most_crashed: most_crashed(search, servers),
            seed,
            servers,
            to,
            judges_liveness,
            allowed,
            draw,
        }
    }

    /// An early wall of about eight seconds, a shorter one, and a crash just before the recovery. They show retries
    /// that give up, and timeouts that grow without a limit.
    pub(super) fn outages(search: &Search, number: u64) -> Self {
        let mut plan = Self::random(search, number);
        let allowed = search.faults_for_liveness.clone().unwrap_or_default();
        let fault = |action, rests_until, seconds| Tactic {
            rests_until,
            ..Tactic::once(action, SimDuration::from_secs(seconds))
        };
        let early = SimTime::from_millis(plan.draw.pick([0, 30, 300, 1_000]));
        let (to, mut tactics) = (
            SimTime::from_millis(16_000),
            vec![fault(Action::Wall, early, 8), fault(Action::Wall, SimTime::from_millis(11_000), 3)],
        );
        if allowed.contains(&FaultType::Crash) {
            tactics.push(fault(Action::Crash(CrashKind::KeepWritten), SimTime::from_millis(15_700), 1));
        }
        Self { tactics, to, until: to + time_to_recover(search, to), judges_liveness: true, allowed, ..plan }
    }

    /// One server misses what the others do, and must then catch up by the deadline. It is cut off or paused from
    /// early on. In a model without walls, a sender crashes before it has told everybody, and sometimes so do those
    /// that pass its message on, until only one server is left.
    pub(super) fn absence(search: &Search, number: u64) -> Self {
        let mut plan = Self::random(search, number);
        let (allowed, draw) = (search.faults_for_liveness.clone().unwrap_or_default(), &mut plan.draw);
        let to = SimTime::from_millis(draw.between(2_000, 4_500));
        let until_end =
            |action, rests_until| Tactic { rests_until, ..Tactic::once(action, SimDuration(2 * to.0)) };
        let early = SimTime::from_millis(draw.pick([0, 1, 1, 300]));
        let tactics = if !allowed.contains(&FaultType::Wall) {
            let crash = until_end(Action::CrashWhileSending, SimTime(draw.below(to.0 / 4)));
            vec![Tactic { budget: draw.pick([1, 1, 1, 2, u32::from(plan.servers - 1)]), ..crash }]
        } else if allowed.contains(&FaultType::Pause) && draw.one_in(4) {
            vec![Tactic { target: Target::Peer, ..until_end(Action::Pause, early) }]
        } else {
            let heal = Tactic::once(Action::Heal, SimDuration::from_millis(20));
            vec![until_end(Action::Isolate, early), Tactic { rests_until: SimTime(to.0 / 4 * 3), ..heal }]
        };
        Self { tactics, to, until: to + time_to_recover(search, to), judges_liveness: true, allowed, ..plan }
    }

    /// The n-th variation of this plan: the same tactics with other luck, and with very few faults.
    pub(super) fn frugal(mut self, n: u64) -> Self {
        let mut draw = keyed(self.draw.next_u64(), n);
        self.tactics.retain(|_| !draw.one_in(4));
        if draw.one_in(2) {
            self.from = SimTime::ZERO;
        }
        for tactic in &mut self.tactics {
            (tactic.budget, tactic.rests_until) = (tactic.budget.min(draw.pick([1, 1, 2])), SimTime::ZERO);
            if draw.one_in(2) && tactic.action != Action::SlowNetwork {
                (tactic.key, tactic.selectivity) = (draw.next_u64(), draw.pick([3, 6]));
            }
        }
        Self { seed: draw.below(1_000_000), draw, ..self }
    }
}

/// How long a run that judges liveness goes on after faults that end at `to`.
pub(super) fn time_to_recover(search: &Search, to: SimTime) -> SimDuration {
    let until_deadline =
        search.deadline.map(|(within, from)| from.max(to).since(to) + within.max(SHORTEST_RECOVERY));
    until_deadline.map_or(RECOVERY, |time| time.min(RECOVERY)) + LAST_LOOK
}

/// Only with accurate timeouts can a minority carry on.
pub(super) fn most_crashed(search: &Search, servers: u16) -> usize {
    let is_synchronous = !search.tolerance.safety.contains(&FaultType::Delay);
    usize::from(if is_synchronous { servers - 1 } else { (servers - 1) / 2 })
}

impl Tactic {
    /// Acts once, at the first cue. For a slow network, `duration` is the longest delay.
    pub(super) fn once(action: Action, duration: SimDuration) -> Self {
        Self {
            action,
            target: Target::Any,
            key: 0,
            selectivity: 1,
            eagerness: u64::MAX,
            budget: 1,
            lag: SimDuration::ZERO,
            duration,
            rest: SimDuration::ZERO,
            rests_until: SimTime::ZERO,
        }
    }

    /// An action that waits for a rare state of its own looks for it after every step.
    fn watchful(self) -> Self {
        if !matches!(self.action, Action::OrderToNewLeader | Action::CrossCheck) {
            return self;
        }
        Self {
            selectivity: 1,
            eagerness: u64::MAX,
            budget: 2,
            lag: SimDuration::ZERO,
            rests_until: SimTime::ZERO,
            ..self
        }
    }

    pub(super) fn drawn(
        actions: &[Action],
        timeout: SimDuration,
        (from, window): (SimTime, SimDuration),
        draw: &mut Draw,
    ) -> Option<Self> {
        let sometimes = |draw: &mut Draw| {
            if draw.one_in(3) { draw.log_uniform(INSTANT, timeout) } else { SimDuration::ZERO }
        };
        let shortest = if draw.one_in(2) { INSTANT } else { SimDuration(timeout.0 / 2) };
        let action = draw.any(actions)?;
        Some(Self {
            action,
            target: draw.pick([
                Target::Actor,
                Target::Actor,
                Target::Actor,
                Target::Peer,
                Target::Leader,
                Target::Any,
            ]),
            key: draw.next_u64(),
            selectivity: draw.pick([1, 3, 6, 6, 12]),
            eagerness: draw.pick([1, 4, 16, 1_000]),
            // A restart disturbs so little that it can be tried at every occasion.
            budget: if action == Action::Bounce { 30 } else { draw.pick([1, 1, 2, 3, 5, 10, 30]) },
            lag: sometimes(draw),
            duration: draw.log_uniform(shortest, window),
            rest: sometimes(draw),
            rests_until: from + SimDuration(if draw.one_in(3) { draw.below(window.0) } else { 0 }),
        })
    }
}
