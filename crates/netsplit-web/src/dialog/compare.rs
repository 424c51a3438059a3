//! Choosing a run to compare with: the same run with one change, another scenario, or a branch.

use netsplit_scenarios::edit::alternatives::failures_and_cures;
use netsplit_scenarios::gallery::{GalleryItem, gallery, labs};
use netsplit_scenarios::registry::labels::label;
use netsplit_sim::describe::{Param, ParamKind, ParamValue};
use netsplit_words::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::{Callback, Event, Html, Properties, SubmitEvent, TargetCast, component, html};

use crate::browser::{self, language};
use crate::state::model::{CompareWith, Model};
use crate::state::msg::Msg;
use crate::state::stage_contract::AppHandle;
use crate::state::{decimal, parameter};

/// The properties of the dialog.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct CompareProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases whenever the run is replaced.
    pub runs: u64,
}

/// The choices of runs to compare with. They are a component because trying each of them is too slow to repeat
/// while the run plays.
#[component]
pub(super) fn CompareChoices(props: &CompareProps) -> Html {
    let app = &props.app;
    app.read(|model| {
        html! {
            <div class="compare-choices">
                <p>{ say!("Both runs share one clock, and what you do to one also happens to the other.") }</p>
                { cures(app, model) }
                <section>
                    <h3>{ say!("The same run with one change") }</h3>
                    { designs(app, model) }
                    { params(app, model) }
                    { flaws(app, model) }
                    { seed(app, model) }
                    <ul>{ choice(app, model, CompareWith::Copy, say!("Another system"), say!("A copy with other regions, clients or servers.")) }</ul>
                </section>
                { protocols(app, model) }
                <section>
                    <h3>{ say!("Another scenario") }</h3>
                    { scenarios(app, model) }
                </section>
                { branches(app, model) }
            </div>
        }
    })
}

/// The cures of the failure that this scenario shows, or the failure that it cures.
fn cures(app: &AppHandle, model: &Model) -> Html {
    let scenario = model.session().scenario();
    let mut rows = Vec::new();
    for (failure, cure) in failures_and_cures() {
        let (other, meaning) = if scenario.is_from(failure.path) {
            (cure, say!("The same situation, with a cure."))
        } else if scenario.is_from(cure.path) {
            (failure, say!("The same situation, without the cure."))
        } else {
            continue;
        };
        let name = language::of_document(other.title);
        rows.push(choice(app, model, CompareWith::Scenario(other.path), name, meaning));
    }
    if rows.is_empty() {
        return Html::default();
    }
    html! { <section><h3>{ say!("Failure and cure") }</h3><ul>{ for rows }</ul></section> }
}

fn branches(app: &AppHandle, model: &Model) -> Html {
    let session = model.session();
    let others = session.branches().iter().filter(|branch| branch.id != session.branch().id);
    let rows: Vec<Html> = others
        .map(|branch| {
            choice(app, model, CompareWith::Branch(branch.id), &branch.name, &branch.outcome_text())
        })
        .collect();
    if rows.is_empty() {
        return html! { <p class="soft">{ say!("There is no other branch yet: go back in time and change something.") }</p> };
    }
    html! { <section><h3>{ say!("A branch") }</h3><ul>{ rows }</ul></section> }
}

/// A button with a short description, or with the reason if it is locked.
fn choice(app: &AppHandle, model: &Model, with: CompareWith, name: &str, meaning: &str) -> Html {
    let msg = Msg::Compare(with);
    let locked = model.locked(&msg);
    let disabled = locked.is_some().then_some("true");
    html! {
        <li key={name.to_owned()}>
            <button type="button" class="button framed" aria-disabled={disabled} onclick={app.sends(msg)}>{ name }</button>
            <span class="soft">{ locked.as_deref().unwrap_or(meaning) }</span>
        </li>
    }
}

/// The first parameters that choose between designs. More buttons would push the other sections out of sight.
fn main_choices(model: &Model) -> impl Iterator<Item = &Param> {
    let params = model.session().run().about().params.iter();
    params.filter(|param| matches!(param.kind, ParamKind::Choice { options: [_, ..] })).take(2)
}

/// Alternative values of the main choices, each with its meaning.
fn designs(app: &AppHandle, model: &Model) -> Html {
    let mut rows = Vec::new();
    for param in main_choices(model) {
        let ParamKind::Choice { options } = param.kind else { continue };
        let others = model.session().other_values(param);
        for &(name, meaning) in options {
            let value = ParamValue::Name(name.to_owned());
            if others.contains(&value) {
                let name = parameter::labelled(param, &value);
                rows.push(choice(app, model, CompareWith::Param(param.name, value), &name, meaning));
            }
        }
    }
    html! { <ul>{ for rows }</ul> }
}

/// One entry of a list.
struct Entry {
    name: String,
    with: CompareWith,
}

