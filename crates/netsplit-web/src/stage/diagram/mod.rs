//! The diagram of a sequence, in the cluster's place.
//!
//! | what | module |
//! |---|---|
//! | the drawing, and how it follows the cursor | this file |
//! | what can be pointed at | `targets` |
//! | dropping a wall between two lanes | `wall` |

mod targets;
mod wall;

use netsplit_view::diagram::layout::HEAD_HEIGHT;
use netsplit_view::diagram::{Diagram, Story, draw};
use netsplit_view::geometry::Point;
use netsplit_view::svg::path_data::num;
use netsplit_words::say;
use web_sys::Element;
use yew::prelude::{
    Callback, Html, NodeRef, Properties, component, hook, html, use_effect_with, use_memo, use_node_ref,
    use_state_eq,
};

use super::input::controller::StageController;
use super::input::hand::{HandChange, Open};
use super::sequence_picture::{LEAST_SCALE, MOST_SCALE};
use crate::browser::size::use_size;
use crate::parts::CHECKERS;
use crate::state::model::Model;
use crate::state::model::sequence::{OpenSequence, SequenceChange};
use crate::state::msg::{Msg, Selection};
use crate::state::stage_contract::{AppHandle, StageProps};
use crate::widgets::drawing::drawn;
use targets::Targets;
use wall::Placing;

/// Up to this width, growing would take the room of the lines beside the arrows.
const ROOMY: f64 = 680.0;
/// Up to this height, a diagram is drawn whole.
const WHOLE: f64 = 1_200.0;
/// A longer one is drawn again when it has scrolled so far.
const BLOCK: i32 = 160;

pub(crate) fn view(props: &StageProps, controller: &StageController) -> Html {
    let on_menu = {
        let controller = controller.clone();
        Callback::from(move |(selection, at)| {
            controller.send(Msg::Select(Some(selection)));
            controller.hand.dispatch(HandChange::Open(Some((Open::Menu(selection), at))));
        })
    };
    html! { <View app={props.app.clone()} revision={props.revision} stage={controller.root.clone()} {on_menu} /> }
}

#[derive(PartialEq, Properties)]
struct ViewProps {
    app: AppHandle,
    revision: u64,
    /// The element in whose pixels a menu is placed.
    stage: NodeRef,
    on_menu: Callback<(Selection, Point)>,
}

/// A story in a width. The cursor does not change it.
struct Drawing {
    diagram: Diagram,
    scale: f64,
    head: Html,
    description: String,
    legend: Option<String>,
}

impl Drawing {
    fn of(story: &Story, width: f64) -> Self {
        let diagram = Diagram::of(story, width / (width / ROOMY).clamp(1.0, MOST_SCALE));
        Self {
            scale: (width / diagram.width).clamp(LEAST_SCALE, MOST_SCALE),
            head: drawn(draw::head(&diagram)),
            description: story.description(),
            legend: story.legend.clone(),
            diagram,
        }
    }

    /// Laying out its words takes most of the time of a key press, so a long diagram has only the part that is near
    /// the visible heights.
    fn body(&self, [top, bottom]: [i32; 2]) -> Html {
        let height = self.diagram.height;
        let [top, bottom] = [top - BLOCK, bottom + 2 * BLOCK].map(|y| f64::from(y) / self.scale);
        let heights = if height > WHOLE { top.max(0.0)..bottom.min(height) } else { 0.0..height };
        html! { <><desc>{ &self.description }</desc>{ drawn(draw::body(&self.diagram, heights)) }</> }
    }

    /// An `svg` element of the diagram's width.
    fn frame(&self, class: &'static str, height: f64, content: Html) -> Html {
        let view = ["0 0 ", &num(self.diagram.width), " ", &num(height)].concat();
        let [width, height] = [self.diagram.width, height].map(|length| num(length * self.scale));
        html! { <svg {class} viewBox={view} {width} {height}>{ content }</svg> }
    }
}

