//! Lays out plain messages. Each event is a dot, with its name on the left and its time on the right.
//!
//! An event is as high as its lane and its message allow, so concurrent events stand side by side, as in a textbook.

mod columns;
mod description;
mod frontier;
mod spread;

use netsplit_scenarios::sequence::transcript::messages::{
    self as stated, Entry, EventId, EventKind, Execution, Message, ProcessId,
};
use netsplit_sim::id::{Link, MessageId, WallId};
use netsplit_words::say;

use self::columns::{Block, Columns, PITCHES};
use self::description::description;
use self::spread::spread;
use super::figure::Figure;
use crate::diagram::cuts::{self, Shape};
use crate::diagram::fitted::LEADING;
use crate::diagram::layout::{Arrow, Diagram, LINE_HEIGHT, MARGIN, Span, SpanKind, Text};
use crate::diagram::rect::{RectIndex, TurnedRect};
use crate::diagram::story::{Cut, Fate, Remark, TextStyle};
use crate::diagram::{draw, labels};
use crate::geometry::Point;
use crate::svg::path_data::path;

/// The least distance between two events of a process. A cut passes halfway.
const STEP: f64 = 30.0;
/// The room between a dot and its words.
const BESIDE: f64 = 8.0;
/// How far a message to its own sender leaves the lane, and how far a cut passes the outer lanes.
const BULGE: f64 = 22.0;
/// An arrow that passes closer to a dot seems to end there.
const CLEARANCE: f64 = 8.0;
const DOT: f64 = 3.5;
/// What it costs if words cover others or leave the picture. A line through them costs one.
const COVERED: usize = 1_000;

/// Words stand in one line if that leaves them clear, and are stacked otherwise. If they still cover each other or
/// leave the picture, it is made wider than was asked.
pub(super) fn figure(execution: &Execution, width: f64) -> Figure {
    let roomy = columns::roomy(execution, width);
    let narrow = columns::narrow(execution, width);
    let is_wanted = roomy.diagram.width <= width || narrow.is_none();
    let mut best = is_wanted.then(|| spread(execution, &roomy));
    if let Some(narrow) = narrow.filter(|_| best.as_ref().is_none_or(|(_, cost)| *cost > 0)) {
        best = best.into_iter().chain([spread(execution, &narrow)]).min_by_key(|(_, cost)| *cost);
    }
    let wide = || spread(execution, &columns::roomy(execution, roomy.diagram.width + 2.0 * PITCHES[1]));
    best.filter(|(_, cost)| *cost < COVERED).unwrap_or_else(wide).0
}

pub(super) fn cut_name(execution: &Execution, cut: usize) -> String {
    if execution.cuts.len() == 1 { say!("cut").to_owned() } else { say!("cut {number}", number = cut + 1) }
}

struct Placer<'a> {
    execution: &'a Execution,
    columns: &'a Columns,
    /// The words of each event.
    blocks: &'a [Vec<Block>],
    diagram: Diagram,
    /// The height of the last thing on each lane.
    ends: Vec<f64>,
    /// How much lower than it could be each event is placed.
    lowered: &'a [f64],
    dots: Vec<Point>,
    /// Where processes crash and restart.
    notes: Vec<Point>,
    /// The arrows so far, each with the position of its message.
    arrows: Vec<(usize, Arrow)>,
    /// Since when each process is down.
    down: Vec<Option<f64>>,
    /// The partitions that stand, each with its top.
    walls: Vec<(Cut, Shape, f64)>,
    words: RectIndex,
    lines: RectIndex,
}

impl<'a> Placer<'a> {
    fn new(
        execution: &'a Execution,
        columns: &'a Columns,
        blocks: &'a [Vec<Block>],
        lowered: &'a [f64],
    ) -> Self {
        Self {
            execution,
            columns,
            blocks,
            diagram: columns.diagram.clone(),
            ends: vec![-STEP / 4.0; columns.lanes.len()],
            down: vec![None; columns.lanes.len()],
            lowered,
            dots: Vec::new(),
            notes: Vec::new(),
            arrows: Vec::new(),
            walls: Vec::new(),
            words: RectIndex::default(),
            lines: RectIndex::default(),
        }
    }

    fn x(&self, process: ProcessId) -> f64 {
        self.diagram.lanes[process].x
    }