/// A drop-down list whose first option is its label; choosing any other option shows that run. Locked options
/// are disabled, and if all are locked, the reason appears next to the list.
fn list(app: &AppHandle, model: &Model, label: &'static str, groups: Vec<(String, Vec<Entry>)>) -> Html {
    let locked = |with: &CompareWith| model.locked(&Msg::Compare(with.clone()));
    let all = || groups.iter().flat_map(|(_, entries)| entries);
    if all().next().is_none() {
        return Html::default();
    }
    let reason = all()
        .map(|entry| locked(&entry.with))
        .collect::<Option<Vec<_>>>()
        .and_then(|all| all.first().cloned());
    let options = groups.iter().map(|(group, entries)| {
        let options: Html = entries
            .iter()
            .map(|entry| html! { <option disabled={locked(&entry.with).is_some()}>{ &entry.name }</option> })
            .collect();
        if group.is_empty() {
            options
        } else {
            html! { <optgroup label={group.clone()}>{ options }</optgroup> }
        }
    });
    let options: Html = options.collect();
    let chosen: Vec<CompareWith> = all().map(|entry| entry.with.clone()).collect();
    let app = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let index = select.and_then(|select| usize::try_from(select.selected_index() - 1).ok());
        if let Some(with) = index.and_then(|index| chosen.get(index)) {
            app.send(Msg::Compare(with.clone()));
        }
    });
    html! {
        <>
            <select class="field" aria-label={label} disabled={reason.is_some()} {onchange}>
                <option selected=true>{ label }</option>
                { options }
            </select>
            if let Some(reason) = reason { <p class="soft">{ reason }</p> }
        </>
    }
}

fn params(app: &AppHandle, model: &Model) -> Html {
    let params = model.session().run().about().params.iter();
    let entries =
        params.filter(|param| main_choices(model).all(|main| main.name != param.name)).flat_map(|param| {
            model.session().other_values(param).into_iter().map(move |value| Entry {
                name: parameter::labelled(param, &value),
                with: CompareWith::Param(param.name, value),
            })
        });
    list(app, model, say!("Another parameter…"), vec![(String::new(), entries.collect())])
}

fn flaws(app: &AppHandle, model: &Model) -> Html {
    let on = &model.session().scenario().flaws;
    let flaws = model.session().run().about().flaws.iter();
    let entries = flaws.map(|flaw| {
        let (name, turned) = (flaw.name, !on.contains(flaw.name));
        let flaw = label(name);
        let told = if turned { say!("with “{flaw}”", flaw) } else { say!("without “{flaw}”", flaw) };
        Entry { name: told, with: CompareWith::Flaw(name, turned) }
    });
    list(app, model, say!("A broken rule…"), vec![(String::new(), entries.collect())])
}

fn seed(app: &AppHandle, model: &Model) -> Html {
    let now = model.session().scenario().seed;
    if let Some(reason) = model.locked(&Msg::Compare(CompareWith::Seed(now))) {
        return html! { <p class="soft">{ reason }</p> };
    }
    let app = app.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let input = form.and_then(|form| form.query_selector("input").ok().flatten());
        let text =
            input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok()).map(|input| input.value());
        let text = text.unwrap_or_default();
        let seed =
            if text.trim().is_empty() { Some(browser::fresh_seed()) } else { decimal::parse(&text, 0) };
        app.send(match seed {
            Some(seed) => Msg::Compare(CompareWith::Seed(seed)),
            None => Msg::Warn(say!("A seed must be an integer from 0 to 18446744073709551615.").to_owned()),
        });
    });
    html! {
        <form {onsubmit}>
            <input class="field number" inputmode="numeric" aria-label={say!("Another seed; empty for any")} placeholder={say!("not {seed}", seed = now)} />
            <button type="submit" class="button framed">{ say!("Another seed") }</button>
        </form>
    }
}

/// Protocols that serve the same clients under the same faults.
fn protocols(app: &AppHandle, model: &Model) -> Html {
    let others = model.session().other_protocols().into_iter();
    let entries: Vec<_> =
        others.map(|other| Entry { name: other.title.clone(), with: CompareWith::Protocol(other) }).collect();
    if entries.is_empty() {
        return Html::default();
    }
    html! {
        <section>
            <h3>{ say!("Another protocol") }</h3>
            <p class="soft">{ say!("It serves the same clients under the same faults.") }</p>
            { list(app, model, say!("Choose a protocol…"), vec![(String::new(), entries)]) }
        </section>
    }
}

/// The gallery, grouped by folder, with the current run's folder first.
fn scenarios(app: &AppHandle, model: &Model) -> Html {
    let scenario = model.session().scenario();
    let folder = |item: &GalleryItem| item.path.split('/').next().unwrap_or_default().to_owned();
    let mut groups: Vec<(String, Vec<Entry>)> = vec![(scenario.protocol.clone(), Vec::new())];
    let origin = scenario.origin().map(|item| item.path);
    for item in gallery().iter().filter(|item| Some(item.path) != origin && !labs::is_superseded(item.path)) {
        let entry = Entry {
            name: language::of_document(item.title).to_owned(),
            with: CompareWith::Scenario(item.path),
        };
        match groups.iter_mut().find(|(group, _)| *group == folder(item)) {
            Some((_, entries)) => entries.push(entry),
            None => groups.push((folder(item), vec![entry])),
        }
    }
    for (group, _) in &mut groups {
        if let Some(about) = netsplit_scenarios::registry::about(group) {
            *group = about.title.to_owned();
        }
    }
    list(app, model, say!("From the gallery…"), groups)
}
