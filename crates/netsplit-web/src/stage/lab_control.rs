//! The decisive control of a lab, below its drawing, with what the setting means.

use std::ops::RangeInclusive;

use netsplit_scenarios::gallery::labs::{LabControl, shows_overlap};
use netsplit_sim::describe::ParamValue;
use netsplit_words::{say, told};
use web_sys::HtmlSelectElement;
use yew::prelude::{Event, Html, TargetCast, html};

use crate::state::lab::Setting;
use crate::state::model::{CompareWith, Model};
use crate::state::msg::{Msg, Panel};
use crate::state::options::Controls;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::toggle;

/// The most servers whose roles and values are legible at every size.
const MOST_SERVERS: u16 = 7;

/// The control; empty unless a lab is shown. Where the URL leaves out the settings or the tools, it only shows the values.
pub(crate) fn lab_control(app: &AppHandle) -> Html {
    app.read(|model| {
        let Some(lab) = model.lab() else { return Html::default() };
        let (control, meaning) = match lab.control {
            LabControl::Design => design(app, model),
            LabControl::Replicas => replicas(app, model),
            LabControl::Servers => servers(app, model),
        };
        let options = model.options();
        let is_offered = options.shown_panels().has(Panel::Settings)
            || options.panels.is_none() && options.controls == Controls::Full;
        html! {
            <fieldset class="lab" aria-label={told(lab.name)} disabled={!is_offered}>
                { control }<p>{ meaning }</p>
            </fieldset>
        }
    })
}

fn design(app: &AppHandle, model: &Model) -> (Html, String) {
    let current = match model.session().scenario().params.get("design") {
        Some(ParamValue::Name(name)) => name.as_str(),
        _ => "",
    };
    let choice = |design: &'static str| {
        toggle(&design.to_ascii_uppercase(), design == current, app.sends(Msg::Lab(Setting::Design(design))))
    };
    let other = ParamValue::Name(if current == "cp" { "ap" } else { "cp" }.to_owned());
    let both = (!model.session().run().walls().is_empty())
        .then(|| toggle(say!("Both"), false, app.sends(Msg::Compare(CompareWith::Param("design", other)))));
    let meaning = match current {
        "cp" => say!("answers only with a majority"),
        "ap" => say!("always answers, from its own copy"),
        _ => "",
    };
    (
        html! { <span class="reach" translate="no">{ choice("cp") }{ choice("ap") }{ both }</span> },
        meaning.to_owned(),
    )
}

fn replicas(app: &AppHandle, model: &Model) -> (Html, String) {
    let [n, r, w] = ["n", "r", "w"].map(|name| match model.session().scenario().params.get(name) {
        Some(ParamValue::Number(count)) => *count as u16,
        _ => 1,
    });
    let control = html! {
        <>
            { number(app, "N", n, 2..=MOST_SERVERS, move |n| Setting::Replicas([n, r, w])) }
            { number(app, "R", r, 1..=n, move |r| Setting::Replicas([n, r, w])) }
            { number(app, "W", w, 1..=n, move |w| Setting::Replicas([n, r, w])) }
        </>
    };
    let meaning = match r + w > n {
        false => say!("R + W ≤ N: a read can miss a write"),
        true if shows_overlap(model.session().scenario()) => say!("R + W > N: reads overlap writes"),
        // With more servers than N, stand-ins may take a write that no read reaches.
        true => "",
    };
    (control, meaning.to_owned())
}

fn servers(app: &AppHandle, model: &Model) -> (Html, String) {
    let count = model.session().scenario().nodes;
    let control = number(app, say!("Servers"), count, 2..=MOST_SERVERS, Setting::Servers);
    // Once the voters change, the stage states their majority.
    let all_vote = model.session().run().membership().is_none_or(|all| all.is_fixed);
    (control, if all_vote { say!("a majority is {count}", count = count / 2 + 1) } else { String::new() })
}

fn number(
    app: &AppHandle,
    name: &'static str,
    value: u16,
    range: RangeInclusive<u16>,
    setting: impl Fn(u16) -> Setting + 'static,
) -> Html {
    let app = app.clone();
    let onchange = move |event: Event| {
        let Some(select) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        let Ok(chosen) = select.value().parse() else { return };
        // The list shows the run's value, also if the change is refused.
        select.set_value(&value.to_string());
        app.send(Msg::Lab(setting(chosen)));
    };
    // An option that the user has touched ignores `selected`, so the key replaces the options with the value.
    let option = |count: u16| html! { <option key={format!("{value}-{count}")} selected={count == value}>{ count }</option> };
    let counts = value.min(*range.start())..=value.max(*range.end());
    html! { <label>{ name }<select class="field" aria-label={name} {onchange}>{ for counts.map(option) }</select></label> }
}
