//! What a dialog that makes many runs shows while it has no final result.

use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::workers::batch::BatchJob;

pub(super) fn progress(job: &BatchJob) -> Html {
    bar(job.progress())
}

/// A line beside a result that further runs may change.
pub(super) fn refining(words: &str, progress: (u64, u64)) -> Html {
    html! { <div class="runs-refining"><span>{ words }</span>{ bar(progress) }</div> }
}

fn bar((done, all): (u64, u64)) -> Html {
    html! { <progress max={all.to_string()} value={done.to_string()} aria-label={say!("Runs done")} /> }
}

pub(super) fn refusal(reason: &str) -> Html {
    html! { <p class="map-refusal" role="alert">{ say!("{error}.", error = format::capital(reason)) }</p> }
}
