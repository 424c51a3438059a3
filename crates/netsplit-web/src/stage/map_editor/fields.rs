//! The fields of a form, as `netsplit-map` describes them.

use netsplit_map::{Field, Input};
use netsplit_words::say;
use web_sys::{Event, HtmlInputElement};
use yew::prelude::{Callback, Html, TargetCast, classes, html};

use crate::state::model::map_editing::{MapAction, MapEditing};
use crate::widgets::field::{list, tick};

/// The common fields, and the others in a fold.
pub(super) fn fields(all: &[Field], editing: &MapEditing, act: &Callback<MapAction>) -> Html {
    let some = |is_common: bool| -> Html {
        all.iter().filter(|field| field.is_common() == is_common).map(|it| field(it, editing, act)).collect()
    };
    html! {
        <>
            { some(true) }
            if !all.iter().all(Field::is_common) {
                <details><summary>{ say!("More settings") }</summary>{ some(false) }</details>
            }
        </>
    }
}

fn field(field: &Field, editing: &MapEditing, act: &Callback<MapAction>) -> Html {
    let (path, filled) = (field.path(), field.clone());
    let fill = act.reform(move |text: String| MapAction::Fill(filled.clone(), text));
    let mut key = path.clone();
    let control = match field.input() {
        Input::Text(value) => text(field.label(), value, say!("not set"), fill),
        Input::Switch(on) => tick(field.label().to_owned(), on, fill.reform(|on: bool| on.to_string())),
        Input::Choice(choices, selected) => {
            // A list keeps showing a refused choice unless it is recreated.
            key.extend(editing.refusal_at(&path));
            let labels = Vec::from_iter(choices.iter().map(|choice| choice.1.to_owned()));
            let name = move |at: usize| choices.get(at).map_or("", |choice| choice.0).to_owned();
            list(field.label(), &labels, selected, fill.reform(name))
        }
    };
    html! {
        <div key={key} class={classes!("map-field", field.is_nested().then_some("is-nested"))}>
            { control }
            <small>{ field.help() }</small>
            { refusal(editing, &path) }
        </div>
    }
}

/// A text field that applies on Enter, or when it is left.
pub(super) fn text(label: &str, value: String, placeholder: &'static str, entered: Callback<String>) -> Html {
    let onchange = entered.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label>
            <span>{ label }</span>
            <input class="field" autocomplete="off" autocapitalize="off" spellcheck="false" {placeholder} {value} {onchange} />
        </label>
    }
}

/// Why the last edit in this field was refused, if it was.
pub(super) fn refusal(editing: &MapEditing, path: &str) -> Html {
    let shown = |text: String| html! { <p class="map-refusal" role="alert">{ text }</p> };
    editing.refusal_at(path).map(shown).unwrap_or_default()
}
