//! Replays a sequence for its figure. A line that moves is followed step by step, because a message can be read only
//! while it is in flight.

use netsplit_checkers::history::Row;
use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::{Draft, LineResult, LineStatus};
use netsplit_sim::describe::notation;
use netsplit_sim::event::{EventKind, Fate as Delivery, Loss, Sent};
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{Link, Step};
use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;

use super::Moving;
use super::change::Before;
use super::outcome::Outcome;
use super::pace::Pace;
use super::responders;
use super::state::{Card, ClientResult, Ending, Responders, State};
use super::tokens::Token;
use crate::diagram::servers::is_script;
use crate::diagram::story::{Fate, Message};
use crate::diagram::wording;
use crate::sequence::ReplayError;
use crate::sequence::selection::{self, Recorded};

/// A story stays at a result for so many milliseconds, and then for each of its letters.
const READING: [u32; 2] = [900, 25];
const LONGEST_READING: u32 = 6_000;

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

/// What moves, in milliseconds of the reader's time.
#[derive(Default)]
pub(super) struct Film {
    /// Each state, from the time at which it begins.
    pub(super) states: Vec<(u32, State)>,
    pub(super) flights: Vec<Flight>,
    /// Each sentence, from the time at which it begins.
    pub(super) cues: Vec<(u32, Outcome)>,
    pub(super) duration: u32,
}

/// A message that is drawn.
pub(super) struct Flight {
    pub(super) link: Link,
    pub(super) token: Token,
    pub(super) period: [u32; 2],
    /// Whether a wall stops it.
    pub(super) is_cut: bool,
}

/// What one line has done, in the time of the run.
#[derive(Default)]
struct Take {
    states: Vec<(SimTime, State)>,
    messages: Vec<Recorded>,
    /// For each of those, its look and its times.
    flights: Vec<(Token, [SimTime; 2])>,
    /// For each step, the message that it handles. A disk's report continues the step that has written.
    handled: Vec<(Step, usize)>,
}

struct Player<'a> {
    draft: &'a Draft,
    run: Box<dyn Run>,
    state: State,
    /// The step up to which the state shows the run.
    shown: Option<Step>,
    film: Film,
}

impl Replay {
    pub(super) fn of(draft: &Draft, moving: Moving) -> Result<Self, ReplayError> {
        let run = open_read(&draft.played().record)?;
        let (names, _in_sentences) = (run.names().cloned(), run.use_names());
        let player = Player { draft, run, state: State::default(), shown: None, film: Film::default() };
        notation::with(names.as_ref(), || player.play_all(moving))
    }
}

