//! The results of a sweep: a line chart for one variable, a map for two. Every point opens its run.

use netsplit_scenarios::measure::grid::{Grid, GridAxis};
use netsplit_view::format;
use netsplit_view::metrics::study::line::{Dot, line_chart};
use netsplit_view::metrics::study::map::{MapCell, SHADES, cell_map};
use netsplit_view::timeline::Tick;
use netsplit_words::say;
use yew::prelude::{Callback, Html, KeyboardEvent, MouseEvent, html};

use crate::panel::metrics::plot::plot;
use crate::state::decimal::percent;

/// The height of the line chart, in pixels.
const HEIGHT: u32 = 150;

/// What the buttons of the points need.
pub(super) struct Points {
    /// The point whose run is on the stage.
    pub(super) shown: Option<usize>,
    /// Opens a point with a seed.
    pub(super) open: Callback<(usize, u64)>,
}

impl Points {
    fn current(&self, point: usize) -> Option<&'static str> {
        (self.shown == Some(point)).then_some("true")
    }
}

/// The chart or the map.
pub(super) fn draw(grid: &Grid, heading: &str, limit: Option<f64>, points: &Points) -> Html {
    match &grid.y {
        Some(y) => map(grid, y, heading, limit, points),
        None => line(grid, heading, limit, points),
    }
}

fn from_top(height: f64) -> String {
    percent(1_000.0 - height)
}

fn line(grid: &Grid, heading: &str, limit: Option<f64>, points: &Points) -> Html {
    let chart = line_chart(grid, limit);
    let segments = chart.segments.iter().map(|[from, to]| stroke("study-line", *from, *to));
    let limit = chart.limit.as_ref().map(|limit| {
        html! {
            <>
                { stroke("study-limit", (0.0, limit.x), (1_000.0, limit.x)) }
                <text x="4" y={from_top(limit.x)} dy="-4">{ say!("limit of {limit}", limit = limit.label) }</text>
            </>
        }
    });
    let content = html! {
        <>
            { for chart.levels.iter().map(level) }
            { limit.unwrap_or_default() }
            { for segments }
        </>
    };
    let has_failures = chart.dots.iter().any(|dot| dot.failed.is_some());
    html! {
        <div class="study-chart">
            <p class="study-up">{ grid.measure.title() }</p>
            <div class="study-plot">
                { plot(HEIGHT, heading, &chart.ticks, content) }
                // The parts of an image are hidden from screen readers, so the buttons lie over it.
                <svg class="study-dots" width="100%" height={HEIGHT.to_string()}>
                    { for chart.dots.iter().map(|one| dot(one, points)) }
                </svg>
            </div>
            <p class="study-across">{ &grid.x.title }</p>
            if has_failures {
                <p class="study-failed-key">{ say!("A percentage at a point is the share of requests that failed.") }</p>
            }
        </div>
    }
}

fn stroke(class: &'static str, from: (f64, f64), to: (f64, f64)) -> Html {
    html! { <line {class} x1={percent(from.0)} y1={from_top(from.1)} x2={percent(to.0)} y2={from_top(to.1)} /> }
}

fn level(level: &Tick) -> Html {
    html! {
        <>
            { stroke("study-level", (0.0, level.x), (1_000.0, level.x)) }
            <text x="-8" y={from_top(level.x)} dy="4" text-anchor="end">{ &level.label }</text>
        </>
    }
}

fn dot(dot: &Dot, points: &Points) -> Html {
    let (run, x, y) = ((dot.point, dot.seed), percent(dot.x), from_top(dot.height));
    let onclick = points.open.reform(move |_: MouseEvent| run);
    let open = points.open.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            open.emit(run);
        }
    });
    let range = dot.range.map(|(low, high)| stroke("study-range", (dot.x, low), (dot.x, high)));
    let mark = if dot.is_unbounded {
        html! { <text class="study-unbounded" x={x.clone()} y={y.clone()} dy="5" text-anchor="middle">{ "∞" }</text> }
    } else {
        html! { <circle class="study-mark" cx={x.clone()} cy={y.clone()} r="4" /> }
    };
    // Neighbouring labels would touch on a phone, so every second one is higher.
    let lift = if dot.point.is_multiple_of(2) { "-9" } else { "-20" };
    let failed = dot.failed.as_ref().map(|share| {
        html! { <text class="study-failed" x={x.clone()} y={y.clone()} dy={lift} text-anchor="middle">{ share }</text> }
    });
    html! {
        <g key={dot.point}>
            { range.unwrap_or_default() }
            { mark }
            { failed.unwrap_or_default() }
            <circle class="study-hit" cx={x} cy={y} r="12" role="button" tabindex="0" aria-label={dot.name.clone()}
                aria-current={points.current(dot.point)} {onclick} {onkeydown}>
                <title>{ &dot.name }</title>
            </circle>
        </g>
    }
}

fn map(grid: &Grid, y: &GridAxis, heading: &str, limit: Option<f64>, points: &Points) -> Html {
    let map = cell_map(grid, y, limit);
    let rows = map.rows.iter().map(|(label, cells)| {
        html! {
            <tr>
                <th scope="row">{ label }</th>
                { for cells.iter().map(|one| cell(one, points)) }
            </tr>
        }
    });
    let shades =
        (0..SHADES).map(|shade| html! { <i class="study-shade" data-shade={shade.to_string()}></i> });
    html! {
        <div class="study-map">
            <div class="study-scroll">
                <table aria-label={heading.to_owned()}>
                    <thead>
                        <tr>
                            <th class="study-title" scope="col" rowspan="2">{ &y.title }</th>
                            <th class="study-title" scope="col" colspan={map.columns.len().to_string()}>{ &grid.x.title }</th>
                        </tr>
                        <tr>{ for map.columns.iter().map(|label| html! { <th scope="col">{ label }</th> }) }</tr>
                    </thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            <p class="study-legend">
                <span>{ format::capital(grid.measure.title()) }</span>
                <span>{ &map.legend[0] }{ for shades }{ &map.legend[1] }</span>
                if limit.is_some() {
                    <span>{ "▲ " }{ say!("above the limit") }</span>
                }
            </p>
        </div>
    }
}

fn cell(cell: &MapCell, points: &Points) -> Html {
    let Some(seed) = cell.seed else { return html! { <td class="soft">{ &cell.value }</td> } };
    let (point, mark) = (cell.point, if cell.exceeds { "▲ " } else { "" });
    let onclick = points.open.reform(move |_: MouseEvent| (point, seed));
    html! {
        <td>
            <button type="button" class="study-shade" data-shade={cell.shade.map(|shade| shade.to_string())}
                aria-label={cell.name.clone()} aria-current={points.current(point)} {onclick}>
                <span>{ mark }{ &cell.value }</span>
                if let Some(detail) = &cell.detail {
                    <small>{ detail }</small>
                }
            </button>
        </td>
    }
}
