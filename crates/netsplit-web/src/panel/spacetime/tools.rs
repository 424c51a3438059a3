//! The diagram's tools: zoom, the scale of the horizontal axis, and whose knowledge is shown.

use netsplit_sim::id::NodeId;
use netsplit_view::spacetime;
use netsplit_words::say;
use web_sys::HtmlSelectElement;
use yew::prelude::{Callback, Event, Html, MouseEvent, TargetCast, html};

use crate::state::model::ui::diagram::DiagramChange;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::icon_button;
use crate::widgets::icon::Icon;

/// Renders the tools, for the drawer's header.
pub fn tools(app: &AppHandle) -> Html {
    app.read(|model| {
        let diagram = &model.ui().diagram;
        let now = model.session().run().now();
        let does = |change| app.sends(Msg::Diagram(change));
        html! {
            <div class="spacetime-tools" role="toolbar" aria-label={say!("Space-time diagram")}>
                if !diagram.hidden.is_empty() {
                    <button type="button" class="button framed" onclick={does(DiagramChange::ShowAll)}>
                        { say!("{count} hidden, show", count = diagram.hidden.len()) }
                    </button>
                }
                { toggle(say!("Shorten gaps"), say!("Shrink intervals without events"), !diagram.even, does(DiagramChange::Fold(diagram.even))) }
                { toggle(say!("By cause"), say!("Place events by the length of their longest chain of \
                                                 causes, not by time"), diagram.causal, does(DiagramChange::Causal(!diagram.causal))) }
                { toggle(say!("Influence"), say!("Highlight what could have influenced the selection, and what \
                                                  it could influence"), !diagram.plain, does(DiagramChange::Cone(diagram.plain))) }
                if spacetime::can_hide_heartbeats(model.session().run()) {
                    { toggle(say!("Heartbeats"), say!("Also draw the heartbeats that arrive, and their answers"), diagram.has_heartbeats, does(DiagramChange::Heartbeats(!diagram.has_heartbeats))) }
                }
                { eyes(app, model.session().run().topology().everyone(), diagram.knows) }
                <span class="spacetime-zoom">
                    { icon_button(Icon::ZoomOut, say!("Zoom out of the diagram"), does(DiagramChange::Zoom(now, 2.0))) }
                    { icon_button(Icon::ZoomIn, say!("Zoom in on the cursor in the diagram"), does(DiagramChange::Zoom(now, 0.5))) }
                    <button type="button" class="button" title={say!("Show the whole known run")} onclick={does(DiagramChange::Whole)}>{ say!("Whole") }</button>
                </span>
            </div>
        }
    })
}

fn toggle(words: &'static str, meaning: &'static str, on: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="button toggle" title={meaning} aria-pressed={if on { "true" } else { "false" }} {onclick}>
            { words }
        </button>
    }
}

/// The drop-down list for choosing whose knowledge is shown.
fn eyes(app: &AppHandle, everyone: impl Iterator<Item = NodeId>, knows: Option<NodeId>) -> Html {
    let name = |id: NodeId| format!("{id:#}");
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let chosen = event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value());
        let who = chosen.and_then(|name| name.parse().ok());
        app.send(Msg::Diagram(DiagramChange::Knows(who)));
    });
    html! {
        <select class="field" aria-label={say!("Whose knowledge is shown")} {onchange}>
            <option value="" selected={knows.is_none()}>{ say!("Everything") }</option>
            { for everyone.map(|id| {
                let name = name(id);
                html! { <option value={id.to_string()} selected={knows == Some(id)}>{ say!("What {name} knows", name) }</option> }
            }) }
        </select>
    }
}
