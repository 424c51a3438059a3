//! Pointer and keyboard input on the stage.

pub mod controller;
pub mod controller_keys;
pub mod gesture;
pub mod grip_name;
pub mod hand;
pub mod keys;
pub mod listen;
pub mod roving;
pub mod stroke;
pub mod tool_click;
pub mod wall_sketch;
