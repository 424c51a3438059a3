//! The gallery's sections of the protocols, lessons and sequences that the user has edited in this browser.

use netsplit_scenarios::edit::own_script;
use netsplit_scenarios::sequence::examples;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, Properties, UseStateHandle, component, html, use_state};

use crate::browser::language;
use crate::state::drafts::{LESSONS, PROTOCOLS, SEQUENCES, StoredDraft, StoredDrafts};
use crate::state::model::teaching::change::{LessonChange, LessonEdit};
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::icon_button;
use crate::widgets::icon::Icon;

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    /// The list's key in storage.
    list: &'static str,
    title: &'static str,
}

/// What a card shows and does.
struct Card {
    title: String,
    summary: String,
    foot: String,
    opens: Msg,
    remove: &'static str,
    put_back: &'static str,
}

pub(super) fn sections(app: &AppHandle) -> Html {
    html! {
        <>
            <Section app={app.clone()} list={LESSONS} title={say!("Your lessons in this browser")} />
            <Section app={app.clone()} list={PROTOCOLS} title={say!("Your protocols in this browser")} />
        </>
    }
}

pub(in crate::dialog) fn sequences(app: &AppHandle) -> Html {
    html! { <Section app={app.clone()} list={SEQUENCES} title={say!("Your sequences in this browser")} /> }
}

/// A removed draft stays in view until the gallery closes, so that it can be put back.
#[component]
fn Section(props: &Props) -> Html {
    let shown = use_state(|| StoredDrafts::load(props.list));
    let stored = use_state(|| (*shown).clone());
    if shown.all().is_empty() || props.app.read(|model| model.options().embed) {
        return Html::default();
    }
    let (latest, earlier) = shown.latest_and_earlier();
    let cards = |drafts: &[&StoredDraft]| {
        html! { <ul class="cards">{ for drafts.iter().map(|own| draw(props, own, &stored)) }</ul> }
    };
    html! {
        <section class="topic">
            <h3>{ props.title }</h3>
            { cards(&latest) }
            if !earlier.is_empty() {
                <details class="earlier-drafts"><summary>{ say!("Earlier drafts") }</summary>{ cards(&earlier) }</details>
            }
        </section>
    }
}

fn protocol(own: &StoredDraft) -> Card {
    Card {
        title: language::of_document(&own_script::title(&own.code)).to_owned(),
        summary: own_script::summary(&own.code),
        foot: say!("{count, plural, one {# line} other {# lines}} of code", count = own.code.lines().count()),
        opens: Msg::Open(own.fragment.clone(), Origin::Inside),
        remove: say!("Remove this protocol"),
        put_back: say!("Put this protocol back"),
    }
}

fn sequence(own: &StoredDraft) -> Card {
    let lines = own.code.trim().lines().skip(1).filter(|line| line.starts_with(char::is_alphanumeric));
    // Drafts often begin alike.
    let lines = Vec::from_iter(lines);
    Card {
        title: examples::title(&own.code).to_owned(),
        summary: lines[lines.len().saturating_sub(4)..].join(" · "),
        foot: say!("{count, plural, one {# line} other {# lines}} of text", count = own.code.lines().count()),
        opens: Msg::Open(own.fragment.clone(), Origin::Inside),
        remove: say!("Remove this sequence"),
        put_back: say!("Put this sequence back"),
    }
}

/// The text may have errors, so its front matter is not parsed.
fn lesson(own: &StoredDraft) -> Card {
    let value = |key| {
        let rest = own.code.lines().find_map(|line| line.strip_prefix(key)).unwrap_or_default();
        rest.trim_matches([' ', '=', '"', '\'']).to_owned()
    };
    Card {
        title: value("title"),
        summary: value("summary"),
        foot: say!("{count, plural, one {# line} other {# lines}} of text", count = own.code.lines().count()),
        opens: Msg::Lesson(LessonChange::Edit(LessonEdit::Open(own.code.clone()))),
        remove: say!("Remove this lesson"),
        put_back: say!("Put this lesson back"),
    }
}

fn draw(props: &Props, own: &StoredDraft, stored: &UseStateHandle<StoredDrafts>) -> Html {
    let card = match props.list {
        LESSONS => lesson(own),
        SEQUENCES => sequence(own),
        _ => protocol(own),
    };
    let is_stored = stored.has(&own.code);
    let (icon, name) = if is_stored { (Icon::Close, card.remove) } else { (Icon::Undo, card.put_back) };
    html! {
        <li class="own-protocol">
            <button type="button" class="card" disabled={!is_stored} onclick={props.app.sends(card.opens)}>
                <span class="card-title">{ card.title }</span>
                <span class="card-text">{ card.summary }</span>
                <span class="card-foot">{ card.foot }</span>
            </button>
            { icon_button(icon, name, toggle(props, own, is_stored, stored)) }
        </li>
    }
}

/// Removes a draft from storage, or puts it back.
fn toggle(
    props: &Props,
    own: &StoredDraft,
    is_stored: bool,
    stored: &UseStateHandle<StoredDrafts>,
) -> Callback<MouseEvent> {
    let (props, own, stored) = (props.clone(), own.clone(), stored.clone());
    Callback::from(move |_: MouseEvent| {
        let change =
            |list: &mut StoredDrafts| if is_stored { list.remove(&own.code) } else { list.add(own.clone()) };
        if !StoredDrafts::update(props.list, change) {
            props
                .app
                .send(Msg::Warn(say!("This browser did not let the page change your drafts.").to_owned()));
        }
        stored.set(StoredDrafts::load(props.list));
    })
}
