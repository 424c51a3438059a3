//! Lays out plain messages. Each event is a dot, with its name on the left and its time on the right.
//!
//! An event is as high as its lane and its message allow, so concurrent events stand side by side, as in a textbook.

use netsplit_scenarios::sequence::transcript::messages::{
    self as stated, Entry, EventId, EventKind, Execution, Message, ProcessId,
};
use netsplit_sim::id::{Link, MessageId, NodeId, WallId};
use netsplit_words::say;

use super::figure::Figure;
use crate::diagram::area::{Area, Areas};
use crate::diagram::cuts::{self, Shape};
use crate::diagram::layout::{Arrow, Diagram, LINE_HEIGHT, MARGIN, PlacedLane, Span, SpanKind, Text};
use crate::diagram::story::{Cut, Fate, Lane, Remark, TextStyle};
use crate::diagram::{draw, labels};
use crate::geometry::Point;
use crate::svg::path_data::path;

/// The least distance between two events of a process. A cut passes halfway.
const STEP: f64 = 30.0;
/// The least and the greatest distance between two lanes.
const PITCHES: [f64; 2] = [68.0, 160.0];
/// The room between a dot and its words.
const BESIDE: f64 = 8.0;
/// How far a message to its own sender leaves the lane, and how far a cut passes the outer lanes.
const BULGE: f64 = 22.0;
/// An arrow that passes closer to a dot seems to end there.
const CLEARANCE: f64 = 8.0;
const DOT: f64 = 3.5;
/// What it costs if words cover others or leave the picture. A line through them costs one.
const COVERED: usize = 1_000;

/// Events are moved down until no line runs through any words. If words still cover each other or leave the picture,
/// it is made wider than was asked.
pub(super) fn figure(execution: &Execution, width: f64) -> Figure {
    let (narrow, cost) = spread(execution, width);
    if cost < COVERED { narrow } else { spread(execution, narrow.diagram.width + 2.0 * PITCHES[1]).0 }
}

/// The best of a few attempts, with its cost. Each lowers the events that were crowded in the one before.
fn spread(execution: &Execution, width: f64) -> (Figure, usize) {
    const MOST_ATTEMPTS: usize = 16;
    /// All attempts together place no more events than this, so that a long text stays quick to edit.
    const MOST_PLACED: usize = 800;
    let mut lowered = vec![0.0; execution.events.len()];
    let mut attempt = || {
        let mut placer = Placer::new(execution, width, lowered.clone());
        execution.entries.iter().for_each(|entry| placer.add(entry));
        let (figure, costs) = placer.finish();
        lowered.iter_mut().zip(&costs).filter(|(_, cost)| **cost > 0).for_each(|(by, _)| *by += CLEARANCE);
        (figure, costs.iter().sum())
    };
    let mut best = attempt();
    for _ in 1..MOST_ATTEMPTS.min(MOST_PLACED / execution.events.len().max(1)) {
        if best.1 == 0 {
            break;
        }
        best = std::cmp::min_by_key(best, attempt(), |(_, cost)| *cost);
    }
    best
}

pub(super) fn cut_name(execution: &Execution, cut: usize) -> String {
    if execution.cuts.len() == 1 { say!("cut").to_owned() } else { say!("cut {number}", number = cut + 1) }
}

struct Placer<'a> {
    execution: &'a Execution,
    diagram: Diagram,
    lanes: Vec<Lane>,
    /// The height of the last thing on each lane.
    ends: Vec<f64>,
    /// How much lower than it could be each event is placed.
    lowered: Vec<f64>,
    dots: Vec<Point>,
    /// The arrows so far, each with the position of its message.
    arrows: Vec<(usize, Arrow)>,
    /// Since when each process is down.
    down: Vec<Option<f64>>,
    /// The partitions that stand, each with its top.
    walls: Vec<(Cut, Shape, f64)>,
    words: Areas,
    lines: Areas,
}

