//! The space-time diagram: time runs to the right, with a lane for each participant and a slanted arrow for
//! each message. It shows what could have influenced what, and what one participant can know.
//!
//! | concept | module |
//! |---|---|
//! | view state, and changes to it | `model/diagram.rs`, `model/causal_filter.rs` |
//! | the component, its tools and its lane headers | [`root`], [`mod@tools`], [`heads`] |
//! | from pointer and keys to messages | [`gesture`], [`listen`], [`input`], [`keys`], [`keyboard_focus`] |
//! | when and where to draw | [`brush`], [`canvas`], [`source`] |
//! | the drawing itself | `netsplit_view::spacetime::draw`, overlaid with [`influence`], [`header`], [`highlight`] |
//! | drawing primitives | [`ink`] |

pub mod brush;
pub mod canvas;
pub mod gesture;
pub mod header;
pub mod heads;
pub mod highlight;
pub mod influence;
pub mod ink;
pub mod input;
pub mod keyboard_focus;
pub mod keys;
pub mod listen;
pub mod root;
pub mod source;
pub mod tools;

pub use root::SpaceTimePanel;
pub use tools::tools;
