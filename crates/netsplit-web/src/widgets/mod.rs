//! Small components that several parts of the page use.

pub(crate) mod actions;
pub mod button;
pub mod citation;
pub mod copying;
pub mod drawing;
pub mod field;
pub(crate) mod form;
pub mod icon;
pub(crate) mod local_link;
pub(crate) mod manual;
pub mod notices;
pub(crate) mod placed;
pub mod popover;
pub mod tone;
pub(crate) mod work_file;
