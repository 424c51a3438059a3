//! Why a run fails: the checker's proof for a history, and for a property the events that changed what it reads.

use std::sync::Arc;

use netsplit_checkers::search::{Budget, judge_with};
use netsplit_checkers::verdict::Consistency;
use netsplit_checkers::words;
use netsplit_scenarios::registry::judge::{history, sessions};
use netsplit_sim::history::{Moment, Outcome};
use netsplit_sim::id::Step;
use netsplit_sim::run::{Progress, Run, Stopped};

use crate::causality::events_by_time::participant;
use crate::causality::story::{Changes, Losses, StoryLine, story, story_of_operations, story_of_property};
use crate::format;
use crate::history::account::Account;

/// More than a search has spent on the same history.
const BUDGET: Budget = Budget(1_000_000);
/// The most sentences of a proof.
const MOST_REASONS: usize = 3;

/// Replays a run up to its failure, and tells its story.
pub struct Explanation {
    run: Box<dyn Run>,
    failure: Step,
    changes: Option<Changes>,
    losses: Losses,
    claim: Option<Consistency>,
}

impl Explanation {
    /// `run` must be at its start. At the step `failure` it violates the named property or the claim, if one is given.
    pub fn new(run: Box<dyn Run>, failure: Step, property: Option<&str>, claim: Option<Consistency>) -> Self {
        let property = run.about().properties.iter().position(|it| Some(it.name) == property);
        Self {
            changes: property.map(|property| Changes::new(&*run, property as u16)),
            losses: Losses::new(&*run),
            run,
            failure,
            claim,
        }
    }

    /// Replays at most this many steps.
    pub fn advance(&mut self, steps: u32) -> Result<Progress, Stopped> {
        for _ in 0..steps {
            if self.run.run_to_step(self.failure, 1)? == Progress::Arrived {
                return Ok(Progress::Arrived);
            }
            let run = &*self.run;
            if let Some(server) =
                run.event(run.step()).and_then(|it| participant(run, it)).filter(|id| !id.is_client())
            {
                self.losses.after_step(run, server);
                self.changes.iter_mut().for_each(|changes| changes.after_step(run, server));
            }
        }
        Ok(Progress::Underway)
    }

    /// The run, as far as it has been replayed.
    pub fn run(&self) -> &dyn Run {
        &*self.run
    }

    /// The story in time order. It does not state the failure itself.
    pub fn story(&self) -> Vec<StoryLine> {
        match &self.changes {
            Some(changes) => story_of_property(self.run(), &self.losses, changes),
            None => self.story_with_proof().unwrap_or_else(|| story(self.run())),
        }
    }

    fn story_with_proof(&self) -> Option<Vec<StoryLine>> {
        let (run, claim) = (self.run(), self.claim?);
        let account = Account::of_run(run, Arc::new(history(run, run.step())?));
        let verdict = judge_with(claim, &account.history, &sessions(run), BUDGET);
        let (witness, rows) = (verdict.witness()?, run.history());
        // A proof leaves out a refused write, even if that is where the value came from.
        let seen = rows.get(witness.stuck)?.returned.as_ref().map(|(_, outcome)| outcome);
        let source = rows
            .iter()
            .position(|row| !row.operation.is_read() && seen == Some(&Outcome::Ok(row.operation.value)));
        let moments = witness.rows.iter().rev().chain(&source).filter_map(|row| account.moments.get(*row));
        let mut lines = story_of_operations(
            run,
            &self.losses,
            moments.flat_map(|(invoked, returned)| returned.iter().chain([invoked])).map(|it| it.step),
        );
        let moment = Moment { step: run.step(), time: run.now() };
        let proof = words::proof(&account, &account.history, witness).into_iter().take(MOST_REASONS);
        lines.extend(proof.map(|reason| StoryLine { moment, text: format::capital(&reason) + "." }));
        Some(lines)
    }
}
