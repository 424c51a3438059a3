//! Text as people save it, and as a link packs it.

pub mod codec;
pub mod text;
