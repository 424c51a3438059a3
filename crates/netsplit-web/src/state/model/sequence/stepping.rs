//! Puts a line on the stage: at once, or by playing it.

use std::error::Error;
use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::sequence::{LineResult, Picture};
use netsplit_sim::describe::notation;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::{OpenSequence, ShownRun};
use crate::state::model::{Effects, Model};
use crate::state::playback::Drive;
use crate::state::session::{Place, Session};
use crate::state::wall_lines::with_wall_lines;

/// While all lines play, a result stays for this long, and then for each of its letters.
const READING_MS: f64 = 1_200.0;
const LETTER_MS: f64 = 25.0;
/// A line may take only this fraction of the time that a user waits for an answer elsewhere.
const HURRY: u64 = 3;

impl OpenSequence {
    /// Shows the state after the cursor's line, and ends whatever was under way.
    pub(super) fn show(&mut self, model: &mut Model) -> Effects {
        (self.typing, self.choosing, self.reading_ms) = (None, None, None);
        model.ui.selection = None;
        model.playback.go(Drive::Rest);
        model.revision += 1;
        if let Err(error) = self.put_on_stage(model) {
            model.ui.warn(say!("{error}.", error));
        }
        model.telling.tell_from_here(&model.sides.active);
        Effects::rested()
    }

    fn put_on_stage(&mut self, model: &mut Model) -> Result<(), Box<dyn Error>> {
        let step = self.step();
        let shown_attempt = self.shown.as_ref().map(|shown| shown.attempt.map(|(step, _)| step));
        if shown_attempt != Some(self.draft.is_attempt(step).then_some(step)) {
            // Even if the run does not open, the text must stay on the page.
            self.shown = Some(ShownRun { record: Rc::clone(model.session().shared_record()), attempt: None });
            let attempt = self.draft.attempt(step).transpose()?;
            let mut record = attempt.as_ref().unwrap_or(self.draft.played()).record.clone();
            if self.draft.is_question() {
                make_idle(&mut record);
            }
            model.sides.active = Session::of_read(with_wall_lines(record))?;
            model.runs += 1;
            notation::set(model.session().run());
            let attempt = attempt.and_then(|played| Some((step, played.lines.last()?.at_rest())));
            self.shown = Some(ShownRun { record: Rc::clone(model.session().shared_record()), attempt });
        }
        Ok(model.sides.active.seek(Place::At(self.at_rest()))?)
    }

    pub(super) fn at_rest(&self) -> SimTime {
        let of_attempt = self.shown.as_ref().and_then(|shown| shown.attempt).map(|(_, time)| time);
        let of_line = self.draft.result(self.step()).map(LineResult::at_rest);
        of_attempt.or(of_line).unwrap_or(self.draft.played().record.scenario.opens)
    }

    /// Plays the cursor's line from its start, if anything moves in it.
    pub(super) fn play_line(&mut self, model: &mut Model) -> Effects {
        let shown = self.show(model);
        self.announce(model);
        let Some(from) = self.draft.result(self.step()).map(|line| line.period[0]) else { return shown };
        let run = model.session().run();
        let has_events = run.event(run.step()).is_some_and(|last| last.time > from);
        if !has_events || model.playback.still || self.picture != Picture::Cluster {
            return shown;
        }
        if let Err(stopped) = model.sides.active.seek(Place::At(from)) {
            model.ui.tell_stopped(&stopped);
        }
        let to = self.at_rest();
        model.playback.hurry_to(to, SimDuration(to.since(from).0 * HURRY));
        Effects { frames: true, ..shown }
    }

    fn announce(&self, model: &mut Model) {
        model.ui.tell(self.spoken());
    }

    pub(super) fn go_to(&mut self, model: &mut Model, step: usize) -> Effects {
        self.current.cursor = self.draft.line_of(step);
        let effects = self.show(model);
        self.announce(model);
        effects
    }

    pub(super) fn next(&mut self, model: &mut Model) -> Effects {
        match self.draft.result(self.step() + 1) {
            Some(_) => self.move_cursor(model, self.draft.line_of(self.step() + 1)),
            None => self.show(model),
        }
    }

    /// A move to the next line plays it, and any other shows its result.
    pub(super) fn move_cursor(&mut self, model: &mut Model, line: usize) -> Effects {
        let before = self.step();
        self.current.cursor = line;
        if self.step() == before + 1 {
            return self.play_line(model);
        }
        let effects = self.show(model);
        self.announce(model);
        effects
    }

    pub(super) fn play_all(&mut self, model: &mut Model) -> Effects {
        if self.is_at_end() {
            self.current.cursor = self.draft.line_of(0);
        }
        let effects = self.next(model);
        self.reading_ms = Some(0.0);
        Effects { frames: true, ..effects }
    }

    /// Whether no line can be played after the cursor's.
    pub fn is_at_end(&self) -> bool {
        self.step() == self.draft.steps().len()
    }

    /// Goes on to the next line once a result has been read.
    pub(super) fn tick(&mut self, model: &mut Model, elapsed: f64) -> Option<Effects> {
        let read = self.reading_ms.take().filter(|_| !self.is_at_end())? + elapsed;
        if read >= READING_MS + LETTER_MS * self.spoken().len() as f64 {
            return Some(self.play_all(model));
        }
        self.reading_ms = Some(read);
        Some(Effects::moving())
    }
}

/// Leaves a run in which nothing happens. The picture of a question replays its own, so whatever else the page shows or
/// tells of the run on its stage can give nothing away.
fn make_idle(record: &mut RunRecord) {
    record.script.clear();
    record.change_extension(|extension| extension.sequence.iter_mut().for_each(|it| it.waits.clear()));
}
