//! Notices: one sentence about an error or discarded work, with possible actions.

use netsplit_words::say;

use crate::state::model::Ui;
use crate::state::options::Options;

/// A message at the top of the page.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Identifies the notice.
    pub id: u32,
    /// Whether something went wrong.
    pub tone: NoticeTone,
    /// The message.
    pub text: String,
    /// The actions offered.
    pub offers: &'static [Offer],
    /// The link that it refuses, which a newer version may be able to open.
    pub(crate) link: Option<String>,
}

/// Whether something went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeTone {
    /// An error.
    Bad,
    /// Information only.
    Told,
    /// Information only, with an item on each line.
    Listed,
}

/// An action that a notice offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    /// Undo the last change.
    Undo,
    /// Paste another link or a document.
    Paste,
    /// Open the first scenario of the gallery.
    StartEmpty,
    /// Choose from the gallery.
    Gallery,
    /// Reload to switch to a new version of the page.
    Renew,
    /// Return to the table of sites.
    Sites,
    /// Save the work on the lesson that was closed.
    SaveWork,
}

/// Maximum number of notices kept; the oldest are evicted.
const MOST_NOTICES: usize = 3;

impl Ui {
    /// The one notice that is shown: the newest, since it answers the user's last action. Dismissing it reveals
    /// the previous one.
    pub fn shown_notice(&self) -> Option<&Notice> {
        self.notices.last()
    }

    /// Shows a notice, replacing any with the same text.
    pub(crate) fn notify(&mut self, tone: NoticeTone, text: String, offers: &'static [Offer]) {
        self.notices.retain(|notice| notice.text != text && !notice.offers.contains(&Offer::Undo));
        if self.notices.len() >= MOST_NOTICES {
            self.notices.remove(0);
        }
        let id = self.next_notice;
        self.next_notice += 1;
        self.tell(text.clone());
        self.notices.push(Notice { id, tone, text, offers, link: None });
    }

    /// Announces that a new version of the page is available. It is not activated until the user asks for it.
    pub(crate) fn offer_new_version(&mut self) {
        self.notify(NoticeTone::Told, self.promise_of_new_version().to_owned(), &[Offer::Renew]);
    }

    fn promise_of_new_version(&self) -> &'static str {
        match self.refused_link() {
            Some(_) => say!(
                "This version of Netsplit cannot open the link, but a new one is available. Reloading opens the link with it."
            ),
            None => say!(
                "A new version of Netsplit is available. Reloading returns you to this moment of this run."
            ),
        }
    }

    /// The last link that was refused, as long as its notice is there.
    pub(crate) fn refused_link(&self) -> Option<&str> {
        self.notices.iter().rev().find_map(|notice| notice.link.as_deref())
    }

    /// Records the link that the latest refusal is about. The offer of a new version moves in front of it.
    pub(crate) fn note_refused_link(&mut self, link: &str) {
        if let Some(refusal) = self.notices.iter_mut().rfind(|notice| notice.offers.contains(&Offer::Paste)) {
            refusal.link = Some(link.to_owned());
        }
        if let Some(offer) = self.notices.iter().position(|notice| notice.offers == [Offer::Renew]) {
            self.notices.remove(offer);
            self.offer_new_version();
        }
    }

    /// Announces a message in the live region.
    pub(crate) fn tell(&mut self, text: String) {
        self.told = (self.told.0.wrapping_add(1), text);
    }

    /// Shows an error notice.
    pub(crate) fn warn(&mut self, text: String) {
        self.notify(NoticeTone::Bad, text, &[]);
    }

    /// Drops the remarks and errors about a previous run. Offers and warnings about the URL still apply.
    pub(crate) fn drop_notices_before(&mut self, options: &Options, first_id: u32) {
        let warnings = &options.warnings;
        self.notices.retain(|notice| {
            notice.id >= first_id || !notice.offers.is_empty() || warnings.contains(&notice.text)
        });
    }

    pub(crate) fn dismiss(&mut self, id: u32) {
        self.notices.retain(|notice| notice.id != id);
    }
}
