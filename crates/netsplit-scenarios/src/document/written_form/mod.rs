//! The parts of the document format that serde's derives on the types cannot express.

pub(crate) mod cuts;
mod intervention;
mod reader;

pub(crate) use intervention::{WrittenEntry, WrittenIntervention};
pub(crate) use reader::{read, read_part};
