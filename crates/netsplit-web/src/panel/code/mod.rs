//! The Code panel: shows the protocol's script for editing, and continues the run with the edited code.

mod exercise;
mod reference;
mod scoring;

use std::collections::BTreeSet;

use js_sys::Reflect;
use netsplit_scenarios::edit::code::{self, LOOKED_THROUGH};
use netsplit_scenarios::sequence;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::history::Moment;
use netsplit_view::format;
use netsplit_words::say;
use wasm_bindgen::JsValue;
use yew::prelude::{Callback, Html, UseStateSetter, component, html, use_effect_with, use_state_eq};

use super::DetailsProps;
use super::find::code_verdict::{CodeVerdict, use_code_verdict};
use crate::browser;
use crate::state::model::{CompareWith, Model};
use crate::state::msg::{Msg, Origin};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button, icon_button};
use crate::widgets::icon::Icon;

/// A diagram with more lanes is too wide to begin with.
const MOST_SERVERS: u16 = 5;

/// The panel.
pub(crate) fn code(props: &DetailsProps) -> Html {
    html! { <CodePanel ..props.clone() /> }
}

#[component]
fn CodePanel(props: &DetailsProps) -> Html {
    // The student waits for the check of a solution, so that gets the cores.
    let is_checking = use_state_eq(|| false);
    let verdict = use_code_verdict(&props.app, *is_checking);
    props.app.read(|model| draw(&props.app, model, verdict, is_checking.setter()))
}

fn draw(app: &AppHandle, model: &Model, verdict: CodeVerdict, is_checking: UseStateSetter<bool>) -> Html {
    let (session, draft) = (model.session(), &model.ui().draft);
    let Some(text) = model.code_in_editor() else { return Html::default() };
    let text = text.as_str();
    let mistake = match draft {
        Some(draft) => Some(draft.mistake.clone()),
        None => code::stopped(session.run()),
    };
    let told = mistake.as_deref().map(format::capital);
    let warning = code::warnings(session.scenario()).into_iter().next().filter(|_| draft.is_none());
    let (lit, unrun) = (list(model.lit_lines()), list(Some(&verdict.lines_never_run)));
    html! {
        <div class="code">
            <Editor />
            { exercise::task(model) }
            { scoring::draw(app, model, text, is_checking) }
            <script-editor
                translate="no"
                text={text.to_owned()}
                lit={lit.clone()}
                {unrun}
                wrong={mistake.as_deref().and_then(code::place_in).map(as_attribute)}
                mistake={told.clone()}
                label={say!("Code")}
                keys={say!("Tab indents. Escape, then Tab, leaves the editor.")}
                completions={reference::completions()}
                oninput={hears(app, "value", |value| value.as_string().map(Msg::Code))}
                onselect={hears(app, "line", |line| line.as_f64().map(|line| Msg::ChooseLine(line as usize)))}
            >
                // Fallback until the editor has loaded, and where it is unavailable.
                <textarea aria-label={say!("Code")} spellcheck="false" rows={text.lines().count().to_string()} value={text.to_owned()} />
            </script-editor>
            <div class="code-state">
                { verdict.view }
                if draft.is_none() { { super::explanation::found(app, model, false) } }
                <p class="code-mistake" role="status">
                    if let Some(told) = told {
                        { told }{ "." }
                        if draft.is_some() { { " " }{ say!("Meanwhile, the last working script keeps running.") } }
                    }
                </p>
                if let Some(warning) = warning { <p class="code-warning">{ say!("Warning in {warning}.", warning) }</p> }
                if !lit.is_empty() { <p class="unseen">{ say!("This event ran these lines: {lines}", lines = lit.replace(',', ", ")) }</p> }
                if let Some((line, moments)) = model.chosen_line().filter(|(_, moments)| !moments.is_empty()) { { ran(app, model, line, moments) } }
                { original(app, model, text) }
                if draft.is_none() { { to_sequence(app, model, text) } }
            </div>
            { exercise::checks(app, model, text) }
            <details class="code-functions">
                <summary>{ say!("Language reference, with examples") }</summary>
                { reference::topics(app) }
                <p>
                    <a href="https://rhai.rs/book/language/" target="_blank" rel="noopener noreferrer">{ say!("The language is Rhai.") }</a>
                </p>
            </details>
        </div>
    }
}

