//! Shares the width among the lanes and the words beside them.

use netsplit_scenarios::sequence::transcript::messages::{Clocks, Entry, Event, EventId, Execution};
use netsplit_sim::id::NodeId;
use netsplit_words::say;

use super::{BESIDE, BULGE, DOT, cut_name};
use crate::diagram::fitted::{Fitted, LEADING, LEAST_SCALE};
use crate::diagram::layout::{Diagram, MARGIN, PlacedLane};
use crate::diagram::story::{Lane, Remark, TextStyle};
use crate::sequence::bars::LEAST_WIDTH;

/// The least and the greatest distance between two lanes.
pub(super) const PITCHES: [f64; 2] = [68.0, 160.0];
/// The least distance between two lanes whose words are stacked.
const NARROWEST: f64 = 56.0;

pub(super) struct Columns {
    /// It has only the lanes.
    pub(super) diagram: Diagram,
    pub(super) lanes: Vec<Lane>,
    /// The width into which words are broken, if they are.
    room: Option<f64>,
}

/// Lines that stand together beside a lane.
pub(super) struct Block {
    /// Each with its width.
    pub(super) lines: Vec<(Remark, f64)>,
    /// Where it stands if it can: -1 is left of its lane, and 1 is right.
    pub(super) side: f64,
}

impl Block {
    pub(super) fn line(words: Remark, side: f64) -> Self {
        let width = words.style.width(&words.text);
        Self { lines: vec![(words, width)], side }
    }

    pub(super) fn width(&self) -> f64 {
        self.lines.iter().map(|(_, width)| *width).fold(0.0, f64::max)
    }

    /// How much higher it is than a single line.
    pub(super) fn extra_height(&self) -> f64 {
        LEADING * self.lines.len().saturating_sub(1) as f64
    }
}

impl Columns {
    pub(super) fn block(&self, words: Remark, side: f64) -> Block {
        let Some(room) = self.room else { return Block::line(words, side) };
        let Fitted { lines, scale, .. } = Fitted::new(&words.text, words.style, room, room);
        let sized = |line: &String| (words.style.of(line), scale * words.style.width(line));
        Block { lines: lines.iter().map(sized).collect(), side }
    }

    /// An event's name and its time: on both sides of its dot, or one above the other.
    pub(super) fn blocks(&self, event: &Event, clocks: Clocks) -> Vec<Block> {
        let mut name = event.heading().map(|name| self.block(TextStyle::Strong.of(name), -1.0));
        let mut time = event.time(clocks).map(|time| self.block(TextStyle::Clock.of(time), 1.0));
        if let Some(name) = name.as_mut().filter(|_| self.room.is_some()) {
            name.lines.extend(time.take().into_iter().flat_map(|time| time.lines));
        }
        name.into_iter().chain(time).collect()
    }
}

/// Lanes that are far enough apart for the words between them, even if that exceeds the width.
pub(super) fn roomy(execution: &Execution, width: f64) -> Columns {
    let lanes = lanes(execution);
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
    let edge = |words: f64| MARGIN + (BESIDE + words).max(heading / 2.0).max(BULGE + MARGIN);
    let gaps = lanes.len().saturating_sub(1) as f64;
    // Outside the outer lanes no arrow passes, so both words of an event go there if the width allows it.
    let fits = |outer: &f64| 2.0 * outer + gaps * (PITCHES[0] + time / 2.0) <= width;
    let outer = [edge(name + time + BESIDE / 2.0), edge(time)].into_iter().find(fits).unwrap_or(0.0);
    let left = edge(name.max(room_for_cuts(execution))).max(outer);
    let least =
        [PITCHES[0], name.max(time), label + BESIDE, heading + BESIDE].into_iter().fold(0.0, f64::max);
    // Without room on its right, the words of the last lane stand on its left.
    let has_room = left + gaps * least + edge(time) <= width;
    let right = if has_room { edge(time).max(outer) } else { edge(0.0) };
    let widest = PITCHES[1].max(name + time + 3.0 * BESIDE).max(label + 3.0 * BESIDE);
    let pitch = ((width - left - right) / gaps.max(1.0)).min(widest).max(least).floor();
    centred(lanes, pitch, [left, right], width)
}

/// Lanes that fill the width, with the words of each event stacked beside its dot. `None` if there are too many.
pub(super) fn narrow(execution: &Execution, width: f64) -> Option<Columns> {
    let lanes = lanes(execution);
    let half = |lane: &Lane| TextStyle::Strong.width(&lane.name) / 2.0;
    let edge = |lane: &Lane| (BULGE + MARGIN).max(half(lane) + 1.0);
    let left = edge(lanes.first()?).max(room_for_cuts(execution) + BESIDE);
    let right = edge(lanes.last()?);
    let gaps = lanes.len().saturating_sub(1).max(1) as f64;
    let pitch = ((width - left - right) / gaps).min(PITCHES[1]).floor();
    let names = lanes.array_windows().map(|[one, other]| half(one) + half(other)).fold(0.0, f64::max);
    (pitch >= NARROWEST.max(LEAST_SCALE * names + MARGIN))
        .then(|| Columns { room: Some(pitch - BESIDE - DOT), ..centred(lanes, pitch, [left, right], width) })
}

fn lanes(execution: &Execution) -> Vec<Lane> {
    let lane = |(name, index): (&String, u16)| Lane { node: NodeId::server(index), name: name.clone() };
    execution.processes.iter().zip(0..).map(lane).collect()
}

/// How far the cuts and their names reach to the left of the first lane.
fn room_for_cuts(execution: &Execution) -> f64 {
    let last = execution.cuts.len().checked_sub(1);
    last.map_or(0.0, |last| TextStyle::Note.width(&cut_name(execution, last)) + BULGE)
}

fn centred(lanes: Vec<Lane>, pitch: f64, [left, right]: [f64; 2], width: f64) -> Columns {
    let needed = left + lanes.len().saturating_sub(1) as f64 * pitch + right;
    let width = needed.max(width.min(LEAST_WIDTH)).ceil();
    let first = (left + (width - needed) / 2.0).round();
    let placed = |(lane, place): (&Lane, u16)| PlacedLane {
        node: lane.node,
        name: lane.name.clone(),
        x: first + pitch * f64::from(place),
    };
    let diagram =
        Diagram { width, pitch, lanes: lanes.iter().zip(0..).map(placed).collect(), ..Diagram::default() };
    Columns { diagram, lanes, room: None }
}