impl<'a> Placer<'a> {
    fn new(execution: &'a Execution, width: f64, lowered: Vec<f64>) -> Self {
        let lane = |(name, index): (&String, u16)| Lane { node: NodeId::server(index), name: name.clone() };
        let lanes = Vec::from_iter(execution.processes.iter().zip(0..).map(lane));
        Self {
            diagram: empty_diagram(execution, &lanes, width),
            ends: vec![-STEP / 4.0; lanes.len()],
            down: vec![None; lanes.len()],
            execution,
            lanes,
            lowered,
            dots: Vec::new(),
            arrows: Vec::new(),
            walls: Vec::new(),
            words: Areas::default(),
            lines: Areas::default(),
        }
    }

    fn x(&self, process: ProcessId) -> f64 {
        self.diagram.lanes[process].x
    }

    /// Lets all lanes go on from one height, and returns it.
    fn level(&mut self) -> f64 {
        let y = self.ends.iter().copied().fold(0.0, f64::max) + STEP / 2.0;
        self.ends.fill(y - STEP / 4.0);
        y
    }

    fn add(&mut self, entry: &Entry) {
        match entry {
            Entry::Event(id) => self.add_event(*id),
            Entry::Crash(process) => {
                let at = self.add_note(*process, TextStyle::Alarm.of(say!("crashed")));
                self.diagram.crashes.push(at);
                self.down[*process] = Some(at.y);
            }
            Entry::Restart(process) => {
                let at = self.add_note(*process, TextStyle::Note.of(say!("restarted")));
                self.end_outage(*process, at.y);
            }
            Entry::Partition(links) => {
                let cut = Cut { id: WallId(0), links: links.clone(), sections: 0..0 };
                let (shape, top) = (cuts::shape(&self.lanes, &cut), self.level());
                self.walls.push((cut, shape, top));
            }
            Entry::Heal => self.end_walls(),
        }
    }

    fn end_outage(&mut self, process: ProcessId, bottom: f64) {
        let x = self.x(process);
        self.diagram.spans.extend(self.down[process].take().map(|top| Span {
            kind: SpanKind::Crashed,
            x,
            top,
            bottom,
        }));
    }

    fn end_walls(&mut self) {
        let bottom = self.level();
        for (cut, shape, top) in std::mem::take(&mut self.walls) {
            let spans = shape.spans(&self.diagram, cut.id, [top, bottom]);
            self.diagram.spans.extend(spans);
        }
    }

    /// Writes a few words to the right of the next place on a lane, and returns that place.
    ///
    /// The place is below all earlier lines, and above all later ones. Otherwise a message that is lost for another
    /// reason could seem to be lost to a crash.
    fn add_note(&mut self, process: ProcessId, words: Remark) -> Point {
        let ends = self.ends.iter().copied().chain(self.arrows.iter().map(|(_, arrow)| arrow.to.y));
        let y = ends.fold(self.ends[process] + STEP / 2.0, f64::max) + STEP / 2.0;
        self.ends.fill(y - STEP / 2.0);
        self.ends[process] = y;
        let at = Point::new(self.x(process), self.ends[process]);
        self.write_beside(at, 1.0, words);
        at
    }

    fn add_event(&mut self, id: EventId) {
        let Execution { events, messages, .. } = self.execution;
        let process = events[id].process;
        let sent = Vec::from_iter(messages.iter().enumerate().filter(|(_, message)| message.send == id));
        let mut y = self.ends[process] + STEP;
        // A message that arrives at once leaves no earlier than it must, or it would look like a late one.
        for (_, Message { to, fate, .. }) in &sent {
            let is_prompt = match fate {
                stated::Fate::Received(receive) => events[*receive].line == events[id].line,
                fate => *fate == stated::Fate::Missed,
            };
            y = y.max(if is_prompt { self.ends[*to] + STEP - 1.5 * drop(process, *to) } else { 0.0 });
        }
        let from = if let EventKind::Receive(send) = events[id].kind {
            y = y.max(self.dots[send].y + drop(events[send].process, process));
            Some(self.dots[send])
        } else {
            None
        };
        let dot = self.clear_place(Point::new(self.x(process), y + self.lowered[id]), from);
        self.ends[process] = dot.y;
        self.dots.push(dot);
        if let Some(index) = messages.iter().position(|message| message.fate == stated::Fate::Received(id)) {
            self.add_arrow(index, Fate::Late, dot);
        }
        for (index, message) in sent {
            self.add_loss(index, message);
        }
    }

