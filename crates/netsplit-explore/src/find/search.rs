//! The scenario, goal and faults of one search.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::{code, service_map};
use netsplit_scenarios::exercise;
use netsplit_scenarios::expect::{Scope, bad_reference};
use netsplit_scenarios::faults::types::{fault_types, labels};
use netsplit_scenarios::faults::whole_faults::is_fault;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::tolerance::with_implied;
use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes, Tolerance, UnknownName};
use netsplit_scenarios::warnings::idle_flaws;
use netsplit_sim::conditions::system_model::Timing;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::{Operation, Value};
use netsplit_sim::run::{Progress, Run};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::claims::Claim;
use super::finding::Finding;
use super::goal::{Goal, Liveness, Offer, offers};
use super::judge::{Judge, RECOVERY};
use super::observe::visible_timers;
use super::random::keyed;
use super::scheduler::Method;
use super::steps::untimed;

/// Most failures need only this many servers (Alquraan et al., OSDI 2018).
const SMALL_CLUSTER: u16 = 3;
/// The number of steps without faults in which the protocol's timers are measured.
const SURVEYED_STEPS: u32 = 100;
/// The bounds of the unit for the durations of faults.
const TIMEOUT: [SimDuration; 2] = [SimDuration::from_millis(100), SimDuration::from_secs(3)];
/// An election may take several rounds, and a client needs a few more timeouts to find its winner.
const TIMEOUTS_TO_RECOVER: u64 = 10;
const LONGEST_RECOVERY: SimDuration = SimDuration::from_secs(600);
/// The walks of one run take as many steps as a run without faults does in this many timeouts, within these bounds.
const WALK_TIMEOUTS: u64 = 60;
const WALK_STEPS: [u64; 2] = [200, 4_000];
/// The bounds of the time that a map's runs go on for retries. The lower one is for those of its users.
const RETRY_WAIT: [SimDuration; 2] = [SimDuration::from_secs(2), SimDuration::from_secs(60)];

/// The choices of the user. The defaults look for any failure within the protocol's own model.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// The name of an [`Offer`], or an expectation in JSON.
    pub want: Option<String>,
    /// The faults to inject, instead of those that the protocol tolerates.
    pub with: Option<FaultTypes>,
    /// The number of servers. By default, runs have the scenario's number or three.
    pub nodes: Option<u16>,
    /// The seed of the search.
    pub seed: u64,
}

