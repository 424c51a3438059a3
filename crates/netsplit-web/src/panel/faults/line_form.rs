//! The form for editing one fault schedule entry: its time, whether it is muted, and its intervention.

use netsplit_scenarios::document::run_record::Entry;
use netsplit_sim::time::SimTime;
use netsplit_words::say;
use web_sys::{Event, HtmlInputElement};
use yew::prelude::{Callback, Html, TargetCast, html};

use super::what_form::WhatForm;
use crate::state::decimal;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::session::ScriptEdit;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// Nanoseconds are entered as milliseconds with six decimal places.
const MILLIS: u32 = 6;

/// Renders the form for the open entry.
pub(crate) fn line_form(app: &AppHandle, model: &Model, index: usize) -> Html {
    let Some(entry) = model.session().record().script.get(index) else { return Html::default() };
    let edit = |edit| app.sends(Msg::Edit(edit));
    let mute = if entry.muted { say!("Unmute") } else { say!("Mute") };
    html! {
        <div class="line-form">
            <label class="line-time">
                <span>{ say!("at, ms") }</span>
                { time_field(app, index, entry) }
            </label>
            <WhatForm app={app.clone()} {index} what={entry.what.clone()} key={format!("{index} {:?}", entry.what)} />
            <div class="line-tools">
                { button(ButtonStyle::Framed, mute, edit(ScriptEdit::Mute(index, !entry.muted))) }
                { button(ButtonStyle::Framed, say!("Duplicate"), edit(ScriptEdit::Duplicate(index))) }
                { button(ButtonStyle::Framed, say!("Delete"), edit(ScriptEdit::Delete(index))) }
            </div>
        </div>
    }
}

fn time_field(app: &AppHandle, index: usize, entry: &Entry) -> Html {
    let (app, stands) = (app.clone(), decimal::format_decimal(entry.at.0, MILLIS));
    let value = stands.clone();
    let onchange = Callback::from(move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        match decimal::parse(&input.value(), MILLIS) {
            Some(nanos) => app.send(Msg::Edit(ScriptEdit::Move(index, SimTime(nanos)))),
            None => {
                input.set_value(&stands);
                app.send(Msg::Warn(say!(
                    "Enter the time in milliseconds, such as 1200 or {half}.",
                    half = decimal::local("1200.5"),
                )));
            }
        }
    });
    html! { <input class="field number" inputmode="decimal" {value} {onchange} /> }
}
