//! Tries every schedule of a script within [`Bounds`]: breadth first, visiting equal states once.
//!
//! Like TLC, it keeps a 64-bit fingerprint of each state. A violation counts only once an ordinary run has
//! repeated it.
//!
//! | concept | file |
//! |---|---|
//! | the search and its result | this file |
//! | its bounds | `bounds.rs` |
//! | states and moves | `state.rs`, `system.rs`, `clients.rs`, `cache.rs` |
//! | messages that no longer matter | `stale.rs` |
//! | from a path to a run | `path.rs` |

mod bounds;
mod cache;
mod clients;
mod path;
mod stale;
mod state;
mod system;

use std::collections::{BTreeSet, VecDeque};

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge::model;
use netsplit_sim::encode::Digest;
use netsplit_sim::history::Operation;
use netsplit_words::{grouped, say};
use rustc_hash::FxHashSet;

pub use self::bounds::Bounds;
use self::state::State;
use self::system::System;
use super::coverage::Coverage;
use super::goal::{Goal, is_liveness};
use super::judge::Judge;
use super::scheduler::Scheduler;
use super::steps::untimed;
use super::{FindError, Finding, Search, Trial};

/// The fingerprints are spread over this many sets, since one set would stall the page while it grows.
const SHARDS: u64 = 256;
/// What a fingerprint and an origin take, with the spare room of their collections.
const STATE_BYTES: u64 = 32;
/// A call of the script takes about as long as this many moves without one.
const MOVES_PER_CALL: u64 = 100;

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
}

/// An exhaustive search in progress.
pub struct Exhaustive {
    search: Search,
    record: RunRecord,
    bounds: Bounds,
    megabytes: u64,
    system: System,
    has_caches: bool,
    seen: Vec<FxHashSet<Digest>>,
    /// For each state in the order of discovery: the state before it, and the position of the move among its moves.
    origins: Vec<(u32, u32)>,
    /// The states that have not been expanded yet.
    queue: VecDeque<u32>,
    expanded: u32,
    coverage: Coverage,
    replay: Option<Trial>,
    ending: Option<Ending>,
}

impl Exhaustive {
    /// Bounds that most small protocols are checked within in seconds. Timers fire only if nothing else makes
    /// the servers talk to each other.
    pub fn usual_bounds(search: &Search) -> Result<Bounds, FindError> {
        let bounds =
            Bounds { requests: 2, restarts: 1, timers: 0, duplicates: 0 }.within(Bounds::allowed(search));
        let (_, mut system) = system(search, bounds)?;
        let talks = system.boot(bounds).is_none_or(|(first, _)| {
            let mut next = system.moves(&first).into_iter().filter_map(|step| system.after(&first, step));
            !first.network.is_empty()
                || next.any(|next| next.reaction.outputs.iter().any(|(to, _)| !to.is_client()))
        });
        Ok(Bounds { timers: if talks { 0 } else { 2 }, ..bounds }.within(Bounds::allowed(search)))
    }

