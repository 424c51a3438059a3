//! The overlay on the stage: the switch of edit mode, the palette, and a button over each card. In edit mode
//! it covers the drawing, so the stage's own gestures never begin.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_map::Kind;
use netsplit_view::format;
use netsplit_view::geometry::Point;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::graph::{Card, Diagram};
use netsplit_view::stage::scene::Scene;
use netsplit_words::say;
use web_sys::{Element, KeyboardEvent, MouseEvent, PointerEvent};
use yew::prelude::{
    Callback, Html, NodeRef, Properties, TargetCast, UseStateHandle, classes, component, html, use_memo,
    use_node_ref, use_state_eq,
};

use super::gesture::{Drag, Drawn, Held};
use crate::stage::dom;
use crate::state::model::map_editing::{MapAction, MapEditing};
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button, toggle};
use crate::widgets::placed::Placed;

/// The pixels by which an arrow key moves a card.
const NUDGE: f64 = 16.0;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SurfaceProps {
    pub app: AppHandle,
    /// Increases with every action in edit mode.
    pub revision: u64,
    pub scene: Rc<Scene>,
    pub board: Board,
}

/// What the event handlers share.
#[derive(Clone)]
struct Editor {
    props: SurfaceProps,
    root: NodeRef,
    drag: UseStateHandle<Option<Drag>>,
    /// Whether the last press became a drag. Browsers send a click after it all the same.
    was_dragged: Rc<Cell<bool>>,
}

#[component]
pub(super) fn Surface(props: &SurfaceProps) -> Html {
    let (root, drag, was_dragged) =
        (use_node_ref(), use_state_eq(|| None), use_memo((), |()| Cell::new(false)));
    let editor = Editor { props: props.clone(), root, drag, was_dragged };
    let editing = props.app.read(|model| model.ui().map_editing.clone());
    let (style, words) = match editing {
        Some(_) => (ButtonStyle::Primary, say!("Done")),
        None => (ButtonStyle::Framed, say!("Edit map")),
    };
    let is_zoomed = use_state_eq(|| false);
    let is_crowded = props.scene.layout.diagram().is_some_and(Diagram::is_crowded);
    let (setter, zooms) = (is_zoomed.setter(), !*is_zoomed);
    let zoom = (*is_zoomed || is_crowded)
        .then(|| toggle(say!("Zoom"), *is_zoomed, Callback::from(move |_| setter.set(zooms))));
    let review = editing.is_none().then(|| {
        button(ButtonStyle::Framed, say!("Review"), props.app.sends(Msg::OpenDialog(Dialog::Review)))
    });
    let surface = editing.and_then(|editing| editor.with(|drawn| Some(editor.draw(drawn, &editing))));
    html! {
        <>
            { surface.unwrap_or_default() }
            <div class={classes!("map-corner", is_zoomed.then_some("is-zoomed"))}>
                <div class="map-toggle">{ zoom }{ review }{ button(style, words, props.app.sends(MapAction::Toggle.into())) }</div>
            </div>
        </>
    }
}

