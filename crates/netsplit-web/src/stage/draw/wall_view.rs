//! A wall on the stage: hatched, with handles, and with arrows if it lets messages through in one direction.

use netsplit_sim::id::WallId;
use netsplit_view::drawing::wall as drawing;
use netsplit_view::stage::layout::StageSize;
use netsplit_words::say;
use yew::prelude::{Html, Properties, classes, component, html};

use crate::stage::input::grip_name::GripName;
use crate::widgets::drawing::{drawn, part};
use netsplit_view::stage::wall_lines::WallLines;
use netsplit_view::svg::path_data as svg;

/// The display state of a wall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WallState {
    /// The normal state.
    #[default]
    Standing,
    /// The original position of a wall that is being moved.
    Left,
    /// A preview of a wall that is being drawn or moved.
    Ghost,
    /// The wall would be removed if released now.
    Leaving,
    /// The wall is grabbed with the keyboard.
    Grabbed,
}

/// Properties of a wall.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct WallProps {
    /// Identifies the wall; `None` for a new one.
    pub id: Option<WallId>,
    /// The wall's geometry: its line, or a bar on each link that it cuts.
    pub pieces: Vec<WallLines>,
    /// The size of the stage.
    pub size: StageSize,
    /// `n1, n2 | n3, n4, n5`.
    pub name: String,
    /// The display state.
    pub stance: WallState,
    /// Whether the wall is selected.
    pub selected: bool,
    /// Whether the wall is a Tab stop.
    pub stop: bool,
}

/// Renders a wall. It is a component, so that its hatching is computed only when the wall changes.
pub fn wall(props: WallProps) -> Html {
    let key = props.id.map_or(-1, |id| i64::from(id.0));
    html! { <Wall {key} ..props /> }
}

#[component]
fn Wall(props: &WallProps) -> Html {
    let drawing: Html = props.pieces.iter().map(|lines| piece(lines, props.size)).collect();
    match (props.id, props.stance) {
        (Some(id), WallState::Standing | WallState::Grabbed) => standing(props, id, drawing),
        _ => html! { <g class={classes!("wall", stance_class(props.stance))}>{ drawing }</g> },
    }
}

fn piece(lines: &WallLines, size: StageSize) -> Html {
    let line = svg::path(&lines.line, lines.closed);
    html! {
        <>
            { part(drawing::tint(lines)) }
            <path class="wall-halo" d={line.clone()} />
            { drawn(drawing::body(lines, size)) }
            <path class="wall-hit" d={line} />
            { drawn(drawing::arrows(lines)) }
        </>
    }
}

fn standing(props: &WallProps, id: WallId, drawing: Html) -> Html {
    let grabbed = props.stance == WallState::Grabbed;
    let class = classes!("wall", stance_class(props.stance), props.selected.then_some("is-selected"));
    let ends = props.pieces.first().and_then(|lines| lines.line.first().zip(lines.line.last()));
    let middle = ends.map(|(a, b)| a.towards(*b, 0.5).x);
    html! {
        <g {class} data-grip={GripName::Wall(id).to_string()} tabindex={if props.stop { "0" } else { "-1" }}
            role={if grabbed { "slider" } else { "button" }} aria-label={say!("wall {name}", name = props.name)}
            aria-haspopup={(!grabbed).then_some("menu")} aria-valuetext={grabbed.then(|| props.name.clone())}
            aria-valuenow={middle.filter(|_| grabbed).map(svg::num)}>
            { drawing }
            { for props.pieces.iter().flat_map(|lines| &lines.handles).map(|&(kind, at)| html! {
                <g class="wall-handle" data-grip={GripName::Handle(id, kind).to_string()} transform={svg::translate(at)}>
                    <title>{ say!("turn the wall") }</title>
                    <circle class="hit" r="15" />
                    <circle r="6.5" />
                </g>
            }) }
        </g>
    }
}

const fn stance_class(stance: WallState) -> Option<&'static str> {
    match stance {
        WallState::Standing => None,
        WallState::Left => Some("is-left"),
        WallState::Ghost => Some("is-ghost"),
        WallState::Leaving => Some("is-leaving"),
        WallState::Grabbed => Some("is-grabbed"),
    }
}
