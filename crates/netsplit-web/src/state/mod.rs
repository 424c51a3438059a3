//! The page's state and the messages that change it. Nothing here imports a component.

pub(crate) mod by_hand;
pub mod course_progress;
pub mod decimal;
pub mod drafts;
pub mod grading;
pub mod judging;
pub mod lab;
pub mod layout;
pub mod model;
pub mod msg;
pub mod offline;
pub mod options;
pub mod panel;
pub mod parameter;
pub mod playback;
pub mod search;
pub mod session;
pub mod stage_contract;
pub(crate) mod story;
mod wall_lines;