impl Editor {
    fn with<T>(&self, look: impl FnOnce(Drawn<'_>) -> Option<T>) -> Option<T> {
        let SurfaceProps { app, scene, board, .. } = &self.props;
        app.read(|model| {
            let graph = model.session().run().map()?.graph();
            look(Drawn { graph: &graph, diagram: scene.layout.diagram()?, board: *board })
        })
    }

    /// A callback that sends the action that an event means, if any.
    fn on<E: 'static>(&self, means: impl Fn(&Self, &E) -> Option<MapAction> + 'static) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event: E| {
            if let Some(action) = means(&editor, &event) {
                editor.props.app.send(action.into());
            }
        })
    }

    fn clicks(&self, action: MapAction) -> Callback<MouseEvent> {
        self.on(move |editor, _: &MouseEvent| (!editor.was_dragged.take()).then(|| action.clone()))
    }

    fn holds(&self, held: Held) -> Callback<PointerEvent> {
        self.on(move |editor, event: &PointerEvent| {
            let from = dom::pixel(&editor.root, event).filter(|_| event.button() == 0)?;
            // Capturing fails only for a pointer that is gone, which starts no drag.
            event.target_dyn_into::<Element>()?.set_pointer_capture(event.pointer_id()).ok()?;
            editor.was_dragged.set(false);
            editor.drag.set(Some(Drag { held, from, to: from }));
            None
        })
    }

    fn dragged_to(&self, event: &PointerEvent) -> Option<Drag> {
        Some(Drag { to: dom::pixel(&self.root, event)?, ..(*self.drag)? })
    }

    fn draw(&self, drawn: Drawn<'_>, editing: &MapEditing) -> Html {
        let onpointermove = self.on(|editor, event: &PointerEvent| {
            editor.drag.set(editor.dragged_to(event));
            None
        });
        let onpointerup = self.on(|editor, event: &PointerEvent| {
            let drag = editor.dragged_to(event).filter(Drag::has_moved);
            editor.drag.set(None);
            editor.was_dragged.set(editor.was_dragged.get() || drag.is_some());
            editor.with(|drawn| drawn.dropped(drag?))
        });
        let onpointercancel = self.on(|editor, _: &PointerEvent| {
            editor.drag.set(None);
            None
        });
        let onkeydown = self.on(|editor, event: &KeyboardEvent| {
            editor.was_dragged.set(false);
            if event.key() == "Escape" && editor.drag.is_some() {
                event.prevent_default();
                editor.was_dragged.set(true);
                editor.drag.set(None);
            }
            matches!(event.key().as_str(), "Delete" | "Backspace").then_some(MapAction::Delete)
        });
        let onclick = self.on(|editor, event: &MouseEvent| {
            let point = dom::pixel(&editor.root, event)?;
            editor.with(|drawn| Some(drawn.clicked(point)))
        });
        let drag = (*self.drag).filter(Drag::has_moved);
        html! {
            <div class="map-surface" ref={self.root.clone()} tabindex="-1" {onpointermove} {onpointerup} {onpointercancel} {onkeydown}>
                <div class="map-ground" {onclick}></div>
                { lines(drawn, editing, drag) }
                <div>{ for drawn.diagram.cards.iter().map(|card| self.card(drawn, card, editing, drag)) }</div>
                <div class="map-palette" role="group" aria-label={say!("Add a part")}>
                    { for Kind::ALL.into_iter().map(|kind| self.offer(kind)) }
                </div>
                { drag.and_then(ghost).unwrap_or_default() }
            </div>
        }
    }

    fn offer(&self, kind: Kind) -> Html {
        let (name, label) = (format::capital(kind.title()), say!("Add: {kind}", kind = kind.title()));
        html! {
            <button type="button" class="button framed" aria-label={label}
                onpointerdown={self.holds(Held::New(kind))} onclick={self.clicks(MapAction::Add(kind))}>
                { name }
            </button>
        }
    }

    fn card(&self, drawn: Drawn<'_>, card: &Card, editing: &MapEditing, drag: Option<Drag>) -> Html {
        let (group, name) = (card.group, drawn.name(card.group).unwrap_or_default());
        let moving = drag.filter(|drag| drag.held == Held::Card(group));
        let shift = moving.map(|drag| drag.to - drag.from).unwrap_or_default();
        let (at, size) =
            (whole(drawn.board.origin + card.area.corner() + shift), Some(whole(card.area.size)));
        let is_selected = editing.call.is_none() && editing.part.as_ref() == Some(&name);
        let is_target = drag.is_some_and(|drag| {
            !matches!(drag.held, Held::Card(_)) && drawn.group_at(drag.to) == Some(group)
        });
        let onkeydown = self.on(move |editor, event: &KeyboardEvent| {
            let (x, y) = match event.key().as_str() {
                "ArrowLeft" => (-NUDGE, 0.0),
                "ArrowRight" => (NUDGE, 0.0),
                "ArrowUp" => (0.0, -NUDGE),
                "ArrowDown" => (0.0, NUDGE),
                _ => return None,
            };
            event.prevent_default();
            editor.with(|drawn| drawn.moved(group, Point::new(x, y)))
        });
        let (label, onclick) = (say!("Edit {name}", name), self.clicks(MapAction::Select(Some(name), None)));
        html! {
            <Placed class={classes!("map-card", is_target.then_some("is-target"), moving.map(|_| "is-moving"))} {at} {size}>
                <button type="button" aria-label={label} aria-pressed={is_selected.to_string()}
                    onpointerdown={self.holds(Held::Card(group))} {onclick} {onkeydown}></button>
                <span class="map-handle" title={say!("Drag to the part that this one calls")}
                    onpointerdown={self.holds(Held::Handle(group))}></span>
            </Placed>
        }
    }
}

/// The selected arrow, and the one that is being drawn.
fn lines(drawn: Drawn<'_>, editing: &MapEditing, drag: Option<Drag>) -> Html {
    let selected = editing.part.clone().zip(editing.call.clone());
    let edge = selected
        .and_then(|ends| (0..drawn.graph.edges.len()).find(|edge| drawn.ends(*edge).as_ref() == Some(&ends)));
    let mut courses = edge.map(|edge| drawn.diagram.courses_of(edge)).unwrap_or_default();
    courses.iter_mut().flatten().for_each(|point| *point = *point + drawn.board.origin);
    courses.extend(
        drag.filter(|drag| matches!(drag.held, Held::Handle(_))).map(|drag| vec![drag.from, drag.to]),
    );
    let line = |course: Vec<Point>| {
        let points = Vec::from_iter(course.into_iter().map(whole).map(|(x, y)| format!("{x},{y}"))).join(" ");
        html! { <polyline {points} /> }
    };
    html! { <svg class="map-lines" aria-hidden="true">{ for courses.into_iter().map(line) }</svg> }
}

/// The new part under the pointer.
fn ghost(drag: Drag) -> Option<Html> {
    let Held::New(kind) = drag.held else { return None };
    Some(
        html! { <Placed class={classes!("map-ghost")} at={whole(drag.to)}>{ format::capital(kind.title()) }</Placed> },
    )
}

fn whole(point: Point) -> (i32, i32) {
    (point.x.round() as i32, point.y.round() as i32)
}
