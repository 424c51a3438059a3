//! The gallery's section of the protocols that the user has edited in this browser.

use netsplit_scenarios::edit::own_script;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, UseStateHandle, component, html, use_state};

use super::GalleryProps;
use crate::browser::language;
use crate::state::msg::{Msg, Origin};
use crate::state::own_protocols::{OwnProtocol, OwnProtocols};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::icon_button;
use crate::widgets::icon::Icon;

/// The section. A removed protocol stays in view until the gallery closes, so that it can be put back.
#[component]
pub(super) fn OwnSection(props: &GalleryProps) -> Html {
    let shown = use_state(OwnProtocols::load);
    let stored = use_state(|| (*shown).clone());
    if shown.all().is_empty() || props.app.read(|model| model.options().embed) {
        return Html::default();
    }
    html! {
        <section class="topic">
            <h3>{ say!("Your protocols in this browser") }</h3>
            <ul class="cards">{ for shown.all().iter().map(|own| card(&props.app, own, &stored)) }</ul>
        </section>
    }
}

fn card(app: &AppHandle, own: &OwnProtocol, stored: &UseStateHandle<OwnProtocols>) -> Html {
    let is_stored = stored.all().iter().any(|other| other.code == own.code);
    let (icon, name) = if is_stored {
        (Icon::Close, say!("Remove this protocol"))
    } else {
        (Icon::Undo, say!("Put this protocol back"))
    };
    let title = language::of_document(&own_script::title(&own.code)).to_owned();
    let length =
        say!("{count, plural, one {# line} other {# lines}} of code", count = own.code.lines().count());
    html! {
        <li class="own-protocol">
            <button type="button" class="card" disabled={!is_stored} onclick={app.sends(Msg::Open(own.fragment.clone(), Origin::Inside))}>
                <span class="card-title">{ title }</span>
                <span class="card-text">{ own_script::summary(&own.code) }</span>
                <span class="card-foot">{ length }</span>
            </button>
            { icon_button(icon, name, toggle(app, own, is_stored, stored)) }
        </li>
    }
}

/// Removes a protocol from storage, or puts it back.
fn toggle(
    app: &AppHandle,
    own: &OwnProtocol,
    is_stored: bool,
    stored: &UseStateHandle<OwnProtocols>,
) -> Callback<MouseEvent> {
    let (app, own, stored) = (app.clone(), own.clone(), stored.clone());
    Callback::from(move |_: MouseEvent| {
        let change =
            |list: &mut OwnProtocols| if is_stored { list.remove(&own.code) } else { list.add(own.clone()) };
        if !OwnProtocols::update(change) {
            app.send(Msg::Warn(say!("This browser did not let the page change your protocols.").to_owned()));
        }
        stored.set(OwnProtocols::load());
    })
}
