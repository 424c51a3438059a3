//! One row of a list: a title, a summary, the difficulty, perhaps a thumbnail, and the variants.

use netsplit_words::say;
use yew::prelude::{Html, html};

use super::entry::Entry;
use super::search::Row;
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;

/// The attribute that names the entry whose thumbnail an element holds.
pub(super) const PICTURE: &str = "data-picture";

/// A row. Its thumbnail is drawn when it comes into view.
pub(super) fn card(app: &AppHandle, row: &Row) -> Html {
    let entry = row.entry;
    html! {
        <li key={entry.key()}>
            <button type="button" class="card" onclick={app.sends(Msg::Open(entry.fragment(), Origin::Inside))}>
                if row.has_picture { <span class="card-picture" data-picture={entry.key()} aria-hidden="true" translate="no"></span> }
                <span class="card-title">{ entry.title() }</span>
                <span class="card-text">{ entry.sentence() }</span>
                <span class="card-foot">
                    <span class="card-level" data-level={entry.level().to_string()}>{ level(entry.level()) }</span>
                    if let Some(length) = entry.length() {
                        <span>{ length }</span>
                    }
                </span>
            </button>
            if !row.variants.is_empty() {
                <ul class="variants" aria-label={say!("Variants")}>{ for row.variants.iter().map(|entry| link(app, *entry)) }</ul>
            }
        </li>
    }
}

/// An entry by its title alone.
pub(super) fn link(app: &AppHandle, entry: Entry) -> Html {
    let onclick = app.sends(Msg::Open(entry.fragment(), Origin::Inside));
    html! { <li><button type="button" class="entry-link" title={entry.sentence()} {onclick}>{ entry.title() }</button></li> }
}

/// The label of a difficulty level.
pub(super) fn level(level: u8) -> &'static str {
    match level {
        1 => say!("For a first look"),
        2 => say!("For a second look"),
        _ => say!("For those who have read the paper"),
    }
}
