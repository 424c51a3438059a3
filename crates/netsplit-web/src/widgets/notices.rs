//! Notices at the top of the page: what happened, and the possible actions.

use netsplit_scenarios::gallery;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use super::button::{ButtonStyle, button, icon_button};
use super::icon::Icon;
use crate::browser::loading;
use crate::parts::CONTROLS;
use crate::state::model::{Model, Notice, NoticeTone, Offer, Ui};
use crate::state::msg::{Dialog, Msg, Origin};
use crate::state::offline;
use crate::state::stage_contract::AppHandle;

/// Renders one notice at a time, because each takes its height from the stage.
pub fn notices(app: &AppHandle, ui: &Ui) -> Html {
    let waiting = ui.notices.len().saturating_sub(1);
    let shown = not_loaded(app).or_else(|| ui.shown_notice().map(|notice| line(app, notice, waiting)));
    html! {
        <section class="notices" aria-label={say!("Notices")}>
            { shown.unwrap_or_default() }
        </section>
    }
}

/// All that an embedded page shows while it has no run.
pub(crate) fn instead_of_run(app: &AppHandle, ui: &Ui) -> Html {
    html! {
        <div class="app blank">
            if ui.linked_file.is_some() || ui.is_behind_address() {
                { awaited(app) }
            } else if ui.notices.is_empty() {
                <p class="awaited">{ say!("Nothing was opened.") }</p>
            } else {
                { notices(app, ui) }
            }
        </div>
    }
}

/// The placeholder in a dialog whose part is not loaded yet.
pub(crate) fn awaited(app: &AppHandle) -> Html {
    let progress = || html! { <progress aria-label={say!("Loading…")} /> };
    html! { <div class="awaited">{ not_loaded(app).unwrap_or_else(progress) }</div> }
}

/// The notice shown while a required part of the page has failed to load. After a site update the old files
/// are gone, and only reloading helps.
fn not_loaded(app: &AppHandle) -> Option<Html> {
    loading::failure()?;
    let text = say!("Part of the page failed to load: the connection may be down, or the site was updated.");
    let would_lose_work = app.read(Model::has_work_only_here);
    let keeps_the_run = CONTROLS.get().is_ok() || !app.read(Model::can_undo);
    Some(html! {
        <div class="notice bad" role="alert">
            <p class="what">
                { text }
                if would_lose_work { { " " }{ say!("Your answers are not saved until it loads. Copy them before you leave or reload.") } }
            </p>
            <div class="remedies">
                { button(ButtonStyle::Framed, say!("Try again"), Callback::from(|_| loading::retry())) }
                if keeps_the_run && !would_lose_work { { offered(app, Offer::Renew) } }
            </div>
        </div>
    })
}

/// `waiting` is the number of notices behind this one.
fn line(app: &AppHandle, notice: &Notice, waiting: usize) -> Html {
    let tone = match notice.tone {
        NoticeTone::Bad => "bad",
        NoticeTone::Told | NoticeTone::Listed => "told",
    };
    // An embedded page would have no way back to its table, or nothing left to show.
    let stays = app.read(|model| {
        model.options().embed && notice.offers.contains(&Offer::Sites) || model.ui().is_blank && waiting == 0
    });
    html! {
        <div class={classes!("notice", tone)}>
            if notice.tone == NoticeTone::Listed {
                // A long list scrolls, so the keyboard must reach it.
                <ul class="what remarks" tabindex="0" aria-label={say!("Remarks on the import")}>
                    { for notice.text.lines().map(|remark| html! { <li>{ remark }</li> }) }
                </ul>
            } else {
                <p class="what">{ &notice.text }</p>
            }
            { for app.read(|model| model.offers_of(notice)).iter().map(|offer| offered(app, *offer)) }
            if waiting > 0 {
                <span class="soft">{ say!("{waiting, plural, one {# more notice} other {# more notices}}", waiting) }</span>
            }
            if !stays {
                { icon_button(Icon::Close, say!("Dismiss"), app.sends(Msg::Dismiss(notice.id))) }
            }
        </div>
    }
}

fn offered(app: &AppHandle, offer: Offer) -> Html {
    let (words, onclick) = match offer {
        Offer::Undo => (say!("Undo"), app.sends(Msg::Undo)),
        Offer::Paste => (say!("Paste another link"), app.sends(Msg::OpenDialog(Dialog::Paste))),
        Offer::Gallery => (say!("Choose a scenario"), app.sends(Msg::OpenDialog(Dialog::Gallery))),
        Offer::StartEmpty => (
            say!("Start with an untouched cluster"),
            app.sends(Msg::Open(["#scenario=", gallery::labs::OPENING].concat(), Origin::Inside)),
        ),
        Offer::Sites => {
            let item = app.read(|model| model.ui().last_sites.clone());
            (say!("Back to the table"), app.sends(Msg::OpenDialog(Dialog::Sites(item))))
        }
        Offer::SaveWork => super::work_file::action(app),
        Offer::Renew => (say!("Reload"), renews(app)),
    };
    button(ButtonStyle::Framed, words, onclick)
}

fn renews(app: &AppHandle) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| offline::renew(&app))
}
