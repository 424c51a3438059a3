//! Where everything is, in pixels. This file decides the columns and sets the text beside the lanes.

use netsplit_sim::id::{MessageId, NodeId, Step, WallId};

use super::area::Area;
use super::rows::Rows;
use super::story::{Aspect, Cell, Change, Ending, Fate, Lane, Numbered, Remark, Section, Story, TextStyle};
use super::{draw, labels};
use crate::geometry::Point;
use crate::svg::element::Content;
use crate::svg::measure::{self, Weight};

/// The size of all text but subscripts, which is 9 points where the diagram has its [print width](crate::picture::PRINT_WIDTH).
pub(crate) const FONT_SIZE: f64 = 12.0;
/// A subscript that is nearly as large as its value would be read as a further digit.
pub(crate) const SUBSCRIPT_SIZE: f64 = 9.0;
/// How far its baseline is below that of the value.
pub(crate) const SUBSCRIPT_DROP: f64 = 3.5;
/// The distance between two lines of text.
pub(crate) const LINE_HEIGHT: f64 = 15.0;
/// The height of the row of names above the lanes.
pub const HEAD_HEIGHT: f64 = 24.0;
pub(crate) const MARGIN: f64 = 6.0;
/// The least distance between two lanes, the one below which no text stands beside them, and the greatest.
const PITCHES: [f64; 3] = [56.0, 68.0, 144.0];
/// The least and the greatest width of the text beside the lanes.
const TEXT_COLUMN: [f64; 2] = [140.0, 200.0];
/// Longer remarks would push the lines apart, so they go below the arrows.
const MOST_LINES_BESIDE: usize = 7;
/// The disc with the number of a sentence, and the room that it takes.
const NUMBER_RADIUS: f64 = 8.0;
const NUMBER_WIDTH: f64 = 21.0;
/// Sentences need more room than lines do.
const SENTENCE_COLUMN: [f64; 2] = [180.0, 260.0];

/// A story with a place for everything.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    /// Its width, which is more than was asked for only if the lanes need that.
    pub width: f64,
    /// The height of its lanes.
    pub height: f64,
    /// The distance between two lanes.
    pub pitch: f64,
    /// The lanes, from left to right.
    pub lanes: Vec<PlacedLane>,
    /// The upper and the lower edge of each section.
    pub bands: Vec<[f64; 2]>,
    /// An arrow for each message of the story.
    pub arrows: Vec<Arrow>,
    /// The boxes on the lanes.
    pub boxes: Vec<PlacedBox>,
    /// All words that are in no box.
    pub texts: Vec<Text>,
    /// What lasts for a while.
    pub spans: Vec<Span>,
    /// The places at which servers crash.
    pub crashes: Vec<Point>,
    /// The lines that lead from an arrow to a label which has found no room beside it.
    pub leaders: Vec<[Point; 2]>,
    /// The straight parts of a snapshot's cut.
    pub cut: Vec<[Point; 2]>,
    /// What only a transcript has, such as dots, cuts and bars. It is drawn above the arrows.
    pub marks: Vec<Content>,
}

/// A lane.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedLane {
    /// Its server or client.
    pub node: NodeId,
    /// The name above it.
    pub name: String,
    /// Its place.
    pub x: f64,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    /// Its id.
    pub id: MessageId,
    /// What became of it.
    pub fate: Fate,
    /// The section that sends it.
    pub section: usize,
    /// Where it leaves its sender's lane.
    pub from: Point,
    /// Where it arrives, or is lost.
    pub to: Point,
}

/// A part of a server's state.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacedBox {
    /// The server.
    pub node: NodeId,
    /// The step after which it is so.
    pub step: Step,
    /// The part.
    pub aspect: Aspect,
    /// Its cells.
    pub cells: Vec<(Cell, Area)>,
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The words, and how they are set.
    pub words: Remark,
    /// The room that they take.
    pub area: Area,
    /// Whether they begin at its left edge. Otherwise they are centred.
    pub is_flush_left: bool,
    /// For a label, the [group](super::story::Message::group) of its messages.
    pub group: Option<usize>,
}

/// Something that lasts for a while.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    /// What it is.
    pub kind: SpanKind,
    /// Its place across the lanes.
    pub x: f64,
    /// Where it begins.
    pub top: f64,
    /// Where it ends.
    pub bottom: f64,
}

