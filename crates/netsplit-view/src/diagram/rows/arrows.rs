//! The heights at which messages leave and arrive.
//!
//! A longer arrow is flatter, so the arrows of a fan pass above each other's ends and boxes. Equal answers that
//! arrive together end in one point, so that they do not cross.

use super::{GAP, Rows};
use crate::diagram::cuts;
use crate::diagram::layout::Arrow;
use crate::diagram::rect::TurnedRect;
use crate::diagram::story::{Fate, TextStyle};
use crate::geometry::Point;

/// The least distance between an event and an arrow that only passes its lane.
const CLEARANCE: f64 = 4.5;
/// The room that a label needs above its arrow.
const LABEL_ROOM: f64 = 16.0;
/// Only so many of the latest arrows can be near a new event.
const NEARBY_ARROWS: usize = 96;

impl Rows<'_> {
    fn ends(&self, message: usize) -> [usize; 2] {
        let link = self.story.messages[message].id.link;
        [link.from, link.to].map(|node| self.story.lane_of(node))
    }

    fn fate(&self, message: usize) -> Fate {
        self.story.messages[message].fate
    }

    pub(super) fn send(&mut self, lane: usize, fan: &[usize]) {
        let is_towards = |is_right| fan.iter().any(|message| (self.ends(*message)[1] > lane) == is_right);
        let has_sent = [false, true].map(is_towards);
        let track = &self.tracks[lane];
        let is_below_arrow = (0..2).any(|side| has_sent[side] && track.is_crowded[side]);
        let mut y = track.y + if is_below_arrow { LABEL_ROOM } else { CLEARANCE };
        y = y.max(self.diagram.height + LABEL_ROOM - 2.0 * GAP);
        let is_plain =
            |message| self.fate(message) == Fate::Arrives && self.reserved[message] == <_>::default();
        let is_movable = matches!(*fan, [only] if is_plain(only)) && !self.story.lanes[lane].node.is_client();
        if !is_movable {
            y = fan.iter().map(|message| self.least_start(*message, true)).fold(y, f64::max);
        }
        if fan.iter().any(|message| self.reserved[*message].label) {
            y = y.max(self.label_tail(lane, fan, y) + 2.0);
        }
        for &message in fan.iter().filter(|message| self.reserved[**message].channel) {
            self.open_channel(message);
        }
        self.start(lane, fan, y);
        let track = self.go_on(lane, self.tracks[lane].y);
        track.is_crowded = has_sent;
        track.movable = is_movable.then_some(fan[0]);
        // The course of a straight late arrow is unknown until it arrives.
        let is_firm =
            |it: &&usize| self.story.messages[**it].fate != Fate::Late || self.reserved[**it].channel;
        self.firm.extend(fan.iter().filter(|_| !is_movable).filter(is_firm));
    }

    /// Writes the label of a fan that is to leave at a height, and returns the label's lower edge.
    fn label_tail(&mut self, lane: usize, fan: &[usize], y: f64) -> f64 {
        let messages = &self.story.messages;
        let chosen = fan.iter().min_by_key(|it| (self.fate(**it).is_lost(), !self.reserved[**it].label));
        let is_right = chosen.is_some_and(|message| self.ends(*message)[1] > lane);
        let groups = Vec::from_iter(fan.iter().map(|it| messages[*it].group).filter(|it| fan.contains(it)));
        groups.iter().for_each(|group| self.is_labelled[*group] = true);
        let group = groups.first().copied();
        self.add_beside(lane, is_right, &TextStyle::Label.of(&messages[fan[0]].label), y - 2.0, group);
        self.tracks[lane].y
    }

    /// A message waits beside its receiver. One that is sent after a snapshot's cut waits beside its sender instead,
    /// where it stays in the cut's future.
    fn open_channel(&mut self, message: usize) {
        const APART: f64 = 4.0;
        let [from, to] = self.ends(message);
        let (lane, other) = if self.marked[from].cut.is_some() { (from, to) } else { (to, from) };
        let (middle, side) =
            if other < lane { (self.gutter(lane - 1), 1.0) } else { (self.gutter(lane), -1.0) };
        // The middle is kept for walls and for the cut.
        let first = if self.has_snapshot() || !self.shapes.is_empty() { 7.0 } else { APART / 2.0 };
        let count = (self.diagram.pitch / 24.0) as u8;
        let places = (0..count).map(|number| middle + side * (first + APART * f64::from(number)));
        let users = |x: &f64| self.channels.iter().filter(|(_, used)| used == x).count();
        self.channels.push((message, places.min_by_key(users).unwrap_or(middle)));
    }

    /// Lets a fan leave at the first height from this one on at which it touches no box or words.
    fn start(&mut self, lane: usize, fan: &[usize], mut y: f64) {
        loop {
            y = self.clear_of_arrows(lane, y);
            let lowest = self.aim(fan, y);
            let is_hit = |area: &TurnedRect| self.taken.overlapping(area).next().is_some();
            if !fan.iter().flat_map(|message| self.diagram.arrows[*message].areas()).any(|it| is_hit(&it)) {
                self.tracks[lane].y = y;
                self.last_loss = lowest;
                return;
            }
            y += 2.0;
        }
    }

    /// Gives the arrows of a fan their usual slopes. Lost ones that end at the same wall do so below each other.
    /// Returns the lower end of all arrows that have not reached a lane.
    fn aim(&mut self, fan: &[usize], y: f64) -> f64 {
        let mut lowest = self.last_loss;
        let mut ends_in_use = Vec::new();
        for &message in fan {
            let [from, to] = self.ends(message);
            let (start, mut end) = (Point::new(self.x(from), y), Point::new(self.x(to), y + drop(from, to)));
            let at = move |x: f64| Point::new(x, y + (end.y - y) * (x - start.x) / (end.x - start.x));
            let bend = self.channels.iter().find(|(own, _)| *own == message).map(|(_, x)| at(*x));
            if self.fate(message).is_lost() {
                end = at(self.place_of_loss(message));
                if ends_in_use.contains(&end.x) {
                    end.y = lowest + 2.0 * GAP;
                }
                ends_in_use.push(end.x);
                lowest = lowest.max(end.y + CLEARANCE);
            } else if bend.is_some() {
                lowest = lowest.max(end.y);
            }
            let section = self.diagram.bands.len();
            let arrow = &mut self.diagram.arrows[message];
            *arrow = Arrow { section, from: start, bends: bend.map(|it| [it; 2]), to: end, ..*arrow };
        }
        lowest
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
        let passing = |[from, to]: [Point; 2]| {
            let share = (x - from.x) / (to.x - from.x);
            (share > 0.0 && share < 1.0).then(|| from.towards(to, share).y)
        };
        let heights = Vec::from_iter(self.nearby().flat_map(Arrow::parts).filter_map(passing));
        while let Some(near) = heights.iter().find(|it| (*it - y).abs() < CLEARANCE - 0.1) {
            y = near + CLEARANCE;
        }
        y
    }

    pub(super) fn nearby(&self) -> impl Iterator<Item = &Arrow> {
        self.firm.iter().rev().take(NEARBY_ARROWS).map(|message| &self.diagram.arrows[*message])
    }

    /// Lets a lane's movable message leave no higher than this.
    fn move_start(&mut self, lane: usize, message: usize, least: f64) {
        self.start(lane, &[message], self.tracks[lane].y.max(least));
    }

    /// Decides where a lane's movable message leaves, because something follows it there.
    pub(super) fn fix(&mut self, lane: usize) {
        if let Some(message) = self.tracks[lane].movable.take() {
            self.move_start(lane, message, self.least_start(message, true));
            self.firm.push(message);
        }
    }

    pub(super) fn receive(&mut self, lane: usize, mut messages: Vec<usize>) {
        tiny_sort::stable::sort_by_key(&mut messages, |message| self.ends(*message)[0].abs_diff(lane));
        let movable = messages.iter().map(|message| (self.ends(*message)[0], *message));
        let movable = Vec::from_iter(movable.filter(|(from, it)| self.tracks[*from].movable == Some(*it)));
        for &(from, message) in &movable {
            self.move_start(from, message, self.least_start(message, false));
        }
        let is_late = messages.iter().any(|message| self.fate(*message) == Fate::Late);
        let least = self.tracks[lane].y + if is_late { LABEL_ROOM } else { 2.0 * GAP };
        let mut y = messages.iter().map(|message| self.diagram.arrows[*message].to.y).fold(least, f64::max);
        for &(from, message) in &movable {
            // An answer that had to wait for its turn leaves later, or it would look like a late one.
            self.move_start(from, message, y - 1.5 * drop(from, lane));
            self.tracks[from].movable = None;
            y = y.max(self.diagram.arrows[message].to.y);
        }
        y = self.arrival(lane, &messages, y);
        for &message in &messages {
            self.diagram.arrows[message] = self.arriving(message, y);
            if self.touches(message, y) {
                self.blocked.push(message);
            }
        }
        self.channels.retain(|(message, _)| !messages.contains(message));
        self.firm.retain(|message| !messages.contains(message));
        self.firm.extend(&messages);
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
        let track = self.go_on(lane, y);
        track.is_crowded = is_crowded;
        track.above_arrival = above_arrival;
    }

    /// The arrow of a message if it arrived at a height. It leaves its channel with its usual slope.
    fn arriving(&self, message: usize, y: f64) -> Arrow {
        let arrow = self.diagram.arrows[message];
        let down = Point::new(0.0, y - arrow.to.y);
        let bends = arrow.bends.map(|[first, second]| [first, second + down]);
        Arrow { bends, to: Point::new(arrow.to.x, y), ..arrow }
    }

    /// Whether a message that arrived at a height would touch a box or words on its last straight part.
    fn touches(&self, message: usize, y: f64) -> bool {
        /// A longer arrow is so steep that it cannot be told from the lanes.
        const LONGEST: f64 = 800.0;
        let Arrow { from, bends, to, .. } = self.arriving(message, y);
        let from = bends.map_or(from, |[_, second]| second);
        to.y - from.y > LONGEST || self.taken.overlapping(&TurnedRect::of_arrow(from, to)).next().is_some()
    }

    /// The height at which messages arrive. Arriving a little later may let a straight arrow pass what is in its way.
    fn arrival(&self, lane: usize, messages: &[usize], least: f64) -> f64 {
        const TRIES: usize = 20;
        let next = |y: &f64| Some(self.clear_of_arrows(lane, y + GAP));
        let is_hit = |message: &usize, y: f64| self.touches(*message, y);
        let mut heights = std::iter::successors(Some(self.clear_of_arrows(lane, least)), next)
            .filter(|y| !messages.iter().any(|it| self.reserved[*it].channel && is_hit(it, *y)))
            .peekable();
        let first = heights.peek().copied().unwrap_or(least);
        let mut free = heights.take(TRIES).filter(|y| !messages.iter().any(|it| is_hit(it, *y)));
        let Arrow { fate, from, bends, to, .. } = self.diagram.arrows[messages[0]];
        if fate != Fate::Late || bends.is_some() {
            return free.next().unwrap_or(first);
        }
        // A late arrow that passes an event on another lane seems to end there.
        let is_between = |at: &Point| (at.x - from.x) * (at.x - to.x) < 0.0 && at.y > from.y;
        let ends =
            Vec::from_iter(self.diagram.arrows.iter().flat_map(|it| [it.from, it.to]).filter(is_between));
        let passed = |y: &f64| {
            let line = TurnedRect::of_line(from, Point::new(to.x, *y));
            ends.iter().filter(|end| TurnedRect::upright(**end, 8.0, 12.0).overlaps(&line)).count()
        };
        free.min_by_key(passed).unwrap_or(first)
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
