//! One card: a thumbnail of the run, its title, a summary and its difficulty.

use netsplit_words::say;
use yew::prelude::{Html, html};

use super::entry::Entry;
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;

/// The attribute that names the entry whose thumbnail an element holds.
pub(super) const PICTURE: &str = "data-picture";

/// The card of an entry. Its thumbnail is drawn when it comes into view.
pub(super) fn card(app: &AppHandle, entry: Entry) -> Html {
    html! {
        <li key={entry.key()}>
            <button type="button" class="card" onclick={app.sends(Msg::Open(entry.fragment(), Origin::Inside))}>
                <span class="card-picture" data-picture={entry.key()} aria-hidden="true"></span>
                <span class="card-title">{ entry.title() }</span>
                <span class="card-text">{ entry.sentence() }</span>
                <span class="card-foot">
                    <span class="card-level" data-level={entry.level().to_string()}>{ level(entry.level()) }</span>
                    if let Some(length) = entry.length() {
                        <span>{ length }</span>
                    }
                </span>
            </button>
        </li>
    }
}

/// The label of a difficulty level.
pub(super) fn level(level: u8) -> &'static str {
    match level {
        1 => say!("For a first look"),
        2 => say!("For a second look"),
        _ => say!("For those who have read the paper"),
    }
}
