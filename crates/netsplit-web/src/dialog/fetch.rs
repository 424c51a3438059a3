//! Asks for confirmation before fetching a file. This is the only cross-origin request that the page makes.

use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use crate::browser;
use crate::files::opening;
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// Asks for confirmation before fetching a file. The URL comes from a link, so it is untrusted until shown to the user.
pub(super) fn fetch(app: &AppHandle, address: &str, fragment: &str) -> Html {
    let Some(origin) = browser::origin(address) else {
        return html! { <p>{ say!("The link refers to a file that does not have an https URL, so it is not \
        fetched. The current run is unchanged.") }</p> };
    };
    let agree = {
        let (app, address, fragment) = (app.clone(), address.to_owned(), fragment.to_owned());
        Callback::from(move |_| {
            app.send(Msg::CloseDialog);
            opening::fetch(&app, address.clone(), fragment.clone());
        })
    };
    html! {
        <>
            <p>{ say!("This link opens a file at") }</p>
            <p class="mono origin">{ origin }</p>
            <p class="soft address">{ address.to_owned() }</p>
            <p>{ say!("That site will see your request for the file. Nothing else is sent.") }</p>
            <div class="row">
                { button(ButtonStyle::Framed, say!("Do not fetch it"), app.sends(Msg::CloseDialog)) }
                { button(ButtonStyle::Primary, say!("Fetch it"), agree) }
            </div>
        </>
    }
}
