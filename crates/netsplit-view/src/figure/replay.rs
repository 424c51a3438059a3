//! The states of a figure, from the tape of its lines. Only a line that moves is recorded.

use std::cell::{LazyCell, OnceCell};

use netsplit_checkers::history::Row;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_sim::describe::{Window, notation};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::Moving;
use super::change::Before;
use super::film::{Film, Shot};
use super::outcome::Outcome;
use super::state::{Card, ClientResult, Ending, Responders, State};
use crate::diagram::servers::is_script;
use crate::diagram::wording;
use crate::sequence::ReplayError;
use crate::sequence::anomalies::{Check, needs_check};
use crate::sequence::selection::Recorded;
use crate::stage::held_values::ValueColours;
use crate::tape::recorder::Recorder;
use crate::tape::snapshots::ServerState;

/// All that a figure needs of its run.
pub(super) struct Replay {
    pub(super) run: Box<dyn Run>,
    /// The state before the first line, and after each line above the reader's taps.
    pub(super) scene: Vec<State>,
    pub(super) longest_scene_log: u64,
    pub(super) at_rest: State,
    pub(super) outcome: Outcome,
    pub(super) film: Film,
}

struct Player<'a> {
    draft: &'a Draft,
    check: Check<'a>,
    recorder: Recorder,
    /// Those at the cursor. Working them out takes the whole history, so that is done once for each line.
    colours: ValueColours,
    /// In the order of the tape.
    messages: Vec<Recorded>,
    /// Its cards have only the ends of their logs.
    state: State,
    /// The step up to which the state has the clients' results.
    shown: Step,
    /// The rows of the history that only a checker finds wrong.
    inconsistent: OnceCell<Vec<Row>>,
    film: Film,
}

impl Replay {
    pub(super) fn of(draft: &Draft, moving: Moving, check: Check<'_>) -> Result<Self, ReplayError> {
        let run = open_read(&draft.played().record)?;
        let (names, _in_sentences) = (run.names().cloned(), run.use_names());
        notation::with(names.as_ref(), || {
            let player = Player {
                draft,
                check,
                recorder: Recorder::new(run),
                colours: ValueColours::default(),
                messages: Vec::new(),
                state: State::default(),
                shown: Step(0),
                inconsistent: OnceCell::new(),
                film: Film::default(),
            };
            player.play_all(moving)
        })
    }
}

