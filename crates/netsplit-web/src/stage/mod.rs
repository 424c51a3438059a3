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

pub mod brush;
pub mod client;
pub mod clock_form;
pub mod colours;
pub mod controller;
pub mod controller_keys;
pub mod decimal;
pub mod dim;
mod discs;
pub mod dom;
pub mod draw;
pub mod field;
pub mod flight_stops;
pub mod forms;
pub mod gesture;
pub mod grip_name;
pub mod hand;
pub mod icon;
pub mod invitation;
pub mod keys;
pub mod link;
pub mod link_form;
pub mod link_values;
pub mod listen;
pub mod look;
pub mod menu_view;
pub mod node;
pub mod overlay;
pub mod palette;
pub mod partition;
pub mod partition_plan;
pub mod place;
mod region_label;
pub mod request_form;
pub mod retime_form;
pub mod root;
pub mod roving;
pub mod shown;
pub mod size;
pub mod stroke;
pub mod tool_bar;
pub mod tool_click;
pub mod wall_label;
pub mod wall_sketch;
pub mod wall_view;
pub mod words;

pub use palette::Palette;
pub use partition::{EditedWall, PartitionDialog};
pub use root::Stage;
pub use words::{About, claim, claimed};
