//! Buttons. Each has an accessible name and a target size of at least 24 pixels.

use yew::prelude::{Callback, Html, MouseEvent, html};

use super::icon::Icon;

/// The style of a text button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonStyle {
    /// Text only, until hovered.
    Quiet,
    /// With a border.
    Framed,
    /// The primary action.
    Primary,
}

impl ButtonStyle {
    /// The CSS class.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Quiet => "button",
            Self::Framed => "button framed",
            Self::Primary => "button primary",
        }
    }
}

/// A button with a text label.
pub fn button(look: ButtonStyle, words: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class={look.class()} {onclick}>{ words }</button> }
}

/// An icon-only button. Its name is exposed to screen readers and shown as a tooltip.
pub(crate) fn icon_button(icon: Icon, name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    icon_key(icon, name, None, onclick)
}

/// An icon button with a keyboard shortcut, in the format of `aria-keyshortcuts`.
pub(crate) fn icon_key(
    icon: Icon,
    name: &'static str,
    keys: Option<&'static str>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button
            type="button"
            class="button icon"
            aria-label={name}
            title={name}
            aria-keyshortcuts={keys}
            {onclick}
        >
            { icon.draw() }
        </button>
    }
}

/// A button in a group where exactly one is pressed.
pub fn toggle(words: &str, is_pressed: bool, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button option" aria-pressed={is_pressed.to_string()} {onclick}>{ words }</button> }
}