    /// The room that an event keeps above and below itself for further lines of its words.
    fn reach(&self, id: EventId) -> f64 {
        self.blocks[id].iter().map(Block::extra_height).fold(0.0, f64::max)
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
                let (shape, top) = (cuts::shape(&self.columns.lanes, &cut), self.level());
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
        self.write_beside(at, &self.columns.block(words, 1.0));
        self.notes.push(at);
        at
    }

    fn add_event(&mut self, id: EventId) {
        let Execution { events, messages, .. } = self.execution;
        let process = events[id].process;
        let sent = Vec::from_iter(messages.iter().enumerate().filter(|(_, message)| message.send == id));
        let mut y = self.ends[process] + STEP + self.reach(id);
        // A message that arrives at once leaves no earlier than it must, or it would look like a late one. But
        // a cut must have room to pass between the ends of a message in transit.
        for (_, Message { to, fate, .. }) in &sent {
            let is_prompt = match fate {
                stated::Fate::Received(receive) => {
                    events[*receive].line == events[id].line
                        && !frontier::separates(self.execution, id, *receive)
                }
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
        self.ends[process] = dot.y + self.reach(id);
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
        let around = |dot: Point| TurnedRect::upright(dot, CLEARANCE, 2.0 * CLEARANCE);
        let touched = |dot: &Point| {
            let passes = |other: &&Point| {
                from.is_some_and(|from| {
                    (other.x - from.x) * (other.x - dot.x) < 0.0
                        && TurnedRect::of_line(from, *dot).overlaps(&around(**other))
                })
            };
            let passing =
                |line: &&TurnedRect| line.bounds()[0].x < dot.x - BULGE && line.bounds()[1].x > dot.x + BULGE;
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
        Link::new(self.columns.lanes[from].node, self.columns.lanes[to].node)
    }

    fn add_arrow(&mut self, index: usize, fate: Fate, mut to: Point) {
        let Message { send, to: receiver, .. } = self.execution.messages[index];
        let mut from = self.dots[send];
        if from.x == to.x {
            let corners = [from, from + Point::new(-BULGE, STEP / 3.0), to + Point::new(-BULGE, -STEP / 3.0)];
            self.keep_clear(&corners);
            self.diagram.marks.push(draw::line("diagram-arrow", path(&corners, false)));
            from = corners[2];
        }
        if !fate.is_lost() {
            to = to.towards(from, DOT / from.distance(to));
        }
        let link = self.link(self.execution.events[send].process, receiver);
        let id = MessageId { link, index: index as u32, copy: 0 };
        self.lines.add(TurnedRect::of_line(from, to));
        self.lines.add(TurnedRect::upright(to.towards(from, 4.0 / from.distance(to).max(1.0)), 8.0, 8.0));
        self.arrows.push((index, Arrow { id, fate, section: 0, from, bends: None, to }));
    }

    /// Lets words avoid a line.
    fn keep_clear(&mut self, corners: &[Point]) {
        corners.array_windows().for_each(|[from, to]| self.lines.add(TurnedRect::of_line(*from, *to)));
    }

    /// Writes words beside a place: on their side if they fit, and a little higher or lower if a line would cross them.
    /// Returns what that place costs.
    fn write_beside(&mut self, at: Point, block: &Block) -> usize {
        const SHIFTS: [f64; 11] = [0.0, -5.0, 5.0, -9.0, 9.0, -12.0, 12.0, -15.0, 15.0, -18.0, 18.0];
        // Further away, words may seem to belong to another event. That is better only than covering or losing them.
        const NEAR: f64 = 13.0;
        const HEIGHT: f64 = LINE_HEIGHT - 3.0;
        let (width, extra) = (block.width(), block.extra_height());
        let place = |side: f64, shift: f64| {
            let mut area = TurnedRect::upright(
                at + Point::new(side * (BESIDE + width / 2.0), shift),
                width,
                HEIGHT + extra,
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
        let cost = |area: &TurnedRect| {
            let [first, last] = area.bounds();
            let is_astray = first.x < 0.0
                || first.y < 0.0
                || last.x > self.diagram.width
                || (area.centre.x - at.x).abs() > (self.diagram.pitch / 2.0).max(BESIDE + width / 2.0 + 1.0)
                    && self.is_between_lanes(area.centre.x);
            COVERED * (usize::from(is_astray) + self.words.overlapping(area).count())
                + if (area.centre.y - at.y).abs() > NEAR + extra / 2.0 {
                    9
                } else {
                    self.lines.overlapping(area).count()
                }
        };
        // The middle of several lines is level with the place, or else their last or their first.
        let levels = &[0.0, -extra / 2.0, extra / 2.0][..if extra > 0.0 { 3 } else { 1 }];
        let shifts = || levels.iter().flat_map(|level| SHIFTS.map(|shift| level + shift));
        let sides = [block.side, -block.side].into_iter();
        let places = sides.flat_map(|side| shifts().map(move |shift| (side, shift)));
        let area =
            places.map(|(side, shift)| place(side, shift)).min_by_key(cost).unwrap_or(place(block.side, 0.0));
        let cost = cost(&area);
        self.words.add(area);
        let mut y = area.centre.y - extra / 2.0;
        for (words, own) in block.lines.iter().cloned() {
            let x = area.centre.x + ((width - own) / 2.0).copysign(at.x - area.centre.x);
            let area = TurnedRect::upright(Point::new(x, y), own, HEIGHT);
            self.diagram.texts.push(Text { words, area, is_flush_left: false, group: None });
            y += LEADING;
        }
        cost
    }

    fn is_between_lanes(&self, x: f64) -> bool {
        (self.x(0)..self.x(self.columns.lanes.len() - 1)).contains(&x)
    }

    /// Returns its corners, and adds to the costs of the events that make it cross a message in vain. Cuts that pass the
    /// same gap keep apart.
    fn add_cut(&mut self, number: usize, cut: &stated::Cut, costs: &mut [usize]) -> Vec<Point> {
        let passages = frontier::passages(self, cut);
        passages.iter().filter_map(|passage| passage.too_high).for_each(|id| costs[id] += 1);
        let corner = |(process, passage): (ProcessId, &frontier::Passage)| {
            let earlier = self.execution.cuts[..number].iter();
            let earlier = earlier.filter(|other| other.frontier[process] == cut.frontier[process]).count();
            Point::new(self.x(process), passage.y + [0.0, 4.0, -4.0][earlier % 3])
        };
        let mut corners = Vec::from_iter(passages.iter().enumerate().map(corner));
        corners.insert(0, corners[0] - Point::new(BULGE, 0.0));
        corners.push(corners[corners.len() - 1] + Point::new(BULGE, 0.0));
        self.keep_clear(&corners);
        let name = TextStyle::Note.of(cut_name(self.execution, number));
        self.write_beside(corners[0] + Point::new(BESIDE / 2.0, 0.0), &Block::line(name, -1.0));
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
        (0..self.columns.lanes.len()).for_each(|process| self.end_outage(process, self.diagram.height));
        let mut costs = vec![0; execution.events.len()];
        let cuts = execution.cuts.iter().enumerate();
        let cuts = Vec::from_iter(cuts.map(|(number, cut)| self.add_cut(number, cut, &mut costs)));
        for dot in &self.dots {
            self.words.add(TurnedRect::upright(*dot, 2.0 * DOT, 2.0 * DOT));
            self.diagram.marks.push(draw::disc("diagram-dot", *dot, DOT));
        }
        for (id, blocks) in self.blocks.iter().enumerate() {
            costs[id] += blocks.iter().map(|block| self.write_beside(self.dots[id], block)).sum::<usize>();
        }
        let classes = ["diagram-cut", "diagram-cut is-second", "diagram-cut is-third"].into_iter().cycle();
        for (corners, class) in cuts.iter().zip(classes) {
            let strokes = frontier::strokes(corners, &self.words);
            self.diagram.marks.push(draw::line(class, strokes.iter().map(|it| path(it, false)).collect()));
        }
        cuts.iter()
            .flat_map(|cut| cut.windows(2))
            .for_each(|ends| self.words.add(TurnedRect::of_line(ends[0], ends[1])));
        let label = |(place, (index, arrow)): (usize, &(usize, Arrow))| {
            let send = execution.messages[*index].send;
            // The lost copies of a message often end at the same wall, and then share a label.
            let is_alike = |(_, other): &(usize, Arrow)| {
                arrow.fate.is_lost() && other.from == arrow.from && other.to.x == arrow.to.x
            };
            (self.arrows.iter().position(is_alike).unwrap_or(place), execution.label(send))
        };
        let labels = Vec::from_iter(self.arrows.iter().enumerate().map(label));
        self.crossings().into_iter().for_each(|at| self.words.add(TurnedRect::upright(at, STEP, STEP / 2.0)));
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
