//! Translates pointer and keyboard input on the diagram into messages.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_sim::time::SimTime;
use netsplit_view::geometry::Point;
use netsplit_view::spacetime::hit::{Target, hit};
use netsplit_view::spacetime::words;
use netsplit_words::say;
use yew::prelude::{NodeRef, UseStateSetter};

use super::brush::Brush;
use super::gesture::{Gesture, Move};
use super::highlight::Highlight;
use super::keyboard_focus::{self, Direction, Stop};
use crate::state::model::ui::diagram::DiagramChange;
use crate::state::msg::{Msg, Selection};
use crate::state::stage_contract::AppHandle;

/// Pointer and keyboard input for one diagram. Clones share their state.
#[derive(Clone)]
pub struct DiagramInput {
    /// The model and its messages.
    pub app: AppHandle,
    /// The diagram's renderer.
    pub brush: Rc<RefCell<Brush>>,
    /// The pointers that are down.
    pub gesture: Rc<RefCell<Gesture>>,
    /// The element that is drawn on.
    pub plot: NodeRef,
    /// Announces the focused item.
    pub say: UseStateSetter<String>,
}

/// Maximum distance at which the pointer hits an item.
const NEAR: f64 = 8.0;

impl DiagramInput {
    /// The item at a pixel, ignoring lanes.
    fn under(&self, at: Point) -> Option<Target> {
        let (picture, place) = self.brush.borrow().seen()?;
        hit(&picture, place.plot, at, NEAR).filter(|target| !matches!(target, Target::Lane(_)))
    }

    /// The time at a pixel.
    pub fn time(&self, x: f64) -> Option<SimTime> {
        let (picture, place) = self.brush.borrow().seen()?;
        Some(picture.scale.at(place.plot.to_place(Point::new(x, 0.0)).x))
    }

    /// Toggles the selection of the item at a pixel, or seeks to that time if there is no item.
    pub fn click(&self, at: Point) {
        match self.under(at).and_then(selection) {
            Some(selection) => self.choose(selection),
            None => {
                if let Some(time) = self.time(at.x) {
                    self.app.send(Msg::Seek(time));
                }
            }
        }
    }

    fn choose(&self, selection: Selection) {
        let selected = self.app.read(|model| model.ui().selection);
        let wanted = if selected == Some(selection) { None } else { Some(selection) };
        self.app.send(Msg::Select(wanted));
    }

    /// Seeks to the event at a pixel.
    pub fn go(&self, at: Point) {
        if let Some(target) = self.under(at) {
            self.go_to(target);
        }
    }

    fn go_to(&self, target: Target) {
        let step = match target {
            Target::Event(step) => Some(step),
            Target::Mark(moment) => Some(moment.step),
            Target::Message(id) => {
                let seen = self.brush.borrow().seen();
                let arrow = seen.and_then(|(picture, _)| picture.arrows.iter().find(|a| a.id == id).cloned());
                arrow.map(|arrow| arrow.sent.step)
            }
            Target::Lane(_) | Target::Band(_) => None,
        };
        if let Some(step) = step {
            self.app.send(Msg::SeekStep(step));
        }
    }

    /// Shows the name of the item under the pointer, if any. Returns whether a click would select it.
    pub(crate) fn hover(&self, at: Option<Point>) -> bool {
        let target = at.and_then(|at| Some((at, self.under(at)?)));
        let selects = target.is_some_and(|(_, target)| selection(target).is_some());
        let known = self.brush.borrow().hovered.as_ref().map(|highlight| highlight.target);
        if known.is_some() || target.is_some() {
            let highlight = target.and_then(|(at, target)| self.named(target, at));
            self.brush.borrow_mut().hovered = highlight;
            self.repaint();
        }
        selects
    }

    fn named(&self, target: Target, at: Point) -> Option<Highlight> {
        let (picture, _) = self.brush.borrow().seen()?;
        let words = self.app.read(|model| words::target(model.session().run(), &picture, target))?;
        Some(Highlight { target, words, at })
    }

    fn repaint(&self) {
        self.app.read(|model| self.brush.borrow_mut().paint(model));
    }

