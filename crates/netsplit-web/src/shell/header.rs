//! The header bar: the current scenario, the seed, and actions on the whole run.

use netsplit_words::say;
use yew::prelude::{Html, html};

use super::seed::seed;
use crate::browser::language;
use crate::state::model::Model;
use crate::state::msg::{Dialog, Msg, Panel, SystemPart};
use crate::state::options::{Lock, Theme};
use crate::state::stage_contract::AppHandle;
use crate::widgets::actions::{language_switch, write_protocol};
use crate::widgets::button::{ButtonStyle, button, icon_button, icon_key};
use crate::widgets::icon::Icon;

/// The header bar.
pub fn header(app: &AppHandle, model: &Model) -> Html {
    let (session, ui) = (model.session(), model.ui());
    let theme = match ui.theme {
        Theme::Auto => say!("Theme: same as the system. Switch to light"),
        Theme::Light => say!("Theme: light. Switch to dark"),
        Theme::Dark => say!("Theme: dark. Switch to high contrast"),
        Theme::Contrast => say!("Theme: high contrast. Switch to the system’s"),
    };
    let settings = ui.shown_beside() == Some(Panel::Settings);
    let locked = model.closed(Lock::Scenario);
    let protocol = session.run().about().title;
    // A scenario's title often gives away the answer to a lesson's prediction.
    let lesson = model.lesson().filter(|learning| learning.shows_its_run());
    let title = language::of_document(lesson.map_or(&session.scenario().title, |it| &it.lesson().title));
    let title = if title.is_empty() { protocol } else { title };
    html! {
        <header class="bar">
            <span class="brand">{ "Netsplit" }</span>
            <h1 class="crumb-head">
                <button
                    type="button"
                    class="button crumb"
                    aria-haspopup="dialog"
                    disabled={locked.is_some()}
                    title={locked}
                    onclick={app.sends(Msg::OpenDialog(Dialog::Gallery))}
                >
                    if title != protocol {
                        <span class="protocol">{ protocol }</span>
                        <span class="sep protocol" aria-hidden="true">{ "›" }</span>
                    }
                    <span class="where">{ title }</span>
                    // On a phone with no room for the title, this label shows what the button opens.
                    <span class="opens">{ say!("Lessons") }</span>
                    { Icon::Down.draw() }
                </button>
            </h1>
            { seed(app, model) }
            if !session.scenario().flaws.is_empty() {
                <span class="pill badge-warn">{ say!("modified protocol") }</span>
            }
            <span class="grow" />
            <span class="wide">
                if model.sides().can_undo() {
                    { icon_key(Icon::Undo, say!("Undo the last change"), Some("Control+Z"), app.sends(Msg::Undo)) }
                }
                if model.sides().can_redo() {
                    { icon_key(Icon::Redo, say!("Redo"), Some("Control+Y"), app.sends(Msg::Redo)) }
                }
                { icon_button(Icon::Help, say!("Help"), app.sends(Msg::OpenDialog(Dialog::Help))) }
                if locked.is_none() {
                    <span class="write-protocol">{ write_protocol(app, ButtonStyle::Quiet) }</span>
                }
                <span class="widest">
                    { button(ButtonStyle::Quiet, say!("Regions & load"), app.sends(Msg::OpenDialog(Dialog::System(SystemPart::Regions)))) }
                </span>
                <button
                    type="button"
                    class="button"
                    aria-pressed={if settings { "true" } else { "false" }}
                    onclick={app.sends(Msg::Panel(Panel::Settings))}
                >
                    { say!("Settings") }
                </button>
            </span>
            { compare(app, model) }
            { icon_button(Icon::Theme, theme, app.sends(Msg::Theme(ui.theme.next()))) }
            <span class="wide">{ language_switch(app, "button") }</span>
            { button(ButtonStyle::Primary, say!("Share"), app.sends(Msg::OpenDialog(Dialog::Share))) }
        </header>
    }
}

/// The button that starts or ends a comparison with a second run.
fn compare(app: &AppHandle, model: &Model) -> Html {
    let comparing = model.sides().versus().is_some();
    let msg = if comparing { Msg::EndComparison } else { Msg::OpenDialog(Dialog::Compare) };
    html! {
        <button
            type="button"
            class="button compare"
            aria-pressed={if comparing { "true" } else { "false" }}
            aria-label={say!("Compare")}
            title={say!("Compare with another run, at the same virtual time")}
            onclick={app.sends(msg)}
        >
            { Icon::Compare.draw() }
            <span class="wide" aria-hidden="true">{ say!("Compare") }</span>
        </button>
    }
}