    /// Prepares a search on the fewest servers of `search`, within the bounds that it [allows](Bounds::allowed).
    pub fn new(search: &Search, bounds: Bounds, megabytes: u64) -> Result<Self, FindError> {
        let bounds = bounds.within(Bounds::allowed(search));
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
            coverage: Coverage::of(search),
            replay: None,
            ending: None,
        })
    }

    /// Runs the script for every move, so that a test can show that the caches change nothing.
    pub fn without_caches(self) -> Self {
        Self { has_caches: false, ..self }
    }

    /// Keeps stale messages and takes moves without effect, so that a test can show that they change nothing.
    pub fn without_reductions(mut self) -> Self {
        self.system.reduces = false;
        self
    }

    /// Works for about as long as this many steps of a run take.
    pub fn advance(&mut self, steps: u32) -> Result<(), FindError> {
        if self.ending.is_some() {
            return Ok(());
        }
        if let Some(replay) = &mut self.replay {
            let finding = replay.advance(steps).map(|outcome| outcome.finding.map(Box::new));
            self.ending = finding.map(|finding| finding.map_or(Ending::NotReplayed, Ending::Found));
        } else {
            let mut lines = BTreeSet::new();
            let violation = code::trace(&mut lines, || self.explore(steps.into()));
            self.coverage.add(lines);
            self.replay = violation.map(|path| self.start_replay(&path)).transpose()?;
        }
        Ok(())
    }

    /// Returns the path to a violation, if it meets one.
    fn explore(&mut self, calls: u64) -> Option<Vec<u32>> {
        let (last_call, mut moves) = (self.system.cache.misses + calls, 0);
        'states: while self.ending.is_none() && self.system.cache.misses + moves / MOVES_PER_CALL < last_call
        {
            if self.origins.is_empty() {
                let Some((first, _)) = self.system.boot(self.bounds) else { return Some(Vec::new()) };
                self.discover(&first, 0);
                if self.starts_over() {
                    continue;
                }
            }
            let Some(state) = State::pop_from(&mut self.queue, self.record.scenario.nodes.into()) else {
                self.ending =
                    Some(if self.system.is_undecided { Ending::Undecided } else { Ending::Complete });
                break;
            };
            for (position, step) in (0..).zip(self.system.moves(&state)) {
                moves += 1;
                if !self.has_caches {
                    self.system.clear_caches();
                }
                match self.system.after(&state, step) {
                    Some(next) if next.is_violation => {
                        return Some([self.path_to(self.expanded), vec![position]].concat());
                    }
                    Some(next) => self.discover(&next.state, position),
                    None => {}
                }
                if self.starts_over() {
                    continue 'states;
                }
            }
            self.expanded += 1;
            self.ending = (self.megabytes_used() >= self.megabytes).then_some(Ending::OutOfMemory);
        }
        None
    }

    /// Forgets all states if a message was wrongly discarded.
    fn starts_over(&mut self) -> bool {
        let is_refuted = self.system.stale.take_refutation();
        if is_refuted {
            self.seen.iter_mut().for_each(FxHashSet::clear);
            (self.origins, self.queue, self.expanded) = Default::default();
        }
        is_refuted
    }

    fn discover(&mut self, state: &State, position: u32) {
        let fingerprint = state.fingerprint();
        if self.seen[(fingerprint.0 % SHARDS) as usize].insert(fingerprint) {
            self.origins.push((self.expanded, position));
            state.push_to(&mut self.queue);
        }
    }

    fn path_to(&self, mut state: u32) -> Vec<u32> {
        let mut path = Vec::new();
        while let Some((before, position)) = self.origins.get(state as usize).filter(|_| state > 0) {
            path.push(*position);
            state = *before;
        }
        path.reverse();
        path
    }

    fn start_replay(&mut self, path: &[u32]) -> Result<Trial, FindError> {
        let steps = path::steps(&mut self.system, self.bounds, path);
        let judge = Judge::new(self.search.goal.clone(), self.search.tolerance.consistency, false);
        Ok(Trial::new(0, self.record.clone(), judge, Scheduler::steps(steps), false)?)
    }

    /// `None` while the search goes on.
    pub fn ending(&self) -> Option<&Ending> {
        self.ending.as_ref()
    }

    /// The run that meets the goal, once there is one.
    pub fn finding(&self) -> Option<&Finding> {
        if let Some(Ending::Found(finding)) = &self.ending { Some(finding) } else { None }
    }

    /// The bounds in effect.
    pub fn bounds(&self) -> Bounds {
        self.bounds
    }

    /// The number of servers.
    pub fn servers(&self) -> u16 {
        self.record.scenario.nodes
    }

    /// The number of different states so far.
    pub fn states(&self) -> u64 {
        self.origins.len() as u64
    }

    /// Every schedule of up to this many steps has been checked.
    pub fn depth(&self) -> u64 {
        self.path_to(self.expanded.min(self.origins.len().saturating_sub(1) as u32)).len() as u64
    }

    /// An estimate that is the same on every machine, so that the search stops at the same state.
    pub fn megabytes_used(&self) -> u64 {
        (STATE_BYTES * self.states() + 8 * self.queue.len() as u64 + self.system.bytes()) / 1_000_000
    }

    /// The code that has run.
    pub fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// How far the search has come.
    pub fn progress(&self) -> String {
        let [states, used, limit] = [self.states(), self.megabytes_used(), self.megabytes].map(grouped);
        say!(
            "{states} states, {depth} steps deep, {used} of {limit} MB",
            states,
            depth = self.depth(),
            used,
            limit
        )
    }

    /// Says what a search without a finding has covered, and what it has not.
    pub fn summary(&self) -> String {
        let (bounds, states) = (self.bounds.words(self.servers()), grouped(self.states()));
        let reason = match self.ending {
            Some(Ending::Complete) => None,
            Some(Ending::OutOfMemory) => Some(say!("Inconclusive: the search reached its limit of {limit} MB. Lower the bounds.", limit = grouped(self.megabytes))),
            Some(Ending::Undecided) => Some(say!("Inconclusive: a check gave up in some schedules.").to_owned()),
            Some(Ending::NotReplayed) => Some(say!("Inconclusive: a schedule failed, but its replay does not meet the goal. The script may have an error that the goal does not cover.").to_owned()),
            Some(Ending::Found(_)) | None => Some(say!("Inconclusive: the search was stopped.").to_owned()),
        };
        let covered = if reason.is_none() {
            say!(
                "No violation of safety in any schedule with {bounds} ({states, plural, one {# state} other {# states}}).",
                bounds,
                states
            )
        } else {
            say!(
                "Nothing found within {depth} steps, with {bounds} ({states, plural, one {# state} other {# states}}).",
                depth = self.depth(),
                bounds,
                states
            )
        };
        let caveat = say!(
            "No server stayed down or lost a write, random draws were fixed, and liveness was not checked."
        )
        .to_owned();
        let could_fire = self.bounds.timers == 0 && Bounds::allowed(&self.search).timers > 0;
        let advice = could_fire.then(|| say!("To try timeouts, allow timer firings.").to_owned());
        Vec::from_iter(
            reason.into_iter().chain([covered, caveat]).chain(self.coverage.sentence()).chain(advice),
        )
        .join(" ")
    }
}

