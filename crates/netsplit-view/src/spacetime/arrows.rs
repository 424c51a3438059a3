//! Messages as slanted arrows, from the sender's lane to the receiver's lane or to where they were lost.

use netsplit_sim::describe::Tone;
use netsplit_sim::describe::sequence_facts::SequenceFacts;
use netsplit_sim::event::EventKind;
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::bands::Walls;
use super::course::{At, Course, End, Ended};
use super::lanes::Lanes;
use super::scale::Scale;
use super::{VisibleRun, excerpt};
use crate::geometry::Point;
use crate::tape::{MessageIndex, Tape};

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// Identifies the message; for a bundle, the first one.
    pub id: MessageId,
    /// Position in [`About::messages`](netsplit_sim::describe::About::messages).
    pub kind: u8,
    /// Colour role.
    pub tone: Tone,
    /// The letter of its kind.
    pub letter: char,
    /// The start point. Like all points of the arrow, it may be outside the window.
    pub from: Point,
    /// The points at which the message was held, released or re-timed.
    pub bends: Vec<Point>,
    /// The end point.
    pub to: Point,
    /// How the message ended.
    pub end: End,
    /// The event that sent the message; for a manual duplicate, the intervention.
    pub sent: Moment,
    /// The arrival event, if the message arrived.
    pub arrived: Option<Step>,
    /// When the message ended, or else the diagram's horizon.
    pub ended: SimTime,
    /// Whether an intervention held the message or changed its arrival time.
    pub changed: bool,
    /// Whether one of the two lanes is hidden, so that only a stub is drawn at the other.
    pub stub: bool,
    /// How many messages the arrow represents.
    pub count: u32,
}

impl Arrow {
    /// The sender and the send event: one end of the causal edge.
    pub fn sender(&self) -> (NodeId, Step) {
        (self.id.link.from, self.sent.step)
    }

    /// Whether it is a routine message that has arrived, or the answer to one. One that is lost may explain a timeout.
    pub(super) fn is_heartbeat(&self, run: &dyn Run) -> bool {
        let SequenceFacts { routine, answers, .. } = *run.facts().sequences();
        let trigger = run.event(self.sent.step).map(|event| event.kind);
        let answers_one = matches!(trigger, Some(EventKind::Deliver { kind, .. }) if routine.contains(&kind));
        self.end == End::Arrived
            && (routine.contains(&self.kind) || answers_one && answers.contains(&self.kind))
    }

    /// The receiver and the event that handled the message; `None` if it was not handled or had to wait first.
    pub fn handler(&self) -> Option<(NodeId, Step)> {
        let step = self.arrived.filter(|_| self.end == End::Arrived)?;
        Some((self.id.link.to, step))
    }
}

/// Returns an arrow for every message in flight during the window, and the delivery events of messages whose
/// arrows end where they started waiting.
pub(super) fn arrows(
    shown: VisibleRun<'_>,
    scale: &Scale,
    order: &Lanes,
    walls: &Walls<'_>,
) -> (Vec<Arrow>, Vec<Step>) {
    let tape = excerpt::record(shown, scale.window.from);
    let builder = ArrowBuilder { shown, scale, order, walls, tape: &tape };
    let mut arrows = Vec::from_iter((0..tape.messages.len()).filter_map(|index| builder.of_message(index)));
    let mut late = Vec::new();
    for event in shown.kept() {
        let EventKind::Deliver { message, kind, .. } = event.kind else { continue };
        match tape.event(event.step).delivers {
            Some(index) if tape.messages[index].arrived == Some(event.step) => {}
            Some(_) => late.push(event.step),
            None => {
                let tail =
                    builder.arrow(message, kind, &Course::tail(message, kind, event.time), &Ended::by(event));
                arrows.extend(tail.map(|arrow| Arrow { stub: true, ..arrow }));
            }
        }
    }
    (arrows, late)
}

/// The shared inputs for building a diagram's arrows.
struct ArrowBuilder<'a> {
    shown: VisibleRun<'a>,
    scale: &'a Scale,
    order: &'a Lanes,
    walls: &'a Walls<'a>,
    tape: &'a Tape,
}

impl ArrowBuilder<'_> {
    /// The arrow of a message of the tape, unless it ends before the window.
    fn of_message(&self, index: MessageIndex) -> Option<Arrow> {
        let VisibleRun { run, horizon, .. } = self.shown;
        let flight = &self.tape.messages[index];
        let course = Course::of(self.tape, index, horizon.step);
        let ended = match (flight.arrived.and_then(|step| run.event(step)), course.arrives()) {
            (Some(event), _) => Ended::by(event),
            // The message arrived, but its arrival event was evicted.
            (None, Some(at)) if at < horizon.time => {
                Ended { end: End::Arrived, at: (at, 1.0), arrived: None }
            }
            (None, _) => {
                let lost = flight.stop(horizon.step).map_or(flight.sent, |(_, step)| step);
                course.stop(horizon.time, || self.walls.meets(flight.id.link, lost))
            }
        };
        self.arrow(flight.id, flight.kind, &course, &ended).filter(|_| ended.at.0 >= self.scale.window.from)
    }

    /// An arrow along a course; `None` if both of its lanes are hidden.
    fn arrow(&self, id: MessageId, kind: u8, course: &Course, ended: &Ended) -> Option<Arrow> {
        let link = id.link;
        let shown = [link.from, link.to].map(|end| self.order.of(end).is_some());
        if shown == [false, false] {
            return None;
        }
        let (from_y, to_y) = (self.order.y(link.from), self.order.y(link.to));
        let place = |(at, along): At| Point::new(self.scale.x(at), from_y + (to_y - from_y) * along);
        let described = self.shown.run.about().messages.get(usize::from(kind));
        let arrow = Arrow {
            id,
            kind,
            tone: described.map_or(Tone::Plain, |kind| kind.tone),
            letter: described.map_or('?', |kind| kind.letter),
            from: place(course.began),
            bends: course.bends.iter().filter(|bend| **bend != ended.at).copied().map(place).collect(),
            to: place(ended.at),
            end: ended.end,
            sent: course.sent,
            arrived: ended.arrived,
            ended: ended.at.0,
            changed: course.changed,
            stub: false,
            count: 1,
        };
        let arrow = if self.scale.is_time() { arrow } else { self.ranked(arrow) };
        Some(if shown == [true, true] { arrow } else { self.stub(arrow) })
    }

    /// With causal spacing, an arrow runs from event to event; one that does not arrive spans half a rank.
    fn ranked(&self, arrow: Arrow) -> Arrow {
        let from = Point::new(self.scale.x_of(arrow.sent), arrow.from.y);
        let x = match arrow.arrived {
            Some(step) => self.scale.x_of(Moment { step, time: arrow.ended }),
            None => from.x + self.scale.rank_width() / 2.0,
        };
        Arrow { from, bends: Vec::new(), to: Point::new(x, arrow.to.y), ..arrow }
    }

    /// Shortens an arrow to a stub next to its visible lane.
    fn stub(&self, arrow: Arrow) -> Arrow {
        const LENGTH: f64 = 0.4;
        let share = LENGTH / (arrow.to.y - arrow.from.y).abs().max(LENGTH);
        if self.order.of(arrow.id.link.from).is_some() {
            Arrow { to: arrow.from.towards(arrow.to, share), bends: Vec::new(), stub: true, ..arrow }
        } else {
            Arrow { from: arrow.to.towards(arrow.from, share), bends: Vec::new(), stub: true, ..arrow }
        }
    }
}
