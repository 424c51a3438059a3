//! The end-to-end test harness: a server, a browser, page queries and user input.

mod browser;
mod doing;
pub(crate) mod files;
mod hand;
mod host;
pub(crate) mod hurry;
pub(crate) mod link;
mod movement;
mod page;
mod phone;
mod pool;
mod reuse;
mod server;
mod site;
mod stage;
mod story;

pub(crate) use hand::Spot;
pub(crate) use host::Host;
pub(crate) use movement::FIRST_MOVEMENT;
pub(crate) use page::{COMPLETE, Moment, Page};
pub(crate) use server::{address, dist};
pub(crate) use site::Site;
pub(crate) use stage::{Person, Sides};
pub(crate) use story::{Story, tell, tell_within};
