//! The wall that waits beside the diagram. It is dragged between two lanes, or pressed and then given a gap.

use std::collections::BTreeSet;

use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::diagram::Diagram;
use netsplit_view::diagram::layout::HEAD_HEIGHT;
use netsplit_words::say;
use web_sys::{Element, MouseEvent, PointerEvent};
use yew::prelude::{Callback, Html, NodeRef, TargetCast, UseStateHandle, html};

use crate::browser::window;
use crate::stage::{dom, invitation};
use crate::state::model::Model;
use crate::state::model::sequence::OpenSequence;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// How far a wall has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Placing {
    #[default]
    No,
    /// It has been pressed, and every gap offers to take it.
    Choosing,
    /// It is dragged over the gap after a lane, and its line would follow this step.
    Over { gap: usize, step: usize },
    /// It is dragged, but not between two lanes.
    Dragged,
}

/// Writes the `cut` between a lane and the next.
pub(super) fn cut(app: &AppHandle, lanes: &[NodeId], lane: usize) {
    let (left, right) = lanes.split_at(lane + 1);
    let mut links = BTreeSet::new();
    for link in left.iter().flat_map(|one| right.iter().map(|other| Link::new(*one, *other))) {
        if !(link.from.is_client() && link.to.is_client()) {
            links.extend([link, link.reversed()]);
        }
    }
    let what = Intervention::SetWall(app.read(|model| model.sides().free_wall()), links);
    app.send(Msg::Intervene { what, sketch: None });
}

/// The wall's tab, where the reader is here to add lines. `lanes` is the element of the diagram.
pub(super) fn tab(
    app: &AppHandle,
    diagram: &Diagram,
    scale: f64,
    lanes: &NodeRef,
    placing: &UseStateHandle<Placing>,
) -> Html {
    let takes_wall = |model: &Model| {
        model.invites_lines()
            && model.sequence().is_some_and(|it| it.draft().has_settings() && it.choosing().is_none())
    };
    let ([first, _, ..], true) = (&diagram.lanes[..], app.read(takes_wall)) else { return Html::default() };
    let (left, pitch, gaps) = (first.x * scale, diagram.pitch * scale, diagram.lanes.len() - 1);
    let onpointerdown = Callback::from(|event: PointerEvent| {
        // Fails only for a pointer that is gone, whose gesture is over anyway.
        let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    });
    let onpointermove = {
        let (lanes, placing) = (lanes.clone(), placing.clone());
        let tops = Vec::from_iter(diagram.bands.iter().map(|[top, _]| (top + HEAD_HEIGHT) * scale));
        let current = app.read(|model| model.sequence().map_or(0, OpenSequence::step));
        Callback::from(move |event: PointerEvent| {
            let tab = event.target_unchecked_into::<Element>();
            let has_left = !matches!(*placing, Placing::No | Placing::Choosing) || !is_over(&tab, &event);
            if let Some(at) = dom::pixel(&lanes, &event).filter(|_| event.buttons() != 0 && has_left) {
                let gap = (at.x - left) / pitch;
                let is_between = at.y > 0.0 && (0.0..gaps as f64).contains(&gap) && !is_over(&tab, &event);
                let step = tops.partition_point(|top| *top < at.y).max(current);
                placing.set(if is_between {
                    Placing::Over { gap: gap as usize, step }
                } else {
                    Placing::Dragged
                });
            }
        })
    };
    let onpointerup = {
        let (app, placing) = (app.clone(), placing.clone());
        let nodes = Vec::from_iter(diagram.lanes.iter().map(|lane| lane.node));
        Callback::from(move |_: PointerEvent| match *placing {
            Placing::No => placing.set(Placing::Choosing),
            Placing::Over { gap, step } if gap < gaps => {
                placing.set(Placing::No);
                super::go_to(&app, step);
                cut(&app, &nodes, gap);
            }
            _ => placing.set(Placing::No),
        })
    };
    let sets = |state| {
        let placing = placing.clone();
        move || placing.set(state)
    };
    let (cancel, is_pressed) = (sets(Placing::No), **placing == Placing::Choosing);
    let toggle = sets(if is_pressed { Placing::No } else { Placing::Choosing });
    // A pointer has been handled by now, so only a click from the keyboard counts.
    let onclick = move |event: MouseEvent| (event.detail() == 0).then(&toggle).unwrap_or_default();
    html! {
        <button type="button" class="invitation is-low is-short" aria-pressed={is_pressed.to_string()}
            title={say!("Drag this wall between two lanes, or press it")}
            {onpointerdown} {onpointermove} {onpointerup} onpointercancel={move |_| cancel()} {onclick}>
            { invitation::symbol() }
            <span>{ if is_pressed { say!("Choose a gap") } else { say!("Wall") } }</span>
        </button>
    }
}

fn is_over(element: &Element, event: &MouseEvent) -> bool {
    let (x, y) = window::pointer_in(element, event);
    (0.0..f64::from(element.client_width())).contains(&x)
        && (0.0..f64::from(element.client_height())).contains(&y)
}