    /// A place at or a little below this one, where no arrow passes the dot, and its own arrow passes no other.
    fn clear_place(&self, least: Point, from: Option<Point>) -> Point {
        const TRIES: u8 = 8;
        let around = |dot: Point| Area::upright(dot, CLEARANCE, 2.0 * CLEARANCE);
        let touched = |dot: &Point| {
            let passes = |other: &&Point| {
                from.is_some_and(|from| {
                    (other.x - from.x) * (other.x - dot.x) < 0.0
                        && Area::of_line(from, *dot).overlaps(&around(**other))
                })
            };
            let passing =
                |line: &&Area| line.bounds()[0].x < dot.x - BULGE && line.bounds()[1].x > dot.x + BULGE;
            self.lines.overlapping(&around(*dot)).filter(passing).count()
                + self.dots.iter().filter(passes).count()
        };
        let places = (0..TRIES).map(|number| least + Point::new(0.0, CLEARANCE * f64::from(number)));
        places.min_by_key(touched).unwrap_or(least)
    }

    /// A message that never arrives ends at the wall in its way, or else just before its receiver.
    fn add_loss(&mut self, index: usize, &Message { send, to, fate }: &Message) {
        if matches!(fate, stated::Fate::Received(_) | stated::Fate::Kept) {
            return;
        }
        let (sender, start) = (self.execution.events[send].process, self.dots[send]);
        let link = self.link(sender, to);
        let wall = self.walls.iter().find(|(cut, ..)| cut.links.contains(&link)).map(|(_, shape, _)| shape);
        let x = if sender == to {
            start.x + BULGE
        } else {
            cuts::place_of_loss(&self.diagram, wall, [sender, to])
        };
        let share = if sender == to { 0.5 } else { (x - start.x) / (self.x(to) - start.x) };
        let mut end = Point::new(x, start.y + drop(sender, to) * share);
        if fate == stated::Fate::Missed {
            end.y = end.y.max(self.ends[to] + STEP / 2.0);
            self.ends[to] = end.y;
        }
        // Several that end at the same wall do so below each other.
        while self.arrows.iter().any(|(_, arrow)| arrow.to.distance(end) < CLEARANCE) {
            end.y += CLEARANCE;
        }
        self.ends[sender] = self.ends[sender].max(end.y - STEP / 2.0);
        self.add_arrow(
            index,
            if fate == stated::Fate::InTransit { Fate::InFlight } else { Fate::Withheld },
            end,
        );
    }

    fn link(&self, from: ProcessId, to: ProcessId) -> Link {
        Link::new(self.lanes[from].node, self.lanes[to].node)
    }

    fn add_arrow(&mut self, index: usize, fate: Fate, mut to: Point) {
        let Message { send, to: receiver, .. } = self.execution.messages[index];
        let mut from = self.dots[send];
        if from.x == to.x {
            let corners = [from, from + Point::new(-BULGE, STEP / 3.0), to + Point::new(-BULGE, -STEP / 3.0)];
            self.add_line("diagram-arrow", &corners);
            from = corners[2];
        }
        if !fate.is_lost() {
            to = to.towards(from, DOT / from.distance(to));
        }
        let link = self.link(self.execution.events[send].process, receiver);
        let id = MessageId { link, index: index as u32, copy: 0 };
        self.lines.add(Area::of_line(from, to));
        self.lines.add(Area::upright(to.towards(from, 4.0 / from.distance(to).max(1.0)), 8.0, 7.0));
        self.arrows.push((index, Arrow { id, fate, section: 0, from, bends: None, to }));
    }

    fn add_line(&mut self, class: &'static str, corners: &[Point]) {
        corners.windows(2).for_each(|ends| self.lines.add(Area::of_line(ends[0], ends[1])));
        self.diagram.marks.push(draw::line(class, path(corners, false)));
    }

