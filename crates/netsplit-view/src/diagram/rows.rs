//! Gives each event its height: as high as its lane, its message and what is already drawn allow.
//!
//! A longer arrow is flatter, so the arrows of a fan pass above each other's ends and boxes. Equal answers that
//! arrive together end in one point, so that they do not cross.

use netsplit_sim::run::Status;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::say;

use super::area::{Area, Areas};
use super::cuts::{self, Shape};
use super::layout::{Arrow, Diagram, LINE_HEIGHT, PlacedBox, Span, SpanKind, Text};
use super::marks::{self, Marked};
use super::story::{Aspect, Cell, Change, Cut, Ending, Event, Fate, Remark, Story, TextStyle};
use crate::geometry::Point;
use crate::svg::element::Content;

/// The least distance between two things on a lane.
const GAP: f64 = 3.0;
/// The least distance between an event and an arrow that only passes its lane.
const CLEARANCE: f64 = 4.5;
/// The room that a label needs above its arrow.
const LABEL_ROOM: f64 = 16.0;
const CELL_HEIGHT: f64 = 17.0;
/// The least height of a wall.
const LEAST_WALL: f64 = 24.0;
/// Only so many of the latest arrows can be near a new event.
const NEARBY_ARROWS: usize = 96;
/// After so long without an event, all lanes go on from the same height.
const SILENCE: SimDuration = SimDuration::from_millis(3);

/// The lower end of what is drawn on one lane.
#[derive(Clone, Default)]
struct Track {
    y: f64,
    /// Whether its last arrow leaves no room for a label right below it, on the left and on the right.
    is_crowded: [bool; 2],
    /// How much room an arrow needs below it to pass its box.
    overhang: f64,
    /// If the last thing on it is an arrival, how much of the lane is free above that.
    above_arrival: Option<f64>,
    /// A single message that it has sent last, and that may still leave later.
    movable: Option<usize>,
    /// Where its open request has begun, or its server has stopped.
    since: Option<(f64, SpanKind)>,
}

pub(crate) struct Rows<'a> {
    story: &'a Story,
    diagram: Diagram,
    shapes: Vec<Shape>,
    tracks: Vec<Track>,
    marked: Vec<Marked>,
    /// The arrows of this section whose place is decided.
    firm: Vec<usize>,
    /// All boxes and words.
    taken: Areas,
    /// Where the room of the lanes begins.
    left: f64,
    /// The lower end of the latest request that has ended.
    last_end: f64,
    /// The lower end of the lost messages.
    last_loss: f64,
}

impl<'a> Rows<'a> {
    pub(crate) fn new(story: &'a Story, mut diagram: Diagram, left: f64) -> Self {
        let nowhere = Point::default();
        let arrows = story.messages.iter();
        diagram.arrows = arrows
            .map(|it| Arrow { id: it.id, fate: it.fate, section: 0, from: nowhere, to: nowhere })
            .collect();
        Self {
            story,
            diagram,
            shapes: story.cuts.iter().map(|cut| cuts::shape(&story.lanes, cut)).collect(),
            tracks: vec![Track::default(); story.lanes.len()],
            marked: vec![Marked::default(); story.lanes.len()],
            firm: Vec::new(),
            taken: Areas::default(),
            left,
            last_end: 0.0,
            last_loss: 0.0,
        }
    }

    pub(crate) fn width(&self) -> f64 {
        self.diagram.width
    }

    /// Returns the height at which its text begins.
    pub(crate) fn begin_section(&mut self) -> f64 {
        self.firm.clear();
        self.level(self.diagram.height);
        self.diagram.height + 2.0
    }

    pub(crate) fn end_section(&mut self, mut bottom: f64) {
        // The words of its line can hide a wall, which must be seen even if nothing happens while it stands.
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
        self.diagram.bands.push([self.diagram.height; 2]);
    }

    pub(crate) fn add_marks(&mut self, marks: impl IntoIterator<Item = Content>) {
        self.diagram.marks.extend(marks);
    }

    pub(crate) fn add_text(&mut self, text: Text) {
        self.taken.add(text.area);
        self.diagram.texts.push(text);
    }

    /// Returns the lower edge of what it has drawn.
    pub(crate) fn add_events(&mut self, events: &[Event]) -> f64 {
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
                self.add_remark(lane, TextStyle::Alarm.of(say!("discarded")));
            }
            Change::Shows(aspect, cells) => self.add_box(lane, event, *aspect, cells),
            Change::Becomes(status, words) => self.change_status(lane, *status, words),
            Change::Mark(remark) => self.add_remark(lane, remark.clone()),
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

