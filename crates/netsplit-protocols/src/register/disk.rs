//! The state that a server stores on disk, which survives a restart: its replica and essential metadata.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_sim::encode::Encode;
use netsplit_sim::footprint::Footprint;
use netsplit_sim::id::NodeId;
use netsplit_sim::protocol;

use super::message::{Store, Transfer};
use super::state::{Kind, State};
use super::types::{OpId, Serial, View};

/// The persistent state of a server.
#[derive(Clone, Debug, Default, Encode, Footprint)]
pub struct Disk {
    /// The state of each key that was ever updated. Shared with messages that carry the whole store.
    pub store: Rc<Store>,
    /// The latest update accepted from each client, so that a duplicate request has no effect.
    pub taken: BTreeMap<NodeId, Serial>,
    /// The view that the server is in; never decreases.
    pub view: View,
    /// Whether the server has run before.
    pub started: bool,
    /// Number of disk writes so far, used to detect changes.
    #[encode(skip)]
    pub writes: u64,
}

/// One atomic write.
#[derive(Clone, Debug, Footprint, Encode)]
pub enum Write {
    /// The server runs for the first time.
    Start,
    /// Accepts a client's update.
    Take(OpId),
    /// Replaces the state of a key.
    Put(u32, State),
    /// Enters a view.
    Enter(View),
    /// Adopts the full state of a view's primary. Later writes of that primary are retained if they arrived first.
    Adopt(View, Rc<Transfer>),
}

impl Disk {
    /// The state of a key.
    pub fn state(&self, key: u32, kind: Kind) -> State {
        self.store.get(&key).cloned().unwrap_or_else(|| State::empty(kind))
    }

    /// Whether this update, or a later one from the same client, was already accepted.
    pub(crate) fn has_taken(&self, id: OpId) -> bool {
        self.taken.get(&id.client).is_some_and(|latest| *latest >= id.serial)
    }

    fn adopt(&mut self, view: View, all: &Transfer) {
        let mut store = all.store.clone();
        for (key, own) in self.store.iter() {
            let written_since = matches!(own, State::Numbered(numbered) if numbered.view == view);
            let is_behind = store.get(key).is_none_or(|theirs| own.covers(theirs));
            if written_since && is_behind {
                store.insert(*key, own.clone());
            }
        }
        self.store = Rc::new(store);
        for (client, serial) in &all.taken {
            self.take(OpId { client: *client, serial: *serial });
        }
    }

    fn take(&mut self, id: OpId) {
        let latest = self.taken.entry(id.client).or_default();
        *latest = id.serial.max(*latest);
    }
}

impl protocol::Disk for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        self.writes += 1;
        match write {
            Write::Start => self.started = true,
            Write::Take(id) => self.take(*id),
            Write::Put(key, state) => {
                Rc::make_mut(&mut self.store).insert(*key, state.clone());
            }
            Write::Enter(view) => self.view = *view,
            Write::Adopt(view, all) => self.adopt(*view, all),
        }
    }
}
