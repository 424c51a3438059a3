//! The stage's root component: reads the run and passes the result to the code that draws it.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_view::stage::display::missing_part;
use netsplit_view::stage::flights::Motion;
use netsplit_view::stage::logs::room;
use netsplit_words::say;
use web_sys::{FocusEvent, HtmlCanvasElement, HtmlElement, KeyboardEvent};
use yew::prelude::{
    Callback, Html, NodeRef, classes, component, hook, html, use_effect, use_effect_with, use_force_update,
    use_memo, use_mut_ref, use_node_ref, use_reducer_eq,
};

use super::draw::Layers;
use super::draw::brush::Brush;

use super::input::controller::StageController;
use super::input::gesture::{Gesture, Preview, WallDirection};
use super::input::grip_name::GripName;
use super::input::hand::{Hand, HandChange};
use super::input::listen::use_pointer;
use super::input::{keys, tool_click};
use super::look::look;
use super::shown::{Memory, StageSnapshot};
use super::tool_bar::{self, ToolBarProps};
use super::wall_words::use_wall_words;
use super::words::{head, legend};
use super::{dom, invitation, overlay, region_label};
use crate::browser::loading::{need, when_possible};
use crate::browser::size::use_size;
use crate::parts::{CHECKERS, CONTROLS, LAB, SEQUENCES};
use crate::state::layout::Part;
use crate::state::model::Model;
use crate::state::msg::{Msg, Tool};
use crate::state::stage_contract::{Redraw, StageProps};
use netsplit_view::stage::board::Board;

/// The stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let (root, canvas) = (use_node_ref(), use_node_ref());
    let has_code =
        use_drawing_code(props.app.read(|model| missing_part(model.sides().side(props.side).run())));
    let size = use_size(&root).filter(|_| has_code);
    let (width, height) = size.unwrap_or((1_044.0, 582.0));
    let is_pane = props.app.read(|model| model.sides().versus().is_some());
    let whole = if is_pane { Board::of_pane(width, height) } else { props.layout.rows.board(width, height) };
    let (board, table) = props.app.read(|model| {
        let session = model.sides().side(props.side);
        let entries = model.sequence().map_or(0, |open| open.draft().longest_typed_log());
        room::widen(room::divide(session.run(), session.layout(), whole), entries)
    });
    use_row_heights(&root, whole, board);
    let hand = use_reducer_eq(Hand::default);
    let motion = if props.still { Motion::Slots } else { Motion::Glide };
    let moving = match hand.preview {
        Some(Preview::Node(node, at)) => Some((node, board.to_stage(at))),
        _ => None,
    };
    let (app, side) = (props.app.clone(), props.side);
    let seen = (props.revision, props.selection, board, moving, motion, props.playing, props.layout);
    let memory = use_mut_ref(Memory::default);
    let shown = use_memo(seen, |(_, _, _, moving, motion, playing, _)| {
        let focusable = (!playing).then_some(*motion);
        app.read(|model| {
            let shown = StageSnapshot::read(
                model,
                side,
                (&board, table),
                *moving,
                focusable,
                &mut memory.borrow_mut(),
            );
            // Nothing can be selected before the controls are there.
            let dim = CONTROLS.get().map(|controls| (controls.dim)(model, side)).unwrap_or_default();
            StageSnapshot { dim, ..shown }
        })
    });
    let look = app
        .read(|model| look(model.sides().side(side).run(), &shown.scene, &hand, &board).with_chosen(model));
    let brush = use_brush(props, size.map(|_| canvas.clone()), &shown, board, motion);
    let controller = StageController {
        app,
        side,
        tool: props.tool,
        is_framed: props.layout.is_framed,
        board,
        scene: shown.scene.clone(),
        picture: shown.content.picture.clone(),
        hand: hand.clone(),
        gesture: use_mut_ref(Gesture::default),
        brush,
        root: root.clone(),
    };
    use_pointer(&controller);
    use_focus_after_choice(&controller);
    use_focus_after_wall(&controller);
    use_effect_with(props.tool, move |_| hand.dispatch(HandChange::Tool));
    let words = use_wall_words(&controller, &shown.content, &look, &props.layout);
    // Measuring the stage forces a layout, so nothing is drawn until it has been measured.
    let layers = Layers {
        controller: &controller,
        shown: &shown,
        look: &look,
        words: &words,
        selection: props.selection,
    };
    stage(props, &layers, size.is_some(), canvas)
}

