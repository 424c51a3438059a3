//! The tests that run inside a browser: `wasm-pack test --headless --chrome crates/netsplit-web`.
#![cfg(target_arch = "wasm32")]

mod golden;
mod page;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
