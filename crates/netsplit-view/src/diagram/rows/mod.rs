//! Gives each event its height: as high as its lane, its message and what is already drawn allow.
//!
//! Whatever is placed later keeps clear of what is there. `arrows` places the messages, and `words` the boxes and the
//! text. An arrow's end and its label are known only after other things have been placed, so they may find no room.
//! The layout is then repeated with more [`Reservations`].

mod arrows;
mod words;

use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::cuts::{self, Shape};
use super::layout::{Arrow, Diagram, LINE_HEIGHT, Span, SpanKind};
use super::marks::Marked;
use super::rect::RectIndex;
use super::snapshot;
use super::story::{Aspect, Change, Cut, Ending, Event, Story, TextStyle};
use crate::geometry::Point;

/// The least distance between two things on a lane.
const GAP: f64 = 3.0;
/// The least height of a wall.
const LEAST_WALL: f64 = 24.0;
/// After so long without an event, all lanes go on from the same height.
const SILENCE: SimDuration = SimDuration::from_millis(3);

/// The room that is kept free for one message. With both kinds, it cannot touch any box or words.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) struct Reservations {
    /// Its arrow runs down between two lanes until it arrives, instead of going straight.
    pub(crate) channel: bool,
    /// Its label has a row of its own, above the arrow's tail.
    pub(crate) label: bool,
}

/// The lower end of what is drawn on one lane.
#[derive(Clone, Default)]
struct Track {
    y: f64,
    /// Whether its last arrow leaves no room for a label right below it, on the left and on the right.
    is_crowded: [bool; 2],
    /// If the last thing on it is an arrival, how much of the lane is free above that.
    above_arrival: Option<f64>,
    /// A single message that it has sent last, and that may still leave later.
    movable: Option<usize>,
    /// Where its open request has begun, or its server has stopped.
    since: Option<(f64, SpanKind)>,
}

/// A diagram that lacks only the labels beside its arrows.
pub(crate) struct Placed {
    pub(crate) diagram: Diagram,
    /// All boxes and words.
    pub(crate) taken: RectIndex,
    /// The messages whose straight arrows touch one of those, or cross a cut although they are not in transit.
    pub(crate) blocked: Vec<usize>,
    /// For each group of messages, whether it has its label.
    pub(crate) is_labelled: Vec<bool>,
}

pub(crate) struct Rows<'a> {
    story: &'a Story,
    reserved: &'a [Reservations],
    diagram: Diagram,
    taken: RectIndex,
    blocked: Vec<usize>,
    is_labelled: Vec<bool>,
    shapes: Vec<Shape>,
    tracks: Vec<Track>,
    marked: Vec<Marked>,
    /// For each lane, whether a snapshot's cut passes it at some time.
    records: Vec<bool>,
    /// The arrows of this section whose place is decided.
    firm: Vec<usize>,
    /// The messages that are running down their channels, each with its place across the lanes.
    channels: Vec<(usize, f64)>,
    /// For each section, where its walls begin.
    wall_tops: Vec<f64>,
    /// Where the room of the lanes begins.
    left: f64,
    /// The lower end of the latest request that has ended.
    last_end: f64,
    /// The lower end of the arrows that have not reached a lane.
    last_loss: f64,
}

impl<'a> Rows<'a> {
    pub(crate) fn new(
        story: &'a Story,
        reserved: &'a [Reservations],
        mut diagram: Diagram,
        left: f64,
    ) -> Self {
        let nowhere = Point::default();
        let arrows = story.messages.iter();
        diagram.arrows = arrows
            .map(|it| Arrow { id: it.id, fate: it.fate, section: 0, from: nowhere, bends: None, to: nowhere })
            .collect();
        let mut records = vec![false; story.lanes.len()];
        for event in story.events().filter(|event| event.change == Change::Records) {
            records[story.lane_of(event.node)] = true;
        }
        Self {
            story,
            reserved,
            diagram,
            taken: RectIndex::default(),
            blocked: Vec::new(),
            is_labelled: vec![false; story.messages.len()],
            shapes: story.cuts.iter().map(|cut| cuts::shape(&story.lanes, cut)).collect(),
            tracks: vec![Track::default(); story.lanes.len()],
            marked: vec![Marked::default(); story.lanes.len()],
            records,
            firm: Vec::new(),
            channels: Vec::new(),
            wall_tops: Vec::new(),
            left,
            last_end: 0.0,
            last_loss: 0.0,
        }
    }

    /// Returns the height at which its text begins.
    pub(crate) fn begin_section(&mut self) -> f64 {
        self.firm.clear();
        self.level(self.diagram.height);
        self.diagram.height + 2.0
    }

    pub(crate) fn end_section(&mut self, mut bottom: f64) {
        // A wall must be seen even if nothing happens while it stands.
        let section = self.diagram.bands.len();
        let is_idle =
            |cut: &Cut| self.story.sections[cut.sections.clone()].iter().all(|it| it.events.is_empty());
        if self.story.cuts.iter().any(|cut| cut.sections.start == section && is_idle(cut)) {
            bottom += LEAST_WALL;
        }
        let band = [self.diagram.height, (bottom + GAP).ceil()];
        self.diagram.height = band[1];
        self.diagram.bands.push(band);
    }

    /// Ends a section that takes no room.
    pub(crate) fn skip_section(&mut self) {
        self.wall_tops.push(self.diagram.height);
        self.diagram.bands.push([self.diagram.height; 2]);
    }

