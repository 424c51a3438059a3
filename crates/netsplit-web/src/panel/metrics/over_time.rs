//! Availability over time, with walls in the background.

use netsplit_view::drawing::Content;
use netsplit_view::drawing::plot::{requests, walls};
use netsplit_view::metrics::over_time::{AvailabilityPicture, TimeAxis, TimeRow};
use netsplit_view::timeline::Tick;
use netsplit_words::{say, word};
use yew::prelude::{Html, classes, html};

use super::plot::{empty, figure, of_run, plot, run_name};
use crate::widgets::drawing::drawn;

/// The height of each plot, in pixels.
const LOW: u32 = 28;

/// The share of requests that got a response, with a row for each side of the wall.
pub(super) fn availability(
    axis: &TimeAxis,
    picture: Option<&AvailabilityPicture>,
    no_requests: &'static str,
) -> Html {
    const CLASS: &str = "metric-availability";
    const TITLE: &str = word!("Availability");
    let Some(picture) = picture else {
        return empty(CLASS, TITLE, no_requests);
    };
    let runs = picture.nines.len();
    let last = picture.rows.len().saturating_sub(1);
    let rows = picture.rows.iter().enumerate().map(|(index, row)| {
        let run = index % runs.max(1);
        html! {
            <div class={classes!("metric-row", of_run(run))} key={index}>
                { side(run, runs, row) }
                { plot(LOW, &say!("Share of requests answered over time: {note}", note = row.note), ticks(axis, index == last), drawn(vec![walls(axis), Content::List(requests(&row.bars))])) }
            </div>
        }
    });
    figure(
        CLASS,
        TITLE,
        html! {
            <>
                { for picture.nines.iter().map(|nines| html! { <p class="metric-nines">{ nines }</p> }) }
                { for rows }
                { key() }
            </>
        },
    )
}

fn side(run: usize, runs: usize, row: &TimeRow) -> Html {
    html! {
        <p class="metric-side">
            if runs > 1 { { run_name(run, &row.name) } } else { <b>{ &row.name }</b> }
            <span class="soft">{ &row.note }</span>
        </p>
    }
}

/// The legend for the hatch patterns.
fn key() -> Html {
    html! {
        <p class="metric-key soft">
            <span class="key-bar">{ say!("answered") }</span>
            <span class="key-lost">{ say!("refused or timed out") }</span>
            <span class="key-waiting">{ say!("waiting") }</span>
        </p>
    }
}

fn ticks(axis: &TimeAxis, shown: bool) -> &[Tick] {
    if shown { &axis.ticks } else { &[] }
}
