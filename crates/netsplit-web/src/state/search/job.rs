//! One search on the page: it retries the last failure, makes runs or tries every schedule, and shrinks the first
//! finding. All of this advances in small pieces, and none of it needs a browser.

use std::rc::Rc;

use netsplit_explore::find::exhaustive::{Exhaustive, GivenBounds};
use netsplit_explore::find::{FindError, Finding, Goal, Options, Search, Shrink, Trial};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;

use super::runs::Runs;
use crate::browser::frame::Again;
use crate::state::session::{FoundRun, with_protocol_of};
use crate::state::wall_lines::with_wall_lines;
use crate::workers::driver::Work;
use crate::workers::loans::Loans;
use crate::workers::message::{JobRequest, RunRequest};

/// Steps per piece of work. A step of a script can take 0.2 ms, and one of a compiled protocol a hundredth of that.
const SCRIPT_PIECE: u32 = 8;
const COMPILED_PIECE: u32 = 256;
/// The memory for the states of an exhaustive search. A browser never gives it back while the page is open.
const MEGABYTES: u64 = 400;

/// A search and how far it has come.
pub struct Job {
    subject: Rc<RunRecord>,
    options: Options,
    /// Set if every schedule is tried instead of random runs.
    bounds: Option<GivenBounds>,
    /// An error ends the job.
    runs: Result<Runs, FindError>,
    phase: Phase,
    /// Steps per piece of work.
    piece: u32,
    /// The latest finding of this job, or of one before an edit.
    last_failure: Option<Finding>,
    /// Whether the user waits to see the found run.
    is_requested: bool,
}

enum Phase {
    /// Trying the last failure of an earlier job.
    Retrying(Box<Trial>),
    Searching,
    Cancelled,
    Enumerating {
        all: Box<Exhaustive>,
        is_paused: bool,
    },
    /// The summary of an exhaustive search, whose states are no longer needed.
    Enumerated(String),
    Shrinking(Box<Shrink>),
    /// A finding that is shrunk no further.
    Shrunk(Box<Finding>),
    Found(Rc<FoundRun>),
}

