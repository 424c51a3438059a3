//! What a frame shows in place of a lesson or an exercise whose work it could not keep.

use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::browser::address;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The URL parameters that are about the frame. The others, such as the author's locks, apply in a tab too.
const OF_FRAME: [&str; 3] = ["embed=", "resize=", "allowLinks="];

/// The offer of a tab, if it is due. A sandbox may forbid tabs, so the student can decline it.
pub(crate) fn offer(app: &AppHandle, model: &Model) -> Option<Html> {
    let fragment = model.link_for_own_tab()?;
    let href = [address::page(), query_for_tab(&address::query()), fragment].concat();
    Some(html! {
        <div class="app blank">
            <main class="own-tab">
                <h1>{ model.title() }</h1>
                <p>{ say!("This browser does not keep your work while Netsplit is inside another site.") }</p>
                <a class="button primary" {href} target="_blank" rel="noopener">{ say!("Open it in a new tab") }</a>
                { button(ButtonStyle::Quiet, say!("Work here anyway"), app.sends(Msg::StayInFrame)) }
            </main>
        </div>
    })
}

fn query_for_tab(query: &str) -> String {
    let query = query.trim_start_matches('?').replace("&amp;", "&");
    let is_kept = |item: &&str| !item.is_empty() && !OF_FRAME.iter().any(|name| item.starts_with(name));
    let items = Vec::from_iter(query.split('&').filter(is_kept));
    if items.is_empty() { String::new() } else { ["?", &items.join("&")].concat() }
}
