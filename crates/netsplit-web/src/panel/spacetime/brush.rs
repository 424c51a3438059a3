//! Schedules drawing: the diagram goes on one canvas whenever it changes; the cursor and highlights go on a
//! second canvas above it, on every frame.

use std::rc::Rc;

use netsplit_sim::id::Step;
use netsplit_view::geometry::Point;
use netsplit_view::spacetime::SpaceTime;
use netsplit_view::spacetime::arrows::Arrow;
use netsplit_view::spacetime::course::End;
use netsplit_view::spacetime::draw::pen::Pen;
use netsplit_view::spacetime::draw::{arrows, axis, bands, events, lanes};
use netsplit_view::spacetime::hit::Target;
use web_sys::{HtmlCanvasElement, window};

use super::canvas::Canvas;
use super::header;
use super::highlight::{self, Highlight, Mark};
use super::influence::InfluenceEnds;
use super::ink::Ink;
use super::keyboard_focus::Stop;
use super::source::{Light, Source};
use crate::browser::frame;
use crate::browser::window::pixel_ratio;
use crate::stage::draw::colours::Colours;
use crate::state::decimal;
use crate::state::model::Model;
use crate::state::model::ui::causal_filter::CausalFilter;
use crate::state::msg::Selection;
use netsplit_view::spacetime::draw::labels::Letters;
use netsplit_view::spacetime::draw::place::{Place, TOP};

/// Both canvases, and what was drawn on them last.
#[derive(Default)]
pub struct Brush {
    canvases: Option<(Canvas, Canvas)>,
    colours: Colours,
    em: f64,
    size: Option<(f64, f64)>,
    shown: Option<LastDrawing>,
    /// A view model that has been built but may not be drawn yet.
    ready: Option<(Source, Rc<SpaceTime>)>,
    /// During playback, nothing is redrawn before this time.
    rest_until: f64,
    /// The item under the pointer.
    pub hovered: Option<Highlight>,
    /// The focused item and its name.
    pub focused: Option<(Stop, Highlight)>,
}

/// The last drawing and its inputs.
struct LastDrawing {
    source: Source,
    light: Light,
    ratio: f64,
    picture: Rc<SpaceTime>,
    place: Place,
}

/// Limits redrawing during playback to at most `1 / SHARE` of the time.
const SHARE: f64 = 5.0;

impl Brush {
    /// Attaches the canvases: one for the diagram, one above it.
    pub fn take(&mut self, picture: HtmlCanvasElement, above: HtmlCanvasElement) {
        self.em = em(&picture);
        self.canvases = Canvas::new(picture).zip(Canvas::new(above));
        self.shown = None;
    }

    /// Sets the size of the canvases.
    pub fn resize(&mut self, size: (f64, f64)) {
        if self.size != Some(size) {
            self.size = Some(size);
            self.shown = None;
        }
    }

    /// The view model for `source`, built only if it is not cached; it is drawn next.
    pub fn picture(&mut self, source: &Source, make: impl FnOnce() -> SpaceTime) -> Rc<SpaceTime> {
        let drawn = self.shown.as_ref().filter(|shown| shown.source == *source).map(|shown| &shown.picture);
        let ready = self.ready.as_ref().filter(|(other, _)| other == source).map(|(_, picture)| picture);
        let picture = drawn.or(ready).cloned().unwrap_or_else(|| Rc::new(make()));
        self.ready = Some((source.clone(), picture.clone()));
        picture
    }

    /// The view model that was drawn last, and its placement.
    pub fn seen(&self) -> Option<(Rc<SpaceTime>, Place)> {
        self.shown.as_ref().map(|shown| (shown.picture.clone(), shown.place))
    }

    /// Redraws whatever has changed.
    pub fn paint(&mut self, model: &Model) {
        let root =
            window().and_then(|window| window.document()).and_then(|document| document.document_element());
        let (Some(root), Some(size)) = (root, self.size) else { return };
        if self.colours.refresh(&root) {
            self.shown = None;
        }
        let (source, light) = (Source::of(model), Light::of(model));
        let same = |shown: &LastDrawing| {
            shown.source == source && shown.light == light && shown.ratio == pixel_ratio()
        };
        let due = !model.playback().playing() || frame::clock() >= self.rest_until;
        if !self.shown.as_ref().is_some_and(same) && (due || self.shown.is_none()) {
            let begun = frame::clock();
            self.draw(model, source, light, size);
            let now = frame::clock();
            self.rest_until = now + (now - begun) * SHARE;
        }
        self.point(model);
    }

