//! Throughput and availability over time, with walls in the background.

use netsplit_view::drawing::Content;
use netsplit_view::drawing::plot::{edge, requests, top, walls};
use netsplit_view::metrics::over_time::{AvailabilityPicture, ThroughputPicture, TimeAxis, TimeRow};
use netsplit_view::timeline::Tick;
use netsplit_words::{say, word};
use yew::prelude::{Html, classes, html};

use super::plot::{empty, figure, of_run, plot, run_name};
use crate::drawing::drawn;

/// The height of a single plot, in pixels.
const HEIGHT: u32 = 74;
/// The height of one plot among several.
const LOW: u32 = 28;

/// Responses per second.
pub(super) fn throughput(axis: &TimeAxis, picture: Option<&ThroughputPicture>) -> Html {
    const CLASS: &str = "metric-throughput";
    const TITLE: &str = word!("Throughput");
    let Some(picture) = picture else { return empty(CLASS, TITLE, say!("Nothing has been answered yet.")) };
    let height = if picture.rows.len() > 1 { LOW + 12 } else { HEIGHT };
    let last = picture.rows.len() - 1;
    let rows = picture.rows.iter().enumerate().map(|(index, row)| {
        let mut content = vec![walls(axis), Content::List(requests(&row.bars))];
        if index == 0 {
            content.extend([edge().into(), top(picture.top.clone()).into()]);
        }
        html! {
            <div class={classes!("metric-row", of_run(index))} key={index}>
                { run_name(index, &row.name) }
                { plot(height, &say!("Answers over time: {note}", note = row.note), ticks(axis, index == last), drawn(content)) }
                <p class="soft">{ &row.note }</p>
            </div>
        }
    });
    figure(CLASS, TITLE, html! { { for rows } })
}

/// The share of requests that got a response, with a row for each side of the wall.
pub(super) fn availability(axis: &TimeAxis, picture: Option<&AvailabilityPicture>) -> Html {
    const CLASS: &str = "metric-availability";
    const TITLE: &str = word!("Availability");
    let Some(picture) = picture else {
        return empty(CLASS, TITLE, say!("No client has sent a request yet."));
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