    /// Writes words beside a place: on this side if they fit, and a little higher or lower if a line would cross them.
    /// Returns what that place costs.
    fn write_beside(&mut self, at: Point, side: f64, words: Remark) -> usize {
        const SHIFTS: [f64; 11] = [0.0, -5.0, 5.0, -9.0, 9.0, -12.0, 12.0, -15.0, 15.0, -18.0, 18.0];
        // Further away, words may seem to belong to another event. That is better only than covering or losing them.
        const NEAR: f64 = 13.0;
        let width = words.style.width(&words.text);
        let place = |side: f64, shift: f64| {
            let mut area = Area::upright(
                at + Point::new(side * (BESIDE + width / 2.0), shift),
                width,
                LINE_HEIGHT - 3.0,
            );
            // A time can follow the name of its event.
            let name = self
                .words
                .overlapping(&area)
                .find(|name| name.centre.y == area.centre.y && name.width < BULGE * 2.0)
                .copied();
            area.centre.x += name.map_or(0.0, |name| side * (name.width + BESIDE / 2.0));
            area
        };
        let cost = |area: &Area| {
            let [first, last] = area.bounds();
            let is_astray = first.x < 0.0
                || first.y < 0.0
                || last.x > self.diagram.width
                || (area.centre.x - at.x).abs() > (self.diagram.pitch / 2.0).max(BESIDE + width / 2.0 + 1.0)
                    && self.is_between_lanes(area.centre.x);
            COVERED * (usize::from(is_astray) + self.words.overlapping(area).count())
                + if (area.centre.y - at.y).abs() > NEAR { 9 } else { self.lines.overlapping(area).count() }
        };
        let places = [side, -side].into_iter().flat_map(|side| SHIFTS.map(|shift| place(side, shift)));
        let area = places.min_by_key(cost).unwrap_or(place(side, 0.0));
        let cost = cost(&area);
        self.words.add(area);
        self.diagram.texts.push(Text { words, area, is_flush_left: false, group: None });
        cost
    }

    fn is_between_lanes(&self, x: f64) -> bool {
        (self.x(0)..self.x(self.lanes.len() - 1)).contains(&x)
    }

    /// A cut passes each lane below the last event before it. Cuts that pass the same gap keep apart. Returns its corners.
    fn add_cut(&mut self, number: usize, cut: &stated::Cut) -> Vec<Point> {
        let corner = |(process, count): (ProcessId, &u32)| {
            let is_last = |event: &stated::Event| event.process == process && event.position() == *count;
            let last =
                self.execution.events.iter().position(is_last).map_or(-STEP / 4.0, |id| self.dots[id].y);
            let earlier = self.execution.cuts[..number]
                .iter()
                .filter(|other| other.frontier[process] == *count)
                .count();
            Point::new(self.x(process), last + STEP / 2.0 + [0.0, 4.0, -4.0][earlier % 3])
        };
        let mut corners = Vec::from_iter(cut.frontier.iter().enumerate().map(corner));
        corners.insert(0, corners[0] - Point::new(BULGE, 0.0));
        corners.push(corners[corners.len() - 1] + Point::new(BULGE, 0.0));
        self.add_line(["diagram-cut", "diagram-cut is-second", "diagram-cut is-third"][number % 3], &corners);
        self.write_beside(
            corners[0] + Point::new(BESIDE / 2.0, 0.0),
            -1.0,
            TextStyle::Note.of(cut_name(self.execution, number)),
        );
        let marked = self.arrows.iter().filter(|(index, _)| cut.from_future.contains(index));
        self.diagram
            .marks
            .extend(marked.map(|(_, it)| draw::line("diagram-from-future", path(&[it.from, it.to], false))));
        corners
    }

    /// Where two arrows cross. A label there could belong to either.
    fn crossings(&self) -> Vec<Point> {
        const NEARBY: usize = 16;
        let across = |one: Point, other: Point| one.x * other.y - one.y * other.x;
        let crossing = |one: &Arrow, other: &Arrow| {
            let (along, offset) = (other.to - other.from, other.from - one.from);
            let shares =
                [along, one.to - one.from].map(|it| across(offset, it) / across(one.to - one.from, along));
            shares
                .iter()
                .all(|share| (0.05..0.95).contains(share))
                .then(|| one.from.towards(one.to, shares[0]))
        };
        let with_earlier = |place: usize| {
            let earlier = self.arrows[..place].iter().rev().take(NEARBY);
            earlier.filter_map(move |(_, other)| crossing(&self.arrows[place].1, other))
        };
        (0..self.arrows.len()).flat_map(with_earlier).collect()
    }

