//! The story of a found run: each fault and what it led to, with links to their moments.

use netsplit_sim::history::Moment;
use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;

/// The id of the story's element.
pub(super) const ID: &str = "found-story";

/// The story of the run that is shown; empty unless a search has found it.
pub(crate) fn found_story(app: &AppHandle, model: &Model) -> Html {
    let Some(found) = model.session().found() else { return Html::default() };
    html! {
        <details id={ID} class="story" open=true>
            <summary>{ say!("What happens in this run") }</summary>
            <ol>
                { for found.story.iter().map(|(moment, text)| line(app, *moment, text)) }
                { line(app, found.moment, &found.sentence) }
            </ol>
            if let Some(assumptions) = &found.broken_assumptions {
                <p class="soft">{ assumptions }</p>
            }
        </details>
    }
}

fn line(app: &AppHandle, moment: Moment, text: &str) -> Html {
    html! {
        <li>
            <button type="button" onclick={app.sends(Msg::SeekStep(moment.step))}>
                <span class="soft mono">{ format::time(moment.time) }</span>
                <span>{ text }</span>
            </button>
        </li>
    }
}
