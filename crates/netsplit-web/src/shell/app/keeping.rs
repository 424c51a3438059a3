//! The page's side of keeping work: which storage gets it, and what the browser promises about that storage.

use super::App;
use crate::browser::{self, LOCAL_STORAGE, Storage, TAB_STORAGE, storage_policy};
use crate::state::drafts;
use crate::state::model::{FrameStorage, Model};
use crate::state::msg::Msg;

impl App {
    /// Stores what has changed, and takes in what is stored. `has_changed` says that another tab wrote something.
    pub(crate) fn keep_work(&mut self, has_changed: bool) {
        if self.handle.read(Model::needs_frame_storage) {
            let storage = frame_storage(self.lent.is_some());
            self.handle.write(|model| model.set_frame_storage(Some(storage)));
        }
        self.handle.write(|model| model.keep_branches(&TAB_STORAGE));
        let storage = self.storage();
        let effects = self.handle.write(|model| model.keep_work(storage, has_changed));
        self.perform(effects);
        if self.handle.write(Model::take_request_to_persist) {
            let app = self.handle.clone();
            wasm_bindgen_futures::spawn_local(async move {
                if !storage_policy::persist().await {
                    app.send(Msg::MayEvict);
                }
            });
        }
    }

    /// Stores the protocol in the editor, whose script was `before` until the last edit.
    pub(crate) fn keep_protocol(&self, before: &str) {
        let storage = self.storage();
        self.handle.write(|model| drafts::keep(model, storage, before));
    }

    /// The edits of figures stay in the frame's own storage, where an article's engine looks for them.
    fn storage(&self) -> &dyn Storage {
        match &self.lent {
            Some(lent) if self.handle.read(Model::has_assignment) => lent,
            _ => &LOCAL_STORAGE,
        }
    }
}

fn frame_storage(is_lent: bool) -> FrameStorage {
    // Without an origin, as in a sandbox or a file, a tab would keep no more than the frame.
    let has_origin = web_sys::window().is_some_and(|window| window.origin().starts_with("http"));
    if !browser::is_framed() || !has_origin || !browser::address::page().starts_with("http") {
        return FrameStorage::Lasting;
    }
    if !storage_policy::is_cross_site() {
        let is_same = storage_policy::has_origin_of_host();
        return if is_same { FrameStorage::Lasting } else { FrameStorage::SharedWithTabs };
    }
    let own_lasts = LOCAL_STORAGE.is_allowed() && !storage_policy::empties_frames();
    if is_lent || own_lasts { FrameStorage::Lasting } else { FrameStorage::Fleeting }
}