    /// Also returns what the words of each event and the label of the message that it receives cost.
    fn finish(mut self) -> (Figure, Vec<usize>) {
        let execution = self.execution;
        self.end_walls();
        self.diagram.height = (self.level() + MARGIN).max(2.0 * STEP).ceil();
        (0..self.lanes.len()).for_each(|process| self.end_outage(process, self.diagram.height));
        let cuts =
            Vec::from_iter(execution.cuts.iter().enumerate().map(|(number, cut)| self.add_cut(number, cut)));
        for dot in &self.dots {
            self.words.add(Area::upright(*dot, 2.0 * DOT, 2.0 * DOT));
            self.diagram.marks.push(draw::disc("diagram-dot", *dot, DOT));
        }
        let mut costs = Vec::new();
        for (event, dot) in execution.events.iter().zip(self.dots.clone()) {
            let name = event.heading().map(|name| self.write_beside(dot, -1.0, TextStyle::Strong.of(name)));
            let time =
                event.time(execution.clocks).map(|it| self.write_beside(dot, 1.0, TextStyle::Clock.of(it)));
            costs.push(name.into_iter().chain(time).sum());
        }
        cuts.iter()
            .flat_map(|cut| cut.windows(2))
            .for_each(|ends| self.words.add(Area::of_line(ends[0], ends[1])));
        let label = |(place, (index, arrow)): (usize, &(usize, Arrow))| {
            let send = execution.messages[*index].send;
            // The lost copies of a message often end at the same wall, and then share a label.
            let is_alike = |(_, other): &(usize, Arrow)| {
                arrow.fate.is_lost() && other.from == arrow.from && other.to.x == arrow.to.x
            };
            (self.arrows.iter().position(is_alike).unwrap_or(place), execution.label(send))
        };
        let labels = Vec::from_iter(self.arrows.iter().enumerate().map(label));
        self.crossings().into_iter().for_each(|at| self.words.add(Area::upright(at, STEP, STEP / 2.0)));
        self.diagram.arrows = self.arrows.iter().map(|(_, arrow)| *arrow).collect();
        for place in labels::place(&mut self.diagram, &labels, self.words, 0.0) {
            let Message { send, fate, .. } = execution.messages[self.arrows[place].0];
            costs[if let stated::Fate::Received(receive) = fate { receive } else { send }] += 1;
        }
        let has_marked = execution.cuts.iter().any(|cut| !cut.from_future.is_empty());
        let legend = has_marked
            .then(|| TextStyle::Note.of(say!("A thick arrow leads from the future of a cut into its past.")));
        let notes = Vec::from_iter(legend);
        (Figure { diagram: self.diagram, dots: self.dots, notes, description: description(execution) }, costs)
    }
}

/// How far an arrow between two lanes falls at least.
fn drop(from: ProcessId, to: ProcessId) -> f64 {
    STEP + 8.0 * from.abs_diff(to).saturating_sub(1).min(4) as f64
}