    /// Raises the walls of the current section, and adds its events. Returns the lower edge of what it has drawn.
    pub(crate) fn add_events(&mut self, events: &[Event]) -> f64 {
        self.wall_tops.push(self.tracks.first().map_or(0.0, |track| track.y) + GAP);
        let messages = &self.story.messages;
        let arrive_together = |one: &Event, next: &Event| match (&one.change, &next.change) {
            (Change::Receives(first), Change::Receives(second)) => {
                (one.node, one.at.time, messages[*first].group)
                    == (next.node, next.at.time, messages[*second].group)
            }
            _ => false,
        };
        let mut time = events.first().map_or(SimTime::ZERO, |first| first.at.time);
        for group in events.chunk_by(arrive_together) {
            if group[0].at.time.since(std::mem::replace(&mut time, group[0].at.time)) > SILENCE {
                self.level(self.bottom());
            }
            self.add_group(group);
        }
        self.bottom() + 1.0
    }

    fn add_group(&mut self, group: &[Event]) {
        let (event, lane) = (&group[0], self.story.lane_of(group[0].node));
        self.fix(lane);
        match &event.change {
            Change::Sends(fan) => self.send(lane, fan),
            Change::Receives(_) => {
                let message =
                    |it: &Event| if let Change::Receives(index) = it.change { Some(index) } else { None };
                self.receive(lane, group.iter().filter_map(message).collect());
            }
            Change::Shows(Aspect::Discarded, cells) => {
                self.add_box(lane, event, Aspect::Discarded, cells);
                self.add_remark(lane, &TextStyle::Alarm.of(say!("discarded")));
            }
            Change::Shows(aspect, cells) => self.add_box(lane, event, *aspect, cells),
            Change::Becomes(status, words) => self.change_status(lane, *status, words),
            Change::Mark(remark) => {
                self.add_remark(lane, remark);
            }
            Change::Records => self.add_cut(lane),
            Change::BarBegins(_) => self.marked[lane].bar = Some(self.tracks[lane].y - 1.0),
            Change::BarEnds(_) => self.end_bar(lane, self.tracks[lane].y - 1.0),
            Change::Begins => {
                let top = (self.tracks[lane].y + 2.0 * GAP).max(self.last_end + GAP);
                self.tracks[lane].y = top;
                self.tracks[lane].since = Some((top, SpanKind::Request(Ending::Unserved)));
            }
            Change::Ends(ending) => {
                let y = if *ending == Ending::Unserved { self.bottom() } else { self.tracks[lane].y + GAP };
                self.last_end = self.last_end.max(y);
                self.tracks[lane].y = y;
                self.end_span(lane, y, Some(SpanKind::Request(*ending)));
            }
        }
    }

    /// Adds the spans that last to the end, and the cut of a snapshot.
    pub(crate) fn finish(mut self) -> Placed {
        self.diagram.height = self.diagram.height.max(2.0 * LINE_HEIGHT);
        for lane in 0..self.tracks.len() {
            self.end_span(lane, self.diagram.height, None);
            self.end_bar(lane, self.diagram.height);
        }
        for (cut, shape) in self.story.cuts.iter().zip(&self.shapes) {
            let heights = [self.wall_tops[cut.sections.start], self.diagram.bands[cut.sections.end - 1][1]];
            let spans = shape.spans(&self.diagram, cut.id, heights);
            self.diagram.spans.extend(spans);
        }
        let Self { mut diagram, taken, mut blocked, is_labelled, marked, .. } = self;
        blocked.extend(snapshot::add_cut(&mut diagram, &marked, &taken));
        Placed { diagram, taken, blocked, is_labelled }
    }

    fn x(&self, lane: usize) -> f64 {
        self.diagram.lanes[lane].x
    }

    /// The middle between a lane and the next.
    fn gutter(&self, lane: usize) -> f64 {
        self.x(lane) + self.diagram.pitch / 2.0
    }

    fn has_snapshot(&self) -> bool {
        self.records.contains(&true)
    }

    fn bottom(&self) -> f64 {
        self.tracks.iter().map(|track| track.y).fold(self.last_loss, f64::max)
    }

    /// Lets all lanes go on from one height.
    pub(crate) fn level(&mut self, y: f64) {
        for lane in 0..self.tracks.len() {
            self.go_on(lane, y);
        }
    }

    /// Lets a lane go on from a height, below whatever was last on it.
    fn go_on(&mut self, lane: usize, y: f64) -> &mut Track {
        let track = &mut self.tracks[lane];
        *track = Track { y, since: track.since, ..Track::default() };
        track
    }

    /// The cut passes above the message that has caused it. Below, that message would seem to come from its future.
    fn add_cut(&mut self, lane: usize) {
        let track = &mut self.tracks[lane];
        if track.above_arrival.is_none() {
            track.y += 3.0 * GAP;
        }
        let lift = track.above_arrival.map_or(GAP, |room| (room - GAP).min(5.0 * GAP));
        self.marked[lane].cut = Some(track.y - lift);
    }

    fn end_bar(&mut self, lane: usize, bottom: f64) {
        let x = self.x(lane);
        self.diagram.spans.extend(self.marked[lane].end_bar(x, bottom));
    }

    /// Ends a lane's span, if it has one. A request learns only now what kind it is.
    fn end_span(&mut self, lane: usize, bottom: f64, kind: Option<SpanKind>) {
        if let Some((top, begun)) = self.tracks[lane].since.take() {
            self.diagram.spans.push(Span { kind: kind.unwrap_or(begun), x: self.x(lane), top, bottom });
        }
    }
}