    /// Pans or zooms.
    pub fn apply(&self, moved: Move) {
        let change = match moved {
            Move::Pan(from, to) => self.pan(from, to),
            Move::Zoom(about, factor) => self.time(about).map(|time| DiagramChange::Zoom(time, factor)),
        };
        if let Some(change) = change {
            self.app.send(Msg::Diagram(change));
        }
    }

    /// Pans so that the content at one pixel moves to the other.
    fn pan(&self, from: f64, to: f64) -> Option<DiagramChange> {
        let (picture, place) = self.brush.borrow().seen()?;
        let window = picture.scale.window;
        let by = if picture.scale.is_time() {
            let at = |x| self.time(x).map(|time| time.0 as i64);
            at(from)? - at(to)?
        } else {
            ((from - to) / place.plot.width * window.to.since(window.from).0 as f64) as i64
        };
        Some(DiagramChange::Pan(by))
    }

    /// Moves the focus, or pans the window if there is no further item in that direction.
    pub(crate) fn rove(&self, way: Direction) {
        let Some((picture, place)) = self.brush.borrow().seen() else { return };
        let stops = keyboard_focus::stops(&picture);
        let from = self.brush.borrow().focused.as_ref().map(|(stop, _)| *stop);
        let cursor = picture.cursor.first().copied().unwrap_or(500.0);
        match (keyboard_focus::next(&stops, from, cursor, way), way) {
            (Some(stop), _) => self.focus(stop, &place.plot.to_px(Point::new(stop.x, stop.lane as f64))),
            (None, Direction::Left) => self.turn(-0.5, say!("Earlier")),
            (None, Direction::Right) => self.turn(0.5, say!("Later")),
            (None, _) => {}
        }
    }

    fn focus(&self, stop: Stop, at: &Point) {
        let Some(highlight) = self.named(stop.target, *at) else { return };
        self.say.set(highlight.words.clone());
        self.brush.borrow_mut().focused = Some((stop, highlight));
        self.repaint();
    }

    /// Shows another part of the run.
    fn turn(&self, share: f64, words: &str) {
        let Some((picture, _)) = self.brush.borrow().seen() else { return };
        let window = picture.scale.window;
        self.say.set(words.to_owned());
        self.app
            .send(Msg::Diagram(DiagramChange::Pan((window.to.since(window.from).0 as f64 * share) as i64)));
    }

    /// Zooms around the focused item, or else the cursor.
    pub fn zoom(&self, factor: f64) {
        let focused = self.brush.borrow().focused.as_ref().map(|(stop, _)| stop.x);
        let seen = self.brush.borrow().seen();
        let about = focused.zip(seen).map(|(x, (picture, _))| picture.scale.at(x));
        let about = about.unwrap_or_else(|| self.app.read(|model| model.session().run().now()));
        self.app.send(Msg::Diagram(DiagramChange::Zoom(about, factor)));
    }

    /// Selects the focused item, or seeks to it.
    pub fn enter(&self, go: bool) {
        let Some(target) = self.brush.borrow().focused.as_ref().map(|(stop, _)| stop.target) else { return };
        match selection(target) {
            Some(_) if go => self.go_to(target),
            Some(selection) => self.choose(selection),
            None => {}
        }
    }

    /// Clears the highlighting; returns whether anything was dimmed.
    pub fn escape(&self) -> bool {
        let (selected, knows) =
            self.app.read(|model| (model.ui().selection.is_some(), model.ui().diagram.knows.is_some()));
        if selected {
            self.app.send(Msg::Select(None));
        }
        if knows {
            self.app.send(Msg::Diagram(DiagramChange::Knows(None)));
        }
        selected || knows
    }

    /// Called when focus leaves the diagram.
    pub(crate) fn blur(&self) {
        self.brush.borrow_mut().focused = None;
        self.repaint();
    }
}

/// The selection that corresponds to a diagram item.
fn selection(target: Target) -> Option<Selection> {
    match target {
        Target::Event(step) => Some(Selection::Event(step)),
        Target::Mark(moment) => Some(Selection::Event(moment.step)),
        Target::Message(id) => Some(Selection::Message(id)),
        Target::Lane(_) | Target::Band(_) => None,
    }
}
