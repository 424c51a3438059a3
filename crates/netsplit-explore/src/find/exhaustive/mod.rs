//! Tries every schedule of a script within [`Bounds`], and claims no more than that.
//!
//! Stateright 0.31 cannot be used here. It needs threads and the system clock, which the page lacks, and states that
//! are `Send` and `Sync`, which Rhai's values are not.
//!
//! | concept | file |
//! |---|---|
//! | the search and its result | this file |
//! | its bounds, and how those are chosen that the user leaves open | `bounds.rs`, `plan.rs` |
//! | all states within one set of bounds | `pass.rs` |
//! | states and moves | `state.rs`, `system.rs`, `clients.rs`, `cache.rs` |
//! | messages that no longer matter | `stale.rs` |
//! | from a path to a run | `path.rs`, `seed.rs` |

mod bounds;
mod cache;
mod clients;
mod pass;
mod path;
mod plan;
mod seed;
mod stale;
mod state;
mod system;

use std::collections::BTreeSet;

use netsplit_checkers::evidence::{Doubt, Judgement};
use netsplit_sim::id::TimerName;
use netsplit_sim::transitions::{DrawCoverage, SMALL_SPAN};
use netsplit_words::{grouped, say};

pub use self::bounds::{Bounds, GivenBounds};
pub use self::pass::Ending;
use self::pass::Pass;
use self::plan::Planned;
use super::claims::{Needs, Tested, Verdicts};
use super::coverage::Coverage;
use super::{FaultType, FindError, Finding, Search};

/// An exhaustive search in progress.
pub struct Exhaustive {
    search: Search,
    given: GivenBounds,
    megabytes: u64,
    pass: Pass,
    /// What replaces the current pass if that does not fit.
    fallback: Vec<Planned>,
    /// The later passes, the next one last.
    planned: Vec<Planned>,
    /// The bounds of the passes that are complete.
    covered: Vec<Bounds>,
    /// The states of those before the current one.
    earlier_states: u64,
    /// The timers that were running in them, and those that fired.
    running: BTreeSet<TimerName>,
    fired: BTreeSet<TimerName>,
    coverage: Coverage,
    /// What the complete passes have put to the test.
    tested: Tested,
    /// How the passes before the current one have explored draws.
    earlier_draws: DrawCoverage,
    ending: Option<Ending>,
}

impl Exhaustive {
    /// Prepares a search on the fewest servers of `search`, within the bounds that it [allows](Bounds::allowed).
    pub fn new(search: &Search, given: GivenBounds, megabytes: u64) -> Result<Self, FindError> {
        let first = plan::first(search, given)?;
        Ok(Self {
            search: search.clone(),
            given,
            megabytes,
            pass: Pass::new(search, first.bounds, first.megabytes.min(megabytes))?,
            fallback: first.fallback,
            planned: Vec::new(),
            covered: Vec::new(),
            earlier_states: 0,
            running: BTreeSet::new(),
            fired: BTreeSet::new(),
            coverage: Coverage::of(search),
            tested: Tested::default(),
            earlier_draws: DrawCoverage::default(),
            ending: None,
        })
    }

    /// Runs the script for every move of the first pass, so that a test can show that the caches change nothing.
    pub fn without_caches(mut self) -> Self {
        self.pass.has_caches = false;
        self
    }

    /// Turns the reductions of the first pass off, so that a test can show that they change nothing.
    pub fn without_reductions(mut self) -> Self {
        self.pass.system.reduces = false;
        self
    }

    /// Lets the draws of the first pass take only the values that the seed gives.
    pub(crate) fn with_fixed_draws(mut self) -> Self {
        self.pass.system.cache.protocol.fix_draws();
        self
    }

    /// How random draws have been explored.
    pub(crate) fn draws(&self) -> DrawCoverage {
        self.earlier_draws.max(self.pass.system.cache.protocol.draw_coverage())
    }

    /// Works for about as long as this many steps of a run take.
    pub fn advance(&mut self, steps: u32) -> Result<(), FindError> {
        if self.ending.is_some() {
            return Ok(());
        }
        self.pass.advance(steps, &mut self.coverage)?;
        self.ending = match self.pass.ending.clone() {
            Some(Ending::Complete) => self.after_complete_pass()?,
            Some(Ending::OutOfMemory) if !self.fallback.is_empty() => {
                self.planned.extend(self.fallback.drain(..).rev());
                self.start_next_pass()?
            }
            // Firing at any moment includes firing on time, so it can clear a script, but not convict it.
            Some(Ending::Found(_)) if self.pass.bounds.timers > Bounds::allowed(&self.search).timers => {
                Some(Ending::NeedsTime)
            }
            ending => ending,
        };
        Ok(())
    }

