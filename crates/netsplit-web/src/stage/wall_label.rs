//! A wall's label: its description, and buttons to flip, change and remove the wall.

use netsplit_sim::id::WallId;
use netsplit_view::geometry::Point;
use netsplit_view::svg::path_data::text_width;
use netsplit_view::tokens;
use netsplit_words::say;
use yew::prelude::{Callback, Html, classes, html};

use super::icon::{Icon, glyph};
use super::input::grip_name::GripName;
use super::place::{Anchor, Place};

/// The action of one of the label's buttons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelAction {
    /// Cuts the opposite direction instead.
    Flip,
    /// Opens the wall's menu.
    More,
    /// Removes the wall.
    Remove,
}

/// Properties of a label.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelProps {
    /// The wall.
    pub id: WallId,
    /// The wall's description; empty if the line says it all, or there is no room.
    pub text: String,
    /// The wall's name, which lists its sides.
    pub name: String,
    /// Whether the wall can be flipped.
    pub flips: bool,
    /// Whether its buttons are for a finger. They are then so large that it leaves the menu to the wall itself.
    pub is_coarse: bool,
    /// The reason why the wall is locked, if it is.
    pub locked: Option<&'static str>,
    /// The label's position, in pixels.
    pub at: Point,
    /// Called when a button is pressed.
    pub on_action: Callback<(WallId, LabelAction)>,
}

/// Renders the label.
pub(crate) fn wall_label(props: &LabelProps) -> Html {
    let action = |action| {
        let (id, emit) = (props.id, props.on_action.clone());
        Callback::from(move |_| emit.emit((id, action)))
    };
    let wall = &props.name;
    let button = |name: String, icon, what, class| {
        html! {
            <button type="button" {class} aria-label={name.clone()} title={props.locked.map_or(name, str::to_owned)}
                aria-disabled={props.locked.map(|_| "true")} onclick={action(what)}>
                { glyph(icon, 16) }
            </button>
        }
    };
    html! {
        <Place key={props.id.0} at={props.at} anchor={Anchor::Corner} class={classes!("wall-label")}>
            if !props.text.is_empty() {
                <span data-grip={GripName::Wall(props.id).to_string()} title={props.name.clone()}>{ &props.text }</span>
            }
            if props.flips {
                { button(say!("Flip the wall {wall}", wall), Icon::Flip, LabelAction::Flip, "") }
            }
            if !props.is_coarse || !props.text.is_empty() {
                { button(say!("Change the wall {wall}", wall), Icon::More, LabelAction::More, "") }
            }
            { button(say!("Take away the wall {wall}", wall), Icon::Remove, LabelAction::Remove, "wall-remove") }
        </Place>
    }
}

/// Returns the approximate width and height of a label, in pixels.
pub fn size(text: &str, flips: bool, is_coarse: bool) -> (f64, f64) {
    const FONT: f64 = tokens::pixels("--t-s");
    const BUTTONS: [f64; 2] = [tokens::pixels("--target") + 2.0, tokens::pixels("--finger")];
    let words = if text.is_empty() { 0.0 } else { text_width(text, FONT) + 18.0 };
    let button = BUTTONS[usize::from(is_coarse)];
    let buttons = 1 + u8::from(flips) + u8::from(!is_coarse || !text.is_empty());
    (words + button * f64::from(buttons) + 4.0, button + 4.0)
}
