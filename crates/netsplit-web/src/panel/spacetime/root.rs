//! The diagram component: the lane headers, and the plot beside them.

use std::rc::Rc;

use netsplit_view::format;
use netsplit_view::spacetime::SpaceTime;
use netsplit_words::say;
use web_sys::HtmlCanvasElement;
use yew::prelude::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, component, hook, html, use_effect_with, use_mut_ref,
    use_node_ref, use_state,
};

use super::brush::Brush;
use super::gesture::Gesture;
use super::heads::heads;
use super::input::DiagramInput;
use super::keys::{KeyAction, key_action};
use super::listen::use_listeners;
use super::source::Source;
use crate::browser::size::use_size;
use crate::state::model::ui::diagram::{Diagram, DiagramChange};
use crate::state::msg::{Msg, Selection};
use crate::state::stage_contract::AppHandle;

/// The properties of the diagram.
#[derive(Clone, PartialEq, Properties)]
pub struct SpaceTimeProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the view of the run changes, at intervals during playback.
    pub revision: u64,
    /// The current selection.
    pub selection: Option<Selection>,
    /// The diagram's view state.
    pub diagram: Diagram,
}

/// The diagram.
#[component]
pub fn SpaceTimePanel(props: &SpaceTimeProps) -> Html {
    let (plot, below, above) = (use_node_ref(), use_node_ref(), use_node_ref());
    let said = use_state(String::new);
    let input = DiagramInput {
        app: props.app.clone(),
        brush: use_mut_ref(Brush::default),
        gesture: use_mut_ref(Gesture::default),
        plot: plot.clone(),
        say: said.setter(),
    };
    use_canvases(&input, &below, &above, props);
    use_listeners(&input);
    let picture = picture(&input);
    let blur = input.clone();
    html! {
        <div class="spacetime">
            { props.app.read(|model| heads(&props.app, model)) }
            <div ref={plot} class="spacetime-plot" role="group" tabindex="0" aria-label={name(&picture)}
                aria-describedby="spacetime-keys" onkeydown={on_key(&input)} onblur={Callback::from(move |_| blur.blur())}>
                <canvas ref={below} aria-hidden="true"></canvas>
                <canvas ref={above} aria-hidden="true"></canvas>
                { remarks(&picture) }
                <p class="unseen" id="spacetime-keys">
                    { say!("Arrow keys move along a lane and between lanes, Enter selects, Shift+Enter goes \
                            there, plus and minus zoom, 0 shows the whole run, Escape clears the highlighting.") }
                </p>
                <p class="unseen" aria-live="polite">{ &*said }</p>
            </div>
        </div>
    }
}

/// Draws on every frame, and whenever the canvas is resized.
#[hook]
fn use_canvases(input: &DiagramInput, below: &NodeRef, above: &NodeRef, props: &SpaceTimeProps) {
    let size = use_size(&input.plot);
    {
        let (app, brush) = (input.app.clone(), input.brush.clone());
        let (below, above) = (below.clone(), above.clone());
        use_effect_with((), move |()| {
            let canvas = |node: NodeRef| node.cast::<HtmlCanvasElement>();
            if let Some((below, above)) = canvas(below).zip(canvas(above)) {
                brush.borrow_mut().take(below, above);
            }
            let painter = app.on_frame(move |model, _| brush.borrow_mut().paint(model));
            move || drop(painter)
        });
    }
    let (app, brush) = (input.app.clone(), input.brush.clone());
    use_effect_with((size, props.clone()), move |(size, _)| {
        if let Some(size) = size {
            brush.borrow_mut().resize(*size);
        }
        app.read(|model| brush.borrow_mut().paint(model));
    });
}

fn picture(input: &DiagramInput) -> Rc<SpaceTime> {
    input.app.read(|model| {
        let source = Source::of(model);
        input.brush.borrow_mut().picture(&source, || source.picture(model))
    })
}

/// `Space-time diagram from 0.300 s to 1.200 s: 7 lanes, 131 messages, 9 lost. wall: n1 | n2, n3`.
fn name(picture: &SpaceTime) -> String {
    let window = picture.scale.window;
    let messages: u64 = picture.arrows.iter().map(|arrow| u64::from(arrow.count)).sum();
    let lost = picture.arrows.iter().filter(|arrow| arrow.end.is_lost()).map(|arrow| u64::from(arrow.count));
    let mut name = say!(
        "Space-time diagram from {from} to {to}: {lanes, plural, one {# lane} other {# lanes}}, {messages, plural, one {# message} other {# messages}}, {lost} lost",
        from = window.from,
        to = window.to,
        lanes = picture.lanes.len(),
        messages = format::grouped(messages),
        lost = lost.sum::<u64>(),
    );
    for band in &picture.bands {
        name.push_str("; ");
        name.push_str(&band.label);
    }
    name
}

/// Notes what is omitted, or that nothing has happened yet.
fn remarks(picture: &SpaceTime) -> Html {
    let empty = picture.arrows.is_empty() && picture.dots.is_empty() && picture.density.is_empty();
    html! {
        <>
            if !picture.remarks.is_empty() {
                <p class="spacetime-remark">{ picture.remarks.join(" ") }</p>
            }
            if empty && picture.remarks.is_empty() {
                <p class="spacetime-remark is-empty">{ say!("Nothing has happened in this interval yet. Play, or step forward.") }</p>
            }
        </>
    }
}

fn on_key(input: &DiagramInput) -> Callback<KeyboardEvent> {
    let input = input.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.alt_key() || event.meta_key() {
            return;
        }
        let Some(action) = key_action(&event.key(), event.shift_key()) else { return };
        match action {
            KeyAction::Rove(way) => input.rove(way),
            KeyAction::Select => input.enter(false),
            KeyAction::Go => input.enter(true),
            KeyAction::Zoom(factor) => input.zoom(factor),
            KeyAction::Whole => input.app.send(Msg::Diagram(DiagramChange::Whole)),
            KeyAction::Escape if !input.escape() => return,
            KeyAction::Escape => {}
        }
        event.prevent_default();
        event.stop_propagation();
    })
}