/// The buttons that end a choice of servers vanish with it, so the focus returns to the server whose line it was.
#[hook]
fn use_focus_after_choice(controller: &StageController) {
    let subject = controller.app.read(|model| model.sequence()?.choosing()?.offer.subject());
    let (root, before) = (controller.root.clone(), use_mut_ref(|| None));
    use_effect_with(subject, move |subject| {
        if let Some(server) = before.replace(*subject).filter(|_| dom::is_focus_lost()) {
            dom::focus(&root, GripName::Node(server));
        }
    });
}

/// The waiting wall vanishes when it is placed, and a standing one when it is removed. The focus goes to the other.
#[hook]
fn use_focus_after_wall(controller: &StageController) {
    let wall = controller.picture.walls.last().map(|wall| wall.id);
    let (root, before, had_focus) = (controller.root.clone(), use_mut_ref(|| wall), use_mut_ref(|| false));
    // This is read before the render that removes the element. Another render may follow before the effect runs.
    *had_focus.borrow_mut() |= dom::has_keyboard_focus(&root);
    use_effect(move || {
        let (has_changed, had_focus) = (before.replace(wall) != wall, had_focus.take());
        if has_changed && had_focus && dom::is_focus_lost() {
            dom::focus(&root, wall.map_or(GripName::Palette(WallDirection::Both), GripName::Wall));
        }
    });
}

/// The content security policy forbids a `style` attribute.
#[hook]
fn use_row_heights(root: &NodeRef, whole: Board, cluster: Board) {
    let table = (whole.size.height - cluster.size.height).round() as u32;
    use_effect_with((root.clone(), whole, table), |(root, whole, table)| {
        if let Some(stage) = root.cast::<HtmlElement>() {
            stage.style().set_css_text(&format!("{}; --table-height: {table}px", whole.row_style()));
        }
    });
}

/// Returns whether the run can be drawn. If that needs a missing part, this loads it and renders again.
#[hook]
fn use_drawing_code(missing: Option<Missing>) -> bool {
    let update = use_force_update();
    use_effect_with(missing, move |missing| {
        if let Some(Missing(part)) = *missing {
            when_possible(move || part.missing().map_or(Ok(()), Err).map(|()| update.force_update()));
        }
    });
    missing.is_none()
}

/// Returns the brush, which paints every frame once it has a canvas and is updated whenever the content changes.
#[hook]
fn use_brush(
    props: &StageProps,
    canvas: Option<NodeRef>,
    shown: &Rc<StageSnapshot>,
    board: Board,
    motion: Motion,
) -> Rc<RefCell<Brush>> {
    let (app, side) = (&props.app, props.side);
    let brush = use_mut_ref(|| Brush::new((*shown.scene).clone(), board));
    {
        let (app, brush) = (app.clone(), brush.clone());
        use_effect_with(canvas, move |canvas| {
            if let Some(canvas) = canvas.as_ref().and_then(NodeRef::cast::<HtmlCanvasElement>) {
                brush.borrow_mut().take(canvas);
            }
            let painter = app.on_frame(move |model, redraw| {
                brush.borrow_mut().paint(model.sides().side(side).run(), redraw);
            });
            move || drop(painter)
        });
    }
    {
        let (app, brush) = (app.clone(), brush.clone());
        use_effect_with(shown.clone(), move |shown| {
            let mut brush = brush.borrow_mut();
            brush.set(shown, board, motion);
            app.read(|model| brush.paint(model.sides().side(side).run(), Redraw::Everything));
        });
    }
    brush
}