/// What lasts for a while.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SpanKind {
    /// A server is down.
    Crashed,
    /// A server is paused.
    Paused,
    /// A client waits.
    Request(Ending),
    /// A server grants something for a limited time, such as a lease.
    Bar,
    /// Nothing passes between two lanes.
    Wall(WallId),
    /// One side of a lane that is cut off from some others.
    Fence(WallId),
}

impl TextStyle {
    pub(crate) fn width(self, text: &str) -> f64 {
        measure::ample_width(text, FONT_SIZE, self.weight())
    }

    pub(crate) fn weight(self) -> Weight {
        if matches!(self, Self::Strong | Self::Alarm) { Weight::Strong } else { Weight::Plain }
    }
}

pub(crate) fn subscript_width(digits: &str) -> f64 {
    measure::ample_width(digits, SUBSCRIPT_SIZE, Weight::Plain) + 1.0
}

impl Cell {
    pub(crate) fn subscript_width(&self) -> f64 {
        self.subscript.map_or(0.0, |epoch| subscript_width(&epoch.to_string()))
    }

    pub(crate) fn width(&self) -> f64 {
        (TextStyle::Strong.width(&self.label) + self.subscript_width() + 5.0).max(18.0)
    }
}

impl Diagram {
    /// Lays a story out in at most this width, if its lanes allow that.
    pub fn of(story: &Story, width: f64) -> Self {
        let (diagram, column) = Self::empty(story, width);
        let mut rows = Rows::new(story, diagram, column);
        for section in &story.sections {
            add_section(&mut rows, section, column);
        }
        let (mut diagram, taken) = rows.finish();
        let labels = Vec::from_iter(story.messages.iter().map(|message| (message.group, &*message.label)));
        labels::place(&mut diagram, &labels, taken, column);
        diagram
    }

    /// The height of its row of names, if it has lanes.
    pub fn head_height(&self) -> f64 {
        if self.lanes.is_empty() { 0.0 } else { HEAD_HEIGHT }
    }

    /// The lanes, and the width of the text beside them.
    fn empty(story: &Story, width: f64) -> (Self, f64) {
        let [_, roomy, widest] = PITCHES;
        let least = least_pitch(story);
        let gaps = story.lanes.len().saturating_sub(1) as f64;
        let edge = |lane: Option<&Lane>| {
            let half =
                |lane: &Lane| TextStyle::Strong.width(&lane.name).max(widest_detail(story, lane.node)) / 2.0;
            MARGIN + lane.map_or(0.0, half).max(22.0)
        };
        let (left, right) = (edge(story.lanes.first()), edge(story.lanes.last()));
        let spare = width - left - right - gaps * least.max(roomy);
        let has_sentences = story.sections.iter().any(|section| section.numbered.is_some());
        let [narrowest, broadest] = if has_sentences { SENTENCE_COLUMN } else { TEXT_COLUMN };
        let column = if spare < narrowest { 0.0 } else { spare.min(broadest) };
        let pitch = ((width - column - left - right) / gaps.max(1.0)).min(widest).max(least).floor();
        // A single lane still needs room for its boxes.
        let needed = (left + gaps * pitch + right).max(2.0 * (least + MARGIN));
        let needed = if has_sentences { needed.max(width - column) } else { needed };
        let first = (column + (needed - gaps * pitch + left - right) / 2.0).round();
        let lanes = story.lanes.iter().zip(0..).map(|(lane, place)| PlacedLane {
            node: lane.node,
            name: lane.name.clone(),
            x: first + pitch * f64::from(place),
        });
        (Self { width: (column + needed).ceil(), pitch, lanes: lanes.collect(), ..Self::default() }, column)
    }
}

/// Pushed in from the edge, a box as wide as these would seem to belong to the next lane.
fn widest_detail(story: &Story, node: NodeId) -> f64 {
    let events = story.sections.iter().flat_map(|section| &section.events).filter(|event| event.node == node);
    let cells = events.flat_map(|event| {
        if let Change::Shows(Aspect::Details, cells) = &event.change { &cells[..] } else { &[] }
    });
    cells.map(Cell::width).fold(0.0, f64::max)
}

