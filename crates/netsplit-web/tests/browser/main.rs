//! The tests that run inside a browser: `wasm-pack test --headless --chrome crates/netsplit-web`.
// Clippy checks them natively, which saves checking every dependency for a second target.
#![cfg(any(target_arch = "wasm32", clippy))]

#[cfg(target_arch = "wasm32")]
#[path = "../../../netsplit-scenarios/tests/awkward_calls.rs"]
mod awkward_calls;
mod bad_links;
mod golden;
mod harness;
mod labs;
mod page;
mod search;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
