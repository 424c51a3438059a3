//! A browser's storage, and pages that use it as the shell makes them.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use netsplit_web::browser::Storage;
use netsplit_web::state::drafts;
use netsplit_web::state::model::Model;
use netsplit_web::state::model::teaching::not_kept::NotKept;
use netsplit_web::state::msg::Msg;

use crate::lessons::{opened, settle};

#[derive(Default)]
pub(crate) struct Browser {
    pub items: RefCell<BTreeMap<String, String>>,
    pub is_full: Cell<bool>,
}

impl Storage for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        (!self.is_full.get())
            .then(|| self.items.borrow_mut().insert(key.to_owned(), text.to_owned()))
            .is_some()
    }

    fn remove(&self, key: &str) -> bool {
        self.items.borrow_mut().remove(key);
        true
    }

    fn keys(&self) -> Vec<String> {
        self.items.borrow().keys().cloned().collect()
    }
}

impl Browser {
    pub(crate) fn open(&self, link: &str) -> Model {
        self.kept(opened(link, "", true))
    }

    /// A page in another site, which answers this when it is asked for the work.
    pub(crate) fn embed(&self, link: &str, query: &str, host: Result<(), NotKept>) -> Model {
        let mut page = opened(link, query, true);
        page.hear_of_keeping(host);
        self.kept(page)
    }

    fn kept(&self, mut page: Model) -> Model {
        page.keep_work(self, false);
        settle(&mut page);
        page
    }

    pub(crate) fn send(&self, page: &mut Model, msg: Msg) {
        page.update(msg);
        settle(page);
        page.keep_work(self, false);
    }

    pub(crate) fn type_code(&self, page: &mut Model, code: &str) {
        let before = page.code_in_editor().expect("the protocol is a script");
        page.update(Msg::Code(code.to_owned()));
        drafts::keep(page, self, &before);
        page.keep_work(self, false);
    }
}