/// The lanes, far enough apart for the words between them, and in the middle of the width.
fn empty_diagram(execution: &Execution, lanes: &[Lane], width: f64) -> Diagram {
    let widest = |style: TextStyle, words: &dyn Fn(EventId) -> Option<String>| {
        (0..execution.events.len()).filter_map(words).map(|words| style.width(&words)).fold(0.0, f64::max)
    };
    let name = widest(TextStyle::Strong, &|id| execution.events[id].heading());
    let label = widest(TextStyle::Label, &|id| Some(execution.label(id).to_owned()));
    let has_crash = execution.entries.iter().any(|entry| matches!(entry, Entry::Crash(_)));
    let note = if has_crash {
        TextStyle::Alarm.width(say!("crashed")).max(TextStyle::Note.width(say!("restarted")))
    } else {
        0.0
    };
    let time = widest(TextStyle::Clock, &|id| execution.events[id].time(execution.clocks)).max(note);
    let heading = lanes.iter().map(|lane| TextStyle::Strong.width(&lane.name)).fold(0.0, f64::max);
    let cut =
        execution.cuts.len().checked_sub(1).map(|last| TextStyle::Note.width(&cut_name(execution, last)));
    let edge = |words: f64| MARGIN + (BESIDE + words).max(heading / 2.0).max(BULGE + MARGIN);
    let gaps = lanes.len().saturating_sub(1) as f64;
    // Outside the outer lanes no arrow passes, so both words of an event go there if the width allows it.
    let fits = |outer: &f64| 2.0 * outer + gaps * (PITCHES[0] + time / 2.0) <= width;
    let outer = [edge(name + time + BESIDE / 2.0), edge(time)].into_iter().find(fits).unwrap_or(0.0);
    let left = edge(name.max(cut.map_or(0.0, |cut| cut + BULGE))).max(outer);
    let least =
        [PITCHES[0], name.max(time), label + BESIDE, heading + BESIDE].into_iter().fold(0.0, f64::max);
    // Without room on its right, the words of the last lane stand on its left.
    let has_room = left + gaps * least + edge(time) <= width;
    let right = if has_room { edge(time).max(outer) } else { edge(0.0) };
    let widest = PITCHES[1].max(name + time + 3.0 * BESIDE).max(label + 3.0 * BESIDE);
    let pitch = ((width - left - right) / gaps.max(1.0)).min(widest).max(least).floor();
    let needed = left + gaps * pitch + right;
    let width = needed.max(width.min(super::bars::LEAST_WIDTH)).ceil();
    let first = (left + (width - needed) / 2.0).round();
    let placed = |(lane, place): (&Lane, u16)| PlacedLane {
        node: lane.node,
        name: lane.name.clone(),
        x: first + pitch * f64::from(place),
    };
    Diagram { width, pitch, lanes: lanes.iter().zip(0..).map(placed).collect(), ..Diagram::default() }
}

/// A line for each event and each fault.
fn description(execution: &Execution) -> String {
    let name = |process: ProcessId| execution.processes[process].as_str();
    let sentence = |entry: &Entry| match entry {
        Entry::Event(id) => {
            let event = &execution.events[*id];
            let extras =
                event.heading().into_iter().chain(event.time(execution.clocks)).chain(deed(execution, *id));
            format!("{}: {}.", name(event.process), Vec::from_iter(extras).join(", "))
        }
        Entry::Crash(process) => format!("{}: {}.", name(*process), say!("crashed")),
        Entry::Restart(process) => format!("{}: {}.", name(*process), say!("restarted")),
        Entry::Partition(_) => say!("A partition begins.").to_owned(),
        Entry::Heal => say!("All cuts end.").to_owned(),
    };
    Vec::from_iter(execution.entries.iter().map(sentence)).join("\n")
}

/// What an event sends or receives.
fn deed(execution: &Execution, id: EventId) -> Option<String> {
    let receiver = |message: &Message| match (message.fate, &execution.processes[message.to]) {
        (stated::Fate::Received(_) | stated::Fate::Kept, name) => name.clone(),
        (stated::Fate::InTransit, name) => say!("{name} (in flight)", name),
        (_, name) => say!("{name} (lost)", name),
    };
    let label = Some(execution.label(id)).filter(|label| !label.is_empty()).unwrap_or("…");
    match execution.events[id].kind {
        EventKind::Internal => None,
        EventKind::Send(_) => {
            let receivers = execution.messages.iter().filter(|message| message.send == id).map(receiver);
            Some(say!(
                "sends “{label}” to {receivers}",
                label,
                receivers = Vec::from_iter(receivers).join(", ")
            ))
        }
        EventKind::Receive(send) => Some(say!(
            "receives “{label}” from {name}",
            label,
            name = execution.processes[execution.events[send].process]
        )),
    }
}
