//! What the module does inside a worker: it hands the functions of an [`Engine`] to `www/search/worker.js`.

use std::cell::RefCell;

use js_sys::{Function, Object, Promise, Reflect};
use netsplit_parts::{LoadFailed, Missing};
use netsplit_scenarios::input::needs;
use netsplit_words::{Table, speak};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsError, JsValue};
use wasm_bindgen_futures::{future_to_promise, spawn_local};

use super::engine::Engine;
use crate::parts::ANALYSIS;

/// An error is thrown in the script.
type Throws<T> = Result<T, JsError>;

thread_local! {
    static ENGINE: RefCell<Engine> = RefCell::default();
}

/// The start function of a worker. Only this is in the main module; it loads the part that has the rest.
pub(crate) fn start() {
    std::panic::set_hook(Box::new(|info| {
        call_script("panic", &JsValue::from_str(info.payload_as_str().unwrap_or("panic")));
    }));
    spawn_local(async {
        match when_loaded(|| ANALYSIS.get()).await {
            Ok(analysis) => call_script("serve", &(analysis.search_engine)()),
            Err(part) => call_script("failToLoad", &JsValue::from_str(part.0.name())),
        }
    });
}

/// The object that `www/search/types.d.ts` describes as `Engine`.
pub(crate) fn engine() -> JsValue {
    let functions = [
        ("speak", Closure::<dyn Fn(String) -> Throws<()>>::new(speak_table).into_js_value()),
        ("load", Closure::<dyn Fn(String) -> Promise>::new(load_protocol).into_js_value()),
        ("prepare", Closure::<dyn Fn(String, String) -> Throws<()>>::new(prepare).into_js_value()),
        ("begin", Closure::<dyn Fn(f64, Option<String>) -> Throws<()>>::new(begin).into_js_value()),
        ("step", Closure::<dyn Fn() -> Throws<Option<String>>>::new(step).into_js_value()),
        (
            "outcomeOfPanic",
            Closure::<dyn Fn(String) -> Throws<String>>::new(outcome_of_panic).into_js_value(),
        ),
    ];
    let engine = Object::new();
    for (name, function) in functions {
        // Setting a property of a new object cannot fail.
        let _set = Reflect::set(&engine, &JsValue::from_str(name), &function);
    }
    engine.into()
}

fn speak_table(table: String) -> Throws<()> {
    speak(Table::parse(&table)?);
    Ok(())
}

fn load_protocol(record: String) -> Promise {
    future_to_promise(async move {
        let loaded = when_loaded(|| needs::of_document(&record)).await;
        loaded.map(|()| JsValue::UNDEFINED).map_err(|part| JsValue::from_str(&format!("{part:?}")))
    })
}

fn prepare(record: String, options: String) -> Throws<()> {
    Ok(ENGINE.with_borrow_mut(|engine| engine.prepare(&record, &options))?)
}

fn begin(run: f64, task: Option<String>) -> Throws<()> {
    Ok(ENGINE.with_borrow_mut(|engine| engine.begin(run as u64, task.as_deref()))?)
}

fn step() -> Throws<Option<String>> {
    Ok(ENGINE.with_borrow_mut(Engine::step)?)
}

fn outcome_of_panic(reason: String) -> Throws<String> {
    Ok(ENGINE.with_borrow(|engine| engine.outcome_of_panic(&reason))?)
}

/// Loads each part that an attempt lacks, until the attempt succeeds or a part fails to load.
async fn when_loaded<T>(attempt: impl Fn() -> Result<T, Missing>) -> Result<T, Missing> {
    loop {
        match attempt() {
            Ok(value) => return Ok(value),
            Err(part) => part.0.load().await.map_err(|LoadFailed| part)?,
        }
    }
}

/// Calls a function of the object `netsplit`, which the script defines before it starts the module.
fn call_script(name: &str, argument: &JsValue) {
    let script = Reflect::get(&js_sys::global(), &JsValue::from_str("netsplit"));
    let function = script.and_then(|script| Reflect::get(&script, &JsValue::from_str(name)));
    // If this fails, the worker never becomes ready, and the page gives up on it.
    let _answer =
        function.and_then(|function| function.unchecked_into::<Function>().call1(&JsValue::NULL, argument));
}
