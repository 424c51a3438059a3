//! Messages as slanted arrows, from the sender's lane to the receiver's lane or to where they were lost.

use netsplit_sim::describe::Tone;
use netsplit_sim::describe::sequence_facts::SequenceFacts;
use netsplit_sim::event::{Event, EventKind, Fate, Sent};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;

use super::VisibleRun;
use super::bands::Walls;
use super::course::{At, Course, End, Ended};
use super::lanes::Lanes;
use super::messages::Messages;
use super::scale::Scale;
use crate::geometry::Point;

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
    let messages = Messages::new(shown, walls);
    let weaver = ArrowBuilder { shown, scale, order, messages, holes: shown.has_holes() };
    let (mut arrows, mut late) = (Vec::new(), Vec::new());
    for event in shown.kept() {
        let EventKind::Deliver { message, kind, .. } = event.kind else { continue };
        match weaver.arrival(event, message, kind) {
            Some(arrow) => arrows.push(arrow),
            None => late.push(event.step),
        }
    }
    for step in (weaver.messages.earliest..shown.end.0).map(Step) {
        let sent = shown.run.sent(step).iter();
        arrows.extend(sent.filter_map(|row| weaver.without_arrival(step, row)));
    }
    (arrows, late)
}

/// The shared inputs for building a diagram's arrows.
struct ArrowBuilder<'a> {
    shown: VisibleRun<'a>,
    scale: &'a Scale,
    order: &'a Lanes,
    messages: Messages<'a>,
    /// Whether some events in the window were evicted.
    holes: bool,
}

impl ArrowBuilder<'_> {
    /// The arrow of the message that this event delivers; `None` if the arrow already ends where the message waited.
    fn arrival(&self, event: &Event, id: MessageId, kind: u8) -> Option<Arrow> {
        let Some(course) = self.messages.delivered(id, event) else {
            let arrow = self.arrow(id, kind, &Course::tail(id, kind, event.time), &Ended::by(event))?;
            return Some(Arrow { stub: true, ..arrow });
        };
        if course.arrives() != Some(event.time) {
            return None;
        }
        self.arrow(id, kind, &course, &Ended::by(event))
    }

    /// The arrow of a message sent at this step, unless it arrives in the window or ends before it.
    fn without_arrival(&self, step: Step, row: &Sent) -> Option<Arrow> {
        // In a wide window, nearly all messages take this early return.
        if row.fate == Fate::Deliver
            && self.is_drawn_or_over(Some(row.deliver_at))
            && self.messages.is_left_alone(row.id)
        {
            return None;
        }
        let VisibleRun { horizon, .. } = self.shown;
        let course = self.messages.course(step, row, horizon.step)?;
        let due = course.arrives();
        if self.is_drawn_or_over(due) {
            return None;
        }
        let ended =
            match due.filter(|at| *at <= horizon.time).map(|at| (at, self.messages.arrival(row.id, at))) {
                Some((_, Some(event))) if event.time <= self.scale.window.to => return None,
                Some((_, Some(event))) => Ended::by(event),
                // The message arrived, but its arrival event was evicted.
                Some((at, None)) if at < horizon.time => {
                    Ended { end: End::Arrived, at: (at, 1.0), arrived: None }
                }
                _ => course.stop(horizon.time, || self.messages.meets(row.id, step)),
            };
        let shows = ended.at.0 >= self.scale.window.from;
        self.arrow(row.id, row.kind, &course, &ended).filter(|_| shows)
    }

    /// Returns whether a message arriving at this time is drawn from its arrival event, or ended before the window.
    fn is_drawn_or_over(&self, arrives: Option<SimTime>) -> bool {
        let by_arrival = |at| !self.holes && at <= self.scale.window.to && at < self.shown.horizon.time;
        arrives.is_some_and(|at| at < self.scale.window.from || by_arrival(at))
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
