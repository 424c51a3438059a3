//! Makes messages focusable while paused, using invisible named circles over the canvas.

use netsplit_sim::id::MessageId;
use netsplit_view::geometry::Point;
use yew::prelude::{Html, classes, html};

use crate::stage::input::grip_name::GripName;
use netsplit_view::svg::path_data as svg;

/// A focusable message.
#[derive(Clone, Debug, PartialEq)]
pub struct FlightStop {
    /// Identifies the message.
    pub id: MessageId,
    /// Its position, in pixels.
    pub at: Point,
    /// Its accessible name.
    pub name: String,
}

/// The properties of the focusable messages.
#[derive(Clone, Debug, PartialEq)]
pub struct FlightProps<'a> {
    /// The messages, limited to a number that is practical with a screen reader.
    pub stops: &'a [FlightStop],
    /// The message that is the current tab stop.
    pub stop: Option<MessageId>,
    /// The message that is selected.
    pub selected: Option<MessageId>,
    /// The radius of a message.
    pub radius: f64,
}

/// Focusable stand-ins for messages.
pub(crate) fn flight_stops(props: &FlightProps<'_>) -> Html {
    let radius = svg::num((props.radius + 3.0).max(12.0));
    let first = props.stops.first().map(|stop| stop.id);
    let tab = props.stop.filter(|id| props.stops.iter().any(|stop| stop.id == *id)).or(first);
    html! {
        <g>
            { for props.stops.iter().map(|stop| html! {
                <circle key={GripName::Message(stop.id).to_string()} role="button" aria-haspopup="menu"
                    class={classes!("flight", (props.selected == Some(stop.id)).then_some("is-selected"))}
                    data-grip={GripName::Message(stop.id).to_string()} aria-label={stop.name.clone()}
                    tabindex={if tab == Some(stop.id) { "0" } else { "-1" }}
                    cx={svg::num(stop.at.x)} cy={svg::num(stop.at.y)} r={radius.clone()} />
            }) }
        </g>
    }
}
