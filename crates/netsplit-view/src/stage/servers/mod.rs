//! What a server shows: its outline, its labels, its data and its votes.

pub(crate) mod elections;
pub(crate) mod emphasis;
pub mod held_values;
pub mod node_labels;
pub mod node_picture;
pub(crate) mod stores;
pub(crate) mod voters;