fn stage(props: &StageProps, layers: &Layers<'_>, is_measured: bool, canvas: NodeRef) -> Html {
    let Layers { controller, shown, words, .. } = *layers;
    let topology = shown.scene.layout.topology();
    let label = say!(
        "Stage: {servers, plural, one {# server} other {# servers}} and {clients, plural, one {# client} other {# clients}}",
        servers = topology.servers,
        clients = topology.clients,
    );
    // A crowd of servers is drawn like the members of a card.
    let is_small =
        shown.scene.layout.diagram().is_some() || shown.scene.layout.sizes(shown.scene.size).is_tight();
    let (layout, keeps_verdict) = (&props.layout, props.app.read(Model::keeps_verdict));
    let has_control = layout.shows(Part::Task) && !layout.has_control_in_transport;
    let verdicts = shown
        .summary
        .as_ref()
        .and_then(|summary| Some((CHECKERS.get().ok()?.verdicts)(summary, &props.app, props.side)));
    html! {
        <div ref={controller.root.clone()} class={classes!("stage", shown.dim.blind.then_some("is-blind"), keeps_verdict.then_some("keeps-verdict"))} data-tool={tool_name(props.tool)} onkeydown={on_key(controller)}
            onfocusin={on_focus(controller)}>
            if layout.shows(Part::Verdicts) { { head(props, &shown.sentence, shown.papers, verdicts) } }
            { SEQUENCES.get().map(|part| (part.picture)(props, controller)).unwrap_or_default() }
            <svg class={classes!("stage-svg", is_small.then_some("has-graph"))} role="group" aria-label={label}>
                <rect class="stage-ground" width="100%" height="100%" />
                { if is_measured { layers.draw() } else { Html::default() } }
            </svg>
            <canvas ref={canvas} class="stage-canvas" aria-hidden="true"></canvas>
            { region_label::labels(controller) }
            { overlay::labels(controller, &words.labels, layout.is_coarse) }
            <div class="stage-foot">
                if has_control { { LAB.get().map(|lab| (lab.control)(&props.app)).unwrap_or_default() } }
                if layout.shows(Part::Tools) { { legend(&shown.legend) } }
            </div>
            { invitation::invitation(props, controller, shown) }
            { tool_bar(props, controller) }
            { super::map_editor::overlay(props, &controller.scene, controller.board) }
            { controller.hand.open.and_then(|_| Some((need(&CONTROLS)?.menu)(controller))).unwrap_or_default() }
        </div>
    }
}

fn tool_bar(props: &StageProps, controller: &StageController) -> Html {
    let chosen = controller.hand.side_a.len();
    // With two stages, the active one shows the hint, unless an action was started on the other.
    let begun = chosen > 0 || controller.hand.first.is_some();
    if !begun && props.app.read(|model| model.sides().in_hand()) != props.side {
        return Html::default();
    }
    let Some(hint) = tool_click::hint(props.tool, controller.hand.first, chosen) else {
        return Html::default();
    };
    let on_raise = (chosen > 0).then(|| {
        let controller = controller.clone();
        Callback::from(move |()| controller.raise_sides())
    });
    tool_bar::tool_bar(&ToolBarProps { hint, on_raise, on_leave: props.app.sends(Msg::Tool(Tool::Hand)) })
}

const fn tool_name(tool: Tool) -> &'static str {
    match tool {
        Tool::Hand => "hand",
        Tool::Wall | Tool::OneWay => "wall",
        Tool::Slow | Tool::Lose => "link",
        Tool::Crash | Tool::Pause | Tool::Request => "node",
    }
}

fn on_key(controller: &StageController) -> Callback<KeyboardEvent> {
    let controller = controller.clone();
    Callback::from(move |event: KeyboardEvent| {
        let with_others = event.ctrl_key() || event.alt_key() || event.meta_key();
        if with_others || dom::is_inside(&event, "button, input, select") {
            return;
        }
        let focus = dom::grip_of_event(&event);
        let grabbed = controller.hand.grabbed.is_some();
        // A server that can be chosen is like a check box, so Space must not start playback.
        let is_choosing =
            controller.app.read(|model| model.sequence().is_some_and(|it| it.choosing().is_some()));
        let key = if is_choosing && event.key() == " " { "Enter".to_owned() } else { event.key() };
        if let Some(action) = keys::key_action(&key, event.shift_key(), focus, grabbed) {
            event.prevent_default();
            event.stop_propagation();
            let (controller, fine) = (controller.clone(), event.shift_key());
            when_possible(move || {
                CONTROLS.get().map(|controls| (controls.key)(&controller, action.clone(), focus, fine))
            });
        }
    })
}

fn on_focus(controller: &StageController) -> Callback<FocusEvent> {
    let hand = controller.hand.dispatcher();
    Callback::from(move |event: FocusEvent| {
        if let Some(name) = dom::grip_of_event(&event)
            && let Some(stop) = name.stop()
        {
            hand.dispatch(HandChange::Focus(stop, name));
        }
    })
}
