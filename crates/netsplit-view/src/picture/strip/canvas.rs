//! Draws a strip's paragraphs, signs and cells. Positions are at the left edge and, for one line, at its middle.

use super::table::{Cell, Sign};
use crate::diagram::layout::{SUBSCRIPT_DROP, SUBSCRIPT_SIZE, subscript_width};
use crate::geometry::Point;
use crate::picture::markup::{Anchor, Markup, Tag, path, rect, text};
use crate::svg::ink::{Role, Theme};
use crate::svg::measure::{self, Weight};

const CELL_HEIGHT: f64 = 20.0;
const CELL_PADDING: f64 = 5.5;
/// The colours of epochs, in the order of the page's table of logs.
const HUES: [Role; 5] = [Role::Soft, Role::Lead, Role::Contend, Role::Assent, Role::Client];

pub(super) struct Paragraph {
    pub(super) text: String,
    style: TextStyle,
}

#[derive(Clone, Copy)]
pub(super) enum TextStyle {
    Title,
    Caption,
    Strong,
    Answer,
    Note,
    Alarm,
}

impl TextStyle {
    pub(super) fn of(self, text: impl Into<String>) -> Paragraph {
        Paragraph { text: text.into(), style: self }
    }

    /// The smallest size is 9 points on paper.
    fn font(self) -> (f64, Weight, Role) {
        match self {
            Self::Title => (15.0, Weight::Strong, Role::Ink),
            Self::Caption => (12.5, Weight::Plain, Role::Ink),
            Self::Strong => (12.5, Weight::Strong, Role::Ink),
            Self::Answer => (12.0, Weight::Plain, Role::Ink),
            Self::Note => (12.0, Weight::Plain, Role::Soft),
            Self::Alarm => (12.0, Weight::Strong, Role::BadText),
        }
    }

    pub(super) fn width(self, text: &str) -> f64 {
        let (size, weight, _) = self.font();
        measure::ample_width(text, size, weight)
    }
}

pub(super) struct Canvas {
    pub(super) markup: Markup,
    pub(super) theme: Theme,
}

impl Canvas {
    fn text(&self, style: TextStyle, at: Point, anchor: Anchor) -> Tag {
        let (size, weight, role) = style.font();
        text(at + Point::new(0.0, size * 0.35), anchor).font(size, weight).fill(self.theme.colour(role))
    }

    pub(super) fn label(&mut self, style: TextStyle, words: &str, at: Point, anchor: Anchor) {
        self.markup.words(self.text(style, at, anchor), words);
    }

    /// Draws paragraphs from a corner, and returns their lower edge.
    pub(super) fn paragraphs(&mut self, all: &[Paragraph], corner: Point, room: f64) -> f64 {
        let mut top = corner.y;
        for Paragraph { text, style } in all {
            let pitch = style.font().0 + 3.5;
            for line in measure::lines(text, room, &|text| style.width(text)) {
                self.label(*style, &line, Point::new(corner.x, top + pitch / 2.0), Anchor::Start);
                top += pitch;
            }
            top += 2.0;
        }
        top
    }

    pub(super) fn sign(&mut self, sign: Sign, at: Point) {
        const HEXAGON: &str = "M5-5.5 9.8-2.7V2.7L5 5.5 .2 2.7V-2.7Z";
        let ink = self.theme.colour(Role::Ink);
        let tag = match sign {
            Sign::Leader => path(HEXAGON).fill(ink),
            Sign::OldLeader => path(HEXAGON).line(ink, 1.2),
            Sign::Candidate => path("M5-4.5 9.5 4H.5Z").line(ink, 1.2),
            Sign::Crashed => path("M1.5-3.5l7 7m0-7-7 7").line(ink, 1.5),
            Sign::Paused => path("M3-4v8m4-8v8").line(ink, 2.0),
        };
        self.markup.leaf(tag.at(at));
    }

    pub(super) fn rule(&mut self, role: Role, at: Point, length: f64, thickness: f64) {
        let corner = at + Point::new(0.0, -thickness / 2.0);
        self.markup.leaf(rect(corner, length, thickness).fill(self.theme.colour(role)));
    }

    pub(super) fn cell(&mut self, cell: &Cell, at: Point, width: f64) {
        let hue = HUES[(cell.hue % HUES.len() as u64) as usize];
        let fill = self.theme.mixed(hue, if cell.is_committed { 0.48 } else { 0.18 }, Role::Stage);
        let frame =
            rect(at + Point::new(0.0, -CELL_HEIGHT / 2.0), width, CELL_HEIGHT).num("rx", 3.0).fill(&fill);
        self.markup.leaf(match (cell.epoch, cell.is_committed) {
            (None, _) => frame.stroke(self.theme.colour(hue), 1.0),
            (_, true) => frame.stroke(self.theme.colour(Role::Ink), 1.3),
            (_, false) => frame.stroke(self.theme.colour(hue), 1.2).set("stroke-dasharray", "3 2"),
        });
        let Some(epoch) = cell.epoch.filter(|epoch| *epoch > 0).map(|epoch| epoch.to_string()) else {
            return self.label(
                TextStyle::Strong,
                &cell.label,
                at + Point::new(width / 2.0, 0.0),
                Anchor::Middle,
            );
        };
        // Viewers disagree on how to centre a text with a `tspan`.
        let joint = (width + TextStyle::Strong.width(&cell.label) - subscript_width(&epoch)) / 2.0 - 1.0;
        self.label(TextStyle::Strong, &cell.label, at + Point::new(joint, -1.0), Anchor::End);
        let baseline = 0.35 * TextStyle::Strong.font().0 - 1.0 + SUBSCRIPT_DROP;
        let tag =
            text(at + Point::new(joint + 1.5, baseline), Anchor::Start).font(SUBSCRIPT_SIZE, Weight::Plain);
        self.markup.words(tag.fill(self.theme.colour(Role::Ink)), &epoch);
    }
}

pub(super) fn cell_width(cell: &Cell) -> f64 {
    let epoch =
        cell.epoch.filter(|epoch| *epoch > 0).map_or(0.0, |epoch| subscript_width(&epoch.to_string()));
    TextStyle::Strong.width(&cell.label) + epoch + 2.0 * CELL_PADDING
}
