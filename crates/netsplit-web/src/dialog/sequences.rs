//! Where a sequence begins: with an empty system, an example or a draft.

use netsplit_scenarios::sequence::examples::{EXAMPLES, Example, STARTS, SYSTEMS, empty};
use netsplit_scenarios::sequence::link;
use netsplit_words::{say, told};
use yew::prelude::{Html, html};

use super::gallery::own;
use crate::state::msg::{Dialog, Msg, Origin};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// Each system, with a button for each usual number of servers, and the drafts in this browser.
pub(super) fn systems(app: &AppHandle) -> Html {
    let row = |(title, word, sizes): (&'static str, &str, [u16; 4])| {
        let size = |count: u16| {
            let text = empty(word, count);
            let open = Msg::Open(link::fragment(&text, Some(text.lines().count() + 1)), Origin::Inside);
            let name = say!("{system} with {count} servers", system = told(title), count);
            html! { <button type="button" class="button framed" aria-label={name} onclick={app.sends(open)}>{ count }</button> }
        };
        html! { <li><span>{ told(title) }</span>{ for sizes.map(size) }</li> }
    };
    let start = |(words, text): (&'static str, &str)| {
        button(
            ButtonStyle::Framed,
            told(words),
            app.sends(Msg::Open(link::fragment(text, None), Origin::Inside)),
        )
    };
    html! {
        <>
            <p>{ say!("Which system, and how many servers?") }</p>
            <ul class="systems">{ for SYSTEMS.map(row) }</ul>
            <p class="other-starts">{ for STARTS.map(start) }</p>
            { own::sequences(app) }
        </>
    }
}

/// The examples by topic, and the drafts in this browser.
pub(super) fn examples(app: &AppHandle) -> Html {
    let item = |example: &Example| {
        let onclick = app.sends(Msg::Open(["#sequence=", example.name].concat(), Origin::Inside));
        html! { <li><button type="button" class="entry-link" {onclick}>{ example.captions().next().map(told) }</button></li> }
    };
    let topic = |examples: &[Example]| {
        html! {
            <section><h3>{ told(examples[0].topic) }</h3><ul>{ for examples.iter().map(item) }</ul></section>
        }
    };
    let opens = |words, dialog| button(ButtonStyle::Framed, words, app.sends(Msg::OpenDialog(dialog)));
    html! {
        <>
            <div class="examples">{ for EXAMPLES.chunk_by(|one, other| one.topic == other.topic).map(topic) }</div>
            { own::sequences(app) }
            <div class="gallery-tools">
                { opens(say!("Open a link or a file"), Dialog::Paste) }
                { opens(say!("Lessons and scenarios"), Dialog::Gallery) }
            </div>
        </>
    }
}
