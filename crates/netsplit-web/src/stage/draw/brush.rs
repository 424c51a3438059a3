//! Per-frame drawing that bypasses the component tree: messages on the canvas, and timer arcs.

use std::f64::consts::FRAC_PI_4;
use std::mem;
use std::rc::Rc;

use netsplit_sim::id::{MessageId, NodeId};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::drawing::node as drawing;
use netsplit_view::geometry::Point;
use netsplit_view::stage::faces::{self, Face};
use netsplit_view::stage::flights::{Dot, DotLook, Flights, Motion};
use netsplit_view::stage::node_picture::TimerArc;
use netsplit_view::stage::scene::Scene;
use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement};

use super::canvas_bounds::CanvasBounds;
use super::colours::Colours;
use super::dim::Dim;
use super::discs::{Discs, set_font};
use crate::browser;
use crate::stage::shown::StageSnapshot;
use crate::state::stage_contract::Redraw;
use netsplit_view::stage::board::Board;

/// The data that the stage passes in on each render, and buffers that are reused across frames.
pub struct Brush {
    canvas: Option<(HtmlCanvasElement, CanvasRenderingContext2d)>,
    colours: Colours,
    scene: Scene,
    board: Board,
    motion: Motion,
    flights: Option<Flights>,
    dim: Rc<Dim>,
    dots: Vec<Dot>,
    /// By dot.
    faces: Vec<Face>,
    /// Whether the run stands still, so that messages can be moved apart.
    is_paused: bool,
    /// The dots of the previous frame.
    earlier_dots: Vec<Dot>,
    /// The device pixel ratio.
    ratio: f64,
    /// Whether the appearance of the dots has changed since they were drawn.
    is_outdated: bool,
    /// Where the canvas is, and for which device pixel ratio.
    fitted: Option<(CanvasBounds, f64)>,
    arcs: Vec<Arc>,
    discs: Discs,
    stroke: Stroke,
}

/// The colour and the width that the context has for lines. Setting them costs more than drawing a line.
#[derive(Default)]
struct Stroke(String, f64);

impl Stroke {
    fn set(&mut self, context: &CanvasRenderingContext2d, colour: &str, width: f64) {
        if self.0 != colour || self.1 != width {
            *self = Self(colour.to_owned(), width);
            context.set_stroke_style_str(colour);
            context.set_line_width(width);
        }
    }
}

/// A timer's arc and the value last written to the DOM for it.
struct Arc {
    node: NodeId,
    timer: TimerArc,
    /// Looked up on the first update.
    circle: Option<Element>,
    /// The remaining fraction as currently drawn.
    shown: f64,
}

impl Brush {
    /// Creates a brush for this scene.
    pub fn new(scene: Scene, board: Board) -> Self {
        Self {
            canvas: None,
            colours: Colours::default(),
            scene,
            board,
            motion: Motion::Glide,
            flights: None,
            dim: Rc::default(),
            dots: Vec::new(),
            faces: Vec::new(),
            is_paused: false,
            earlier_dots: Vec::new(),
            ratio: 1.0,
            is_outdated: true,
            fitted: None,
            arcs: Vec::new(),
            discs: Discs::default(),
            stroke: Stroke::default(),
        }
    }

    /// Attaches the canvas to draw on.
    pub fn take(&mut self, canvas: HtmlCanvasElement) {
        let context = canvas.get_context("2d").ok().flatten();
        let context = context.and_then(|context| context.dyn_into().ok());
        self.canvas = context.map(|context| (canvas, context));
        self.fitted = None;
        self.is_outdated = true;
    }

    /// Sets the content to draw.
    pub fn set(&mut self, shown: &StageSnapshot, board: Board, motion: Motion) {
        self.flights = None;
        self.is_outdated = true;
        self.is_paused = shown.is_paused;
        self.dim = shown.dim.clone();
        self.scene = (*shown.scene).clone();
        self.fitted.take_if(|_| self.board != board);
        self.board = board;
        self.motion = motion;
        let arc = |(node, timer)| Arc { node, timer, circle: None, shown: f64::INFINITY };
        self.arcs = shown.timers().into_iter().map(arc).collect();
    }

    /// The messages as they were last drawn.
    pub fn dots(&self) -> &[Dot] {
        &self.dots
    }

    /// The message that was last drawn at this pixel of the board.
    pub fn message_at(&self, at: Point) -> Option<MessageId> {
        faces::message_at(&self.scene, &self.dots, &self.faces, at)
    }

    /// Draws the moving elements.
    pub fn paint(&mut self, run: &dyn Run, redraw: Redraw) {
        let now = run.now();
        if redraw == Redraw::Everything {
            self.follow_display();
            self.turn_arcs(now);
        }
        let flights = self.flights.get_or_insert_with(|| Flights::new(run, &self.scene));
        mem::swap(&mut self.dots, &mut self.earlier_dots);
        flights.dots(run, &self.scene, now, self.motion, &mut self.dots);
        self.faces = faces::arrange(run, &self.scene, &mut self.dots);
        if self.is_paused {
            faces::fan_out(&self.scene, &mut self.dots, &self.faces);
        }
        // A canvas that was touched is copied to the screen in full, even if it is empty.
        if mem::take(&mut self.is_outdated) || self.dots != self.earlier_dots {
            self.draw_dots(self.ratio);
        }
    }

