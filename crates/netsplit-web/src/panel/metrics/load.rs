//! Servers whose work takes time: the queue and the utilisation of each, over time.

use netsplit_view::drawing::plot::{bar, walls};
use netsplit_view::metrics::load::{LoadBar, LoadRow};
use netsplit_view::metrics::over_time::TimeAxis;
use netsplit_words::say;
use yew::prelude::{Html, html};

use super::plot::plot;
use crate::widgets::drawing::drawn;

/// The height of each plot, in pixels.
const HEIGHT: u32 = 30;

/// Draws the load of each server, or nothing if work takes no time.
pub(super) fn draw(axis: &TimeAxis, rows: &[LoadRow]) -> Html {
    html! { if !rows.is_empty() { <div class="metrics loads">{ for rows.iter().map(|row| server(axis, row)) }</div> } }
}

fn server(axis: &TimeAxis, row: &LoadRow) -> Html {
    let bars = |class, height: fn(&LoadBar) -> f64| {
        let bars = row.bars.iter().map(|period| bar(class, period.x, 0.0, height(period)));
        drawn(std::iter::once(walls(axis)).chain(bars).collect())
    };
    let (queue, busy) =
        (say!("queue, up to {longest}", longest = row.longest_queue), say!("utilisation, up to 100 %"));
    html! {
        <section class="metric run-first">
            <h3>{ say!("Load on {server}", server = row.server) }</h3>
            <p class="soft">{ &queue }</p>
            { plot(HEIGHT, &queue, &[], bars("bar queued", |period| period.queue)) }
            <p class="soft">{ busy }</p>
            { plot(HEIGHT, busy, &axis.ticks, bars("bar", |period| period.busy)) }
            <p class="soft">{ &row.told }</p>
        </section>
    }
}
