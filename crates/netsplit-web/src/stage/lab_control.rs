//! The decisive control of a lab, below its drawing, with what the setting means.

use std::fmt::Display;
use std::ops::RangeInclusive;

use netsplit_scenarios::gallery::labs::{self, LabControl, shows_overlap};
use netsplit_scenarios::registry::level::Level;
use netsplit_sim::describe::ParamValue;
use netsplit_words::{say, told};
use web_sys::HtmlSelectElement;
use yew::prelude::{Event, Html, TargetCast, classes, html};

use crate::state::lab::Setting;
use crate::state::layout::Layout;
use crate::state::model::{CompareWith, Model};
use crate::state::msg::{Msg, Panel};
use crate::state::options::Controls;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::toggle;

/// The control; empty unless a lab is shown. Where the URL leaves out the settings or the tools, it only shows the values.
pub(crate) fn lab_control(app: &AppHandle) -> Html {
    app.read(|model| {
        let Some(lab) = model.lab() else { return Html::default() };
        let is_real = labs::is_real(model.session().scenario());
        let real = real_switch(app, model).filter(|_| has_room_for_switch(&model.layout()));
        let real = real.map(|switch| html! { <span class="reach lab-real">{ switch }</span> });
        let (control, meaning) = match lab.control {
            LabControl::Design => design(app, model),
            LabControl::Replicas if is_real => levels(app, model),
            LabControl::Replicas => replicas(app, model),
            LabControl::Servers => servers(app, model),
        };
        let has_levels = is_real && lab.control == LabControl::Replicas;
        html! {
            <fieldset class={classes!("lab", has_levels.then_some("has-levels"))} aria-label={told(lab.name)} disabled={!is_offered(model)}>
                { real }{ control }<p>{ meaning }</p>
            </fieldset>
        }
    })
}

/// Whether the options let the reader use the control.
pub(super) fn is_offered(model: &Model) -> bool {
    let options = model.options();
    options.shown_panels().has(Panel::Settings)
        || options.panels.is_none() && options.controls == Controls::Full
}

/// Whether [`real_switch`] stands beside the control. Otherwise the header's menu has it.
pub(crate) fn has_room_for_switch(layout: &Layout) -> bool {
    !layout.rows.is_narrow && !layout.has_control_in_transport
}

/// The switch between a lab's paper and its real system.
pub(crate) fn real_switch(app: &AppHandle, model: &Model) -> Option<Html> {
    // The author of an embed has chosen its system, and the very first screen has enough to take in.
    let (name, _) = model.lab()?.real.filter(|_| !model.options().embed && !model.ui().greets)?;
    let is_real = labs::is_real(model.session().scenario());
    Some(toggle(&say!("as {name}", name), is_real, app.sends(Msg::Lab(Setting::Real(!is_real)))))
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
    let layout = model.layout();
    let has_room_for_two = !layout.rows.is_narrow || layout.height >= 640.0;
    let both = (has_room_for_two && !model.session().run().walls().is_empty())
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
            { number(app, "N", n, 2..=Setting::MOST_SERVERS, move |n| Setting::Replicas([n, r, w])) }
            { number(app, "R", r, 1..=n, move |r| Setting::Replicas([n, r, w])) }
            { number(app, "W", w, 1..=n, move |w| Setting::Replicas([n, r, w])) }
        </>
    };
    (control, overlap(r + w > n, model))
}

fn levels(app: &AppHandle, model: &Model) -> (Html, String) {
    let params = &model.session().scenario().params;
    let n = if let Some(ParamValue::Number(count)) = params.get("n") { *count as u16 } else { 1 };
    let [read, write] = ["read_level", "write_level"].map(|param| {
        let mut names = labs::LEVELS.into_iter().chain(Level::ASCENDING).map(Level::name);
        names
            .find(|name| matches!(params.get(param), Some(ParamValue::Name(set)) if set == name))
            .unwrap_or_default()
    });
    let all = || labs::LEVELS.map(Level::name).into();
    let control = html! {
        <>
            { number(app, "N", n, 2..=Setting::MOST_SERVERS, move |n| Setting::Levels(n, [read, write])) }
            { list(app, "R", read, all(), move |read| Setting::Levels(n, [read, write])) }
            { list(app, "W", write, all(), move |write| Setting::Levels(n, [read, write])) }
        </>
    };
    let meaning = match labs::replies(read, n).zip(labs::replies(write, n)) {
        _ if model.session().record().regions().is_some() => String::new(),
        Some((r, w)) => overlap(r + w > n, model),
        None => say!("This level needs more than N replicas").to_owned(),
    };
    (control, meaning)
}

fn overlap(always: bool, model: &Model) -> String {
    let meaning = match always {
        false => say!("R + W ≤ N: a read can miss a write"),
        true if shows_overlap(model.session().scenario()) => say!("R + W > N: reads overlap writes"),
        // With more servers than N, stand-ins may take a write that no read reaches.
        true => "",
    };
    meaning.to_owned()
}

fn servers(app: &AppHandle, model: &Model) -> (Html, String) {
    let count = model.session().scenario().nodes;
    let control = number(app, say!("Servers"), count, 2..=Setting::MOST_SERVERS, Setting::Servers);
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
    list(app, name, value, (value.min(*range.start())..=value.max(*range.end())).collect(), setting)
}

fn list<T: Copy + Display + PartialEq + 'static>(
    app: &AppHandle,
    name: &'static str,
    value: T,
    mut all: Vec<T>,
    setting: impl Fn(T) -> Setting + 'static,
) -> Html {
    if !all.contains(&value) {
        all.push(value);
    }
    // An option that the user has touched ignores `selected`, so the key replaces the options with the value.
    let option = |one: &T| html! { <option key={format!("{value}-{one}")} selected={*one == value}>{ one.to_string() }</option> };
    let (app, options) = (app.clone(), Html::from_iter(all.iter().map(option)));
    let onchange = move |event: Event| {
        let Some(select) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        let Some(chosen) = all.iter().find(|one| one.to_string() == select.value()) else { return };
        // The list shows the run's value, also if the change is refused.
        select.set_value(&value.to_string());
        app.send(Msg::Lab(setting(*chosen)));
    };
    html! { <label>{ name }<select class="field" translate="no" aria-label={name} {onchange}>{ options }</select></label> }
}
