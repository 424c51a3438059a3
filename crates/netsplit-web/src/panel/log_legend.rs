//! The markers below the entries of a log, and the legend that explains markers and entries.

use netsplit_sim::describe::state_facts::EntryKind;
use netsplit_view::panels::log_markers::{LogMarkers, Marker};
use netsplit_view::stage::logs::Logs;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

/// The shapes of markers, as classes. Further kinds reuse them.
const SHAPES: [&str; 5] = ["is-square", "is-triangle", "is-diamond", "is-arrow", "is-disc"];

fn shape(kind: usize) -> Html {
    html! { <i class={classes!("log-marker", SHAPES[kind % SHAPES.len()])} aria-hidden="true"></i> }
}

/// Renders a marker. It names the server that records it if several do, as an old and a new leader may.
pub(super) fn marker(all: &LogMarkers, marker: &Marker) -> Html {
    let Some(kind) = all.kinds.get(marker.kind) else { return Html::default() };
    let recorder = if kind.recorders.len() > 1 { format!("{:#}", marker.by) } else { String::new() };
    html! {
        <span title={kind.legend()}>
            { shape(marker.kind) }<span class="unseen">{ &kind.name }{ " " }</span>{ recorder }
        </span>
    }
}

/// Renders the legend for the markers, and for the abbreviated entries that the table shows.
pub(super) fn legend(logs: &Logs, markers: &LogMarkers) -> Html {
    let read = logs.entries().find_map(|entry| match &entry.kind {
        Some(EntryKind::Read { key }) => Some(abbreviation(&entry.cell.label, &say!("read {key}", key))),
        _ => None,
    });
    let no_op = logs.entries().find(|entry| entry.kind == Some(EntryKind::NoOp));
    let kinds = markers.kinds.iter().enumerate();
    html! {
        <ul class="soft log-legend" aria-label={say!("Legend")}>
            { for kinds.map(|(place, kind)| html! { <li>{ shape(place) }{ kind.legend() }</li> }) }
            { read }
            { no_op.map(|entry| abbreviation(&entry.cell.label, say!("no-op"))) }
            if logs.entries().any(|entry| entry.is_doomed) { <li>{ say!("Crossed out: will be discarded") }</li> }
        </ul>
    }
}

fn abbreviation(label: &str, meaning: &str) -> Html {
    html! { <li><b class="mono">{ label.to_owned() }</b>{ " " }{ meaning.to_owned() }</li> }
}