    fn after_complete_pass(&mut self) -> Result<Option<Ending>, FindError> {
        self.covered.push(self.pass.bounds);
        let safety = self
            .search
            .claims
            .iter()
            .filter_map(|it| if let Needs::Safety(index) = it.needs { Some(index) } else { None });
        self.tested.merge(Tested {
            runs: 1,
            answers: self.pass.system.answers,
            properties: safety.collect(),
            elections: 0,
            ..Tested::default()
        });
        self.running.extend(&self.pass.system.cache.running_timers);
        self.fired.extend(&self.pass.system.cache.fired_timers);
        if self.planned.is_empty() && self.unfired_timer().is_some() {
            self.planned.extend(plan::for_timers(&self.covered));
        }
        if !self.planned.is_empty() {
            self.earlier_states += self.pass.states();
        }
        self.start_next_pass()
    }

    /// Returns the ending if no pass is left.
    fn start_next_pass(&mut self) -> Result<Option<Ending>, FindError> {
        let Some(Planned { bounds, megabytes, fallback }) = self.planned.pop() else {
            return Ok(Some(self.left_out()?.map_or(Ending::Complete, Ending::LeftOut)));
        };
        self.earlier_draws = self.draws();
        (self.pass, self.fallback) =
            (Pass::new(&self.search, bounds, megabytes.min(self.megabytes))?, fallback);
        Ok(None)
    }

    fn unfired_timer(&self) -> Option<TimerName> {
        self.running.difference(&self.fired).next().copied().filter(|_| self.given.timers.is_none())
    }

    /// What the script uses and no pass has tried, unless the user's own bounds exclude it.
    fn left_out(&self) -> Result<Option<String>, FindError> {
        let Self { search, given, .. } = self;
        Ok(if let Some(timer) = self.unfired_timer() {
            Some(say!(
                "Inconclusive: the timer “{name}” never fired. Set the bound on timer firings.",
                name = self.pass.name_of(timer)?
            ))
        } else if given.requests.is_none()
            && search.operations.is_empty()
            && search.statements.contains_key("on_request")
        {
            Some(say!("Inconclusive: no client makes a request. Add a client, or set the bound on requests to 0.").to_owned())
        } else if given.restarts.is_none() && search.faults.contains(&FaultType::DiskLoss) {
            Some(say!("Inconclusive: this search loses no disk. Use the ordinary search, or set the bound on restarts.").to_owned())
        } else if self.draws() == DrawCoverage::Incomplete {
            Some(say!("Inconclusive: a handler makes too many random draws to try every combination. Use the ordinary search.").to_owned())
        } else {
            self.verdicts().sentence()
        })
    }

    /// What the complete passes have shown. Liveness is not checked, and the user may rule out requests.
    pub fn verdicts(&self) -> Verdicts {
        let mut claims = self.search.claims.clone();
        claims.retain(|claim| !matches!(claim.needs, Needs::Liveness(_)));
        for history in claims.iter_mut().filter(|claim| claim.needs == Needs::History) {
            history.is_required &= self.given.requests != Some(0);
        }
        Verdicts::of(&claims, &self.tested)
    }

    /// The verdict on the search as a whole.
    pub fn judgement(&self) -> Judgement {
        match &self.ending {
            Some(Ending::Found(_)) => Judgement::Fail,
            ending => self.verdicts().overall().unless(*ending != Some(Ending::Complete), Doubt::Unfinished),
        }
    }

    /// `None` while the search goes on.
    pub fn ending(&self) -> Option<&Ending> {
        self.ending.as_ref()
    }

    /// The run that meets the goal, once there is one.
    pub fn finding(&self) -> Option<&Finding> {
        if let Some(Ending::Found(finding)) = &self.ending { Some(finding) } else { None }
    }

    /// The bounds of the first pass if the search is complete, and otherwise those of the last.
    pub fn bounds(&self) -> Bounds {
        *self.covered.first().filter(|_| self.ending == Some(Ending::Complete)).unwrap_or(&self.pass.bounds)
    }