/// The scenario without time, and its states.
fn system(search: &Search, bounds: Bounds) -> Result<(RunRecord, System), FindError> {
    let not_a_script = FindError::NotExhaustible(say!("the protocol is not a script"));
    let text = code::text(&search.base.scenario).ok_or(not_a_script.clone())?;
    let reads_client =
        [".client", ".number", "\"client\"", "\"number\""].iter().any(|field| text.contains(field));
    untimed::obstacle(search).map_or(Ok(()), |reason| Err(FindError::NotExhaustible(reason)))?;
    let mut record = untimed::record(&search.base, search.fewest_servers, bounds.requests.into());
    record.scenario.seed = (record.scenario.seed ^ search.seed) % netsplit_sim::limits::NUMBER;
    let run = open(&record)?;
    let is_wanted = |name: &str| {
        !is_liveness(name) && search.goal == Goal::Failure || search.goal == Goal::Property(name.to_owned())
    };
    let properties =
        (0..).zip(run.about().properties).filter(|(_, it)| is_wanted(it.name)).map(|(index, _)| index);
    let protocol = run.transitions(&Vec::from_iter(properties)).ok_or(not_a_script)?;
    let claim = match &search.goal {
        Goal::Inconsistent(claim) => model(&record.scenario).map(|model| claim.of(model)),
        other => search.tolerance.consistency.filter(|_| *other == Goal::Failure),
    };
    let key = search.operations.first().map_or(0, |first| first.key);
    let operations =
        BTreeSet::from_iter(search.operations.iter().map(|operation| Operation { key, ..*operation }));
    Ok((record, System::new(protocol, operations.into_iter().collect(), claim, reads_client)))
}
