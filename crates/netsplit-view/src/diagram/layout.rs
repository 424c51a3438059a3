//! Where everything is, in pixels. This file decides the columns and sets the text beside the lanes.

use netsplit_sim::id::{MessageId, NodeId, Step, WallId};

use super::fitted::{Fitted, LEAST_SCALE};
use super::labels;
use super::rect::TurnedRect;
use super::rows::{Placed, Reservations, Rows};
use super::story::{
    Aspect, Cell, Change, Ending, Fate, Lane, Message, Numbered, Remark, Section, Story, TextStyle,
};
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
/// How much wider a box is than its words.
const CELL_PADDING: f64 = 5.0;
/// The least distance between two lanes, the one that five lanes can have on a phone, and the greatest.
const PITCHES: [f64; 3] = [56.0, 68.0, 144.0];
/// The least room outside the outer lanes.
const LEAST_EDGE: f64 = 28.0;
/// The least and the greatest width of the text beside the lanes.
const TEXT_COLUMN: [f64; 2] = [140.0, 200.0];
/// Longer remarks would push the lines apart, so they go below the arrows.
const MOST_LINES_BESIDE: usize = 7;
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
    /// Where it begins and ends to run down between two lanes, if a straight arrow would touch a box or words.
    pub bends: Option<[Point; 2]>,
    /// Where it arrives, or is lost.
    pub to: Point,
}

impl Arrow {
    /// Its straight parts, from its tail to its head.
    pub fn parts(&self) -> impl Iterator<Item = [Point; 2]> + use<> {
        let [first, second] = self.bends.unwrap_or([self.to; 2]);
        let all = [[self.from, first], [first, second], [second, self.to]];
        all.into_iter().filter(|[from, to]| from != to)
    }

    /// The room that it takes, with the cross at its end if it is lost.
    pub(crate) fn areas(&self) -> impl Iterator<Item = TurnedRect> + use<> {
        let cross = self.fate.is_lost().then(|| TurnedRect::upright(self.to, 7.0, 7.0));
        self.parts().map(|[from, to]| TurnedRect::of_line(from, to)).chain(cross)
    }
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
    pub cells: Vec<(Cell, TurnedRect)>,
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// The words, and how they are set.
    pub words: Remark,
    /// The room that they take. They shrink if it is narrower than they are.
    pub area: TurnedRect,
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
        self.width_around(TextStyle::Strong.width(&self.label))
    }

    /// The width of its frame around words of this width.
    pub(crate) fn width_around(&self, words: f64) -> f64 {
        (words + self.subscript_width() + CELL_PADDING).max(18.0)
    }

    /// Its words in a frame of the `wanted` width, which may grow to fill the `room`.
    pub(crate) fn fitted(&self, wanted: f64, room: f64) -> Fitted {
        let around = self.subscript_width() + CELL_PADDING;
        Fitted::new(&self.label, TextStyle::Strong, wanted - around, room - around)
    }
}

impl Diagram {
    /// Lays a story out in at most this width, if its lanes allow that.
    ///
    /// Each attempt reserves room for the arrows and the labels that have found none. That ends, because a reservation
    /// always succeeds and is never taken back.
    pub fn of(story: &Story, width: f64) -> Self {
        let (empty, column) = Self::empty(story, width);
        let too_long = |pitch: f64| Reservations { label: pitch > empty.pitch, channel: false };
        let mut reserved = Vec::from_iter(pitches_for_labels(story).into_iter().map(too_long));
        loop {
            let mut rows = Rows::new(story, &reserved, empty.clone(), column);
            for section in &story.sections {
                add_section(&mut rows, section, column, empty.width);
            }
            let Placed { mut diagram, taken, blocked, is_labelled } = rows.finish();
            let before = reserved.clone();
            blocked.into_iter().for_each(|message| reserved[message].channel = true);
            if reserved == before {
                let labels = story
                    .messages
                    .iter()
                    .map(|it| (it.group, if is_labelled[it.group] { "" } else { &*it.label }));
                let crowded = labels::place(&mut diagram, &Vec::from_iter(labels), taken, column);
                crowded.into_iter().for_each(|group| reserved[group].label = true);
            }
            if reserved == before {
                return diagram;
            }
        }
    }

    /// How much the names of its lanes must shrink to stay apart.
    pub(crate) fn scale_of_names(&self) -> f64 {
        let half = |lane: &PlacedLane| TextStyle::Strong.width(&lane.name) / 2.0;
        let between =
            self.lanes.windows(2).map(|two| (self.pitch - MARGIN) / (half(&two[0]) + half(&two[1])));
        let outside = self.lanes.iter().map(|lane| lane.x.min(self.width - lane.x) / half(lane));
        between.chain(outside).fold(1.0, f64::min).max(LEAST_SCALE)
    }

    /// The height of its row of names, if it has lanes.
    pub fn head_height(&self) -> f64 {
        if self.lanes.is_empty() { 0.0 } else { HEAD_HEIGHT }
    }

