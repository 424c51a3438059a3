//! Transport: play, steps, speed, time, timeline, branches, reset.

mod branches;
mod cursor;
mod flags;
mod pace;
pub(crate) mod scrub;
pub(crate) mod timeline;
mod track;

pub use cursor::paint;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_scenarios::document::Speed;
use netsplit_view::timeline::Window;
use netsplit_words::say;
use yew::prelude::{Html, Properties, component, html, use_mut_ref};

use crate::browser::loading::need;
use crate::parts::CONTROLS;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::icon_key;
use crate::widgets::icon::Icon;

/// The flag that is being dragged along the timeline.
pub(crate) type Drag = Rc<RefCell<Option<flags::Dragged>>>;

/// Properties of the transport.
#[derive(Clone, PartialEq, Properties)]
pub struct TransportProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the run's visible state changes; only periodically during playback.
    pub revision: u64,
    /// Whether the run is playing.
    pub playing: bool,
    /// Virtual time per real time.
    pub speed: Speed,
    /// Whether quiet periods are fast-forwarded.
    pub skip_quiet: bool,
    /// Whether the machine cannot keep up.
    pub late: bool,
    /// Whether the speed popover is open.
    pub pace_open: bool,
    /// The time range that the timeline shows. The playhead, marks, ticks and pointer all use this scale.
    pub window: Window,
    /// Whether the user has zoomed; otherwise the timeline follows the run.
    pub zoomed: bool,
    /// The fault schedule entry that is open for editing.
    pub line: Option<usize>,
    /// Whether only the basic controls are shown.
    pub basic: bool,
}

/// The transport. It is a component so that marks and bands are not redrawn on every frame.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let dragged = use_mut_ref(|| None);
    let does = |icon, name, keys, msg| icon_key(icon, name, keys, props.app.sends(msg));
    if props.basic {
        return basic(props);
    }
    html! {
        <section class="transport" aria-labelledby="transport-title">
            <h2 id="transport-title" class="unseen">{ say!("Transport") }</h2>
            <div class="steps">
                { does(Icon::StepBack, say!("One event back"), Some("Alt+J"), Msg::StepBack) }
                { play(props) }
                { does(Icon::StepForward, say!("One event forward"), Some("Alt+L"), Msg::StepForward) }
            </div>
            { pace::pace(props) }
            if props.late {
                <span class="pill badge-warn late" title={say!("Virtual time is falling behind: this machine cannot simulate so many events at this speed.")}>
                    { say!("cannot keep up") }
                </span>
            }
            <span class="time mono" role="timer" aria-live="off" aria-label={say!("Virtual time")} />
            { need(&CONTROLS).map_or_else(empty_timeline, |controls| (controls.timeline)(props, dragged)) }
            { does(Icon::Reset, say!("Reset the run to how it was opened"), Some("Alt+R"), Msg::Reset) }
        </section>
    }
}

/// A placeholder for the timeline until it has loaded.
fn empty_timeline() -> Html {
    html! { <div class="timeline"><div class="track" /></div> }
}

/// Renders the basic controls: play, step in either direction, the time and reset.
fn basic(props: &TransportProps) -> Html {
    let does = |icon, name, keys, msg| icon_key(icon, name, Some(keys), props.app.sends(msg));
    html! {
        <section class="transport basic" aria-labelledby="transport-title">
            <h2 id="transport-title" class="unseen">{ say!("Transport") }</h2>
            <div class="steps">
                { does(Icon::StepBack, say!("One event back"), "Alt+J", Msg::StepBack) }
                { play(props) }
                { does(Icon::StepForward, say!("One event forward"), "Alt+L", Msg::StepForward) }
            </div>
            <span class="time mono" role="timer" aria-live="off" aria-label={say!("Virtual time")} />
            { does(Icon::Reset, say!("Reset the run to how it was opened"), "Alt+R", Msg::Reset) }
        </section>
    }
}

fn play(props: &TransportProps) -> Html {
    let (icon, name) = if props.playing { (Icon::Pause, say!("Pause")) } else { (Icon::Play, say!("Play")) };
    html! {
        <button
            type="button"
            class="play"
            aria-label={name}
            title={name}
            aria-keyshortcuts="Alt+K"
            onclick={props.app.sends(Msg::TogglePlay)}
        >
            { icon.draw() }
        </button>
    }
}