/// Each label must fit on its longest arrow, each name between its neighbours, and no box may hide another lane.
fn least_pitch(story: &Story) -> f64 {
    let mut lengths = vec![1; story.messages.len()];
    for message in &story.messages {
        let [from, to] = [message.id.link.from, message.id.link.to].map(|node| story.lane_of(node));
        lengths[message.group] = lengths[message.group].max(from.abs_diff(to));
    }
    let labels =
        story.messages.iter().map(|it| (TextStyle::Label.width(&it.label) + 6.0) / lengths[it.group] as f64);
    let names = story.lanes.windows(2).map(|two| {
        two.iter().map(|lane| TextStyle::Strong.width(&lane.name) / 2.0).sum::<f64>() + 2.0 * MARGIN
    });
    let events = story.sections.iter().flat_map(|section| &section.events);
    let cells =
        events.flat_map(|event| if let Change::Shows(_, cells) = &event.change { &cells[..] } else { &[] });
    labels.chain(names).chain(cells.map(|cell| cell.width() / 2.0 + MARGIN)).fold(PITCHES[0], f64::max).ceil()
}

/// A line stands beside its arrows. Without room for that, it is written only if they do not say as much.
fn add_section(rows: &mut Rows<'_>, section: &Section, column: f64) {
    let (style, indent) = match section.numbered {
        Some(Numbered { is_alarm: true, .. }) => (TextStyle::Alarm, NUMBER_WIDTH),
        Some(_) => (TextStyle::Label, NUMBER_WIDTH),
        None => (TextStyle::Note, 0.0),
    };
    let line = Vec::from_iter((!section.text.is_empty()).then(|| style.of(&section.text)));
    let width = rows.width();
    let top = rows.begin_section();
    if section.text.is_empty() && section.events.is_empty() && section.remarks.is_empty() {
        return rows.skip_section();
    }
    let (beside, across) = (column - 2.0 * MARGIN, width - 2.0 * MARGIN);
    let corner = Point::new(MARGIN + indent, if section.numbered.is_some() { top + 3.0 } else { top });
    if let Some(Numbered { number, .. }) = section.numbered {
        let centre = Point::new(MARGIN + NUMBER_RADIUS, corner.y + LINE_HEIGHT / 2.0);
        rows.add_marks(draw::numbered("diagram-point", centre, NUMBER_RADIUS, number));
    }
    let below_line = match (column > 0.0, section.is_evident) {
        (true, _) => write(rows, &wrapped(&line, beside - indent), corner),
        (false, false) => {
            let bottom = write(rows, &wrapped(&line, across - indent), corner);
            rows.level(bottom);
            bottom
        }
        (false, true) => top,
    };
    let below_arrows = rows.add_events(&section.events);
    let bottom = if column > 0.0 && section.events.is_empty() {
        write(rows, &wrapped(&section.remarks, across - column), Point::new(column + MARGIN, top))
    } else if column > 0.0 && wrapped(&section.remarks, beside).len() <= MOST_LINES_BESIDE {
        write(rows, &wrapped(&section.remarks, beside), Point::new(MARGIN, below_line))
    } else {
        write(rows, &wrapped(&section.remarks, across), Point::new(MARGIN, below_line.max(below_arrows)))
    };
    rows.end_section(bottom.max(below_line).max(below_arrows));
}

/// One remark for each line of text.
pub(crate) fn wrapped(remarks: &[Remark], room: f64) -> Vec<Remark> {
    let lines = |remark: &Remark| {
        let style = remark.style;
        measure::lines(&remark.text, room, &|text| style.width(text)).into_iter().map(move |it| style.of(it))
    };
    remarks.iter().flat_map(lines).collect()
}

/// Writes lines from a corner, and returns their lower edge.
fn write(rows: &mut Rows<'_>, lines: &[Remark], mut corner: Point) -> f64 {
    for line in lines {
        let width = line.style.width(&line.text);
        let area = Area::upright(corner + Point::new(width, LINE_HEIGHT) * 0.5, width, LINE_HEIGHT);
        rows.add_text(Text { words: line.clone(), area, is_flush_left: true, group: None });
        corner.y += LINE_HEIGHT;
    }
    corner.y
}
