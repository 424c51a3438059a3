//! Opens the file that an embedded page's link names with `src`.

use crate::browser;
use crate::files::opening;
use crate::state::model::Model;
use crate::state::model::ui::LinkedFile;
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::AppHandle;

/// Fetches a file of the host's own site, and asks the reader about any other. The host learns what its frame has
/// opened, so it must not get a file that it could not read itself.
pub(crate) fn open(app: &AppHandle) {
    let Some(LinkedFile::Named { address, fragment }) = app.read(|model| model.ui().linked_file.clone())
    else {
        return;
    };
    app.write(Model::request_linked_file);
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        let msg = if browser::origin(&address).is_some_and(|origin| Some(origin) == origin_of_host()) {
            opening::fetched_document(&address, fragment).await
        } else {
            Msg::OpenDialog(Dialog::Fetch { address, fragment })
        };
        app.write(Model::settle_linked_file);
        app.send(msg);
    });
}

fn origin_of_host() -> Option<String> {
    let window = web_sys::window().filter(|_| browser::is_framed())?;
    let own = window.origin();
    if browser::storage_policy::has_origin_of_host() {
        return Some(own);
    }
    // After a reload, the referrer may be this page.
    browser::origin(&window.document()?.referrer()).filter(|origin| *origin != own)
}