    /// Adds the spans that last to the end, and returns the diagram with the room that its boxes and words take.
    pub(crate) fn finish(mut self) -> (Diagram, Areas) {
        self.diagram.height = self.diagram.height.max(2.0 * LINE_HEIGHT);
        for lane in 0..self.tracks.len() {
            self.end_span(lane, self.diagram.height, None);
            self.end_bar(lane, self.diagram.height);
        }
        self.diagram.cut = marks::cut(&self.diagram, &self.marked);
        for (cut, shape) in self.story.cuts.iter().zip(&self.shapes) {
            let top = self.diagram.bands[cut.sections.start][0] + GAP;
            let bottom = self.diagram.bands[cut.sections.end - 1][1];
            let spans = shape.spans(&self.diagram, cut.id, [top, bottom]);
            self.diagram.spans.extend(spans);
        }
        (self.diagram, self.taken)
    }

    fn x(&self, lane: usize) -> f64 {
        self.diagram.lanes[lane].x
    }

    fn ends(&self, message: usize) -> [usize; 2] {
        let link = self.story.messages[message].id.link;
        [link.from, link.to].map(|node| self.story.lane_of(node))
    }

    fn bottom(&self) -> f64 {
        self.tracks.iter().map(|track| track.y).fold(self.last_loss, f64::max)
    }

    /// Lets all lanes go on from one height.
    pub(crate) fn level(&mut self, y: f64) {
        for track in &mut self.tracks {
            *track = Track { y, since: track.since, ..Track::default() };
        }
    }

    fn send(&mut self, lane: usize, fan: &[usize]) {
        let is_towards = |is_right| fan.iter().any(|message| (self.ends(*message)[1] > lane) == is_right);
        let has_sent = [false, true].map(is_towards);
        let track = &self.tracks[lane];
        let is_below_arrow = (0..2).any(|side| has_sent[side] && track.is_crowded[side]);
        let mut y = track.y + if is_below_arrow { LABEL_ROOM } else { CLEARANCE };
        y = y.max(self.diagram.height + LABEL_ROOM - 2.0 * GAP);
        let is_single = matches!(fan, [only] if self.story.messages[*only].fate == Fate::Arrives);
        let is_movable = is_single && !self.story.lanes[lane].node.is_client();
        if !is_movable {
            y = fan.iter().map(|message| self.least_start(*message, true)).fold(y, f64::max);
        }
        y = self.clear_of_arrows(lane, y);
        let mut ends_in_use = Vec::new();
        for &message in fan {
            self.start_arrow(message, y, &mut ends_in_use);
        }
        let movable = is_movable.then_some(fan[0]);
        self.tracks[lane] =
            Track { y, is_crowded: has_sent, movable, since: self.tracks[lane].since, ..Track::default() };
        self.firm.extend(fan.iter().filter(|it| !is_movable && self.story.messages[**it].fate != Fate::Late));
    }

    /// Gives an arrow its usual slope. Lost ones that end at the same wall do so below each other.
    fn start_arrow(&mut self, message: usize, y: f64, ends_in_use: &mut Vec<f64>) {
        let [from, to] = self.ends(message);
        let (start, mut end) = (Point::new(self.x(from), y), Point::new(self.x(to), y + drop(from, to)));
        if self.story.messages[message].fate.is_lost() {
            let x = self.place_of_loss(message);
            let earlier = ends_in_use.iter().filter(|used| **used == x).count();
            end = start.towards(end, (x - start.x) / (end.x - start.x));
            if earlier > 0 {
                end.y = self.last_loss + 2.0 * GAP;
            }
            ends_in_use.push(x);
            self.last_loss = self.last_loss.max(end.y + CLEARANCE);
        }
        let section = self.diagram.bands.len();
        let arrow = &mut self.diagram.arrows[message];
        *arrow = Arrow { section, from: start, to: end, ..*arrow };
    }

    fn place_of_loss(&self, message: usize) -> f64 {
        let (link, section) = (self.story.messages[message].id.link, self.diagram.bands.len());
        let mut cuts = self.story.cuts.iter().zip(&self.shapes);
        let cut = cuts.find(|(cut, _)| cut.sections.contains(&section) && cut.links.contains(&link));
        cuts::place_of_loss(&self.diagram, cut.map(|(_, shape)| shape), self.ends(message))
    }

    /// The height from which an arrow passes below all that is on the lanes in its way, and perhaps on its receiver's.
    fn least_start(&self, message: usize, counts_receiver: bool) -> f64 {
        let [from, to] = self.ends(message);
        let passed =
            (from.min(to)..=from.max(to)).filter(|lane| *lane != from && (counts_receiver || *lane != to));
        let least = |lane: usize| {
            let share = from.abs_diff(lane) as f64 / from.abs_diff(to) as f64;
            self.tracks[lane].y + CLEARANCE + 1.0 - drop(from, to) * share
        };
        passed.map(least).fold(0.0, f64::max)
    }

