//! Another way to get a file whose download may have been blocked.

use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use crate::browser::address;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::ButtonStyle;
use crate::widgets::copying::{Clip, CopyButton};

pub(super) fn unsaved(app: &AppHandle, name: &str, text: Option<&str>) -> Html {
    let (remedy, words, copied) = match text {
        Some(text) => {
            (say!("Copy the text, and save it under that name."), say!("Copy the text"), text.to_owned())
        }
        None => (
            say!("Open this run in a window of its own, and save it there."),
            say!("Copy link"),
            [address::page(), app.fragment().unwrap_or_else(|_| address::fragment())].concat(),
        ),
    };
    let what = Callback::from(move |()| Some(Clip::Text(copied.clone())));
    html! {
        <>
            <p>{ say!("If {name} is not among your downloads, the site around this page has blocked it.", name) }{ " " }{ remedy }</p>
            <div class="row"><CopyButton look={ButtonStyle::Primary} {words} {what} done={say!("Copied.")} /></div>
        </>
    }
}
