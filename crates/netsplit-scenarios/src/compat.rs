//! The released paths of modules that are in a folder. Code in this workspace uses the full path.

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
