//! Detects when goals are met by walking through a private copy of the run, event by event, so that no other
//! cursor moves. The page walks in slices, trailing the user; the command line and the tests walk to the end.

use netsplit_sim::describe::Replicas;
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Progress, Run, Stopped};
use netsplit_sim::time::SimTime;

use super::missing::missing;
use super::transcript_goal;
use crate::document::Scenario;
use crate::document::expectation::Expectation;
use crate::expect::{Tally, missing_now};

/// A goal being watched.
#[derive(Clone, Debug)]
struct WatchedGoal {
    expect: Expectation,
    at: Option<SimTime>,
    met: Option<Moment>,
    /// The state that the result depended on at the last check.
    seen: Option<Stamp>,
    /// The parts that were missing when the goal was checked at its fixed time.
    judged: Vec<String>,
}

/// The state that most expectations depend on. While it is unchanged, so are their results.
#[derive(Clone, Debug, PartialEq)]
struct Stamp {
    asked: usize,
    answered: usize,
    applied: usize,
    violations: usize,
    replicas: Option<Replicas>,
}

/// Watches a run for goals being met.
pub struct Watch {
    pub(crate) run: Box<dyn Run>,
    scenario: Scenario,
    tally: Tally,
    wanted: Vec<WatchedGoal>,
}

impl Watch {
    /// Watches for these goals from the start of the run. `run` must be a private copy.
    pub fn new<'a>(
        mut run: Box<dyn Run>,
        scenario: Scenario,
        goals: impl Iterator<Item = (&'a Expectation, Option<SimTime>)>,
    ) -> Result<Self, Stopped> {
        run.seek_step(Step(0))?;
        let wanted = |(expect, at): (&Expectation, _)| WatchedGoal {
            expect: expect.clone(),
            at,
            met: None,
            seen: None,
            judged: Vec::new(),
        };
        let mut watch = Self { run, scenario, tally: Tally::default(), wanted: goals.map(wanted).collect() };
        // The run of a transcript has no event after which to look.
        if transcript_goal::text_of(&*watch.run).is_some() {
            watch.look();
        }
        Ok(watch)
    }

    /// When each goal was met, in the order in which the goals were given.
    pub fn met(&self) -> impl Iterator<Item = Option<Moment>> {
        self.wanted.iter().map(|wanted| wanted.met)
    }

    /// Short descriptions of what the goal at this index still lacks, either now or at the time at which it
    /// was checked.
    pub fn missing(&self, number: usize) -> Vec<String> {
        match self.wanted.get(number) {
            Some(wanted) if wanted.met.is_some() => Vec::new(),
            Some(wanted) if wanted.at.is_some() && wanted.seen.is_some() => wanted.judged.clone(),
            Some(wanted) => transcript_goal::unmet_lines(&*self.run)
                .unwrap_or_else(|| missing(&*self.run, &self.scenario, &wanted.expect, &self.tally)),
            None => Vec::new(),
        }
    }

    /// Advances to this moment while `goes_on` returns true. Returns whether it arrived.
    pub fn walk(&mut self, to: (SimTime, Step), goes_on: &dyn Fn() -> bool) -> Result<bool, Stopped> {
        loop {
            let next = self.run.next_at().filter(|next| *next <= self.run.until());
            self.look_at_times(to.0, next);
            if self.all_met() || self.run.step() >= to.1 || next.is_none_or(|next| next > to.0) {
                return Ok(true);
            }
            if !goes_on() {
                return Ok(false);
            }
            if self.run.step_forward()? == Progress::Ended {
                return Ok(true);
            }
            let step = self.run.step();
            self.tally.count_event(&*self.run, step);
            self.look();
        }
    }

