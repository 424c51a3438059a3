//! The lane headers: the participant, its role at the cursor, and a button to hide the lane.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_view::stage::node_picture::{self, RolePicture};
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::source;
use crate::state::model::Model;
use crate::state::model::ui::causal_filter::CausalFilter;
use crate::state::model::ui::diagram::DiagramChange;
use crate::state::msg::{Msg, Selection};
use crate::state::stage_contract::AppHandle;
use crate::widgets::icon::Icon;
use crate::widgets::tone;

/// Renders the headers, from top to bottom.
pub fn heads(app: &AppHandle, model: &Model) -> Html {
    let run = model.session().run();
    let ui = model.ui();
    let filter = CausalFilter::of(run, &ui.diagram, ui.selection);
    let lanes = source::lanes(run, &ui.diagram);
    let knowledge = filter.map(|filter| words(run, &filter)).unwrap_or_default();
    let only = lanes.len() == 1;
    html! {
        <ul class="lane-heads" aria-label={say!("Lanes")}>
            { for lanes.into_iter().map(|id| {
                let selected = ui.selection == Some(Selection::Node(id));
                let known = knowledge.iter().find(|(other, _)| *other == id).map(|(_, text)| text.clone());
                head(app, id, &role(run, id), selected, known, only)
            }) }
        </ul>
    }
}

fn role(run: &dyn Run, id: NodeId) -> RolePicture {
    node_picture::role(run, &run.node(id))
}

/// Describes what the participant whose knowledge is shown can know about each other one.
fn words(run: &dyn Run, filter: &CausalFilter) -> Vec<(NodeId, String)> {
    let CausalFilter::Knowledge(knowledge) = filter else { return Vec::new() };
    let told =
        |(id, known): (NodeId, String)| (id, say!("{node} can know {known}", node = knowledge.of, known));
    knowledge.words(run).into_iter().map(told).collect()
}

fn head(
    app: &AppHandle,
    id: NodeId,
    role: &RolePicture,
    selected: bool,
    known: Option<String>,
    only: bool,
) -> Html {
    let name = format!("{id:#}");
    html! {
        <li key={id.to_string()} class={classes!("lane-head", tone::class(role.tone), selected.then_some("selected"))}>
            <button type="button" class="lane-name" title={known.clone()} aria-pressed={if selected { "true" } else { "false" }}
                onclick={app.sends(Msg::Select(Some(Selection::Node(id))))}>
                <b class="letter" aria-hidden="true">{ role.letter }</b>
                <span>{ &name }</span>
                <span class="unseen">{ ", " }{ role.name }</span>
                if let Some(known) = known {
                    <span class="unseen">{ ", " }{ known }</span>
                }
            </button>
            if !only {
                <button type="button" class="lane-hide" aria-label={say!("Hide the lane of {name}", name)}
                    title={say!("Hide the lane of {name}", name)} onclick={app.sends(Msg::Diagram(DiagramChange::Hide(id)))}>
                    { Icon::Close.draw() }
                </button>
            }
        </li>
    }
}
