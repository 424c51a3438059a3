//! The table of contents: the path for beginners, then each chapter with its lessons.

use netsplit_scenarios::gallery::course::{ALL_CHAPTERS, FOR_BEGINNERS, is_listed};
use netsplit_words::{say, told};
use yew::prelude::{Callback, Html, html};

use super::card::link;
use super::entry::{Entry, all};
use crate::state::stage_contract::AppHandle;

/// Where to start.
pub(super) fn beginners(app: &AppHandle) -> Html {
    let path = all().into_iter().take(FOR_BEGINNERS);
    html! {
        <section class="topic">
            <h3>{ say!("New to this? Take these lessons in order") }</h3>
            <ol class="beginners">{ for path.map(|entry| link(app, entry)) }</ol>
        </section>
    }
}

/// The chapters. `open` shows one with its scenarios.
pub(super) fn chapters(app: &AppHandle, open: &Callback<&'static str>) -> Html {
    html! { <div class="chapters">{ for ALL_CHAPTERS.iter().map(|(title, _)| chapter(app, title, open)) }</div> }
}

fn chapter(app: &AppHandle, title: &'static str, open: &Callback<&'static str>) -> Html {
    let entries = all().into_iter().filter(|entry| entry.chapter() == title && is_listed(entry.key()));
    let (lessons, scenarios): (Vec<Entry>, Vec<Entry>) = entries.partition(|entry| entry.is_lesson());
    let count = say!("{count, plural, one {# scenario} other {# scenarios}}", count = scenarios.len());
    html! {
        <section>
            <h3>
                <button type="button" class="chapter" onclick={open.reform(move |_| title)}>
                    <span>{ told(title) }</span>{ " " }<small>{ count }</small>
                </button>
            </h3>
            if !lessons.is_empty() { <ul>{ for lessons.into_iter().map(|entry| link(app, entry)) }</ul> }
        </section>
    }
}
