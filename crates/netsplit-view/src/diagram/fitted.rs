//! Fits words into the room between two lanes.

use super::story::TextStyle;
use crate::svg::measure;

/// Text shrinks to no less than this, which is the size of a subscript.
pub(crate) const LEAST_SCALE: f64 = 0.75;
/// The distance between two lines of a box or of a label.
pub(crate) const LEADING: f64 = 13.0;

/// Words that are broken into lines.
pub(crate) struct Fitted {
    pub(crate) lines: Vec<String>,
    /// Less than one if the longest word had to shrink.
    pub(crate) scale: f64,
    /// The width of the longest line.
    pub(crate) width: f64,
}

impl Fitted {
    /// Breaks words into lines of the `wanted` width. A longer word may take the whole `room`. If that is not enough,
    /// the text shrinks, and only then is the word broken.
    pub(crate) fn new(text: &str, style: TextStyle, wanted: f64, room: f64) -> Self {
        /// Words that were given exactly their width must fit it again.
        const ROUNDING: f64 = 0.01;
        let width = |text: &str| style.width(text);
        let longest = text.split_whitespace().map(width).fold(1.0, f64::max);
        let scale = ((room + ROUNDING) / longest).clamp(LEAST_SCALE, 1.0);
        let widest = |lines: &[String]| lines.iter().map(|line| width(line)).fold(0.0, f64::max);
        let limit = (wanted / scale).max(longest).min(room / scale);
        let mut lines = measure::lines(text, limit + 2.0 * ROUNDING, &width);
        // Lines of similar length keep a number with its noun: “leader,” above “term 1”.
        while widest(&lines) > longest + 1.0 {
            let narrower = measure::lines(text, widest(&lines) - 1.0, &width);
            if narrower.len() > lines.len() {
                break;
            }
            lines = narrower;
        }
        let width = scale * widest(&lines);
        Self { lines, scale, width }
    }

    /// How much higher it is than a single line.
    pub(crate) fn extra_height(&self) -> f64 {
        LEADING * self.lines.len().saturating_sub(1) as f64
    }
}
