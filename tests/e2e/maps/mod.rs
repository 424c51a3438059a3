//! Service maps.

mod flowchart;
mod map_editor;
mod service_map;
