//! The track of the timeline: marks, bands and ticks.

use netsplit_sim::describe::Mark;
use netsplit_view::timeline::outages::{Bar, Lane};
use netsplit_view::timeline::{Band, BandKind, MarkPicture, Tick, Timeline};
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use crate::state::decimal::percent;

/// Renders the track. Positions are in per-mille of its width.
pub(super) fn track(picture: &Timeline) -> Html {
    html! {
        <g aria-hidden="true">
            { for picture.ticks.iter().map(tick) }
            { for picture.bands.iter().map(band) }
            // A list of their own, since keys count only if all siblings have one.
            { Html::from_iter(picture.marks.iter().map(mark)) }
        </g>
    }
}

/// Renders the outages above the track, one lane a client, and names the clients beside them.
pub(super) fn outages(lanes: &[Lane], faults: &[Band]) -> Html {
    let bars = || (0..).zip(lanes).flat_map(|(row, lane)| lane.bars.iter().map(move |bar| (row, bar)));
    let Some(start) = bars().map(|(_, bar)| bar.x[0]).reduce(f64::min) else { return Html::default() };
    let end = bars().map(|(_, bar)| bar.x[1]).fold(start, f64::max);
    // The flag of its cause stands just before an outage.
    let start = faults.iter().map(|band| band.from_x).filter(|x| *x > start - 150.0).fold(start, f64::min);
    // The left is preferred, since the cursor and the flags of later faults are on the right.
    let (x, dx, anchor) =
        if start > (1_000.0 - end).min(260.0) { (start, "-9", "end") } else { (end, "9", "start") };
    let who = Vec::from_iter(lanes.iter().map(|lane| lane.name.as_str())).join(", ");
    let bar = |(row, Bar { x: [from, to], is_uncertain, label }): (usize, &Bar)| {
        let y = (14 - 4 * (lanes.len() - row)).to_string();
        html! {
            <rect class={classes!(is_uncertain.then_some("uncertain"))} x={percent(*from)} width={percent((to - from).max(3.0))} {y} height="3">
                <title>{ label }</title>
            </rect>
        }
    };
    html! {
        <svg class="track-outages" aria-hidden="true">
            { for bars().map(bar) }
            <text x={percent(x)} {dx} y="12" text-anchor={anchor}>{ say!("outages: {who}", who) }</text>
        </svg>
    }
}

fn tick(tick: &Tick) -> Html {
    // A label at either end would be cut off.
    let anchor = match tick.x {
        ..20.0 => "start",
        960.0.. => "end",
        _ => "middle",
    };
    let x = percent(tick.x);
    html! {
        <>
            <line class="track-tick" x1={x.clone()} x2={x.clone()} y1="28" y2="32" />
            <text class="track-label" {x} y="42" text-anchor={anchor}>{ &tick.label }</text>
        </>
    }
}

fn band(band: &Band) -> Html {
    let (from, to) = (band.from_x.clamp(0.0, 1_000.0), band.to_x.clamp(0.0, 1_000.0));
    let class = match band.kind {
        BandKind::Wall(_) => "band-wall",
        BandKind::Crash(_) => "band-crash",
        BandKind::Pause(_) => "band-pause",
        BandKind::Clock(_) | BandKind::Link(_) => "band-other",
    };
    let x = percent(from);
    html! {
        <g class={classes!("band", class)}>
            <rect x={x.clone()} width={percent((to - from).max(1.0))} y="15" height="14" />
            <line x1={x.clone()} x2={x} y1="11" y2="33" />
            <title>{ &band.label }</title>
        </g>
    }
}

fn mark(mark: &MarkPicture) -> Html {
    let (class, path) = match mark.mark {
        Mark::Election => ("mark-election", "M0-6 6 0 0 6-6 0Z"),
        Mark::Commit => ("mark-commit", "M-4.5 0a4.5 4.5 0 1 1 9 0 4.5 4.5 0 1 1-9 0Z"),
        Mark::Fault => ("mark-fault", "M-2-9H2V9H-2Z"),
        Mark::Violation => ("mark-violation", "M-6-4-4-6 0-2 4-6 6-4 2 0 6 4 4 6 0 2-4 6-6 4-2 0Z"),
        Mark::Client => ("mark-client", "M-4-4H4V4H-4Z"),
    };
    html! {
        <svg key={mark.moment.step.0} class={classes!("mark", class)} x={percent(mark.x)} y="22" overflow="visible">
            <path d={path} />
            <title>{ &mark.label }</title>
        </svg>
    }
}
