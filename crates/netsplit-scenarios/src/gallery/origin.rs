//! Finding the gallery scenario that a stored run was made from.

use super::{GalleryItem, gallery};
use crate::document::Scenario;

impl Scenario {
    /// The gallery scenario that this one is, or was made from. Stored documents and links keep no other trace of
    /// their origin than its title, which is unique in the gallery.
    pub fn origin(&self) -> Option<&'static GalleryItem> {
        gallery().iter().find(|item| item.title == self.title)
    }

    /// Whether its origin has this path.
    pub fn is_from(&self, path: &str) -> bool {
        self.origin().is_some_and(|item| item.path == path)
    }
}