impl Player<'_> {
    fn run(&self) -> &dyn Run {
        &*self.recorder.run
    }

    fn play_all(mut self, moving: Moving) -> Result<Replay, ReplayError> {
        let draft = self.draft;
        let (last, scene_steps) = (draft.steps().len(), draft.scene_steps());
        let has_offers = draft.offers().first_line.is_some();
        let is_silent = |step: &usize| {
            draft.is_expectation(*step)
                && draft
                    .result(*step)
                    .is_some_and(|it| it.verdict == LineStatus::Holds && it.caption.is_none())
        };
        let opening = draft.show().opening_line.filter(|_| !has_offers);
        let opening = opening.map_or(last, |line| draft.step_at_line(line));
        let opening = (1..=opening).rfind(|step| !is_silent(step)).unwrap_or(0);
        self.catch_up()?;
        let mut scene = vec![self.state.clone()];
        let mut at_rest = (self.state.clone(), Outcome::of_scene(draft, 0));
        for (step, line) in (1..).zip(draft.steps()) {
            let is_last_tap = step == opening && step > scene_steps + 1;
            let is_moving = match moving {
                Moving::Story => step > draft.first_step() && step != scene_steps + 1,
                Moving::LastTap => is_last_tap,
                Moving::Nothing => false,
            };
            let is_told = is_moving || step == opening;
            // Of the earlier taps, only the end matters.
            if !is_told && step > scene_steps && step + 1 != opening && moving != Moving::Story {
                continue;
            }
            let first_state = self.state.clone();
            let before = is_told.then(|| Before::new(self.run(), self.with_longer_logs()));
            let is_news = |row| before.as_ref().is_some_and(|before| !before.gone.contains(&row));
            let shot = if is_moving { Some(self.film_line(line, &is_news)?) } else { None };
            if !is_moving {
                self.pass_over(step, line)?;
                self.state.mark_losses(&*self.recorder.run, &self.colours, &is_news);
            }
            if step <= scene_steps && has_offers {
                self.state.forget_successes(draft.counts_answers());
            }
            scene.extend((step <= scene_steps).then(|| self.state.clone()));
            let Some(before) = before else { continue };
            let now = self.with_longer_logs();
            let outcome = Outcome::of_line(draft, step, self.run(), &before, &now);
            if let Some(shot) = shot {
                let during = Outcome::while_playing(draft, line, &before.state, &now);
                self.film.add(first_state, shot, during, outcome.clone(), moving);
            }
            if step == opening {
                // A movie has no buttons, of which the caption of a scene speaks.
                let has_caption = !(is_last_tap || has_offers && moving == Moving::Story);
                let of_scene =
                    Some(Outcome::of_scene(draft, step)).filter(|it| has_caption && !it.text.is_empty());
                at_rest = (now, of_scene.unwrap_or(outcome));
            }
        }
        self.recorder.run.seek(draft.steps().last().map_or(SimTime::ZERO, |line| line.period[1]))?;
        let logs = scene.iter().flat_map(|state| &state.cards).filter_map(|card| card.log.last());
        let longest_scene_log = logs.map(|entry| entry.index).max().unwrap_or(0);
        let (at_rest, outcome) = at_rest;
        Ok(Replay { run: self.recorder.run, scene, longest_scene_log, at_rest, outcome, film: self.film })
    }

    /// The state for a sentence, which may be about more entries than a card has room for.
    fn with_longer_logs(&self) -> State {
        let (run, mut state) = (self.run(), self.state.clone());
        for (server, card) in run.topology().servers().zip(&mut state.cards) {
            if card.log.first().is_some_and(|entry| entry.index > 1) {
                *card = Card::of(run, &ServerState::of(run, server, Window::END), &self.colours);
                card.follow_commits(run, run.now());
            }
        }
        state
    }

    /// Goes to the end of a line. The tape is kept only if a later line may deliver one of its messages.
    fn pass_over(&mut self, step: usize, line: &LineResult) -> Result<(), ReplayError> {
        if (step + 1..=self.draft.steps().len()).any(|later| self.draft.delivers(later)) {
            self.recorder.record(line.period[1])?;
            Shot::default().add_flights(&self.recorder, &self.colours, line, &mut self.messages);
        } else {
            self.recorder.skip(line.period[1])?;
            self.messages.clear();
        }
        self.catch_up()
    }

    /// Brings the state up to the cursor.
    fn catch_up(&mut self) -> Result<(), ReplayError> {
        let run = &*self.recorder.run;
        self.colours = ValueColours::of_run(run);
        self.state.cards =
            self.recorder.servers.iter().map(|state| Card::of(run, state, &self.colours)).collect();
        self.state.cards.iter_mut().for_each(|card| card.follow_commits(run, run.now()));
        self.state.follow_walls(run);
        self.follow_requests(self.run().step())?;
        self.show_waiting();
        Ok(())
    }

    fn film_line(&mut self, line: &LineResult, is_news: &dyn Fn(Row) -> bool) -> Result<Shot, ReplayError> {
        let steps = self.recorder.record(line.period[1])?;
        self.colours = ValueColours::of_run(self.run());
        let mut shot = Shot::default();
        let mut filmed = self.state.clone();
        for (step, changes) in steps {
            let (run, event) = (&*self.recorder.run, self.recorder.tape.event(step));
            for (server, state) in &changes {
                self.state.cards[usize::from(server.index())] = Card::of(run, state, &self.colours);
            }
            self.state.cards.iter_mut().for_each(|card| card.follow_commits(run, event.time));
            let is_intervention = matches!(event.kind, Some(EventKind::Intervene { .. }));
            if is_intervention {
                self.state.follow_walls(run);
            }
            if is_intervention || event.node.is_some_and(NodeId::is_client) {
                self.follow_requests(step)?;
            }
            if self.state != filmed {
                filmed.clone_from(&self.state);
                shot.states.push((step, event.time, filmed.clone()));
            }
        }
        shot.add_flights(&self.recorder, &self.colours, line, &mut self.messages);
        // While its request is seen to fly, a client need not say that it waits.
        self.show_waiting();
        self.state.mark_losses(&*self.recorder.run, &self.colours, is_news);
        if self.state != filmed {
            let end = self.run().moment(self.run().step());
            shot.states.push((end.step, end.time, self.state.clone()));
        }
        Ok(shot)
    }

    /// The requests that the author has asked for, with their rows.
    fn requests(run: &dyn Run) -> impl DoubleEndedIterator<Item = (Row, &OpRow)> {
        let sequence = run.extension().sequence.as_ref();
        let is_own =
            move |row: &OpRow| sequence.is_none_or(|it| !it.has_led_to_logs(row.invoked.time, run.now()));
        run.history().iter().enumerate().filter(move |(_, row)| is_own(row))
    }

    /// Applies what the clients have begun and have learnt up to a step.
    fn follow_requests(&mut self, step: Step) -> Result<(), ReplayError> {
        let (run, since) = (&*self.recorder.run, std::mem::replace(&mut self.shown, step));
        let is_new = |at: Step| since < at && at <= step;
        let has_brackets = LazyCell::new(|| self.draft.counts_answers());
        for (number, row) in Self::requests(run) {
            let has_ended = row.returned.as_ref().is_some_and(|(end, _)| is_new(end.step));
            if !has_ended && !is_new(row.invoked.step) {
                continue;
            }
            // Brackets compare a read with the write before it. They say nothing about a later one.
            self.state.answered.retain(|other| *has_brackets && !other.is_read && row.operation.is_read());
            self.state.results.retain(|other| other.client != row.client);
            if has_ended {
                let mut result = ClientResult::of(run, row, &self.colours);
                if result.ending == Ending::Read && self.inconsistent()?.contains(&number) {
                    result.ending = Ending::Inconsistent;
                }
                let has_succeeded = !matches!(result.ending, Ending::Refused | Ending::NoAnswer);
                self.state
                    .answered
                    .extend((has_succeeded && !is_script(run)).then(|| Responders::of(run, row)).flatten());
                self.state.results.push(result);
            }
        }
        // After a further fault, the marks of those who have answered would seem to be about that.
        self.state
            .answered
            .retain(|responders| last_fault(run, step) <= Some(responders.ended) || *has_brackets);
        Ok(())
    }

    /// The history is checked once, as a whole, and only if it has a read that looks right.
    fn inconsistent(&self) -> Result<&[Row], ReplayError> {
        if let Some(rows) = self.inconsistent.get() {
            return Ok(rows);
        }
        let mut end = self.run().fork();
        end.seek(end.until())?;
        let rows = if needs_check(self.draft, &*end) { (self.check)(self.draft, &*end) } else { Vec::new() };
        Ok(self.inconsistent.get_or_init(|| rows))
    }

    fn show_waiting(&mut self) {
        let run = &*self.recorder.run;
        for (_, row) in Self::requests(run).filter(|(_, row)| row.returned_by(run.step()).is_none()) {
            if self.state.results.iter().all(|result| result.client != row.client) {
                self.state.results.push(ClientResult::of(run, row, &self.colours));
            }
        }
    }
}

/// When a server or a wall last came or went, up to a step.
fn last_fault(run: &dyn Run, step: Step) -> Option<SimTime> {
    let is_fault = |what: &Intervention| {
        wording::fault(what).is_some()
            || matches!(what, Intervention::SetWall(..) | Intervention::RemoveWall(_))
    };
    let mut faults = (0..run.applied()).filter(|entry| is_fault(&run.fault_schedule()[*entry].what)).rev();
    faults
        .find_map(|entry| run.outcome(entry).map(|it| it.moment).filter(|at| at.step <= step))
        .map(|at| at.time)
}
