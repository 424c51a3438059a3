//! What decides the order of events in a run of a search.

use std::vec;

use netsplit_scenarios::registry::tolerance::{FaultType, FaultTypes};
use netsplit_sim::history::Operation;
use netsplit_sim::intervention::BadIntervention;
use netsplit_sim::random::Draw;
use netsplit_sim::run::{Progress, Run};

use super::nemesis::Nemesis;
use super::random::keyed;
use super::search::Search;
use super::steps::odds::Traits;
use super::steps::stepper::Stepper;
use super::steps::walk::Walk;
use super::steps::{Choice, Label, Taken};

/// The first runs all have aimed faults, which show a simple bug in the scenario's own network.
const OPENING: u64 = 8;
/// One run in this many has long outages. It takes about five times as long as the others.
const RUNS_PER_OUTAGE: u64 = 27;
/// With more servers, a walk ends before much has happened.
pub(super) const MOST_SERVERS_OF_WALKS: u16 = 7;

/// How a run of a search is made. No method finds every kind of bug soon, so they take turns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    /// Faults that are aimed at events.
    Aimed,
    /// A few long walls and crashes at random times.
    Random,
    /// Outages that outlast any bounded number of retries that a student is likely to choose.
    Outages,
    /// One server misses everything, and must then catch up by the deadline.
    Absence,
    /// Random schedules of steps.
    Walks,
    /// One type of fault at every occasion. The types take turns.
    Focused,
    /// Many faults over a long time, and more requests.
    Long,
    /// One fault many times, with time to recover in between.
    Repeated,
    /// One outage of up to an hour.
    Blackout,
}

impl Method {
    pub(super) fn of(search: &Search, number: u64) -> Self {
        let allows = |fault| search.faults.contains(&fault);
        let has_walks = || {
            allows(FaultType::Timer)
                && search.fewest_servers <= MOST_SERVERS_OF_WALKS
                && search.why_timed().is_none()
        };
        // Only aimed runs give orders.
        match number % if search.tolerance.expects_orders { 8 } else { 3 } {
            _ if let Some(only) = search.only => only,
            _ if number < OPENING
                || !search.goal.includes_safety(&search.liveness)
                || search.base.scenario.has_map() =>
            {
                Self::Aimed
            }
            1 if search.has_outages && number % RUNS_PER_OUTAGE == 1 => Self::Outages,
            1 if search.deadline.is_some()
                && runs_per_absence(search).is_some_and(|runs| number % runs == 4) =>
            {
                Self::Absence
            }
            1 if allows(FaultType::Wall) || allows(FaultType::Crash) => Self::Random,
            2 if has_walks() => Self::Walks,
            _ => Self::Aimed,
        }
    }
}

/// One run in this many has an absent server. Crashes get more, since it matters who hears the last message.
fn runs_per_absence(search: &Search) -> Option<u64> {
    let faults = search.faults_for_liveness.as_ref()?;
    [(FaultType::Wall, 18), (FaultType::Crash, 6)]
        .into_iter()
        .find_map(|(it, runs)| faults.contains(&it).then_some(runs))
}

pub(super) enum Scheduler {
    /// Time, with the faults that the run has already.
    Timed,
    /// Time, with faults that are chosen as the run goes.
    Nemesis(Box<Nemesis>),
    /// Given steps.
    Steps(Stepper, vec::IntoIter<(Label, Choice)>),
    /// Random steps.
    Walks(Stepper, Box<Walks>),
}

/// A walk is much shorter than a timed run, so one run of a search makes several.
pub(super) struct Walks {
    current: Walk,
    steps_left: usize,
    draw: Draw,
    faults: FaultTypes,
    traits: Traits,
    operations: Vec<Operation>,
}

impl Scheduler {
    pub(super) fn steps(steps: Vec<(Label, Choice)>) -> Self {
        Self::Steps(Stepper::default(), steps.into_iter())
    }

    pub(super) fn walks(search: &Search, servers: u16, mut draw: Draw) -> Self {
        let (faults, operations) = (search.faults.clone(), search.operations.clone());
        let has_graded_reads = search.deadline.is_some() && search.tolerance.consistency.is_some();
        let traits = Traits { has_leaders: search.has_leaders, has_graded_reads };
        let current = Walk::new(keyed(draw.next_u64(), 0), &faults, &operations, servers, traits);
        Self::Walks(
            Stepper::default(),
            Box::new(Walks { current, steps_left: search.walk_steps, draw, faults, traits, operations }),
        )
    }

    /// Takes one step. Returns whether there was one.
    pub(super) fn step(&mut self, run: &mut dyn Run) -> Result<bool, BadIntervention> {
        let by_time =
            |run: &mut dyn Run| Ok(run.step_forward().map_err(BadIntervention::Stopped)? != Progress::Ended);
        let (next, stepper) = match self {
            Self::Timed => return by_time(run),
            Self::Nemesis(nemesis) => return Ok(nemesis.act(run)? || by_time(run)?),
            Self::Steps(stepper, steps) => (steps.next(), stepper),
            Self::Walks(stepper, walks) => (walks.current.next(run, stepper), stepper),
        };
        next.map_or(Ok(false), |(label, choice)| stepper.take(run, label, choice).map(|()| true))
    }

    /// Prepares the next walk, if there is one. The caller must take the run back to its start.
    pub(super) fn start_over(&mut self, servers: u16) -> bool {
        let Self::Walks(stepper, walks) = self else { return false };
        walks.steps_left =
            walks.steps_left.saturating_sub(std::mem::take(stepper).taken.len() + usize::from(servers));
        walks.current = Walk::new(
            keyed(walks.draw.next_u64(), 0),
            &walks.faults,
            &walks.operations,
            servers,
            walks.traits,
        );
        walks.steps_left > 0
    }

    /// The steps so far; none if time decides.
    pub(super) fn taken(&self) -> &[Taken] {
        match self {
            Self::Timed | Self::Nemesis(_) => &[],
            Self::Steps(stepper, _) | Self::Walks(stepper, _) => &stepper.taken,
        }
    }
}
