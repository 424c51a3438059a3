//! Intervening in a run, and editing its fault schedule.

use crate::describe::Describe;
use crate::history::Moment;
use crate::id::Step;
use crate::intervention::{BadIntervention, Intervention, Scheduled};
use crate::property::Properties;
use crate::time::SimTime;

use super::Execution;
use super::keyframes::State;

/// Sorts stably by (time, rank).
pub(super) fn in_order(mut script: Vec<Scheduled>) -> Vec<Scheduled> {
    script.sort_by_key(|entry| (entry.at, entry.rank));
    script
}

/// The leading entries of a sorted fault schedule that set initial conditions. The boot depends on them.
pub(super) fn initial(script: &[Scheduled]) -> &[Scheduled] {
    &script[..script.iter().take_while(|line| line.initial_condition().is_some()).count()]
}

impl<P: Describe, O: Properties<P>> Execution<P, O> {
    /// Applies an intervention now, and returns the later entries that it discarded from the fault schedule.
    pub(super) fn do_now(&mut self, what: Intervention) -> Result<Vec<Scheduled>, BadIntervention> {
        what.check(self.here.world.topology())?;
        // Initial conditions are never discarded, so apply them first.
        while self.here.applied < initial(&self.script).len() {
            self.advance().map_err(BadIntervention::Stopped)?;
        }
        let discarded = self.cut_off_future();
        self.script.push(Scheduled { at: self.cursor, rank: self.rank_now(), what });
        if initial(&self.script).len() == self.script.len() {
            *self = Self::booted(self.here.world.fixed(), std::mem::take(&mut self.script), self.limits);
        }
        // Apply it immediately, unless its rank makes it wait, exactly as in a replay.
        while self.here.applied < self.script.len() {
            if let Err(stopped) = self.advance() {
                self.script.pop();
                return Err(BadIntervention::Stopped(stopped));
            }
        }
        Ok(discarded)
    }

    /// The rank for an intervention made now: the number of events so far at this instant, but never less
    /// than the previous intervention's rank, which may exceed that number.
    fn rank_now(&self) -> u32 {
        let events = self.here.world.events_at(self.cursor);
        let last = self.here.applied.checked_sub(1).map(|last| &self.script[last]);
        last.filter(|line| line.at == self.cursor).map_or(events, |line| line.rank.max(events))
    }

    /// Discards everything after the cursor: the remaining fault schedule, keyframes and log.
    fn cut_off_future(&mut self) -> Vec<Scheduled> {
        let here = self.here.step();
        self.keyframes.truncate(|state| state.step() <= here);
        self.log.truncate(moment(&self.here), self.here.sent_by_kind());
        self.script.split_off(self.here.applied)
    }

    /// Replaces the fault schedule, retaining all results that the change does not affect.
    pub(super) fn replace_script(&mut self, script: Vec<Scheduled>) -> Result<(), BadIntervention> {
        script.iter().try_for_each(|line| line.what.check(self.here.world.topology()))?;
        let script = in_order(script);
        if initial(&script) != initial(&self.script) {
            *self = Self::booted(self.here.world.fixed(), script, self.limits);
            return Ok(());
        }
        let shared = self.script.iter().zip(&script).take_while(|(old, new)| old == new).count();
        let differs = [self.script.get(shared), script.get(shared)].into_iter().flatten();
        let Some(from) = differs.map(|line| (line.at, line.rank)).min() else { return Ok(()) };
        let holds = |state: &State<P, O>| state.applied <= shared && state.place() <= from;
        self.keyframes.truncate(holds);
        if !holds(&self.here) {
            self.jump(holds, true);
        } else if (self.cursor, self.here.world.events_at(self.cursor)) > from {
            self.cursor = self.here.world.now();
        }
        self.forget_since(from.0);
        self.script = script;
        Ok(())
    }

    /// Discards the log from this time on, except for what the cursor has already passed.
    fn forget_since(&mut self, time: SimTime) {
        let last = self.keyframes.last(|_| true, |_| false);
        let base = if last.step() > self.here.step() { last } else { &self.here };
        let (mut known, mut sent_by_kind) = (moment(base), base.sent_by_kind());
        while let Some(event) = self.log.event(Step(known.step.0 + 1)).filter(|event| event.time < time) {
            known = Moment { step: event.step, time: event.time };
            for sent in self.log.sent(known.step) {
                sent_by_kind[usize::from(sent.kind)] += 1;
            }
        }
        self.log.truncate(known, sent_by_kind);
    }
}

fn moment<P: Describe, O: Properties<P>>(state: &State<P, O>) -> Moment {
    Moment { step: state.step(), time: state.world.now() }
}
