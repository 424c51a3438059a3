//! Tries every schedule within one set of bounds: breadth first, visiting equal states once.
//!
//! Like TLC, it keeps a 64-bit fingerprint of each state. A violation counts only once an ordinary run has
//! repeated it.

use std::collections::{BTreeSet, VecDeque};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge::model;
use netsplit_sim::encode::Digest;
use netsplit_sim::history::Operation;
use netsplit_sim::id::TimerName;
use netsplit_words::say;
use rustc_hash::FxHashSet;

use super::bounds::{Bounds, keys};
use super::path;
use super::seed::SeedSearch;
use super::state::State;
use super::system::{Successor, System};
use crate::find::coverage::Coverage;
use crate::find::goal::Goal;
use crate::find::scheduler::Scheduler;
use crate::find::steps::{Choice, Label, untimed};
use crate::find::{FindError, Finding, Search, Trial};

/// The fingerprints are spread over this many sets, since one set would stall the page while it grows.
const SHARDS: u64 = 256;
/// What a fingerprint and an origin take, with the spare room of their collections.
const STATE_BYTES: u64 = 32;
/// A call of the script takes about as long as this many moves without one.
const MOVES_PER_CALL: u64 = 100;

const NO_STATE: u32 = u32::MAX;

/// How an exhaustive search has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// No schedule within the bounds meets the goal.
    Complete,
    /// This run does, and no schedule with fewer steps.
    Found(Box<Finding>),
    /// The states do not fit into the memory limit.
    OutOfMemory,
    /// Every schedule was tried, but a property or the checker of the history gave up on some.
    Undecided,
    /// A schedule seemed to meet the goal, but its run does not.
    NotReplayed,
    /// A schedule meets the goal with draws that are too unlikely to find a seed for.
    NeedsDraws,
    /// A schedule meets the goal with timers that fire at any moment, which the script does not claim to tolerate.
    NeedsTime,
    /// The bounds that the search chose leave out something that the script uses, as this sentence says.
    LeftOut(String),
}

pub(super) struct Pass {
    search: Search,
    record: RunRecord,
    pub(super) bounds: Bounds,
    megabytes: u64,
    pub(super) system: System,
    pub(super) has_caches: bool,
    seen: Vec<FxHashSet<Digest>>,
    /// For each state in the order of discovery: the state before it, and its position among the successors of that.
    /// A first state has [`NO_STATE`] and its number.
    origins: Vec<(u32, u32)>,
    /// The states that have not been expanded yet.
    queue: VecDeque<u32>,
    expanded: u32,
    /// The number of first states so far. They differ in the draws of the boots.
    booted: u32,
    replay: Option<Replay>,
    pub(super) ending: Option<Ending>,
}

/// The way from a violation to its run.
enum Replay {
    Seeking(SeedSearch, Vec<(Label, Choice)>),
    /// With the ending if the run does not meet the goal.
    Running(Box<Trial>, Ending),
}

impl Pass {
    /// Prepares a search on the fewest servers of `search`.
    pub(super) fn new(search: &Search, bounds: Bounds, megabytes: u64) -> Result<Self, FindError> {
        let (record, system) = system(search, bounds)?;
        Ok(Self {
            search: search.clone(),
            record,
            bounds,
            megabytes,
            system,
            has_caches: true,
            seen: vec![FxHashSet::default(); SHARDS as usize],
            origins: Vec::new(),
            queue: VecDeque::new(),
            expanded: 0,
            booted: 0,
            replay: None,
            ending: None,
        })
    }

    /// Works for about as long as this many steps of a run take.
    pub(super) fn advance(&mut self, steps: u32, coverage: &mut Coverage) -> Result<(), FindError> {
        if self.ending.is_some() {
            return Ok(());
        }
        match &mut self.replay {
            Some(Replay::Seeking(seeds, schedule)) => {
                if let Some(seed) = seeds.advance(steps) {
                    let otherwise = if seeds.is_partial { Ending::NeedsDraws } else { Ending::NotReplayed };
                    let (mut record, scheduler) =
                        (self.record.clone(), Scheduler::steps(std::mem::take(schedule)));
                    record.scenario.seed = seed;
                    let trial =
                        Trial::new(0, record, self.search.judge(&self.search.goal, false), scheduler, false)?;
                    self.replay = Some(Replay::Running(trial.into(), otherwise));
                }
            }
            Some(Replay::Running(trial, otherwise)) => {
                let finding = trial.advance(steps).map(|outcome| outcome.finding.map(Box::new));
                self.ending = finding.map(|finding| finding.map_or(otherwise.clone(), Ending::Found));
            }
            None => {
                let mut lines = BTreeSet::new();
                let violation = code::trace(&mut lines, || self.explore(steps.into()));
                coverage.add(lines);
                self.replay = violation.map(|path| {
                    let (schedule, draws) = path::steps(&mut self.system, self.bounds, &path);
                    Replay::Seeking(SeedSearch::new(draws, self.record.scenario.seed), schedule)
                });
            }
        }
        Ok(())
    }

