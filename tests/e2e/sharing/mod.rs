//! Links, files, pictures and embeds.

mod bad_links;
pub(crate) mod command_line;
pub(crate) mod drawn_fences;
mod embed;
mod embedded_files;
mod fences;
mod import;
mod local_links;
mod opening;
mod pictures;
mod questions;
pub(crate) mod small_figures;
