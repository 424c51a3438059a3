//! Tabs: a single tab stop, with arrow keys to move between them.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::{Callback, Html, KeyboardEvent, MouseEvent, html};

use super::actions::MEASURES;
use crate::browser;
use crate::state::model::Model;
use crate::state::msg::{Msg, Panel};
use crate::state::stage_contract::AppHandle;

/// A row of tabs; `label` describes their purpose.
pub(super) fn tabs(app: &AppHandle, label: &'static str, panels: &[Panel], shown: Option<Panel>) -> Html {
    // Metrics and Answers share one tab, which stands for the one that is shown.
    let is_shared = MEASURES.iter().all(|panel| panels.contains(panel));
    let hidden = if shown == Some(Panel::Answers) { Panel::Metrics } else { Panel::Answers };
    let panels = Vec::from_iter(panels.iter().copied().filter(|panel| !is_shared || *panel != hidden));
    let title = |panel| if is_shared && panel == Panel::Answers { Panel::Metrics } else { panel }.title();
    let onkeydown = {
        let (app, panels) = (app.clone(), panels.clone());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(panel) = neighbour(&event.key(), &panels, shown) {
                event.prevent_default();
                if Some(panel) != shown {
                    app.send(Msg::Panel(panel));
                }
                focus(panel);
            }
        })
    };
    let stop = shown.or(panels.first().copied());
    html! {
        <div class="tabs" role="tablist" aria-label={label} {onkeydown}>
            { for panels.iter().map(|panel| tab(app, *panel, title(*panel), shown == Some(*panel), stop == Some(*panel))) }
        </div>
    }
}

/// A button for each panel that is closed, for where the tabs have no room.
pub(crate) fn buttons(app: &AppHandle, model: &Model) -> Html {
    let ui = model.ui();
    let open = if ui.has_sheet() { [ui.sheet; 2] } else { [ui.side, ui.drawer] };
    let button = |panel: Panel| {
        html! { <button type="button" class="button framed" name={panel.tab_id()} onclick={app.sends(Msg::Panel(panel))}>{ panel.title() }</button> }
    };
    model.shown_panels().tabs().filter(|panel| !open.contains(&Some(*panel))).map(button).collect()
}

fn tab(app: &AppHandle, panel: Panel, title: &'static str, chosen: bool, stop: bool) -> Html {
    // The sheet closes as it was opened, by a click on its tab.
    let toggles = !chosen || app.read(|model| model.ui().has_sheet());
    let onclick: Callback<MouseEvent> = if toggles { app.sends(Msg::Panel(panel)) } else { Callback::noop() };
    html! {
        <button
            type="button"
            id={panel.tab_id()}
            class="tab"
            role="tab"
            aria-selected={if chosen { "true" } else { "false" }}
            aria-controls={chosen.then(|| panel.id())}
            tabindex={if stop { "0" } else { "-1" }}
            {onclick}
        >
            { title }
        </button>
    }
}

/// The tab that a key leads to.
fn neighbour(key: &str, panels: &[Panel], shown: Option<Panel>) -> Option<Panel> {
    let at = shown.and_then(|shown| panels.iter().position(|panel| *panel == shown)).unwrap_or(0);
    let to = match key {
        "ArrowRight" => (at + 1) % panels.len(),
        "ArrowLeft" => (at + panels.len() - 1) % panels.len(),
        "Home" => 0,
        "End" => panels.len() - 1,
        _ => return None,
    };
    panels.get(to).copied()
}

fn focus(panel: Panel) {
    let tab = browser::document().and_then(|document| document.get_element_by_id(&panel.tab_id()));
    if let Some(tab) = tab.and_then(|tab| tab.dyn_into::<HtmlElement>().ok()) {
        // Focus stays where it is if the tab cannot be focused.
        let _taken = tab.focus();
    }
}
