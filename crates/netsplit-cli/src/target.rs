//! How far to run: to the end, to a time, or to the moment that a link points to.

use anyhow::Result as Anyhow;
use netsplit_scenarios::link::{Opened, Position};
use netsplit_scenarios::open::open;
use netsplit_sim::id::Step;
use netsplit_sim::run::{Limits, Progress as Moved, Run, Stopped};
use netsplit_sim::time::SimTime;

use crate::progress::Progress;

/// The target position of the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    /// At the end of the run.
    End,
    /// At a time.
    Time(SimTime),
    /// Where a link points.
    Link(Position),
}

/// The number of events between progress reports.
const SLICE: u32 = 20_000;

impl Target {
    /// Determines the target from the arguments and the link, and updates the record to match.
    pub(crate) fn settle(seed: Option<u64>, until: Option<SimTime>, opened: &mut Opened) -> Self {
        let own_seed = seed.is_none_or(|seed| seed == opened.record.scenario.seed);
        if let Some(seed) = seed {
            opened.record.set_seed(seed);
        }
        if let Some(until) = until {
            if until > opened.record.scenario.until {
                opened.record.scenario.until = until;
                // The expectations applied to the shorter run.
                opened.record.forget_claims();
            }
            return Self::Time(until);
        }
        let points_somewhere = opened.position.micros.is_some() || opened.position.step.is_some();
        if own_seed && points_somewhere { Self::Link(opened.position.clone()) } else { Self::End }
    }

    /// Opens the run and advances it to the target.
    pub(crate) fn run(mut self, opened: &Opened) -> Anyhow<Box<dyn Run>> {
        let mut run = open(&opened.record)?;
        self.reach(opened, &mut *run, &mut Progress::begin())?;
        Ok(run)
    }

    /// The same for a caller that only measures the run, and never seeks back.
    pub(crate) fn run_forward(mut self, opened: &Opened) -> Anyhow<Box<dyn Run>> {
        let mut run = open(&opened.record)?;
        run.limit(Limits::default().forward_only());
        self.reach(opened, &mut *run, &mut Progress::begin())?;
        Ok(run)
    }

    /// Advances a freshly booted run to the target. If the run may differ from the one that the link's author
    /// saw, the link's step may not exist, in which case the link's time is used.
    pub(crate) fn reach(
        &mut self,
        opened: &Opened,
        run: &mut dyn Run,
        progress: &mut Progress,
    ) -> Result<(), Stopped> {
        let reached = self.go(run, progress);
        let is_missing = matches!(reached, Err(Stopped::NoSuchStep { .. }));
        if is_missing && opened.badge.is_some() && *self == Self::Link(opened.position.clone()) {
            *self = Self::Link(opened.position.by_time());
            return self.go(run, progress);
        }
        reached
    }

    fn go(&self, run: &mut dyn Run, progress: &mut Progress) -> Result<(), Stopped> {
        match self {
            Self::End => forward(run, SimTime::MAX, progress),
            Self::Time(time) => forward(run, *time, progress),
            Self::Link(position) => go_to(run, position, progress),
        }
    }
}

/// Seeks as the page does: a time includes its entire microsecond, and a step takes precedence over a time.
fn go_to(run: &mut dyn Run, position: &Position, progress: &mut Progress) -> Result<(), Stopped> {
    if let Some(micros) = position.micros {
        forward(run, SimTime(micros.saturating_mul(1_000).saturating_add(999)), progress)?;
    }
    let Some(step) = position.step.map(Step) else { return Ok(()) };
    if position.micros.is_none() {
        while run.run_to_step(step, SLICE)? == Moved::Underway {
            progress.moved(run);
        }
    }
    if run.step() == step { Ok(()) } else { run.seek_step(step) }
}

fn forward(run: &mut dyn Run, to: SimTime, progress: &mut Progress) -> Result<(), Stopped> {
    let to = to.min(run.until());
    run.approach(to)?;
    while run.run_until(to, SLICE)? == Moved::Underway {
        progress.moved(run);
    }
    Ok(())
}