#[component]
fn View(props: &ViewProps) -> Html {
    let (scroller, lanes) = (use_node_ref(), use_node_ref());
    let size = use_size(&scroller);
    let width = size.map(|(width, _)| width);
    let text = props.app.read(|model| model.sequence().map(|it| it.draft().text().to_owned()));
    let seen = (text, CHECKERS.get().is_ok());
    let story = use_memo(seen.clone(), |_| props.app.read(story));
    let drawing =
        use_memo((seen.clone(), width), |(_, width)| Some(Drawing::of((*story).as_ref().ok()?, (*width)?)));
    let placing = use_state_eq(Placing::default);
    let step = props.app.read(|model| model.sequence().map_or(0, OpenSequence::step));
    let band = |drawing: &Drawing| {
        let [top, bottom] = drawing.diagram.bands.get(step.checked_sub(1)?)?.map(|y| y * drawing.scale);
        // The last line brings the legend into view.
        Some([top, if step == drawing.diagram.bands.len() { f64::INFINITY } else { bottom }])
    };
    let (top, on_scroll) =
        use_following(&scroller, (*drawing).as_ref().map(|it| band(it).unwrap_or_default()));
    let visible = [top, top + size.map_or(0, |(_, height)| height as i32)];
    let drawn_part = use_memo((seen, width, visible), |_| (*drawing).as_ref().map(|it| it.body(visible)));
    let content = (*drawing).as_ref().map(|drawing| {
        let targets = Targets { props, diagram: &drawing.diagram, step, placing: &placing };
        let head = html! { <>{ targets.names() }{ drawing.head.clone() }</> };
        let body = html! {
            <>
                { targets.current_line() }
                <g role="img" aria-label={say!("Space-time diagram")}>{ (*drawn_part).clone() }</g>
                { targets.in_lanes() }
            </>
        };
        html! {
            <div ref={lanes.clone()} class={draw::CLASS}>
                { drawing.frame("diagram-names", HEAD_HEIGHT, head) }
                { drawing.frame("diagram-lanes", drawing.diagram.height, body) }
            </div>
        }
    });
    let note = match &*story {
        Ok(_) => (*drawing).as_ref().and_then(|it| it.legend.clone()),
        Err(error) => Some(error.clone()),
    };
    html! {
        <>
            { (*drawing).as_ref().map(|it| wall::tab(&props.app, &it.diagram, it.scale, &lanes, &placing)) }
            // A long diagram scrolls, so the keyboard must reach it.
            <div ref={scroller} class="picture-scroller" role="group" aria-label={say!("Diagram")} tabindex="0"
                onscroll={on_scroll.reform(drop)}>
                { content }
                <p>{ note }</p>
            </div>
        </>
    }
}

/// Moves the cursor to the line of a step. A click that misses a server must not end a choice of servers.
fn go_to(app: &AppHandle, step: usize) {
    let line =
        |model: &Model| Some(model.sequence().filter(|it| it.choosing().is_none())?.draft().line_of(step));
    if let Some(line) = app.read(line) {
        app.send(Msg::Sequence(SequenceChange::Cursor(line)));
    }
}

fn story(model: &Model) -> Result<Story, String> {
    let Some(sequence) = model.sequence() else { return Ok(Story::default()) };
    Story::of(sequence.draft(), sequence.anomalies()).map_err(|error| error.to_string())
}

/// Scrolls as little as shows the current line, or at least its beginning. Returns the top of the first visible
/// [`BLOCK`], and what to call when the reader scrolls.
#[hook]
fn use_following(scroller: &NodeRef, band: Option<[f64; 2]>) -> (i32, Callback<()>) {
    /// What the names hide at the top, and the wall's tab at the bottom.
    const COVERED: f64 = 80.0;
    let top = use_state_eq(|| 0);
    let on_scroll = {
        let (scroller, top) = (scroller.clone(), top.setter());
        Callback::from(move |()| {
            top.set(scroller.cast::<Element>().map_or(0, |it| it.scroll_top() / BLOCK * BLOCK));
        })
    };
    let has_scrolled = on_scroll.clone();
    use_effect_with((scroller.clone(), band), move |(scroller, band)| {
        if let Some((element, [top, bottom])) = scroller.cast::<Element>().zip(*band) {
            let least = bottom + COVERED - f64::from(element.client_height());
            element.set_scroll_top(f64::from(element.scroll_top()).max(least).min(top) as i32);
            has_scrolled.emit(());
        }
    });
    (*top, on_scroll)
}
