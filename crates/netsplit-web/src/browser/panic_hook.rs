//! Panic handling. In wasm a panic terminates the module, so the overlay that reports it and the link that
//! reopens the run live outside the module, in `window.netsplit`.

use std::panic::PanicHookInfo;

use js_sys::Reflect;
use wasm_bindgen::JsValue;

use super::address;

/// Makes every panic show the overlay, and gives tests a way to cause one.
pub(crate) fn catch_panics() {
    // Set through Yew, which would otherwise replace a hook that it does not know with its own.
    yew::set_custom_panic_hook(Box::new(|info: &PanicHookInfo<'_>| {
        address::call_outside("fail", &info.to_string());
    }));
    let test = js_sys::Object::new();
    let forced = wasm_bindgen::closure::Closure::<dyn Fn()>::new(force_panic).into_js_value();
    let netsplit =
        web_sys::window().and_then(|window| Reflect::get(&window, &JsValue::from_str("netsplit")).ok());
    if let Some(netsplit) = netsplit.filter(JsValue::is_object) {
        // If these two fail, only the overlay's test is affected.
        let _set = Reflect::set(&test, &JsValue::from_str("panic"), &forced);
        let _set = Reflect::set(&netsplit, &JsValue::from_str("test"), &test);
    }
}

/// Panics on a test's request: `window.netsplit.test.panic()`.
fn force_panic() {
    panic!("a panic that a test asked for");
}
