//! What exists only because it has been released. Code in this workspace uses the full paths of these modules.

pub(crate) mod deprecated;

use crate::document::Scenario;
use crate::gallery::{GalleryItem, gallery};

pub use crate::document::{error, expectation, limits, run_record, sketch, versions};
pub use crate::edit::{alternatives, region_presets};
pub use crate::faults::profile;
pub use crate::gallery::{course, search};
pub use crate::input::{links_in_text, text};
pub use crate::link::{fingerprint, fragment, percent};
pub use crate::registry::{judge, promises, tolerance};

/// Scripted protocols; see [`edit::code`](crate::edit::code).
pub mod code {
    pub use crate::edit::code::*;
    pub use crate::input::needs::is_opened_by;
}

impl Scenario {
    /// The gallery scenario that this one is, or was made from. Released documents and links keep no other trace of
    /// their origin than its title, which is unique in the gallery.
    #[doc(hidden)]
    pub fn origin(&self) -> Option<&'static GalleryItem> {
        gallery().iter().find(|item| item.title == self.title)
    }

    /// Whether its origin has this path.
    #[doc(hidden)]
    pub fn is_from(&self, path: &str) -> bool {
        self.origin().is_some_and(|item| item.path == path)
    }
}