    /// Reads the theme and the device pixel ratio, which change too seldom to ask for in every frame.
    fn follow_display(&mut self) {
        let root = browser::document().and_then(|document| document.document_element());
        if root.is_some_and(|root| self.colours.refresh(&root)) {
            self.discs.clear();
            self.is_outdated = true;
        }
        let ratio = browser::window::pixel_ratio();
        self.is_outdated |= mem::replace(&mut self.ratio, ratio) != ratio;
    }

    fn turn_arcs(&mut self, now: SimTime) {
        let radius = self.scene.layout.sizes(self.scene.size).arc;
        let stage = self.canvas.as_ref().and_then(|(canvas, _)| canvas.parent_element());
        for arc in &mut self.arcs {
            let left = arc.timer.left(now);
            if left == arc.shown {
                continue;
            }
            if arc.circle.is_none() {
                arc.circle = stage.as_ref().and_then(|stage| arc_of(stage, arc.node));
            }
            if let Some(circle) = &arc.circle {
                // This attribute name is always valid.
                let _ = circle.set_attribute("stroke-dasharray", &drawing::arc(radius, left));
                arc.shown = left;
            }
        }
    }

    fn draw_dots(&mut self, ratio: f64) {
        let Some((canvas, context)) = &self.canvas else { return };
        let around = |at| CanvasBounds::around(self.board.to_px(at), self.board.element);
        let so_far = self.fitted.map_or_else(|| around(Point::new(500.0, 500.0)), |(bounds, _)| bounds);
        let bounds = self.dots.iter().map(|dot| around(dot.at)).fold(so_far, CanvasBounds::union);
        if self.fitted.replace((bounds, ratio)) != Some((bounds, ratio)) {
            // This resets the context.
            bounds.fit(canvas, ratio);
            self.stroke = Stroke::default();
            let [left, top] = [bounds.0.x, bounds.0.y].map(|offset| (offset * ratio).round());
            // This transformation cannot fail with finite numbers.
            let _ = context.set_transform(ratio, 0.0, 0.0, ratio, -left, -top);
        }
        context.clear_rect(0.0, 0.0, self.board.element.width, self.board.element.height);
        let radius = self.scene.layout.sizes(self.scene.size).dot;
        self.discs.fit(radius, ratio);
        for (dot, face) in self.dots.iter().zip(&self.faces).filter(|(dot, _)| dot.fade > 0.0) {
            let fade = dot.fade * if self.dim.is_lit(dot.id) { 1.0 } else { DIM };
            let at = self.board.to_px(dot.at);
            let is_moving = self.motion == Motion::Glide && dot.count == 1 && dot.look != DotLook::Held;
            if is_moving && !face.shape.is_small() {
                self.stroke.set(context, self.colours.dot(dot, face.ink).0, 2.0);
                tail(context, at, dot.heading, radius, fade);
            }
            let dying = dot.look == DotLook::Dying;
            context.set_global_alpha(fade * if dying { 0.45 } else { face.shape.opacity() });
            self.discs.draw(context, dot, face, at, &self.colours);
            if dying {
                context.set_global_alpha(fade);
                self.stroke.set(context, &self.colours.wall, 2.5);
                cross(context, at, (face.shape.radius(radius) * 1.15).max(6.0));
            }
            if dot.count > 1 {
                number(context, at, dot.count, radius, &self.colours.ink);
            }
        }
        context.set_global_alpha(1.0);
    }
}

/// Opacity of dimmed messages.
const DIM: f64 = 0.22;

/// Draws the number of messages that a dot represents beside it.
fn number(context: &CanvasRenderingContext2d, at: Point, count: u32, radius: f64, ink: &str) {
    context.set_global_alpha(1.0);
    context.set_fill_style_str(ink);
    set_font(context, radius);
    // Drawing a number cannot fail.
    let _ = context.fill_text(&format!("×{count}"), at.x + radius * 2.1, at.y - radius * 1.1);
}

/// The element that shows how much time a node's timer has left.
fn arc_of(stage: &Element, node: NodeId) -> Option<Element> {
    stage.query_selector(&format!("[data-arc=\"{node}\"]")).ok().flatten()
}

/// Draws a short trail behind a message to show where it comes from.
fn tail(context: &CanvasRenderingContext2d, at: Point, heading: f64, radius: f64, fade: f64) {
    let (sin, cos) = heading.sin_cos();
    let point = |distance: f64| Point::new(at.x - cos * distance, at.y - sin * distance);
    let (near, far) = (point(radius), point(radius * 3.0));
    context.set_global_alpha(0.5 * fade);
    context.begin_path();
    context.move_to(near.x, near.y);
    context.line_to(far.x, far.y);
    context.stroke();
}

fn cross(context: &CanvasRenderingContext2d, at: Point, reach: f64) {
    context.begin_path();
    for angle in [FRAC_PI_4, 3.0 * FRAC_PI_4] {
        let (sin, cos) = angle.sin_cos();
        context.move_to(at.x - cos * reach, at.y - sin * reach);
        context.line_to(at.x + cos * reach, at.y + sin * reach);
    }
    context.stroke();
}