    /// The first height from this one on at which no arrow passes a lane.
    fn clear_of_arrows(&self, lane: usize, mut y: f64) -> f64 {
        let x = self.x(lane);
        let passing = |&Arrow { from, to, .. }: &Arrow| {
            let share = (x - from.x) / (to.x - from.x);
            (share > 0.0 && share < 1.0).then(|| from.towards(to, share).y)
        };
        while let Some(near) = self.nearby().filter_map(passing).find(|it| (it - y).abs() < CLEARANCE - 0.1) {
            y = near + CLEARANCE;
        }
        y
    }

    fn nearby(&self) -> impl Iterator<Item = &Arrow> {
        self.firm.iter().rev().take(NEARBY_ARROWS).map(|message| &self.diagram.arrows[*message])
    }

    /// Lets a lane's movable message leave no higher than this.
    fn move_start(&mut self, lane: usize, message: usize, least: f64) {
        let y = self.clear_of_arrows(lane, self.tracks[lane].y.max(least));
        self.tracks[lane].y = y;
        self.start_arrow(message, y, &mut Vec::new());
    }

    /// Decides where a lane's movable message leaves, because something follows it there.
    fn fix(&mut self, lane: usize) {
        if let Some(message) = self.tracks[lane].movable.take() {
            self.move_start(lane, message, self.least_start(message, true));
            self.firm.push(message);
        }
    }

    fn receive(&mut self, lane: usize, mut messages: Vec<usize>) {
        tiny_sort::stable::sort_by_key(&mut messages, |message| self.ends(*message)[0].abs_diff(lane));
        let movable = messages.iter().map(|message| (self.ends(*message)[0], *message));
        let movable = Vec::from_iter(movable.filter(|(from, it)| self.tracks[*from].movable == Some(*it)));
        for &(from, message) in &movable {
            self.move_start(from, message, self.least_start(message, false));
        }
        let is_late = messages.iter().any(|message| self.story.messages[*message].fate == Fate::Late);
        let Track { y, overhang, .. } = self.tracks[lane];
        let least = y + if is_late { LABEL_ROOM } else { (GAP + overhang).max(2.0 * GAP) };
        let mut y = messages.iter().map(|message| self.diagram.arrows[*message].to.y).fold(least, f64::max);
        for &(from, message) in &movable {
            // An answer that had to wait for its turn leaves later, or it would look like a late one.
            self.move_start(from, message, y - 1.5 * drop(from, lane));
            self.tracks[from].movable = None;
            y = y.max(self.diagram.arrows[message].to.y);
        }
        y = self.clear_of_arrows(lane, y);
        if is_late {
            y = self.clear_way(messages[0], y);
        }
        messages.iter().for_each(|message| self.diagram.arrows[*message].to.y = y);
        self.firm.extend(movable.iter().map(|(_, message)| message));
        // A client's arrow across other lanes is nearly level.
        let is_level = |is_right: bool| {
            let mut senders = messages.iter().map(|message| self.ends(*message)[0]);
            senders.any(|from| {
                self.story.lanes[from].node.is_client()
                    && from.abs_diff(lane) > 1
                    && (from > lane) == is_right
            })
        };
        let is_crowded = [false, true].map(is_level);
        let above_arrival = Some(y - self.tracks[lane].y);
        self.tracks[lane] =
            Track { y, is_crowded, above_arrival, since: self.tracks[lane].since, ..Track::default() };
    }

    /// A late arrow that passes an event on another lane seems to end there. Arriving a little later may avoid that.
    fn clear_way(&self, message: usize, least: f64) -> f64 {
        const TRIES: u8 = 12;
        /// Where a longer arrow passes a lane hardly depends on its end.
        const LONGEST: f64 = 800.0;
        let Arrow { from, to, .. } = self.diagram.arrows[message];
        if least - from.y > LONGEST {
            return least;
        }
        let is_between = |at: &Point| (at.x - from.x) * (at.x - to.x) < 0.0 && at.y > from.y;
        let ends =
            Vec::from_iter(self.diagram.arrows.iter().flat_map(|it| [it.from, it.to]).filter(is_between));
        let touched = |y: &f64| {
            let line = Area::of_line(from, Point::new(to.x, *y));
            let near = ends.iter().filter(|end| Area::upright(**end, 8.0, 12.0).overlaps(&line));
            2 * near.count() + self.taken.overlapping(&line).count()
        };
        (0..TRIES).map(|number| least + 2.0 * GAP * f64::from(number)).min_by_key(touched).unwrap_or(least)
    }

