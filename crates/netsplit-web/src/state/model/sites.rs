//! The table of sites. It is a dialog with an address of its own, and the run behind it stays as it is.

use std::rc::Rc;

use super::{Address, Effects, Model, NoticeTone, Offer};
use crate::state::msg::{Dialog, Origin};
use crate::state::playback::Drive;

impl Model {
    /// The layout of the table, if that is shown.
    pub(crate) fn shown_sites(&self) -> Option<&Rc<str>> {
        if let Some(Dialog::Sites(item)) = &self.ui.dialog { Some(item) } else { None }
    }

    /// Whether the table takes the place of an embedded page.
    pub(crate) fn is_table_of_embed(&self) -> bool {
        !self.options.fills_window() && self.shown_sites().is_some()
    }

    /// Back returns to the run, and not to each layout that was tried.
    pub(super) fn open_sites(&mut self, item: Rc<str>, origin: Origin) -> Effects {
        let address = match origin {
            Origin::Start | Origin::Address => Address::Keep,
            Origin::Inside if self.shown_sites().is_none() => Address::Push,
            Origin::Inside | Origin::Host => Address::Replace,
        };
        self.ui.is_blank = false;
        self.ui.last_sites = Rc::clone(&item);
        self.ui.dialog = Some(Dialog::Sites(item));
        Effects { address, ..Effects::default() }
    }

    pub(super) fn close_dialog(&mut self) -> Effects {
        let address = if self.shown_sites().is_some() { Address::Push } else { Address::Keep };
        Effects { address, ..self.ui.show(|ui| ui.dialog = None) }
    }

    /// Plays the run that a cell has opened, and offers the way back.
    pub(super) fn watch_cell(&mut self, opened: Effects) -> Effects {
        let title = &self.sides.active.scenario().title;
        self.ui.notify(NoticeTone::Told, title.clone(), &[Offer::Sites]);
        if !self.playback.still {
            self.playback.go(Drive::Play);
        }
        Effects { frames: self.playback.playing(), ..opened }
    }
}
