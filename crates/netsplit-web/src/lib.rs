//! The page: components over one model. This is the only crate that depends on a browser.
//!
//! | concept | module |
//! |---|---|
//! | the run, and what a message does to it | [`session`], [`playback`], [`model`], [`msg`] |
//! | reading and writing the URL | [`options`], [`address`] |
//! | the language of the page | [`language`] |
//! | embedding in another page | [`embed`] |
//! | real time, long work between frames, and which part is drawn when | [`frame`], [`slices`], [`frame_schedule`] |
//! | web workers for a search | [`workers`] |
//! | the root component and its children's data | [`app`] |
//! | the interface between the shell and the stage | [`stage_contract`], [`stage`] |
//! | parts of the shell | [`header`], [`seed`], [`notices`], [`transport`], [`panel`], [`dialog`] |
//! | events by time and participant | [`spacetime`] |
//! | client histories and their verdicts | [`mod@history`], [`judging`] |
//! | latency, availability, staleness, cost | [`metrics`] |
//! | searching for a run that fails | [`find`] |
//! | editing a service map | `map_editor` |
//! | lessons | [`lesson`] |
//! | shared widgets and helpers | [`button`], [`citation`], [`copying`], [`icon`], [`tone`], [`popover`], [`decimal`], `form`, [`parameter`], [`delayed_task`] |
//! | screen reader support | [`text_view`], and the live regions of [`app`] |
//! | the user's earlier protocols and place in the course, kept in the browser | [`own_protocols`], [`course_progress`] |
//! | opening files and URLs | [`opening`] |
//! | how a release is split, and how its parts are lazily loaded | `parts`, `loading` |
//! | state that survives a panic, and browser services | [`panic_hook`], [`offline`], [`browser`] |
//!
//! No protocol's name occurs here: everything shown comes from `dyn Run` and `sim::describe`.

// Unit tests run natively. wasm-pack builds every test target, and this saves it from compiling the crate twice.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod actions;
pub mod address;
pub mod app;
pub mod browser;
pub mod button;
pub mod citation;
pub mod copying;
pub mod course_progress;
pub mod decimal;
pub mod delayed_task;
pub mod dialog;
pub mod drawing;
pub mod embed;
pub mod find;
mod form;
pub mod frame;
pub mod frame_schedule;
pub mod header;
pub mod history;
pub mod icon;
pub mod judging;
pub mod language;
pub mod lesson;
mod loading;
mod map_editor;
pub mod metrics;
pub mod model;
pub mod msg;
pub mod notices;
pub mod offline;
pub mod opening;
pub mod options;
pub mod own_protocols;
pub mod panel;
pub mod panic_hook;
pub mod parameter;
mod parts;
pub mod picture;
pub mod playback;
pub mod popover;
pub mod search;
pub mod seed;
pub mod session;
pub mod slices;
pub mod spacetime;
pub mod stage;
pub mod stage_contract;
#[cfg(test)]
mod still_picture;
pub mod text_view;
pub mod tone;
mod trace;
pub mod transport;
pub mod workers;

use yew::{Callback, Renderer};

/// Mounts the page in `#app`, or in the body if there is no such element, once the language is determined and
/// the parts that its URL needs are loaded. In a web worker, serves searches instead.
pub fn start() {
    if web_sys::window().is_none() {
        return workers::serve::start();
    }
    panic_hook::catch_panics();
    loading::listen(Callback::from(|()| {
        if let Some(part) = loading::failure() {
            address::call_outside("failToLoad", part.0.name());
        }
    }));
    let document = embed::inline::read().text;
    language::settle(|| {
        loading::when_possible(move || {
            model::needs_to_open(&address::fragment(), document.as_deref()).map(|()| mount())
        });
    });
}

fn mount() {
    let document = web_sys::window().and_then(|window| window.document());
    match document.and_then(|document| document.get_element_by_id("app")) {
        Some(root) => Renderer::<app::App>::with_root(root).render(),
        None => Renderer::<app::App>::new().render(),
    };
}
