//! Decides which messages are drawn, and which of them share a label.
//!
//! Left out are heartbeats and their answers, relays, the candidacies that the player has supplied, and what a `wait` or
//! the way to typed logs sends. Such a message is still drawn if a line names it, or if it has led to a change that is
//! shown.

use netsplit_scenarios::sequence::LineResult;
use netsplit_sim::id::Step;

use crate::diagram::story::{Change, Event, Fate, Message, Section};
use crate::tape::MessageIndex;
use crate::tape::recorder::Recorder;

/// A message of the run, with what decides whether it is drawn.
pub(crate) struct Recorded {
    pub(crate) message: Message,
    pub(crate) kind: u8,
    pub(crate) sent_in: Step,
    pub(crate) section: usize,
    /// The message whose handling has sent it.
    pub(crate) cause: Option<usize>,
    pub(crate) is_answer: bool,
    pub(crate) is_routine: bool,
    /// Whether it only passes on the message that has caused it.
    pub(crate) is_relay: bool,
    pub(crate) is_in_wait: bool,
    /// Whether a line delivers it, or fires the timer that sends it.
    pub(crate) is_named: bool,
    pub(crate) is_drawn: bool,
}

impl Recorded {
    /// The next message on the tape, as far as its kind and its cause decide. It has no label and no fate yet.
    pub(crate) fn after(earlier: &[Self], recorder: &Recorder, line: &LineResult, section: usize) -> Self {
        let index: MessageIndex = earlier.len();
        let (flight, content) = (&recorder.tape.messages[index], &recorder.contents[index]);
        let cause = recorder.tape.trigger(index);
        let is_routine = recorder.run.facts().sequences().routine.contains(&flight.kind);
        let is_relay = content.is_relayed && cause.is_some_and(|cause| earlier[cause].kind == flight.kind);
        let is_in_wait = line.runs_after.is_some_and(|last| flight.sent > last);
        let question = cause.filter(|_| content.is_answer).map(|cause| &earlier[cause]);
        let answers_routine = question.is_some_and(|it| it.is_routine && !it.is_named);
        Self {
            message: Message { id: flight.id, label: String::new(), group: 0, fate: Fate::Withheld },
            kind: flight.kind,
            sent_in: flight.sent,
            section,
            cause,
            is_answer: content.is_answer,
            is_routine,
            is_relay,
            is_in_wait,
            is_named: false,
            is_drawn: !(is_in_wait || is_routine || is_relay || answers_routine),
        }
    }
}

/// Draws a message that has changed something. An answer needs its question, and in a `wait` the whole exchange is
/// needed, back to its timer.
pub(crate) fn explain(all: &mut [Recorded], index: usize) {
    let mut next = Some(index);
    while let Some(index) = next.filter(|index| !all[*index].is_drawn) {
        all[index].is_drawn = true;
        let Recorded { cause, is_answer, is_in_wait, .. } = all[index];
        next = cause.filter(|cause| is_answer || is_in_wait && !is_heartbeat_or_answer(all, *cause));
    }
}

fn is_heartbeat_or_answer(all: &[Recorded], index: usize) -> bool {
    all[index].is_routine
        || all[index].is_answer && all[index].cause.is_some_and(|cause| all[cause].is_routine)
}

/// A coordinator may have counted answers from several attempts, and a request's cause leads only to the last. So this
/// draws what else of the same kind it has sent before the answer.
pub(super) fn add_earlier_attempts(line: &mut [Recorded], answer: Step) {
    let sender = |it: &Recorded| (it.kind, it.message.id.link.from);
    let is_question = |it: &Recorded| it.is_in_wait && !it.is_answer && it.sent_in < answer;
    let drawn = Vec::from_iter(line.iter().filter(|it| it.is_drawn && is_question(it)).map(sender));
    line.iter_mut().for_each(|it| it.is_drawn |= is_question(it) && drawn.contains(&sender(it)));
}

