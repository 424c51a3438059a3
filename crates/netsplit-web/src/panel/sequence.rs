//! The text of a sequence, with a result below each line.

use js_sys::Reflect;
use netsplit_words::say;
use serde_json::{Value, json};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, HtmlElement};
use yew::prelude::{Callback, Html, Properties, component, html, use_effect_with};

use super::code::Editor;
use super::line_list;
use crate::browser;
use crate::parts::{LESSONS, WRITING};
use crate::state::drafts::{self, StoredDrafts};
use crate::state::model::Model;
use crate::state::model::sequence::{Note, OpenSequence, SequenceChange};
use crate::state::msg::{Msg, Panel};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The text, below the lesson that it belongs to.
pub(crate) fn text(app: &AppHandle, model: &Model, sequence: &OpenSequence) -> Html {
    let lesson = LESSONS.get().ok().filter(|_| model.shows_lesson_with_sequence());
    let goals_met = model.lesson().map(|learning| learning.goals().count_met());
    html! {
        if lesson.is_some() || model.shows_sequence_text() {
            <section class="area-sheet panel open sequence-text" aria-label={say!("Sequence")}>
                if let Some(part) = lesson {
                    <div class="panel-content" id={Panel::Lesson.id()} role="group" aria-label={Panel::Lesson.title()} tabindex="0">
                        { (part.beside_sequence)(app, model.revision()) }
                    </div>
                    if !model.can_undo() { <EarlierLines app={app.clone()} seen={(model.runs(), goals_met)} /> }
                }
                if model.shows_sequence_text() {
                    { editor(app, model, sequence) }
                    if model.sequence_lock().is_none() { { line_list::below_text(app, model, sequence) } }
                }
            </section>
        }
    }
}

#[derive(PartialEq, Properties)]
struct EarlierProps {
    app: AppHandle,
    /// Changes with the step, and when saved work arrives.
    seen: (u64, Option<usize>),
}

/// The address keeps the lines of one step only. This is a component so that it reads storage only once.
#[component]
fn EarlierLines(EarlierProps { app, .. }: &EarlierProps) -> Html {
    let earlier = app.read(|model| {
        let drafts = model.keeps_in_browser().then(|| StoredDrafts::load(drafts::SEQUENCES));
        model.earlier_lines(&drafts.unwrap_or_default())
    });
    let Some(text) = earlier else { return Html::default() };
    let last = text.lines().count();
    button(
        ButtonStyle::Framed,
        say!("Back to your lines"),
        app.sends(Msg::Sequence(SequenceChange::Type(text, last))),
    )
}

fn editor(app: &AppHandle, model: &Model, sequence: &OpenSequence) -> Html {
    let (name, text) = (say!("The lines of the sequence"), sequence.text().to_owned());
    let is_locked = model.sequence_lock().is_some();
    html! {
        <>
            <Editor />
            <sequence-editor
                translate="no"
                text={text.clone()}
                results={results(sequence, is_locked).to_string()}
                cursor={sequence.cursor().to_string()}
                label={name}
                keys={say!("The stage shows the line at the cursor.")}
                oninput={hears(app, SequenceChange::Type)}
                onselect={hears(app, |_, line| SequenceChange::Cursor(line))}
                onsubmit={app.sends(Msg::Sequence(SequenceChange::Correct))}
                onfocusout={app.sends(Msg::Sequence(SequenceChange::Leave))}
            >
                // Until the editor has loaded, and where it is unavailable.
                <textarea aria-label={name} spellcheck="false" readonly={is_locked} value={text} />
            </sequence-editor>
            <TakesFocus begun={sequence.begun()} />
        </>
    }
}

#[derive(PartialEq, Properties)]
struct FocusProps {
    begun: Option<u64>,
}

/// The author of a new sequence can type at once.
#[component]
fn TakesFocus(&FocusProps { begun }: &FocusProps) -> Html {
    use_effect_with(begun, |begun| {
        let found = || browser::document()?.query_selector("sequence-editor").ok()?;
        if let Some(editor) = begun.filter(|_| browser::has_keys()).and_then(|_| found()) {
            // The editor's own method passes the focus on. If that fails, the focus stays where it is.
            let _taken = editor.unchecked_into::<HtmlElement>().focus();
        }
    });
    Html::default()
}

/// The type `Results` of `www/editor/sequence.js`.
fn results(sequence: &OpenSequence, is_locked: bool) -> Value {
    let draft = sequence.draft();
    let note = |Note { line, tone, sign, sentences, .. }| {
        let is_mistake = draft.mistake().is_some_and(|mistake| mistake.line == line);
        let action = (is_mistake && sequence.can_correct() && !is_locked).then(|| say!("Write that"));
        let help = WRITING.get().ok().filter(|_| is_mistake).and_then(|part| (part.help)(sequence.text()));
        json!({
            "line": line,
            "tone": tone.class(),
            "sign": sign,
            "sentences": sentences,
            "action": action,
            "help": help,
        })
    };
    let ending = draft
        .steps()
        .last()
        .filter(|last| last.verdict.ends_playing())
        .map(|_| draft.line_of(draft.steps().len()));
    json!({
        "notes": Value::from_iter(sequence.notes().into_iter().map(note)),
        "shown": draft.line_of(sequence.step()),
        "end": ending.or(draft.mistake().map(|mistake| mistake.line)),
        "isUnfinished": draft.mistake().is_some_and(|mistake| mistake.line == sequence.cursor()),
        "completions": sequence.completions().map(|it| json!({ "typed": it.typed, "phrases": it.phrases })),
        "code": draft.code_line(),
        "marks": draft.marks(),
        "isLocked": is_locked,
    })
}

/// Sends a change that is made from the editor's text and the number of its cursor's line.
fn hears<E: AsRef<Event> + 'static>(
    app: &AppHandle,
    change: fn(String, usize) -> SequenceChange,
) -> Callback<E> {
    let app = app.clone();
    Callback::from(move |event: E| {
        let property = |name| Reflect::get(event.as_ref().target()?.as_ref(), &JsValue::from_str(name)).ok();
        let number = |name| property(name)?.as_f64().map(|number| number as usize);
        let Some(text) = property("value").and_then(|value| value.as_string()) else { return };
        let in_text_area = || {
            let before = text.encode_utf16().take(number("selectionEnd").unwrap_or_default());
            1 + before.filter(|unit| *unit == u16::from(b'\n')).count()
        };
        let line = number("line").unwrap_or_else(in_text_area);
        app.send(Msg::Sequence(change(text, line)));
    })
}