    /// The lanes, and the width of the text beside them.
    fn empty(story: &Story, width: f64) -> (Self, f64) {
        let [tightest, roomy, widest] = PITCHES;
        let gaps = story.lanes.len().saturating_sub(1) as f64;
        let name = |lane: &Lane| TextStyle::Strong.width(&lane.name) / 2.0;
        let names = story.lanes.windows(2).map(|two| name(&two[0]) + name(&two[1])).fold(0.0, f64::max);
        let wanted = wanted_pitch(story).max(names + 2.0 * MARGIN).max(tightest).ceil();
        // Labels and boxes can be broken into lines, but names can only shrink.
        let least = wanted.min(roomy).max(LEAST_SCALE * names + MARGIN).ceil();
        let edge = |lane: &Lane| {
            let wanted = MARGIN + name(lane).max(widest_detail(story, lane.node) / 2.0);
            wanted
                .min((width - gaps * least).min(width / (gaps + 1.0)) / 2.0)
                .max(LEAST_SCALE * name(lane) + 1.0)
                .max(LEAST_EDGE)
        };
        let [left, right] = [story.lanes.first(), story.lanes.last()].map(|it| it.map_or(LEAST_EDGE, edge));
        let spare = width - left - right - gaps * wanted.max(roomy);
        let has_sentences = story.sections.iter().any(|section| section.numbered.is_some());
        let [narrowest, broadest] = if has_sentences { SENTENCE_COLUMN } else { TEXT_COLUMN };
        let column = if spare < narrowest { 0.0 } else { spare.min(broadest) };
        let pitch =
            ((width - column - left - right) / gaps.max(1.0)).min(widest.max(wanted)).max(least).floor();
        // A single lane still needs room for its boxes.
        let needed = (left + gaps * pitch + right).max((width - column).min(2.0 * (wanted + MARGIN)));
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
    let events = story.events().filter(|event| event.node == node);
    let cells = events.flat_map(|event| {
        if let Change::Shows(Aspect::Details, cells) = &event.change { &cells[..] } else { &[] }
    });
    cells.map(Cell::width).fold(0.0, f64::max)
}

/// For each group of messages, the distance between two lanes at which its label fits on its longest arrow.
fn pitches_for_labels(story: &Story) -> Vec<f64> {
    let mut lengths = vec![0; story.messages.len()];
    for message in &story.messages {
        let [from, to] = [message.id.link.from, message.id.link.to].map(|node| story.lane_of(node));
        lengths[message.group] = lengths[message.group].max(from.abs_diff(to));
    }
    let pitch = |(message, length): (&Message, usize)| match length {
        0 => 0.0,
        _ => (TextStyle::Label.width(&message.label) + 6.0) / length as f64,
    };
    story.messages.iter().zip(lengths).map(pitch).collect()
}

/// The distance between two lanes at which no label and no box has to be broken into lines.
fn wanted_pitch(story: &Story) -> f64 {
    let cells = story
        .events()
        .flat_map(|event| if let Change::Shows(_, cells) = &event.change { &cells[..] } else { &[] });
    // A snapshot's cut may run down on both sides of a box.
    let has_cut = story.events().any(|event| event.change == Change::Records);
    let pitch = |cell: &Cell| if has_cut { cell.width() + 3.0 * MARGIN } else { cell.width() / 2.0 + MARGIN };
    cells.map(pitch).chain(pitches_for_labels(story)).fold(0.0, f64::max)
}

/// A line stands beside its arrows. Without room for that, it is written only if they do not say as much.
fn add_section(rows: &mut Rows<'_>, section: &Section, column: f64, width: f64) {
    let style = match section.numbered {
        Some(Numbered { is_alarm: true, .. }) => TextStyle::Alarm,
        Some(_) => TextStyle::Label,
        None => TextStyle::Note,
    };
    let line = Vec::from_iter((!section.text.is_empty()).then(|| style.of(&section.text)));
    let top = rows.begin_section();
    if section.text.is_empty() && section.events.is_empty() && section.remarks.is_empty() {
        return rows.skip_section();
    }
    let (beside, across) = ([0.0, column], [0.0, width]);
    let number = section.numbered.map(|it| it.number);
    let first_line = if number.is_some() { top + 3.0 } else { top };
    let below_line = match (column > 0.0, section.is_evident) {
        (true, _) => rows.write(&line, number, beside, first_line),
        (false, false) => {
            let bottom = rows.write(&line, number, across, first_line);
            rows.level(bottom);
            bottom
        }
        (false, true) => top,
    };
    let below_arrows = rows.add_events(&section.events);
    let remarks = &section.remarks;
    let bottom = if column > 0.0 && section.events.is_empty() {
        rows.write(remarks, None, [column, width], top)
    } else if column > 0.0 && wrapped(remarks, column - 2.0 * MARGIN).len() <= MOST_LINES_BESIDE {
        rows.write(remarks, None, beside, below_line)
    } else {
        rows.write(remarks, None, across, below_line.max(below_arrows))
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