/// Why a search cannot start.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum FindError {
    /// The scenario cannot run.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// The script declares something unknown.
    #[error(transparent)]
    Declaration(#[from] UnknownName),
    /// The goal does not exist for this protocol.
    #[error("{}", say!("there is no goal “{name}” here; choose one of {known}, or give an expectation in JSON", name, known))]
    UnknownGoal {
        /// The name that was given.
        name: String,
        /// The names that exist.
        known: String,
    },
    /// The goal starts like an expectation, but is not one.
    #[error("{}", say!("the goal is not a valid expectation: {problem}", problem = _0))]
    BadExpectation(String),
    /// The number of servers is out of range.
    #[error("{}", say!("a run has 1 to {most} servers", most = limits::NODES))]
    Nodes,
    /// A flaw lacks a setting, so that finding nothing would mean nothing.
    #[error("{}", say!("{sentence} Set that, or search without the flaw", sentence = _0))]
    IdleFlaw(String),
    /// Not every schedule can be tried, for this reason.
    #[error("{}", say!("not every schedule can be tried, because {reason}; use the ordinary search", reason = _0))]
    NotExhaustible(&'static str),
}

/// A search. It never changes, so threads can share it.
#[derive(Clone, Debug)]
pub struct Search {
    /// The scenario without its faults.
    pub(super) base: RunRecord,
    pub(super) goal: Goal,
    pub(super) claims: Vec<Claim>,
    pub(super) liveness: Liveness,
    pub(super) tolerance: Tolerance,
    /// The faults that runs may have.
    pub(super) faults: FaultTypes,
    /// The faults of the runs in which liveness is judged; `None` if it never is.
    pub(super) faults_for_liveness: Option<FaultTypes>,
    pub(super) fewest_servers: u16,
    /// The longest timeout of a server, which is the unit for the durations of faults.
    pub(super) timeout: SimDuration,
    /// The time after the last fault in which clients must be served again.
    pub(super) recovery: SimDuration,
    /// How much longer a run goes on, so that the parts of a map repeat what a fault has interrupted.
    pub(super) retry_wait: SimDuration,
    /// What the clients of an untimed run can ask for.
    pub(super) operations: Vec<Operation>,
    /// The steps of all walks of one run together.
    pub(super) walk_steps: usize,
    pub(super) has_leaders: bool,
    /// Whether it is an exercise that must recover from walls by a deadline, however long they have stood.
    pub(super) has_outages: bool,
    /// The [deadline](exercise::deadline) of an exercise.
    pub(super) deadline: Option<(SimDuration, SimTime)>,
    /// The method of all runs; usually several take turns.
    pub(super) only: Option<Method>,
    pub(super) seed: u64,
    /// For a script, the lines of each function that handlers can reach.
    pub(super) statements: BTreeMap<String, BTreeSet<usize>>,
    offers: Vec<Offer>,
}

impl Search {
    /// Prepares a search. The record's own faults are dropped; its conditions, requests and orders stay.
    pub fn new(record: &RunRecord, options: &Options) -> Result<Self, FindError> {
        let mut base = without_faults(record);
        if let Some(nodes) = options.nodes {
            (1..=limits::NODES).contains(&u64::from(nodes)).then_some(()).ok_or(FindError::Nodes)?;
            base.set_servers(nodes);
        }
        let mut run = open(&base)?;
        if let Some(sentence) = idle_flaws(&base.scenario).into_iter().next() {
            return Err(FindError::IdleFlaw(sentence));
        }
        let (tolerance, offers) = (Tolerance::of(&base)?, offers(&*run));
        let goal = options.want.as_deref().map_or(Ok(Goal::Failure), |want| goal(want, &offers, &base))?;
        let faults = options.with.clone().map_or_else(|| tolerance.safety.clone(), with_implied);
        // A fault that the user has added to the model applies to liveness too.
        let suits_liveness =
            |fault: &FaultType| tolerance.liveness.contains(fault) || !tolerance.safety.contains(fault);
        let liveness = Liveness::of(&*run);
        let faults_for_liveness = goal.includes_liveness(&liveness).then(|| {
            faults
                .iter()
                .copied()
                .filter(|it| suits_liveness(it) || options.with.is_some() && goal.is_liveness(&liveness))
                .collect()
        });
        // A link that becomes fast again reorders messages, unless it is FIFO.
        base.scenario.network.link.fifo |=
            faults.contains(&FaultType::Delay) && !faults.contains(&FaultType::Reordering);
        let has_spares = run.operator().membership().is_some_and(|membership| !membership.spares.is_empty());
        let can_shrink = options.nodes.is_none()
            && !has_spares
            && !has_replicas_by_region(&base)
            && !tolerance.is_byzantine
            && runs_on(&base, SMALL_CLUSTER);
        let claims =
            Claim::all(&*run, &goal, options.want.as_deref().unwrap_or_default(), tolerance.consistency);
        let longest = longest_timeout(&mut *run);
        let timeout = longest.clamp(TIMEOUT[0], TIMEOUT[1]);
        let walk_steps = run.step().0 * WALK_TIMEOUTS * timeout.0 / run.now().0.max(1);
        let mut operations = untimed::operations(&base);
        // No workload makes one.
        operations.extend(
            operations
                .first()
                .filter(|_| code::param(&base.scenario).is_some())
                .map(|first| Operation::cas(first.key, Value::Absent, 1)),
        );
        operations.retain(|operation| run.about().functions.contains(&operation.function));
        let deadline = exercise::deadline(&base.scenario);
        Ok(Self {
            fewest_servers: base.scenario.nodes.min(if can_shrink { SMALL_CLUSTER } else { u16::MAX }),
            timeout,
            recovery: RECOVERY.max(SimDuration(TIMEOUTS_TO_RECOVER * longest.0)).min(LONGEST_RECOVERY),
            claims,
            operations,
            has_leaders: run.facts().has_leaders(),
            has_outages: deadline.is_some()
                && faults_for_liveness
                    .as_ref()
                    .is_some_and(|faults: &FaultTypes| faults.contains(&FaultType::Wall)),
            walk_steps: walk_steps.clamp(WALK_STEPS[0], WALK_STEPS[1]) as usize,
            retry_wait: service_map::retry_wait(&base.scenario)
                .map_or(SimDuration::ZERO, |wait| wait.clamp(RETRY_WAIT[0], RETRY_WAIT[1])),
            statements: code::statements(&base.scenario),
            deadline,
            only: None,
            seed: options.seed,
            base,
            goal,
            liveness,
            tolerance,
            faults,
            faults_for_liveness,
            offers,
        })
    }

    /// The goals that make sense for this protocol. The first is the default.
    pub fn offers(&self) -> &[Offer] {
        &self.offers
    }

    /// What the protocol claims.
    pub fn tolerance(&self) -> &Tolerance {
        &self.tolerance
    }

    /// The types of fault that the search injects.
    pub fn faults(&self) -> &FaultTypes {
        &self.faults
    }

    /// A judge for one of its runs.
    pub(super) fn judge(&self, goal: &Goal, judges_liveness: bool) -> Judge {
        Judge::new(goal.clone(), self.tolerance.consistency, judges_liveness, self.recovery)
    }

    /// Why the order of events cannot be chosen freely in this search; `None` if it can.
    pub(super) fn why_timed(&self) -> Option<&'static str> {
        let network = &self.base.scenario.network;
        let is_fifo = network.link.fifo || network.links.iter().any(|(_, link)| link.fifo);
        if !self.goal.includes_safety(&self.liveness) {
            Some(say!("the goal is neither a safety property nor the consistency of the history"))
        } else if !self.tolerance.is_untimed {
            Some(say!("the code reads the clock"))
        } else if self.base.system_model().timing.is_some_and(|timing| timing != Timing::Asynchronous) {
            Some(say!("the system model bounds the delay of messages"))
        } else if is_fifo || !self.faults.contains(&FaultType::Reordering) {
            Some(say!("the links or the chosen faults do not allow messages to be reordered"))
        } else {
            None
        }
    }

    /// The same search by walks alone, even if the code reads the clock; `None` if anything else rules them out.
    pub(crate) fn of_walks(&self) -> Option<Self> {
        let mut search = Self { only: Some(Method::Walks), ..self.clone() };
        search.tolerance.is_untimed = true;
        (search.why_timed().is_none() && search.faults.contains(&FaultType::Timer)).then_some(search)
    }

    /// Other runs of the same search, all by this method.
    pub(crate) fn by(&self, method: Method) -> Self {
        Self {
            only: Some(method),
            seed: keyed(self.seed, u64::MAX - method as u64).next_u64(),
            ..self.clone()
        }
    }

    /// Later runs do not report their lines, and are faster for it.
    pub(crate) fn stop_tracing(&mut self) {
        self.statements.clear();
    }

    /// Says which of the finding's faults the protocol does not claim to tolerate; `None` if it tolerates all.
    pub fn broken_assumptions(&self, finding: &Finding) -> Option<String> {
        let tolerated = if finding.goal.is_liveness(&self.liveness) {
            &self.tolerance.liveness
        } else {
            &self.tolerance.safety
        };
        let faults = labels(&(&fault_types(&finding.record.scheduled()) - tolerated));
        (!faults.is_empty()).then(|| say!("This run has {faults}, which the protocol assumes away.", faults))
    }
}

