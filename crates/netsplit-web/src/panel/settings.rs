//! Settings: a form generated from the protocol's own descriptions. Every change restarts the run.

use netsplit_scenarios::code;
use netsplit_sim::describe::{Flaw, Param, ParamKind, ParamValue};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::{Callback, Event, Html, Properties, TargetCast, component, html};

use super::{about, system_model};
use crate::button::{ButtonStyle, button};
use crate::decimal;
use crate::header::language_switch;
use crate::language;
use crate::msg::{Dialog, Msg, SystemPart};
use crate::options::Lock;
use crate::options::locks::Allowed;
use crate::parameter::{self, MILLIS};
use crate::stage_contract::AppHandle;

/// The properties of the settings panel.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SettingsProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases whenever another run is shown or the same one restarts.
    pub runs: u64,
}

/// The settings. They are a component because they do not change during a run, and because checking which
/// values are compatible is slow.
#[component]
pub(super) fn SettingsPanel(props: &SettingsProps) -> Html {
    let app = &props.app;
    app.read(|model| {
        let about = model.session().run().about();
        let scenario = model.session().scenario();
        html! {
            <>
                <div class="settings-system">
                    { button(ButtonStyle::Framed, say!("Regions & load"), app.sends(Msg::OpenDialog(Dialog::System(SystemPart::Regions)))) }
                    { system_model::section(app, model) }
                </div>
                <h3>{ say!("Parameters") }</h3>
                <p class="soft">{ say!("If you change a parameter, the run restarts with the same seed; walls, \
                                        crashes and everything else in the fault schedule are kept.") }</p>
                <div class="form">
                    if code::param(scenario).is_some() { { servers(app, scenario.nodes) } }
                    { for about.params.iter().map(|param| row(app, param, &parameter::value(param, scenario))) }
                </div>
                if !about.flaws.is_empty() { <h3>{ say!("Break a rule on purpose") }</h3> }
                if let Some(reason) = model.closed(Lock::Flaws) {
                    <p class="soft setting-locked">{ reason }</p>
                }
                if !scenario.flaws.is_empty() {
                    <p class="banner" role="note"><b>{ say!("Modified protocol.") }</b>{ say!("This is no longer what the paper describes.") }</p>
                }
                <div class="form">
                    <fieldset class="lockable" disabled={model.closed(Lock::Flaws).is_some()}>
                        { for about.flaws.iter().map(|flaw| switch(app, flaw, scenario.flaws.contains(flaw.name))) }
                    </fieldset>
                </div>
                if language::other().is_some() {
                    <h3>{ say!("Language") }</h3>
                    <p class="setting-language">{ language_switch(app, "button framed") }</p>
                }
                { about::cards(about) }
            </>
        }
    })
}

/// The number of servers. Only scripts leave it open; other scenarios depend on the servers that they have.
fn servers(app: &AppHandle, now: u16) -> Html {
    const MOST: u16 = 12;
    let options = (1..=MOST.max(now)).map(|count| {
        html! { <option value={count.to_string()} selected={count == now}>{ count }</option> }
    });
    let (app, stands) = (app.clone(), now.to_string());
    let onchange = Callback::from(move |event: Event| {
        let Some(select) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        if let Ok(count) = select.value().parse() {
            ask(&app, Msg::Servers(count), || select.set_value(&stands));
        }
    });
    html! {
        <label class="setting">
            <span class="setting-name">{ say!("Servers") }</span>
            <select class="field" {onchange}>{ for options }</select>
            <span class="setting-meaning soft">{ say!("How many run the script.") }</span>
        </label>
    }
}

fn row(app: &AppHandle, param: &'static Param, value: &ParamValue) -> Html {
    let control = match (param.kind, value) {
        (ParamKind::Switch { .. }, ParamValue::Switch(on)) => return toggle(app, param, *on),
        // A script has its own panel.
        (ParamKind::Choice { options: [] }, _) => return Html::default(),
        (ParamKind::Choice { options }, ParamValue::Name(name)) => choice(app, param, options, name),
        (ParamKind::Duration { min, max, .. }, ParamValue::Number(nanos)) => {
            let allowed = say!("{low} to {high}", low = SimDuration(min), high = SimDuration(max));
            number(app, param, decimal::format_decimal(*nanos, MILLIS), allowed, MILLIS)
        }
        (ParamKind::Count { min, max, .. }, ParamValue::Number(number_now)) => {
            let allowed = say!("{low} to {high}", low = min, high = max);
            number(app, param, number_now.to_string(), allowed, 0)
        }
        // A record is validated against these same descriptions when it is opened.
        (_, _) => return Html::default(),
    };
    html! {
        <label class="setting">
            <span class="setting-name mono">{ breakable(param.name) }</span>
            { control }
            <span class="setting-meaning soft">{ param.meaning }</span>
            { locked(app, param.name) }
        </label>
    }
}