    /// Returns the path to a violation, if it meets one.
    fn explore(&mut self, calls: u64) -> Option<Vec<u32>> {
        let (last_call, mut moves) = (self.system.cache.misses + calls, 0);
        while self.ending.is_none() && self.system.cache.misses + moves / MOVES_PER_CALL < last_call {
            if u64::from(self.booted) < self.system.cache.boots() {
                let Some(first) = self.system.boot(self.bounds, self.booted.into()) else {
                    return Some(vec![self.booted]);
                };
                self.discover(&first, (NO_STATE, self.booted));
                self.booted += 1;
                self.starts_over();
            } else if let Some(state) = State::pop_from(&mut self.queue, self.record.scenario.nodes.into()) {
                if !self.has_caches {
                    self.system.clear_caches();
                }
                let successors = self.system.successors(&state);
                moves += 1 + successors.len() as u64;
                if self.starts_over() {
                    continue;
                }
                for (position, next) in (0..).zip(successors) {
                    if next.is_violation {
                        return Some([self.path_to(self.expanded), vec![position]].concat());
                    }
                    self.discover(&next.state, (self.expanded, position));
                }
                self.expanded += 1;
            } else {
                self.ending =
                    Some(if self.system.is_undecided { Ending::Undecided } else { Ending::Complete });
                break;
            }
            self.ending = (self.megabytes_used() >= self.megabytes).then_some(Ending::OutOfMemory);
        }
        None
    }

    /// Forgets all states if a message was wrongly discarded.
    fn starts_over(&mut self) -> bool {
        let is_refuted = self.system.stale.take_refutation();
        if is_refuted {
            self.seen.iter_mut().for_each(FxHashSet::clear);
            (self.origins, self.queue, self.expanded, self.booted) = Default::default();
        }
        is_refuted
    }

    fn discover(&mut self, state: &State, origin: (u32, u32)) {
        let fingerprint = state.fingerprint();
        if self.seen[(fingerprint.0 % SHARDS) as usize].insert(fingerprint) {
            self.origins.push(origin);
            state.push_to(&mut self.queue);
        }
    }

    fn path_to(&self, mut state: u32) -> Vec<u32> {
        let mut path = Vec::new();
        while let Some((before, position)) = self.origins.get(state as usize) {
            path.push(*position);
            state = *before;
        }
        path.reverse();
        path
    }

    pub(super) fn name_of(&self, timer: TimerName) -> Result<&'static str, FindError> {
        Ok(open(&self.record)?.about().timers.get(usize::from(timer.0)).map_or("", |timer| timer.name))
    }

    /// Whether a check has given up, or a schedule has failed and is still being replayed.
    pub(super) fn has_doubts(&self) -> bool {
        self.system.is_undecided || self.replay.is_some()
    }

    /// The number of different states so far.
    pub(super) fn states(&self) -> u64 {
        self.origins.len() as u64
    }

    /// Every schedule of up to this many steps has been checked.
    pub(super) fn depth(&self) -> u64 {
        self.path_to(self.expanded.min(self.origins.len().saturating_sub(1) as u32)).len().saturating_sub(1)
            as u64
    }

    /// An estimate that is the same on every machine, so that the search stops at the same state.
    pub(super) fn megabytes_used(&self) -> u64 {
        (STATE_BYTES * self.states() + 8 * self.queue.len() as u64 + self.system.bytes()) / 1_000_000
    }
}

/// Whether servers send each other a message at the start or after one step, within these bounds.
pub(super) fn servers_talk(search: &Search, bounds: Bounds) -> Result<bool, FindError> {
    let (_, mut system) = system(search, bounds)?;
    Ok(system.boot(bounds, 0).is_none_or(|first| {
        let sends = |next: &Successor| next.reaction.outputs.iter().any(|(to, _)| !to.is_client());
        !first.network.is_empty() || system.successors(&first).iter().any(sends)
    }))
}

/// The scenario without time, and its states.
fn system(search: &Search, bounds: Bounds) -> Result<(RunRecord, System), FindError> {
    let not_a_script = FindError::NotExhaustible(say!("the protocol is not a script"));
    code::param(&search.base.scenario).ok_or(not_a_script.clone())?;
    search.why_timed().map_or(Ok(()), |reason| Err(FindError::NotExhaustible(reason)))?;
    let mut record = untimed::record(&search.base, search.fewest_servers, bounds.requests.into());
    record.scenario.seed = (record.scenario.seed ^ search.seed) % netsplit_sim::limits::NUMBER;
    let run = open(&record)?;
    let is_wanted = |index: u16, name: &str| {
        !run.facts().is_liveness(index) && search.goal == Goal::Failure
            || search.goal == Goal::Property(name.to_owned())
    };
    let properties = (0..)
        .zip(run.about().properties)
        .filter(|(index, it)| is_wanted(*index, it.name))
        .map(|(index, _)| index);
    let protocol = run.checks().transitions(&Vec::from_iter(properties)).ok_or(not_a_script)?;
    let claim = match &search.goal {
        Goal::Inconsistent(claim) => model(&record.scenario).map(|model| claim.of(model)),
        other => search.tolerance.consistency.filter(|_| *other == Goal::Failure),
    };
    let keys = keys(search).into_iter().take(bounds.keys.max(1).into());
    let operations = BTreeSet::from_iter(
        keys.flat_map(|key| search.operations.iter().map(move |it| Operation { key, ..*it })),
    );
    Ok((record, System::new(protocol, operations.into_iter().collect(), claim)))
}