fn without_faults(record: &RunRecord) -> RunRecord {
    let mut base = record.clone();
    base.script.retain(|entry| !entry.muted && !is_fault(&entry.what));
    base.change_extension(|extension| extension.faults.clear());
    base.forget_claims();
    // The summary and these moments are about the faults that were dropped.
    base.scenario.summary.clear();
    (base.scenario.opens, base.scenario.point) = (SimTime::ZERO, None);
    base
}

fn goal(want: &str, offers: &[Offer], base: &RunRecord) -> Result<Goal, FindError> {
    if want.trim_start().starts_with('{') {
        let bad = |problem: &dyn ToString| FindError::BadExpectation(problem.to_string());
        let expectation = serde_json::from_str(want).map_err(|error| bad(&error))?;
        let mut record = RunRecord { expect: vec![expectation], ..base.clone() };
        let run = open(&record).map_err(|error| bad(&error))?;
        if let Some(problem) =
            bad_reference(&*run, &record.expect[0], Scope::Variants).map_err(|error| bad(&error))?
        {
            return Err(bad(&problem));
        }
        return Ok(Goal::Expectation(record.expect.remove(0)));
    }
    let offer = offers.iter().find(|offer| offer.name == want.trim().replace(['_', ' '], "-"));
    offer.map(|offer| offer.goal.clone()).ok_or_else(|| {
        let known = Vec::from_iter(offers.iter().map(|offer| offer.name.as_str())).join(", ");
        FindError::UnknownGoal { name: want.to_owned(), known }
    })
}

/// With fewer servers, its levels would mean other numbers.
fn has_replicas_by_region(base: &RunRecord) -> bool {
    base.regions().is_some()
        && base.scenario.params.get("preset") == Some(&ParamValue::Name("cassandra".to_owned()))
}

/// Whether the scenario also starts without an error on this many servers.
fn runs_on(base: &RunRecord, servers: u16) -> bool {
    let mut smaller = base.clone();
    smaller.set_servers(servers);
    open(&smaller).is_ok_and(|run| run.violations().is_empty())
}

fn longest_timeout(run: &mut dyn Run) -> SimDuration {
    let mut longest = None;
    for _ in 0..SURVEYED_STEPS {
        let own = run.topology().servers().flat_map(|id| visible_timers(run, id));
        longest = longest.max(own.map(|timer| timer.due_at.since(timer.set_at)).max());
        if run.step_forward() != Ok(Progress::Arrived) {
            break;
        }
    }
    longest.unwrap_or(SimDuration::from_millis(300))
}