fn number(app: &AppHandle, param: &'static Param, value: String, allowed: String, digits: u32) -> Html {
    let fixed = app.read(|model| model.options().locks.of_param(param.name) == Some(&Allowed::Fixed));
    let app = app.clone();
    let (hint, stands) = (allowed.clone(), value.clone());
    let onchange = Callback::from(move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let given = clipped(&input.value());
        let read = decimal::parse(&given, digits).map(ParamValue::Number);
        let Some(value) = read.filter(|value| param.kind.allows(value)) else {
            // Restore the field to the run's actual value.
            input.set_value(&stands);
            let sentence =
                say!("{name} must be from {range}, not “{given}”.", name = param.name, range = hint, given);
            return app.send(Msg::Warn(sentence));
        };
        ask(&app, Msg::Param(param.name, value), || input.set_value(&stands));
    });
    let suffix = if digits == MILLIS { "ms" } else { "" };
    html! {
        <span class="setting-control">
            <input class="field number" inputmode="decimal" {value} title={allowed} disabled={fixed} {onchange} />
            <span class="soft">{ suffix }</span>
        </span>
    }
}

fn choice(app: &AppHandle, param: &'static Param, options: &'static [(&str, &str)], now: &str) -> Html {
    let refused =
        |name: &str| app.read(|model| model.refuses(param.name, &ParamValue::Name(name.to_owned())));
    let options: Vec<_> = options
        .iter()
        .map(|(name, meaning)| {
            let reason = if *name == now { None } else { refused(name) };
            let closed = reason.is_some();
            html! {
                <option value={*name} disabled={closed} selected={*name == now}
                    title={reason.unwrap_or_else(|| (*meaning).to_owned())}>{ *name }</option>
            }
        })
        .collect();
    let (app, stands) = (app.clone(), now.to_owned());
    let onchange = Callback::from(move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            let msg = Msg::Param(param.name, ParamValue::Name(select.value()));
            ask(&app, msg, || select.set_value(&stands));
        }
    });
    html! {
        <select class="field" {onchange}>
            { for options }
        </select>
    }
}

fn toggle(app: &AppHandle, param: &'static Param, on: bool) -> Html {
    let refused = app.read(|model| model.refuses(param.name, &ParamValue::Switch(!on)));
    check(app, param.name, param.meaning, on, refused, |on| Msg::Param(param.name, ParamValue::Switch(on)))
}

fn switch(app: &AppHandle, flaw: &'static Flaw, on: bool) -> Html {
    check(app, flaw.name, flaw.meaning, on, None, |on| Msg::Flaw(flaw.name, on))
}

fn check(
    app: &AppHandle,
    name: &'static str,
    meaning: &'static str,
    on: bool,
    refused: Option<String>,
    set: impl Fn(bool) -> Msg + 'static,
) -> Html {
    let (app, closed) = (app.clone(), refused.is_some());
    let onchange = Callback::from(move |event: Event| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            ask(&app, set(input.checked()), || input.set_checked(on));
        }
    });
    html! {
        <label class="setting">
            <span class="setting-name mono">{ breakable(name) }</span>
            <span class="setting-control"><input type="checkbox" checked={on} disabled={closed} {onchange} /></span>
            <span class="setting-meaning soft">{ meaning }</span>
            if let Some(reason) = refused { <span class="setting-meaning setting-locked">{ reason }</span> }
        </label>
    }
}

/// Requests a change. If it is locked, the page explains why and the field reverts to the run's value.
fn ask(app: &AppHandle, msg: Msg, put_back: impl FnOnce()) {
    if app.read(|model| model.locked(&msg)).is_some() {
        put_back();
    }
    app.send(msg);
}

/// Explains why a parameter is restricted, if it is.
fn locked(app: &AppHandle, name: &str) -> Html {
    let reason = app.read(|model| model.options().locks.of_param(name).map(|allowed| allowed.reason(name)));
    html! { if let Some(reason) = reason { <span class="setting-meaning setting-locked">{ reason }</span> } }
}

/// A name that may wrap after each underscore or dash.
fn breakable(name: &'static str) -> Html {
    let parts = name.split_inclusive(['_', '-']);
    html! { { for parts.map(|part| html! { <>{ part }<wbr /></> }) } }
}

fn clipped(text: &str) -> String {
    text.chars().take(30).collect()
}
