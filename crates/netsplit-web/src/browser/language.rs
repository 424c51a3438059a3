//! The language of the page. It is chosen before the first render and does not change. `www/boot/boot.js`
//! fetches the translations in parallel with the module, and a page in English does not wait.

use std::cell::Cell;

use js_sys::{Function, Promise, Reflect};
use netsplit_words::{Language, Pseudo, Table, found, language, speak};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::address;
use crate::browser;

thread_local! {
    static MISSED: Cell<bool> = const { Cell::new(false) };
}

/// Calls `go_on` once the language is determined: immediately for English.
pub fn settle(go_on: impl FnOnce() + 'static) {
    if let Some(pseudo) = Pseudo::of_code(&wish()) {
        pseudo.speak();
        return go_on();
    }
    let Some(sentences) = sentences() else { return go_on() };
    wasm_bindgen_futures::spawn_local(async move {
        let text = JsFuture::from(sentences).await.ok().and_then(|text| text.as_string());
        take(&text.unwrap_or_default());
        go_on();
    });
}

/// Switches to the language of this translation table, if it parses.
fn take(text: &str) {
    match Table::parse(text) {
        Ok(table) => {
            speak(table);
            browser::set_language(language().code);
        }
        Err(_) => MISSED.set(true),
    }
}

/// The notice for a user whose translations failed to load. It is hard-coded in that language, because no
/// table is available.
pub(crate) fn apology() -> Option<String> {
    let told =
        "Die deutschen Texte kamen nicht an, deshalb spricht die Seite Englisch. Zum Wiederholen neu laden.";
    MISSED.get().then(|| told.to_owned())
}

/// A language that the page can be switched to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Other {
    /// The language code, as used in `lang`.
    pub code: &'static str,
    /// The language's own name for itself.
    pub name: &'static str,
    /// The tooltip of the switch, in that language.
    pub offer: &'static str,
}

const ENGLISH: Other = Other { code: "en", name: "English", offer: "Read this page in English" };
const GERMAN: Other = Other { code: "de", name: "Deutsch", offer: "Diese Seite auf Deutsch lesen" };

/// The language that the switch offers. `None` if the page has no URL of its own to reload, as in `srcdoc`.
pub fn other() -> Option<Other> {
    let has_address = ["http", "file:"].iter().any(|scheme| address::page().starts_with(scheme));
    let other = if language() == Language::GERMAN { ENGLISH } else { GERMAN };
    has_address.then_some(other)
}

/// Reloads the page in another language, with this fragment.
pub(crate) fn switch_to(other: Other, fragment: &str) {
    address::visit(&with_language(&address::query(), other.code), fragment);
}

/// The query with its language replaced.
fn with_language(query: &str, code: &str) -> String {
    let others = query.trim_start_matches('?').split('&');
    let kept = others.filter(|item| !item.is_empty() && !item.starts_with("lang="));
    let asked = ["lang=", code].concat();
    ["?", &kept.chain([&*asked]).collect::<Vec<_>>().join("&")].concat()
}

/// Translates a string from a document, such as a title. Only the gallery's strings are translated; others
/// are unchanged.
pub fn of_document(text: &str) -> &str {
    found(text).unwrap_or(text)
}

/// The language that the URL requests.
fn wish() -> String {
    let query = address::query();
    let wish = query.trim_start_matches('?').split('&').find_map(|item| item.strip_prefix("lang="));
    wish.unwrap_or_default().to_owned()
}

/// The translations that boot.js is fetching, if the user's language is not English.
fn sentences() -> Option<Promise> {
    let window = web_sys::window()?;
    let outside = Reflect::get(&window, &JsValue::from_str("netsplit")).ok()?;
    let words: Function = Reflect::get(&outside, &JsValue::from_str("words")).ok()?.dyn_into().ok()?;
    words.call0(&outside).ok()?.dyn_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_switch_keeps_the_other_options() {
        assert_eq!(with_language("", "de"), "?lang=de");
        assert_eq!(with_language("?theme=dark&lang=de&speed=0.1", "en"), "?theme=dark&speed=0.1&lang=en");
    }

    #[test]
    fn a_text_that_is_no_table_leaves_english_and_an_apology() {
        take("");
        assert_eq!(language(), Language::ENGLISH);
        assert!(apology().is_some_and(|sentence| sentence.contains("Englisch")));
    }
}