impl Player<'_> {
    fn play_all(mut self, moving: Moving) -> Result<Replay, ReplayError> {
        let draft = self.draft;
        let (last, scene_steps) = (draft.steps().len(), draft.scene_steps());
        let opening = draft.show().opening_line.filter(|_| draft.offers().first_line.is_none());
        let is_silent = |step: &usize| {
            draft.is_expectation(*step)
                && draft
                    .result(*step)
                    .is_some_and(|it| it.verdict == LineStatus::Holds && it.caption.is_none())
        };
        let opening = opening.map_or(last, |line| draft.step_at_line(line));
        let opening = (1..=opening).rfind(|step| !is_silent(step)).unwrap_or(0);
        self.observe()?;
        let mut scene = vec![self.state.clone()];
        let mut at_rest = (self.state.clone(), Outcome::of_scene(draft, 0));
        for (step, line) in (1..).zip(draft.steps()) {
            let is_last_tap = step == opening && step > scene_steps + 1;
            let is_moving = match moving {
                Moving::Story => step > draft.first_step(),
                Moving::LastTap => is_last_tap,
                Moving::Nothing => false,
            };
            let is_told = is_moving || step == opening;
            let before = if is_told { Some(self.before()?) } else { None };
            let is_news = |row| before.as_ref().is_some_and(|before| !before.gone.contains(&row));
            let take = if is_moving { Some(self.follow(line, &is_news)?) } else { None };
            self.run.seek(line.period[1])?;
            // Of the earlier taps, only the end matters.
            if step <= scene_steps || is_told {
                self.observe()?;
                self.state.mark_losses(&*self.run, &is_news);
            }
            if step <= scene_steps && draft.offers().first_line.is_some() {
                self.state.forget_successes(draft.counts_answers());
            }
            scene.extend((step <= scene_steps).then(|| self.state.clone()));
            let Some(before) = before else { continue };
            let outcome = Outcome::of_line(draft, step, &*self.run, &before, &self.state);
            if step == opening {
                let of_scene =
                    Some(Outcome::of_scene(draft, step)).filter(|it| !is_last_tap && !it.text.is_empty());
                at_rest = (self.state.clone(), of_scene.unwrap_or_else(|| outcome.clone()));
            }
            if let Some(take) = take {
                let during = Outcome::while_playing(line, &before.state, &self.state);
                self.film.add(before.state, take, during, outcome, moving);
            }
        }
        let logs = scene.iter().flat_map(|state| &state.cards).filter_map(|card| card.log.last());
        let longest_scene_log = logs.map(|entry| entry.index).max().unwrap_or(0);
        let (at_rest, outcome) = at_rest;
        Ok(Replay { run: self.run, scene, longest_scene_log, at_rest, outcome, film: self.film })
    }

    fn before(&mut self) -> Result<Before, ReplayError> {
        self.observe()?;
        self.state.mark_losses(&*self.run, &|_| false);
        Ok(Before::new(&*self.run, self.state.clone()))
    }

    /// Brings the state up to the cursor.
    fn observe(&mut self) -> Result<(), ReplayError> {
        let (run, state) = (&*self.run, &mut self.state);
        let since = self.shown.replace(run.step());
        state.cards.resize(run.topology().servers.into(), Card::default());
        for (server, card) in run.topology().servers().zip(&mut state.cards) {
            if Some(run.changed_at(server)) > since || run.status(server) != card.status {
                *card = Card::of(run, server)?;
            }
            card.follow_commits(run);
        }
        let links = run.walls().into_iter().flat_map(|(_, links)| links);
        state.cuts.clear();
        state.cuts.extend(links.filter(|link| !link.from.is_client() && !link.to.is_client()));
        let changed_at = |row: &OpRow| row.returned_by(run.step()).map_or(row.invoked, |(at, _)| at).step;
        let is_reported = |row: &&OpRow| {
            run.extension()
                .sequence
                .as_ref()
                .is_none_or(|it| !it.has_led_to_logs(row.invoked.time, run.now()))
        };

        for row in run.history().iter().filter(|row| Some(changed_at(row)) > since).filter(is_reported) {
            let result = ClientResult::of(run, row);
            let has_succeeded = !matches!(result.ending, Ending::Waits | Ending::Refused | Ending::NoAnswer);
            // A read is compared with the write before it, and says nothing about a later one.
            state.answered.retain(|other| !other.is_read && row.operation.is_read());
            state
                .answered
                .extend((has_succeeded && !is_script(run)).then(|| responders::of(run, row)).flatten());
            state.results.retain(|other| other.client != row.client);
            state.results.push(result);
        }
        if !self.draft.counts_answers() {
            state.answered.retain(|responders| is_latest_news(run, responders));
        }
        Ok(())
    }

    fn follow(&mut self, line: &LineResult, is_news: &dyn Fn(Row) -> bool) -> Result<Take, ReplayError> {
        let mut take = Take::default();
        let waited = self.state.results.clone();
        while self.run.next_at().is_some_and(|next| next <= line.period[1]) {
            self.run.step_forward()?;
            let before = self.state.clone();
            self.observe()?;
            let has_changed = before != self.state;
            take.states.extend(has_changed.then(|| (self.run.now(), self.without_own_wait(&waited))));
            let is_unattended = line.runs_after.is_some_and(|last| self.run.step() > last);
            take.record_step(&*self.run, has_changed, is_unattended);
        }
        selection::complete_exchanges(&mut take.messages, 0);
        let filmed = self.without_own_wait(&waited);
        self.state.mark_losses(&*self.run, is_news);
        if self.state != filmed {
            take.states.push((self.run.now(), self.state.clone()));
        }
        Ok(take)
    }

    /// While its request is seen to fly, a client need not say that it waits.
    fn without_own_wait(&self, earlier: &[ClientResult]) -> State {
        let mut state = self.state.clone();
        state.results.retain(|result| result.ending != Ending::Waits || earlier.contains(result));
        state
    }
}

/// After a further fault, the marks of those who have answered would seem to be about that.
fn is_latest_news(run: &dyn Run, responders: &Responders) -> bool {
    let is_fault = |it: &&Scheduled| {
        wording::fault(&it.what).is_some()
            || matches!(it.what, Intervention::SetWall(..) | Intervention::RemoveWall(_))
    };
    run.fault_schedule()[..run.applied()]
        .iter()
        .rfind(is_fault)
        .is_none_or(|fault| fault.at <= responders.ended)
}

