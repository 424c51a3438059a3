//! Caching the page for offline use, and switching to a new version without losing the run. All of this is
//! optional: if the browser rejects it, nothing happens.

use js_sys::Reflect;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    RegistrationOptions, ServiceWorker, ServiceWorkerContainer, ServiceWorkerRegistration,
    ServiceWorkerState, ServiceWorkerUpdateViaCache,
};

use super::msg::Msg;
use super::stage_contract::AppHandle;
use crate::browser::{self, address};

/// Located next to the page, since a service worker's scope is its folder.
const WORKER: &str = "offline.js";
/// The message sent to the waiting worker when the user asks for the new version.
const TAKE_OVER: &str = "take over";

/// Has the browser cache the whole page, and reports when a new version is available. Applies only to a
/// standalone page: an embedded page is not cached, nor is one without a manifest (a single file, or a test).
pub fn keep(app: &AppHandle) {
    let is_own = !app.read(|model| model.options().embed) && !browser::is_framed() && is_installable();
    let Some(workers) = workers().filter(|_| is_own) else { return };
    let app = app.clone();
    spawn_local(async move {
        let options = RegistrationOptions::new();
        options.set_update_via_cache(ServiceWorkerUpdateViaCache::None);
        let registered = JsFuture::from(workers.register_with_options(WORKER, &options)).await;
        // Without a controlling worker this is the first visit, and the version being installed is this one.
        if let (Ok(registration), Some(_)) = (registered, workers.controller()) {
            tell_of_new_versions(&app, registration.unchecked_into());
        }
    });
}

/// Switches to the waiting version, and reopens the link that this version refused, or else the run at its cursor.
pub(crate) fn renew(app: &AppHandle) {
    let refused = app.read(|model| model.ui().refused_link().map(str::to_owned));
    let fragment = refused.or_else(|| app.fragment().ok()).unwrap_or_else(address::fragment);
    let Some(workers) = workers() else { return reopen(&fragment) };
    spawn_local(async move {
        let registration = JsFuture::from(workers.get_registration()).await;
        let registration = registration.ok().and_then(|found| found.dyn_into().ok());
        match registration.and_then(|registration: ServiceWorkerRegistration| registration.waiting()) {
            Some(waiting) => take_over(&workers, &waiting, fragment),
            // The new worker has already taken over, in another window.
            None => reopen(&fragment),
        }
    });
}

fn take_over(workers: &ServiceWorkerContainer, waiting: &ServiceWorker, fragment: String) {
    let changed = Closure::once_into_js(move || reopen(&fragment));
    workers.set_oncontrollerchange(Some(changed.unchecked_ref()));
    // If the worker is already gone, there is no successor to wait for either; the notice stays.
    let _sent = waiting.post_message(&JsValue::from_str(TAKE_OVER));
}

fn reopen(fragment: &str) {
    let Some(window) = web_sys::window() else { return };
    let url = if fragment.is_empty() { "#" } else { fragment };
    let shown =
        window.history().and_then(|history| history.replace_state_with_url(&JsValue::NULL, "", Some(url)));
    // Reloading would lose the run if the URL could not be written.
    if shown.is_ok() {
        let _reloading = window.location().reload();
    }
}

fn tell_of_new_versions(app: &AppHandle, registration: ServiceWorkerRegistration) {
    if registration.waiting().is_some() {
        app.send(Msg::NewVersion);
    }
    // Opening the page may have started an update before anybody listened.
    if let Some(installing) = registration.installing() {
        tell_once_installed(app, installing);
    }
    let (app, found) = (app.clone(), registration.clone());
    let found_one = Closure::<dyn Fn()>::new(move || {
        if let Some(installing) = found.installing() {
            tell_once_installed(&app, installing);
        }
    });
    registration.set_onupdatefound(Some(found_one.into_js_value().unchecked_ref()));
}

fn tell_once_installed(app: &AppHandle, worker: ServiceWorker) {
    let (app, changing) = (app.clone(), worker.clone());
    let changed = Closure::<dyn Fn()>::new(move || {
        if changing.state() == ServiceWorkerState::Installed {
            app.send(Msg::NewVersion);
        }
    });
    worker.set_onstatechange(Some(changed.into_js_value().unchecked_ref()));
}

/// The service worker container, if there is one: plain HTTP has none, and in an opaque sandbox even reading
/// the property of `window.navigator` throws.
fn workers() -> Option<ServiceWorkerContainer> {
    let navigator = web_sys::window()?.navigator();
    let workers = Reflect::get(&navigator, &JsValue::from_str("serviceWorker")).ok()?;
    workers.is_object().then(|| workers.unchecked_into())
}

fn is_installable() -> bool {
    let manifest = browser::document().and_then(|page| page.query_selector("link[rel=manifest]").ok());
    manifest.flatten().is_some()
}
