//! The places of boxes, marks and sentences. They keep clear of all that runs down the diagram, such as a lease's bar
//! or a message in its channel.

use netsplit_sim::run::Status;

use super::{GAP, Rows};
use crate::diagram::draw;
use crate::diagram::fitted::{Fitted, LEADING};
use crate::diagram::layout::{Arrow, LINE_HEIGHT, MARGIN, PlacedBox, SpanKind, Text, wrapped};
use crate::diagram::rect::TurnedRect;
use crate::diagram::story::{Aspect, Cell, Cut, Event, Remark, TextStyle};
use crate::geometry::Point;

const CELL_HEIGHT: f64 = 17.0;
/// How far words stay from the middle of a lane, which may have a bar.
const BESIDE: f64 = 6.0;
/// The disc with the number of a sentence, and the room that it takes.
const NUMBER_RADIUS: f64 = 8.0;
const NUMBER_WIDTH: f64 = 21.0;

impl Rows<'_> {
    /// The left and the right edge of the room for what stands on a lane.
    fn room(&self, lane: usize) -> [f64; 2] {
        let (x, reach) = (self.x(lane), self.diagram.pitch - BESIDE);
        let edges = [(x - reach).max(self.left + 2.0), (x + reach).min(self.diagram.width - 2.0)];
        let cut = (1..self.tracks.len()).filter(|_| self.has_snapshot()).map(|lane| self.gutter(lane - 1));
        narrowed(edges, x, self.channels.iter().map(|(_, x)| *x).chain(cut).collect(), GAP)
    }

    /// Whether a lane has a bar, which words would cut in two.
    fn has_bar(&self, lane: usize) -> bool {
        self.marked[lane].bar.is_some() || matches!(self.tracks[lane].since, Some((_, SpanKind::Request(_))))
    }

    /// The centre of the next free rectangle in a lane's room, as near to `x` as it can be. The lane goes on below it.
    fn find_room(&mut self, lane: usize, x: f64, width: f64, height: f64) -> Point {
        let [left, right] = self.room(lane);
        let x = x.max(left + width / 2.0).min(right - width / 2.0);
        let mut area =
            TurnedRect::upright(Point::new(x, self.tracks[lane].y + GAP + height / 2.0), width + 2.0, height);
        let lines = Vec::from_iter(self.nearby().flat_map(Arrow::areas));
        let is_hit = |area: &TurnedRect| {
            self.taken.overlapping(area).next().is_some() || lines.iter().any(|line| line.overlaps(area))
        };
        while is_hit(&TurnedRect { height: height + 1.0, ..area }) {
            area.centre.y += 2.0;
        }
        self.taken.add(area);
        self.go_on(lane, area.centre.y + height / 2.0);
        area.centre
    }

    /// The width up to which something on a lane need not be broken into lines, and the greatest that it can have.
    fn widths(&self, lane: usize) -> [f64; 2] {
        let [left, right] = self.room(lane);
        [(1.55 * self.diagram.pitch).min(right - left), right - left]
    }

    /// Cells that would reach the next lane's box continue in another row.
    pub(super) fn add_box(&mut self, lane: usize, event: &Event, aspect: Aspect, cells: &[Cell]) {
        let [wanted, room] = self.widths(lane);
        // A box hides a part of a wall only if its words do not fit beside it.
        let [left, right] = narrowed(self.room(lane), self.x(lane), self.walls(false), BESIDE - 1.0);
        let wanted = wanted.min(right - left);
        let (mut corner, mut size, mut areas) = (Point::default(), Point::default(), Vec::new());
        for cell in cells {
            let words = cell.fitted(wanted, room);
            let own = Point::new(cell.width_around(words.width), CELL_HEIGHT + words.extra_height());
            if corner.x > 0.0 && corner.x + own.x > room.min(self.diagram.pitch - 3.0 * GAP) {
                corner = Point::new(0.0, size.y + 1.0);
            }
            areas.push((corner, own));
            size = Point::new(size.x.max(corner.x + own.x), size.y.max(corner.y + own.y));
            corner.x += own.x + 1.0;
        }
        let x = self.x(lane).max(left + size.x / 2.0).min(right - size.x / 2.0);
        let origin =
            self.find_room(lane, if size.x <= right - left { x } else { self.x(lane) }, size.x, size.y)
                - size * 0.5;
        let is_stack = areas.iter().all(|(corner, _)| corner.x == 0.0);
        let placed = |(cell, (corner, own)): (&Cell, (Point, Point))| {
            let own = if is_stack { Point::new(size.x, own.y) } else { own };
            (cell.clone(), TurnedRect::upright(origin + corner + own * 0.5, own.x, own.y))
        };
        let cells = cells.iter().zip(areas).map(placed).collect();
        self.diagram.boxes.push(PlacedBox { node: event.node, step: event.at.step, aspect, cells });
    }

    pub(super) fn change_status(&mut self, lane: usize, status: Status, words: &str) {
        let style = if status == Status::Up { TextStyle::Note } else { TextStyle::Alarm };
        let words = style.of(words);
        let y = if status == Status::Crashed {
            self.add_crash(lane, &words)
        } else {
            self.add_remark(lane, &words)
        };
        self.end_span(lane, y, None);
        self.tracks[lane].since = match status {
            Status::Up => None,
            Status::Paused => Some((y, SpanKind::Paused)),
            Status::Crashed => Some((y, SpanKind::Crashed)),
        };
    }

    /// A crash is a cross on the lane, with its words beside it, or else below it. Returns the height of the cross.
    fn add_crash(&mut self, lane: usize, words: &Remark) -> f64 {
        const CROSS: f64 = 16.0;
        let (x, [left, right]) = (self.x(lane), self.room(lane));
        let sides = [(1.0, right - x - CROSS / 2.0), (-1.0, x - left - CROSS / 2.0)];
        let mut beside =
            sides.into_iter().map(|(side, room)| (side, Fitted::new(&words.text, words.style, room, room)));
        let centre =
            if let Some((side, fitted)) = beside.find(|(_, it)| it.lines.len() == 1 && it.scale > 0.9) {
                let width = fitted.width;
                let centre = self.find_room(lane, x + side * width / 2.0, width + CROSS, LEADING + 1.0);
                self.add_lines(fitted, words.style, centre + Point::new(side * CROSS / 2.0, 0.0), None);
                centre
            } else {
                let centre = self.find_room(lane, x, CROSS, LEADING - 1.0);
                self.add_remark(lane, words);
                centre
            };
        self.diagram.crashes.push(Point::new(x, centre.y));
        centre.y
    }

    /// Writes words on a lane, and returns the height of their middle.
    pub(super) fn add_remark(&mut self, lane: usize, remark: &Remark) -> f64 {
        if self.has_bar(lane) {
            return self.add_beside(lane, true, remark, 0.0, None);
        }
        let [wanted, room] = self.widths(lane);
        let words = Fitted::new(&remark.text, remark.style, wanted, room);
        let centre = self.find_room(lane, self.x(lane), words.width, LEADING + 1.0 + words.extra_height());
        self.add_lines(words, remark.style, centre, None);
        centre.y
    }

    /// Writes words beside a lane, so that they end no higher than `bottom`, and returns the height of their middle.
    /// If their side is too narrow, they reach across the lane, or stand on the other side of its bar.
    pub(super) fn add_beside(
        &mut self,
        lane: usize,
        mut is_right: bool,
        remark: &Remark,
        bottom: f64,
        group: Option<usize>,
    ) -> f64 {
        let (x, [left, right]) = (self.x(lane), self.room(lane));
        let side = |is_right| if is_right { right - x } else { x - left } - BESIDE;
        let fitted = |wanted, room| Fitted::new(&remark.text, remark.style, wanted, room);
        let words = if self.has_bar(lane) {
            let is_tight = fitted(side(is_right), side(is_right)).scale < 0.85;
            is_right ^= is_tight && side(!is_right) > side(is_right);
            fitted(side(is_right), side(is_right))
        } else {
            let beside = fitted(side(is_right), right - left);
            if beside.lines.len() > 2 { fitted(self.widths(lane)[0], right - left) } else { beside }
        };
        let height = LEADING + words.extra_height();
        self.tracks[lane].y = self.tracks[lane].y.max(bottom - height - GAP);
        let offset = (BESIDE + words.width / 2.0) * if is_right { 1.0 } else { -1.0 };
        let centre = self.find_room(lane, x + offset, words.width, height);
        self.add_lines(words, remark.style, centre, group);
        centre.y
    }

    fn add_lines(&mut self, words: Fitted, style: TextStyle, mut centre: Point, group: Option<usize>) {
        centre.y -= words.extra_height() / 2.0;
        for line in words.lines {
            let area = TurnedRect::upright(centre, words.scale * style.width(&line), LEADING);
            self.diagram.texts.push(Text { words: style.of(line), area, is_flush_left: false, group });
            centre.y += LEADING;
        }
    }

    /// The places of all that runs down the diagram here, apart from the lanes.
    fn uprights(&self) -> Vec<f64> {
        let lanes = 0..self.tracks.len();
        let mut all = Vec::from_iter(self.channels.iter().map(|(_, x)| *x));
        all.extend(lanes.clone().filter(|lane| self.has_bar(*lane)).map(|lane| self.x(lane)));
        let awaits = |lane: usize, other: usize| {
            self.records[lane] && self.marked[lane].cut.is_none() && self.marked[other].cut.is_some()
        };
        let has_cut = |lane: &usize| awaits(lane - 1, *lane) || awaits(*lane, lane - 1);
        all.extend(lanes.skip(1).filter(has_cut).map(|lane| self.gutter(lane - 1)));
        all.extend(self.walls(true));
        all
    }

    /// The places of the walls that stand here, and perhaps of the fences.
    fn walls(&self, with_fences: bool) -> Vec<f64> {
        let stands = |cut: &Cut| {
            cut.sections.start < self.wall_tops.len() && self.diagram.bands.len() < cut.sections.end
        };
        let standing = self.story.cuts.iter().zip(&self.shapes).filter(|(cut, _)| stands(cut));
        let spans = standing.flat_map(|(cut, shape)| shape.spans(&self.diagram, cut.id, [0.0; 2]));
        spans
            .filter(|span| with_fences || matches!(span.kind, SpanKind::Wall(_)))
            .map(|span| span.x)
            .collect()
    }

    /// The left edge and the width of the room for sentences between two edges: the first that is wide enough, or else
    /// the widest.
    fn room_for_sentences(&self, [left, right]: [f64; 2], unbroken: f64) -> [f64; 2] {
        const APART: f64 = 8.0;
        let uprights = self.uprights();
        let starts = uprights.iter().map(|x| x + APART).filter(|start| *start > left).chain([left]);
        let room = |start: f64| {
            let ends = uprights.iter().filter(|x| **x > start - APART + 0.1).map(|x| x - APART);
            [start, ends.fold(right, f64::min) - start]
        };
        let enough = unbroken.min(0.4 * (right - left));
        let best = starts.map(room).min_by_key(|[start, width]| (-width.min(enough) as i32, *start as i32));
        best.unwrap_or([left, right - left])
    }

    /// Writes sentences between two edges, after a disc with their number if they have one. Returns their lower edge.
    pub(crate) fn write(
        &mut self,
        remarks: &[Remark],
        number: Option<usize>,
        edges: [f64; 2],
        mut y: f64,
    ) -> f64 {
        if remarks.is_empty() {
            return y;
        }
        let indent = if number.is_some() { NUMBER_WIDTH } else { 0.0 };
        let unbroken = remarks.iter().map(|it| it.style.width(&it.text)).fold(0.0, f64::max) + indent + 1.0;
        let [left, room] = self.room_for_sentences([edges[0] + MARGIN, edges[1] - MARGIN], unbroken);
        if let Some(number) = number {
            let centre = Point::new(left + NUMBER_RADIUS, y + LINE_HEIGHT / 2.0);
            self.taken.add(TurnedRect::upright(centre, 2.0 * NUMBER_RADIUS, 2.0 * NUMBER_RADIUS));
            self.diagram.marks.extend(draw::numbered("diagram-point", centre, NUMBER_RADIUS, number));
        }
        for line in wrapped(remarks, room - indent) {
            let width = line.style.width(&line.text);
            let area = TurnedRect::upright(
                Point::new(left + indent + width / 2.0, y + LINE_HEIGHT / 2.0),
                width,
                LINE_HEIGHT,
            );
            self.taken.add(area);
            self.diagram.texts.push(Text { words: line, area, is_flush_left: true, group: None });
            y += LINE_HEIGHT;
        }
        y
    }
}

/// The part of a room that is around `x`, and keeps a distance from some upright lines.
fn narrowed([left, right]: [f64; 2], x: f64, uprights: Vec<f64>, distance: f64) -> [f64; 2] {
    uprights.into_iter().fold([left, right], |[left, right], upright| match upright < x {
        true => [left.max(upright + distance), right],
        false => [left, right.min(upright - distance)],
    })
}