    /// Every schedule within any one of these bounds has been tried.
    pub fn covered(&self) -> &[Bounds] {
        &self.covered
    }

    /// The number of servers.
    pub fn servers(&self) -> u16 {
        self.search.fewest_servers
    }

    /// The number of states so far, in all passes.
    pub fn states(&self) -> u64 {
        self.earlier_states + self.pass.states()
    }

    /// The last pass has checked every schedule of up to this many steps.
    pub fn depth(&self) -> u64 {
        self.pass.depth()
    }

    /// The [depth](Self::depth) of a search that was only cut short, and has met nothing doubtful until then.
    pub(crate) fn cleared_depth(&self) -> Option<u64> {
        let is_cut_short = matches!(self.ending, None | Some(Ending::OutOfMemory));
        let is_doubtful = self.pass.has_doubts() || self.draws() == DrawCoverage::Incomplete;
        (is_cut_short && !is_doubtful).then(|| self.depth())
    }

    /// The estimated memory of the current pass.
    pub fn megabytes_used(&self) -> u64 {
        self.pass.megabytes_used()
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
        let covered = self.words(&self.covered);
        let mut sentences = Vec::new();
        if let Some(reason) = self.why_inconclusive() {
            sentences.push(reason);
            sentences.extend(covered.map(|bounds| say!("Nothing found with {bounds}.", bounds)));
            let unfinished = self
                .words(&[self.pass.bounds])
                .filter(|_| matches!(self.pass.ending, None | Some(Ending::OutOfMemory | Ending::Undecided)));
            sentences.extend(unfinished.map(|bounds| say!(
                "Nothing found within {depth} steps, with {bounds} ({states, plural, one {# state} other {# states}}).",
                depth = self.depth(), bounds, states = grouped(self.pass.states()))));
        } else {
            sentences.extend(covered.map(|bounds| say!(
                "No violation of safety in any schedule with {bounds} ({states, plural, one {# state} other {# states}}).",
                bounds, states = grouped(self.states()))));
        }
        sentences.extend(match self.draws() {
            DrawCoverage::EveryValue => Some(say!("Random draws took every value.").to_owned()),
            DrawCoverage::Ends => Some(say!(
                "Random draws with up to {most} values took each; larger ones took both ends and one random value.",
                most = SMALL_SPAN
            )),
            DrawCoverage::Irrelevant | DrawCoverage::Incomplete => None,
        });
        sentences
            .push(say!("No server stayed down or lost a write, and liveness was not checked.").to_owned());
        sentences.extend(self.coverage.sentence());
        sentences.join(" ")
    }

    fn why_inconclusive(&self) -> Option<String> {
        Some(match &self.ending {
            Some(Ending::Complete) => return None,
            Some(Ending::LeftOut(sentence)) => sentence.clone(),
            Some(Ending::OutOfMemory) => say!(
                "Inconclusive: the search reached its limit of {limit} MB. Lower the bounds.",
                limit = grouped(self.megabytes)
            ),
            Some(Ending::Undecided) => say!("Inconclusive: a check gave up in some schedules.").to_owned(),
            Some(Ending::NotReplayed) => say!(
                "Inconclusive: a schedule failed, but its replay does not meet the goal. The script may have \
                 an error that the goal does not cover."
            )
            .to_owned(),
            Some(Ending::NeedsDraws) => say!(
                "Inconclusive: a schedule fails, but it needs random draws that are too unlikely to find a seed for. \
                 Make their ranges smaller to see it."
            )
            .to_owned(),
            Some(Ending::NeedsTime) => say!(
                "Inconclusive: a schedule fails after a timer has fired, perhaps earlier than it could. Use \
                 the ordinary search."
            )
            .to_owned(),
            Some(Ending::Found(_)) | None => say!("Inconclusive: the search was stopped.").to_owned(),
        })
    }

    fn words(&self, passes: &[Bounds]) -> Option<String> {
        let bounds =
            passes.iter().map(|it| it.words()).reduce(|one, other| say!("{one}; or {other}", one, other))?;
        Some(say!(
            "{servers, plural, one {# server} other {# servers}} and {bounds}",
            servers = self.servers(),
            bounds
        ))
    }
}
