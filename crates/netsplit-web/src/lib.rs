//! The page: components over one model, and the only crate that knows a browser.
//!
//! | concept | room |
//! |---|---|
//! | the run, and what a message does to it | [`session`], [`playback`], [`model`], [`msg`] |
//! | what the address asks for, and shows | [`options`], [`address`] |
//! | which language is spoken | [`language`] |
//! | a page inside another one | [`embed`] |
//! | real time, long work between frames, and which part is drawn when | [`frame`], [`slices`], [`frame_schedule`] |
//! | the page, and who is given what | [`app`] |
//! | what the shell and the stage agree on | [`stage_contract`], [`stage`] |
//! | parts of the shell | [`header`], [`seed`], [`notices`], [`transport`], [`panel`], [`dialog`] |
//! | what happened, by time and participant | [`spacetime`] |
//! | what clients saw, and verdicts over it | [`mod@history`], [`judging`] |
//! | latency, availability, staleness, cost | [`metrics`] |
//! | a lesson beside it all | [`lesson`] |
//! | shapes they share | [`button`], [`copying`], [`icon`], [`tone`], [`popover`], [`decimal`], [`parameter`], [`later`] |
//! | for those who do not look | [`text_view`], and the live regions of [`app`] |
//! | files and addresses that somebody opens | [`opening`] |
//! | where a release is split, and how its parts arrive | `parts`, `loading` |
//! | what outlives a panic, and services of the browser | [`outside`], [`offline`], [`browser`] |
//!
//! No protocol's name occurs here: everything shown comes from `dyn Run` and `sim::describe`.

// Unit tests run natively. wasm-pack builds every test target, and this spares it the whole crate a second time.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod address;
pub mod app;
pub mod browser;
pub mod button;
pub mod copying;
pub mod decimal;
pub mod delayed_task;
pub mod dialog;
pub mod drawing;
pub mod embed;
pub mod frame;
pub mod frame_schedule;
pub mod header;
pub mod history;
pub mod icon;
pub mod judging;
pub mod language;
pub mod lesson;
mod loading;
pub mod metrics;
pub mod model;
pub mod msg;
pub mod notices;
pub mod offline;
pub mod opening;
pub mod options;
pub mod panel;
pub mod panic_hook;
pub mod parameter;
mod parts;
pub mod picture;
pub mod playback;
pub mod popover;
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
pub mod transport;

use yew::{Callback, Renderer};

/// Mounts the page in `#app`, or in the body if there is no such element, once its language is settled and what its address
/// opens can run.
pub fn start() {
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
