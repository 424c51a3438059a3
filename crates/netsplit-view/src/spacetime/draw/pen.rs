//! The pen: the drawing interface for the diagram, whether the target is a canvas on the page or a standalone image.

use netsplit_sim::describe::Tone;

use crate::geometry::Point;
use crate::svg::ink::Role;

/// The dash style of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dash {
    /// An unbroken line.
    Solid,
    /// In flight, or in the future.
    Dashed,
    /// A duplicate, or a position that has no meaning.
    Dotted,
    /// A role that is neither the usual one nor the leading one.
    Long,
}

impl Dash {
    /// Lengths of strokes and gaps, in pixels.
    pub const fn pattern(self) -> &'static [f64] {
        match self {
            Self::Solid => &[],
            Self::Dashed => &[5.0, 3.0],
            Self::Dotted => &[1.5, 3.0],
            Self::Long => &[7.0, 2.5],
        }
    }
}

/// A drawing backend. Lines and shapes are added to a path started by [`begin`](Self::begin), and are
/// rendered by [`trace`](Self::trace) or [`fill`](Self::fill).
pub trait Pen {
    /// The value of a colour.
    fn colour(&self, role: Role) -> &str;
    /// The value of one of the protocol's colour roles.
    fn tone(&self, tone: Tone) -> &str;
    /// Sets the line style.
    fn line(&self, colour: &str, width: f64, dash: Dash);
    /// Sets the opacity of subsequent drawing.
    fn alpha(&self, alpha: f64);
    /// Starts a new path.
    fn begin(&self);
    /// Adds a straight line to the path.
    fn segment(&self, from: Point, to: Point);
    /// Adds a circle to the path.
    fn circle(&self, at: Point, radius: f64);
    /// Adds a closed shape around a point to the path.
    fn shape(&self, at: Point, corners: &[(f64, f64)]);
    /// Strokes the current path.
    fn trace(&self);
    /// Fills the current path.
    fn fill(&self, colour: &str);
    /// Draws a filled rectangle.
    fn block(&self, colour: &str, from: Point, to: Point);
    /// Sets the font: bold or not, and its size relative to the normal size.
    fn font(&self, strong: bool, share: f64);
    /// Measures the width of a string.
    fn width(&self, text: &str) -> f64;
    /// Draws text left-aligned at a point.
    fn text(&self, colour: &str, text: &str, at: Point);
    /// Draws text centred on a point.
    fn centred(&self, colour: &str, text: &str, at: Point);
    /// Clips drawing to a rectangle.
    fn inside(&self, from: Point, to: Point, draw: &mut dyn FnMut());

    /// Draws a straight line immediately.
    fn stroke(&self, from: Point, to: Point) {
        self.begin();
        self.segment(from, to);
        self.trace();
    }

    /// Adds a cross to the path.
    fn cross(&self, at: Point, reach: f64) {
        let corner = |x: f64, y: f64| Point::new(at.x + x * reach, at.y + y * reach);
        self.segment(corner(-1.0, -1.0), corner(1.0, 1.0));
        self.segment(corner(-1.0, 1.0), corner(1.0, -1.0));
    }

    /// Draws a letter on a disc.
    fn letter(&self, letter: char, colour: &str, at: Point, radius: f64) {
        self.begin();
        self.circle(at, radius);
        self.fill(colour);
        let ink = self.colour(Role::OnMessage);
        self.centred(ink, letter.encode_utf8(&mut [0; 4]), Point::new(at.x, at.y + 0.5));
    }
}
