//! Omits as many events as needed to fit Mermaid's size limit.

use std::cmp::Reverse;
use std::ops::Range;

use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::CHARACTERS;
use super::rows::EventRows;

/// The background while a wall is active, light enough for text in both Mermaid themes.
const WALL: &str = "rect rgba(200, 80, 60, 0.15)";
/// Upper bound on the length of an omission note, including a wall rectangle that opens and closes around it.
const NOTE: usize = 200;

/// The parts omitted from a diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeftOut {
    /// Number of omitted stretches that contain only routine events.
    pub quiet_stretches: usize,
    /// The diagram's start time, if later than the boot.
    pub begins: Option<SimTime>,
}

impl LeftOut {
    /// Describes the omissions in one sentence; `None` if there are none.
    pub fn sentence(&self) -> Option<String> {
        let count = self.quiet_stretches;
        match self.begins {
            Some(time) => Some(say!(
                "The diagram starts at {time} because Mermaid draws at most 50,000 characters. To see earlier \
                 events, export an earlier moment.",
                time
            )),
            None if count > 0 => Some(say!(
                "Mermaid draws at most 50,000 characters, so {count, plural, one {a quiet period is} other {# \
                 quiet periods are}} omitted from the diagram; notes mark where.",
                count
            )),
            None => None,
        }
    }
}

/// Returns diagram rows that fit Mermaid's limit. `note` builds a note that spans all participants.
pub(super) fn fit(
    head: Vec<String>,
    events: Vec<EventRows>,
    note: &dyn Fn(&str) -> String,
) -> (Vec<String>, LeftOut) {
    let room = CHARACTERS - "sequenceDiagram\n".len() - head.iter().map(|row| length(row)).sum::<usize>();
    let lengths: Vec<usize> = events.iter().map(EventRows::length).collect();
    let quiet = quiet_to_leave_out(&events, &lengths, room);
    let first = first_that_fits(&quiet, &lengths, room);
    let mut diagram = Drawing { rows: head, walled: false };
    let mut left_out = LeftOut::default();
    if let Some(event) = events.get(first).filter(|_| first > 0) {
        left_out.begins = Some(event.time);
        diagram.rows.push(note(&format!(
            "this diagram starts at {}: with earlier events it would be too large for Mermaid",
            event.time
        )));
    }
    let mut quiet = quiet.into_iter().skip_while(|stretch| stretch.end <= first).peekable();
    let mut index = first;
    while index < events.len() {
        if let Some(stretch) = quiet.next_if(|stretch| stretch.contains(&index)) {
            let (from, to) = (events[index].time, events[stretch.end - 1].time);
            diagram.rows.push(note(&format!("{from} to {to}: {} quiet events omitted", stretch.end - index)));
            left_out.quiet_stretches += 1;
            index = stretch.end;
        } else {
            diagram.add(&events[index]);
            index += 1;
        }
    }
    diagram.end();
    (diagram.rows, left_out)
}

/// The length of a row, including indentation and line break, as JavaScript counts characters.
fn length(row: &str) -> usize {
    row.encode_utf16().count() + 3
}

impl EventRows {
    /// The length of the rows, including any rectangle that the event opens and closes.
    fn length(&self) -> usize {
        let wall = if self.wall_before == self.wall_after { 0 } else { length(WALL) + length("end") };
        self.rows.iter().map(|row| length(row)).sum::<usize>() + wall
    }
}

/// Selects the longest quiet stretches, as many as needed, and returns them in time order.
fn quiet_to_leave_out(events: &[EventRows], lengths: &[usize], room: usize) -> Vec<Range<usize>> {
    let length = |stretch: &Range<usize>| lengths[stretch.clone()].iter().sum::<usize>();
    let mut stretches: Vec<Range<usize>> = Vec::new();
    for (index, _) in events.iter().enumerate().filter(|(_, event)| event.is_quiet) {
        match stretches.last_mut().filter(|stretch| stretch.end == index) {
            Some(stretch) => stretch.end += 1,
            None => stretches.push(index..index + 1),
        }
    }
    stretches.sort_by_cached_key(|stretch| Reverse(length(stretch)));
    let mut whole: usize = lengths.iter().sum();
    let mut chosen: Vec<Range<usize>> = stretches
        .into_iter()
        .take_while(|stretch| {
            let needed = whole > room && length(stretch) > NOTE;
            whole -= if needed { length(stretch) - NOTE } else { 0 };
            needed
        })
        .collect();
    // The last one may be most of the run, so as much of it stays as fits.
    if let Some(last) = chosen.last_mut() {
        while last.len() > 1 && whole + lengths[last.start] <= room {
            whole += lengths[last.start];
            last.start += 1;
        }
    }
    chosen.sort_unstable_by_key(|stretch| stretch.start);
    chosen
}

/// The first event from which the rest of the diagram fits.
fn first_that_fits(quiet: &[Range<usize>], lengths: &[usize], room: usize) -> usize {
    let mut left = room;
    let mut first = lengths.len();
    let mut quiet = quiet.iter().rev().peekable();
    while first > 0 {
        let (next, length) = match quiet.next_if(|stretch| stretch.end == first) {
            Some(stretch) => (stretch.start, NOTE),
            None => (first - 1, lengths[first - 1]),
        };
        // A diagram that starts late needs a note that says so.
        let needed = if next == 0 { length } else { length + NOTE };
        if needed > left {
            break;
        }
        (left, first) = (left - length, next);
    }
    first
}

/// The rows so far, and whether a rectangle is open.
struct Drawing {
    rows: Vec<String>,
    walled: bool,
}

impl Drawing {
    fn add(&mut self, event: &EventRows) {
        if (event.wall_before || event.wall_after) && !self.walled {
            self.rows.push(WALL.to_owned());
            self.walled = true;
        }
        self.rows.extend_from_slice(&event.rows);
        if !event.wall_after {
            self.end();
        }
    }

    fn end(&mut self) {
        if self.walled {
            self.rows.push("end".to_owned());
            self.walled = false;
        }
    }
}
