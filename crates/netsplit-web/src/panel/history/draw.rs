//! Draws the history: faults in the background, lanes, intervals, points of the order, and the cursor.

use netsplit_checkers::history::Row;
use netsplit_view::drawing::history as drawing;
use netsplit_view::history::bars::BarPicture;
use netsplit_view::history::lanes::{HEIGHT, Lane};
use netsplit_view::timeline::Tick;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::shown::HistoryPanelData;
use crate::widgets::drawing::drawn;
use netsplit_view::svg::path_data::num;

/// The width reserved for process names on the left.
pub const GUTTER: f64 = 56.0;
/// The height of the axis.
const AXIS: f64 = 18.0;

/// Draws the operations as a list, lane by lane, above the non-interactive elements. `stop` is the operation
/// that is the tab stop.
pub fn drawing(shown: &HistoryPanelData, width: f64, stop: Option<Row>) -> Html {
    let picture = &shown.picture;
    html! {
        <svg class="history-svg" width={num(width + GUTTER)} height={num(picture.height)}>
            <g aria-hidden="true">{ for picture.lanes.iter().map(lane_name) }</g>
            <svg x={num(GUTTER)} width={num(width)} height={num(picture.height)}>
                <g aria-hidden="true">{ drawn(drawing::ground(picture, width)) }</g>
                <g role="listbox" aria-label={say!("Operations, grouped by process")} aria-orientation="horizontal">
                    { for picture.lanes.iter().enumerate().map(|(number, lane)| group(shown, number, lane, stop)) }
                </g>
                <g aria-hidden="true" class="history-over">{ drawn(drawing::over(picture)) }</g>
            </svg>
        </svg>
    }
}

/// Draws a process name in the left gutter.
fn lane_name(lane: &Lane) -> Html {
    html! {
        <text class="history-name" x="10" y={num(lane.y + 4.0)}>
            <title>{ &lane.title }</title>
            { &lane.name }
        </text>
    }
}

/// Draws the time labels below the scrolling area.
pub fn axis(ticks: &[Tick], width: f64) -> Html {
    let shown = ticks.iter().filter(|tick| (14.0..=width - 24.0).contains(&tick.x));
    html! {
        <svg class="history-axis" width={num(width + GUTTER)} height={num(AXIS)} aria-hidden="true">
            { for shown.map(|tick| html! { <text x={num(tick.x + GUTTER)} y="13">{ &tick.label }</text> }) }
        </svg>
    }
}

/// The operations of a lane.
fn group(shown: &HistoryPanelData, number: usize, lane: &Lane, stop: Option<Row>) -> Html {
    let own: Vec<&BarPicture> = shown.picture.bars.iter().filter(|bar| bar.lane == number).collect();
    if own.is_empty() {
        return Html::default();
    }
    html! {
        <g role="group" aria-label={lane.title.clone()} key={lane.process.0}>
            { for own.into_iter().map(|bar| operation(shown, bar, stop)) }
        </g>
    }
}

/// The DOM id of an operation's element, used to focus it.
pub(crate) fn element_id(row: Row) -> String {
    ["history-op-", &row.to_string()].concat()
}

fn operation(shown: &HistoryPanelData, bar: &BarPicture, stop: Option<Row>) -> Html {
    let row = bar.row;
    let class = classes!(
        "history-op",
        drawing::state(bar).to_vec(),
        (shown.selected == Some(row)).then_some("is-selected"),
    );
    html! {
        <g
            key={row}
            id={element_id(row)}
            data-row={row.to_string()}
            {class}
            role="option"
            aria-selected={if shown.selected == Some(row) { "true" } else { "false" }}
            aria-label={bar.spoken.clone()}
            tabindex={if stop == Some(row) { "0" } else { "-1" }}
        >
            <rect class="history-hit" x={num(bar.from - 2.0)} y={num(bar.y - HEIGHT / 2.0)} width={num(bar.to - bar.from + 4.0)} height={num(HEIGHT)} />
            { drawn(drawing::interval(bar)) }
        </g>
    }
}
