//! Runs a handler or the properties only once for the same arguments.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::id::TimerName;
use netsplit_sim::transitions::{
    Checked, Input, LocalState, Observation, ObserverState, Reaction, Transitions,
};
use rustc_hash::FxHashMap;

/// One for each different result of a handler's draws.
pub(super) type Reactions = Rc<[Rc<Reaction>]>;

pub(super) struct Cache {
    pub(super) protocol: Box<dyn Transitions>,
    reactions: FxHashMap<(LocalState, Input), Reactions>,
    /// The ways in which each server can boot.
    boots: Vec<Reactions>,
    checks: FxHashMap<(ObserverState, Observation), Checked>,
    /// How often a handler or the properties have run.
    pub(super) misses: u64,
    /// The reactions beyond the first of each input.
    branches: u64,
    pub(super) running_timers: BTreeSet<TimerName>,
    pub(super) fired_timers: BTreeSet<TimerName>,
}

impl Cache {
    pub(super) fn new(protocol: Box<dyn Transitions>) -> Self {
        Self {
            protocol,
            reactions: FxHashMap::default(),
            boots: Vec::new(),
            checks: FxHashMap::default(),
            misses: 0,
            branches: 0,
            running_timers: BTreeSet::new(),
            fired_timers: BTreeSet::new(),
        }
    }

    /// The number of ways in which all servers can boot.
    pub(super) fn boots(&mut self) -> u64 {
        if self.boots.is_empty() {
            self.boots =
                self.protocol.boots().into_iter().map(|all| all.into_iter().map(Rc::new).collect()).collect();
        }
        self.boots.iter().fold(1, |count, own| count.saturating_mul(own.len() as u64))
    }

    /// One of those ways. The first is that of the seed.
    pub(super) fn boot(&mut self, mut number: u64) -> (Vec<Rc<Reaction>>, Checked) {
        self.boots();
        let boots = Vec::from_iter(self.boots.iter().map(|own| {
            let digit = number % own.len() as u64;
            number /= own.len() as u64;
            Rc::clone(&own[digit as usize])
        }));
        self.misses += 1;
        self.running_timers.extend(boots.iter().flat_map(|boot| self.protocol.timers(boot.state)));
        let checked = self.protocol.check_boot(&Vec::from_iter(boots.iter().map(|boot| boot.observation)));
        (boots, checked)
    }

    pub(super) fn react(&mut self, state: LocalState, input: Input) -> &Reactions {
        self.reactions.entry((state, input)).or_insert_with(|| {
            let reactions = self.protocol.react(state, input);
            self.misses += reactions.len() as u64;
            self.branches += reactions.len() as u64 - 1;
            self.running_timers.extend(reactions.iter().flat_map(|it| self.protocol.timers(it.state)));
            if let Input::Timer(timer) = input {
                self.fired_timers.insert(timer);
            }
            reactions.into_iter().map(Rc::new).collect()
        })
    }

    /// If the input changes nothing at the server and it sends nothing: what the properties see of that step.
    pub(super) fn ignores(&mut self, state: LocalState, input: Input) -> Option<Observation> {
        let [reaction] = &self.react(state, input)[..] else { return None };
        (reaction.state == state && reaction.outputs.is_empty()).then_some(reaction.observation)
    }

    pub(super) fn check(&mut self, before: ObserverState, observation: Observation) -> Checked {
        *self.checks.entry((before, observation)).or_insert_with(|| {
            self.misses += 1;
            self.protocol.check(before, observation)
        })
    }

    pub(super) fn clear(&mut self) {
        self.reactions.clear();
        self.branches = 0;
        self.checks.clear();
    }

    pub(super) fn bytes(&self) -> u64 {
        self.protocol.bytes()
            + 400 * (self.reactions.len() as u64 + self.branches)
            + 40 * self.checks.len() as u64
    }
}
