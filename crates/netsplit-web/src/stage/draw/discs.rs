//! The discs and words that represent messages. Each is drawn once and then copied, since drawing letters
//! costs more than everything else on the canvas.

use std::f64::consts::{FRAC_PI_2, TAU};

use netsplit_sim::describe::Tone;
use netsplit_view::geometry::Point;
use netsplit_view::stage::faces::{Face, LEAST_WITH_LETTER, PILL_PALENESS, PILL_RIM, Shape};
use netsplit_view::stage::flights::{Dot, DotLook};
use netsplit_view::svg::path_data as svg;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, window};

use super::colours::Colours;

/// A cache of drawn discs, all of one size.
#[derive(Default)]
pub(super) struct Discs {
    known: Vec<(Kind, HtmlCanvasElement)>,
    radius: f64,
    ratio: f64,
}

/// The values that determine a disc's appearance.
type Kind = (char, Tone, DotLook, Face);

/// Words have values in them, so there is no end to them.
const MOST_KEPT: usize = 200;

impl Discs {
    /// Clears the cache after a change of colours.
    pub(super) fn clear(&mut self) {
        self.known.clear();
    }

    /// Sets the radius and the device pixel ratio.
    pub(super) fn fit(&mut self, radius: f64, ratio: f64) {
        if (self.radius, self.ratio) != (radius, ratio) {
            (self.radius, self.ratio) = (radius, ratio);
            self.clear();
        }
    }

    /// Draws a message's word, or else its disc, centred at `at`.
    pub(super) fn draw(
        &mut self,
        context: &CanvasRenderingContext2d,
        dot: &Dot,
        face: &Face,
        at: Point,
        colours: &Colours,
    ) {
        let kind = (dot.letter, dot.tone, dot.look, face.clone());
        if self.known.len() > MOST_KEPT {
            self.clear();
        }
        let place = match self.known.iter().position(|(known, _)| *known == kind) {
            Some(place) => place,
            None => {
                let Some(canvas) = self.drawn(dot, face, colours) else { return };
                self.known.push((kind, canvas));
                self.known.len() - 1
            }
        };
        let [width, height] = self.pixels(face).map(|side| f64::from(side) / self.ratio);
        // Snap to device pixels, or the letter would be blurred.
        let sharp = |middle: f64, side: f64| ((middle - side / 2.0) * self.ratio).round() / self.ratio;
        // Copying a canvas of nonzero size cannot fail.
        let _ = context.draw_image_with_html_canvas_element_and_dw_and_dh(
            &self.known[place].1,
            sharp(at.x, width),
            sharp(at.y, height),
            width,
            height,
        );
    }

    /// The size of a canvas that fits a word, or a disc with a ring around it, in device pixels.
    fn pixels(&self, face: &Face) -> [u32; 2] {
        [face.half_width(self.radius), face.shape.radius(self.radius)]
            .map(|half| 2.0 * (half + 5.0))
            .map(|side| (side * self.ratio).ceil().clamp(1.0, 1_024.0) as u32)
    }

