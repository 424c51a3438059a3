//! Draws a trace: a button for each span, with its bar on the common time axis.

use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::drawing::plot::floor;
use netsplit_view::panels::trace::waterfall::{Phase, Segment, SpanRow, Waterfall};
use netsplit_view::svg::path_data::percent;
use netsplit_words::say;
use yew::prelude::{Callback, Html, classes, html};

use crate::widgets::drawing::drawn;

/// Deeper spans are not indented further, so that their names keep some room.
const DEEPEST: u16 = 8;
/// The width of a segment that would otherwise be invisible, in per-mille.
const THINNEST: f64 = 3.0;

/// `seek` gets the event that sent the span that was clicked.
pub(super) fn draw(trace: &Waterfall, now: SimTime, seek: &Callback<Step>) -> Html {
    let cursor = (trace.window.from..trace.window.to).contains(&now).then(|| trace.window.x(now));
    html! {
        <section class="waterfall" aria-label={say!("Trace of the request")}>
            <p><b>{ &trace.title }{ "." }</b>{ " " }<span class="trace-summary">{ &trace.summary }</span></p>
            <div role="group" aria-label={say!("Spans; choose one to go to its start")}>
                { for trace.rows.iter().map(|span| row(span, cursor, seek)) }
            </div>
            <div class="trace-axis" aria-hidden="true">
                <svg class="plot" width="100%" height="18">
                    <defs>
                        <pattern id="hatch-wasted" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                            <path class="trace-hatch" d="M2 0V5" />
                        </pattern>
                    </defs>
                    { drawn(floor(&trace.ticks)) }
                </svg>
            </div>
            if trace.omitted > 0 {
                <p class="soft">{ say!("{count, plural, one {# more span is} other {# more spans are}} not shown.", count = trace.omitted) }</p>
            }
            <div class="trace-legend soft">{ for Phase::ALL.into_iter().map(legend) }</div>
        </section>
    }
}

fn row(span: &SpanRow, cursor: Option<f64>, seek: &Callback<Step>) -> Html {
    let sent = span.sent;
    let indent: Html = (0..span.depth.min(DEEPEST)).map(|_| html! { <i class="trace-indent" /> }).collect();
    let cursor = cursor
        .map(|x| html! { <line class="trace-cursor" x1={percent(x)} x2={percent(x)} y1="0" y2="24" /> });
    html! {
        <button type="button" class={classes!("trace-span", span.ending.class())} onclick={seek.reform(move |_| sent)}>
            <span class="trace-name" title={span.name.clone()}>{ indent }{ &span.name }</span>
            <svg width="100%" height="24" aria-hidden="true">
                { for span.segments.iter().copied().map(segment) }
                { cursor.unwrap_or_default() }
            </svg>
            <span class="trace-result">{ &span.duration }{ " " }<span class="trace-ending">{ span.word }</span></span>
        </button>
    }
}

fn segment(Segment { phase, x }: Segment) -> Html {
    let (class, y, height) = match phase {
        Phase::Wait => ("trace-wait", "10", "4"),
        Phase::Work => ("trace-work", "6", "12"),
        Phase::Wasted => ("trace-wasted", "6", "12"),
    };
    html! { <rect {class} x={percent(x.0)} width={percent((x.1 - x.0).max(THINNEST))} {y} {height} /> }
}

fn legend(phase: Phase) -> Html {
    let sample = segment(Segment { phase, x: (0.0, 1_000.0) });
    html! { <span><svg width="20" height="24" aria-hidden="true">{ sample }</svg>{ phase.title() }</span> }
}