    fn draw(&mut self, model: &Model, source: Source, light: Light, size: (f64, f64)) {
        let picture = self.picture(&source, || source.picture(model));
        let Some((below, _)) = &self.canvases else { return };
        let place = Place::new(size, picture.lanes.len());
        below.clear(size.0, size.1);
        let ink = Ink { context: &below.context, colours: &self.colours, em: self.em };
        draw(&ink, model, &picture, &place);
        self.shown = Some(LastDrawing { source, light, ratio: pixel_ratio(), picture, place });
    }

    /// Draws the cursor and the highlights.
    fn point(&self, model: &Model) {
        let (Some((_, above)), Some(shown)) = (&self.canvases, &self.shown) else { return };
        let LastDrawing { picture, place, .. } = shown;
        above.clear(place.width, place.height);
        let ink = Ink { context: &above.context, colours: &self.colours, em: self.em };
        let now = model.session().run().now();
        let cursor: Vec<f64> = if picture.scale.is_time() {
            vec![picture.scale.x(now); picture.lanes.len()]
        } else {
            picture.cursor.clone()
        };
        highlight::cursor(&ink, &cursor, place);
        if let Some(target) = model.ui().selection.and_then(target) {
            highlight::mark(&ink, picture, place, target, Mark::Selected);
        }
        let focused = self.focused.as_ref().map(|(_, highlight)| (highlight, Mark::Focused));
        let hovered = self.hovered.as_ref().map(|highlight| (highlight, Mark::Hovered));
        let selected = model.ui().selection.and_then(target).filter(|_| !model.ui().has_sheet());
        for (highlight, mark) in focused.into_iter().chain(hovered) {
            highlight::mark(&ink, picture, place, highlight.target, mark);
            if selected == Some(highlight.target) {
                // The inspector already describes it.
                continue;
            }
            let at = highlight::at(picture, place, highlight.target).unwrap_or(highlight.at);
            highlight::tip(&ink, &Highlight { at, ..highlight.clone() }, place);
        }
    }
}

/// The diagram item that corresponds to a selection.
fn target(selection: Selection) -> Option<Target> {
    match selection {
        Selection::Event(step) | Selection::Operation(step) => Some(Target::Event(step)),
        Selection::Message(id) => Some(Target::Message(id)),
        Selection::Node(_) | Selection::Link(_) | Selection::Wall(_) => None,
    }
}

/// Draws the diagram, from the background up.
fn draw(ink: &Ink<'_>, model: &Model, picture: &SpaceTime, place: &Place) {
    let run = model.session().run();
    let filter = CausalFilter::of(run, &model.ui().diagram, model.ui().selection);
    let influence = filter.as_ref().map(|filter| InfluenceEnds::of(run, filter, picture, place));
    let lit = influence.as_ref().map_or_else(Vec::new, |influence| influence.lit(place));
    let mut letters = Letters::new(6.0);
    ink.block(&ink.colours.panel, Point::new(0.0, 0.0), Point::new(place.width, place.height));
    if let Some(influence) = &influence {
        influence.draw(ink, place);
    }
    let blind = filter.as_ref().is_some_and(|filter| filter.knower().is_some());
    bands::draw_walls(ink, picture, place, blind);
    header::draw(ink, picture, place, influence.as_ref());
    axis::draw(ink, picture, place);
    lanes::draw(ink, picture, place, &lit, &mut letters);
    bands::draw_own(ink, picture, place);
    let lies = |arrow: &Arrow| {
        filter.as_ref().map(|filter| filter.message(arrow.id, arrow.sent.step, handled(arrow)))
    };
    let (corner, opposite) =
        (Point::new(place.plot.left - 8.0, TOP - 14.0), Point::new(place.right() + 8.0, place.height));
    ink.inside(corner, opposite, &mut || {
        arrows::draw(ink, &picture.arrows, place, lies, blind, &mut letters);
        events::draw(ink, picture, place, |step| filter.as_ref().map(|filter| filter.step(run, step)));
    });
}

/// The event that handled a message.
fn handled(arrow: &Arrow) -> Option<Step> {
    arrow.arrived.filter(|_| arrow.end == End::Arrived)
}

/// The font size that the style sheet gives the canvas.
fn em(canvas: &HtmlCanvasElement) -> f64 {
    const USUAL: f64 = 11.5;
    let style = window().and_then(|window| window.get_computed_style(canvas).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let micro = size.and_then(|size| decimal::parse(size.trim_end_matches("px"), 6));
    micro.map_or(USUAL, |micro| micro as f64 / 1e6)
}
