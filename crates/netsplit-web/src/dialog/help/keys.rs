//! The list of keyboard shortcuts.

use netsplit_words::{say, told, word};
use yew::prelude::{Html, html};

const ANYWHERE: [(&str, &str); 10] = [
    ("Space, Alt K", word!("Play or pause")),
    ("Alt L", word!("One event forward")),
    ("Alt J", word!("One event back")),
    (".", word!("One event forward")),
    (",", word!("One event back")),
    ("Page Down, Page Up", word!("To the next or previous beat of a lesson, or election or fault of a run")),
    ("Alt R", word!("Reset the run to how it was opened")),
    ("Ctrl Z", word!("Undo the last change")),
    ("Ctrl Y, Ctrl Shift Z", word!("Redo")),
    ("?", word!("Help")),
];
const ON_STAGE: [(&str, &str); 5] = [
    ("Tab", word!("Move from nodes and links to walls and, while paused, to messages")),
    ("← ↑ → ↓", word!("To the next node, link, wall or message")),
    ("Enter", word!("Open its menu")),
    ("G", word!("Grab it: arrows move, Shift for small steps, Enter drops, Esc cancels")),
    ("Delete", word!("Remove a wall")),
];
const ON_TIMELINE: [(&str, &str); 4] = [
    ("← →", word!("A little back or forward; less with Shift")),
    ("Page Up, Page Down", word!("A long way forward or back")),
    ("Home", word!("To the start")),
    ("End", word!("To the latest moment seen so far")),
];
const ON_DIAGRAM: [(&str, &str); 6] = [
    ("← →", word!("To the previous or next event on the lane")),
    ("↑ ↓", word!("To the lane above or below")),
    (
        "Enter",
        word!(
            "Select the event, and highlight what could have influenced it and what it could \
                     influence"
        ),
    ),
    ("Shift Enter", word!("Go there")),
    ("+ − 0", word!("Zoom in, zoom out, fit the whole run")),
    ("Esc", word!("Show everything again")),
];

/// The list of keyboard shortcuts.
pub(super) fn keys() -> Html {
    html! {
        <div class="keys">
            { group(say!("Anywhere"), &ANYWHERE) }
            { group(say!("When the stage has focus"), &ON_STAGE) }
            { group(say!("When the timeline has focus"), &ON_TIMELINE) }
            { group(say!("When the space-time diagram has focus"), &ON_DIAGRAM) }
        </div>
    }
}

fn group(title: &'static str, keys: &'static [(&str, &str)]) -> Html {
    html! {
        <section>
            <h4>{ title }</h4>
            <dl>{ for keys.iter().map(|(key, does)| html! { <><dt><kbd>{ *key }</kbd></dt><dd>{ told(does) }</dd></> }) }</dl>
        </section>
    }
}
