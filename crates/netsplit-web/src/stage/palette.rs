//! The palette: tools that are selected by a click, and walls that can be dragged out of it.

use netsplit_words::{say, told, word};
use yew::prelude::{Html, classes, component, html, use_state};

use super::icon::{Icon, glyph};
use super::input::gesture::WallDirection;
use super::input::grip_name::GripName;
use crate::state::msg::{Dialog, Msg, Tool};
use crate::state::stage_contract::{AppHandle, StageProps};

/// A tool as the palette shows it.
struct Entry {
    tool: Tool,
    icon: Icon,
    name: &'static str,
    help: &'static str,
    drag: Option<WallDirection>,
}

/// The tools that are always shown.
const MAIN: [Entry; 3] = [
    Entry {
        tool: Tool::Wall,
        icon: Icon::Wall,
        name: word!("wall"),
        help: word!("Wall: drag it onto the stage, or select it and draw, or click the nodes on one side"),
        drag: Some(WallDirection::Both),
    },
    Entry {
        tool: Tool::Crash,
        icon: Icon::Crash,
        name: word!("crash"),
        help: word!("Crash: click a server, click again to restart it"),
        drag: None,
    },
    Entry {
        tool: Tool::Request,
        icon: Icon::Client,
        name: word!("request"),
        help: word!("Request: send a client's read or write"),
        drag: None,
    },
];

/// The tools that *more* reveals.
const OTHERS: [Entry; 4] = [
    Entry {
        tool: Tool::OneWay,
        icon: Icon::OneWay,
        name: word!("one-way"),
        help: word!(
            "One-way wall: stops messages in one direction only; drag it onto the stage, or click the \
             sender, then the receiver"
        ),
        drag: Some(WallDirection::One),
    },
    Entry {
        tool: Tool::Pause,
        icon: Icon::Pause,
        name: word!("pause"),
        help: word!("Pause: freeze a server, click again to resume it"),
        drag: None,
    },
    Entry {
        tool: Tool::Slow,
        icon: Icon::Slow,
        name: word!("slow"),
        help: word!("Slow: make a link ten times slower"),
        drag: None,
    },
    Entry {
        tool: Tool::Lose,
        icon: Icon::Lose,
        name: word!("lose"),
        help: word!("Lose: click a link to make it lose messages, or click a message to drop it"),
        drag: None,
    },
];

/// The palette.
#[component]
pub fn Palette(props: &StageProps) -> Html {
    let wants_others = use_state(|| false);
    let is_open = *wants_others;
    let others = OTHERS.iter().filter(|entry| is_open || entry.tool == props.tool);
    html! {
        <div class="palette" role="toolbar" aria-label={say!("Tools")}>
            { for MAIN.iter().map(|entry| tool(entry, &props.app, props.tool)) }
            <button type="button" class="tool" aria-expanded={is_open.to_string()} onclick={move |_| wants_others.set(!is_open)}>
                { glyph(Icon::More, 22) }
                <span>{ if is_open { say!("fewer") } else { say!("more") } }</span>
            </button>
            { for others.map(|entry| tool(entry, &props.app, props.tool)) }
            if is_open { { groups(&props.app) } }
        </div>
    }
}

/// All tools at once, for the tray.
pub(crate) fn all_tools(app: &AppHandle, chosen: Tool) -> Html {
    html! {
        <div class="palette" role="toolbar" aria-label={say!("Tools")}>
            { for MAIN.iter().chain(&OTHERS).map(|entry| tool(entry, app, chosen)) }
            { groups(app) }
        </div>
    }
}

fn groups(app: &AppHandle) -> Html {
    let onclick = app.sends(Msg::OpenDialog(Dialog::Partition(None)));
    html! {
        <button type="button" class="tool" {onclick} title={say!("Partition: put nodes into groups")}>
            { glyph(Icon::Groups, 22) }
            <span>{ say!("groups") }</span>
        </button>
    }
}

fn tool(entry: &Entry, app: &AppHandle, chosen: Tool) -> Html {
    let armed = chosen == entry.tool;
    let onclick = app.sends(Msg::Tool(if armed { Tool::Hand } else { entry.tool }));
    let locked = app.read(|model| model.locked(&Msg::Tool(entry.tool)));
    let disabled = locked.is_some().then_some("true");
    html! {
        <button type="button" class={classes!("tool", entry.drag.map(|_| "is-grabbable"))}
            title={locked.unwrap_or_else(|| told(entry.help).to_owned())} aria-disabled={disabled}
            aria-pressed={if armed { "true" } else { "false" }} {onclick}
            data-grip={entry.drag.map(|way| GripName::Palette(way).to_string())}>
            { glyph(entry.icon, 22) }
            <span>{ told(entry.name) }</span>
        </button>
    }
}
