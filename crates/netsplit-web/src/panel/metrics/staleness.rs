//! Staleness: stale reads over time, and read counts by the number of versions behind.

use netsplit_view::drawing::plot::{stale_reads, top, walls};
use netsplit_view::metrics::over_time::TimeAxis;
use netsplit_view::metrics::staleness::{StalenessPicture, StalenessRow};
use netsplit_words::{say, word};
use yew::prelude::{Html, classes, html};

use super::plot::{figure, nothing, of_run, plot, run_name};
use crate::state::decimal::percent;
use crate::widgets::drawing::drawn;

/// Height of the plot, in pixels.
const HEIGHT: u32 = 74;

/// Renders the staleness figure; `more` leads to the analysis that needs no run.
pub(super) fn draw(axis: &TimeAxis, picture: Option<&StalenessPicture>, more: &Html) -> Html {
    const CLASS: &str = "metric-staleness";
    const TITLE: &str = word!("Staleness of reads");
    let Some(picture) = picture else {
        return figure(
            CLASS,
            TITLE,
            html! { <>{ nothing(say!("No read has been answered yet.")) }{ more.clone() }</> },
        );
    };
    let told: Vec<&str> = picture.rows.iter().map(|row| row.told.as_str()).collect();
    let top = (!picture.top.is_empty()).then(|| top(say!("{versions} behind", versions = picture.top)));
    let mut reads = vec![walls(axis)];
    reads.extend(picture.rows.iter().enumerate().map(|(index, row)| stale_reads(index, row)));
    reads.push(top.into());
    let content = html! {
        <>
            { plot(HEIGHT, &told.join(" "), &axis.ticks, drawn(reads)) }
            { for picture.rows.iter().enumerate().map(|(index, row)| versions(index, row)) }
            { more.clone() }
        </>
    };
    figure(CLASS, TITLE, content)
}

/// Renders one stacked bar, fresh reads first.
fn versions(index: usize, row: &StalenessRow) -> Html {
    let mut from = 0.0;
    let parts = row.versions.iter().enumerate().map(|(behind, part)| {
        let x = from;
        from += part.share;
        let class = classes!("part", ["fresh", "one", "two", "three", "many"].get(behind).copied());
        html! { <rect {class} x={percent(x)} width={percent(part.share)} y="0" height="10" /> }
    });
    let parts: Vec<Html> = parts.collect();
    html! {
        <div class={classes!("metric-row", of_run(index))} key={index}>
            { run_name(index, &row.name) }
            <svg class="versions" width="100%" height="10" aria-hidden="true">{ parts }</svg>
            <ul class="versions-key">
                { for row.versions.iter().map(|part| html! {
                    <li><span class="soft">{ &part.label }</span><b class="mono">{ part.count }</b></li>
                }) }
            </ul>
            <p class="soft">{ &row.told }</p>
        </div>
    }
}
