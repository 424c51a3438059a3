//! What exists only because it has been released: deprecated items, and the old paths of modules that are in a folder.
#![allow(deprecated)]

pub(crate) mod drawing;
pub mod first_look;
pub mod fitting;
pub(crate) mod history;
pub(crate) mod metrics;
pub mod outcome;
pub(crate) mod small_items;
pub(crate) mod stage;
pub mod verdict;

pub use crate::causality::{cone, divergence, story};
pub use crate::metrics::answers;
pub use crate::panels::{
    describe_state, inspector, log_markers, log_table, menu, no_effect, ring, store_table, why,
};
pub use crate::stage::{
    board, flights, groups, layout, link_picture, node_picture, regions, retiming, scene, wall, wall_lines,
    wall_picture, words_place,
};
pub use crate::svg::{outline, path_data};
pub use crate::text::{condition_text, intervention_text, script, sentence};

/// The old name of [`intervention_text`].
#[deprecated(note = "renamed to `intervention_text`")]
pub mod doing {
    pub use crate::text::intervention_text::*;
}
