//! Building blocks for all plots: a titled figure, an axis, walls, and the two hatch patterns.

use netsplit_view::drawing::plot as drawing;
use netsplit_view::timeline::Tick;
use netsplit_words::told;
use yew::prelude::{Html, classes, html};

use crate::widgets::drawing::drawn;

pub(super) use netsplit_view::drawing::plot::of_run;

/// A plot with its title and the content below it. `class` is the plot's own CSS class.
pub(super) fn figure(class: &'static str, title: &'static str, content: Html) -> Html {
    html! {
        <section class={classes!("metric", class)} aria-label={told(title)}>
            <h3>{ told(title) }</h3>
            { content }
        </section>
    }
}

/// The placeholder for a plot that has no data yet.
pub(super) fn empty(class: &'static str, title: &'static str, words: &'static str) -> Html {
    figure(class, title, nothing(words))
}

/// A message that there is no data yet.
pub(super) fn nothing(words: &'static str) -> Html {
    html! { <p class="soft metric-empty">{ words }</p> }
}

/// The hatch patterns for requests without a response. Defined once per page, because all plots refer to them by id.
pub(super) fn patterns() -> Html {
    let hatch = |id: &'static str, class: &'static str, turn: &'static str| {
        html! {
            <pattern {id} width="5" height="5" patternUnits="userSpaceOnUse" patternTransform={turn}>
                <rect class={classes!("hatch-ground", class)} width="5" height="5" />
                <path class={classes!("hatch-line", class)} d="M0 0V5" />
            </pattern>
        }
    };
    html! {
        <svg class="metric-patterns" width="0" height="0" aria-hidden="true">
            <defs>
                { hatch("hatch-lost", "lost", "rotate(45)") }
                { hatch("hatch-waiting", "waiting", "rotate(-45)") }
            </defs>
        </svg>
    }
}

/// The name of one of two runs, in its colour; empty if there is only one run.
pub(super) fn run_name(index: usize, name: &str) -> Html {
    if name.is_empty() {
        return Html::default();
    }
    html! { <b class={classes!("run-name", of_run(index))}>{ name }</b> }
}

/// A plot of `height` pixels, with tick labels below it if there are any.
pub(super) fn plot(height: u32, told: &str, ticks: &[Tick], content: Html) -> Html {
    let axis = if ticks.is_empty() { 1 } else { AXIS };
    let whole = height + axis;
    html! {
        <svg class="plot" width="100%" height={whole.to_string()} role="img" aria-label={told.to_owned()}>
            <svg width="100%" height={height.to_string()} overflow="visible">{ content }</svg>
            <svg y={height.to_string()} width="100%" height={axis.to_string()} overflow="visible">
                { drawn(drawing::floor(ticks)) }
            </svg>
        </svg>
    }
}

/// The height of an axis.
const AXIS: u32 = 18;