/// In a `wait` that begins with this message, completes each fan that is drawn in part, and adds its answers: a decision
/// rests on more than the last of them.
pub(crate) fn complete_exchanges(all: &mut [Recorded], first: usize) {
    for fan in all[first..].chunk_by_mut(|one, next| (one.sent_in, one.kind) == (next.sent_in, next.kind)) {
        if fan.iter().any(|it| it.is_drawn && it.is_in_wait && !it.is_routine) {
            fan.iter_mut().for_each(|it| it.is_drawn = true);
        }
    }
    for index in first..all.len() {
        let question = all[index].cause.filter(|_| all[index].is_answer && all[index].is_in_wait);
        all[index].is_drawn |= question.is_some_and(|cause| all[cause].is_drawn && !all[cause].is_routine);
    }
}

/// Removes the other messages from the sections, divides what a step sends into fans, and returns the drawn messages.
pub(super) fn keep_drawn(all: &[Recorded], sections: &mut [Section]) -> Vec<Message> {
    let mut messages = Vec::new();
    let mut places = Vec::new();
    for recorded in all {
        // What a server sends to itself has no arrow. Its lane shows what comes of it.
        let is_drawn = recorded.is_drawn && recorded.message.id.link.from != recorded.message.id.link.to;
        places.push(is_drawn.then_some(messages.len()));
        messages.extend(is_drawn.then(|| recorded.message.clone()));
    }
    for section in sections {
        for Event { at, node, change } in std::mem::take(&mut section.events) {
            let changes = match change {
                Change::Sends(sent) => fans(&mut messages, sent.iter().filter_map(|index| places[*index])),
                Change::Receives(index) => Vec::from_iter(places[index].map(Change::Receives)),
                other => vec![other],
            };
            section.events.extend(changes.into_iter().map(|change| Event { at, node, change }));
        }
    }
    share_answers(all, &places, &mut messages);
    messages
}

fn fans(messages: &mut [Message], sent: impl Iterator<Item = usize>) -> Vec<Change> {
    let mut fans: Vec<Vec<usize>> = Vec::new();
    for index in sent {
        let is_alike = |fan: &&mut Vec<usize>| {
            let [first, own] = [&messages[fan[0]], &messages[index]];
            first.label == own.label && fan.iter().all(|other| messages[*other].id.link != own.id.link)
        };
        match fans.iter_mut().find(is_alike) {
            Some(fan) => fan.push(index),
            None => fans.push(vec![index]),
        }
    }
    for fan in &fans {
        // A late arrow leaves the others, so it needs a label of its own.
        let on_time = Vec::from_iter(fan.iter().copied().filter(|index| messages[*index].fate != Fate::Late));
        fan.iter().for_each(|index| messages[*index].group = *index);
        on_time.iter().for_each(|index| messages[*index].group = on_time[0]);
    }
    fans.into_iter().map(Change::Sends).collect()
}

/// The answers to one fan share a label only if all are equal. Otherwise an arrow without one could mean either.
fn share_answers(all: &[Recorded], places: &[Option<usize>], messages: &mut [Message]) {
    let mut answers = vec![Vec::new(); messages.len()];
    for (recorded, place) in all.iter().zip(places).filter(|(it, _)| it.is_answer) {
        let question = recorded.cause.and_then(|cause| places[cause]);
        if let Some((place, question)) = place.zip(question)
            && [place, question].iter().all(|index| messages[*index].fate != Fate::Late)
            && messages[place].group == place
            && recorded.cause.is_some_and(|cause| all[cause].section == recorded.section)
        {
            answers[messages[question].group].push(place);
        }
    }
    for group in answers.iter().filter(|group| group.len() > 1) {
        let look = |index: usize| (&messages[index].label, messages[index].id.link.to);
        if group.iter().all(|index| look(*index) == look(group[0])) {
            group.iter().for_each(|index| messages[*index].group = group[0]);
        }
    }
}
