//! The page embedded in another page: what it shows instead of a header, and how it communicates with its host.
//!
//! | concept | module |
//! |---|---|
//! | messages from and to the host | [`host_request`], [`host_event`], documented by `www/embed/messages.schema.json` |
//! | executing commands, and the resulting state | [`run_command`](mod@run_command), [`state`](mod@state), [`reported_state`] |
//! | the host window, visibility in it, returning the focus to it | [`host`], [`observers`], [`keyboard_exit`] |
//! | the score and the work that the host keeps | [`progress`] |
//! | the storage that `embed.js` lends, and the way out of a frame that keeps nothing | [`lent_storage`], `own_tab` |
//! | keys that the host may want | [`keys`] |
//! | the session that ties these together | [`host_session`] |
//! | a scenario embedded in the page itself | [`inline`] |
//! | the link to the full page, and the prediction before the verdict | `overlay` |

pub mod host;
pub mod host_event;
pub mod host_request;
pub mod host_session;
pub mod inline;
pub mod keyboard_exit;
pub mod keys;
pub mod lent_storage;
pub(crate) mod linked_file;
pub mod observers;
pub(crate) mod overlay;
pub(crate) mod own_tab;
pub mod progress;
pub mod reported_state;
pub mod run_command;
pub mod state;

pub use overlay::corner;
