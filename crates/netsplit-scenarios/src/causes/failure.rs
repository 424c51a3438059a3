//! A failure in a form that can be looked for in another run.

use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::verdict::{Consistency, Verdict};
use netsplit_sim::history::{Moment, OpRow, Operation, Outcome};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};

use super::Unchecked;
use crate::assessment::{ClientHistory, Coverage, Writes, missed_write};
use crate::pausing::pause;

/// The steps of a checker between two pauses.
const CHECKED_AT_ONCE: u64 = 500;

/// Begins the check of a history. Only an inconsistency needs one, so other callers need not download the checkers.
pub type Checker = fn(&ClientHistory, Consistency, Budget) -> Box<dyn Search>;

/// One attempt of a client. Its step and its row differ from run to run, but what it asks and when do not. In a sequence,
/// only the order of the requests stays, because a line's time and its unnamed client depend on the lines above it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// What it asks for.
    pub operation: Operation,
    /// Who has wanted that, and when.
    origin: Option<(NodeId, SimTime)>,
    /// The number of equal requests before it, as when it is a retry.
    attempt: usize,
    /// In a sequence, whether it was refused. Its reader is told why it was refused, or why it got no answer.
    is_refused: Option<bool>,
}

impl Request {
    /// That of a row of a run's history.
    pub fn of(run: &dyn Run, row: &OpRow) -> Self {
        let origin = run.extension().sequence.is_none().then(|| (row.client, wanted(run, row)));
        let is_refused = origin.is_none().then(|| is_refused(run, row));
        let first = Self { operation: row.operation, origin, attempt: 0, is_refused };
        let attempt = first.attempts(run).take_while(|it| it.invoked < row.invoked).count();
        Self { attempt, ..first }
    }

    /// Its row, if the run has sent it.
    pub fn find(self, run: &dyn Run) -> Option<&OpRow> {
        self.attempts(run).nth(self.attempt)
    }

    /// Whether a run has sent it, and has not served it.
    pub fn fails_in(self, run: &dyn Run) -> bool {
        let is_alike =
            |row: &&OpRow| self.is_refused.is_none_or(|was_refused| was_refused == is_refused(run, row));
        self.find(run).filter(is_alike).is_some_and(|row| served_after(run, row).is_none())
    }

    fn attempts(self, run: &dyn Run) -> impl Iterator<Item = &OpRow> {
        run.history().iter().filter(move |row| {
            row.operation == self.operation
                && self.origin.is_none_or(|it| it == (row.client, wanted(run, row)))
        })
    }
}

fn is_refused(run: &dyn Run, row: &OpRow) -> bool {
    matches!(row.returned_by(run.step()), Some((_, Outcome::Fail)))
}

/// When a request arrived at its client, which may have been busy then.
pub fn wanted(run: &dyn Run, row: &OpRow) -> SimTime {
    let deferred = run.deferred();
    let place = deferred.binary_search_by_key(&row.invoked.step, |it| it.invoked);
    place.map_or(row.invoked.time, |place| deferred[place].wanted)
}

/// What has gone wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// The property with this name is violated.
    Property(String),
    /// This request is among those that break a consistency model.
    Inconsistent(Consistency, Request),
    /// This read is stale.
    Stale(Request),
    /// This write is lost.
    Lost(Request),
    /// This write has lost a conflict.
    Conflict(Request),
    /// This request is refused, or has no answer.
    Unserved(Request),
    /// This request is not served within this time.
    Late(Request, SimDuration),
}

impl Failure {
    /// The request that it is about.
    pub fn request(&self) -> Option<Request> {
        match self {
            Self::Property(_) => None,
            Self::Inconsistent(_, it)
            | Self::Stale(it)
            | Self::Lost(it)
            | Self::Conflict(it)
            | Self::Unserved(it)
            | Self::Late(it, _) => Some(*it),
        }
    }

    /// When it has happened; `None` if it is a state at the cursor, which may yet change.
    pub(super) fn event(&self, run: &dyn Run) -> Option<Moment> {
        match self {
            Self::Property(name) => violation(run, name),
            Self::Lost(_) | Self::Conflict(_) => None,
            _ => Some(self.request()?.find(run)?.returned_by(run.step())?.0),
        }
    }

    /// Nothing after this moment can have caused it.
    pub fn moment(&self, run: &dyn Run) -> Moment {
        self.event(run).unwrap_or(Moment { step: run.step(), time: run.now() })
    }

    /// Whether a run has it, up to its cursor.
    pub(super) async fn is_in(&self, run: &dyn Run, checker: Option<Checker>) -> Result<bool, Unchecked> {
        let row = self.request().and_then(|request| request.find(run));
        let is_it =
            |other: usize| row.is_some_and(|row| row.invoked == Coverage::of(run).rows[other].invoked);
        Ok(match self {
            Self::Property(name) => violation(run, name).is_some(),
            Self::Stale(_) => row.is_some_and(|row| missed_write(run, row).is_some()),
            Self::Lost(_) => Writes::of(run).lost().any(|(lost, _)| is_it(lost)),
            Self::Conflict(_) => Writes::of(run).gone().any(|(gone, _)| is_it(gone)),
            Self::Unserved(request) => request.fails_in(run),
            Self::Late(_, limit) => {
                row.is_some_and(|row| served_after(run, row).is_none_or(|took| took > *limit))
            }
            Self::Inconsistent(claim, _) => match verdict(run, *claim, checker).await? {
                Verdict::Violation(witness) => {
                    witness.rows.iter().chain([&witness.stuck]).copied().any(is_it)
                }
                Verdict::Unknown(_) => return Err(Unchecked::TooLong),
                Verdict::Ok(_) => false,
            },
        })
    }
}

/// How long a request has taken, if it has succeeded.
pub fn served_after(run: &dyn Run, row: &OpRow) -> Option<SimDuration> {
    let (end, outcome) = row.returned_by(run.step())?;
    (!outcome.is_failure(row.operation.function)).then(|| end.time.since(wanted(run, row)))
}

fn violation(run: &dyn Run, name: &str) -> Option<Moment> {
    let is_it = |property: u16| run.about().properties[usize::from(property)].name == name;
    run.violations().iter().find(|(_, it)| is_it(it.property)).map(|(moment, _)| *moment)
}

async fn verdict(run: &dyn Run, claim: Consistency, checker: Option<Checker>) -> Result<Verdict, Unchecked> {
    let history = ClientHistory::of(run).ok_or(Unchecked::TooLong)?;
    let mut search = checker.ok_or(Unchecked::NotReproduced)?(&history, claim, Budget::USUAL);
    loop {
        match search.run(CHECKED_AT_ONCE) {
            Some(verdict) => return Ok(verdict),
            None => pause().await,
        }
    }
}
