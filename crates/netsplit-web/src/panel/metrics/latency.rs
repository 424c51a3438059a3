//! Latency: the distribution, with the positions and values of its percentiles.

use netsplit_view::drawing::plot::distribution;
use netsplit_view::metrics::latency::{LatencyPicture, LatencyRow};
use netsplit_words::word;
use yew::prelude::{Html, classes, html};

use super::plot::{empty, figure, of_run, plot, run_name};
use crate::widgets::drawing::drawn;

const CLASS: &str = "metric-latency";
const TITLE: &str = word!("Latency");
/// The height of a distribution, in pixels.
const HEIGHT: u32 = 74;
/// The height when two distributions are stacked.
const LOW: u32 = 46;

/// Draws the latency plot.
pub(super) fn draw(picture: Option<&LatencyPicture>, no_requests: &'static str) -> Html {
    let Some(picture) = picture else {
        return empty(CLASS, TITLE, no_requests);
    };
    let height = if picture.rows.len() > 1 { LOW } else { HEIGHT };
    let last = picture.rows.len() - 1;
    let rows = picture.rows.iter().enumerate().map(|(index, row)| {
        let ticks = if index == last { &picture.ticks[..] } else { &[] };
        html! {
            <div class={classes!("metric-row", of_run(index))} key={index}>
                { run_name(index, &row.name) }
                { numbers(row) }
                { plot(height, &row.told, ticks, drawn(distribution(row))) }
                <p class="soft">{ &row.answered }</p>
                if !row.unanswered.is_empty() {
                    <p class="soft metric-open">{ &row.unanswered }</p>
                }
            </div>
        }
    });
    figure(CLASS, TITLE, html! { { for rows } })
}

fn numbers(row: &LatencyRow) -> Html {
    html! {
        <dl class="percentiles">
            { for row.percentiles.iter().map(|percentile| html! {
                <div>
                    <dt>{ &percentile.name }</dt>
                    <dd>{ &percentile.text }</dd>
                </div>
            }) }
        </dl>
    }
}
