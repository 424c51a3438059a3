//! Editing a service map: an overlay on the stage, and a form beside it. The model's side is in
//! [`map_editing`](crate::state::model::map_editing). Only [`overlay`] and [`sheet`] are in the main module.

mod fields;
mod form;
mod gesture;
mod surface;

use std::rc::Rc;

use netsplit_view::stage::board::Board;
use netsplit_view::stage::scene::Scene;
use yew::prelude::{Html, html};

use crate::browser::loading::need;
use crate::parts::MAP_EDITOR;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Controls;
use crate::state::stage_contract::{AppHandle, StageProps};

/// Draws the overlay.
pub(crate) type Overlay = fn(&StageProps, &Rc<Scene>, Board) -> Html;

/// What lies over the stage of a map that may be edited.
pub(crate) fn overlay(props: &StageProps, scene: &Rc<Scene>, board: Board) -> Html {
    if !props.app.read(|model| model.sides().in_hand() == props.side && is_editable(model)) {
        return Html::default();
    }
    need(&MAP_EDITOR).map(|editor| (editor.overlay)(props, scene, board)).unwrap_or_default()
}

/// The form of edit mode.
pub(crate) fn sheet(app: &AppHandle, model: &Model) -> Html {
    if model.ui().map_editing.is_none() || !is_editable(model) {
        return Html::default();
    }
    need(&MAP_EDITOR).map(|editor| (editor.sheet)(app, model)).unwrap_or_default()
}

fn is_editable(model: &Model) -> bool {
    model.session().scenario().has_map()
        && model.options().controls == Controls::Full
        && model.locked(&Msg::NewMap).is_none()
}

pub(crate) fn draw_overlay(props: &StageProps, scene: &Rc<Scene>, board: Board) -> Html {
    html! { <surface::Surface app={props.app.clone()} revision={props.revision} scene={scene.clone()} {board} /> }
}

pub(crate) fn draw_sheet(app: &AppHandle, model: &Model) -> Html {
    html! { <form::Sheet app={app.clone()} revision={model.revision()} runs={model.runs()} /> }
}
