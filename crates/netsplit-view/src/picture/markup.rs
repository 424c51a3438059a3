//! Writing SVG: elements, attributes and text, with everything escaped.

use crate::geometry::Point;
use crate::svg::path_data::{num, translate};

use crate::svg::measure::{self, Weight};

/// A start tag: an element's name and attributes.
#[derive(Clone, Debug)]
pub struct Tag {
    name: &'static str,
    text: String,
}

impl Tag {
    /// Creates a tag without attributes.
    pub fn new(name: &'static str) -> Self {
        Self { name, text: ["<", name].concat() }
    }

    /// Sets an attribute.
    pub fn set(mut self, name: &str, value: &str) -> Self {
        self.text.push(' ');
        self.text.push_str(name);
        self.text.push_str("=\"");
        escape(value, &mut self.text);
        self.text.push('"');
        self
    }

    /// Sets a numeric attribute, rounded to one decimal place.
    pub fn num(self, name: &str, value: f64) -> Self {
        self.set(name, &num(value))
    }

    /// Sets the opacity from 0 to 1, rounded to two decimal places. Full opacity is omitted.
    pub(crate) fn opacity(self, share: f64) -> Self {
        let hundredths = (share.clamp(0.0, 1.0) * 100.0).round() as u32;
        if hundredths == 100 { self } else { self.set("opacity", &["0.", &two(hundredths)].concat()) }
    }

    /// Sets the fill colour.
    pub fn fill(self, colour: &str) -> Self {
        self.set("fill", colour)
    }

    /// Sets the stroke colour and width.
    pub fn stroke(self, colour: &str, width: f64) -> Self {
        self.set("stroke", colour).num("stroke-width", width)
    }

    /// Sets a stroke and no fill.
    pub fn line(self, colour: &str, width: f64) -> Self {
        self.fill("none").stroke(colour, width)
    }

    /// Rounds line caps and joins.
    pub fn round(self) -> Self {
        self.set("stroke-linecap", "round").set("stroke-linejoin", "round")
    }

    /// Translates the element to a point.
    pub fn at(self, place: Point) -> Self {
        self.set("transform", &translate(place))
    }

    /// Sets the font size and weight.
    pub fn font(self, size: f64, weight: Weight) -> Self {
        let tag = self.num("font-size", size);
        match weight {
            Weight::Plain => tag,
            Weight::Strong => tag.set("font-weight", "bold"),
            Weight::Mono => tag.set("font-family", measure::MONO),
        }
    }
}

/// A circle centred on the origin.
pub fn circle(radius: f64) -> Tag {
    Tag::new("circle").num("r", radius)
}

/// A circle.
pub fn disc(centre: Point, radius: f64) -> Tag {
    Tag::new("circle").num("cx", centre.x).num("cy", centre.y).num("r", radius)
}

/// A rectangle, given its upper left corner.
pub fn rect(corner: Point, width: f64, height: f64) -> Tag {
    Tag::new("rect").num("x", corner.x).num("y", corner.y).num("width", width).num("height", height)
}

/// A path.
pub fn path(data: &str) -> Tag {
    Tag::new("path").set("d", data)
}

/// A text element whose start, middle or end is at `at`.
pub fn text(at: Point, anchor: Anchor) -> Tag {
    let tag = Tag::new("text").num("x", at.x).num("y", at.y);
    match anchor {
        Anchor::Start => tag,
        Anchor::Middle => tag.set("text-anchor", "middle"),
        Anchor::End => tag.set("text-anchor", "end"),
    }
}

/// The part of a text element that is aligned with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The start.
    Start,
    /// The middle.
    Middle,
    /// The end.
    End,
}

/// SVG markup under construction.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Markup(String);

impl Markup {
    /// Writes an empty element.
    pub fn leaf(&mut self, tag: Tag) {
        self.0.push_str(&tag.text);
        self.0.push_str("/>");
    }

    /// Writes an element with text content.
    pub fn words(&mut self, tag: Tag, words: &str) {
        self.0.push_str(&tag.text);
        self.0.push('>');
        escape(words, &mut self.0);
        self.end(tag.name);
    }

    /// Writes measured text, condensed or stretched to exactly `width`.
    pub(crate) fn words_within(&mut self, tag: Tag, words: &str, width: f64) {
        let tag = tag.num("textLength", width).set("lengthAdjust", "spacingAndGlyphs");
        self.words(tag, words);
    }

    /// Writes an element with children.
    pub fn group(&mut self, tag: Tag, inside: impl FnOnce(&mut Self)) {
        self.0.push_str(&tag.text);
        self.0.push('>');
        inside(self);
        self.end(tag.name);
        self.0.push('\n');
    }

    /// Writes a text node between elements.
    pub fn text(&mut self, words: &str) {
        escape(words, &mut self.0);
    }

    /// Appends other markup.
    pub fn append(&mut self, other: Self) {
        self.0.push_str(&other.0);
    }

    /// Returns the finished markup.
    pub fn finish(self) -> String {
        self.0
    }

    fn end(&mut self, name: &str) {
        self.0.push_str("</");
        self.0.push_str(name);
        self.0.push('>');
    }
}

/// Appends text with XML special characters escaped. Characters that XML cannot represent are replaced.
fn escape(text: &str, out: &mut String) {
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\u{0}'..='\u{8}' | '\u{b}' | '\u{c}' | '\u{e}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => {
                out.push('\u{fffd}');
            }
            other => out.push(other),
        }
    }
}

fn two(number: u32) -> String {
    [if number < 10 { "0" } else { "" }, &number.to_string()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_means_something_in_xml_is_only_text() {
        let mut markup = Markup::default();
        markup.words(text(Point::default(), Anchor::Start).set("id", "a\"b"), "</text><script>&\u{1}");
        let expected =
            "<text x=\"0\" y=\"0\" id=\"a&quot;b\">&lt;/text&gt;&lt;script&gt;&amp;\u{fffd}</text>";
        assert_eq!(markup.finish(), expected);
    }

    #[test]
    fn shares_are_short() {
        let written = |share| {
            let mut markup = Markup::default();
            markup.leaf(Tag::new("g").opacity(share));
            markup.finish()
        };
        assert_eq!(
            [1.0, 0.5, 0.049, -1.0].map(written),
            ["<g/>", "<g opacity=\"0.50\"/>", "<g opacity=\"0.05\"/>", "<g opacity=\"0.00\"/>"]
        );
    }
}
