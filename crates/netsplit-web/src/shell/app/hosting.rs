//! The page's side of a session with a host page.

use netsplit_parts::Missing;
use serde_json::Value;
use yew::html::Scope;

use super::{App, Wake};
use crate::browser::loading;
use crate::embed::host::Host;
use crate::embed::host_session::{self, HostSession, HostSessionEvent};
use crate::embed::lent_storage::LentStorage;
use crate::parts::DIALOGS;
use crate::state::model::teaching::not_kept::NotKept;

impl App {
    /// Starts the session, handles the host's requests, and reports changes to it.
    pub(crate) fn serve_host(&mut self, link: &Scope<Self>) {
        self.open_linked_file();
        // The host's requests are about the run in that file.
        if self.awaits_file() {
            return;
        }
        let begin = || self.handle.read(|model| HostSession::begin(model, &link.callback(Wake::HostSession)));
        let Some(mut visit) = self.visit.take().or_else(begin) else {
            return self.handle.write(|model| model.hear_of_keeping(Err(NotKept::Unanswered)));
        };
        if let Err(part) = self.hear_host(&mut visit, link) {
            loading::request(part);
        }
        self.handle.read(|model| visit.follow(model));
        self.visit = Some(visit);
        self.open_linked_file();
    }

    /// Takes in items of the host's storage. Returns whether anything has changed.
    fn borrow_storage(&mut self, message: &Value, origin: &str) -> bool {
        let is_first = self.lent.is_none();
        if is_first {
            self.lent = Host::find().map(|host| LentStorage::new(host, origin.to_owned()));
            self.handle.write(|model| model.set_frame_storage(None));
        }
        self.lent.as_mut().is_some_and(|lent| lent.hear(message, origin)) || is_first
    }

    fn awaits_file(&self) -> bool {
        self.handle.read(|model| model.ui().linked_file.is_some())
    }

    fn open_linked_file(&self) {
        if self.awaits_file()
            && let Some(dialogs) = loading::need(&DIALOGS)
        {
            (dialogs.open_linked_file)(&self.handle);
        }
    }

    /// Handles events in order, even if one must wait for a part: a host that sends `load` and then `play`
    /// means to play the run it loaded.
    fn hear_host(&mut self, visit: &mut HostSession, link: &Scope<Self>) -> Result<(), Missing> {
        while !self.awaits_file() {
            if let Some(HostSessionEvent::Heard(asked)) = self.from_host.front() {
                host_session::needs(asked)?;
            }
            match self.from_host.pop_front() {
                None => break,
                Some(HostSessionEvent::Heard(asked)) => {
                    let effects = self.handle.write(|model| visit.hear(asked, model));
                    self.perform(effects);
                }
                Some(HostSessionEvent::Lent { message, origin }) => {
                    if self.borrow_storage(&message, &origin) {
                        link.send_message(Wake::Stored);
                    }
                }
                Some(HostSessionEvent::Seen(true)) => self.frames.release(),
                Some(HostSessionEvent::Seen(false)) => self.frames.hold(),
                Some(HostSessionEvent::High(height)) => visit.high(height),
                Some(HostSessionEvent::Report) => self.handle.write(|model| visit.report(model)),
                Some(HostSessionEvent::Waited) => {
                    self.handle.write(|model| model.hear_of_keeping(Err(NotKept::Unanswered)));
                }
                Some(HostSessionEvent::Leave) => self.handle.write(|model| visit.leave(model)),
            }
        }
        Ok(())
    }
}
