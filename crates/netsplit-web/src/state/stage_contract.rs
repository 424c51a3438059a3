//! The interface between the shell and the stage: one handle to the run and its messages, and painters that
//! draw directly from the run on every frame.

use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_sim::describe::notation;
use yew::prelude::{Callback, Properties};

use super::layout::Layout;
use super::model::Model;
use super::msg::{Msg, Selection, Tool};
use crate::parts::CONTROLS;

/// A handle to the page's single model, its message dispatcher and its painters. Cloning it clones a pointer.
#[derive(Clone)]
pub struct AppHandle {
    shared: Rc<Shared>,
}

struct Shared {
    model: RefCell<Model>,
    painters: RefCell<Vec<Slot>>,
    dispatch: Callback<Msg>,
    kept: RefCell<Vec<Rc<dyn Any>>>,
}

struct Slot {
    id: u32,
    paint: Rc<Paint>,
}

/// Draws from the model.
type Paint = dyn Fn(&Model, Redraw);

/// The scope of a frame's redraw. Any change to the document makes the browser lay it out and paint it, so
/// such changes are batched into roughly every seventh frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redraw {
    /// Only the canvas animation.
    Canvas,
    /// The canvas and the document.
    Everything,
}

/// Keeps a painter registered for as long as it lives; hold it in the component's state.
pub struct Painter {
    shared: Rc<Shared>,
    id: u32,
}

impl PartialEq for AppHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shared, &other.shared)
    }
}

impl AppHandle {
    /// Creates a handle to this model; `dispatch` delivers messages to the single place that updates it.
    pub fn new(model: Model, dispatch: Callback<Msg>) -> Self {
        notation::set(model.session().run());
        let shared = Shared {
            model: RefCell::new(model),
            painters: RefCell::default(),
            dispatch,
            kept: RefCell::default(),
        };
        Self { shared: Rc::new(shared) }
    }

    /// Sends a message. It is handled before the next frame, never during this call.
    pub fn send(&self, msg: Msg) {
        self.shared.dispatch.emit(msg);
    }

    /// Returns a callback that sends this message for any event.
    pub fn sends<E: 'static>(&self, msg: Msg) -> Callback<E> {
        let app = self.clone();
        Callback::from(move |_| app.send(msg.clone()))
    }

    /// Reads the model. From inside the closure, do not call [`send`](Self::send) handlers that read it again.
    pub fn read<R>(&self, look: impl FnOnce(&Model) -> R) -> R {
        look(&self.shared.model.borrow())
    }

    /// Returns the URL fragment that opens this moment, once the part that writes links has loaded.
    pub(crate) fn fragment(&self) -> Result<String, Missing> {
        let write = CONTROLS.get()?.fragment;
        Ok(self.read(|model| write(model, &model.sides().position())))
    }

    /// The application's one value of this type, for state that outlives its component. A field for each type would
    /// pull lazily loaded code into the main module.
    pub(crate) fn kept<T: Default + 'static>(&self) -> Rc<T> {
        let mut kept = self.shared.kept.borrow_mut();
        kept.iter().find_map(|value| Rc::clone(value).downcast().ok()).unwrap_or_else(|| {
            let value = Rc::<T>::default();
            kept.push(value.clone());
            value
        })
    }

    /// Changes the model; for the shell's own update only. Nodes, keys and values then have the names of the active run.
    pub(crate) fn write<R>(&self, change: impl FnOnce(&mut Model) -> R) -> R {
        let mut model = self.shared.model.borrow_mut();
        let result = change(&mut model);
        notation::set(model.session().run());
        result
    }

    /// Registers a painter. It is called on every animation frame while the run plays, and after
    /// every change of the model while it does not. It must not touch the component tree.
    pub(crate) fn on_frame(&self, paint: impl Fn(&Model, Redraw) + 'static) -> Painter {
        let mut painters = self.shared.painters.borrow_mut();
        let id = painters.last().map_or(0, |slot| slot.id + 1);
        painters.push(Slot { id, paint: Rc::new(paint) });
        Painter { shared: self.shared.clone(), id }
    }

    /// Calls every painter.
    pub(crate) fn paint(&self, redraw: Redraw) {
        // A painter may be dropped while the others draw, so the list is not borrowed during the calls.
        let painters: Vec<_> = self.shared.painters.borrow().iter().map(|slot| slot.paint.clone()).collect();
        let model = self.shared.model.borrow();
        for paint in painters {
            paint(&model, redraw);
        }
    }
}

impl Drop for Painter {
    fn drop(&mut self) {
        self.shared.painters.borrow_mut().retain(|slot| slot.id != self.id);
    }
}

/// One of the two runs being compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// The original run, on the left or on top.
    #[default]
    First,
    /// The run it is compared with.
    Second,
}

impl Side {
    /// Returns the other side.
    pub const fn other(self) -> Self {
        match self {
            Self::First => Self::Second,
            Self::Second => Self::First,
        }
    }
}

/// Properties passed to every part of the stage. A new `revision` signals that the run's visible state has
/// changed: read the run, build the view model, and pass it to children, which compare it with the previous
/// one.
#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The run to show.
    pub side: Side,
    /// Increases whenever the run, or its state at the cursor, changes.
    pub revision: u64,
    /// The current selection.
    pub selection: Option<Selection>,
    /// The selected tool.
    pub tool: Tool,
    /// Whether the run is playing. While it is paused, messages are focusable.
    pub playing: bool,
    /// Whether motion is reduced: no tweening, messages sit in slots.
    pub still: bool,
    /// What the page shows, and where.
    pub layout: Layout,
}