    /// Switches to a run that differs from some point on. Continues from the current position if that
    /// precedes the difference, and otherwise starts over. Goals that were met stay met.
    pub fn follow(&mut self, run: &dyn Run) -> Result<(), Stopped> {
        if self.run.own_script() == run.own_script() {
            return Ok(());
        }
        let passed = self.run.applied();
        let same = run
            .fault_schedule()
            .get(..passed)
            .is_some_and(|past| past == &self.run.fault_schedule()[..passed]);
        let next_is_later = run.fault_schedule().get(passed).is_none_or(|next| next.at >= self.run.now());
        let step = if same && next_is_later { self.run.step() } else { Step(0) };
        let mut copy = run.fork();
        if copy.known().step < step || copy.seek_step(step).is_err() {
            copy.seek_step(Step(0))?;
        }
        if copy.step() == Step(0) {
            self.tally = Tally::default();
            self.wanted.iter_mut().for_each(|wanted| wanted.seen = None);
        }
        self.run = copy;
        Ok(())
    }

    /// The run, with its cursor where the walk has stopped.
    pub(super) fn into_run(self) -> Box<dyn Run> {
        self.run
    }

    fn all_met(&self) -> bool {
        self.wanted.iter().all(|wanted| wanted.met.is_some())
    }

    /// Checks each goal with a fixed time once, after all events up to that time.
    fn look_at_times(&mut self, to: SimTime, next: Option<SimTime>) {
        let step = self.run.step();
        for index in 0..self.wanted.len() {
            let wanted = &self.wanted[index];
            let Some(at) = wanted.at.filter(|at| wanted.seen.is_none() && *at <= to) else { continue };
            if next.is_some_and(|next| next <= at) {
                continue;
            }
            let holds = self.holds(&wanted.expect);
            let judged = missing(&*self.run, &self.scenario, &wanted.expect, &self.tally);
            let stamp = Stamp::of(&*self.run, &wanted.expect);
            let wanted = &mut self.wanted[index];
            wanted.judged = judged;
            wanted.seen = Some(stamp);
            wanted.met = wanted.met.or(holds.then_some(Moment { time: at, step }));
        }
    }

    /// Checks the goals without a fixed time after every event that could have changed their result.
    fn look(&mut self) {
        let now = Moment { step: self.run.step(), time: self.run.now() };
        for index in 0..self.wanted.len() {
            let wanted = &self.wanted[index];
            if wanted.met.is_some() || wanted.at.is_some() {
                continue;
            }
            if !changes_at_every_event(&wanted.expect) {
                let stamp = Some(Stamp::of(&*self.run, &wanted.expect));
                if wanted.seen == stamp {
                    continue;
                }
                self.wanted[index].seen = stamp;
            }
            if self.holds(&self.wanted[index].expect) {
                self.wanted[index].met = Some(now);
            }
        }
    }

    fn holds(&self, expect: &Expectation) -> bool {
        match transcript_goal::unmet_lines(&*self.run) {
            Some(unmet) => unmet.is_empty(),
            None => missing_now(&*self.run, &self.scenario, expect, &self.tally).is_none(),
        }
    }
}

impl Stamp {
    fn of(run: &dyn Run, expect: &Expectation) -> Self {
        let here = run.step();
        Self {
            asked: run.history().len(),
            answered: run
                .history()
                .iter()
                .filter(|row| row.returned.as_ref().is_some_and(|(at, _)| at.step <= here))
                .count(),
            applied: run.applied(),
            violations: run.violations().len(),
            replicas: mentions(expect, &|part| {
                matches!(part, Expectation::Lost { .. } | Expectation::Replicas { .. })
            })
            .then(|| run.replicas()),
        }
    }
}

/// Whether the expectation depends on state that the stamp does not cover.
fn changes_at_every_event(expect: &Expectation) -> bool {
    mentions(expect, &|part| {
        matches!(
            part,
            Expectation::Mark { .. }
                | Expectation::Rule { .. }
                | Expectation::Together { .. }
                | Expectation::Field { .. }
                | Expectation::Entry { .. }
                | Expectation::Digest(_)
        )
    })
}

fn mentions(expect: &Expectation, what: &dyn Fn(&Expectation) -> bool) -> bool {
    match expect {
        Expectation::All(parts) | Expectation::Any(parts) | Expectation::None(parts) => {
            parts.iter().any(|part| mentions(part, what))
        }
        part => what(part),
    }
}
