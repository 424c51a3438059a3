//! What exists only because it has been released.
#![allow(deprecated)]

use crate::model::Model;
use crate::verdict::Consistency;

#[deprecated(note = "`netsplit_view::summary::Summary` judges the availability of a run")]
pub mod availability;

/// The old name of [`generated`](crate::generated).
#[deprecated(note = "renamed to `generated`")]
pub mod made {
    pub use crate::generated::*;
}

impl Model {
    /// All models except [`Model::Siblings`].
    #[deprecated(note = "use `Model::EVERY`, which has all of them")]
    pub const ALL: [Self; 7] = [
        Self::Register,
        Self::CasRegister,
        Self::KeyValue,
        Self::Counter,
        Self::Set,
        Self::Queue,
        Self::Mutex,
    ];
}

impl Consistency {
    /// All claims except [`Consistency::Regular`], strongest first.
    #[deprecated(note = "use `Consistency::of`, which lists all possible claims")]
    pub fn all(model: Model) -> [Self; 7] {
        Self::but_regular(model)
    }
}
