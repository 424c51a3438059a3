//! What moves in a figure, in milliseconds of the reader's time.

use netsplit_scenarios::sequence::LineResult;
use netsplit_sim::event::Fate;
use netsplit_sim::id::{Link, Step};
use netsplit_sim::time::SimTime;

use super::Moving;
use super::outcome::Outcome;
use super::pace::Pace;
use super::state::State;
use super::tokens::Token;
use crate::sequence::selection::{self, Recorded};
use crate::stage::held_values::ValueColours;
use crate::tape::recorder::Recorder;
use crate::tape::{Hindrance, MessageIndex};

/// A story stays at a result for so many milliseconds, and then for each of its letters.
const READING: [u32; 2] = [900, 25];
const LONGEST_READING: u32 = 6_000;

/// All lines that move, one after the other.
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
pub(super) struct Shot {
    /// Each state, with the step that has led to it.
    pub(super) states: Vec<(Step, SimTime, State)>,
    flights: Vec<(Flight, [SimTime; 2])>,
}

impl Shot {
    /// Chooses among the messages of the line that has just been recorded. `messages` has those of the earlier lines.
    pub(super) fn add_flights(
        &mut self,
        recorder: &Recorder,
        colours: &ValueColours,
        line: &LineResult,
        messages: &mut Vec<Recorded>,
    ) {
        let (tape, first) = (&recorder.tape, messages.len());
        let has_changed = |step: Step| self.states.binary_search_by_key(&step, |(own, ..)| *own).is_ok();
        for flight in &tape.messages[first..] {
            let mut recorded = Recorded::after(messages, recorder, line, 0);
            // A timer that makes a server stand explains what it sends, even if nobody hears that.
            let is_initiative = recorded.cause.is_none() && !recorded.is_routine && has_changed(flight.sent);
            recorded.is_drawn |= is_initiative || !flight.is_between_servers();
            messages.push(recorded);
        }
        for (step, ..) in &self.states {
            tape.event(tape.decided_in(*step))
                .handles
                .into_iter()
                .for_each(|it| selection::explain(messages, it));
        }
        selection::complete_exchanges(messages, first);
        // A line may deliver a message that an earlier one has withheld.
        let steps = (tape.first().0..tape.next().0).rev().map(|step| tape.event(Step(step)));
        let deliveries =
            steps.take_while(|event| event.time >= line.period[0]).filter_map(|event| event.delivers);
        let late = Vec::from_iter(deliveries.filter(|index| *index < first));
        let drawn =
            late.into_iter().rev().chain((first..messages.len()).filter(|index| messages[*index].is_drawn));
        self.flights.extend(drawn.filter_map(|index| flight(recorder, colours, index)));
    }
}

/// A message that is withheld, or that a server sends to itself, is not drawn.
fn flight(
    recorder: &Recorder,
    colours: &ValueColours,
    index: MessageIndex,
) -> Option<(Flight, [SimTime; 2])> {
    let (run, tape) = (&*recorder.run, &recorder.tape);
    let (message, journey) = (&tape.messages[index], tape.journey(index));
    let hindrance = message.hindrance(run.step());
    if message.from() == message.to() || matches!(hindrance, Some(Hindrance::Withheld | Hindrance::Loss)) {
        return None;
    }
    let released = tape.interferences(index).last().filter(|(_, row)| row.fate == Fate::Deliver);
    let start = released.map_or(journey.sent.time, |(at, _)| at.time);
    // What an answer means is known once its client has it.
    let heard = message.handled_by(run.step()).filter(|_| message.to().is_client());
    let ended = heard.and_then(|step| {
        run.history().iter().rfind(|row| row.returned.as_ref().is_some_and(|it| it.0.step == step))
    });
    let token = ended.map_or_else(
        || Token::of(run, message, &recorder.contents[index], colours),
        |row| Token::of_answer(run, row, colours),
    );
    let is_cut = hindrance == Some(Hindrance::Wall);
    Some((Flight { link: message.id.link, token, period: [0; 2], is_cut }, [start, journey.arrives]))
}

impl Film {
    /// Adds a line, with what is said while it plays and afterwards. A story leaves time to read that.
    pub(super) fn add(&mut self, before: State, shot: Shot, during: Outcome, after: Outcome, moving: Moving) {
        let periods = Vec::from_iter(shot.flights.iter().map(|(_, period)| *period));
        let pace = Pace::of(shot.states.iter().map(|(_, at, _)| *at), &periods);
        if self.states.is_empty() {
            self.states.push((0, before));
        }
        let start = self.duration;
        self.states.extend(shot.states.into_iter().map(|(_, at, state)| (start + pace.at(at), state)));
        let paced = |(flight, period): (Flight, [SimTime; 2])| Flight {
            period: period.map(|at| start + pace.at(at)),
            ..flight
        };
        self.flights.extend(shot.flights.into_iter().map(paced));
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
