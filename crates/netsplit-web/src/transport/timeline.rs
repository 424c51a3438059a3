//! The timeline: one slider over virtual time, and the branches on the same scale.

use std::rc::Rc;

use netsplit_sim::time::SimTime;
use netsplit_view::timeline::{self, Window};
use netsplit_words::say;
use yew::prelude::{Html, html};

use super::branches::branches;
use super::flags::flags;
use super::scrub::Scrub;
use super::track::{outages, track};
use super::{Drag, TransportProps};
use crate::state::decimal::percent;
use crate::state::layout::Part;
use crate::state::model::{Model, Versus};
use crate::state::options::Lock;

/// Marks closer than this, in per-mille, are drawn as one.
const SPACING: f64 = 14.0;

/// The timeline.
pub(crate) fn timeline(props: &TransportProps, pressed: Drag) -> Html {
    props.app.read(|model| draw(props, model, pressed))
}

fn draw(props: &TransportProps, model: &Model, pressed: Drag) -> Html {
    let session = model.session();
    let now = session.run().now();
    let window = props.window;
    let picture = Rc::new(timeline::timeline(session.run(), window, SPACING));
    let known = percent(picture.known_x.clamp(0.0, 1_000.0));
    let scrub = Scrub { app: props.app.clone(), picture: picture.clone(), pressed };
    html! {
        <>
        <div class="timeline">
            <svg
                class="track"
                height="44"
                role="slider"
                tabindex="0"
                aria-label={say!("Time")}
                aria-valuemin="0"
                aria-valuemax={millis(window.to)}
                aria-valuenow={millis(now)}
                aria-valuetext={now.to_string()}
                onpointerdown={scrub.press()}
                onpointermove={scrub.drag()}
                onpointerup={scrub.release()}
                onpointercancel={scrub.cancel()}
                onkeydown={scrub.key()}
            >
                <line class="track-line" x1="0" x2="100%" y1="22" y2="22" />
                <line class="track-known" x1="0" x2={known} y1="22" y2="22" />
                <line class="track-played" x1="0" y1="22" y2="22" />
                { track(&picture) }
                { flags(session, window, props.line, model.closed(Lock::Script)) }
                { ran(model, window) }
                { parting(model.sides().versus(), window) }
                <svg class="cursor" overflow="visible"><path d="M0 4V32M-6 1H6L0 9Z" /></svg>
                // Above the cursor, which would strike through their label.
                { outages(&timeline::outages::lanes(session.run(), window), &picture.bands) }
            </svg>
        </div>
        // Otherwise the tray has them.
        if props.layout.shows(Part::Details) || !props.layout.shows(Part::Timeline) { { branches(&props.app, session, window) } }
        </>
    }
}

/// Marks the times at which the selected line of the script was executed.
fn ran(model: &Model, window: Window) -> Html {
    let Some((line, moments)) = model.chosen_line() else { return Html::default() };
    let mut last = f64::NEG_INFINITY;
    let places = moments.iter().map(|moment| window.x(moment.time)).filter(|x| (0.0..=1_000.0).contains(x));
    let apart = places.filter(|x| {
        let is_apart = x - last >= SPACING / 4.0;
        last = if is_apart { *x } else { last };
        is_apart
    });
    html! {
        <g class="track-ran">
            <title>{ say!("Line {line} ran here.", line) }</title>
            { for apart.map(|x| html! { <line x1={percent(x)} x2={percent(x)} y1="3" y2="10" /> }) }
        </g>
    }
}

/// Marks the point at which the two compared runs diverge.
fn parting(versus: Option<&Versus>, window: Window) -> Html {
    let found = versus.and_then(Versus::found).and_then(|found| found.event.as_ref());
    let Some(event) = found.filter(|event| window.from <= event.at && event.at <= window.to) else {
        return Html::default();
    };
    html! {
        <svg class="track-parting" x={percent(window.x(event.at))} overflow="visible">
            <line y1="8" y2="36" />
            <text x="4" y="12">{ "≠" }</text>
            <title>{ say!("The runs diverge here: {event}", event = event.sentence) }</title>
        </svg>
    }
}

fn millis(time: SimTime) -> String {
    (time.0 / 1_000_000).to_string()
}
