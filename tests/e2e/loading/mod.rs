//! Loading the page, also when that fails.

mod failure;
#[cfg(feature = "bench")]
mod figures;
mod first_files;
mod offline;
mod parts;
