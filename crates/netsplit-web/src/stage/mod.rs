//! The stage: nodes, links, walls and messages in flight, and all interaction with them.
//!
//! | concept | module |
//! |---|---|
//! | the component, and what it shows | [`root`], [`look`], [`words`] |
//! | drawing nodes, clients, links and walls | [`node`], [`client`], [`link`], [`wall_view`], [`wall_label`], [`flight_stops`] |
//! | dimming | [`dim`] |
//! | per-frame animation | [`brush`], [`colours`] |
//! | from pointer and keys to messages | [`listen`], [`gesture`], [`stroke`], [`wall_sketch`], [`keys`], [`roving`], [`tool_click`], [`controller`], [`controller_keys`], [`hand`] |
//! | tools, menus, forms, the partition dialog | [`palette`], [`tool_bar`], [`invitation`], [`menu_view`], [`forms`], [`link_form`], [`clock_form`], [`request_form`], [`retime_form`], [`partition`] |
//! | pixels, the DOM | [`size`], [`place`], [`icon`], [`dom`], [`grip_name`]; code shared with standalone images is in `netsplit_view::{board, outline, path_data, wall_lines}` |

pub mod dom;
pub mod draw;
pub mod forms;
pub mod icon;
pub mod input;
pub mod invitation;
pub mod look;
pub(crate) mod map_editor;
pub mod menu_view;
pub mod overlay;
pub mod palette;
pub mod place;
mod region_label;
pub mod root;
pub mod shown;
pub mod tool_bar;
pub mod wall_label;
pub mod words;

pub use self::forms::partition::{EditedWall, PartitionDialog};
pub use palette::Palette;
pub use root::Stage;
pub use words::{About, claim, claimed};
