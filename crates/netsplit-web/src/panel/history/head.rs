//! The header of the history panel: the claims and their status, the verdict on the selected claim, and its proof.

use netsplit_checkers::model::Model as Objects;
use netsplit_checkers::words;
use netsplit_view::format;
use netsplit_view::summary::Status;
use netsplit_words::say;
use web_sys::HtmlSelectElement;
use yew::prelude::{Callback, Event, Html, TargetCast, classes, html};

use super::meaning::meaning;
use super::root::{focus, whole};
use super::shown::{Claim, HistoryPanelData};
use crate::files::bring;
use crate::state::model::import::Import;
use crate::state::model::ui::diagram::DiagramChange;
use crate::state::model::ui::history_view::{HistoryViewChange, ViewportChange};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button, icon_button};
use crate::widgets::icon::Icon;

/// The header. `shown` is `None` if there is no history.
pub fn head(app: &AppHandle, shown: Option<&HistoryPanelData>) -> Html {
    html! {
        <div class="history-head">
            if let Some(shown) = shown {
                { file(app, shown) }
                <div class="history-claims" role="group" aria-label={say!("Consistency claims for the history")}>
                    { for shown.claims.iter().map(|claim| self::claim(app, *claim)) }
                </div>
            }
            <span class="grow" />
            { zoom(app, shown) }
            { bring::chooser(app) }
        </div>
    }
}

/// The file name, the model that the file is checked against, and a button to return to the run.
fn file(app: &AppHandle, shown: &HistoryPanelData) -> Html {
    let Some(name) = &shown.file else { return Html::default() };
    let models = app.read(|model| model.import().map_or_else(Vec::new, |import| import.models().collect()));
    html! {
        <>
            <b class="history-file">{ name }</b>
            { model_of(app, &models, shown.objects) }
            { button(ButtonStyle::Framed, say!("Back to the run"), app.sends(Msg::History(HistoryViewChange::CloseImport))) }
        </>
    }
}

fn model_of(app: &AppHandle, models: &[Objects], chosen: Objects) -> Html {
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let named = event.target_dyn_into::<HtmlSelectElement>().map(|select| select.value());
        if let Some(model) = named.and_then(|name| Objects::named(&name)) {
            app.send(Msg::History(HistoryViewChange::Look(ViewportChange::Model(model))));
        }
    });
    html! {
        <label class="inline-label">
            { say!("Model") }
            <select class="field" {onchange}>
                { for models.iter().map(|model| html! {
                    <option value={model.name()} selected={*model == chosen}>{ model.name() }</option>
                }) }
            </select>
        </label>
    }
}

fn claim(app: &AppHandle, claim: Claim) -> Html {
    let (sign, meaning) = claim.symbol_and_name();
    let class =
        class(if claim.is_partial && claim.status == Status::Ok { Status::NotChecked } else { claim.status });
    let title = say!("{claim}: {meaning}", claim = words::noun(claim.what), meaning);
    html! {
        <button
            type="button"
            class={classes!("history-claim", class)}
            aria-pressed={if claim.chosen { "true" } else { "false" }}
            title={title}
            onclick={app.sends(Msg::History(HistoryViewChange::Claim(Some(claim.what))))}
        >
            <i aria-hidden="true">{ sign }</i>
            { claim.what.name() }
            <span class="unseen">{ say!(", {meaning}", meaning) }</span>
        </button>
    }
}

fn class(status: Status) -> &'static str {
    match status {
        Status::Ok => "is-good",
        Status::Failed => "is-bad",
        _ => "is-open",
    }
}

/// The zoom buttons. For a run they also zoom the space-time diagram, which shares the time range.
fn zoom(app: &AppHandle, shown: Option<&HistoryPanelData>) -> Html {
    let Some(shown) = shown else { return Html::default() };
    let does = |factor: f64| app.sends(zoomed(app, shown, factor));
    html! {
        <span class="history-zoom">
            { icon_button(Icon::ZoomOut, say!("Zoom out of the history"), does(2.0)) }
            { icon_button(Icon::ZoomIn, say!("Zoom in on the history"), does(0.5)) }
            <button type="button" class="button" title={say!("Show the whole history")} onclick={app.sends(whole(shown))}>{ say!("Whole") }</button>
        </span>
    }
}

/// Zooms around the cursor or, for a file, around the middle of the window.
pub fn zoomed(app: &AppHandle, shown: &HistoryPanelData, factor: f64) -> Msg {
    app.read(|model| match model.import().filter(|_| shown.file.is_some()) {
        Some(Import { window: (from, to), .. }) => {
            let middle = netsplit_checkers::history::Time(from.0 + (to.0 - from.0) / 2);
            Msg::History(HistoryViewChange::Look(ViewportChange::Zoom(middle, factor)))
        }
        None => Msg::Diagram(DiagramChange::Zoom(model.session().run().now(), factor)),
    })
}

/// The verdict.
pub fn verdict(app: &AppHandle, shown: &HistoryPanelData) -> Html {
    let Some(finding) = &shown.verdict else { return Html::default() };
    html! {
        <div class={classes!("history-verdict", class(finding.status))}>
            <b class="history-says">{ &shown.says }</b>
            if let Some(claim) = shown.claims.iter().find(|claim| claim.chosen) {
                <span class="soft">{ say!("{claim}: {meaning}", claim = format::capital(claim.what.name()), meaning = meaning(claim.what)) }</span>
            }
            if let Some(moment) = finding.moment {
                { button(ButtonStyle::Framed, say!("Go there"), app.sends(Msg::History(HistoryViewChange::Moment(moment)))) }
            } else if let Some(stuck) = shown.stuck {
                { button(ButtonStyle::Framed, say!("Show it"), Callback::from(move |_| focus(Some(stuck)))) }
            }
        </div>
    }
}

/// The proof of a violation without its first reason, which is part of the verdict.
pub fn proof(shown: &HistoryPanelData) -> Html {
    /// Further reasons are only counted.
    const MOST: usize = 3;
    let proof = shown.proof.get(1..).unwrap_or_default();
    let more = proof.len().saturating_sub(MOST);
    if proof.is_empty() {
        return Html::default();
    }
    html! {
        <ol class="history-proof" aria-label={say!("Why")}>
            { for proof.iter().take(MOST).map(|reason| html! { <li>{ say!("{reason}.", reason = format::capital(reason)) }</li> }) }
            if more > 0 {
                <li>{ say!("And {more, plural, one {# more reason} other {# more reasons}}.", more) }</li>
            }
        </ol>
    }
}