impl Take {
    fn record_step(&mut self, run: &dyn Run, has_changed: bool, is_unattended: bool) {
        let Some(event) = run.event(run.step()) else { return };
        let position = |id| self.messages.iter().rposition(|it| it.message.id == id);
        let handled = match event.kind {
            EventKind::Deliver { message, .. } => position(message),
            EventKind::Durable { .. } => {
                self.handled.iter().rfind(|(step, _)| Some(*step) == event.cause).map(|(_, index)| *index)
            }
            _ => None,
        };
        self.handled.extend(handled.map(|index| (event.step, index)));
        if let Some(index) = handled.filter(|_| has_changed) {
            selection::explain(&mut self.messages, index);
        }
        // What an answer means is known once its client has it.
        let ended = run
            .history()
            .iter()
            .rfind(|row| row.returned_by(event.step).is_some_and(|(at, _)| at.step == event.step));
        if let Some((index, row)) = handled.zip(ended) {
            self.flights[index].0 = Token::of_answer(run, row);
        }
        for sent in run.changed(event.step) {
            self.retime(run, sent);
        }
        for sent in run.sent(event.step) {
            let recorded = self.recorded(run, sent, handled, is_unattended);
            // A timer that makes a server stand explains what it sends, even if nobody hears that.
            let is_drawn = recorded.is_drawn || has_changed && handled.is_none() && !recorded.is_routine;
            self.messages.push(Recorded { is_drawn, ..recorded });
            self.flights.push((Token::of(run, sent), [run.now(), sent.deliver_at]));
        }
    }

    /// A line withholds a message as soon as it is sent, and may deliver one that an earlier line has withheld.
    fn retime(&mut self, run: &dyn Run, sent: &Sent) {
        let arrives = sent.fate == Delivery::Deliver && sent.deliver_at <= run.until();
        match self.messages.iter_mut().rfind(|it| it.message.id == sent.id) {
            Some(recorded) if !arrives => recorded.message.fate = Fate::Withheld,
            None if arrives => {
                self.messages.push(Recorded { is_drawn: true, ..self.recorded(run, sent, None, false) });
                self.flights.push((Token::of(run, sent), [run.now(), sent.deliver_at]));
            }
            _ => {}
        }
    }

    fn recorded(&self, run: &dyn Run, sent: &Sent, cause: Option<usize>, is_unattended: bool) -> Recorded {
        let (facts, script) = (run.facts(), run.checks().script());
        let link = sent.id.link;
        let is_routine = facts.sequences().routine.contains(&sent.kind);
        let is_answer = facts.sequences().answers.contains(&sent.kind)
            || script.as_ref().is_some_and(|it| it.is_answer(sent.id));
        let answers_routine = is_answer && cause.is_some_and(|cause| self.messages[cause].is_routine);
        let is_relay = cause.is_some_and(|cause| self.messages[cause].kind == sent.kind)
            && script.as_ref().is_some_and(|it| it.is_relayed(sent.id));
        let is_of_client = link.from.is_client() || link.to.is_client();
        let fate = match sent.fate {
            Delivery::Deliver if run.status(link.to) == Status::Crashed => Fate::Missed,
            Delivery::Deliver => Fate::Arrives,
            Delivery::Held | Delivery::Lost(Loss::Cut) => Fate::Cut,
            Delivery::Lost(_) => Fate::Withheld,
        };
        Recorded {
            message: Message { id: sent.id, label: String::new(), group: 0, fate },
            kind: sent.kind,
            sent_in: run.step(),
            section: 0,
            cause,
            is_answer,
            is_routine,
            is_relay,
            is_in_wait: is_unattended,
            is_named: false,
            is_drawn: is_of_client || !(is_unattended || is_routine || answers_routine || is_relay),
        }
    }
}

impl Film {
    /// Adds a line, with what is said while it plays and afterwards. A story leaves time to read that.
    fn add(&mut self, before: State, take: Take, during: Outcome, after: Outcome, moving: Moving) {
        let is_drawn = |it: &Recorded| {
            it.is_drawn
                && it.message.fate != Fate::Withheld
                && it.message.id.link.from != it.message.id.link.to
        };
        let drawn =
            Vec::from_iter(take.messages.into_iter().zip(take.flights).filter(|(it, _)| is_drawn(it)));
        let periods = Vec::from_iter(drawn.iter().map(|(_, (_, period))| *period));
        let pace = Pace::of(take.states.iter().map(|(at, _)| *at), &periods);
        if self.states.is_empty() {
            self.states.push((0, before));
        }
        let start = self.duration;
        self.states.extend(take.states.into_iter().map(|(at, state)| (start + pace.at(at), state)));
        self.flights.extend(drawn.into_iter().map(|(recorded, (token, period))| Flight {
            link: recorded.message.id.link,
            token,
            period: period.map(|at| start + pace.at(at)),
            is_cut: recorded.message.fate == Fate::Cut,
        }));
        self.duration += pace.end();
        if pace.end() > 0 {
            self.cues.push((start, during));
        }
        if moving == Moving::Story && !after.text.is_empty() {
            let reading = (READING[0] + READING[1] * after.text.chars().count() as u32).min(LONGEST_READING);
            self.cues.push((self.duration, after));
            self.duration += reading;
        }
    }
}
