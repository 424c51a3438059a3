//! The buttons that end the transport's row: the tray, full screen, and the link from an embed to the full page.

use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::browser::loading::need;
use crate::browser::window;
use crate::embed::overlay::way_out;
use crate::parts::CONTROLS;
use crate::state::layout::{FrameButtons, FullScreen, Layout};
use crate::state::model::Model;
use crate::state::msg::{Msg, Popover};
use crate::state::stage_contract::AppHandle;
use crate::widgets::icon::Icon;

/// The buttons that the layout has, and the tray while it is open.
pub(crate) fn frame_buttons(app: &AppHandle, model: &Model, layout: &Layout) -> Html {
    let FrameButtons { tray, screen, link } = layout.buttons;
    let (is_open, name) = (model.ui().popover == Some(Popover::Tray), say!("More controls"));
    let onclick = app.sends(Msg::Popover((!is_open).then_some(Popover::Tray)));
    html! {
        if tray || screen || link {
            <nav class="frame-buttons" aria-label={say!("This frame")}>
                if tray {
                    <div class="tray">
                        <button type="button" class="button icon" aria-label={name} title={name} aria-haspopup="true" aria-expanded={is_open.to_string()} {onclick}>
                            { Icon::Settings.draw() }
                        </button>
                        if is_open { { need(&CONTROLS).map(|controls| (controls.tray)(app, model, layout)) } }
                    </div>
                }
                if link { { way_out(app, false) } }
                if screen { { screen_button(app, model) } }
            </nav>
        }
    }
}

/// Enters or leaves full screen. Where there is none, it still ends a presentation.
pub(super) fn screen_button(app: &AppHandle, model: &Model) -> Html {
    let (ui, is_embedded) = (model.ui(), model.options().embed);
    let (icon, name, is_wanted) = match ui.viewport.full_screen {
        FullScreen::Allowed => (Icon::Fill, say!("Full screen"), true),
        FullScreen::On if is_embedded => (Icon::Close, say!("Leave full screen"), false),
        _ if ui.is_presenting && !is_embedded => (Icon::Close, say!("Stop presenting"), false),
        FullScreen::On | FullScreen::Denied => return Html::default(),
    };
    let app = app.clone();
    let onclick = move |_| {
        window::fill_screen(is_wanted);
        if !is_wanted && !is_embedded {
            app.send(Msg::Present(false));
        }
    };
    html! { <button type="button" class="button icon" aria-label={name} title={name} {onclick}>{ icon.draw() }</button> }
}