/// What a job has to show.
#[derive(Clone, Copy)]
pub enum Status<'a> {
    /// Runs are being made.
    Searching(&'a Runs),
    /// The user has stopped the runs.
    Cancelled(&'a Runs),
    /// All runs are made, and none is left to show.
    Exhausted(&'a Runs),
    /// Every schedule is being tried.
    Enumerating(&'a Exhaustive),
    /// The user has stopped that.
    Paused(&'a Exhaustive),
    /// It has ended without a run to show, with this summary.
    Enumerated(&'a str),
    /// A run meets the goal, but is not ready to be shown.
    Shrinking,
    /// A run is ready to be shown.
    Found(&'a Rc<FoundRun>),
    /// The search cannot start or continue.
    Failed(&'a FindError),
}

impl Job {
    /// Prepares a search of at most `count` runs.
    pub fn new(subject: Rc<RunRecord>, options: Options, count: u64) -> Self {
        Self {
            runs: Search::new(&subject, &options).map(|search| Runs::new(search, count)),
            piece: if code::param(&subject.scenario).is_some() { SCRIPT_PIECE } else { COMPILED_PIECE },
            subject,
            options,
            bounds: None,
            phase: Phase::Searching,
            last_failure: None,
            is_requested: false,
        }
    }

    /// Prepares a search of every schedule within these bounds.
    pub fn exhaustive(subject: Rc<RunRecord>, options: Options, bounds: GivenBounds) -> Self {
        let mut job = Self { bounds: Some(bounds), ..Self::new(subject, options, 0) };
        job.runs = job.runs.and_then(|runs| {
            job.phase = Phase::Enumerating {
                all: Exhaustive::new(runs.search(), bounds, MEGABYTES)?.into(),
                is_paused: false,
            };
            Ok(runs)
        });
        job
    }

    /// Begins with the last failure of an earlier job, if that differed only in code, parameters or flaws.
    pub fn retry(&mut self, earlier: &Self) {
        let is_related = with_protocol_of(&earlier.subject, &self.subject) == *self.subject;
        let can_retry = |finding: &&Finding| is_related && finding.goal != Goal::Abort;
        let Some(finding) = earlier.last_failure.as_ref().filter(can_retry) else { return };
        self.last_failure = Some(finding.clone());
        if let Some(trial) = self.runs.as_ref().ok().and_then(|runs| runs.search().retry(finding)) {
            self.phase = Phase::Retrying(Box::new(trial));
        }
    }

    /// The run that the search varies.
    pub fn subject(&self) -> &Rc<RunRecord> {
        &self.subject
    }

    /// The goal and the faults.
    pub fn options(&self) -> &Options {
        &self.options
    }

    /// The bounds of an exhaustive search.
    pub fn bounds(&self) -> Option<GivenBounds> {
        self.bounds
    }

    /// What there is to show.
    pub fn status(&self) -> Status<'_> {
        let runs = match &self.runs {
            Ok(runs) => runs,
            Err(error) => return Status::Failed(error),
        };
        match &self.phase {
            Phase::Found(found) => Status::Found(found),
            Phase::Shrinking(_) | Phase::Shrunk(_) => Status::Shrinking,
            Phase::Cancelled => Status::Cancelled(runs),
            Phase::Enumerating { all, is_paused: false } => Status::Enumerating(all),
            Phase::Enumerating { all, .. } => Status::Paused(all),
            Phase::Enumerated(summary) => Status::Enumerated(summary),
            Phase::Searching if runs.results().is_over() && runs.results().finding().is_none() => {
                Status::Exhausted(runs)
            }
            Phase::Searching | Phase::Retrying(_) => Status::Searching(runs),
        }
    }

    /// Whether work remains, here or in workers.
    pub fn is_busy(&self) -> bool {
        matches!(self.status(), Status::Searching(_) | Status::Enumerating(_) | Status::Shrinking)
    }

    /// Whether the search has had a finding, even one that it has skipped since.
    pub fn has_found(&self) -> bool {
        self.last_failure.is_some()
    }

    /// The runs, for exchanging them with workers; `None` after an error.
    pub fn runs_mut(&mut self) -> Option<&mut Runs> {
        self.runs.as_mut().ok()
    }

    /// Stops. A finding that is being shrunk is kept as it is by now.
    pub fn cancel(&mut self) {
        self.is_requested = false;
        match &mut self.phase {
            Phase::Enumerating { is_paused, .. } => *is_paused = true,
            Phase::Retrying(_) | Phase::Searching => self.phase = Phase::Cancelled,
            Phase::Shrinking(shrink) => self.phase = Phase::Shrunk(Box::new(shrink.best().clone())),
            Phase::Cancelled | Phase::Enumerated(_) | Phase::Shrunk(_) | Phase::Found(_) => {}
        }
    }

    /// Continues after a cancellation, or after a finding to look for another.
    pub fn resume(&mut self) {
        if let Phase::Enumerating { is_paused, .. } = &mut self.phase {
            *is_paused = false;
        }
        if let (Phase::Found(_), Ok(runs)) = (&self.phase, &mut self.runs) {
            runs.skip_finding();
        }
        if matches!(self.phase, Phase::Found(_) | Phase::Cancelled) {
            self.phase = Phase::Searching;
        }
    }

    /// Notes that the user wants to see the found run as soon as there is one.
    pub fn request(&mut self) {
        self.is_requested = true;
    }

    /// Whether a request to see the found run is still open.
    pub(crate) fn is_requested(&self) -> bool {
        self.is_requested
    }

    /// The found run, once for each request.
    pub fn take_requested(&mut self) -> Option<Rc<FoundRun>> {
        let Phase::Found(found) = &self.phase else { return None };
        std::mem::take(&mut self.is_requested).then(|| Rc::clone(found))
    }

    /// Does one piece of work. Returns whether this thread has more to do; workers may be busy even if not.
    pub fn advance(&mut self) -> Again {
        match self.work() {
            Ok(true) => Again::Yes,
            Ok(false) => Again::No,
            Err(error) => {
                self.runs = Err(error);
                Again::No
            }
        }
    }

    fn work(&mut self) -> Result<bool, FindError> {
        let Ok(runs) = &mut self.runs else { return Ok(false) };
        self.phase = match &mut self.phase {
            Phase::Cancelled
            | Phase::Enumerating { is_paused: true, .. }
            | Phase::Enumerated(_)
            | Phase::Found(_) => return Ok(false),
            Phase::Enumerating { all, .. } => match all.finding() {
                Some(finding) => shrinking(runs.search(), finding.clone()),
                None if all.ending().is_some() => Phase::Enumerated(all.summary()),
                None => return all.advance(self.piece).map(|()| true),
            },
            Phase::Retrying(trial) => match trial.advance(self.piece).map(|outcome| outcome.finding) {
                None => return Ok(true),
                Some(None) => Phase::Searching,
                Some(Some(finding)) => shrinking(runs.search(), finding),
            },
            Phase::Searching => match runs.results().finding().cloned() {
                None => return runs.advance(self.piece),
                Some(finding) => shrinking(runs.search(), finding),
            },
            Phase::Shrinking(shrink) => {
                if !shrink.advance(self.piece) {
                    return Ok(true);
                }
                Phase::Shrunk(Box::new(shrink.best().clone()))
            }
            Phase::Shrunk(finding) => {
                self.last_failure = Some(Finding::clone(finding));
                Phase::Found(Rc::new(found_run(
                    &self.subject,
                    finding,
                    runs.search().broken_assumptions(finding),
                )?))
            }
        };
        Ok(true)
    }
}

impl Work for Job {
    fn is_busy(&self) -> bool {
        self.is_busy()
    }

    fn advance(&mut self) -> Again {
        self.advance()
    }

    fn has_runs(&self) -> bool {
        matches!(self.status(), Status::Searching(_))
    }

    fn request(&self) -> JobRequest {
        JobRequest::search(&self.subject, &self.options)
    }

    fn loans(&mut self) -> Option<&mut Loans> {
        self.runs_mut().map(|runs| &mut runs.loans)
    }

    fn lend(&mut self) -> Option<(usize, RunRequest)> {
        self.runs_mut()?.lend().map(|(worker, run)| (worker, RunRequest::new(run, None)))
    }

    fn receive(&mut self, worker: usize, _run: u64, outcome: &str) -> serde_json::Result<()> {
        if let Some(runs) = self.runs_mut() {
            runs.receive(worker, serde_json::from_str(outcome)?);
        }
        Ok(())
    }
}

fn shrinking(search: &Search, finding: Finding) -> Phase {
    // Shrinking would repeat a worker's panic on this thread, where it ends the page.
    if finding.goal == Goal::Abort {
        return Phase::Shrunk(Box::new(finding));
    }
    Phase::Shrinking(Box::new(search.shrink(finding)))
}

/// A finding of a search that has varied `subject`, as the page shows it.
pub(crate) fn found_run(
    subject: &Rc<RunRecord>,
    finding: &Finding,
    broken_assumptions: Option<String>,
) -> Result<FoundRun, FindError> {
    Ok(FoundRun {
        subject: Rc::clone(subject),
        record: with_wall_lines(finding.record.clone()),
        failure: finding.subject(),
        moment: Moment { step: Step(finding.step), time: finding.time },
        sentence: finding.sentence.clone(),
        broken_assumptions,
    })
}