/// Loads the editor when a text is first shown.
#[component]
pub(super) fn Editor() -> Html {
    use_effect_with((), |()| browser::bring_editor());
    Html::default()
}

/// Sends the current value of an editor property to the model. The fallback text area does not report lines.
pub(super) fn hears<E: AsRef<web_sys::Event> + 'static>(
    app: &AppHandle,
    property: &'static str,
    msg: fn(JsValue) -> Option<Msg>,
) -> Callback<E> {
    let app = app.clone();
    Callback::from(move |event: E| {
        let editor = event.as_ref().target();
        let said = editor.and_then(|editor| Reflect::get(&editor, &JsValue::from_str(property)).ok());
        if let Some(msg) = said.and_then(msg) {
            app.send(msg);
        }
    })
}

/// Shows how often the selected line ran, with buttons for the previous and next event that ran it.
fn ran(app: &AppHandle, model: &Model, line: usize, moments: &[Moment]) -> Html {
    let run = model.session().run();
    let (count, here) = (moments.len(), run.step());
    let words = if run.known().step.0 > LOOKED_THROUGH {
        say!("Of the last {all} events, {count} ran line {line}.", all = LOOKED_THROUGH, count, line)
    } else {
        say!("{count, plural, one {# event} other {# events}} ran line {line}.", count, line)
    };
    let go = |icon, name, moment: Option<&Moment>| {
        html! { if let Some(moment) = moment { { icon_button(icon, name, app.sends(Msg::SeekStep(moment.step))) } } }
    };
    html! {
        <p class="code-ran">
            <span>{ words }</span>
            { go(Icon::StepBack, say!("The previous event that ran this line"), moments.iter().rfind(|moment| moment.step < here)) }
            { go(Icon::StepForward, say!("The next event that ran this line"), moments.iter().find(|moment| moment.step > here)) }
        </p>
    }
}

/// A button that opens a short sequence with this script. A lesson, an exercise and an article keep their reader.
fn to_sequence(app: &AppHandle, model: &Model, text: &str) -> Html {
    if model.lesson().is_some() || model.sides().exercise().is_some() || model.options().embed {
        return Html::default();
    }
    let servers = model.session().scenario().nodes.min(MOST_SERVERS);
    let (app, text) = (app.clone(), text.to_owned());
    let open = Callback::from(move |_| {
        let lines = sequence::code::starter(servers, &text);
        app.send(Msg::Open(sequence::link::fragment(&lines, Some(2)), Origin::Inside));
    });
    html! { <p class="code-original">{ button(ButtonStyle::Framed, say!("Write a sequence"), open) }</p> }
}

/// Buttons to restore the original script and to compare with it side by side.
fn original(app: &AppHandle, model: &Model, text: &str) -> Html {
    let opened = &model.session().opened().scenario;
    let Some((name, original)) = code::param(opened)
        .zip(code::text(opened))
        .filter(|(_, original)| *original != text && model.sides().exercise().is_none())
    else {
        return Html::default();
    };
    let original = original.into_owned();
    let beside = CompareWith::Param(name, ParamValue::Name(original.clone()));
    html! {
        <p class="code-original">
            { button(ButtonStyle::Framed, say!("Back to the original"), app.sends(Msg::Code(original))) }
            if model.ui().draft.is_none() {
                { button(ButtonStyle::Framed, say!("Compare with the original"), app.sends(Msg::Compare(beside))) }
            }
        </p>
    }
}

fn list(lines: Option<&BTreeSet<usize>>) -> String {
    let lines: Vec<String> = lines.into_iter().flatten().map(ToString::to_string).collect();
    lines.join(",")
}

fn as_attribute((line, column): (usize, usize)) -> String {
    format!("{line}:{column}")
}