    /// The centre of the next free rectangle on a lane, or beside it by an offset. The lane goes on below it.
    fn find_room(&mut self, lane: usize, offset: f64, width: f64, height: f64) -> Point {
        let x =
            (self.x(lane) + offset).max(self.left + width / 2.0).min(self.diagram.width - width / 2.0 - GAP);
        let mut area =
            Area::upright(Point::new(x, self.tracks[lane].y + GAP + height / 2.0), width + 2.0, height);
        let is_hit = |area: &Area| {
            let hits = |arrow: &Arrow| {
                Area::of_line(arrow.from, arrow.to).overlaps(area)
                    || arrow.fate.is_lost() && Area::upright(arrow.to, 8.0, 8.0).overlaps(area)
            };
            self.taken.overlapping(area).next().is_some() || self.nearby().any(hits)
        };
        while is_hit(&Area { height: height + 2.0, ..area }) {
            area.centre.y += 2.0;
        }
        self.taken.add(area);
        let y = area.centre.y + height / 2.0;
        let overhang = width / 2.0 * 1.5 * drop(0, 1) / self.diagram.pitch;
        self.tracks[lane] = Track { y, overhang, since: self.tracks[lane].since, ..Track::default() };
        area.centre
    }

    /// Cells that would reach the next lane's box continue in another row.
    fn add_box(&mut self, lane: usize, event: &Event, aspect: Aspect, cells: &[Cell]) {
        let (mut corner, mut width, mut corners) = (Point::default(), 0.0_f64, Vec::new());
        for cell in cells {
            if corner.x > 0.0 && corner.x + cell.width() > self.diagram.pitch - 3.0 * GAP {
                corner = Point::new(0.0, corner.y + CELL_HEIGHT + 1.0);
            }
            corners.push(corner);
            width = width.max(corner.x + cell.width());
            corner.x += cell.width() + 1.0;
        }
        let height = corner.y + CELL_HEIGHT;
        let origin = self.find_room(lane, 0.0, width, height) - Point::new(width, height) * 0.5;
        let is_stack = corners.iter().all(|corner| corner.x == 0.0);
        let placed = |(cell, corner): (&Cell, Point)| {
            let width = if is_stack { width } else { cell.width() };
            let centre = origin + corner + Point::new(width, CELL_HEIGHT) * 0.5;
            (cell.clone(), Area::upright(centre, width, CELL_HEIGHT))
        };
        let cells = cells.iter().zip(corners).map(placed).collect();
        self.diagram.boxes.push(PlacedBox { node: event.node, step: event.at.step, aspect, cells });
    }

    /// A crash is a cross on the lane, with its words on the side that has more room.
    fn change_status(&mut self, lane: usize, status: Status, words: &str) {
        const CROSS: f64 = 16.0;
        let style = if status == Status::Up { TextStyle::Note } else { TextStyle::Alarm };
        let (width, height) = (style.width(words), LINE_HEIGHT - 1.0);
        let centre = if status == Status::Crashed {
            let side = if self.x(lane) + width + CROSS > self.diagram.width { -1.0 } else { 1.0 };
            let centre = self.find_room(lane, side * width / 2.0, width + CROSS, height);
            self.diagram.crashes.push(Point::new(self.x(lane), centre.y));
            centre + Point::new(side * CROSS / 2.0, 0.0)
        } else {
            self.find_room(lane, 0.0, width, height)
        };
        self.add_words(style.of(words), centre);
        self.end_span(lane, centre.y, None);
        self.tracks[lane].since = match status {
            Status::Up => None,
            Status::Paused => Some((centre.y, SpanKind::Paused)),
            Status::Crashed => Some((centre.y, SpanKind::Crashed)),
        };
    }

    fn add_remark(&mut self, lane: usize, remark: Remark) {
        let centre = self.find_room(lane, 0.0, remark.style.width(&remark.text), LINE_HEIGHT - 1.0);
        self.add_words(remark, centre);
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

    fn add_words(&mut self, words: Remark, centre: Point) {
        let area = Area::upright(centre, words.style.width(&words.text), LINE_HEIGHT - 1.0);
        self.diagram.texts.push(Text { words, area, is_flush_left: false, group: None });
    }

    /// Ends a lane's span, if it has one. A request learns only now what kind it is.
    fn end_span(&mut self, lane: usize, bottom: f64, kind: Option<SpanKind>) {
        if let Some((top, begun)) = self.tracks[lane].since.take() {
            self.diagram.spans.push(Span { kind: kind.unwrap_or(begun), x: self.x(lane), top, bottom });
        }
    }
}

/// How far an arrow between two lanes falls.
fn drop(from: usize, to: usize) -> f64 {
    match from.abs_diff(to) {
        0 | 1 => 16.0,
        2 => 20.0,
        more => 16.0 + 2.5 * more as f64,
    }
}