    fn drawn(&self, dot: &Dot, face: &Face, colours: &Colours) -> Option<HtmlCanvasElement> {
        let (fill, on_fill) = colours.dot(dot, face.ink);
        let canvas = window()?.document()?.create_element("canvas").ok()?;
        let canvas: HtmlCanvasElement = canvas.dyn_into().ok()?;
        let [width, height] = self.pixels(face);
        canvas.set_width(width);
        canvas.set_height(height);
        let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        let [x, y] = [width, height].map(|side| f64::from(side) / 2.0);
        // This transformation cannot fail with finite numbers.
        let _ = context.set_transform(self.ratio, 0.0, 0.0, self.ratio, x, y);
        if let Some(word) = &face.word {
            let inside = face.ink.is_pale().then_some(colours.stage.as_str());
            let ink = inside.map_or(on_fill, |_| &colours.ink);
            pill(&context, (word, face), self.radius, (fill, ink), inside);
            return Some(canvas);
        }
        if face.shape.is_small() {
            circle(&context, face.shape.radius(self.radius));
            context.set_fill_style_str(if face.shape == Shape::Ring { &colours.stage } else { fill });
            context.fill();
            context.set_stroke_style_str(fill);
            context.set_line_width(PILL_RIM);
            context.stroke();
            return Some(canvas);
        }
        disc(&context, dot.look, self.radius, fill, &colours.stage);
        if self.radius >= LEAST_WITH_LETTER {
            set_font(&context, self.radius);
            context.set_fill_style_str(if is_hollow(dot.look) { colours.ink.as_str() } else { on_fill });
            // Drawing a letter or a digit cannot fail.
            let _ = context.fill_text(dot.letter.encode_utf8(&mut [0; 4]), 0.0, 0.5);
        }
        Some(canvas)
    }
}

/// Draws a filled disc for a message in flight, a ring for a duplicate, and two rings for a held message.
fn disc(context: &CanvasRenderingContext2d, look: DotLook, radius: f64, colour: &str, stage: &str) {
    circle(context, radius);
    context.set_fill_style_str(if is_hollow(look) { stage } else { colour });
    context.fill();
    if is_hollow(look) {
        context.set_stroke_style_str(colour);
        context.set_line_width(2.2);
        circle(context, radius - 1.0);
        context.stroke();
    }
    if look == DotLook::Held {
        context.set_line_width(1.4);
        circle(context, radius + 3.0);
        context.stroke();
    }
}

/// Draws a word in a pill, or a value on a tile. A pale one is covered by another colour inside.
fn pill(
    context: &CanvasRenderingContext2d,
    (word, face): (&str, &Face),
    disc: f64,
    (fill, ink): (&str, &str),
    inside: Option<&str>,
) {
    let cover = |colour: &str, inset: f64| {
        let (x, y) = (face.half_width(disc) - inset, face.shape.radius(disc) - inset);
        let corner = (face.shape.corner(disc) - inset).max(0.0);
        context.begin_path();
        for (quarter, (right, down)) in (0..).zip([(1.0, 1.0), (-1.0, 1.0), (-1.0, -1.0), (1.0, -1.0)]) {
            let from = f64::from(quarter) * FRAC_PI_2;
            // Drawing an arc whose radius is not negative cannot fail.
            let _ = context.arc(right * (x - corner), down * (y - corner), corner, from, from + FRAC_PI_2);
        }
        context.set_fill_style_str(colour);
        context.fill();
    };
    cover(fill, 0.0);
    if let Some(colour) = inside {
        context.set_global_alpha(PILL_PALENESS);
        cover(colour, PILL_RIM);
        context.set_global_alpha(1.0);
    }
    let weight = if face.shape == Shape::Tile { "700 " } else { "" };
    context.set_font(&[weight, &svg::num(netsplit_view::tokens::NOTE), "px system-ui, sans-serif"].concat());
    context.set_text_align("center");
    context.set_text_baseline("middle");
    context.set_fill_style_str(ink);
    // Drawing a word cannot fail.
    let _ = context.fill_text(word, 0.0, 0.5);
}

fn circle(context: &CanvasRenderingContext2d, radius: f64) {
    context.begin_path();
    // Drawing a circle with a positive radius cannot fail.
    let _ = context.arc(0.0, 0.0, radius.max(0.0), 0.0, TAU);
}

const fn is_hollow(look: DotLook) -> bool {
    matches!(look, DotLook::Duplicate | DotLook::Held)
}

/// Sets the font for letters on discs of this radius and for the numbers beside them.
pub(crate) fn set_font(context: &CanvasRenderingContext2d, radius: f64) {
    context.set_font(&["700 ", &svg::num(radius * 1.08), "px system-ui, sans-serif"].concat());
    context.set_text_align("center");
    context.set_text_baseline("middle");
}
